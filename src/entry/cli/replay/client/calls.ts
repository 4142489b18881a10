// Replays the layer client-calls-real: one call of a real consumer or admin client against a broker on the loopback.
// It ran in real time, so times have tolerances, and the random numbers are unknown: a case passes if one simulated run
// has all of its events.

import { seededRandomSource } from '../../../../base/core/engine/randomSource.ts'
import { uniform } from '../../../../base/core/random.ts'
import { ms } from '../../../../base/core/time.ts'
import { type EventIndex, kindOf, type Trace, timeOf, wordAt } from '../../../../base/core/trace/trace.ts'
import { clientReleases } from '../../../../base/kafka/releases.ts'
import { settingOf } from '../../../../base/kafka/settings/settings.ts'
import type { Fault } from '../../../../base/scenario/faults.ts'
import { runClient } from '../../../../labs/client/requests/run.ts'
import type { ClientWorld } from '../../../../simulation/client/input/world.ts'
import { CLOSE, CONNECTED, SEND, UNBLOCKED } from '../../../../simulation/client/trace/events.ts'
import { compileLoopback } from '../loopbackWorld.ts'
import type { Difference, Event, Recording, Replay } from '../recording.ts'
import { fieldsOf, integerAtLeast, listOf, number, object, oneOf, text, tuple } from '../shape.ts'

/** How late the requests of the first connection can be while the JVM loads classes. */
const STARTUP_MS = 350
/** The tolerance of every later event. */
const TOLERANCE_MS = 30
const SEEDS = 200

const clients = { partitionsFor: 'consumer', listTopics: 'admin' } as const

const faults = {
  mute: { at: 0, kind: 'mute', node: 0, answers: 'API versions', on: true },
  silent: { at: 0, kind: 'mute', node: 0, on: true },
  refuse: { at: 0, kind: 'refuse', node: 0, on: true },
} as const satisfies { readonly [mode: string]: Fault }

type Input = {
  readonly call: keyof typeof clients
  readonly mode: keyof typeof faults
  readonly settings: { readonly [key: string]: number }
}

/** The duration and outcome of a call, and the events at the broker in ms since the first connection. */
type Seen = { readonly ms: number; readonly end: string; readonly broker: readonly Event[] }

const callCase = object({
  input: object({
    call: oneOf(Object.keys(clients)),
    mode: oneOf(Object.keys(faults)),
    settings: fieldsOf(integerAtLeast(0)),
  }),
  seen: object({
    ms: integerAtLeast(0),
    end: text,
    broker: listOf(tuple(number, oneOf(['connect', 'API_VERSIONS', 'METADATA', 'closed']))),
  }),
})

/** The id of the release that a variant such as client-3.9.1 belongs to. */
const releaseOf = ({ variant }: Recording): string | undefined =>
  clientReleases.find(({ id }) => `${variant}.`.startsWith(`client-${id}.`))?.id

/** Implements Layer.unreadable. */
export const validateCallCase = (recording: Recording): string | undefined =>
  releaseOf(recording)
    ? callCase(recording, '')
    : `variant: expected a client release such as client-3.9.1, got "${recording.variant}".`

/** If no run matches, returns the difference of the run that matches longest. */
export const replayClientCall: Replay = (recording) => {
  const input = recording.input as Input
  const seen = recording.seen as Seen
  const compiled = compileCall(releaseOf(recording) as string, input, seen.ms + STARTUP_MS)
  let closest: Difference | undefined
  for (let seed = 1; seed <= SEEDS; seed++) {
    const got = observe(runClient(withVaryingOvershoot(compiled, seed), seededRandomSource(seed, true)).trace)
    const difference = compareEvents(input, seen, got) ?? compareEnd(input, seen, got)
    if (difference === undefined) return undefined
    if (closest === undefined || difference.index > closest.index) closest = difference
  }
  return closest
}

function compileCall(kafka: string, { call, mode, settings }: Input, until: number): ClientWorld {
  const kind = clients[call]
  const known = Object.entries(settings).filter(([key]) => settingOf(kafka, key, kind))
  const change = { faults: [faults[mode]], workload: { kind, known: false } }
  return compileLoopback(kafka, until, change, { [kind]: Object.fromEntries(known) })
}

