// The headline, its reason, the bands and the first event of the requests lab.

import { readFileSync } from 'node:fs'
import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { chooseCompared } from '../../../../src/analysis/results/mainMeasure.ts'
import { describeDifference } from '../../../../src/analysis/results/text/details.ts'
import { toPlainText } from '../../../../src/base/core/text/richText.ts'
import { setSetting, setWorld } from '../../../../src/base/scenario/edit/edit.ts'
import { presetOf } from '../../../../src/base/scenario/findPreset.ts'
import type { Scenario, Variant } from '../../../../src/base/scenario/scenario.ts'
import { variant } from '../../../../src/labs/client/presets/world.ts'
import { anyClientScenario } from '../../../support/client/anyScenario.ts'
import { close, flush, muteAt50, producerScenario, send } from '../../../support/client/producer.ts'
import { fault } from '../../../support/client/scenario.ts'
import { bandsLine, expectCompleteTexts, firstEventOf, headlineLine, variantResult } from '../../../support/results.ts'
import { modelOf, presetScenario, runOf, traceOf, tracesOf } from '../../../support/run.ts'
import { sampledRuns } from '../../../support/sample.ts'

const { events } = modelOf({ lab: 'requests' })

const release = (kafka: string, settings?: Parameters<typeof variant>[2]): Variant =>
  variant(`Kafka ${kafka}`, kafka, settings)

describe('presets', () => {
  // biome-ignore format: a case is one line.
  test.each([
    ['mute-broker', 'pending for at least 150 s, 1 record pending | failed after 60 s, NetworkException | failed after 120 s, TimeoutException'],
    ['close-in-flight', 'close() blocks for at least 57 s, 1 record pending | close() returned after 5 s, 1 record failed | close() returned after 5 s, 1 record failed | close() returned after 4.5 s, 1 record failed'],
    ['network-or-timeout', '1 record failed, failed after 2 s | 1 record failed, failed after 2 s | 1 record failed, failed after 2 s | 1 record failed, failed after 1 s'],
    ['duplicates', 'no records duplicated, 1 record failed | 1 record duplicated, delivered after 3 s | no records duplicated, delivered after 3 s | no records duplicated, delivered after 3 s'],
    ['buffer-full', 'send() blocks for at least 10 s, 12 records pending | send() threw after 0 ms, 8 records failed | send() blocked for 2 s, 8 records failed | send() blocked for 2 s, 8 records failed'],
    ['admin-attempts', 'listTopics() failed after 120 s, 1 attempt | listTopics() failed after 60 s, 1 attempt | listTopics() failed after 60 s, 2 attempts | listTopics() failed after 15 s, 3 attempts'],
  ])('the bands of %s', (id, expected) => expect(bandsLine(runOf(presetScenario(id)))).toBe(expected))

  test('the first event is the duplicate', () => {
    const scenario = presetScenario('duplicates')
    const traces = tracesOf(scenario)
    const { variant: index = -1, event = -1 } = firstEventOf(runOf(scenario), [1, 2]) ?? {}
    expect(events.sentence(traces[index], event)).toMatch(/^Broker 1 writes batch 1 for the 2nd time/)
  })
})

describe('a different outcome comes before a different time', () => {
  const scenario: Scenario = JSON.parse(readFileSync(new URL('twoRecordsOneLost.json', import.meta.url), 'utf8'))

  test('in the headline', () =>
    expect(headlineLine(scenario)).toBe(
      'The producer fails to send 1 record (TimeoutException) in “2.0”, but no records fail in “3.9” | 2.0: Broker 1 is frozen, so its connections stay open but its requests get no response. The record cannot be sent within request.timeout.ms=20000, so it fails. 3.9: Broker 1 freezes from 10 s to 190 s. The result depends on the length of the fault. This behavior was changed by KIP-91. In this lab, no other broker takes over as the leader, unless you add that as a fault. 3.9: Near miss: delivery.timeout.ms (120 s) is only just enough. If it is about 13 s lower, records fail in the worst run.',
    ))

  test('in the difference', () => expect(describeDifference(runOf(scenario), 0, 1)).toBe('1 record fewer'))

  test('and before a different exception', () => {
    const edited = setSetting(presetScenario('network-or-timeout'), 3, 'retries', 5)
    expect(chooseCompared(runOf(edited))[1]).toBe(3)
  })
})

