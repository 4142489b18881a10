// What follows from several lines of a log: times, shared causes, printed settings and addresses.

import fc from 'fast-check'
import { expect, test } from 'vitest'
import { diagnosisOf } from '../../../src/tools/diagnose/diagnosis.ts'
import { toMarkdown } from '../../../src/tools/diagnose/formats.ts'
import { readLog } from '../../../src/tools/diagnose/readLog.ts'
import { sampledRuns } from '../../support/sample.ts'
import { errors } from './samples.ts'

const diagnose = (...lines) => diagnosisOf(readLog(lines.join('\n')))
const firstCause = (...lines) => diagnose(...lines.map((line) => `12:00:00 ${line}`)).matches[0].causes[0].id
const EXPIRING =
  'org.apache.kafka.common.errors.TimeoutException: Expiring 1 record(s) for t-0:120000 ms has passed since batch creation'
const RUNS = { numRuns: sampledRuns(40) }

test('the times of a message do not depend on the order of its lines', () =>
  fc.assert(
    fc.property(
      fc.array(fc.integer({ min: 10, max: 59 }), { minLength: 1 }),
      fc.constantFrom('', '2026-05-06 '),
      (minutes, date) => {
        const times = minutes.map((minute) => `${date}15:${minute}:00`)
        const [{ first, last }] = diagnose(...times.map((time) => `${time} Shrinking ISR`)).matches
        expect([first, last]).toEqual([times.toSorted()[0], times.toSorted().at(-1)])
      },
    ),
    RUNS,
  ))

test('a log without dates can pass midnight', () =>
  expect(diagnose('23:59:00 Shrinking ISR', '00:01:00 Shrinking ISR').matches).toMatchObject([
    { first: '23:59:00', last: '00:01:00' },
  ]))

test.each([
  ['12:00:00 INFO started', undefined],
  ['12:00:00 WARN Shrinking ISR', undefined],
  ['12:00:00 ERROR failed\n', undefined],
  ['12:00:00 ERROR failed', '12:00:00'],
])('below %j, an exception has the time %s', (above, time) =>
  expect(diagnose(above, EXPIRING).matches[0].first).toBe(time),
)

test('each of the first causes of any messages is listed exactly once', () =>
  fc.assert(
    fc.property(fc.shuffledSubarray(errors, { minLength: 2, maxLength: 4 }), (some) => {
      const diagnosis = diagnose(...some.map(({ text }) => text))
      const ids = new Set(diagnosis.matches.flatMap(({ causes }) => causes.slice(0, 3).map(({ id }) => id)))
      expect(toMarkdown(diagnosis, '').split('To confirm:').length - 1).toBe(ids.size)
    }),
    RUNS,
  ))

const printed = (...settings) => ['ConsumerConfig values:', ...settings].join('\n\t')

test.each([
  [['fetch.max.wait.ms = 40000'], true],
  [['request.timeout.ms = 400'], true],
  [['fetch.max.wait.ms = 4000'], false],
])('with %j, the wait of a fetch is the first cause of a request timeout: %s', (settings, isFirst) =>
  expect(
    firstCause(printed(...settings), '[Consumer clientId=c] Disconnecting from node 1 due to request timeout.') ===
      'long-fetch-wait',
  ).toBe(isFirst),
)

test('a finding of the check counts only for a message about its timer', () => {
  const settings = printed('heartbeat.interval.ms = 9000', 'session.timeout.ms = 10000')
  expect(
    firstCause(
      settings,
      '[Consumer clientId=c] Group coordinator b:9092 (id: 2147483646 rack: null) is unavailable or invalid due to cause: session timed out without receiving a heartbeat response',
    ),
  ).toBe('rare-heartbeats')
  expect(diagnose(settings, '12:00:00 consumer poll timeout has expired').summary).not.toContain(
    'heartbeat.interval.ms',
  )
})

test('a guess of an older client is no rejected login', () =>
  expect(
    firstCause(
      '[Producer clientId=p] Connection to node -1 (b/192.0.2.1:9092) terminated during authentication. This may happen due to any of the following reasons: (1) Authentication failed due to invalid credentials with brokers older than 1.0.0, (2) Firewall',
    ),
  ).toBe('tls'))

test.each([
  ['kafka1', 'localhost/127.0.0.1', 'advertised'],
  ['localhost', 'localhost/127.0.0.1', 'broker-down'],
  ['kafka1', 'kafka2/192.0.2.2', 'broker-down'],
])('after a join at %s, a failure at %s starts with %s', (coordinator, address, id) =>
  expect(
    firstCause(
      `Discovered group coordinator ${coordinator}:9092 (id: 2147483646 rack: null)`,
      'Successfully joined group',
      `[Consumer clientId=c] Connection to node 2 (${address}:9092) could not be established.`,
    ),
  ).toBe(id),
)
