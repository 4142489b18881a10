// Replays the layer client-producer. Compiles a recording of the real Sender on a scripted network to a world, runs it
// in the same simulation as the page, and converts the trace to the recorder's format.

import type { RandomSource } from '../../../../base/core/engine/randomSource.ts'
import { instant, ms } from '../../../../base/core/time.ts'
import {
  armedByOf,
  declarationOf,
  type EventIndex,
  fieldAt,
  fieldOf,
  kindOf,
  restFieldsOf,
  ruleOf,
  subjectAt,
  subjectOf,
  type Trace,
  timeOf,
  wordAt,
} from '../../../../base/core/trace/trace.ts'
import { words } from '../../../../base/core/trace/words.ts'
import { compileKernel } from '../../../../base/kafka/kernel/timers.ts'
import { limits } from '../../../../base/scenario/limits.ts'
import { runClient } from '../../../../labs/client/requests/run.ts'
import {
  type BehaviorId,
  type ClientBehavior,
  type LegacyBehavior,
  networkBehaviors,
} from '../../../../simulation/client/input/behavior.ts'
import { producerBehaviors } from '../../../../simulation/client/input/producerBehavior.ts'
import type { ClientWorld, MemoryConfig, ProducerCall } from '../../../../simulation/client/input/world.ts'
import type { FinalClientState } from '../../../../simulation/client/simulation.ts'
import * as kind from '../../../../simulation/client/trace/events.ts'
import * as producing from '../../../../simulation/client/trace/producerEvents.ts'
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
import {
  argumentsOf,
  configOf,
  type HostChange,
  hostOf,
  isLegacy,
  msOrForever,
  nodeEndState,
  plainValue,
  recordedFieldCounts,
  recordedRandom,
} from './network.ts'
import { parallelBroker } from './parallelBroker.ts'

export type ProducerInput = {
  readonly until: number
  readonly selectOvershootMs: number
  readonly apiVersions: boolean
  readonly kernelTimeoutMs: number | null
  readonly settings: { readonly [key: string]: number | string | null }
  readonly partitions: number
  readonly recordsPerBatch: number | null
  readonly brokers: readonly {
    readonly id: number
    readonly boot: number
    readonly timeline: readonly HostChange[]
  }[]
  readonly leaders: readonly (readonly [at: number, leaders: readonly (number | null)[]])[]
  readonly metadataLagMs: number
  readonly errors: readonly (readonly [from: number, to: number, broker: number, code: number])[]
  readonly metadata: { readonly start: 'fresh' | 'bootstrap'; readonly order: readonly number[] }
  readonly retryDraws: 'each' | 'once'
  readonly offsets: readonly number[] | null
  readonly calls: readonly (readonly [
    at: number,
    what: 'send' | 'flush' | 'close' | 'partitionsFor',
    argument?: number | null,
  ])[]
  readonly polls: boolean
  readonly idempotence?: boolean
  /** Metadata responses have only the topics of their request, in every version. */
  readonly onlyRequestedTopics?: boolean
}

/** The behavior id for each recorded variant. */
export const producerBehaviorIds: { readonly [variant: string]: BehaviorId } = {
  'no-request-timeout': 'no-request-timeout',
  'kip-19-shipped': 'kip-19-shipped',
  'client-0.10.0.1': 'client-0.10.0.1',
  'client-0.10.1.1': 'client-0.10.1.1',
  'client-0.10.2.2': 'client-0.10.2.2',
  'client-0.11.0.3': 'client-0.11.0.3',
  'client-1.0.2': 'client-1.0.2',
  'client-1.1.1': 'client-1.1.1',
  'client-2.0.1': 'client-2.0.1',
  'client-2.1.1': 'client-2.1.1',
  'client-2.2.2': 'client-2.2.2',
  'client-2.3.1': 'client-2.3.1',
  'client-2.7.0': 'kip-601-shipped',
  'client-3.0.2': 'client-3.0.2',
  'client-3.3.2': 'client-3.3.2',
  'client-3.4.1': 'client-3.4.1',
  'client-3.5.2': 'client-3.5.2',
  'current-request-timeout': 'current',
  'current-request-timeout-4': 'current-4',
}

