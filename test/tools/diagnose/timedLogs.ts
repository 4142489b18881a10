// Generates logs whose times and durations are known. Hosts, topics and numbers are invented.

import fc from 'fast-check'
import '../../support/propertySeed.ts'

const MONTHS = 'Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec'.split(' ')
const iso = (at) => new Date(at).toISOString()
const monthOf = (at) => MONTHS[new Date(at).getUTCMonth()]

/** Each writes a record with its time. */
const formats = {
  log4j: (at, text) => `[${iso(at).slice(0, 23).replace('T', ' ').replace('.', ',')}] WARN ${text}`,
  timeOfDay: (at, text) => `${iso(at).slice(11, 23)} WARN ${text}`,
  zoned: (at, text) => `${iso(at).slice(0, 23)}+05:30 WARN ${text}`,
  go: (at, text) => `${iso(at).slice(0, 23).replace('T', ' ').replaceAll('-', '/')} ${text}`,
  spark: (at, text) => `${iso(at).slice(2, 23).replace('T', ' ').replaceAll('-', '/')} WARN ${text}`,
  syslog: (at, text) => `${monthOf(at)} ${iso(at).slice(8, 10)} ${iso(at).slice(11, 23)} app[7]: ${text}`,
  tomcat: (at, text) =>
    `${iso(at).slice(8, 10)}-${monthOf(at)}-${iso(at).slice(0, 4)} ${iso(at).slice(11, 23)} ${text}`,
  json: (at, message) => JSON.stringify({ '@timestamp': iso(at), message }),
  millis: (at, message) => JSON.stringify({ message, timeMillis: at }),
  seconds: (at, msg) => JSON.stringify({ level: 'warn', ts: at / 1000, msg }),
  trace: (at, text) =>
    `${iso(at)} ERROR Send failed\njava.lang.RuntimeException: x\n\tat a.B.c(B.java:1)\nCaused by: ${text}`,
}

const inFlight = (ms, limit) =>
  `[Producer clientId=p] Cancelled in-flight PRODUCE request with correlation id 8 due to node 2 being disconnected (elapsed time since creation: ${ms + 70}ms, elapsed time since send: ${ms}ms, throttle time: 0ms, request timeout: ${limit}ms)`
const RDKAFKA = 'rdkafka#producer-1| [thrd:k:9092/2]: k:9092/2:'

/** The messages that report an expiry after `ms`. */
export const expiries = [
  (ms) => inFlight(ms, ms - 4),
  (ms) => `TimeoutException: Expiring 14 record(s) for orders-3:${ms} ms has passed since batch creation`,
  (ms) => `TimeoutException: Topic orders not present in metadata after ${ms} ms.`,
  (ms) => `Disconnecting from node 1 due to socket connection setup timeout. The timeout value is ${ms} ms.`,
  (ms) => `TimeoutException: Timeout of ${ms}ms expired before the position for partition t-1 could be determined`,
  (ms) => `Client session timed out, have not heard from server in ${ms}ms for session id 0x1`,
  (ms) => `REQTMOUT|${RDKAFKA} Timed out ProduceRequest in flight (after ${ms}ms, timeout #0)`,
  (ms) => `MAXPOLL|rdkafka#consumer-1| Application maximum poll interval (${ms - 214}ms) exceeded by 214ms`,
  (ms) => `kafka.errors.KafkaTimeoutError: Failed to update metadata after ${ms / 1000} secs.`,
]

/** The messages without an expiry after `ms`, whether or not they have that number. */
export const others = [
  (ms) => inFlight(ms, ms + 5000),
  (ms) => `FAIL|${RDKAFKA} 1 request(s) timed out: disconnect (after ${ms}ms in state UP)`,
  (ms) => `FAIL|${RDKAFKA} Connect to ipv4#10.0.0.1:9092 failed: Connection refused (after ${ms}ms in state CONNECT)`,
  (ms) => `[RaftManager id=1] Election has timed out, backing off for ${ms}ms before becoming a candidate again`,
  () => '[Producer clientId=p] Connection to node 2 (k/10.0.0.2:9092) could not be established.',
  () => '[Consumer clientId=c] consumer poll timeout has expired.',
  () => '[sarama] dial tcp 10.0.0.1:9092: i/o timeout',
]

const kinds = [...expiries, ...others]
const HOUR = 3_600_000

const step = fc.record({
  kind: fc.nat(kinds.length - 1),
  ms: fc.integer({ min: 1000, max: 400_000 }),
  // A negative gap is a line out of order.
  gap: fc.oneof(fc.nat(50), fc.integer({ min: -5000, max: 60_000 }), fc.nat(5 * HOUR)),
})

/** The records of a log. `after` is the time since its start, and `length` that of the timer which the record reports. */
export const records = fc.array(step, { minLength: 1, maxLength: 30 }).map((steps) => {
  let after = 0
  return steps.map(({ kind, ms, gap }) => {
    after += gap
    return { after, text: kinds[kind](ms), length: kind < expiries.length ? ms : undefined }
  })
})

/** Most are just before the end of a day, a month or a year. */
export const start = fc
  .tuple(
    fc.constantFrom('2025-03-05', '2025-05-01', '2026-01-01', '2024-02-29', '2025-03-01'),
    fc.oneof(fc.nat(60_000), fc.nat(24 * HOUR)),
  )
  .map(([day, before]) => Date.parse(day) - before)

export const format = fc.constantFrom(...Object.keys(formats))

export const textOf = (all, name, from) => all.map(({ after, text }) => formats[name](from + after, text)).join('\n')
