// Finds the periods of all timers, in one pass over a trace. Times are in ms.
//
// A timer has its event at the end of the step that sets it. So a timer of 0 ms has none, and neither has a request that
// was sent before the run. Such a period is added when it expires.

import type { PeriodEnd, PeriodStop, TimerPeriod } from '../../../base/core/timers.ts'
import {
  causeOf,
  type EventIndex,
  fieldOf,
  hasKind,
  hasRule,
  kindOf,
  ruleNumberOf,
  subjectAt,
  subjectOf,
  type Trace,
  timeOf,
  wordAt,
} from '../../../base/core/trace/trace.ts'
import { isResponse, type QuorumWorld } from '../../../simulation/quorum/input/world.ts'
import * as kind from '../../../simulation/quorum/trace/events.ts'
import * as rule from '../../../simulation/quorum/trace/rules.ts'
import {
  findExpiredStateTimer,
  findShorteningEndEpoch,
  isRetransmission,
  nodeOf,
  raftNodeName,
  type StateTimer,
} from '../trace/queries.ts'

const waitsFor = {
  fetch: 'a Fetch response',
  election: 'a leader',
  'check-quorum': 'Fetches from a majority',
  request: 'a response',
  'begin-epoch': 'the next check of the controllers',
  'election-backoff': 'the next election',
  'successor-backoff': 'its turn as a candidate',
  'fetch-wait': 'new records',
}

type TimerId = keyof typeof waitsFor
type Period = { -readonly [key in keyof TimerPeriod]: TimerPeriod[key] }

const timerIds: { readonly [timer in StateTimer]: TimerId } = {
  'fetch timer': 'fetch',
  'election timer': 'election',
  backoff: 'election-backoff',
  'check-quorum': 'check-quorum',
}

/** The latest periods of a node, which may have ended. */
type NodeTimers = {
  /** A state has one timer that can end it, such as the fetch timer of a follower. */
  ofState?: Period | undefined
  beginEpoch?: Period
  /** The requests, by the id of their receiver. */
  readonly requests: Map<number, Period>
  /** The Fetches that wait at the node, by `fetchKey`. */
  readonly fetches: Map<number, Period>
  leader?: string | undefined
  isPaused?: boolean
}

/** Packs a node id and a Fetch sequence number into one key. */
const fetchKey = (from: number, nth: number): number => nth * 0x10000 + from

/** Returns all periods of a run. Unlike those of a lane group, none is folded into a routine. */
export function listPeriods(trace: Trace, world: QuorumWorld): TimerPeriod[] {
  const pass = new PeriodPass(trace, world)
  for (let event = 0; event < trace.eventCount; event++)
    pass.readEvent(
      event,
      timeOf(trace, event),
      subjectOf(trace, event),
      kindOf(trace, event),
      ruleNumberOf(trace, event),
    )
  return pass.finish()
}

export class PeriodPass {
  private readonly periods: Period[] = []
  /** The timers of each subject. */
  private readonly nodes: readonly NodeTimers[]

  constructor(
    private readonly trace: Trace,
    private readonly world: QuorumWorld,
  ) {
    this.nodes = trace.subjects.map(() => ({ requests: new Map(), fetches: new Map() }))
  }

  readEvent(event: EventIndex, at: number, subject: number, what: number, why: number): void {
    const { trace } = this
    const node = this.nodes[subject]
    switch (what) {
      case kind.FETCH_TIMER:
        if (why === rule.FETCH_TIMER_RESET && node.ofState?.timer === 'fetch')
          this.end(node.ofState, event, 'reset', 'response')
        return this.setStateTimer(node, why === rule.FETCH_TIMER_SHORTENED ? 'successor-backoff' : 'fetch', event)
      case kind.ELECTION_TIMER:
        return this.setElectionTimer(node, event, why === rule.ELECTION_INHERITED)
      case kind.BACKOFF:
        if (why === rule.BACKOFF_TIMED_OUT) this.expireStateTimer(node, 'election', event)
        return this.setStateTimer(node, 'election-backoff', event)
      case kind.QUORUM_TIMER:
        if (this.world.voters.length > 1) this.setStateTimer(node, 'check-quorum', event)
        return
      case kind.TICK:
        return this.restartBeginEpoch(node, event)
      case kind.PARKED:
      case kind.UNPARKED:
        return this.changeWaitingFetch(node, event, why)
      case kind.SENT:
      case kind.QUEUED:
        if (startsRequest(trace, event)) this.armRequest(node, event, at)
        return
      case kind.ARRIVED:
      case kind.HANDLED:
        if (isResponse(wordAt(trace, event, 'message')))
          this.completeRequest(node, event, fieldOf(trace, event, 'from'), 'response')
        return
      case kind.MISSED:
        return this.addLoss(node, event, at)
      case kind.DISCONNECTED:
        if (why === rule.CONNECTION_TIMED_OUT) return this.closeConnection(node, event, at)
        return this.completeRequest(node, event, fieldOf(trace, event, 'to'), this.failureOf(event))
      case kind.REQUEST_TIMEOUT:
        return this.expireRequest(node, event, at)
      case kind.ROLE:
        return this.changeRole(node, event, why)
      case kind.HAPPENED:
        return this.changeProcess(node, event)
    }
  }