export const replayClientProducer: Replay = (recording) => {
  const input = recording.input as ProducerInput
  const id = producerBehaviorIds[recording.variant]
  const { random, difference } = splitRecordedRandom(recording.draws, input.offsets)
  const world = worldOf(input, id)
  const run = runClient(world, random)
  return (
    firstDifference('events', recording.events, eventsOf(run.trace, input.polls)) ??
    difference() ??
    endDifference(recording, run.end, world.behavior)
  )
}

/**
 * The exclusive upper bound of the single node offset that the 0.8.2 recorder drew. Other offset draws have smaller
 * bounds.
 */
const MAX_OFFSET_BOUND = 1000

/**
 * Replays shuffles and other draws as separate sequences. The recorder noticed a new node order only at its next
 * metadata check, after the node scan that follows a rebootstrap.
 */
function splitRecordedRandom(draws: readonly Draw[], offsets: readonly number[] | null) {
  const shuffles = recordedRandom(
    draws.filter(([, name]) => name === 'shuffle'),
    offsets,
  )
  const others = recordedRandom(
    draws.filter(([, name]) => name !== 'shuffle'),
    offsets,
  )
  const random: RandomSource = {
    draw(at, name, node, k, argument, ...how) {
      const bound = words[name] === 'offset' ? Math.min(argument, MAX_OFFSET_BOUND) : argument
      return others.random.draw(at, name, node, k, bound, ...how)
    },
    order: shuffles.random.order,
  }
  return { random, difference: () => others.difference() ?? shuffles.difference() }
}

/**
 * Builds the world in which a recording was made. `memory` is optional because records have no size in most recordings.
 */
export function worldOf(input: ProducerInput, id: BehaviorId, memory?: MemoryConfig): ClientWorld {
  const behavior: ClientBehavior | LegacyBehavior = networkBehaviors[id]
  const { settings } = input
  const noRequestTimeout = isLegacy(behavior) && behavior.requestExpiry === 'none'
  const number = (key: string): number => Number(settings[key])
  const bootstrap = input.metadata.start === 'bootstrap'
  return {
    until: instant(input.until),
    behavior,
    config: configOf({ settings, maxInFlight: number('max.in.flight.requests.per.connection') }),
    selectOvershoot: ms(input.selectOvershootMs),
    asksApiVersions: input.apiVersions && !isLegacy(behavior),
    hosts: input.brokers.map(({ id: broker, boot, timeline }, i) => hostOf({ broker, boot, timeline, ips: 1 }, i)),
    kernel: { ...compileKernel({ giveUpAfter: null }), connect: { givesUpAfter: msOrForever(input.kernelTimeoutMs) } },
    scripted: parallelBroker,
    faults: [],
    metadata: {
      known: bootstrap ? 'bootstrap' : 'brokers',
      knownBrokers: undefined,
      start: bootstrap ? 'due' : 'fresh',
      order: input.metadata.order,
      answers: [],
      draws: input.retryDraws,
    },
    caller: { pollTimeout: msOrForever(null), leader: undefined, maxBlock: undefined },
    calls: [],
    producer: {
      behavior: producerBehaviors[id],
      config: {
        acknowledged: number('acks') !== 0,
        idempotent: input.idempotence ?? false,
        retries: number('retries'),
        linger: msOrForever(settings['linger.ms']),
        deliveryTimeout: msOrForever(settings['delivery.timeout.ms']),
        maxBlock: msOrForever(settings[noRequestTimeout ? 'metadata.fetch.timeout.ms' : 'max.block.ms']),
      },
      partitions: input.partitions,
      recordsPerBatch: input.recordsPerBatch ?? Number.POSITIVE_INFINITY,
      memory,
      leaders: input.leaders.map(([at, leaders], i) => ({
        at: instant(at),
        leaders: leaders.map((leader) => leader ?? undefined),
        // In its ApiVersions response, a scripted broker offers only METADATA versions without reliable leader epochs.
        epochs: input.apiVersions ? [] : leaders.map(() => i + 1),
      })),
      metadataLag: ms(input.metadataLagMs),
      errors: input.errors.map(([from, to, broker, code]) => ({ from: instant(from), to: instant(to), broker, code })),
      isNew: true,
      // Without the flag, the broker ignores the topics from Metadata v12 on. With ApiVersions, it offers only v8.
      alwaysReportsTopic: !input.onlyRequestedTopics && !input.apiVersions && /^(client-3|current)/.test(id),
      topicKnown: !bootstrap,
      calls: input.calls.map(callOf),
    },
    eventLimit: limits.eventsHeadless,
  }
}

