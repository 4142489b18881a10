// The results of a producer run: the outcome of its records, what decided it, the causes, and the running timers.

import { describe, expect, test } from 'vitest'
import { toPlainText } from '../../../../src/base/core/text/richText.ts'
import { subjectAt } from '../../../../src/base/core/trace/trace.ts'
import type { Fault } from '../../../../src/base/scenario/faults.ts'
import type { Scenario, World } from '../../../../src/base/scenario/scenario.ts'
import type { ProduceCall, ProduceWorkload } from '../../../../src/labs/shared/client/scenario/types.ts'
import { lanesOf, runningTimers } from '../../../support/client/lanes.ts'
import { clientScenario, fault, type VariantSpec } from '../../../support/client/scenario.ts'
import { headlineTextsOf, sentence, variantResult } from '../../../support/results.ts'
import { runOf, traceOf } from '../../../support/run.ts'
import { transcript } from '../../../support/transcript.ts'

type Asking = Partial<Omit<ProduceWorkload, 'kind' | 'calls'>> & {
  readonly faults?: readonly Fault[]
  readonly until?: number
}

/** A scenario with one broker and a producer that makes these calls. */
function produce(calls: readonly ProduceCall[], variants: readonly VariantSpec[], asking: Asking = {}): Scenario {
  const { faults = [], until = 8_000, ...topic } = asking
  const workload: ProduceWorkload = { kind: 'produce', partitions: 1, topicKnown: true, ...topic, calls }
  const change: Partial<World> = { faults, workload }
  return { ...clientScenario(1, until, variants, change), lab: 'requests' }
}

const sends = (...instants: readonly number[]): ProduceCall[] => instants.map((at) => ({ at, what: 'send' }))

const both: readonly ProduceCall[] = [0, 1].map((partition) => ({ at: 95, what: 'send', partition }))

const SHORT = { 'request.timeout.ms': 1_000 }
const BUDGET = { ...SHORT, 'delivery.timeout.ms': 3_500 }
const NO_RETRY = { ...BUDGET, retries: 0 }
const mute = fault(1, 'mute', 50)
const dead = fault(1, 'black hole')

