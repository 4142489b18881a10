// The headline, its reason, the bands and the first event of the requests lab.

import { readFileSync } from 'node:fs'
import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { toPlainText } from '../../../../src/core/text/richText.ts'
import type { Trace } from '../../../../src/core/trace/trace.ts'
import { variant } from '../../../../src/labs/client/presets/world.ts'
import { lab } from '../../../../src/labs/client/requests/lab.ts'
import { chooseCompared, headlineOf, headlineText } from '../../../../src/results/answer.ts'
import type { Compared } from '../../../../src/results/result.ts'
import { transcript } from '../../../../src/results/transcript.ts'
import { setSetting, setWorld } from '../../../../src/scenario/edit/edit.ts'
import type { Scenario, Variant } from '../../../../src/scenario/scenario.ts'
import { anyClientScenario } from '../../../support/client/anyScenario.ts'
import { close, flush, muteAt50, producerScenario, send } from '../../../support/client/producer.ts'
import { fault } from '../../../support/client/scenario.ts'
import { presetScenario, run, traceOf, tracesOf } from '../../../support/run.ts'

const { results, events } = lab

function answer(scenario: Scenario, traces = tracesOf(scenario), compared = chooseCompared(scenario, traces)): string {
  const headline = headlineOf(scenario, traces, compared)
  return `${headlineText(headline)} | ${toPlainText(headline.reason)}`
}

const bands = (scenario: Scenario, traces = tracesOf(scenario)): string =>
  results
    .shortResults(scenario, traces)
    .map(({ outcome, figure }) => `${outcome}: ${figure}`)
    .join(' | ')

const limitedTraces = (scenario: Scenario, rows: number): Trace[] =>
  scenario.variants.map((_, i) => run(lab.form.compile(scenario, i, rows)).trace)

const release = (kafka: string, settings?: Parameters<typeof variant>[2]): Variant =>
  variant(`Kafka ${kafka}`, kafka, settings)

