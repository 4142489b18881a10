// The things to try of the presets about records and calls.

import {
  all,
  breakFirst,
  changeFault,
  release,
  set,
  type ThingsToTry,
  untilKnown,
} from '../../../analysis/learn/thingToTry.ts'
import { addFault, setWorld } from '../../../base/scenario/edit/edit.ts'
import { DELIVERY, MAX_BLOCK, REQUEST } from './presets/parts.ts'
import { setProduce } from './scenario/editCalls.ts'

export const thingsToTry: ThingsToTry = {
  'mute-broker': [
    {
      action: 'Set request.timeout.ms=5000',
      apply: all(set(REQUEST, 5000), untilKnown),
      outcome:
        'Kafka 0.9 fails the record after {v2.slowest}. The Java producer of Kafka 0.8.2 does not have this setting, and still waits.',
      expected: ['v2.slowest ~ 10 s', 'v1.pending = 1'],
    },
  ],
  'unanswered-request': [
    {
      action: 'Set tcp_retries2=8',
      apply: set('tcp_retries2', 8),
      outcome: 'The record fails after {v1.slowest} with Kafka 0.8.2.',
      expected: ['v1.slowest ~ 102 s'],
    },
  ],
  'until-tcp-gives-up': [
    {
      action: 'Set tcp_retries2=8',
      apply: set('tcp_retries2', 8),
      outcome: 'The kernel stops retrying sooner, so close() returns after {v1.blocked} with Kafka 0.8.2.',
      expected: ['v1.blocked ~ 102 s'],
    },
  ],
  'unsent-batch': [
    {
      action: 'Let the leader recover at 60 s',
      apply: set('fault.1.end', 60_000),
      outcome:
        'The draft delivers the record after {v1.slowest}. With Kafka 0.9, the record has already failed by then.',
      expected: ['v1.failed = 0', 'v1.pending = 0', 'v2.failed = 1'],
    },
  ],
  'exact-boundary': [
    {
      action: 'Let each poll return 1 ms late',
      apply: (scenario) => setWorld(scenario, { selectOvershootMs: 1 }),
      outcome: 'Both variants detect the timeout at the first poll, after {v1.slowest}.',
      expected: ['v1.slowest ~ 30 s', 'v2.slowest ~ 30 s'],
    },
  ],
  'late-answer': [
    {
      action: 'End the freeze at 30 s',
      apply: set('fault.1.end', 30_000),
      outcome: 'No request times out. All records are delivered, the slowest after {v3.slowest}.',
      expected: ['v1.failed = 0', 'v2.failed = 0', 'v3.failed = 0', 'v3.pending = 0'],
    },
  ],
  'retries-add-up': [
    {
      action: 'Allow 2 retries instead of none',
      apply: set('retries', 2, [1]),
      outcome: 'Each attempt adds a request timeout. The record fails after {v1.slowest}.',
      expected: ['v1.slowest > 89 s', 'v1.failed = 1'],
    },
  ],
  'delivery-budget': [
    {
      action: 'Set request.timeout.ms=10000',
      apply: set(REQUEST, 10_000),
      outcome: 'The producer retries sooner, but the record still fails after {v1.slowest}.',
      moments: { retry: 'SEND, PRODUCE, #2' },
      expected: ['retry < 11 s', 'v1.slowest ~ 120 s', 'v1.failed = 1'],
    },
  ],
  'batch-expiry': [
    {
      action: 'Set request.timeout.ms=1000 in Kafka 2.0 and 2.1',
      apply: set(REQUEST, 1000, [3, 4]),
      outcome: 'The batch expires sooner in Kafka 2.0, after {v3.slowest}. Kafka 2.1 still takes {v4.slowest}.',
      expected: ['v3.slowest < v2.slowest', 'v4.slowest ~ 5 s'],
    },
  ],
  'dead-leader-record': [
    {
      action: 'Move the partition to broker 2 at 20 s',
      apply: (scenario) => addFault(scenario, { at: 20_000, kind: 'take over', node: 1, partition: 0, on: true }),
      outcome: 'Kafka 3.9 finds the new leader and delivers the record after {v4.slowest}.',
      expected: ['v4.failed = 0', 'v4.pending = 0', 'v4.slowest ~ 30 s'],
    },
  ],
  'refused-leader': [
    {
      action: 'End the fault at 3 s',
      apply: set('fault.1.end', 3000),
      outcome: 'The next connection attempt succeeds. Kafka 3.9 delivers the record after {v3.slowest}.',
      expected: ['v3.failed = 0', 'v3.slowest < 5 s'],
    },
  ],
  'leader-moves': [
    {
      action: 'Set retry.backoff.ms=1000',
      apply: set('retry.backoff.ms', 1000),
      outcome: 'Kafka 2.7 needs {v2.slowest}. Kafka 3.9 skips the backoff for a new leader and needs {v3.slowest}.',
      expected: ['v2.slowest > 1 s', 'v3.slowest < 1 s'],
    },
  ],
  'close-in-flight': [
    {
      action: 'Remove the timeout of close()',
      apply: all(set('call.3.timeout', undefined), untilKnown),
      outcome:
        'close() blocks for {v2.blocked} in Kafka 1.1. In Kafka 3.9, it takes {v3.blocked}, longer than the delivery timeout.',
      expected: ['v2.failed = 1', 'v3.failed = 1', 'v3.blocked > v3.delivery.timeout.ms'],
    },
  ],
  'max-block': [
    {
      action: 'Let the faults never end',
      apply: all(...[1, 2, 3].map((fault) => changeFault(fault, { until: undefined }))),
      outcome:
        'send() now waits until max.block.ms expires. With the default value, send() returns a failed future after {v3.blocked}.',
      expected: ['v3.blocked = v3.max.block.ms', 'v3.failed = 1'],
    },
  ],
  'network-or-timeout': [
    {
      action: 'Allow 5 retries within 35 s',
      apply: all(set('retries', 5), set(DELIVERY, 35_000)),
      outcome: 'The delivery timeout expires after {v1.slowest}. Even Kafka 2.7 then reports a TimeoutException.',
      moments: { failed: 'CALLBACK, TimeoutException' },
      expected: ['v1.slowest ~ 35 s', 'failed ~ 36 s'],
    },
  ],
  duplicates: [
    {
      action: 'Set delivery.timeout.ms=35000',
      apply: set(DELIVERY, 35_000, [2]),
      outcome: 'The record fails after {v2.slowest}, but the broker still writes it at {written}.',
      moments: { written: 'v2, APPENDED, #2' },
      expected: ['v2.failed = 1', 'written > 40 s'],
    },
  ],
  'buffer-full': [
    {
      action: 'End the freeze at 3 s',
      apply: set('fault.1.end', 3000),
      outcome:
        'The batches are delivered, which frees their memory. In Kafka 3.9, send() blocks for only {v4.blocked}.',
      expected: ['v4.blocked < 3 s', 'v4.failed = 0', 'v4.pending = 0'],
    },
  ],
  'no-producer-id': [
    {
      action: 'Use a producer that has been running',
      apply: (scenario) => setProduce(scenario, { newProducer: undefined }),
      outcome:
        'This producer already has its producer ID, so the delivery timeout applies. The record fails after {v1.slowest}.',
      expected: ['v1.failed = 1', 'v1.slowest ~ v1.delivery.timeout.ms'],
    },
  ],
  'one-retry-in-flight': [
    {
      action: 'Allow only one request in flight in Kafka 2.8',
      apply: set('max.in.flight.requests.per.connection', 1, [1]),
      outcome: 'Each batch now needs its own round trip. The slowest record takes {v1.slowest}.',
      expected: ['v1.slowest > 1.5 s'],
    },
  ],
  'mute-call': [
    {
      action: 'Give the call a timeout of 5 s',
      apply: set('call.timeout', 5000),
      outcome: 'Since Kafka 2.0, this timeout overrides the settings. The call fails after {v3.blocked}.',
      expected: ['v3.blocked ~ 5 s', 'v4.blocked ~ 5 s', 'v2.blocked > 300 s'],
    },
  ],
  'admin-attempts': [
    {
      action: 'Set request.timeout.ms=10000 in Kafka 2.7',
      apply: set(REQUEST, 10_000, [2]),
      outcome:
        'The client still makes only {v2.attempts} attempt, because it does not check the request timeout before the whole call expires.',
      expected: ['v2.attempts = 1'],
    },
  ],
  'wrong-advertised-address': [
    {
      action: 'Send the record 2 s later',
      apply: set('call.1.at', 2000),
      outcome:
        'The client now gets its only metadata response before it asks for the topic. So send() waits for max.block.ms, and returns a failed future after {v1.blocked}.',
      expected: ['v1.blocked ~ 60 s', 'v1.failed = 1', 'v2.failed = 0'],
    },
  ],
  'idle-connection': [
    {
      action: 'Lower the idle limit to 2 min',
      apply: set('fault.1.idleFor', 120_000),
      outcome:
        'The load balancer now drops the connection even before the client’s short idle timeout expires. So the record takes {v2.slowest} in that variant too.',
      expected: ['v2.slowest > 20 s'],
    },
  ],
  'missing-topic': [
    {
      action: 'Create the topic at 30 s',
      apply: set('fault.1.end', 30_000),
      outcome: 'With the defaults, the first send() returns after {v1.blocked}, and no record fails.',
      expected: ['v1.failed = 0', 'v1.blocked > 30 s', 'v2.failed = 3'],
    },
  ],
  'tls-mismatch': [
    {
      action: 'Set max.block.ms=180000',
      apply: all(set(MAX_BLOCK, 180_000), untilKnown),
      outcome: 'The record fails with the same exception after {v1.slowest}.',
      expected: ['v1.slowest ~ 180 s', 'v1.failed = 1'],
    },
  ],
  'fast-producer': [
    {
      action: 'Set delivery.timeout.ms=180000',
      apply: all(set(DELIVERY, 180_000), untilKnown),
      outcome:
        'No record fails, but the slowest takes {v1.slowest}. This helps only because the application stops sending.',
      expected: ['v1.failed = 0', 'v1.slowest > 120 s'],
    },
  ],
  'no-coordinator': [
    {
      action: 'End the fault at 30 s',
      apply: set('fault.1.end', 30_000),
      outcome: 'With the defaults, commitSync() returns after {v1.blocked}. With the short timeout, it still fails.',
      expected: ['v1.blocked < 33 s', 'v1.blocked > 29 s', 'v2.blocked ~ 10 s'],
    },
  ],
  'sweep-delivery-timeout': [
    {
      action: 'Make the outage last 60 s',
      apply: all(set('fault.1.length', 60_000), untilKnown),
      outcome: 'The record now needs {v1.slowest}. With a shorter delivery timeout than that, it would fail.',
      expected: ['v1.slowest > 59 s', 'v1.failed = 0', 'v1.pending = 0'],
    },
  ],
  'broker-closes-idle': [
    {
      action: 'Let the client close connections after 1 min',
      apply: set('connections.max.idle.ms', 60_000),
      outcome:
        'The client now closes the idle connection before the load balancer can drop it, so the next record is not delayed.',
      expected: ['v2.slowest < 1 s'],
    },
  ],
  'broker-new-address': [
    {
      action: 'Change Kafka 2.1.0 to 2.0',
      apply: release('2.0', 1),
      outcome: 'Kafka 2.0 looks up the broker’s name for each attempt, so no record fails.',
      expected: ['v1.failed = 0'],
    },
  ],
  'no-response': [
    {
      action: 'Set delivery.timeout.ms=180000',
      apply: set(DELIVERY, 180_000),
      outcome: 'No record fails, but the slowest takes {v1.slowest}.',
      expected: ['v1.failed = 0'],
    },
  ],
  'break-producer': [
    {
      action: 'Freeze broker 1 for 60 s',
      apply: breakFirst('pause', 70_000),
      outcome: 'The slowest record takes {v1.slowest} with Kafka 0.8.2.',
      expected: ['v1.slowest > 50 s'],
    },
  ],
}
