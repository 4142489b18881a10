// Replays the layer quorum. Compiles a recording of real KafkaRaftClients on one virtual clock to a world, runs it in
// the same simulation as the page, and converts the trace to the recorder's format.

import type { RandomSource } from '../../../../base/core/engine/randomSource.ts'
import { runToEnd } from '../../../../base/core/engine/simulation.ts'
import { groupBy } from '../../../../base/core/groupBy.ts'
import { instant, ms, NEVER } from '../../../../base/core/time.ts'
import {
  type EventIndex,
  fieldOf,
  hasRule,
  kindOf,
  restFieldsOf,
  ruleOf,
  subjectAt,
  type Trace,
  timeOf,
  wordAt,
} from '../../../../base/core/trace/trace.ts'
import { words } from '../../../../base/core/trace/words.ts'
import { limits } from '../../../../base/scenario/limits.ts'
import {
  type QuorumBehavior,
  type QuorumBehaviorId,
  quorumBehaviors,
} from '../../../../simulation/quorum/input/behavior.ts'
import type {
  LinkCut,
  MessageKind,
  NodeEvent,
  QuorumWorld,
  RaftMessageLoss,
  RecordedStart,
} from '../../../../simulation/quorum/input/world.ts'
import { type FinalNodeState, type QuorumRun, simulateQuorum } from '../../../../simulation/quorum/quorum.ts'
import * as kind from '../../../../simulation/quorum/trace/events.ts'
import * as rule from '../../../../simulation/quorum/trace/rules.ts'
import {
  compareEnds,
  type Difference,
  type Draw,
  type Event,
  finiteOrNull,
  firstDifference,
  type Recording,
  type Replay,
} from '../recording.ts'
import { requestNames } from './input.ts'

type Input = {
  readonly voters: readonly number[]
  readonly observers: readonly number[]
  readonly config: { readonly [letter in 'F' | 'E' | 'X' | 'Q' | 'B' | 'linger' | 'W']: number }
  readonly latency: { readonly default: number; readonly links: readonly (readonly [number, number, number])[] }
  readonly cuts: readonly (readonly [number, number, number, number | null])[]
  readonly losses: readonly (readonly [number, number, string, number])[]
  readonly resets: readonly (readonly [number, number, string, number, number])[]
  readonly faults: readonly (readonly [number, string, number, number?, string?])[]
  readonly start: RecordedStart
  readonly until: number
}

export const replayQuorum: Replay = (recording) => {
  const input = recording.input as Input
  const behavior = quorumBehaviors[recording.variant as QuorumBehaviorId]
  const { random, difference } = recordedRandomPerNode(recording.draws)
  const seesLeaders = recording.variant !== VARIANT_WITHOUT_LEADER_ID
  const run = runToEnd(simulateQuorum(worldOf(input, behavior), random))
  return (
    firstDifference('events', recording.events.filter(isCompared), eventsOf(run.trace, seesLeaders)) ??
    difference() ??
    endDifference(recording, run, seesLeaders)
  )
}

/** In 3.8 the recorder could not read a follower's leader id. */
const VARIANT_WITHOUT_LEADER_ID = 'kraft-3.8'

/** SPIN events (a busy loop) are informational only. */
const isCompared = ([, what]: Event): boolean => what !== 'SPIN'

const messageKind = (name: string): MessageKind =>
  (name.endsWith('.r') ? `${requestNames[name.slice(0, -2)]} answer` : requestNames[name]) as MessageKind

const recordedNames = new Map(
  Object.entries(requestNames).flatMap(([name, ours]) => [
    [ours, name],
    [`${ours} answer`, `${name}.r`],
  ]),
)

