// Replays the recordings of real clusters in which a broker fails. Each has several producers, which are its cases.
// Times are compared with a tolerance. docs/accuracy.md has the pass marks.

import { runToEnd } from '../../../../base/core/engine/simulation.ts'
import {
  type EventIndex,
  eventsOfKind,
  fieldOf,
  type Trace,
  timeOf,
  wordAt,
} from '../../../../base/core/trace/trace.ts'
import { recordOutcomesOf } from '../../../../labs/failover/results/records.ts'
import type { FailoverInput } from '../../../../simulation/cluster/input/world.ts'
import { simulateFailover } from '../../../../simulation/cluster/simulation.ts'
import { fromBits, PARTITION, SESSION } from '../../../../simulation/cluster/trace/events.ts'
import { type Layer, shareOf } from '../recording.ts'
import {
  fieldsOf,
  integerAtLeast,
  listOf,
  number,
  object,
  oneOf,
  optional,
  orNull,
  satisfying,
  text,
  tuple,
  value,
} from '../shape.ts'
import {
  actions,
  BROKERS,
  type CaseSetup,
  failoverInputOf,
  faultTimeOf,
  type RecordedFailover,
  withLateFetches,
} from './input.ts'

type SessionEvent = readonly [at: number, what: string, broker: string]
type State = readonly [at: number, leader: string | null, isr: string, ...elr: string[]]
export type RecordedGap = readonly [from: number, to: number | null]

type Seen = {
  readonly states?: readonly State[]
  readonly gaps?: readonly RecordedGap[]
  readonly failed?: { readonly [exception: string]: readonly [records: number, firstAt: number] | undefined }
  readonly lost?: number
  readonly duplicates?: number
  readonly failedButWritten?: number
}

export type FailoverRecording = RecordedFailover & {
  readonly seen: readonly SessionEvent[]
  readonly cases: readonly (CaseSetup & { readonly seen: Seen })[]
}

export const SEEDS = 20
const SHORTEST_STATE_MS = 500
const SHORTEST_GAP_MS = 1000
const COMPARED_GAP_MS = 3000

export const brokerNames = satisfying(
  (each) => typeof each === 'string' && /^[ABC]*$/.test(each),
  'brokers from A, B and C',
)
const broker = oneOf([...BROKERS])
const count = optional(integerAtLeast(0))

export const failoverShape = object({
  variant: satisfying((each) => /^kafka-[234]\.\d+\.\d+$/.test(String(each)), 'a release such as kafka-4.4.0'),
  input: object({
    mode: oneOf(['kraft', 'zookeeper']),
    settings: fieldsOf(value),
    world: listOf(tuple(number, oneOf(actions), broker)),
    until: integerAtLeast(1),
    recordsEveryMs: integerAtLeast(1),
  }),
  given: object({
    lastContact: fieldsOf(number),
    lagCheck: fieldsOf(number),
    expiryCheck: optional(fieldsOf(number)),
    leaves: optional(number),
    restarts: listOf(object({ broker, asks: optional(number), ready: optional(number), bootMs: optional(number) })),
  }),
  seen: listOf(tuple(number, text, broker)),
  cases: listOf(
    object({
      replicas: brokerNames,
      minIsr: integerAtLeast(1),
      producer: fieldsOf(value),
      given: object({
        firstSend: number,
        metadataAt: number,
        connected: brokerNames,
        bootstrap: brokerNames,
        rejoins: optional(listOf(tuple(number, broker))),
      }),
      seen: object({
        states: optional(listOf(tuple(number, orNull(broker), brokerNames))),
        gaps: optional(listOf(tuple(number, orNull(number)))),
        failed: optional(fieldsOf(tuple(number, number))),
        lost: count,
        duplicates: count,
        failedButWritten: count,
      }),
    }),
  ),
})

export const failoverLayer: Layer = {
  unreadable: (recording) => failoverShape(recording, ''),
  replay(unchecked) {
    const recording = unchecked as unknown as FailoverRecording
    const results = recording.cases.map((setup) => ({ setup, ...replayCase(recording, setup) }))
    const agrees = ({ seed }: (typeof results)[number]): boolean => seed !== undefined
    const setsTimeout = ({ setup }: (typeof results)[number]): boolean => 'request.timeout.ms' in setup.producer
    const withDefault = results.filter((each) => !setsTimeout(each))
    return {
      what: 'cases',
      own: shareOf('cases', 0.8, results, agrees),
      misses: results.flatMap(({ seed, problem }, n) => (seed === undefined ? `case ${n + 1}: ${problem}` : [])),
      shares: [
        shareOf('failover cases with the default request timeout', 0.99, withDefault, agrees),
        shareOf('failover cases with another request timeout', 0.9, results.filter(setsTimeout), agrees),
        shareOf('failover cases on the first seed', 0.8, results, ({ seed }) => seed === 0),
      ],
    }
  },
}

/** The first seed that agrees, and how the first one differs. */
function replayCase(
  recording: FailoverRecording,
  setup: FailoverRecording['cases'][number],
): { seed?: number; problem: string | undefined } {
  const problemWith = (input: FailoverInput): string | undefined => {
    const { trace } = runToEnd(simulateFailover(input, input.world.until))
    const simulated = observe(trace, input, faultTimeOf(setup))
    return sessionProblem(recording.seen, simulated.sessions) ?? problemOf(setup, simulated, recording.input.until)
  }
  let problem: string | undefined
  for (let seed = 0; seed < SEEDS; seed++) {
    let found = problemWith(failoverInputOf(recording, setup, seed))
    if (found && setup.seen.lost && seed > 0)
      found = problemWith(failoverInputOf(withLateFetches(recording), setup, seed))
    problem ??= found
    if (found === undefined) return { seed, problem }
  }
  return { problem }
}

