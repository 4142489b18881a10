// What the lab says about idempotent producers: the wait for the producer ID, and retries.

import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { sharesOf } from '../../../../src/analysis/results/waits/wait.ts'
import { causeOf, type EventIndex, kindOf, type Trace, wordAt } from '../../../../src/base/core/trace/trace.ts'
import { setSetting, setWorld, updateFault } from '../../../../src/base/scenario/edit/edit.ts'
import { parse } from '../../../../src/base/scenario/parse/parse.ts'
import { variant } from '../../../../src/labs/client/presets/world.ts'
import { worstCaseOf } from '../../../../src/labs/client/requests/results/worstCase.ts'
import { setProduce } from '../../../../src/labs/client/requests/scenario/editCalls.ts'
import { convertToLab } from '../../../../src/labs/client/scenario/convert.ts'
import { findProducerIdEvents, lacksProducerId } from '../../../../src/labs/shared/client/results/producerId.ts'
import { recordIndexOf, recordLifetimeOf } from '../../../../src/labs/shared/client/results/recordIndex.ts'
import { recordIntervalsOf } from '../../../../src/labs/shared/client/results/recordIntervals.ts'
import { asPart } from '../../../../src/labs/shared/client/results/recordTime.ts'
import { APPENDED, BATCH } from '../../../../src/simulation/client/trace/producerEvents.ts'
import { runningTimers } from '../../../support/client/lanes.ts'
import { close, producerScenario, send } from '../../../support/client/producer.ts'
import { fault, type VariantSpec } from '../../../support/client/scenario.ts'
import { causesOf, headlineLine, sentence } from '../../../support/results.ts'
import { eventTexts, presetScenario, traceOf, tracesOf } from '../../../support/run.ts'
import { sampledRuns } from '../../../support/sample.ts'

const timeSpent = (trace: Trace): string[] =>
  sharesOf(recordIntervalsOf(trace, 0).map(asPart)).map(
    ({ what, rule, total }) => `${what}, ${rule.setting ?? rule.id}: ${total}`,
  )

const why = (trace: Trace, event: EventIndex): string[] => causesOf(trace, event).map(({ text }) => text)

describe('a broker that does not respond to InitProducerId', () => {
  const scenario = presetScenario('no-producer-id')
  const trace = traceOf(scenario)

  test.each<[VariantSpec, boolean]>([
    [['2.8'], false],
    [['2.8', { 'enable.idempotence': 'true' }], true],
    [['3.0.0'], false],
    [['3.0.0', { 'enable.idempotence': 'true' }], true],
    [['3.0.1'], true],
    [['3.1.0'], false],
    [['3.1.1'], true],
    [['3.9', { acks: '1' }], false],
    [['3.9', { retries: 0 }], false],
    [['3.9', { 'max.in.flight.requests.per.connection': 6 }], false],
    [['4.4'], true],
  ])('%j waits for its ID without a limit: %s', ([kafka, settings], waits) => {
    const changed = { ...scenario, until: 100, variants: [variant('A', kafka, settings)] }
    expect(lacksProducerId(traceOf(changed))).toBe(waits)
    expect(worstCaseOf(changed, 0).ends).toBe(!waits)
  })

  test('the time of the record is split into requests and backoffs', () => {
    expect(timeSpent(trace)).toMatchInlineSnapshot(`
      [
        "producer ID, request.timeout.ms: 198525",
        "producer ID, retry.backoff.ms: 855",
        "late, retry.backoff.ms: 590",
        "producer ID, latency: 24",
        "metadata, max.block.ms: 6",
      ]
    `)
  })

  test('the request timeout and the overdue delivery timeout are listed as timers', () => {
    expect(runningTimers(scenario, 130_000).slice(0, 2)).toEqual([
      expect.stringMatching(/^delivery: -\d/),
      expect.stringMatching(/^request, broker 1: \d/),
    ])
  })

  test('the record of a running producer expires', () => {
    expect(headlineLine(setProduce(scenario, { newProducer: undefined }))).toMatchInlineSnapshot(
      `"With Kafka 3.9 and in “Kafka 3.9 without idempotence”, the record fails after 120 s | Broker 1 stops responding (except to API_VERSIONS and METADATA). Broker 1 keeps the connection open, but does not answer the request. The producer keeps trying until delivery.timeout.ms=120000 expires, and then the record fails."`,
    )
  })

  test('an overdue record expires when the ID arrives', () => {
    const healed = updateFault(scenario, 0, { until: 140_000 })
    expect(headlineLine(healed)).toMatchInlineSnapshot(
      `"The record fails after 151 s with Kafka 3.9, and after 120 s in “Kafka 3.9 without idempotence” | Broker 1 stops responding (except to API_VERSIONS and METADATA) from 0 s to 140 s. Kafka 3.9: Broker 1 keeps the connection open, but does not answer the request. The record cannot expire before the producer has its ID, so it waits longer than delivery.timeout.ms=120000. enable.idempotence causes the difference between the variants. Kafka 3.9 without idempotence: Broker 1 keeps the connection open, but does not answer the request. The producer keeps trying until delivery.timeout.ms=120000 expires, and then the record fails. Kafka 3.9: 1 failed record is in the log."`,
    )
    const late = traceOf(healed)
    expect(why(late, recordIndexOf(late).ended[0]).slice(0, 3)).toMatchInlineSnapshot(`
      [
        "Record 0 fails with a TimeoutException after 151.2 s.",
        "Batch 0 expires after 151.2 s (delivery.timeout.ms).",
        "Broker 1 (node 1) receives API_VERSIONS request 15.",
      ]
    `)
  })
})