  /** All periods, in the order in which they are armed. */
  finish(): TimerPeriod[] {
    const observers = this.world.observers.map((id) => raftNodeName(this.trace, id))
    // An observer stays a follower when its fetch timer expires, so no event says that.
    for (const period of this.periods)
      if (period.timer === 'fetch' && period.endedAt > period.deadline && observers.includes(period.node))
        Object.assign(period, { end: 'expired', stoppedBy: undefined, endedAt: period.deadline, endEvent: -1 })
    return this.periods.sort((a, b) => a.armedAt - b.armedAt)
  }

  private arm(timer: TimerId, event: EventIndex, deadline: number, peer?: string): Period {
    const { trace } = this
    const period: Period = {
      timer,
      node: subjectAt(trace, event).name,
      peer,
      waitsFor: waitsFor[timer],
      armedAt: timeOf(trace, event),
      deadline,
      endedAt: trace.until,
      end: 'running',
      stoppedBy: undefined,
      armedEvent: event,
      endEvent: -1,
    }
    this.periods.push(period)
    return period
  }

  private end(period: Period | undefined, event: EventIndex, end: PeriodEnd, stoppedBy?: PeriodStop): void {
    if (period?.end !== 'running') return
    period.end = end
    period.stoppedBy = stoppedBy
    period.endedAt = timeOf(this.trace, event)
    period.armedAt = Math.min(period.armedAt, period.endedAt)
    period.endEvent = event
  }

  private setStateTimer(node: NodeTimers, timer: TimerId, event: EventIndex): void {
    const deadline = fieldOf(this.trace, event, 'deadline')
    this.end(node.ofState, event, node.ofState?.timer === timer ? 'reset' : 'stopped')
    const peer = timer === 'fetch' ? node.leader : undefined
    node.ofState = Number.isFinite(deadline) ? this.arm(timer, event, deadline, peer) : undefined
    // The first fetch timer has its event at the start of the run, but each follower has its own place in the Fetch cycle.
    if (node.ofState && timer === 'fetch')
      node.ofState.armedAt = Math.min(deadline - this.world.config.fetchTimeout, this.trace.until)
  }

  /** A period goes on in a state that inherits its time. */
  private setElectionTimer(node: NodeTimers, event: EventIndex, isInherited: boolean): void {
    const { trace } = this
    const last = node.ofState
    const goesOn =
      last?.timer === 'election' && last.end === 'stopped' && last.deadline === fieldOf(trace, event, 'deadline')
    if (isInherited && goesOn) Object.assign(last, { end: 'running', endedAt: trace.until, endEvent: -1 })
    else this.setStateTimer(node, 'election', event)
  }

  private expireStateTimer({ ofState }: NodeTimers, timer: TimerId, event: EventIndex): void {
    const at = timeOf(this.trace, event)
    const isKnown = ofState?.timer === timer && ofState.end === 'running' && ofState.deadline <= at
    this.end(isKnown ? ofState : this.arm(timer, event, at), event, 'expired')
  }

  private restartBeginEpoch(node: NodeTimers, event: EventIndex): void {
    this.end(node.beginEpoch, event, 'expired')
    node.beginEpoch = this.arm('begin-epoch', event, fieldOf(this.trace, event, 'deadline'))
  }

  /** A new leader sends at once. The first period of a stable leader has no event, so it starts with the role. */
  private armFirstBeginEpoch(node: NodeTimers, event: EventIndex): void {
    const { start, behavior, config } = this.world
    if (start === 'elected' || behavior.beginQuorumEpoch === 'until acknowledged') return
    const deadline =
      start === 'steady' ? Math.trunc(config.fetchTimeout / 2) : start.nodes[nodeOf(this.trace, event)].tickTimer
    if (deadline) node.beginEpoch = this.arm('begin-epoch', event, deadline)
  }

  private changeWaitingFetch({ fetches }: NodeTimers, event: EventIndex, why: number): void {
    const { trace } = this
    const from = fieldOf(trace, event, 'from')
    const key = fetchKey(from, fieldOf(trace, event, 'nth'))
    this.end(fetches.get(key), event, why === rule.FETCH_WAIT_EXPIRED ? 'expired' : 'stopped')
    if (hasKind(trace, event, kind.UNPARKED)) fetches.delete(key)
    else fetches.set(key, this.arm('fetch-wait', event, fieldOf(trace, event, 'until'), raftNodeName(trace, from)))
  }