describe('the result: when the last record completes, and the outcome of all records', () => {
  const flushAndClose: ProduceCall[] = [
    { at: 110, what: 'flush' },
    { at: 120, what: 'close', timeout: 2_000 },
  ]
  // biome-ignore format: a case is one line.
  test.each<[string, Scenario, number | undefined, string, string]>([
    ['a healthy broker', produce(sends(0), [['3.9']]), 6, 'The record succeeds', ''],
    ['0.8.2 and an unresponsive broker: the record stays pending', produce(sends(0, 100), [['0.8.2']], { faults: [mute] }), undefined, '1 of 2 records succeeds. 1 of 2 records is still pending at 8 s', ''],
    ['0.8.2 and an unreachable broker: where the record is', produce(sends(0), [['0.8.2']], { faults: [dead] }), undefined, 'The record is still pending at 8 s', ''],
    ['the draft of KIP-19, which does not retry either', produce(sends(0, 100), [['kip-19-draft', SHORT]], { faults: [mute] }), 1_101, '1 of 2 records succeeds. 1 of 2 records fails (TimeoutException)', ''],
    ['the draft of KIP-19 and an unreachable leader', produce(sends(0), [['kip-19-draft', SHORT]], { faults: [dead] }), undefined, 'The record is still pending at 8 s', ''],
    ['0.9, which does not retry', produce(sends(0, 100), [['0.9', SHORT]], { faults: [mute] }), 1_101, '1 of 2 records succeeds. 1 of 2 records fails (NetworkException)', ''],
    ['3.9, which has a delivery timeout', produce(sends(0, 100), [['3.9', BUDGET]], { faults: [mute] }), 3_601, '1 of 2 records succeeds. 1 of 2 records fails (TimeoutException)', ''],
    ['an unreachable leader: never sent', produce(sends(0), [['3.9', BUDGET]], { faults: [dead] }), 3_501, 'The record fails (TimeoutException)', ''],
    ['no metadata', produce(sends(0), [['3.9', { 'max.block.ms': 2_000 }]], { faults: [dead], topicKnown: false }), 2_000, 'The record fails (TimeoutException)', ''],
    ['flush() and a close() that runs out of time', produce([...sends(0, 100), ...flushAndClose], [['3.9', BUDGET]], { faults: [mute] }), 2_120, '1 of 2 records succeeds. 1 of 2 records fails (KafkaException)', 'flush() returns after 2010 ms. close() returns after 2 s, when its timeout expires'],
    ['a close() that never returns', produce([...sends(0, 100), { at: 200, what: 'close' }], [['0.8.2']], { faults: [mute] }), undefined, '1 of 2 records succeeds. 1 of 2 records is still pending at 8 s', 'close() has not returned by the end of the run'],
    ['a broker slower than the timeout, with retries', produce(sends(0, 100), [['3.9', { ...SHORT, 'enable.idempotence': 'false' }]], { faults: [fault(1, 'pause', 50, 2_500)] }), 2_503, 'Both records succeed. 1 batch is in the log more than once', ''],
    ['the same, idempotent by default', produce(sends(0, 100), [['3.9', SHORT]], { faults: [fault(1, 'pause', 50, 2_500)] }), 2_503, 'Both records succeed. 1 retried batch is deduplicated by the broker', ''],
    ['partitionsFor() without metadata', produce([{ at: 5, what: 'partitionsFor' }], [['3.9', { 'max.block.ms': 400 }]], { faults: [dead], topicKnown: false }), undefined, 'No record is sent', 'partitionsFor() throws a TimeoutException after 400 ms'],
    ['partitionsFor() with metadata', produce([{ at: 5, what: 'partitionsFor' }], [['3.9']], { topicKnown: false }), undefined, 'No record is sent', 'partitionsFor() returns after 7 ms'],
    ['a broker slower than the timeout, without retries', produce(sends(0, 100), [['3.9', NO_RETRY]], { faults: [fault(1, 'pause', 50, 2_500)] }), 1_101, '1 of 2 records succeeds. 1 of 2 records fails (TimeoutException). 1 batch that failed in the producer is in the log', ''],
    ['an error that is not retriable', produce([{ at: 0, what: 'send', count: 3 }], [['3.9']], { faults: [{ ...fault(1, 'answer error'), error: 'INVALID_TOPIC_EXCEPTION' }] }), 6, 'All 3 records fail (InvalidTopicException)', ''],
    ['nothing sent', produce([{ at: 5, what: 'flush' }], [['3.9']]), undefined, 'No record is sent', 'flush() returns after 0 ms'],
  ])('%s', (_, scenario, headline, sentence, caller) => {
    const trace = traceOf(scenario)
    const result = variantResult(trace, scenario, 0)
    expect(result.headline).toBe(headline)
    expect(toPlainText(result.facts[0])).toBe(sentence)
    expect(toPlainText(result.facts[1])).toBe(caller)
  })
})

