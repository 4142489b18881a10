import fc from 'fast-check'
import { expect, test } from 'vitest'
import { LogReader, readLog } from '../../../src/tools/diagnose/readLog.ts'
import { sampledInputs, sampledRuns } from '../../support/sample.ts'
import { errors, logOf } from './samples.ts'

const idsIn = (text) => readLog(text).occurrences.map(({ message }) => message.id)
const summaryOf = ({ kafka, occurrences }) => ({
  kafka,
  messages: occurrences.map(({ message, count, settings }) => [message.id, count, settings]),
})
const EXPIRING = (ms) => `TimeoutException: Expiring 1 record(s) for t-0:${ms} ms has passed since batch creation`
const BLOCKED = (ms) => `TimeoutException: Topic t not present in metadata after ${ms} ms.`

test('a log gives its release, its settings, and the count and times of each message', () => {
  const { kafka, occurrences } = readLog(logOf(2))
  expect(kafka).toBe('3.9.1')
  expect(occurrences.find(({ message }) => message.id === 'expiring')).toMatchObject({
    count: 31,
    first: '2026-12-25 12:24:40,902',
    last: expect.stringMatching(/^2026-12-25 12:24:4/),
    settings: { 'delivery.timeout.ms': '5000', 'request.timeout.ms': '2000', acks: '-1' },
  })
})

const eachLine = (change) => (log) => log.split('\n').map(change).join('\n')

