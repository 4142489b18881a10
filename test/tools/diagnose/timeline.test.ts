import { expect, test } from 'vitest'
import { readLog } from '../../../src/tools/diagnose/readLog.ts'
import { formatClock, logTimelineOf } from '../../../src/tools/diagnose/timeline/timeline.ts'
import { expiries, others } from './timedLogs.ts'

const timelineOf = (...lines) => logTimelineOf(readLog(lines.join('\n')))

/** Each timer and mark as text, lane by lane. */
function drawn(...lines) {
  const timeline = timelineOf(...lines)
  const clock = (ms) => formatClock(timeline, ms, { withMillis: ms % 1000 !== 0 })
  return timeline?.lanes.flatMap(({ timers, marks }) => [
    ...timers.map(({ from, to }) => `${clock(from)} to ${clock(to)}`),
    ...marks.map(({ at }) => clock(at)),
  ])
}

const EXPIRING = `org.apache.kafka.common.errors.${expiries[1](120_000)}`
const REFUSED = others[4]()
const SHRINKING = 'Shrinking ISR'
const RDKAFKA = 'rdkafka#consumer-1| [thrd:k:9092/2]: k:9092/2:'

test('a request timeout, failed attempts and an expired batch have a lane each', () => {
  const attempts = Array.from({ length: 30 }, (_, n) => `09:15:${String(2 * n).padStart(2, '0')}.431 WARN ${REFUSED}`)
  const { lanes } = timelineOf(`09:14:42.031 INFO ${expiries[0](30_004)}`, ...attempts, `09:16:12.402 ${EXPIRING}`)
  expect(
    lanes.map(({ name, lines, caption, marks }) => [name, lines.first, lines.last, caption, marks.length]),
  ).toEqual([
    ['Request timeout', 1, 1, '30 s, no response from node 2', 0],
    ['No connection to node 2', 2, 31, '30 lines', 30],
    ['Delivery timeout', 32, 32, '120 s, 14 records fail', 0],
  ])
})

test('dense marks are a band', () =>
  expect(
    timelineOf(...['12:00:00', '12:00:01', '12:00:02', '13:00:00'].map((time) => `${time} ${REFUSED}`)).lanes,
  ).toMatchObject([{ bands: [{ line: 1, count: 3 }], marks: [{ line: 4 }] }]))

test('of more than 8 kinds, the error keeps its lane and the rest are counted', () => {
  const kinds = [
    SHRINKING,
    'Fencing broker 3',
    'Unclean leader election',
    'RecordTooLargeException: x',
    ...others.slice(0, 6).map((text) => text(5000)),
    EXPIRING,
  ]
  const log = readLog(kinds.map((text) => `12:00:00 ${text}`).join('\n'))
  const { lanes, omitted } = logTimelineOf(log)
  expect([lanes.length, omitted]).toEqual([8, new Set(log.occurrences.map(({ message }) => message.id)).size - 8])
  expect(omitted).toBeGreaterThan(0)
  expect(lanes.map(({ id }) => id)).toContain('expiring')
})

test.each([
  ['Failed to allocate memory within the configured max blocking time 4000 ms.', 4000],
  ['TimeoutException: Timeout expired after 60000milliseconds while awaiting InitProducerId', 60_000],
  ['TimeoutException: Failed to get offsets by times in 30003ms', 30_003],
  ['[RaftManager id=1] Did not receive fetch request from the majority of the voters within 3000ms.', 3000],
  ["The record 7 from topic/partition 't-0' has waited for 64 seconds to be acknowledged.", 64_000],
  [`${RDKAFKA} Connection setup timed out in state CONNECT (after 30029ms in state CONNECT)`, 30_029],
  [`${RDKAFKA} Consumer group session timed out (in join-state steady) after 45318 ms without a successful`, 45_318],
  ['kafka.errors.RequestTimedOutError: [Error 7] RequestTimedOutError: Request timed out after 15000 ms', 15_000],
  [
    "KafkaTimeoutError: Batch for TopicPartition(topic='t', partition=3) containing 17 record(s) expired: 44 seconds have passed since last append",
    44_000,
  ],
  [`${RDKAFKA} Disconnected (after 600087ms in state UP)`, undefined],
  ['[Producer clientId=p] Disconnecting from node 1 due to request timeout.', undefined],
  ['TimeoutException: Timeout of 9223372036854775807ms expired before successfully committing offsets', undefined],
  [
    'TimeoutException: Call(callName=listNodes, deadlineMs=1741080012530, tries=1) timed out at 1741080012531',
    undefined,
  ],
])('“%s” is a timer of %s ms', (text, length) => {
  const [{ timers, count }] = timelineOf(`2025-03-04 12:00:00 ${text}`).lanes
  expect([count, timers[0] && timers[0].to - timers[0].from]).toEqual([1, length])
})

