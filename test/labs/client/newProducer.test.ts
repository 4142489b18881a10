// A new idempotent producer in the Connections lab.

import fc from 'fast-check'
import { expect, test } from 'vitest'
import { shortResultsOf } from '../../../src/analysis/results/headline/shortResults.ts'
import { type Trace, timeOf } from '../../../src/base/core/trace/trace.ts'
import { setWorld } from '../../../src/base/scenario/edit/edit.ts'
import { parse } from '../../../src/base/scenario/parse/parse.ts'
import type { Scenario } from '../../../src/base/scenario/scenario.ts'
import { variant } from '../../../src/labs/client/presets/world.ts'
import { convertToLab } from '../../../src/labs/client/scenario/convert.ts'
import { firstMetadataEvent } from '../../../src/labs/shared/client/results/headlineEvent.ts'
import { findProducerIdEvents } from '../../../src/labs/shared/client/results/producerId.ts'
import { runningTimers } from '../../support/client/lanes.ts'
import { outcomeText } from '../../support/client/outcome.ts'
import { fault } from '../../support/client/scenario.ts'
import { causesOf, firstEventOf, headlineTextsOf, sentence } from '../../support/results.ts'
import { presetScenario, runInputOf, runOf, traceOf } from '../../support/run.ts'
import { sampledRuns } from '../../support/sample.ts'

const variants = [variant('Kafka 3.9', '3.9'), variant('Kafka 2.8', '2.8')]
const running = { ...presetScenario('two-dead-of-three'), seed: 4, until: 30_000, variants }
const twoDead = setWorld(running, { workload: { kind: 'send', newProducer: true } })

const arrivals = (trace: Trace) =>
  [firstMetadataEvent(trace), findProducerIdEvents(trace).received].map((event) => event >= 0 && timeOf(trace, event))

function texts(scenario: Scenario): string[] {
  const run = runOf(scenario)
  return [
    ...Object.values(headlineTextsOf(scenario)),
    ...shortResultsOf(run).map(({ outcome }) => outcome),
    outcomeText(scenario),
  ]
}

const anyFault = fc
  .tuple(
    fc.integer({ min: 1, max: 3 }),
    fc.constantFrom('mute', 'black hole', 'refuse', 'stop', 'pause', 'stall'),
    fc.nat(6),
    fc.integer({ min: 1, max: 6000 }),
  )
  .map(([broker, kind, at, lasts]) => fault(broker, kind, at, at + lasts))

const anyNewProducer = fc
  .record({
    seed: fc.nat(9999),
    kafka: fc.constantFrom('0.11', '1.1', '2.3', '2.7', '3.0', '3.4', '3.7', '3.9.0', '3.9', '4.4'),
    faults: fc.array(anyFault, { minLength: 2, maxLength: 6 }),
    maxBlock: fc.constantFrom(700, 60_000),
  })
  .map(({ seed, kafka, faults, maxBlock }) => {
    const settings = { 'enable.idempotence': 'true', 'request.timeout.ms': 900, 'max.block.ms': maxBlock }
    return setWorld({ ...twoDead, seed, until: 5000, variants: [variant('A', kafka, settings)] }, { faults })
  })

function expectSameAsRequests(scenario: Scenario): void {
  expect(arrivals(traceOf(scenario))).toEqual(arrivals(traceOf(convertToLab(scenario, 'requests'))))
}

test('metadata and ID arrive at the same times as in Requests', () => {
  for (let seed = 1; seed <= 20; seed++) expectSameAsRequests({ ...twoDead, seed })
  fc.assert(fc.property(anyNewProducer, expectSameAsRequests), { numRuns: sampledRuns(100) })
})

test('every event has a sentence and causes', () => {
  fc.assert(
    fc.property(anyNewProducer, (scenario) => {
      const trace = traceOf(scenario)
      const causes = findProducerIdEvents(trace).steps.flatMap((event) => causesOf(trace, event))
      const all = [
        ...texts(scenario),
        ...causes.map(({ text }) => text),
        ...Array.from({ length: trace.eventCount }, (_, event) => sentence(trace, event)),
      ]
      expect(all.filter((text) => /^$|undefined|NaN|Infinity/.test(text))).toEqual([])
    }),
    { numRuns: sampledRuns(30) },
  )
})

test('without idempotence, a new producer runs like any other', () => {
  expect(runInputOf(twoDead, 1)).toEqual(runInputOf(running, 1))
})

