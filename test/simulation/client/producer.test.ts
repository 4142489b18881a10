// Producer runs: golden scenarios, what the brokers append, and what the application sees.

import { describe, expect, test } from 'vitest'
import { ms } from '../../../src/base/core/time.ts'
import type { Fault } from '../../../src/base/scenario/faults.ts'
import { CLOSE, CONNECT, EXPIRED, KERNEL_TIMEOUT, SEND } from '../../../src/simulation/client/trace/events.ts'
import {
  APPENDED,
  CALLBACK,
  CLOSED,
  FLUSHED,
  FORCE,
  HELD,
  THREW,
} from '../../../src/simulation/client/trace/producerEvents.ts'
import {
  close,
  flush,
  idealProducerTrace,
  leadersFrom,
  type ProducerOptions,
  send,
} from '../../support/client/producer.ts'
import { fault } from '../../support/client/scenario.ts'
import { eventTexts } from '../../support/run.ts'

const ROUND = [CONNECT, CLOSE, KERNEL_TIMEOUT, CALLBACK]
const mute = [fault(1, 'mute')]
const dead = [fault(1, 'black hole')]
const second = { 'request.timeout.ms': 1_000 }
const setup = { 'socket.connection.setup.timeout.max.ms': 10_000 }

/** Disables rebootstrapping, which is the default in 4.x. */
const none = (kafka: string): NonNullable<ProducerOptions['settings']> => ({
  ...second,
  ...(kafka === '4.4' && { 'metadata.recovery.strategy': 'none' }),
})

/** The times of CONNECT, CLOSE and CALLBACK events, with each record's outcome. */
const did = (options: ProducerOptions, count = 12, kinds = ROUND): string[] =>
  eventTexts(idealProducerTrace(options), kinds, 2)
    .map((line) => line.replace(/ broker \d.*| caller/, '').replace(/-Infinity/g, ''))
    .slice(0, count)

/** The send time and batch of each PRODUCE request. */
function sends(options: ProducerOptions): string[] {
  const trace = idealProducerTrace(options)
  return eventTexts(trace, [SEND], 2).flatMap((line) => (line.includes('PRODUCE') ? [line.split(' ')[0] ?? ''] : []))
}