describe('the reason names what ends each record', () => {
  const gap = (scenario: Scenario): string => headlineTextsOf(scenario).reason

  // biome-ignore format: a case is one line.
  test.each<[string, Scenario, string]>([
    ['no timeout and a request timeout', produce(sends(0, 100), [['0.8.2'], ['0.9', SHORT]], { faults: [mute] }),
      'Broker 1 stops responding from 50 ms. 0.8.2: The producer relies on TCP to notice a failure. The broker never answers this request, but its kernel still acknowledges packets, so only the broker can end the wait. “Pending” has this value because broker 1 stops responding. This release does not have request.timeout.ms. 0.9: The producer has its own limit. After request.timeout.ms, it closes the connection and reports the error. KIP-19 introduced this behavior.'],
    ['an unreachable leader: the draft of KIP-19 has no limit', produce(sends(0), [['kip-19-draft', SHORT], ['0.9', SHORT]], { faults: [dead] }),
      'Broker 1 is offline. kip-19-draft: Broker 1 is offline, so an attempt to connect gets no answer and no error. This release has no setting that limits how long an unsent record waits. 0.9: Broker 1 is offline, so an attempt to connect gets no answer and no error. The record cannot be sent within request.timeout.ms=1000, so it fails.'],
    ['the draft of KIP-19 against what shipped', produce(sends(0, 100), [['kip-19-draft', { ...SHORT, retries: 1 }], ['0.9', SHORT]], { faults: [mute] }),
      'Broker 1 stops responding from 50 ms. kip-19-draft: Each of the 2 attempts waits for a response until request.timeout.ms expires. Then the producer has no retry left (retries=1), so the record fails. retries causes the difference between the variants. 0.9: The producer has its own limit. After request.timeout.ms, it closes the connection and reports the error.'],
    ['expiry in the accumulator and the delivery timeout', produce(sends(0), [['2.0', SHORT], ['2.1', BUDGET]], { faults: [dead] }),
      'Broker 1 is offline. 2.0: Broker 1 is offline, so an attempt to connect gets no answer and no error. The record cannot be sent within request.timeout.ms=1000, so it fails. 2.1: Broker 1 is offline, so an attempt to connect gets no answer and no error. The record is never sent, and fails when delivery.timeout.ms=3500 expires. KIP-91 introduced this behavior.'],
    ['different exceptions', produce(sends(0, 100), [['3.4', NO_RETRY], ['3.9', NO_RETRY]], { faults: [mute] }),
      'Broker 1 stops responding from 50 ms. 3.4: The producer stops waiting for a response after request.timeout.ms. It does not retry (retries=0), so the record fails with a NetworkException. 3.9: The producer stops waiting for a response after request.timeout.ms. It does not retry (retries=0), so the record fails with a TimeoutException. This behavior was changed by KAFKA-14317.'],
    ['different exceptions, while another record completes last', produce(sends(0, 100, 3_000), [['3.4', NO_RETRY], ['3.9', NO_RETRY]], { faults: [fault(1, 'mute', 50, 2_500)] }),
      'Broker 1 stops responding from 50 ms to 2.5 s. 3.4: The producer stops waiting for a response after request.timeout.ms. It does not retry (retries=0), so the record fails with a NetworkException. 3.9: The producer stops waiting for a response after request.timeout.ms. It does not retry (retries=0), so the record fails with a TimeoutException. This behavior was changed by KAFKA-14317.'],
    ['no difference', produce(sends(0), [['3.4', NO_RETRY], ['3.9', NO_RETRY]]),
      'The broker is healthy and answers each request, so no timeout expires.'],
  ])('%s', (_, scenario, description) => {
expect(gap(scenario)).toBe(description)
  })

  test('linger.ms delays the expiry of a batch in 0.9', () => {
    const asking = { faults: [fault(1, 'no leader')] }
    const scenario = produce(
      sends(0),
      [
        ['0.9', SHORT],
        ['0.9', { ...SHORT, 'linger.ms': 500 }],
      ],
      asking,
    )
    expect(gap(scenario)).toContain('still unsent after linger.ms=500 plus request.timeout.ms=1000')
  })
})