/** Builds the world in which a recording was made. */
function worldOf(input: Input, behavior: QuorumBehavior): QuorumWorld {
  const { config } = input
  return {
    lab: 'quorum',
    until: instant(input.until),
    behavior,
    config: {
      fetchTimeout: ms(config.F),
      electionTimeout: ms(config.E),
      electionBackoffMax: ms(config.X),
      requestTimeout: ms(config.Q),
      retryBackoff: ms(config.B),
      appendLinger: ms(config.linger),
      idleInterval: ms(0),
      maxFetchWait: ms(config.W),
    },
    hasNetworkClients: false,
    voters: input.voters,
    observers: input.observers ?? [],
    latency: ms(input.latency.default),
    latencies: input.latency.links.map(([from, to, latency]) => ({ from, to, at: instant(0), latency: ms(latency) })),
    cuts: (input.cuts ?? []).map(cutOf),
    // The first match applies. The sender of a request that is both lost and reset still sees the reset.
    losses: [
      ...(input.resets ?? []).map(([from, to, name, nth, resetAfter]) => lossOf(from, to, name, nth, resetAfter)),
      ...(input.losses ?? []).map(([from, to, name, nth]) => lossOf(from, to, name, nth)),
    ],
    events: (input.faults ?? []).map(eventOf),
    faults: [],
    start: input.start,
    eventLimit: limits.eventsHeadless,
  }
}

const cutOf = ([from, to, at, until]: Input['cuts'][number]): LinkCut => ({
  from,
  to,
  at: instant(at),
  until: until === null ? NEVER : instant(until),
  fault: -1,
})

const lossOf = (from: number, to: number, name: string, nth: number, resetAfter?: number): RaftMessageLoss => ({
  from,
  to,
  message: messageKind(name),
  nth,
  since: instant(0),
  until: NEVER,
  toldAfter: resetAfter === undefined ? undefined : ms(resetAfter),
  fault: -1,
})

function eventOf([at, what, node, until, resumes]: Input['faults'][number]): NodeEvent {
  const when = { at: instant(at), node, fault: -1 }
  if (what !== 'pause') return { ...when, what: what as Exclude<NodeEvent['what'], 'pause'> }
  return { ...when, what, until: instant(until ?? at), resumes: resumes === 'inbox' ? 'inbox' : 'timers' }
}

/**
 * A random source that returns the recorded draws in order, per node and name. `difference` returns the first draw that
 * was not requested as recorded.
 */
function recordedRandomPerNode(draws: readonly Draw[]) {
  const drawn: Draw[] = []
  const streams = groupBy(draws, ([, name]) => name)
  const random: RandomSource = {
    draw(at, name, node, _k, bound) {
      const stream = `n${node}.${words[name]}`
      const value = Number(streams.get(stream)?.shift()?.[3] ?? 0)
      drawn.push([at, stream, bound, value])
      return value
    },
    order: (_at, _name, keys) => [...keys],
  }
  return { random, difference: () => firstDifference('draws', draws, drawn) }
}

/** Converts a trace to the recorder's format. */
function eventsOf(trace: Trace, seesLeaders: boolean): Event[] {
  const events: Event[] = []
  for (let eventIndex = 0; eventIndex < trace.eventCount; eventIndex++) {
    if (hasRule(trace, eventIndex, rule.AT_START)) continue
    const event = eventAt(trace, eventIndex)
    if (event?.[0] === 'ROLE' && event[3] === 'Follower' && !seesLeaders) event[5] = null
    if (event) events.push([timeOf(trace, eventIndex), ...event])
  }
  return events
}

type EventBody = [kind: string, ...unknown[]]