describe('golden scenarios', () => {
  type Row = [name: string, got: string[], expected: string[]]
  const three = [send(0), send(100), send(200)]
  const g9 = { until: 1_300, settings: second, producer: { retries: 0 }, faults: mute } as const

  test.each<Row>([
    [
      'G9: one late answer takes all three requests with it, the oldest first',
      did({ ...g9, kafka: '3.9', recordsPerBatch: 1, calls: three }, 5),
      ['0 CONNECT', '1200 CLOSE', ...[0, 1, 2].map((record) => `1200 CALLBACK ${record} TimeoutException`)],
    ],
    [
      'G9: in 0.9 the newest is told first, and of a lost connection',
      did({ ...g9, kafka: '0.9', recordsPerBatch: 1, calls: three }, 5),
      ['0 CONNECT', '1200 CLOSE', ...[2, 1, 0].map((record) => `1200 CALLBACK ${record} NetworkException`)],
    ],
    [
      'G10: on an exact clock 1000 is not more than 1000, and the next look is at 2000',
      did({ kafka: '3.9', until: 2_000, settings: second, producer: { retries: 0 }, faults: mute }, 3),
      ['0 CONNECT', '2000 CLOSE', '2000 CALLBACK 0 TimeoutException'],
    ],
    [
      'G10: a real select is late, and the look at 1001 sees it',
      did({ ...g9, kafka: '3.9', faults: mute, world: { selectOvershootMs: 1 } }, 3),
      ['0 CONNECT', '1001 CLOSE', '1001 CALLBACK 0 TimeoutException'],
    ],
    ...['2.7', '3.9', '4.4'].map(
      (kafka): Row => [
        `G17: in front of a mute broker ${kafka} gives up at delivery.timeout.ms, its third request in flight`,
        did({ kafka, until: 4_600, settings: none(kafka), producer: { deliveryTimeout: ms(3_500) }, faults: mute }, 8),
        [
          '0 CONNECT',
          '2000 CLOSE',
          '2050 CONNECT',
          '3100 CLOSE',
          '3200 CONNECT',
          '3500 CALLBACK 0 TimeoutException',
          '4500 CLOSE',
          '4600 CONNECT',
        ],
      ],
    ),
    [
      'G17: 0.9 goes on for ever',
      did({ kafka: '0.9', until: 4_300, settings: second, faults: mute }),
      ['0 CONNECT', '2000 CLOSE', '2100 CONNECT', '4200 CLOSE', '4300 CONNECT'],
    ],
    [
      'G10: in the draft of KIP-19 the request expires at 1000 and closes nothing',
      did({ kafka: 'kip-19-draft', until: 9_000, settings: second, producer: { retries: 0 }, faults: mute }, 9, [
        ...ROUND,
        EXPIRED,
      ]),
      ['0 CONNECT', '1000 EXPIRED', '1000 CALLBACK 0 TimeoutException'],
    ],
    ['G17: 0.8.2 waits for ever', did({ kafka: '0.8.2', until: 3_600_000, faults: mute }), ['0 CONNECT']],
    [
      'G18: without retries the first timeout is the end',
      did({ ...g9, until: 2_000, kafka: '3.9' }, 3),
      ['0 CONNECT', '2000 CLOSE', '2000 CALLBACK 0 TimeoutException'],
    ],
    [
      'G18: to 3.4 it is told as a lost connection',
      did({ ...g9, until: 2_000, kafka: '2.7' }, 3),
      ['0 CONNECT', '2000 CLOSE', '2000 CALLBACK 0 NetworkException'],
    ],
    [
      'G18: a retry goes out at 2100, and a metadata request that is older takes it along at 3100',
      did({ ...g9, until: 3_100, kafka: '3.9', producer: { retries: 1 } }, 5),
      ['0 CONNECT', '2000 CLOSE', '2050 CONNECT', '3100 CLOSE', '3100 CALLBACK 0 TimeoutException'],
    ],
    [
      'G19: a dead leader at defaults, 2.7: the first setup timeout is seen after 30 s',
      did({ kafka: '2.7', until: 120_000, settings: setup, faults: dead }, 4),
      ['0 CONNECT', '30000 CLOSE', '30050 CONNECT', '40100 CLOSE'],
    ],
    [
      'G19: a dead leader at defaults, 3.9: seen after 20 s; the record fails at 120 s',
      did({ kafka: '3.9', until: 120_000, settings: setup, faults: dead }, 99).filter(
        (_, i, all) => i < 4 || i === all.length - 1,
      ),
      ['0 CONNECT', '20000 CLOSE', '20050 CONNECT', '30100 CLOSE', '120000 CALLBACK 0 TimeoutException'],
    ],
    [
      'G19: a dead leader in 0.9: the batch fails after request.timeout.ms, the connection goes on for the kernel',
      did({ kafka: '0.9', until: 127_100, faults: dead }),
      ['0 CONNECT', '60000 CALLBACK 0 TimeoutException', '127000 KERNEL_TIMEOUT', '127100 CONNECT'],
    ],
    [
      'G19: with a delivery timeout of 3500 the record fails at that very millisecond',
      did({
        kafka: '3.9',
        until: 3_500,
        settings: { ...second, ...setup },
        producer: { deliveryTimeout: ms(3_500) },
        faults: dead,
      }),
      ['0 CONNECT', '3500 CALLBACK 0 TimeoutException'],
    ],
    [
      'G20: a refused leader is tried again a round trip and the backoff later',
      did({ kafka: '3.9', until: 200, faults: [fault(1, 'refuse')], world: { latency: 1 } }),
      ['0 CONNECT', '52 CONNECT', '104 CONNECT', '156 CONNECT'],
    ],
    [
      'G24: without a leader 0.9 looks at each metadata refresh, and the first past 30 000 ends the batch',
      did({ kafka: '0.9', until: 30_200, world: { service: 1 }, leaders: [leadersFrom(0, 1, undefined)] }, 2),
      ['100 CONNECT', '30097 CALLBACK 0 TimeoutException'],
    ],
  ])('%s', (_, got, expected) => expect(got).toEqual(expected))

  test('G17: the second and third PRODUCE leave at 2100 and 3200', () => {
    const options: ProducerOptions = {
      kafka: '3.9',
      until: 4_600,
      settings: second,
      producer: { deliveryTimeout: ms(3_500) },
      faults: mute,
    }
    expect(sends(options)).toEqual(['0', '2100', '3200'])
  })

  test('G18: with linger the record leaves when it is over', () => {
    const options: ProducerOptions = { ...g9, kafka: '3.9', until: 2_500, producer: { retries: 0, linger: ms(500) } }
    expect(sends(options)).toEqual(['500'])
    expect(did(options, 9).at(-1)).toBe('2500 CALLBACK 0 TimeoutException')
  })
})