describe('presets', () => {
  // biome-ignore format: a case is one line.
  const answers: { readonly [preset: string]: string } = {
    'mute-broker': 'Kafka 0.8.2 waits for more than 150 s, Kafka 3.9 fails the record after 120 s | In Kafka 0.8.2, no setting limits the wait. In Kafka 3.9, delivery.timeout.ms=120000 ends the wait.',
    'exact-boundary': 'Kafka 3.9 fails the record after 2004 ms, Kafka 3.9 (extra poll) after 1005 ms | In both, request.timeout.ms=1000 expires and retries=0 allows no retry. Late detection adds 1 s in variant A. The variants differ only in metadata.max.age.ms.',
    'late-answer': 'Kafka 2.7 fails 3 of 24 records with NetworkException, Kafka 3.9 with TimeoutException | In both, request.timeout.ms=1000 cancels all requests on the connection and retries=0 allows no retry. Only Kafka 3.9 reports a timeout.',
    'retries-add-up': 'Kafka 2.7 (retries=0) fails the record after 1005 ms, Kafka 2.7 after 10 s | In variant A, request.timeout.ms=1000 expires and retries=0 allows no retry. In variant D, delivery.timeout.ms=10000 ends the wait.',
    'delivery-budget': 'Kafka 3.9 with no response and Kafka 3.9 with no leader fail the record after 5001 ms | In both, delivery.timeout.ms=5000 ends the wait. The variants differ only in their faults.',
    'batch-expiry': 'Kafka 2.0 fails the record after 3092 ms, Kafka 2.1 after 5001 ms | In Kafka 2.0, request.timeout.ms=2000, counted after linger.ms=1000, expires the queued batch. In Kafka 2.1, delivery.timeout.ms=5000 ends the wait.',
    'dead-leader-record': 'Kafka 0.8.2 waits for more than 140 s, Kafka 3.9 fails the record after 120 s | In Kafka 0.8.2, no setting limits the wait. In Kafka 3.9, delivery.timeout.ms=120000 ends the wait.',
    'refused-leader': 'Kafka 0.9 fails the record after 5035 ms, Kafka 3.9 after 5001 ms | In Kafka 0.9, request.timeout.ms=5000 expires the queued batch. In Kafka 3.9, delivery.timeout.ms=5000 ends the wait.',
    'leader-moves': 'Kafka 2.0 loses 1 of 2 records, Kafka 3.9 delivers both records | In Kafka 2.0, the broker returns an error and retries=0 allows no retry. In Kafka 3.9, retries=2147483647 allows another attempt.',
    'close-in-flight': 'Kafka 0.8.2 blocks in close() for more than 57 s, Kafka 3.9 for 5 s | In Kafka 0.8.2, close() waits for a record and no setting limits the wait. In Kafka 3.9, the timeout of close() ends the wait.',
    'max-block': 'Kafka 3.9 (short timeout) loses the record after 10 s, Kafka 3.9 delivers it after 42 s | In variant B, max.block.ms=10000 ends the wait. In variant C, max.block.ms=60000 allows a longer wait.',
    'network-or-timeout': 'Kafka 3.4 fails 1 of 2 records with NetworkException, Kafka 3.9 with TimeoutException | In both, request.timeout.ms=2000 expires and retries=0 allows no retry. Only Kafka 3.9 reports a timeout.',
    'duplicates': 'Kafka 2.7 duplicates 1 of 2 records, Kafka 2.7 with idempotence writes no duplicate | In variant B, a retry writes the record again (enable.idempotence=false). In variant C, enable.idempotence=true prevents a duplicate.',
    'buffer-full': 'Kafka 0.8.2 blocks send() for more than 10 s, Kafka 3.9 fails send() after 2 s | In Kafka 0.8.2, block.on.buffer.full=true blocks without a timeout. In Kafka 3.9, max.block.ms=2000 ends the wait for buffer.memory=8400.',
    'no-producer-id': 'Kafka 3.9 waits for more than 200 s, Kafka 2.8 fails the record after 120 s | In Kafka 3.9, delivery.timeout.ms=120000 does not apply without a producer ID. In Kafka 2.8, delivery.timeout.ms=120000 ends the wait.',
    'one-retry-in-flight': 'Kafka 2.8 delivers all 4 records within 1201 ms, Kafka 3.9 within 1801 ms | In Kafka 2.8, the longest wait is for a connection. In Kafka 3.9, enable.idempotence=true allows only 1 retry in flight.',
    'mute-call': 'Kafka 1.1 times out in partitionsFor() after 305 s, Kafka 2.0 after 60 s | In Kafka 1.1, request.timeout.ms=305000 ends the call. In Kafka 2.0, default.api.timeout.ms=60000 ends the call.',
    'admin-attempts': 'Kafka 2.4 times out in listTopics() after 120 s, Kafka 2.7 after 60 s | In Kafka 2.4, request.timeout.ms=120000 ends the call. In Kafka 2.7, default.api.timeout.ms=60000 ends the call.',
  }

  test.each(lab.presets)('$id', ({ id, scenario, compare = [0, 1] }) => {
    expect(answer(scenario)).toBe(answers[id])
    expect(chooseCompared(scenario, tracesOf(scenario))).toEqual(compare)
    expect(answer(scenario).indexOf(' | ')).toBeLessThanOrEqual(90)
  })

  // biome-ignore format: a case is one line.
  test.each([
    ['mute-broker', 'record pending: more than 150 s | NetworkException: 60 s | TimeoutException: 120 s'],
    ['close-in-flight', '1 of 2 records pending: close(): more than 57 s | 1 of 2 records failed: close(): 5 s | 1 of 2 records failed: close(): 5 s | 1 of 2 records failed: close(): 4502 ms'],
    ['network-or-timeout', '1 failed with NetworkException: 2001 ms | 1 failed with NetworkException: 2001 ms | 1 failed with TimeoutException: 2001 ms | 1 failed with NetworkException: 1001 ms'],
    ['duplicates', '1 of 2 records failed: 1501 ms | 1 of 2 records duplicated: 3003 ms | both records delivered: up to 3003 ms | both records delivered: up to 3001 ms'],
    ['buffer-full', '8 send() calls blocked: more than 10 s | 8 send() calls failed: immediately | 8 send() calls failed: 2 s | 8 send() calls failed: 2 s'],
    ['admin-attempts', 'timed out, 1 attempt: 120 s | timed out, 1 attempt: 60 s | timed out, 2 attempts: 60 s | timed out, 3 attempts: 15 s'],
  ])('the bands of %s', (id, expected) => expect(bands(presetScenario(id))).toBe(expected))

  test('the first event is the duplicate, and its causes lead to the request timeout', () => {
    const scenario = presetScenario('duplicates')
    const traces = tracesOf(scenario)
    const { variant: index = -1, row = -1 } = results.firstEvent(scenario, traces, [1, 2]) ?? {}
    expect(events.sentence(traces[index], row)).toMatch(/^Broker 1 writes batch 1 for the 2nd time/)
    expect(events.decided(traces[index], row, scenario, index).setting?.key).toBe('request.timeout.ms')
    expect(toPlainText(events.causes(traces[index], row, scenario, index)[2].says)).toContain('times out')
  })
})