function eventAt(trace: Trace, event: EventIndex): EventBody | undefined {
  const node = subjectAt(trace, event).node
  const field = (name: string): number | null => finiteOrNull(fieldOf(trace, event, name))
  const text = (name: string): string => wordAt(trace, event, name)
  const message = (): string => recordedNames.get(text('message')) as string
  switch (kindOf(trace, event)) {
    case kind.SENT:
      return ['SEND', node, field('to'), message(), field('nth'), ...payloadAt(trace, event)]
    case kind.MISSED:
      return ['LOST', node, field('to'), message(), field('nth')]
    case kind.DISCONNECTED:
      return ['RESET', node, field('to'), message(), field('nth')]
    case kind.ARRIVED:
      return ['ARRIVE', field('from'), node, message(), field('nth')]
    case kind.HANDLED:
      return ['HANDLE', field('from'), node, message(), field('nth')]
    case kind.IGNORED:
      return ['IGNORE', field('from'), node, message(), field('nth')]
    case kind.ROLE:
      return [
        'ROLE',
        node,
        text('from') === 'ABSENT' ? null : text('from'),
        text('to'),
        field('epoch'),
        field('leader'),
      ]
    case kind.LOG:
      return ['LOG', node, field('end'), field('epoch')]
    case kind.HIGH_WATERMARK:
      return ['HW', node, field('mark')]
    case kind.VOTES: {
      const voters = restFieldsOf(trace, event)
      const granted = field('granted') ?? 0
      return ['VOTES', node, voters.slice(0, granted), voters.slice(granted)]
    }
    case kind.PARKED:
      return ['PARK', node, field('from'), field('nth'), field('until')]
    case kind.UNPARKED:
      return ['ANSWER', node, field('from'), field('nth'), reasonOf(trace, event)]
    case kind.TICK:
      return ['TICK', node, field('deadline'), restFieldsOf(trace, event)]
    case kind.FETCH_TIMER:
      return ['FETCH_TIMER', node, field('deadline')]
    case kind.ELECTION_TIMER:
      return ['ELECTION_TIMER', node, field('deadline')]
    case kind.BACKOFF:
      return ['BACKOFF', node, field('deadline')]
    case kind.QUORUM_TIMER:
      return ['QUORUM_TIMER', node, field('deadline')]
    case kind.HAPPENED:
      return ['FAULT', text('what'), node]
    default:
      return undefined
  }
}

/** The values after a message's number: its epoch and the fields specific to its kind. */
function payloadAt(trace: Trace, event: EventIndex): unknown[] {
  const name = wordAt(trace, event, 'message')
  const epoch = finiteOrNull(fieldOf(trace, event, 'epoch'))
  const error = wordAt(trace, event, 'error')
  const rest = restFieldsOf(trace, event).map(finiteOrNull)
  switch (name) {
    case 'Fetch answer':
      return [epoch, error, ...rest.slice(0, 3), rest.length > 3 ? rest.slice(3) : null]
    case 'Vote answer':
    case 'PreVote answer':
      return [epoch, error, rest[0], rest[1] === 1]
    case 'BeginQuorumEpoch answer':
    case 'EndQuorumEpoch answer':
      return [epoch, error, rest[0]]
    case 'EndQuorumEpoch':
      return [epoch, rest]
    case 'UpdateRaftVoter answer':
      return [null, error]
    default:
      return [epoch, ...rest]
  }
}

const reasons: { readonly [ruleId: string]: string } = {
  'park-ended': 'timeout',
  'park-log-grew': 'append',
  'park-mark-moved': 'hw',
  'park-failed': 'failed',
}

const reasonOf = (trace: Trace, event: EventIndex): string | undefined => reasons[ruleOf(trace, event).id]

/** Compares the end state of every node. A truncated recording has no end state. */
function endDifference(recording: Recording, { end }: QuorumRun, seesLeaders: boolean): Difference | undefined {
  const expected = recording.end
  if (expected === undefined) return undefined
  const got = Object.fromEntries(
    [...end].map(([id, node]) => [
      id,
      node ? [node.role, node.epoch, leaderSeen(node, seesLeaders), node.logEnd, node.mark ?? null] : null,
    ]),
  )
  return compareEnds(expected, got)
}

const leaderSeen = ({ role, leader }: Exclude<FinalNodeState, undefined>, seesLeaders: boolean): number | null =>
  role === 'Follower' && !seesLeaders ? null : (leader ?? null)