describe('what the brokers keep', () => {
  test('a broker slower than request.timeout.ms has written each attempt: duplicates', () => {
    const trace = idealProducerTrace({
      kafka: '3.9',
      until: 4_000,
      settings: second,
      producer: { retries: 2 },
      world: { service: 1_500, selectOvershootMs: 1 },
    })
    expect(eventTexts(trace, [APPENDED, CALLBACK], 4)).toEqual([
      '0 APPENDED broker 1 0 0 0 1',
      // Each retry waits for the METADATA request that is ahead of it on the new connection.
      '2552 APPENDED broker 1 0 0 1 2',
      '3205 CALLBACK caller 0 TimeoutException',
      '3704 APPENDED broker 1 0 0 2 3',
    ])
  })

  test('a leader that moved sends the producer to the new one, and the batch is written once', () => {
    const trace = idealProducerTrace({
      kafka: '3.9',
      until: 1_000,
      brokers: 2,
      world: { latency: 1 },
      leaders: [leadersFrom(0, 1, 1), leadersFrom(50, 2, 2)],
      calls: [send(60)],
    })
    expect(eventTexts(trace, [APPENDED, CALLBACK], 4)).toEqual([
      '105 APPENDED broker 2 0 0 0 1',
      '106 CALLBACK caller 0 ok',
    ])
  })

  test('a batch that waits for a connection says so again when another broker leads', () => {
    const trace = idealProducerTrace({
      kafka: '3.9',
      until: 30_000,
      brokers: 3,
      faults: [fault(1, 'black hole'), fault(3, 'black hole')],
      world: { latency: 1 },
      leaders: [leadersFrom(0, 1, 1), leadersFrom(50, 2, 3)],
      calls: [send(0)],
    })
    expect(eventTexts(trace, [HELD], 1)).toEqual(['0 HELD partition 0 0', '20004 HELD partition 0 0'])
  })

  test('what was on the wire when the client closed its connection is written all the same, unless the leader stops first', () => {
    const closing = (faults: readonly Fault[]): string[] =>
      eventTexts(
        idealProducerTrace({
          kafka: '3.9',
          until: 1_000,
          faults,
          world: { latency: 50 },
          calls: [send(0), close(120, 0)],
        }),
        [APPENDED, CALLBACK, CLOSED],
        2,
      )
    const aborted = ['120 CALLBACK caller 0 KafkaException', '120 CLOSED caller']
    expect(closing([])).toEqual([...aborted, '150 APPENDED broker 1 0 0'])
    expect(closing([fault(1, 'pause', 130, 600)])).toEqual([...aborted, '600 APPENDED broker 1 0 0'])
    expect(closing([fault(1, 'stop', 130)])).toEqual(aborted)
  })

  test('a paused leader writes what it finds when it goes on, though nobody waits for the answer any more', () => {
    const trace = idealProducerTrace({
      kafka: '3.9',
      until: 5_000,
      settings: second,
      producer: { retries: 0 },
      faults: [fault(1, 'pause', 0, 3_000)],
      world: { selectOvershootMs: 1 },
    })
    expect(eventTexts(trace, [APPENDED, CALLBACK], 2)).toEqual([
      '1001 CALLBACK caller 0 TimeoutException',
      '3000 APPENDED broker 1 0 0',
    ])
  })
})

describe('what the application sees', () => {
  const app = (options: ProducerOptions): string[] =>
    eventTexts(idealProducerTrace(options), [CALLBACK, THREW, FLUSHED, FORCE, CLOSED], 2).map((line) =>
      line.replace(' caller', ''),
    )
  const unknown = { topicKnown: false } as const
  type Row = [name: string, got: string[], expected: string[]]

  test.each<Row>([
    [
      'acks=0: a record is done when it is written',
      app({ kafka: '3.9', until: 100, producer: { acknowledged: false }, faults: mute }),
      ['0 CALLBACK 0 ok'],
    ],
    [
      'a send() without metadata waits for max.block.ms',
      app({ kafka: '3.9', until: 2_000, producer: { maxBlock: ms(1_500) }, ...unknown, faults: dead }),
      ['1500 CALLBACK 0 TimeoutException'],
    ],
    [
      '0.8.2 takes 0 for no bound',
      app({ kafka: '0.8.2', until: 600_000, producer: { maxBlock: ms(0) }, ...unknown, faults: dead }),
      [],
    ],
    [
      'flush() returns when all records are done',
      app({
        kafka: '3.9',
        until: 9_000,
        producer: { linger: ms(5_000) },
        calls: [send(0), flush(10)],
      }),
      ['10 CALLBACK 0 ok', '10 FLUSHED'],
    ],
    [
      'close() waits for what is in flight, at most as long as it was given',
      app({ kafka: '3.9', until: 9_000, calls: [send(0), close(100, 1_500)], faults: mute }),
      ['1600 FORCE', '1600 CALLBACK 0 KafkaException', '1600 CLOSED'],
    ],
    [
      'to 1.1 what a forced close() leaves fails with another class',
      app({ kafka: '0.9', until: 9_000, calls: [send(0), close(100, 0)], faults: mute }),
      ['100 FORCE', '100 CALLBACK 0 IllegalStateException', '100 CLOSED'],
    ],
    [
      'a send() that waits for metadata throws when another thread forces close()',
      app({ kafka: '3.9', until: 9_000, ...unknown, calls: [send(0), close(100, 0)], faults: dead }),
      ['100 FORCE', '100 CLOSED', '100 THREW 0 KafkaException'],
    ],
    [
      'a closed producer takes no more records',
      app({ kafka: '3.9', until: 900, calls: [close(0), send(1)] }),
      ['0 CLOSED', '1 THREW 0 IllegalStateException'],
    ],
  ])('%s', (_, got, expected) => expect(got).toEqual(expected))
})
