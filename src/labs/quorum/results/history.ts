// An index of a run, built in one pass: the states and outages of each node, and the margin at each fetch timer reset.

import { countUpTo } from '../../../base/core/binarySearch.ts'
import { memoize } from '../../../base/core/memoize.ts'
import { NEVER } from '../../../base/core/time.ts'
import { NONE } from '../../../base/core/trace/eventKinds.ts'
import {
  causeOf,
  type EventIndex,
  fieldOf,
  kindOf,
  type Trace,
  timeOf,
  wordAt,
} from '../../../base/core/trace/trace.ts'
import type { Word } from '../../../base/core/trace/words.ts'
import * as kind from '../../../simulation/quorum/trace/events.ts'
import { isReceivedMessage, isShortened, nodeOf } from '../trace/queries.ts'

/** The interval [at, to) that a node spent in one state. It began with a ROLE event. */
export type StateInterval = {
  readonly node: number
  readonly event: EventIndex
  readonly at: number
  readonly role: Word
  readonly epoch: number
  /** The leader known to the node, or NONE. */
  readonly leader: number
  /** When and at which event the state ended. If it never did, these are the end of the run and -1. */
  readonly to: number
  readonly endEvent: EventIndex
  /** The node's previous state. */
  readonly before: StateInterval | undefined
}

/** A reset by a successful response. `left` is the old deadline minus the time of the response. */
export type FetchTimerReset = {
  readonly node: number
  readonly event: EventIndex
  readonly at: number
  readonly left: number
}

/** A node was stopped or paused during [at, to). */
type Outage = { readonly node: number; readonly what: 'paused' | 'stopped'; readonly at: number; readonly to: number }

export type QuorumHistory = {
  /** In event order. */
  readonly states: readonly StateInterval[]
  /** In event order. */
  readonly resets: readonly FetchTimerReset[]
  readonly outages: readonly Outage[]
  /** The epochs for which a Vote request reached another node. */
  readonly voted: ReadonlySet<number>
  /** The first SPIN event, or -1. */
  readonly busyLoopEvent: EventIndex
  /** The states and outages of one node. */
  of(node: number): NodeHistory
}

type NodeHistory = Pick<QuorumHistory, 'states' | 'outages'>

/** Cached per trace. */
export const quorumHistory = memoize((trace: Trace): QuorumHistory => {
  const pass = new HistoryBuilder(trace)
  for (let event = 0; event < trace.eventCount; event++) pass.readEvent(event)
  return pass
})

type Mutable<T> = { -readonly [key in keyof T]: T[key] }

class HistoryBuilder implements QuorumHistory {
  readonly states: Mutable<StateInterval>[] = []
  readonly resets: FetchTimerReset[] = []
  readonly outages: Mutable<Outage>[] = []
  readonly voted = new Set<number>()
  busyLoopEvent = -1
  private readonly nodes: { readonly states: Mutable<StateInterval>[]; readonly outages: Mutable<Outage>[] }[] = []

  constructor(private readonly trace: Trace) {}

  of(node: number) {
    this.nodes[node] ??= { states: [], outages: [] }
    return this.nodes[node]
  }

  readEvent(event: EventIndex): void {
    const { trace } = this
    switch (kindOf(trace, event)) {
      case kind.ROLE:
        this.role(event, nodeOf(trace, event))
        break
      case kind.FETCH_TIMER:
        this.fetchTimer(event, nodeOf(trace, event))
        break
      case kind.HAPPENED:
        this.happened(event, nodeOf(trace, event))
        break
      case kind.ARRIVED:
        this.arrived(event, causeOf(trace, event))
        break
      case kind.SPIN:
        if (this.busyLoopEvent < 0) this.busyLoopEvent = event
        break
    }
  }

  /** A message sent before the run has no SENT event, so its epoch is unknown. */
  private arrived(event: EventIndex, sent: number): void {
    if (sent >= 0 && wordAt(this.trace, event, 'message') === 'Vote') this.voted.add(fieldOf(this.trace, sent, 'epoch'))
  }

  private role(event: EventIndex, node: number): void {
    const { trace } = this
    this.leave(event, node)
    const [epoch, leader] = [fieldOf(trace, event, 'epoch'), fieldOf(trace, event, 'leader')]
    const { states } = this.of(node)
    const before = states.at(-1)
    const interval = {
      node,
      event,
      at: timeOf(trace, event),
      role: wordAt(trace, event, 'to'),
      epoch,
      leader,
      to: trace.until,
      endEvent: -1,
      before,
    }
    this.states.push(interval)
    states.push(interval)
  }

  /** Ends the node's current state. */
  private leave(event: EventIndex, node: number): void {
    const interval = this.of(node).states.at(-1)
    if (!interval || interval.endEvent >= 0) return
    interval.to = timeOf(this.trace, event)
    interval.endEvent = event
  }

