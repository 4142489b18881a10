// The producer in the draft of KIP-19: a request times out without closing its connection.

import { describe, expect, test } from 'vitest'
import {
  CLOSE,
  COMPLETED,
  CONNECT,
  EXPIRED,
  KERNEL_TIMEOUT,
  METADATA,
  RECEIVE,
  SEND,
} from '../../../src/simulation/client/trace/events.ts'
import { APPENDED, CALLBACK, CLOSED } from '../../../src/simulation/client/trace/producerEvents.ts'
import { close, idealProducerTrace, type ProducerOptions, send } from '../../support/client/producer.ts'
import { fault } from '../../support/client/scenario.ts'
import { eventTexts } from '../../support/run.ts'

const ROUND = [CONNECT, CLOSE, KERNEL_TIMEOUT, CALLBACK]
const mute = [fault(1, 'mute')]
const dead = [fault(1, 'black hole')]
const second = { 'request.timeout.ms': 1_000 }

/** The times of CONNECT, CLOSE and CALLBACK events, with each record's outcome. */
const did = (options: ProducerOptions, count = 12, kinds = ROUND): string[] =>
  eventTexts(idealProducerTrace(options), kinds, 2)
    .map((line) => line.replace(/ broker \d.*| caller/, '').replace(/-Infinity/g, ''))
    .slice(0, count)

describe('the draft of KIP-19', () => {
  const draft = { kafka: 'kip-19-draft', settings: second } as const
  const apart = { recordsPerBatch: 1, calls: [send(0), send(100), send(900)] }
  const kinds = [CLOSE, EXPIRED, COMPLETED, CALLBACK, RECEIVE]
  /** The broker resumes before the last 2 requests time out. */
  const paused = [fault(1, 'pause', 0, 1_050)]

  /** The events of these kinds, with the fields that identify their subject. */
  const all = (options: Omit<ProducerOptions, 'kafka'>, what: readonly number[]): string[] =>
    eventTexts(idealProducerTrace({ ...draft, ...options }), what, 2).map((line) =>
      line.replace(/ (broker \d|caller|client)/, ''),
    )

  type Row = [name: string, got: string[], expected: string[]]
  test.each<Row>([
    [
      'of three in flight only the first expires; its late answer is discarded, and the next one is that of the second',
      all({ until: 3_000, producer: { retries: 0 }, ...apart, faults: paused }, kinds),
      [
        '1000 EXPIRED PRODUCE 0',
        '1000 COMPLETED 0 timedOut',
        '1000 CALLBACK 0 TimeoutException',
        '1050 RECEIVE PRODUCE 0',
        '1050 RECEIVE PRODUCE 1',
        '1050 COMPLETED 1 response',
        '1050 CALLBACK 1 ok',
        '1050 RECEIVE PRODUCE 2',
        '1050 COMPLETED 2 response',
        '1050 CALLBACK 2 ok',
      ],
    ],
    [
      'it is retried after retry.backoff.ms, and fails with a TimeoutException once retries are exhausted',
      all({ until: 9_000, producer: { retries: 2 }, faults: mute }, [CLOSE, SEND, EXPIRED, CALLBACK]),
      [
        '0 SEND PRODUCE 0',
        '1000 EXPIRED PRODUCE 0',
        '1100 SEND PRODUCE 1',
        '2100 EXPIRED PRODUCE 1',
        '2200 SEND PRODUCE 2',
        '3200 EXPIRED PRODUCE 2',
        '3200 CALLBACK 0 TimeoutException',
      ],
    ],
    [
      'one that has expired leaves its place: nothing stays behind a full connection',
      all(
        {
          until: 9_000,
          settings: { ...second, 'max.in.flight.requests.per.connection': 1 },
          producer: { retries: 0 },
          recordsPerBatch: 1,
          calls: [send(0), send(100)],
          faults: mute,
        },
        [SEND, CALLBACK],
      ),
      [
        '0 SEND PRODUCE 0',
        '1000 CALLBACK 0 TimeoutException',
        '1000 SEND PRODUCE 1',
        '2000 CALLBACK 1 TimeoutException',
      ],
    ],
    [
      'a dead leader: no batch expires in the accumulator',
      did({ ...draft, until: 127_100, faults: dead }),
      ['0 CONNECT', '127000 KERNEL_TIMEOUT', '127000 CONNECT'],
    ],
    [
      'close() waits for no request that has expired',
      all({ until: 9_000, producer: { retries: 0 }, calls: [send(0), close(10)], faults: mute }, [CALLBACK, CLOSED]),
      ['1000 CALLBACK 0 TimeoutException', '1000 CLOSED'],
    ],
    [
      'metadata that nobody answers is asked for again after retry.backoff.ms',
      all({ until: 1_300, topicKnown: false, faults: mute }, [SEND, EXPIRED, METADATA]),
      [
        '0 METADATA requested Infinity',
        '100 SEND METADATA 0',
        '1100 EXPIRED METADATA 0',
        '1100 METADATA failed 1200',
        '1200 SEND METADATA 1',
      ],
    ],
  ])('%s', (_, got, expected) => expect(got).toEqual(expected))

  test('the broker writes what has expired, and a retry of it once more', () => {
    const trace = idealProducerTrace({
      ...draft,
      until: 3_000,
      producer: { retries: 1 },
      faults: [fault(1, 'pause', 0, 1_500)],
    })
    expect(eventTexts(trace, [APPENDED, CALLBACK], 4)).toEqual([
      '1500 APPENDED broker 1 0 0 0 1',
      '1500 APPENDED broker 1 0 0 1 2',
      '1500 CALLBACK caller 0 ok',
    ])
  })
})