test('a connection attempt that the kernel gives up is a timer of the kernel', () =>
  expect(
    timelineOf(
      `%3|1741080012.530|FAIL|${RDKAFKA} Connect to ipv4#10.0.0.1:9092 failed: Connection timed out (after 127000ms in state CONNECT)`,
    ),
  ).toMatchObject({ zone: 0, from: 1_741_079_885_530, to: 1_741_080_012_530, lanes: [{ isKernel: true }] }))

const EPOCH = `%5|1741080012.000|${expiries[6](60_000)}`
const TRACEBACK = 'Traceback (most recent call last):\n  File "a.py", line 1, in f\n    send()'

test.each([
  ['a text without timestamps', [EXPIRING], undefined],
  ['a timer that starts before midnight', [`00:01:00 ${EXPIRING}`], ['23:59:00 to 00:01:00']],
  ['a line out of order at midnight', [`00:00:01 ${SHRINKING}`, `23:59:59 ${SHRINKING}`], ['23:59:59', '00:00:01']],
  [
    'days without dates',
    [`09:00:00 ${SHRINKING}`, '21:00:00 INFO ok', `09:30:00 ${SHRINKING}`],
    ['day 1, 09:00:00', 'day 2, 09:30:00'],
  ],
  [
    'days with dates',
    [`2025-03-06 09:00:00 ${SHRINKING}`, `2025-03-04 09:00:00 ${SHRINKING}`],
    ['Mar 4, 09:00:00', 'Mar 6, 09:00:00'],
  ],
  [
    'the days of glog',
    [`W0304 09:00:00 ${SHRINKING}`, `W0306 09:00:00 ${SHRINKING}`],
    ['day 1, 09:00:00', 'day 3, 09:00:00'],
  ],
  [
    'the day before the month',
    [`04/03/25 23:59:00 ${SHRINKING}`, `05/03/25 00:01:00 ${SHRINKING}`],
    ['23:59:00', '00:01:00'],
  ],
  [
    'AM and PM',
    [`Mar 04, 2025 11:59:00 PM ${SHRINKING}`, `Mar 05, 2025 12:01:00 AM ${SHRINKING}`],
    ['23:59:00', '00:01:00'],
  ],
  [
    'a change to summer time',
    [`2025-03-30T01:59:00+01:00 ${SHRINKING}`, `2025-03-30T03:01:00+02:00 ${SHRINKING}`],
    ['01:59:00', '02:01:00'],
  ],
  ['2 formats that agree', [`09:20:00 ${SHRINKING}`, EPOCH], ['09:20:00', '09:19:12 to 09:20:12']],
  ['2 formats in different zones', [`2025-03-04 10:20:00 ${SHRINKING}`, EPOCH], ['09:19:12 to 09:20:12']],
  [
    'the JSON of Log4j 2',
    [`{"instant":{"epochSecond":1741080012,"nanoOfSecond":53000000},"message":"${SHRINKING}"}`],
    ['09:20:12.053'],
  ],
  [
    'another time in a JSON record',
    [`{"message":"${SHRINKING} since 08:00:00","@timestamp":"2025-03-04T09:00:00Z"}`],
    ['09:00:00'],
  ],
  ['a time in a payload', [`12:00:00 ERROR {"timestamp":1741080012530} ${SHRINKING}`], ['12:00:00']],
  ['a time within a message', [`${SHRINKING} since 2025-03-04 08:00:00`], undefined],
  ['an IPv6 address', [`[fe80::41:77:90] ${SHRINKING}`], undefined],
  [
    'the empty line of Spring Boot',
    ['12:02:00 ERROR 1 --- [main] a.B : Send failed', '', EXPIRING],
    ['12:00:00 to 12:02:00'],
  ],
  [
    'chained tracebacks',
    [
      '12:01:00 ERROR Send failed',
      TRACEBACK,
      'OSError: x',
      '',
      'During handling of the above exception, another exception occurred:',
      '',
      TRACEBACK,
      expiries[8](60_000),
    ],
    ['12:00:00 to 12:01:00'],
  ],
])('the picture of %s', (_, lines, expected) => expect(drawn(...lines)).toEqual(expected))

test('the messages that are not drawn for lack of a time are counted', () =>
  expect(timelineOf(REFUSED, `2025-03-04 10:20:00 ${SHRINKING}`, EPOCH).untimed).toBe(2))