/**
 * A real select returns 0 or 1 ms late, differently each time. That decides which of two equal deadlines an admin
 * client sees first: that of a node that is not ready (>=), or that of the call (>).
 */
function withVaryingOvershoot(compiled: ClientWorld, seed: number): ClientWorld {
  let selects = 0
  return {
    ...compiled,
    get selectOvershoot() {
      return ms(Math.round(uniform(seed, 'selector', 'overshoot', selects++)))
    },
  }
}

/** Converts a trace to the recorder's format. */
function observe(trace: Trace): Seen {
  const broker: Event[] = []
  let connectedAt: number | undefined
  for (let eventIndex = 0; eventIndex < trace.eventCount; eventIndex++) {
    const [at, kind] = [timeOf(trace, eventIndex), kindOf(trace, eventIndex)]
    if (kind === UNBLOCKED) return { ms: at, end: wordAt(trace, eventIndex, 'outcome'), broker }
    if (kind === CONNECTED) connectedAt ??= at
    const event = brokerEvent(trace, eventIndex)
    if (event && connectedAt !== undefined) broker.push([at - connectedAt, event])
  }
  return { ms: trace.until, end: 'still blocked', broker }
}

function brokerEvent(trace: Trace, event: EventIndex): string | undefined {
  const kind = kindOf(trace, event)
  if (kind === SEND) return wordAt(trace, event, 'api') === 'API_VERSIONS' ? 'API_VERSIONS' : 'METADATA'
  if (kind === CONNECTED) return 'connect'
  return kind === CLOSE ? 'closed' : undefined
}

const isWithin = (lateMs: number, maxLateMs: number): boolean => lateMs >= -TOLERANCE_MS && lateMs <= maxLateMs

/** Newer clients repeat ApiVersions in an older version for the recorded broker. The simulated one knows them all. */
const withoutRepeatedApiVersions = (events: readonly Event[]): Event[] =>
  events.filter(([, kind], n) => kind !== 'API_VERSIONS' || events[n - 1]?.[1] !== kind)

function compareEvents({ call }: Input, seen: Seen, run: Seen): Difference | undefined {
  const events = withoutRepeatedApiVersions(seen.broker)
  const firstClose = events.findIndex(([, kind]) => kind === 'closed')
  // A consumer's timeout starts when it sends, so a late first request delays all that follows. An admin client's
  // timeout starts before it connects.
  let delay = 0
  let index = 0
  for (const [at, kind] of events) {
    const got = run.broker[index]
    const isStartup = firstClose < 0 || index < firstClose
    if (got?.[1] !== kind || !isWithin(at - got[0] - (isStartup ? 0 : delay), isStartup ? STARTUP_MS : TOLERANCE_MS)) {
      // The application closes the client after the call, which is not simulated.
      if (kind === 'closed' && index === events.length - 1 && Math.abs(at - seen.ms) <= STARTUP_MS) break
      return { what: 'events', index, expected: [at, kind], got }
    }
    if (isStartup && call === 'partitionsFor') delay = at - got[0]
    index++
  }
  // The startup uses up a part of the call's timeout, so the real call can end before the last simulated events.
  const extra = run.broker[index]
  const endsAt = Math.max(run.ms - STARTUP_MS, (events.at(-1)?.[0] ?? 0) - delay - TOLERANCE_MS)
  return extra && extra[0] < endsAt ? { what: 'events', index, expected: events[index], got: extra } : undefined
}

/** listTopics() loads classes before it sets its deadline, so its duration includes a part of the startup. */
function compareEnd({ call }: Input, seen: Seen, run: Seen): Difference | undefined {
  if (seen.end === run.end && isWithin(seen.ms - run.ms, call === 'listTopics' ? STARTUP_MS : TOLERANCE_MS))
    return undefined
  return { what: 'end', index: seen.broker.length, expected: [seen.ms, seen.end], got: [run.ms, run.end] }
}