describe('running timers', () => {
  test('the backoff of a batch grows, and has its length before jitter', () => {
    const scenario = produce(sends(0), [['3.9', { 'retry.backoff.ms': 200, 'retry.backoff.max.ms': 1_000 }]], {
      faults: [{ ...fault(1, 'answer error'), error: 'NOT_ENOUGH_REPLICAS' }],
      until: 6_000,
    })
    for (const jitter of [false, true]) {
      const { periods, trace } = lanesOf({ ...scenario, world: { ...scenario.world, jitter } })
      const lengths = periods
        .filter(
          ({ timer, armedEvent }) => timer === 'retry-backoff' && subjectAt(trace, armedEvent).kind === 'partition',
        )
        .map(({ nominal, deadline, armedAt }) => nominal ?? deadline - armedAt)
      expect([...new Set(lengths)]).toEqual([200, 400, 800, 999])
    }
  })

  // biome-ignore format: a case is one line.
  test.each<[string, Scenario, number, readonly string[]]>([
    ['a batch in flight since 2.1', produce(sends(0, 100), [['3.9', BUDGET]], { faults: [mute] }), 600, ['request, broker 1: 500', 'delivery: 3000']],
    ['a batch in flight before 2.1 does not expire', produce(sends(0, 100), [['0.9', SHORT]], { faults: [mute] }), 600, ['request, broker 1: 500']],
    ['a batch that lingers', produce(sends(0), [['3.9', { ...BUDGET, 'linger.ms': 50 }]]), 20, ['linger: 30', 'delivery: 3480']],
    ['a batch that backs off', produce(sends(0, 100), [['3.9', BUDGET]], { faults: [mute] }), 1_120, ['retry-backoff: 81', 'delivery: 2480']],
    ['a send() that waits for metadata', produce(sends(0), [['3.9', { 'max.block.ms': 2_000 }]], { topicKnown: false, faults: [dead] }), 20, ['max-block: 1980']],
    ['a partitionsFor() that waits', produce([{ at: 0, what: 'partitionsFor' }], [['3.9', { 'max.block.ms': 2_000 }]], { topicKnown: false, faults: [dead] }), 20, ['max-block: 1980']],
    ['a partitionsFor() that waits in 0.8.2', produce([{ at: 0, what: 'partitionsFor' }], [['0.8.2']], { topicKnown: false, faults: [dead] }), 20, ['retry-backoff: 80', 'max-block: 59980']],
    ['a close() that waits', produce([...sends(0, 100), { at: 200, what: 'close', timeout: 500 }], [['3.9', BUDGET]], { faults: [mute] }), 300, ['close: 400', 'request, broker 1: 800', 'delivery: 3300']],
  ])('%s', (_, scenario, at, expected) => {
    const own = runningTimers(scenario, at).filter((name) => /^(request|delivery|linger|retry-backoff|max-block|close)/.test(name))
    expect(own).toEqual(expected)
  })
})

test('an attempt that fails names the error of each batch, before any callback has one', () => {
  const scenario = produce([{ at: 0, what: 'send', partition: 0 }, ...both], [['3.9', { 'linger.ms': 10 }]], {
    partitions: 2,
    faults: [{ ...fault(1, 'take over', 0, 105), partition: 1 }],
    until: 1_000,
  })
  const trace = traceOf({
    ...scenario,
    world: { ...scenario.world, nodes: clientScenario(2, 1, [['3.9']]).world.nodes },
  })
  const description = Array.from({ length: trace.eventCount }, (_, event) => sentence(trace, event))
  expect(description.filter((each) => /gets a response with|is queued for/.test(each))).toEqual([
    'PRODUCE request 2 to broker 1 gets a response with NOT_LEADER_OR_FOLLOWER for batch 2.',
    'Batch 2 is queued for its 1st retry after NOT_LEADER_OR_FOLLOWER. It returns to its place in partition 1.',
  ])
})

test('a transcript describes the calls of the application', () => {
  const calls: ProduceCall[] = [
    { at: 0, what: 'send', count: 12 },
    { at: 5, what: 'flush' },
    { at: 9, what: 'close' },
  ]
  const scenario = produce(calls, [['3.9']], { topicKnown: false, partitions: 3, until: 1_000 })
  expect(
    transcript(runOf(scenario))
      .split('\n')
      .find((line) => /producer sends/.test(line)),
  ).toBe(
    'A producer sends 12 records to 3 partitions of a topic whose metadata it must fetch first. It also calls flush() and close(). Jitter is off.',
  )
})

test('the description counts only the partitions that get records', () => {
  const scenario = produce([{ at: 0, what: 'send', count: 5, every: 10, partition: 2 }], [['3.9']], { partitions: 3 })
  expect(transcript(runOf(scenario))).toContain('sends 5 records to 1 of the 3 partitions of a topic')
})