describe('a different outcome comes before a different time', () => {
  const scenario: Scenario = JSON.parse(readFileSync(new URL('twoRecordsOneLost.json', import.meta.url), 'utf8'))

  test('in the headline', () =>
    expect(answer(scenario)).toBe(
      '2.0 loses 1 of 2 records, 3.9 delivers both records | In 2.0, request.timeout.ms=20000 expires the queued batch. In 3.9, delivery.timeout.ms=120000 allows a longer wait.',
    ))

  test('in the difference, in both directions', () => {
    const traces = tracesOf(scenario)
    expect(transcript(scenario, traces)).toContain(
      '3.9: 1 delivered record more\n  2.0 loses 1 of 2 records, 3.9 delivers both records.',
    )
    const { ms, sentence } = results.difference(scenario, traces, 1, 0)
    expect(ms).toBe(-1)
    expect(toPlainText(sentence)).toMatch(
      /^3\.9 delivers both records, 2\.0 loses 1 of 2 records\..* 4 ms later in 2\.0\.$/,
    )
  })

  test('and before a different exception', () => {
    const edited = setSetting(presetScenario('network-or-timeout'), 3, 'retries', 5)
    expect(chooseCompared(edited, tracesOf(edited))[1]).toBe(3)
  })
})

describe('other scenarios', () => {
  const two = [release('2.0'), release('3.9')]
  const calls = [send(0), send(100)]
  const unreachable = [fault(1, 'black hole')]
  const consumer = presetScenario('mute-call')
  // biome-ignore format: a case is one line.
  test.each<[string, Scenario, string]>([
    ['one variant', producerScenario({}), 'Kafka 3.9 delivers the record after 6 ms | The longest wait is for a connection.'],
    ['equal results', producerScenario({ variants: two }), 'Kafka 2.0 and Kafka 3.9 deliver the record after 6 ms | In both, the longest wait is for a connection. The variants differ only in their release.'],
    ['no calls', producerScenario({ variants: two, calls: [] }), 'Kafka 2.0 and Kafka 3.9 send no records | In both, the application sends no record during the run. The variants differ only in their release.'],
    ['a run that is too short', producerScenario({ variants: two, faults: unreachable, until: 10_900 }), 'Kafka 2.0 and Kafka 3.9 wait for more than 10 s | In Kafka 2.0, request.timeout.ms=30000 would expire the queued batch. In Kafka 3.9, delivery.timeout.ms=120000 would end the wait at 120 s.'],
    ['only the latency differs', producerScenario({ variants: [release('3.9'), { ...release('3.9'), world: { latency: 50 } }] }), 'Kafka 3.9 (A) delivers the record after 6 ms, Kafka 3.9 (B) after 300 ms | In both, the longest wait is for a connection. The variants differ only in their latency.'],
    ['only a fault differs', producerScenario({ faults: unreachable, variants: [release('3.9'), { ...release('3.9'), world: { faults: [[0, false]] } }] }), 'Kafka 3.9 (A) loses the record after 120 s, Kafka 3.9 (B) delivers it after 6 ms | In variant A, delivery.timeout.ms=120000 ends the wait. The variants differ only in their faults.'],
    ['a failed record that is in the log is not called lost', producerScenario({ variants: two, calls, faults: [fault(1, 'pause', 50, 40_000)] }), 'Kafka 2.0 fails 1 of 2 records, Kafka 3.9 delivers both records | In Kafka 2.0, request.timeout.ms=30000 expires and retries=0 allows no retry. In Kafka 3.9, retries=2147483647 allows another attempt.'],
    ['different numbers of failures', producerScenario({ variants: two, calls: [send(0), send(125_000)], faults: [fault(1, 'no leader', 0, 180_000)] }), 'Kafka 2.0 fails both records, Kafka 3.9 fails 1 of 2 records | In Kafka 2.0, request.timeout.ms=30000 expires the queued batch. In Kafka 3.9, delivery.timeout.ms=120000 allows a longer wait.'],
    ['acks=0 hides a loss', producerScenario({ settings: { acks: '0' }, calls, faults: [fault(1, 'black hole', 50)] }), 'Kafka 3.9 reports success for 1 unwritten record | acks=0 does not wait for a response.'],
    ['a broker that stops', producerScenario({ kafka: '2.0', calls, faults: [fault(1, 'mute', 50, 500), fault(1, 'stop', 500)] }), 'Kafka 2.0 fails 1 of 2 records after 401 ms | The connection fails and retries=0 allows no retry.'],
    ['a flush() that returns in one variant', producerScenario({ variants: two, calls: [...calls, flush(200)], faults: [muteAt50], until: 60_000 }), 'Kafka 2.0 blocks in flush() for 30 s, Kafka 3.9 for more than 59 s | In Kafka 2.0, flush() waits for a record and retries=0 allows no retry. In Kafka 3.9, flush() waits for a record and delivery.timeout.ms=120000 would end the wait at 120.1 s.'],
    ['only partitionsFor()', producerScenario({ calls: [{ at: 0, what: 'partitionsFor' }], topicKnown: false, faults: unreachable }), 'Kafka 3.9 fails partitionsFor() after 60 s | max.block.ms=60000 ends the wait.'],
    ['a consumer call that returns', setWorld(consumer, { faults: [] }), 'Kafka 0.9 returns from partitionsFor() after 202 ms, Kafka 1.1 after 6 ms | In Kafka 0.9, the longest wait is in the retry backoff (retry.backoff.ms=100). In Kafka 1.1, the longest wait is for a connection.'],
    ['a consumer call that still blocks', { ...consumer, until: 100_000 }, 'Kafka 1.1 blocks in partitionsFor() for more than 100 s, Kafka 2.0 times out in partitionsFor() after 60 s | In Kafka 1.1, request.timeout.ms=305000 would end the call. In Kafka 2.0, default.api.timeout.ms=60000 ends the call.'],
    ['a consumer call with its own timeout', setWorld(consumer, { workload: { kind: 'consumer', known: false, timeout: 5000 } }), 'Kafka 1.1 times out in partitionsFor() after 305 s, Kafka 2.0 after 5001 ms | In Kafka 1.1, request.timeout.ms=305000 ends the call. In Kafka 2.0, the timeout argument ends the call.'],
  ])('%s', (_, scenario, expected) => expect(answer(scenario)).toBe(expected))

  test('a run that reaches its event limit claims no outcome', () => {
    const scenario = producerScenario({ calls: [send(0, { count: 1000, every: 10 })] })
    const traces = limitedTraces(scenario, 500)
    expect(answer(scenario, traces)).toBe('Kafka 3.9 stops early at 260 ms | The simulation reaches its event limit.')
    expect(bands(scenario, traces)).toMatch(/^run stopped early: at \d+ ms$/)
  })

  test.each([
    ['The timeout of close() decides', presetScenario('close-in-flight')],
    [
      'The timeout argument of the call decides',
      setWorld(consumer, { workload: { kind: 'consumer', known: false, timeout: 5000 } }),
    ],
  ])('%s the first event', (lead, scenario) => {
    const traces = tracesOf(scenario)
    const { row = -1 } = results.firstEvent(scenario, traces, [0, 2]) ?? {}
    expect(events.decided(traces[2], row, scenario, 2).lead).toBe(lead)
  })

  test('a second close() does not change the duration of the first', () => {
    const scenario = producerScenario({ calls: [...calls, close(200, 1000), close(5000)], faults: [muteAt50] })
    expect(toPlainText(results.resultOf(traceOf(scenario), scenario, 0).caller)).toBe(
      'close() returns after 1 s, when its timeout expires. close() returns after 0 ms',
    )
  })

  test('attempts after the 20th have correct ordinals', () => {
    const trace = traceOf(producerScenario({ faults: [fault(1, 'answer error')], until: 30_000 }))
    const text = Array.from({ length: trace.rows }, (_, row) => events.sentence(trace, row)).join()
    for (const ordinal of ['11th attempt', '21st attempt', '22nd retry', '23rd retry']) expect(text).toContain(ordinal)
  })
})