function observe(trace: Trace, input: FailoverInput, zero: number): Seen & { sessions: SessionEvent[] } {
  const at = (event: EventIndex): number => timeOf(trace, event) - zero
  const { records, failed, lost, duplicates, failedButWritten } = recordOutcomesOf(trace, input)
  const acks = records.flatMap(({ isAcknowledged, ended }) => (isAcknowledged ? at(ended) : [])).sort((a, b) => a - b)
  const classes: { [exception: string]: [number, number] } = {}
  for (const event of failed.toSorted((a, b) => a - b)) {
    const [records, firstAt] = classes[wordAt(trace, event, 'outcome')] ?? [0, at(event)]
    classes[wordAt(trace, event, 'outcome')] = [records + 1, firstAt]
  }
  const isr = (event: EventIndex): string =>
    fromBits(fieldOf(trace, event, 'isr'))
      .map((n) => BROKERS[n])
      .join('')
  return {
    sessions: eventsOfKind(trace, SESSION).map((event) => [
      at(event),
      wordAt(trace, event, 'state'),
      BROKERS[fieldOf(trace, event, 'broker')],
    ]),
    states: eventsOfKind(trace, PARTITION).map((event) => [
      at(event),
      BROKERS[fieldOf(trace, event, 'leader')] ?? null,
      isr(event),
    ]),
    gaps: [-zero, ...acks]
      .map((from, n): RecordedGap => [from, acks[n] ?? null])
      .filter(([from, to]) => (to ?? trace.until - zero) - from >= SHORTEST_GAP_MS),
    failed: classes,
    lost: lost.length,
    duplicates: duplicates.length,
    failedButWritten: failedButWritten.length,
  }
}

/** Whether a recorded time is at most `early` ms before the simulated one, and at most `late` ms after it. */
export const isNear = (recorded: number, simulated: number, early: number, late: number): boolean =>
  recorded - simulated >= -early && recorded - simulated <= late

export const mismatch = (what: string, recorded: unknown, simulated: unknown): string =>
  `${what}: expected ${JSON.stringify(recorded)}, got ${JSON.stringify(simulated)}`

/** Compares 2 lists of entries that start with a time. */
function listProblem(
  what: string,
  lists: readonly (readonly (readonly [number, ...unknown[]])[])[],
  early: number,
  late: number,
): string | undefined {
  const [recorded, simulated] = lists
  const agrees =
    recorded.length === simulated.length &&
    recorded.every(
      ([at, ...rest], n) => isNear(at, simulated[n][0], early, late) && rest.join() === simulated[n].slice(1).join(),
    )
  return agrees ? undefined : mismatch(what, recorded, simulated)
}

function sessionProblem(...sides: readonly (readonly SessionEvent[])[]): string | undefined {
  const only = (what: string) => sides.map((events) => events.filter((event) => event[1] === what))
  return listProblem('fenced', only('fenced'), 100, 300) ?? listProblem('registered', only('registered'), 300, 700)
}

function problemOf(
  { seen, replicas }: FailoverRecording['cases'][number],
  simulated: Seen,
  until: number,
): string | undefined {
  const first: State = [0, replicas[0], [...replicas].sort().join('')]
  const states = [seen, simulated].map(({ states = [] }) => lastingStates(first, states))
  return listProblem('states', states, 300, 700) ?? gapProblem(seen, simulated, until) ?? countProblem(seen, simulated)
}

/** Without the ELR, short states and repeats. */
function lastingStates(first: State, states: readonly State[]): State[] {
  const lasting = states
    .filter(([at], n) => (states[n + 1]?.[0] ?? Infinity) - at >= SHORTEST_STATE_MS)
    .map(([at, leader, isr]): State => [at, leader, isr])
  return lasting.filter((state, n) => state.slice(1).join() !== (lasting[n - 1] ?? first).slice(1).join())
}

function gapProblem(seen: Seen, simulated: Seen, until: number): string | undefined {
  const [real, own] = [seen, simulated].map(({ gaps = [] }) => gaps.map(([from, to]) => [from, to ?? until]))
  const match = (a: number[], b: number[]): boolean => isNear(a[0], b[0], 700, 700) && isNear(a[1], b[1], 500, 1200)
  const isShort = ([from, to]: number[]): boolean => to - from < COMPARED_GAP_MS
  const agrees =
    real.every((a) => isShort(a) || own.some((b) => match(a, b))) &&
    own.every((b) => isShort(b) || real.some((a) => match(a, b)))
  return agrees ? undefined : mismatch('gaps', real, own)
}

function countProblem(seen: Seen, simulated: Seen): string | undefined {
  const isClose = (recorded: number, own: number): boolean => Math.abs(recorded - own) <= 2 + 0.2 * recorded
  for (const name of Object.keys({ ...seen.failed, ...simulated.failed })) {
    const [real, own] = [seen, simulated].map(({ failed }) => failed?.[name] ?? [0, 0])
    const isTimed = real[0] > 2 && own[0] > 2
    if (!isClose(real[0], own[0]) || (isTimed && !isNear(real[1], own[1], 500, 1200))) return mismatch(name, real, own)
  }
  for (const name of ['lost', 'duplicates', 'failedButWritten'] as const) {
    const [real, own] = [seen[name] ?? 0, simulated[name] ?? 0]
    const isInvented = name !== 'failedButWritten' && real === 0 && own > 0
    const isMissed = name === 'lost' && real > 0 && own === 0
    if (isInvented || isMissed || !isClose(real, own)) return mismatch(name, real, own)
  }
  return undefined
}