  private armRequest({ requests }: NodeTimers, event: EventIndex, sentAt: number): Period {
    const to = fieldOf(this.trace, event, 'to')
    this.end(requests.get(to), event, 'stopped')
    const period = this.arm('request', event, sentAt + this.world.config.requestTimeout, raftNodeName(this.trace, to))
    period.armedAt = sentAt
    requests.set(to, period)
    return period
  }

  /** A paused node handles the response later. The response to an earlier request is ignored in the next event. */
  private completeRequest(
    { requests, isPaused }: NodeTimers,
    event: EventIndex,
    peer: number,
    by: PeriodStop | undefined,
  ): void {
    const { trace } = this
    const isIgnored =
      event + 1 < trace.eventCount && hasKind(trace, event + 1, kind.IGNORED) && causeOf(trace, event + 1) === event
    if (!isPaused && !isIgnored) this.end(requests.get(peer), event, 'stopped', by)
  }

  /** The Raft thread either still awaits the request that has timed out, or a retry that is queued behind it. */
  private closeConnection({ requests }: NodeTimers, event: EventIndex, at: number): void {
    const period = requests.get(fieldOf(this.trace, event, 'to'))
    if (period && period.deadline <= at) this.end(period, event, 'expired')
    else this.end(period, event, 'stopped', 'other timeout')
  }

  /** Why the channel fails a request, if a fault says so. */
  private failureOf(disconnected: number): PeriodStop | undefined {
    const cause = causeOf(this.trace, disconnected)
    return cause >= 0 && hasRule(this.trace, cause, rule.LOST_BY_RESET) ? 'connection reset' : undefined
  }

  /** A lost request or response belongs to the request's period, and that of a Fetch also to the follower's fetch timer. */
  private addLoss(sender: NodeTimers, event: EventIndex, at: number): void {
    const { trace } = this
    const [message, to] = [wordAt(trace, event, 'message'), fieldOf(trace, event, 'to')]
    const requester = isResponse(message) ? this.nodes[trace.subjects.findIndex(({ node }) => node === to)] : sender
    const request = requester.requests.get(isResponse(message) ? nodeOf(trace, event) : to)
    const isOfFetchTimer = (message === 'Fetch' || message === 'Fetch answer') && requester.ofState?.timer === 'fetch'
    for (const period of [request, isOfFetchTimer ? requester.ofState : undefined])
      if (period?.end === 'running' && period.armedAt <= at) period.losses = [...(period.losses ?? []), at]
  }

  private expireRequest(node: NodeTimers, event: EventIndex, at: number): void {
    const to = fieldOf(this.trace, event, 'to')
    if (node.requests.get(to)?.end !== 'running')
      this.armRequest(node, event, Math.min(0, at - this.world.config.requestTimeout)).armedEvent = -1
    this.end(node.requests.get(to), event, 'expired')
  }

  /** The timers of the new state follow in later events. Waiting Fetches do not depend on the state. */
  private changeRole(node: NodeTimers, event: EventIndex, why: number): void {
    const { trace } = this
    const expired = findExpiredStateTimer(trace, event)
    const isSuccessor = expired === 'fetch timer' && findShorteningEndEpoch(trace, event) >= 0
    if (expired) this.expireStateTimer(node, isSuccessor ? 'successor-backoff' : timerIds[expired], event)
    this.stop([node.ofState, node.beginEpoch], event)
    if (why !== rule.VOTE_STORED || this.world.behavior.votedState === 'its own')
      this.stop(node.requests.values(), event, expired && 'other timeout')
    if (why === rule.AT_START && wordAt(trace, event, 'to') === 'Leader') this.armFirstBeginEpoch(node, event)
    if (wordAt(trace, event, 'to') === 'Follower') node.leader = raftNodeName(trace, fieldOf(trace, event, 'leader'))
  }

  private changeProcess(node: NodeTimers, event: EventIndex): void {
    const what = wordAt(this.trace, event, 'what')
    if (what === 'pause' || what === 'resume') node.isPaused = what === 'pause'
    if (what !== 'stop' && what !== 'left') return
    node.isPaused = false
    this.stop([node.ofState, node.beginEpoch, ...node.requests.values(), ...node.fetches.values()], event)
  }

  private stop(periods: Iterable<Period | undefined>, event: EventIndex, by?: PeriodStop): void {
    for (const period of periods) this.end(period, event, 'stopped', by)
  }
}

/** Returns whether the Raft thread hands over a request at this SENT or QUEUED event. A queued one is sent later. */
function startsRequest(trace: Trace, event: EventIndex): boolean {
  if (isRetransmission(trace, event)) return false
  return !isResponse(wordAt(trace, event, 'message')) && !hasKind(trace, causeOf(trace, event), kind.QUEUED)
}