test('the results say that the ID is late', () => {
  expect(texts(twoDead)).toMatchInlineSnapshot(`
    [
      "The client waits 6 ms for metadata with Kafka 3.9, and 10 s with Kafka 2.8",
      "Broker 1 is offline. The same happens to broker 2. Kafka 3.9: Broker 2 is offline, so an attempt to connect gets no answer and no error. The producer has to wait for that broker to ask for its producer ID. The result depends on socket.connection.setup.timeout.ms=10000. This release has the new default enable.idempotence=true (KIP-679). Kafka 2.8: Since Kafka 2.7 (KIP-601), the client has its own connection timeout. If a broker does not answer within 10 s, the client tries the next one. The result depends on socket.connection.setup.timeout.ms=10000.",
      "producer ID after 10 s",
      "send() succeeded",
      "The client waits 6 ms for metadata. send() succeeds after 6 ms. The client waits 10 s for its producer ID. | brokers: 2 | 2 open | lost SYNs: 1",
    ]
  `)
})

test('the results say that the ID never arrives', () => {
  expect(texts(convertToLab(presetScenario('no-producer-id'), 'client'))).toMatchInlineSnapshot(`
    [
      "With Kafka 3.9 and in “Kafka 3.9 without idempotence”, the client waits 6 ms for metadata. The client never gets its producer ID with Kafka 3.9",
      "Broker 1 stops responding (except to API_VERSIONS and METADATA). Kafka 3.9: With enable.idempotence=true, the producer needs a producer ID before it can send. It does not get one, and keeps asking without a time limit. Kafka 3.9 without idempotence: The client tries broker 1 first, which responds. So it does not have to wait for any other broker.",
      "no producer ID",
      "send() succeeded",
      "send() succeeded",
      "The client waits 6 ms for metadata. send() succeeds after 6 ms. The client waits at least 200 s for its producer ID. | brokers: 1 | 1 open | lost SYNs: 0",
    ]
  `)
})

test('an ID that arrives with the metadata is not the reason', () => {
  expect(texts(setWorld(twoDead, { faults: [] }))).toMatchInlineSnapshot(`
    [
      "In both variants, the client waits 6 ms for metadata",
      "Kafka 3.9: Broker 3 is healthy and answers, so the client does not reach any timeout. Kafka 2.8: Broker 2 is healthy and answers, so the client does not reach any timeout.",
      "send() succeeded",
      "send() succeeded",
      "The client waits 6 ms for metadata. send() succeeds after 6 ms. | brokers: 2 | 2 open | lost SYNs: 0",
    ]
  `)
})

test('causes and timers explain a late ID', () => {
  const trace = traceOf(twoDead)
  const { event = 0 } = firstEventOf(runOf(twoDead), [0]) ?? {}
  expect(causesOf(trace, event).map(({ text }) => text)).toMatchInlineSnapshot(`
    [
      "The producer gets its producer ID from broker 3 (node 3).",
      "Broker 3 (node 3) receives INIT_PRODUCER_ID request 4.",
      "The client sends INIT_PRODUCER_ID request 4 to broker 3 (node 3).",
      "The producer’s Sender thread sleeps for 100 ms before it requests the producer ID again (retry.backoff.ms).",
      "The producer chooses to ask broker 3 (node 3) for a producer ID.",
      "The producer’s Sender thread sleeps for 100 ms (retry.backoff.ms).",
      "The connection to broker 2 changes from CONNECTING to DISCONNECTED.",
      "The setup timeout of 10 s has expired, so the client disconnects from broker 2.",
      "SYN 7 to broker 2 is lost.",
      "SYN 6 to broker 2 is lost.",
      "Broker 2 is offline.",
    ]
  `)
  expect(runningTimers(twoDead, 5000)).toContain('request: 25000')
})

test('a producer stays new in a file and in the other lab', () => {
  expect(parse(twoDead)).toEqual({ scenario: twoDead })
  expect(convertToLab(convertToLab(twoDead, 'requests'), 'client').world).toEqual(twoDead.world)
})

test.each([
  { kind: 'refresh', newProducer: true },
  { kind: 'send', newProducer: 'maybe' },
])('the workload %j is rejected', (workload) => {
  expect(parse({ ...twoDead, world: { ...twoDead.world, workload } })).toMatchObject({
    problems: [{ path: 'world.workload.newProducer' }],
  })
})