describe('any pair of variants has a well-formed answer', () => {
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

  function check(scenario: Scenario): void {
    const traces = limitedTraces(scenario, 3000)
    const short = results.shortResults(scenario, traces)
    for (const text of short.flatMap(({ outcome, figure }) => [outcome, figure]))
      expect(text.split(' ').length).toBeLessThanOrEqual(5)
    const pairs = traces.flatMap((_, b): Compared[] => [[b], ...traces.slice(0, b).map((_, a): Compared => [a, b])])
    for (const pair of pairs) {
      const [a, b] = pair
      const text = answer(scenario, traces, pair)

      expect(text).toMatch(/^\S.+ \| \S.+\.$/)
      const difference = toPlainText(results.difference(scenario, traces, a, b ?? a).sentence)
      expect(`${text} ${difference}`).not.toMatch(/undefined|NaN|Infinity|\bever\b|−| {2}| [,.]|\b1 records/)
      const { variant: index = -1, row = -1 } = results.firstEvent(scenario, traces, pair) ?? {}
      expect([a, b]).toContain(index)
      expect(events.sentence(traces[index], row)).not.toBe('')
    }
  }

  test('in small scenarios', () => fc.assert(fc.property(smallScenario, check), { numRuns: 100 }))

  test('in any valid scenario', () => {
    const scenarios = anyClientScenario
      .filter((scenario) => scenario.lab === 'requests')
      .map((scenario) => ({ ...scenario, variants: scenario.variants.map((each) => ({ ...each, name: each.kafka })) }))
    fc.assert(fc.property(scenarios, check), { numRuns: 30 })
  })
})