test.each([
  ['Windows line ends', (log) => log.replaceAll('\n', '\r\n')],
  ['CR as its line end', (log) => log.replaceAll('\n', '\r')],
  ['no-break spaces', (log) => log.replaceAll(' ', '\u00a0')],
  ['lines wrapped within words', (log) => log.replace(/.{120}(?=.)/g, '$&\n')],
  ['lines wrapped at spaces', (log) => log.replace(/(.{70,}?) (?=\S)/g, '$1\n')],
  ['another container in between', eachLine((line) => `app-1 | ${line}\x1b[K\ndb-1  | checkpoint complete`)],
  ['a JSON record per line', eachLine((message) => JSON.stringify({ message }))],
  ['a JSON array', (log) => JSON.stringify(log.split(/\n(?=\[)/).map((message) => ({ message })))],
  ['a CSV export', eachLine((line) => `"12:00:01","${line}","app"`)],
  ['syslog', (log) => log.replace(/\n(?!\[)/g, '#012').replaceAll('\t', '#011')],
  ['docker compose', eachLine((line) => `\x1b[36morders-1  |\x1b[0m ${line}`)],
  [
    'kubectl with prefix and timestamps',
    eachLine((line) => `[pod/orders-7d9/app] 2026-12-25T12:00:00.123456789Z ${line}`),
  ],
  [
    'Docker’s JSON file',
    eachLine((log) => JSON.stringify({ log: `${log}\n`, stream: 'stdout', time: '2026-12-25T12:00:00Z' })),
  ],
  [
    'JSON entries',
    (log) =>
      log
        .split(/\n(?=\[)/)
        .map((message) => JSON.stringify({ timeMillis: 1798201470250, message }).replaceAll('=', '\\u003d'))
        .join('\n'),
  ],
])('a log reads the same with %s', (_, change) =>
  expect(summaryOf(readLog(change(logOf(2))))).toEqual(summaryOf(readLog(logOf(2)))),
)

const wraps = {
  'within words': (line, width) => line.match(new RegExp(`.{1,${width}}`, 'g')) ?? [''],
  'at columns': (line, width) =>
    wraps['within words'](line.replace(/^\t/, '\t'.repeat(8)), width).map((part) => part.replace(/^\t+/, '\t')),
  'after spaces': (line, width) => line.match(new RegExp(`.{1,${width}}$|.{1,${width - 1}} |.{${width}}`, 'g')) ?? [''],
  'in place of spaces': (line, width) => line.match(new RegExp(`(?! ).{1,${width}}(?= |$)|[^ ]+`, 'g')) ?? [''],
}

test.each(Object.keys(wraps))('a log that is wrapped %s reads the same at any width', (how) => {
  const readingOf = (log) => {
    const { kafka, occurrences, retriesLeft, causeLines } = readLog(log)
    const messages = occurrences.map((each) => [each.message.id, each.count, each.role, each.values, each.settings])
    return { kafka, messages, retriesLeft, rows: causeLines.map(([row]) => row) }
  }
  const widths = sampledInputs(Array.from({ length: 24 }, (_, n) => 24 + 7 * n))
  for (const number of [1, 2, 3, 4]) {
    const [log, whole] = [logOf(number), readingOf(logOf(number))]
    for (const width of [80, 100, ...widths.map((each) => each + number)]) {
      const wrapped = eachLine((line) => wraps[how](line, width).join('\n'))(log)
      expect(readingOf(wrapped), `log ${number} at ${width}`).toEqual(whole)
    }
  }
})

const LIST = 'ProducerConfig values:\n\tclient.id = w\n\trequest.timeout.ms = 2000\n'
const TIMED_OUT = '[Producer clientId=w] Disconnecting from node 0 due to request timeout.\n'

test.each([
  ['on 1 line', (LIST + TIMED_OUT).replaceAll('\n', ' ')],
  ['with the newest entry first', TIMED_OUT + LIST],
])('a message has its settings %s, and knows that they end early', (_, text) =>
  expect(readLog(text).occurrences).toMatchObject([
    { settings: { 'request.timeout.ms': '2000' }, lacksSettings: true },
  ]),
)

test('a stack trace that repeats its message counts once', () => {
  const entry = `12:00:00 ERROR ${BLOCKED(5000)}\njava.util.concurrent.ExecutionException: ${BLOCKED(5000)}\n\tat a.B.c(B.java:1)\nCaused by: ${BLOCKED(5000)}\n`
  expect(readLog(entry + entry).occurrences).toMatchObject([{ count: 2 }])
})

test('lines without times each count', () =>
  expect(readLog(`org.apache.kafka.common.errors.${BLOCKED(5000)}\n`.repeat(3)).occurrences).toMatchObject([
    { count: 3 },
  ]))

test('different timeouts are different matches, and different elapsed times are not', () => {
  const lines = [BLOCKED(5000), BLOCKED(60_000), EXPIRING(131_870), EXPIRING(120_004)]
  const likely = readLog(lines.map((line) => `12:00:00 ${line}`).join('\n')).occurrences.map(({ values }) =>
    Object.values(values).map(({ likely }) => likely),
  )
  expect(likely).toEqual([[5000], [60_000], [120_000]])
})

test('a message gets the settings of its own client', () => {
  const dump = (id, ms) => `ProducerConfig values: \n\tclient.id = ${id}\n\trequest.timeout.ms = ${ms}\n`
  const line = (id) => `[Producer clientId=${id}] Disconnecting from node 1 due to request timeout.`
  const settingsOf = (id) => readLog(dump('a', 1000) + dump('b', 2000) + line(id)).occurrences[0].settings
  expect(['a', 'b', 'c'].map(settingsOf)).toEqual([
    { 'request.timeout.ms': '1000' },
    { 'request.timeout.ms': '2000' },
    {},
  ])
})

test('younger requests on a connection that timed out count as timed out', () => {
  const cancelled = (ms) =>
    `12:00:00 Cancelled in-flight PRODUCE request with correlation id 1 due to node 0 being disconnected (elapsed time since creation: ${ms}ms, elapsed time since send: ${ms}ms, request timeout: 2000ms)\n`
  expect(idsIn(cancelled(2001) + cancelled(1800) + cancelled(1600))).toEqual(['cancelled-by-timeout'])
  expect(idsIn(cancelled(1800))).toEqual(['cancelled-by-peer'])
})

test('from Kafka 3.5, NETWORK_EXCEPTION is no timeout', () => {
  const line =
    'Got error produce response with correlation id 1 on topic-partition t-0, retrying (1 attempts left). Error: NETWORK_EXCEPTION'
  const settingsIn = (version) => readLog(`Kafka version: ${version}\n${line}`).occurrences[0].message.settings
  expect(['3.4.1', '3.5.0', '7.6.0-ccs'].map(settingsIn)).toEqual([['request.timeout.ms'], [], []])
})

test.each([
  'java.net.SocketTimeoutException: Read timed out',
  'io.grpc.StatusRuntimeException: UNAVAILABLE: the connection could not be established',
  'com.mongodb.MongoTimeoutException: Timed out after 30000 ms while waiting for a server',
  'upstream closed due to request timeout',
  'Client session timed out, have not heard from server in 6666ms',
  'WARN [pool] Redis node 3 disconnected.',
  'request.timeout.ms=30000',
  '# This avoids a RecordTooLargeException',
  'import org.apache.kafka.clients.consumer.CommitFailedException;',
  '    } catch (NotEnoughReplicasException e) {',
])('"%s" matches nothing', (text) => expect(idsIn(text)).toEqual([]))

test('the result does not depend on where the text is split', () => {
  const log = logOf(4)
  const whole = readLog(log)
  fc.assert(
    fc.property(fc.array(fc.nat(log.length), { maxLength: 20 }), (places) => {
      const reader = new LogReader()
      const cuts = [0, ...places.toSorted((a, b) => a - b), log.length]
      for (let n = 1; n < cuts.length; n++) reader.add(log.slice(cuts[n - 1], cuts[n]))
      expect(reader.end()).toEqual(whole)
    }),
    { numRuns: sampledRuns(25) },
  )
})

test('a damaged message gives no match or finite values', () =>
  fc.assert(
    fc.property(fc.constantFrom(...errors), fc.nat(400), fc.nat(30), fc.string(), ({ text }, at, length, other) => {
      for (const { values } of readLog(text.slice(0, at) + other + text.slice(at + length)).occurrences)
        for (const { min, likely, max } of Object.values(values))
          expect([min, likely, max].every(Number.isFinite)).toBe(true)
    }),
  ))

test.each(['Delivery failed: ', 'Message delivery failed: ', 'order 7 was not sent: '])(
  'the line "%s…" does not continue a complete line of librdkafka',
  (start) => {
    const first =
      '%4|1735680071.300|FAIL|rdkafka#producer-1| [thrd:k1:9092/1]: k1:9092/1: ApiVersionRequest failed: Local: Timed out: probably due to broker version < 0.10 (see api.version.request configuration) (after 10009ms in state APIVERSION_QUERY)'
    const report = `${start}KafkaError{code=_MSG_TIMED_OUT,val=-192,str="Local: Message timed out"}`
    expect(readLog(`${first}\n${report}`).entries.map(({ line }) => line)).toEqual([1])
    expect(idsIn(`${first}\n${report}`)).toEqual([...idsIn(first), ...idsIn(report)])
  },
)
