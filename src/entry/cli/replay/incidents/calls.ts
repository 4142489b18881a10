// The incidents in which one thread makes calls on a new client, and each call's result and time were recorded.

import { seededRandomSource } from '../../../../base/core/engine/randomSource.ts'
import {
  type EventIndex,
  eventsOfKind,
  fieldOf,
  hasRule,
  kindOf,
  type Trace,
  timeOf,
  wordAt,
} from '../../../../base/core/trace/trace.ts'
import type { Fault } from '../../../../base/scenario/faults.ts'
import { runClient } from '../../../../labs/client/requests/run.ts'
import { recordIndexOf } from '../../../../labs/shared/client/results/recordIndex.ts'
import type { ClientWorkload } from '../../../../labs/shared/client/scenario/types.ts'
import { type ConsumerMethod, consumerMethods } from '../../../../simulation/client/input/consumerMethods.ts'
import { CALL, UNBLOCKED } from '../../../../simulation/client/trace/events.ts'
import { THREW } from '../../../../simulation/client/trace/producerEvents.ts'
import { SEND_TIMED_OUT_TOPIC } from '../../../../simulation/client/trace/rules.ts'
import { compileLoopback } from '../loopbackWorld.ts'
import { endMismatch } from '../recording.ts'
import { fieldsOf, integerAtLeast, listOf, object, oneOf, optional, text, value } from '../shape.ts'
import { type Incident, type IncidentKind, isInRange, type RecordedRange, range, releaseOf } from './incident.ts'

type Input = {
  readonly client: 'producer' | 'consumer' | 'admin'
  readonly world: {
    readonly topicExists?: boolean
    readonly topicCreatedAt?: number
    readonly advertisedAddress?: 'refuses'
    readonly bootstrapAddress?: 'refuses'
    readonly listener?: 'tls' | 'plaintext'
    readonly clientHeapMb?: number
    readonly forgetIdleAfterMs?: number
    readonly coordinator?: boolean
  }
  readonly settings: { readonly [key: string]: number | string | boolean }
  readonly calls: readonly {
    readonly what: string
    readonly at?: number
    readonly timeoutMs?: number
    readonly count?: number
    readonly everyMs?: number
  }[]
}

/** How a call ends. `value` is the number of records or partitions, and `record` is the callback of a send(). */
type Result<Time> = {
  readonly end: string
  readonly cause?: string | null | undefined
  readonly value?: number | null | undefined
  readonly ms: Time
  readonly record?: Result<Time>
}

type Calls = Incident<Input, { readonly outcomes: readonly { readonly calls: readonly Result<RecordedRange>[] }[] }>

const UNKNOWN_TOPIC = 'UnknownTopicOrPartitionException'
/** What the recorded topic has. */
const returned: { readonly [call: string]: number } = { 'poll()': 10, 'partitionsFor()': 1 }
/** A plaintext client reads the start of a TLS alert (15 03 03 00) as the size of a response, and allocates that much. */
const TLS_ALERT_MB = 0x15030300 / 2 ** 20

const amount = optional(integerAtLeast(0))
const refuses = optional(oneOf(['refuses']))
const result = { end: text, ms: range }

export const calls: IncidentKind = {
  shape: object({
    input: object({
      client: oneOf(['producer', 'consumer', 'admin']),
      world: object({
        topicCreatedAt: amount,
        advertisedAddress: refuses,
        bootstrapAddress: refuses,
        listener: optional(oneOf(['tls', 'plaintext'])),
        clientHeapMb: amount,
        forgetIdleAfterMs: amount,
      }),
      settings: fieldsOf(value),
      calls: listOf(
        object({
          what: oneOf(['send', 'listTopics', ...consumerMethods]),
          at: amount,
          timeoutMs: amount,
          count: amount,
          everyMs: amount,
        }),
      ),
    }),
    seen: object({
      outcomes: listOf(object({ calls: listOf(object({ ...result, record: optional(object(result)) })) })),
    }),
  }),
  leftOut(incident) {
    const { listener, clientHeapMb = Number.POSITIVE_INFINITY } = (incident as Calls).input.world
    return listener === 'tls' && clientHeapMb < TLS_ALERT_MB ? 'the OutOfMemoryError of a small heap' : undefined
  },
  compare(incident, seed) {
    const { variant, input, seen, toleranceMs } = incident as Calls
    const change = { faults: faultsOf(input), workload: workloadOf(input) }
    const world = compileLoopback(releaseOf(variant), lengthOf(incident as Calls), change, {
      [input.client]: input.settings,
    })
    const { trace } = runClient(world, seededRandomSource(seed, true))
    const got = input.client === 'producer' ? sendResults(trace) : callResults(trace)
    const isSeen = seen.outcomes.some(
      ({ calls }) => calls.length === got.length && calls.every((call, n) => matches(got[n], call, toleranceMs)),
    )
    return isSeen ? undefined : endMismatch(seen.outcomes, got)
  },
}

