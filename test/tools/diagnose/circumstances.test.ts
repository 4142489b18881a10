// The circumstances in a line, such as the age of a connection or the kind of an address, decide what an answer says.

import { expect, test } from 'vitest'
import { runScenario } from '../../../src/analysis/results/runScenario.ts'
import { describeReadClients } from '../../../src/tools/diagnose/describe.ts'
import { diagnosisOf, withRuns } from '../../../src/tools/diagnose/diagnosis.ts'
import { toText } from '../../../src/tools/diagnose/formats.ts'
import { readLog } from '../../../src/tools/diagnose/readLog.ts'
import { layoutOf } from '../../../src/tools/diagnose/screen/layout.ts'

const diagnose = (...lines) => diagnosisOf(readLog(lines.join('\n')))
const causesOf = (...lines) => diagnose(...lines).causes.map(({ id }) => id)
const native = (text, broker = 'b.example.net:9092/1') =>
  `%3|1741080012.530|FAIL|rdkafka#producer-1| [thrd:${broker}]: ${broker}: ${text}`

const SHORT = 'Timed out ProduceRequest in flight (after 210ms, timeout #0)'
const closedAfter = (ms) => native(`1 request(s) timed out: disconnect (after ${ms}ms in state UP)`)

test('a timeout on a connection that was up for hours speaks for a dropped one, and against a high rate', () => {
  const listed = causesOf(native(SHORT), closedAfter(9_000_000))
  expect(listed[0]).toBe('idle-dropped')
  expect(listed.slice(0, 3)).not.toContain('too-fast')
  expect(causesOf(native(SHORT), closedAfter(400_000))[0]).toBe('too-fast')
})

test('a host of Azure Event Hubs speaks for a dropped connection, and is not quoted', () => {
  const diagnosis = diagnose(native(SHORT, 'orders.servicebus.windows.net:9093/0'))
  expect(diagnosis.causes[0].id).toBe('idle-dropped')
  expect(toText(diagnosis, '')).not.toContain('orders')
})

test('2 lines about 1 request are not 2 times', () => {
  const diagnosis = diagnose(native(SHORT), closedAfter(400_000), closedAfter(400_000))
  expect(diagnosis.timeline.lanes[0].caption).toMatch(/3 lines$/)
  expect(toText(diagnosis, '')).not.toMatch(/\d times[,.]/)
})

test('the time in flight of a write starts when it is sent, which can be after its timer', () => {
  const { provenNote, timeline } = diagnose(native(SHORT))
  expect(provenNote).toContain('may have been waiting before')
  expect(layoutOf(timeline, 800).start.text).toBe('The request was sent here')
})

test.each([
  ['Bootstrap broker b:9092 (id: -1 rack: null) disconnected', 'assumed settings and release'],
  ['Kafka version: 3.9.1\nBootstrap broker b:9092 (id: -1 rack: null) disconnected', 'assumed settings'],
  ['Topic t not present in metadata after 700 ms.', 'your settings, assumed release'],
  ['Kafka version: 3.9.1\nTopic t not present in metadata after 700 ms.', 'your settings'],
])('the run for %j has the name “%s”', async (text, name) => {
  const { causes } = await withRuns(diagnose(text), async (scenario) => runScenario(scenario, { extend: false }))
  expect(causes.find(({ attempt }) => attempt.scenario).attempt.scenario.variants[0].name).toBe(name)
})

const ALL_DOWN = '%3|1741080012.531|ERROR|rdkafka#producer-1| [thrd:app]: 1/1 brokers are down'
const attempt = (host, address, reason = 'Connection refused') =>
  native(`Connect to ${address}:9092 failed: ${reason}`, `${host}:9092/bootstrap`)

test.each(['Connection refused', 'No route to host'])('“%s” comes before TLS and SASL', (reason) => {
  const failed = attempt('b.example.net', 'ipv4#192.0.2.1', reason)
  expect(causesOf(failed, ALL_DOWN).slice(0, 5)).not.toContain('tls')
  const closed = native('Disconnected while requesting ApiVersion', 'c.example.net:9092/bootstrap')
  expect(causesOf(failed, closed, ALL_DOWN).slice(0, 3)).toContain('tls')
})

test('a name that fails at an IPv6 address speaks for IPv6, unless IPv4 fails too', () => {
  expect(causesOf(attempt('localhost', 'ipv6#[::1]'), ALL_DOWN)[0]).toBe('ipv6-localhost')
  const failed = attempt('b.example.net', 'ipv6#[2001:db8::7]')
  expect(causesOf(failed)[0]).toBe('ipv6-route')
  expect(causesOf(failed, attempt('b.example.net', 'ipv4#192.0.2.1'))).not.toContain('ipv6-route')
  expect(causesOf(attempt('[2001:db8::7]', 'ipv6#[2001:db8::7]'))).not.toContain('ipv6-route')
  const python = 'Connect attempt to <BrokerConnection host=b/2001:db8::7 port=9092> returned error 111.'
  expect(causesOf(python)[0]).toBe('ipv6-route')
})

const OF_BROKER = '[2025-03-04 09:00:00,000] ERROR Fatal error during startup (kafka.server.BrokerServer)'
const OWN_NAME = 'java.net.UnknownHostException: node-7: node-7: Name or service not known'

test('a broker that cannot resolve its own name is known, and another program is not', () => {
  expect(causesOf(OF_BROKER, OWN_NAME)).toEqual(['dns'])
  expect(causesOf(OWN_NAME)).toEqual([])
})

test('a line in a record of Kafka’s own class is about Kafka', () => {
  const lookup = 'java.net.UnknownHostException: node-7'
  expect(diagnose(OF_BROKER, lookup).summary).toContain('host name. Check this')
  expect(diagnose(lookup).summary).toContain('If that line is about Kafka')
})

test('the text is read as a log of each client that fits', () => {
  const [match] = diagnose('Heartbeat session expired - marking coordinator dead').matches
  expect(describeReadClients(match)).toBe('kafka-python or aiokafka')
})

test('a call that the admin client fails when its thread exits has not timed out', () => {
  const call = (at) =>
    `Call(callName=listTopics, deadlineMs=1741080060000, tries=1) timed out at ${at} after 1 attempt(s)`
  const idsOf = (text) => diagnose(text).matches.map(({ message }) => message.id)
  expect(idsOf(call('9223372036854775807'))).toEqual(['admin-closed'])
  expect(idsOf(call('1741080060001'))).toEqual(['admin-deadline'])
})