  /** Records only resets by a response, not timers set by a new state or by EndQuorumEpoch. */
  private fetchTimer(event: EventIndex, node: number): void {
    const { trace } = this
    const left = fieldOf(trace, event, 'left')
    const began = this.of(node).states.at(-1)?.event ?? -1
    const isAnswered = isReceivedMessage(trace, causeOf(trace, event)) && !isShortened(trace, event)
    // In the step that enters a state, the time left belongs to the previous state's timer.
    const isFresh = began >= 0 && causeOf(trace, began) === causeOf(trace, event)
    if (left === NONE || !isAnswered || isFresh) return
    this.resets.push({ node, event, at: timeOf(trace, event), left })
  }

  private happened(event: EventIndex, node: number): void {
    switch (wordAt(this.trace, event, 'what')) {
      case 'pause':
        this.startOutage(event, node, 'paused')
        break
      case 'stop':
      case 'left':
        this.leave(event, node)
        this.startOutage(event, node, 'stopped')
        break
      case 'resume':
      case 'start':
        this.endOutage(event, node)
        break
    }
  }

  private startOutage(event: EventIndex, node: number, what: Outage['what']): void {
    this.endOutage(event, node)
    const outage = { node, what, at: timeOf(this.trace, event), to: NEVER }
    this.outages.push(outage)
    this.of(node).outages.push(outage)
  }

  private endOutage(event: EventIndex, node: number): void {
    const outage = this.of(node).outages.at(-1)
    if (outage?.to === NEVER) outage.to = timeOf(this.trace, event)
  }
}

/**
 * Whether a node was paused or stopped at an instant, or undefined if it was running. A node that has not started yet
 * counts as stopped.
 */
export function outageAt(run: QuorumHistory, node: number, at: number): Outage['what'] | undefined {
  const { outages, states } = run.of(node)
  const outage = outages[countUpTo(outages, at, (each) => each.at) - 1]
  if (outage && at < outage.to) return outage.what
  return states[0] && states[0].at <= at ? undefined : 'stopped'
}

/** The state that a node was in just before an event. */
export function stateBefore(run: QuorumHistory, node: number, event: EventIndex): StateInterval | undefined {
  const { states } = run.of(node)
  return states[countUpTo(states, event - 1, (interval) => interval.event) - 1]
}

/** All Leader states, in event order. */
export const leadershipsOf = ({ states }: QuorumHistory): StateInterval[] =>
  states.filter(({ role }) => role === 'Leader')

/** The state in which an observer first follows a leader other than its initial one. */
export function observerRecovery(trace: Trace, observers: readonly number[]): StateInterval | undefined {
  const run = quorumHistory(trace)
  const initial = leadershipsOf(run)[0]?.node
  return run.states.find(
    ({ node, role, leader }) => role === 'Follower' && leader !== initial && observers.includes(node),
  )
}

/** `event` is the one that began the interval, or -1 for the start of the run. */
export type RunInterval = { readonly from: number; readonly to: number; readonly event: EventIndex }

type GapsAndOverlaps = { readonly none: readonly RunInterval[]; readonly several: readonly RunInterval[] }

/** Finds when none of the given intervals was active, and when several were. */
export function gapsAndOverlaps(
  trace: Trace,
  states: readonly Pick<StateInterval, 'at' | 'event' | 'to' | 'endEvent'>[],
): GapsAndOverlaps {
  const turns = [
    ...states.map(({ at, event }) => ({ at, event, step: 1 })),
    ...states.map(({ to, endEvent }) => ({ at: to, event: endEvent, step: -1 })),
    { at: trace.until, event: -1, step: 0 },
  ].sort((a, b) => a.at - b.at || b.step - a.step)
  const none: RunInterval[] = []
  const several: RunInterval[] = []
  let [count, from, event] = [0, 0, -1]
  for (const turn of turns) {
    if (turn.at > from && count !== 1) (count === 0 ? none : several).push({ from, to: turn.at, event })
    if (turn.at > from || turn.step !== 0) [from, event] = [turn.at, turn.event]
    count += turn.step
  }
  return { none: mergeAdjacent(none), several: mergeAdjacent(several) }
}

function mergeAdjacent(periods: readonly RunInterval[]): RunInterval[] {
  const all: RunInterval[] = []
  for (const each of periods) {
    const last = all.at(-1)
    if (last && last.to === each.from) all[all.length - 1] = { ...last, to: each.to }
    else all.push(each)
  }
  return all
}

/** The earliest reset wins a tie. Undefined for an empty list. */
export const tightestReset = (resets: readonly FetchTimerReset[]): FetchTimerReset | undefined =>
  resets.reduce<FetchTimerReset | undefined>(
    (least, each) => (least && least.left <= each.left ? least : each),
    undefined,
  )