function callOf([when, what, argument]: ProducerInput['calls'][number]): ProducerCall {
  const at = instant(when)
  if (what === 'send') return { at, what, partition: argument ?? 0 }
  return what === 'close' ? { at, what, timeout: msOrForever(argument) } : { at, what }
}

const producerKinds = new Set([
  producing.ASKED,
  producing.APPEND,
  producing.BATCH,
  producing.CALLBACK,
  producing.THREW,
  producing.FLUSHED,
  producing.FORCE,
  producing.CLOSED,
  producing.SLEEP,
])

/** Converts a trace to the recorder's format. */
function eventsOf(trace: Trace, polls: boolean): Event[] {
  const events: Event[] = []
  const repeatedRetries = repeatedRetryEvents(trace)
  const seen = metadataEventFilter()
  /** Batches drained since the last select. */
  let drained = new Set<number>()
  for (let eventIndex = 0; eventIndex < trace.eventCount; eventIndex++) {
    const eventKind = kindOf(trace, eventIndex)
    if (eventKind === producing.BATCH && newBatchState(trace, eventIndex) === 'IN_FLIGHT')
      drained.add(fieldOf(trace, eventIndex, 'batch'))
    if (eventKind === kind.POLL) drained = new Set()
    if (eventKind === kind.METADATA) {
      if (!seen(trace, eventIndex)) continue
    } else if (!producerKinds.has(eventKind) && recordedFieldCounts[eventKind] === undefined) continue
    if (eventKind === kind.POLL && !polls) continue
    const event = producerKinds.has(eventKind)
      ? producerEvent(trace, eventIndex, drained)
      : networkEvent(trace, eventIndex)
    if (event) events.push([timeOf(trace, eventIndex), ...event])
    events.push(...repeatedRetries(eventIndex))
    // A rebootstrap also requests a metadata update.
    if (event?.[1] === 'rebootstrap') events.push([timeOf(trace, eventIndex), 'METADATA', 'requested'])
  }
  return events
}

/**
 * The recorder logs RETRY whenever a batch is put at the front of its queue. insertInSequenceOrder takes out the earlier
 * batches and puts them back, so they are logged again.
 */
function repeatedRetryEvents(trace: Trace): (event: EventIndex) => Event[] {
  /** The BATCH event of each batch that waits for a retry. */
  const retrying = new Map<number, number>()
  return (event) => {
    if (kindOf(trace, event) !== producing.BATCH) return []
    const batch = fieldOf(trace, event, 'batch')
    retrying.delete(batch)
    if (ruleOf(trace, event).id !== 'batch-retried-in-order') return []
    retrying.set(batch, event)
    return [...retrying]
      .filter(([other, at]) => other < batch && subjectOf(trace, at) === subjectOf(trace, event))
      .sort(([a], [b]) => b - a)
      .map(([other, at]) => [timeOf(trace, event), 'RETRY', other, fieldOf(trace, at, 'attempts')])
  }
}

const newBatchState = (trace: Trace, event: EventIndex): string => wordAt(trace, event, 'to')

/**
 * Selects the metadata events that the recorder could observe: a request when the flag becomes true, and a failure when
 * lastRefresh changes without a response.
 */
