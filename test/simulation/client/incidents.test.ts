// Common incidents: how each call ends, and where its chain of causes leads. test/golden/incidents.test.ts has the times
// of real clients.

import { describe, expect, test } from 'vitest'
import { eventsOfKind, fieldOf, type Trace, timeOf, wordAt } from '../../../src/base/core/trace/trace.ts'
import type { Fault } from '../../../src/base/scenario/faults.ts'
import { variant, world } from '../../../src/labs/client/presets/world.ts'
import { model } from '../../../src/labs/client/requests/model.ts'
import { produceWorkload, sendAt } from '../../../src/labs/client/requests/presets/parts.ts'
import { findLeaderWaitEnd } from '../../../src/labs/shared/client/results/headlineEvent.ts'
import type { ClientWorkload, ConsumerCall } from '../../../src/labs/shared/client/scenario/types.ts'
import type { ConsumerMethod } from '../../../src/simulation/client/input/consumerMethods.ts'
import { BLOCKED, UNBLOCKED } from '../../../src/simulation/client/trace/events.ts'
import { ASKED, CALLBACK } from '../../../src/simulation/client/trace/producerEvents.ts'
import { traceOf } from '../../support/run.ts'

const fault = (kind: string, fields?: Partial<Fault>): Fault => ({ at: 0, kind, node: 0, on: true, ...fields })

const run = (workload: ClientWorkload, faults: readonly Fault[], kafka = '3.9', nodes = 1): Trace =>
  traceOf({
    v: 1,
    lab: 'requests',
    title: '',
    seed: 1,
    until: 200_000,
    world: world(nodes, 0, { faults, workload }),
    variants: [variant(kafka, kafka)],
  })

const consumer = (calls: readonly (ConsumerMethod | ConsumerCall)[]): ClientWorkload => ({
  kind: 'consumer',
  known: false,
  calls: calls.map((what) => (typeof what === 'string' ? { at: 0, what } : what)),
})

const secondsAt = (trace: Trace, kind: number): number[] =>
  eventsOfKind(trace, kind).map((event) => Math.round(timeOf(trace, event) / 1000))

/** The outcome of each call, and how many seconds it took. */
const endsOf = (trace: Trace): string =>
  eventsOfKind(trace, UNBLOCKED)
    .map((event) => `${wordAt(trace, event, 'outcome')} ${Math.round(fieldOf(trace, event, 'waited') / 1000)}`)
    .join(', ')

const newTopic = produceWorkload([sendAt()], { topicKnown: false })

describe('a consumer', () => {
  // biome-ignore format: one line a case
  test.each<[string, (ConsumerMethod | ConsumerCall)[], Fault[], string, string?]>([
    ['gets every result from a healthy broker', ['subscribe', 'poll', 'position', 'commitSync', 'committed', 'endOffsets', 'partitionsFor'], [], Array(6).fill('response 0').join(', ')],
    ['needs no leader for committed offsets or partitions', ['committed', 'partitionsFor', 'endOffsets'], [fault('no leader')], 'response 0, response 0, TimeoutException 60'],
    ['needs no coordinator for end offsets', ['endOffsets', 'position'], [fault('no coordinator')], 'response 0, TimeoutException 60'],
    ['has no position before it has joined', ['subscribe', 'position'], [], 'IllegalStateException 0'],
    ['throws another exception for that before 2.0', ['subscribe', 'position'], [], 'IllegalArgumentException 0', '1.1'],
    ['waits request.timeout.ms for end offsets in 2.8', ['endOffsets', 'position'], [fault('no leader')], 'TimeoutException 30, TimeoutException 60', '2.8'],
    ['waits default.api.timeout.ms for them in 3.0.1', ['endOffsets'], [fault('no leader')], 'TimeoutException 60', '3.0.1'],
    ['waits request.timeout.ms for them in 3.1.0', ['endOffsets'], [fault('no leader')], 'TimeoutException 30', '3.1.0'],
    ['gets no partitions of a missing topic', ['partitionsFor'], [fault('no topic')], 'empty result 0'],
    ['continues when the topic is created', ['position'], [fault('no topic', { until: 20_000 })], 'response 20', '2.8'],
    ['follows the timeout argument', [{ at: 0, what: 'endOffsets', timeout: 7000 }], [fault('black hole')], 'TimeoutException 7'],
    ['gets the response to a fetch in a later poll()', ['seek', { at: 0, what: 'poll', count: 4 }], [fault('slow link', { at: 7, slower: 400 })], 'empty result 1, empty result 1, response 0, response 1'],
    ['blocks in position() without a limit before 2.0', ['position'], [fault('no coordinator')], '', '1.1'],
    ['outlasts the timeout of poll() before 2.0', ['poll', 'poll'], [fault('no coordinator', { until: 30_000 })], 'empty result 30, response 0', '1.1'],
  ])('%s', (_, calls, faults, ends, kafka) => expect(endsOf(run(consumer(calls), faults, kafka))).toBe(ends))

  test('makes its calls in order, and none before its time', () => {
    const trace = run(consumer([{ at: 5000, what: 'poll', count: 2, every: 3000 }, 'position']), [])
    expect(secondsAt(trace, BLOCKED)).toEqual([5, 8, 8])
  })
})

describe('a producer', () => {
  test.each([
    ['3.8', false],
    ['3.9', true],
  ])('of %s names the error of a missing topic: %s', (kafka, isNamed) => {
    const trace = run(newTopic, [fault('no topic')], kafka)
    expect(
      model.events.sentence(trace, eventsOfKind(trace, CALLBACK)[0]).includes('UnknownTopicOrPartitionException'),
    ).toBe(isNamed)
  })

  test('keeps using an open connection when the advertised address becomes wrong', () => {
    const trace = run(produceWorkload([sendAt(), sendAt(9000)]), [fault('wrong address', { at: 5000, resets: false })])
    expect(secondsAt(trace, CALLBACK)).toEqual([0, 9])
  })

  test.each([
    [{}, 50],
    [{ until: 9000 }, 20],
    [{ until: 11_000 }, 50],
  ])('loses a connection that reaches the idle limit during the fault %o', (times, seconds) => {
    const trace = run(produceWorkload([sendAt(), sendAt(20_000)]), [fault('drop idle', { idleFor: 10_000, ...times })])
    expect(secondsAt(trace, CALLBACK)).toEqual([0, seconds])
  })

  test('with one thread starts each call when the previous one has returned', () => {
    const calls = [sendAt(), sendAt(), { at: 0, what: 'flush' }, { at: 0, what: 'close' }, sendAt(150_000)] as const
    const faults = [fault('no topic', { until: 70_000 }), fault('answer error', { until: 90_000 })]
    expect(secondsAt(run({ ...newTopic, calls, oneThread: true }, faults, '2.8'), ASKED)).toEqual([0, 60, 70, 90, 150])
    expect(secondsAt(run({ ...newTopic, calls }, faults, '2.8'), ASKED)).toEqual([0, 0, 0, 0, 150])
  })
})

test('a connection to the bootstrap address is no connection to a leader with a wrong address', () => {
  const trace = run({ kind: 'leader', node: 0 }, [fault('wrong address')], '4.4')
  expect(findLeaderWaitEnd(trace, 'broker 1')).toBe(-1)
})