describe('2 of 3 bootstrap servers are unreachable', () => {
  const preset = presetScenario('two-dead-of-three')
  const connections = { ...preset, until: 60_000, variants: presetScenario('no-producer-id').variants.slice(0, 2) }

  test('the first record can wait for another node than the metadata', () => {
    const scenario = setWorld(convertToLab({ ...connections, seed: 4 }, 'requests'), {
      workload: {
        kind: 'produce',
        partitions: 3,
        topicKnown: false,
        newProducer: true,
        calls: [send(0, { partition: 2 })],
      },
    })
    expect(parse(scenario)).toEqual({ scenario })
    expect(timeSpent(traceOf(scenario)).slice(0, 2)).toEqual([
      'producer ID, socket.connection.setup.timeout.ms: 9994',
      'producer ID, retry.backoff.ms: 200',
    ])
    const answer = headlineLine(scenario)
    expect(answer).toContain('socket.connection.setup.timeout.ms=10000')
    expect(answer).not.toContain('max.block.ms')
  })
})

test('retries keep their order and take 1 round trip each with idempotence or 1 request in flight', () => {
  const scenario = presetScenario('one-retry-in-flight')
  const traces = [...tracesOf(scenario), traceOf(setSetting(scenario, 0, 'max.in.flight.requests.per.connection', 1))]
  expect(traces.map((trace) => eventTexts(trace, [APPENDED], 1).join(', '))).toMatchInlineSnapshot(`
    [
      "1101 APPENDED broker 1 3, 1101 APPENDED broker 1 2, 1101 APPENDED broker 1 1, 1101 APPENDED broker 1 0",
      "1101 APPENDED broker 1 0, 1301 APPENDED broker 1 1, 1501 APPENDED broker 1 2, 1701 APPENDED broker 1 3",
      "1301 APPENDED broker 1 0, 1501 APPENDED broker 1 1, 1701 APPENDED broker 1 2, 1901 APPENDED broker 1 3",
    ]
  `)
})

const anyFault = fc
  .tuple(
    fc.integer({ min: 1, max: 2 }),
    fc.constantFrom('mute', 'black hole', 'stop', 'pause', 'stall'),
    fc.nat(8),
    fc.integer({ min: 1, max: 4000 }),
  )
  .map(([broker, kind, at, lasts]) => fault(broker, kind, at, at + lasts))

const anyNewProducer = fc
  .record({
    kafka: fc.constantFrom('1.1', '2.7', '3.4', '3.9', '4.4'),
    brokers: fc.integer({ min: 1, max: 3 }),
    topicKnown: fc.boolean(),
    faults: fc.array(anyFault, { minLength: 1, maxLength: 4 }),
    calls: fc.tuple(
      fc.nat(500).map((at) => send(at, { count: 3, every: 200 })),
      fc.nat(9000).map((at) => close(at + 1, 500)),
    ),
  })
  .map((options) =>
    producerScenario({
      ...options,
      until: 3000,
      partitions: 2,
      newProducer: true,
      settings: { 'enable.idempotence': 'true', 'request.timeout.ms': 400, 'delivery.timeout.ms': 600 },
    }),
  )

test('no batch of any new producer is sent or expires before the ID, and the whole run is explained', () => {
  fc.assert(
    fc.property(anyNewProducer, (scenario) => {
      const trace = traceOf(scenario)
      const { received } = findProducerIdEvents(trace)
      const events = Array.from({ length: trace.eventCount }, (_, event) => event)
      const early = events.filter((event) => kindOf(trace, event) === BATCH && (received < 0 || event < received))
      for (const event of early) expect(['OPEN', 'ABORTED']).toContain(wordAt(trace, event, 'to'))
      expect(events.filter((event) => causeOf(trace, event) >= event)).toEqual([])
      const texts = [headlineLine(scenario), ...events.map((event) => sentence(trace, event))]
      expect(texts.filter((text) => /^$|undefined|NaN|Infinity/.test(text))).toEqual([])
      recordIndexOf(trace).ended.forEach((end, record) => {
        const { from, to } = recordLifetimeOf(trace, record)
        expect(recordIntervalsOf(trace, record).reduce((sum, each) => sum + each.to - each.from, 0)).toBe(to - from)
        if (end >= 0) expect(causesOf(trace, end).filter(({ event }) => event > end)).toEqual([])
      })
    }),
    { numRuns: sampledRuns(60) },
  )
})