function metadataEventFilter(): (trace: Trace, event: EventIndex) => boolean {
  let requested = false
  let failedAt = -1
  return (trace, event) => {
    const what = wordAt(trace, event, 'what')
    if (what === 'requested') {
      const goesUp = !requested
      requested = true
      return goesUp
    }
    if (what === 'failed') {
      const moves = failedAt !== timeOf(trace, event)
      failedAt = timeOf(trace, event)
      return moves
    }
    requested = what === 'rebootstrap'
    return true
  }
}

/** This recorder writes the batches of a request in place of its last field. */
function networkEvent(trace: Trace, event: EventIndex): [string, ...unknown[]] {
  const { name } = declarationOf(trace, event)
  const values = argumentsOf(trace, event)
  if (kindOf(trace, event) !== kind.SEND) return [name, ...values]
  const batches = restFieldsOf(trace, event)
  return [name, ...values.slice(0, -1), batches.length > 0 ? batches : null]
}

function producerEvent(
  trace: Trace,
  event: EventIndex,
  drained: ReadonlySet<number>,
): [string, ...unknown[]] | undefined {
  const eventKind = kindOf(trace, event)
  const { name, fields } = declarationOf(trace, event)
  const values = fields.map(([, type], n) => plainValue(fieldAt(trace, event, n), type))
  const { partition } = subjectAt(trace, event)
  switch (eventKind) {
    case producing.ASKED: {
      const [what, record, where, deadline] = values
      if (what === 'send') return ['CALL', what, record, where]
      return what === 'flush'
        ? ['CALL', what]
        : ['CALL', what, deadline === null ? null : Number(deadline) - timeOf(trace, event)]
    }
    case producing.APPEND:
      return [name, values[0], partition, values[1]]
    case producing.BATCH:
      return batchEvent(trace, event, drained)
    case producing.THREW:
      return ['THROWN', ...values]
    default:
      return [name, ...values]
  }
}

/** The recorder reports only three batch transitions: retry, expiry, and abort by a forced close. */
function batchEvent(trace: Trace, event: EventIndex, drained: ReadonlySet<number>): [string, ...unknown[]] | undefined {
  const batch = fieldOf(trace, event, 'batch')
  const to = newBatchState(trace, event)
  if (to === 'RETRYING') return ['RETRY', batch, fieldOf(trace, event, 'attempts')]
  const wasInFlight = wordAt(trace, event, 'from') === 'IN_FLIGHT'
  if (to === 'ABORTED') return ['ABORT', batch, wasInFlight ? 'inFlight' : 'queued']
  const { id } = ruleOf(trace, event)
  const isExpiry = isCausedByTimer(trace, event) && (id === 'batch-expired' || id === 'batch-expired-unsent')
  if (to !== 'FAILED' || !isExpiry) return undefined
  if (!wasInFlight) return ['EXPIRE', batch, 'queued']
  return ['EXPIRE', batch, drained.has(batch) ? 'drained' : 'inFlight']
}

/** Whether the batch failed in an expiry check, rather than on a response that arrived after its deadline. */
const isCausedByTimer = (trace: Trace, event: EventIndex): boolean => armedByOf(trace, event) >= 0

function endDifference(
  recording: Recording,
  end: FinalClientState,
  behavior: ClientBehavior | LegacyBehavior,
): Difference | undefined {
  const expected = recording.end
  if (expected === undefined || !end.producer) return undefined
  const { closed, open, blocked, batches } = end.producer
  const got = {
    t: end.at,
    closed,
    open,
    blocked,
    batches: batches.map(({ number, state, attempts }) => [
      number,
      state === 'IN_FLIGHT' ? 'inFlight' : 'queued',
      attempts,
    ]),
    nodes: Object.fromEntries(
      end.connections.map((c) => [c.node, nodeEndState(c, isLegacy(behavior) ? undefined : behavior)]),
    ),
    metadata: { requested: end.metadata.requested, lastRefresh: finiteOrNull(end.metadata.lastRefresh) },
  }
  return compareEnds(expected, got)
}