/** Long enough for every recorded outcome. A call that takes longer does not match anyway. */
function lengthOf({ input, seen, toleranceMs }: Calls): number {
  const starts = input.calls.map(({ at = 0, count = 1, everyMs = 0 }) => at + count * everyMs)
  const times = seen.outcomes.map(({ calls }) =>
    calls.reduce((sum, { ms, record }) => sum + Math.max(ms[1], record?.ms[1] ?? 0) + toleranceMs, 1),
  )
  return Math.max(0, ...starts) + Math.max(1, ...times)
}

function faultsOf({ world, settings }: Input): Fault[] {
  const fault = (kind: string, fields?: Partial<Fault>): Fault => ({ at: 0, kind, node: 0, on: true, ...fields })
  const usesTls = String(settings['security.protocol']).endsWith('SSL')
  const { topicCreatedAt: until, forgetIdleAfterMs: idleFor } = world
  return [
    world.topicExists === false && fault('no topic', until === undefined ? {} : { until }),
    world.advertisedAddress !== undefined && fault('wrong address'),
    world.bootstrapAddress !== undefined && fault('refuse'),
    usesTls !== (world.listener === 'tls') && fault('tls mismatch'),
    idleFor !== undefined && fault('drop idle', { idleFor }),
    world.coordinator === false && fault('no coordinator'),
  ].filter((each) => each !== false)
}

function workloadOf({ client, calls }: Input): ClientWorkload {
  if (client === 'admin') return { kind: 'admin', known: false }
  const planned = calls.map(({ what, at = 0, count = 1, everyMs: every = 0, timeoutMs: timeout }) => ({
    what: what as ConsumerMethod,
    at,
    count,
    every,
    ...(timeout !== undefined && { timeout }),
  }))
  if (client === 'consumer') return { kind: 'consumer', known: false, calls: planned }
  const sends = planned.map((call) => ({ ...call, what: 'send' as const }))
  return { kind: 'produce', partitions: 1, topicKnown: false, newProducer: true, oneThread: true, calls: sends }
}

function sendResults(trace: Trace): Result<number>[] {
  const { called, appended, ended } = recordIndexOf(trace)
  return Array.from(called, (start, record) => {
    const since = (event: EventIndex): number => (event < 0 ? trace.until : timeOf(trace, event)) - timeOf(trace, start)
    const last = ended[record]
    const end = last < 0 ? 'pending' : wordAt(trace, last, 'outcome')
    const ms = since(appended[record] < 0 ? last : appended[record])
    if (appended[record] < 0 && (last < 0 || kindOf(trace, last) === THREW)) return { end, ms }
    const cause = last >= 0 && hasRule(trace, last, SEND_TIMED_OUT_TOPIC) ? UNKNOWN_TOPIC : undefined
    return { end: 'ok', ms, record: { end, cause, ms: since(last) } }
  })
}

const callResults = (trace: Trace): Result<number>[] =>
  eventsOfKind(trace, CALL, UNBLOCKED).map((event) => {
    if (kindOf(trace, event) === CALL) return { end: 'ok', ms: 0 }
    const outcome = wordAt(trace, event, 'outcome')
    const ms = fieldOf(trace, event, 'waited')
    if (outcome === 'empty result') return { end: 'ok', value: 0, ms }
    return outcome === 'response'
      ? { end: 'ok', value: returned[wordAt(trace, event, 'what')], ms }
      : { end: outcome, ms }
  })

/** Where later releases return no partitions, 2.8 returns null. */
const matches = (got: Result<number> | undefined, seen: Result<RecordedRange>, tolerance: number): boolean =>
  got?.end === seen.end &&
  (got.value ?? 0) === (seen.value ?? 0) &&
  (got.cause === UNKNOWN_TOPIC) === (seen.cause === UNKNOWN_TOPIC) &&
  isInRange(got.ms, seen.ms, tolerance) &&
  (!seen.record || matches(got.record, seen.record, tolerance))