describe('other scenarios', () => {
  const two = [release('2.0'), release('3.9')]
  const calls = [send(0), send(100)]
  const unreachable = [fault(1, 'black hole')]
  const consumer = presetScenario('mute-call')
  // biome-ignore format: a case is one line.
  test.each<[string, Scenario, string]>([
    ['one variant', producerScenario({}), 'The record is delivered after 6 ms | The broker is healthy and answers each request, so no timeout expires.'],
    ['equal results', producerScenario({ variants: two }), 'In both variants, the record is delivered after 6 ms | The broker is healthy and answers each request, so no timeout expires.'],
    ['no calls', producerScenario({ variants: two, calls: [] }), 'In both variants, the producer does not send any records | The producer does not send any records.'],
    ['a run that is too short', producerScenario({ variants: two, faults: unreachable, until: 10_900 }), 'In both variants, the record is pending for at least 10 s | Broker 1 is offline. Kafka 2.0: Broker 1 is offline, so an attempt to connect gets no answer and no error. The record cannot be sent within request.timeout.ms=30000, so it fails. This happens only in a longer run. Kafka 3.9: Broker 1 is offline, so an attempt to connect gets no answer and no error. The record is never sent, and fails when delivery.timeout.ms=120000 expires. This happens only in a longer run. KIP-91 introduced this behavior.'],
    ['only the latency differs', producerScenario({ variants: [release('3.9'), { ...release('3.9'), world: { latency: 50 } }] }), 'The record is delivered after 6 ms with latency 1 ms, and after 300 ms with latency 50 ms | Latency 1 ms: The broker is healthy and answers each request, so no timeout expires. Latency 50 ms: Each response takes 100 ms, so the record is slow but does not reach any timeout.'],
    ['only a fault differs', producerScenario({ faults: unreachable, variants: [release('3.9'), { ...release('3.9'), world: { faults: [[0, false]] } }] }), 'The record fails after 120 s with an offline broker, and is delivered after 6 ms without a fault | An offline broker: Broker 1 is offline, so an attempt to connect gets no answer and no error. The record is never sent, and fails when delivery.timeout.ms=120000 expires. No fault: The broker is healthy and answers each request, so no timeout expires.'],
    ['a failed record that is in the log is not called lost', producerScenario({ variants: two, calls, faults: [fault(1, 'pause', 50, 40_000)] }), 'The producer reports 1 record as failed (NetworkException) with Kafka 2.0, but no records fail with Kafka 3.9 | Kafka 2.0: The producer has its own limit. After request.timeout.ms, it closes the connection and reports the error. Kafka 3.9: Broker 1 freezes from 50 ms to 40 s. The result depends on the length of the fault. This release has the new default retries=2147483647 (KIP-91). Kafka 2.0: 1 failed record is in the log.'],
    ['different numbers of failures', producerScenario({ variants: two, calls: [send(0), send(125_000)], faults: [fault(1, 'no leader', 0, 180_000)] }), 'The producer fails to send 2 records (TimeoutException) with Kafka 2.0, and 1 (TimeoutException) with Kafka 3.9 | Broker 1 loses leadership from 0 s to 180 s. Kafka 2.0: The partition has no leader, so the producer has nowhere to send the record. The record cannot be sent within request.timeout.ms=30000, so it fails. Kafka 3.9: The partition has no leader, so the producer has nowhere to send the record. The record is never sent, and fails when delivery.timeout.ms=120000 expires. KIP-91 introduced this behavior.'],
    ['acks=0 hides a loss', producerScenario({ settings: { acks: '0' }, calls, faults: [fault(1, 'black hole', 50)] }), 'The producer reports success for 1 record missing from the log | Broker 1 is offline from 50 ms. With acks=0, the producer does not wait for a response. It reports success although the broker has not written the record.'],
    ['a broker that stops', producerScenario({ kafka: '2.0', calls, faults: [fault(1, 'mute', 50, 500), fault(1, 'stop', 500)] }), 'The producer fails to send 1 record (NetworkException) | Broker 1 stops responding from 50 ms to 500 ms. Broker 1 is killed at 500 ms. Broker 1 keeps the connection open, but does not answer the request. Then the connection fails. The producer does not retry (retries=0), so the record fails.'],
    ['a flush() that returns in one variant', producerScenario({ variants: two, calls: [...calls, flush(200)], faults: [muteAt50], until: 60_000 }), 'Not tested: the run is too short to compare the variants | Broker 1 stops responding from 50 ms. Kafka 2.0: The producer has its own limit. After request.timeout.ms, it closes the connection and reports the error. Kafka 3.9: Broker 1 keeps the connection open, but does not answer the request. The producer keeps trying until delivery.timeout.ms=120000 expires, and then the record fails. This happens only in a longer run. KIP-91 introduced this behavior.'],
    ['only partitionsFor()', producerScenario({ calls: [{ at: 0, what: 'partitionsFor' }], topicKnown: false, faults: unreachable }), 'partitionsFor() fails after 60 s | Broker 1 is offline. The limit is max.block.ms=60000.'],
    ['a consumer call that returns', setWorld(consumer, { faults: [] }), 'partitionsFor() returns after 202 ms with Kafka 0.9, and after 6 ms with Kafka 1.1 | Kafka 0.9: The call waits 200 ms for a backoff (retry.backoff.ms=100). Kafka 1.1: partitionsFor() gets what it needs before any timeout expires.'],
    ['a consumer call that still blocks', { ...consumer, until: 100_000 }, 'partitionsFor() blocks for at least 100 s with Kafka 1.1, and fails after 60 s with Kafka 2.0 | Broker 1 stops responding (except to API_VERSIONS). Kafka 1.1: Broker 1 keeps the connection open, but does not answer the request. The call gives up when request.timeout.ms=305000 expires. This happens only in a longer run. Kafka 2.0: Broker 1 keeps the connection open, but does not answer the request. The call gives up when default.api.timeout.ms=60000 expires. KIP-266 introduced this behavior.'],
    ['a consumer call with its own timeout', setWorld({ ...consumer, preset: presetOf('mute-call').link }, { workload: { kind: 'consumer', known: false, timeout: 5000 } }), 'partitionsFor() fails after 305 s with Kafka 1.1, and after 5 s with Kafka 2.0 | Broker 1 stops responding (except to API_VERSIONS). Kafka 1.1: Broker 1 keeps the connection open, but does not answer the request. The call gives up when request.timeout.ms=305000 expires. Kafka 2.0: Broker 1 keeps the connection open, but does not answer the request. The call gives up when its timeout argument expires. This release has the new default request.timeout.ms=30000.'],
  ])('%s', (_, scenario, expected) => expect(headlineLine(scenario)).toBe(expected))

  test('a run that reaches its event limit claims no outcome', () => {
    const scenario = producerScenario({ calls: [send(0, { count: 1000, every: 10 })] })

    expect(headlineLine(scenario, undefined, 500)).toBe(
      'The run stops at 260 ms, before there is a result | There is no result to test. The run stops early, so it covers only the time until 260 ms. Its outcome is not known.',
    )
    expect(bandsLine(runOf(scenario, 500))).toMatch(/^stopped at \d+ ms, event limit reached$/)
  })

  test('a second close() does not change the duration of the first', () => {
    const scenario = producerScenario({ calls: [...calls, close(200, 1000), close(5000)], faults: [muteAt50] })
    expect(toPlainText(variantResult(traceOf(scenario), scenario, 0).facts[1])).toBe(
      'close() returns after 1 s, when its timeout expires. close() returns after 0 ms',
    )
  })

  test('attempts after the 20th have correct ordinals', () => {
    const trace = traceOf(producerScenario({ faults: [fault(1, 'answer error')], until: 30_000 }))
    const text = Array.from({ length: trace.eventCount }, (_, event) => events.sentence(trace, event)).join()
    for (const ordinal of ['11th attempt', '21st attempt', '22nd retry', '23rd retry']) expect(text).toContain(ordinal)
  })
})

