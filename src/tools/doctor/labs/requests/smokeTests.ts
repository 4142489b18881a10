// Checks whether a client with the user's settings works at all, by running it against one healthy broker. Every usable
// configuration passes these smoke tests. For example, request.timeout.ms=30 fails the first one, because a round trip
// takes 100 ms there.
//
// A test is a scenario without variants, and the user’s settings become its variant. `uses` says which settings can
// affect the run, and `settings` chooses those to simulate, if not all. `measure` judges the finished run.

import { formatDuration } from '../../../../base/core/text/duration.ts'
import { formatCount } from '../../../../base/core/text/grammar.ts'
import { eventsOfKind, type Trace, wordAt } from '../../../../base/core/trace/trace.ts'
import type { Workload } from '../../../../base/scenario/scenario.ts'
import { world } from '../../../../labs/client/presets/world.ts'
import { produceWorkload, sendAt } from '../../../../labs/client/requests/presets/parts.ts'
import { resultOf } from '../../../../labs/client/requests/results/result.ts'
import { connectionAttemptsIn } from '../../../../labs/shared/client/results/connectionAttempts.ts'
import { SEND } from '../../../../simulation/client/trace/events.ts'
import type { Configuration, SmokeResult, SmokeTest } from '../../check.ts'
import { SLOW_LATENCY } from '../../units.ts'

type ClientKind = 'producer' | 'consumer' | 'admin'

const BROKER_COUNT = 1
const OFFLINE_BROKER_COUNT = 0

/** Returns the smoke tests for a configuration. There are none if this lab cannot simulate its client. */
export function smokeTests(config: Configuration): readonly SmokeTest[] {
  const { component } = config
  if (component !== 'producer' && component !== 'consumer' && component !== 'admin') return []
  // The lab has only the producer of librdkafka.
  if (config.librdkafka && component !== 'producer') return []
  return [firstCallTest(component), steadyTrafficTest(component)]
}

const FIRST_CALL_RUN_MS = 130_000

/** What succeeds or fails. For a producer that is the record, because send() itself returns in both cases. */
const FIRST_CALL_NAMES = { producer: 'a record', consumer: 'partitionsFor()', admin: 'listTopics()' }

/** Matches `session.timeout.ms`, `heartbeat.interval.ms` or `fetch.max.wait.ms`, which cannot affect the first call. */
const GROUP_OR_FETCH_KEY = /^(session|heartbeat|fetch)\./

/** Returns the test that a new client's first call succeeds, and that no connection times out on the way. */
export function firstCallTest(kind: ClientKind): SmokeTest {
  // The client starts without metadata. A producer sends one record at 0 s, and the other clients make one call.
  const workload: Workload =
    kind === 'producer' ? produceWorkload([sendAt()], { topicKnown: false }) : { kind, known: false }
  return {
    lab: 'requests',
    title: `A healthy broker with ${SLOW_LATENCY} ms latency`,
    seed: 1,
    until: FIRST_CALL_RUN_MS,
    world: world(BROKER_COUNT, OFFLINE_BROKER_COUNT, { latency: SLOW_LATENCY, workload }),
    uses: (key) => !GROUP_OR_FETCH_KEY.test(key),
    measure(trace, scenario, readings) {
      // `headline` is the time at which the record or the call ends. It is undefined if the run ends first.
      const endAt = resultOf(trace, scenario).headline
      // `slowest` is the wait of a producer’s record, and `blocked` is that of another client’s call.
      const wait = readings.slowest ?? readings.blocked
      const succeeds = wait.severity !== 'failure'
      const works = succeeds && !hasTimedOutConnection(trace)
      const outcome = describeOutcome(endAt, succeeds, works)
      const statement = `With a healthy broker and ${SLOW_LATENCY} ms latency, ${FIRST_CALL_NAMES[kind]} ${outcome}.`
      return { works, statement }
    },
  }
}

function hasTimedOutConnection(trace: Trace): boolean {
  const attempts = connectionAttemptsIn(trace, trace.eventCount)
  return attempts.some(({ end }) => end === 'setup timeout' || end === 'request timeout')
}

/**
 * Returns the end of the test’s sentence. A call can succeed and still not count as working, if a connection times out
 * first.
 */
function describeOutcome(endAt: number | undefined, succeeds: boolean, works: boolean): string {
  if (endAt === undefined) return `does not complete within ${formatDuration(FIRST_CALL_RUN_MS)}`
  if (works) return `succeeds after ${formatDuration(endAt)}`
  if (succeeds) return `succeeds only after ${formatDuration(endAt)}`
  return `fails after ${formatDuration(endAt)}`
}

const RECORD_COUNT = 20
const RECORD_INTERVAL_MS = 500

/** Returns whether a small value of this setting makes a client reconnect or request metadata all the time. */
const addsTraffic = (key: string): boolean => key === 'connections.max.idle.ms' || key === 'metadata.max.age.ms'

/**
 * Returns the test that a busy client keeps its connection, and does not request metadata for each record. It always
 * runs a producer, because only that has steady traffic in this lab. The two settings mean the same in every client.
 */
function steadyTrafficTest(kind: ClientKind): SmokeTest {
  const workload = produceWorkload([{ at: 0, what: 'send', count: RECORD_COUNT, every: RECORD_INTERVAL_MS }])
  return {
    lab: 'requests',
    title: 'A producer sends 2 records per second',
    seed: 1,
    until: RECORD_COUNT * RECORD_INTERVAL_MS,
    world: world(BROKER_COUNT, OFFLINE_BROKER_COUNT, { workload }),
    uses: addsTraffic,
    settings: ({ given }) => Object.fromEntries(Object.entries(given).filter(([key]) => addsTraffic(key))),
    measure: (trace) => judgeSteadyTraffic(trace, kind),
  }
}

function judgeSteadyTraffic(trace: Trace, kind: ClientKind): SmokeResult {
  const connectionCount = connectionAttemptsIn(trace, trace.eventCount).length
  const metadataRequests = eventsOfKind(trace, SEND).filter((event) => wordAt(trace, event, 'api') === 'METADATA')
  const client = kind === 'producer' ? 'the producer' : 'a producer with the same value'
  return {
    works: connectionCount === 1 && metadataRequests.length < RECORD_COUNT,
    statement: `For ${RECORD_COUNT} records in ${formatDuration(trace.until)}, ${client} needs ${formatCount(connectionCount, 'connection')} and ${formatCount(metadataRequests.length, 'metadata request')}.`,
  }
}
