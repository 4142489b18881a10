// The limits of transactions and of SASL sessions.

import { expect, test } from 'vitest'
import { readInput } from '../../../src/analysis/configFiles/read.ts'
import { quickReport } from '../../../src/tools/doctor/buildReport.ts'

const check = (text: string, options = {}) => quickReport(readInput(text, options), {})
const problemsIn = (text: string, options = {}) =>
  check(text, options).sections.flatMap(({ findings }) =>
    findings.flatMap(({ id, severity }) => (severity === 'fine' ? [] : `${severity} ${id}`)),
  )

const PRODUCER = 'bootstrap.servers=a:1\ntransactional.id=a\n'
const STREAMS = 'application.id=a\nbootstrap.servers=a:1\nprocessing.guarantee=exactly_once_v2\n'
const BROKER = 'log.dirs=/data\nnum.partitions=3\n'
const withBroker = (maximum: number) =>
  `# Producer\n${PRODUCER}transaction.timeout.ms=3600000\n# Broker\n${BROKER}transaction.max.timeout.ms=${maximum}`

test.each([
  [PRODUCER, []],
  [`${PRODUCER}transaction.timeout.ms=900000`, []],
  [`${PRODUCER}transaction.timeout.ms=900001`, ['risky transaction-maximum']],
  [`${PRODUCER}transaction.timeout.ms=0`, ['broken transaction-maximum']],
  [`${PRODUCER}transaction.timeout.ms=long`, ['broken M21']],
  [withBroker(3_600_000), []],
  [withBroker(1_800_000), ['broken transaction-maximum']],
  [`${PRODUCER}transaction.timeout.ms=20000`, ['notable transaction-timeout']],
  [`${PRODUCER}delivery.timeout.ms=120000`, []],
  [`${PRODUCER}delivery.timeout.ms=300000`, ['notable transaction-timeout']],
  ['acks=all\nrequest.timeout.ms=90000', []],
  [STREAMS, []],
  [`${STREAMS}request.timeout.ms=30000`, []],
  [`${STREAMS}request.timeout.ms=60000`, ['notable transaction-timeout']],
  [`${BROKER}transaction.max.timeout.ms=30000`, ['notable transaction-maximum']],
  [`${BROKER}transactional.id.expiration.ms=600000`, ['notable id-expiration']],
  [`${BROKER}producer.id.expiration.ms=60000`, ['notable id-expiration']],
  [`${BROKER}connections.max.reauth.ms=0`, []],
  [`${BROKER}connections.max.reauth.ms=3600000`, []],
  [`${BROKER}connections.max.reauth.ms=3600`, ['notable sasl-session']],
  [`${BROKER}listener.name.a.oauthbearer.connections.max.reauth.ms=600`, ['risky sasl-session']],
  ['acks=all\nsasl.login.refresh.window.factor=0.5', []],
  ['acks=all\nsasl.login.refresh.window.factor=0.4', ['broken login-refresh']],
  ['acks=all\nsasl.login.refresh.buffer.seconds=3601', ['broken login-refresh']],
  [`${BROKER}sasl.login.refresh.window.factor=0.4`, []],
])('%j has %j', (text, problems) => {
  expect(problemsIn(text)).toEqual(problems)
})

test.each([
  [20_000, []],
  [3_600_000, ['risky transaction-maximum']],
])('librdkafka with a transaction timeout of %i has %j', (timeout, problems) => {
  expect(problemsIn(`${PRODUCER}transaction.timeout.ms=${timeout}`, { library: 'librdkafka' })).toEqual(problems)
})

test.each([
  [PRODUCER, 'transactions'],
  [`${BROKER}connections.max.reauth.ms=3600000`, 're-authentication'],
  [`${BROKER}transaction.state.log.min.isr=1`, undefined],
  ['acks=all\nsasl.login.refresh.window.factor=0.8', undefined],
])('the headline of %j says that there is no simulation of %s', (text, subject) => {
  expect(/We do not simulate ([\w-]+)/.exec(check(text).sections[0].headline)?.[1]).toBe(subject)
})

test.each([
  ['', true],
  ['.setProperty("transaction.timeout.ms", "600000")', false],
])('a Flink sink with %j has a note on its default: %s', (more, hasNote) => {
  const text = `KafkaSink.<String>builder().setProperty("acks", "all").setDeliveryGuarantee(DeliveryGuarantee.EXACTLY_ONCE)${more};`
  expect(check(text, { name: 'Job.java' }).notes.some(({ says }) => says.includes('1 h'))).toBe(hasNote)
})

test('a refresh setting outside its range is listed as rejected', () => {
  const [{ headline, settings }] = check('acks=all\nsasl.login.refresh.window.jitter=0.3').sections
  expect(headline).toContain('rejects')
  expect(settings.at(-1)).toMatchObject({ given: '0.3', status: 'rejected' })
})