describe('any pair of variants has a complete headline', () => {
  /** Few, short faults and timeouts, so that outcomes differ often. */
  const smallScenario = fc
    .record({
      variants: fc.array(
        fc
          .tuple(
            fc.constantFrom('0.9', '2.0', '2.7', '3.9'),
            fc.record({
              'request.timeout.ms': fc.constantFrom(300, 2000),
              'max.block.ms': fc.constantFrom(0, 500, 60_000),
              'buffer.memory': fc.constantFrom(20_000, 1_000_000),
              retries: fc.constantFrom(0, 2),
              acks: fc.constantFrom('0', '1', 'all'),
            }),
          )
          .map(([kafka, settings]) => release(kafka, settings)),
        { minLength: 2, maxLength: 3 },
      ),
      faults: fc.array(
        fc
          .tuple(
            fc.constantFrom('pause', 'mute', 'stop', 'black hole', 'no leader', 'answer error'),
            fc.nat(2000),
            fc.nat(5000),
          )
          .map(([kind, at, length]) => fault(1, kind, at, at + length + 1)),
        { minLength: 1, maxLength: 2 },
      ),
      calls: fc.array(
        fc.tuple(fc.constantFrom(send, send, send, flush, close), fc.nat(3000)).map(([call, at]) => call(at)),
        { maxLength: 6 },
      ),
      topicKnown: fc.boolean(),
    })
    .map((options) => producerScenario({ ...options, recordSize: 10_000, until: 5000 }))

  const check = (scenario: Scenario) => expectCompleteTexts(runOf(scenario, 3000))

  test('in small scenarios', () => fc.assert(fc.property(smallScenario, check), { numRuns: sampledRuns(100) }))

  test('in any valid scenario', () => {
    const scenarios = anyClientScenario
      .filter((scenario) => scenario.lab === 'requests')
      // The check would take a # in a user's name for a placeholder.
      .map(({ world, variants, ...scenario }) => ({
        ...scenario,
        world: { ...world, nodes: world.nodes.map((each, n) => ({ ...each, name: `broker ${n + 1}` })) },
        variants: variants.map((each) => ({ ...each, name: each.kafka })),
      }))
    fc.assert(fc.property(scenarios, check), { numRuns: sampledRuns(30) })
  })
})
