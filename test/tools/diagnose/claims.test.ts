// An answer says only what holds for the text that it has.

import { expect, test } from 'vitest'
import { runScenario } from '../../../src/analysis/results/runScenario.ts'
import { diagnosisOf, withRuns } from '../../../src/tools/diagnose/diagnosis.ts'
import { toText } from '../../../src/tools/diagnose/formats.ts'
import { readLog } from '../../../src/tools/diagnose/readLog.ts'
import { unwrapped } from '../../support/unwrapped.ts'

const diagnose = (text) => diagnosisOf(readLog(text))
const answerTo = (text) => unwrapped(toText(diagnose(text), ''))
const causesOf = (text) => diagnose(text).matches.map(({ causes }) => causes.map(({ id }) => id))

test.each([
  ['Timed out waiting for a node assignment.', true],
  ['Call(callName=listTopics, deadlineMs=5) timed out at 6 after 1 attempt(s)', true],
  ['Timeout expired while fetching topic metadata', true],
  ['Timed out waiting for a node assignment. Call: listNodes', false],
  ['Kafka version: 3.9.1\nTimed out waiting for a node assignment.', false],
  ['Kafka version: 2.1.0\nTimeout expired while fetching topic metadata', false],
])('for %j, the timer of older releases is named too: %s', (text, isNamed) => {
  expect(answerTo(text)).toContain('The timer is default.api.timeout.ms.')
  expect(answerTo(text).includes('In an older client, the timer is request.timeout.ms')).toBe(isNamed)
})

const READ = 'read tcp 192.0.2.7:41000->192.0.2.1:9092: i/o timeout'

test('a longer session is advised only where the session is a timer of the message', () => {
  const adviceFor = (text) => diagnose(text).matches[0].causes.find(({ id }) => id === 'consumer-paused').longer
  expect(adviceFor(`kafka reader failed: ${READ}`)).toBeUndefined()
  expect(adviceFor('kafka.coordinator Heartbeat session expired')).toContain('A longer session')
})

test('only a request that can be a write may be in the log', () => {
  expect(answerTo(`kafka reader failed: ${READ}`)).not.toMatch(/in the log|may still have written its/)
  expect(answerTo(`sarama failed to produce: ${READ}`)).toContain('the broker may still have written its records')
})

test('a Java setting is named as a cause only if the text shows the Java client', () => {
  expect(answerTo('topic not present in metadata')).toContain('The bootstrap address is wrong')
  expect(answerTo('Topic t not present in metadata after 500 ms.')).toContain('bootstrap.servers is wrong')
})

test('an error of Node.js with the prefix of KafkaJS shows that client', () =>
  expect(diagnose('Connection error: read ECONNRESET').matches[0].writer).toBe('KafkaJS client'))

test('the address of a client is looked for in the full line', () =>
  expect(answerTo('Unexpected Kafka request of type FETCH during SASL handshake.')).toContain('broker’s full line'))

test.each([
  'level=error msg="unable to initialize sasl" broker=2 err=EOF',
  'unable to initialize sasl; broker: 2, err: read tcp 192.0.2.7:41000->192.0.2.1:9092: connection reset by peer',
  '%6|1747037712.404|FAIL|rdkafka#producer-1| [thrd:b:9092/1]: b:9092/1: Disconnected (after 3ms in state AUTH_REQ)',
])('%j is a close during the login', (text) =>
  expect(diagnose(text).matches.map(({ message }) => message.title)).toEqual([
    'A connection ends during its SASL login',
  ]),
)

test.each([
  ['kafka.errors.InvalidReceiveError: Invalid frame length: 4200017', 'large-response'],
  ['kafka.errors.InvalidReceiveError: Invalid frame length: 352518912', 'tls'],
  ['kafka.errors.InvalidReceiveError: Invalid frame length: 1213486160', 'other-service'],
  ['kafka: error decoding packet: message of length 120000000 too large or too small', 'large-response'],
  ['kgo: invalid large response size 120000000 > limit 104857600', 'large-response'],
])('the size in %j speaks for %s', (text, id) => expect(causesOf(text)[0][0]).toBe(id))

const cancelledAfter = (ms) =>
  `Cancelled in-flight PRODUCE request with correlation id 4 due to node 1 being disconnected (elapsed time since creation: ${ms}ms, elapsed time since send: ${ms}ms, request timeout: 30000ms)`
const RETRY = 'Got error produce response on topic-partition t-0. Error: NETWORK_EXCEPTION'

test('a size limit is among the first causes only if the write is cancelled at once', () => {
  expect(causesOf(`${RETRY}\n${cancelledAfter(12)}`)[0].slice(0, 3)).toContain('too-large')
  expect(causesOf(`${RETRY}\n${cancelledAfter(9000)}`)[0].slice(0, 3)).not.toContain('too-large')
})

test('a message without a timer does not get the run of a timeout', async () => {
  const run = async (scenario) => runScenario(scenario, { extend: false })
  const { matches } = await withRuns(diagnose(`${RETRY}\n${cancelledAfter(12)}`), run)
  expect(matches[1].causes.find(({ id }) => id === 'idle-dropped').attempt.sentence).toContain('resets the connection')
})

test('a time of librdkafka keeps its milliseconds', () =>
  expect(diagnose('%3|1747037712.404|ERROR|rdkafka#producer-1| Broker: Not coordinator').matches[0].first).toBe(
    '2025-05-12T08:15:12.404Z',
  ))

test('a word such as Produce does not show who wrote a line', () => {
  const error =
    'org.apache.kafka.common.errors.UnsupportedVersionException: Received request for api with key 0 (Produce)'
  expect(diagnose(error).matches[0].writer).toBe('Java client or server, probably a producer')
  expect(diagnose(`[Producer clientId=a] ${error}`).matches[0].writer).toBe('Java producer')
})

test.each([
  [
    'UnsupportedVersionException: Unable to register because the broker does not support finalized version 9',
    ['feature-level'],
  ],
  [
    'java.lang.RuntimeException: Invalid cluster.id in: /d/meta.properties. Expected a, but read b',
    ['other-cluster-data', 'other-cluster'],
  ],
])('a server that cannot join with %j has the causes %j', (text, causes) => {
  expect(causesOf(text)).toEqual([causes])
  expect(answerTo(text)).not.toContain('protocol version')
})

test('source code that compares an error is no occurrence of it', () =>
  expect(causesOf('\t\tif e.Code() == kafka.ErrAllBrokersDown {')).toEqual([]))

test('kafka-python closes its own idle connection', () =>
  expect(causesOf('Closing idle connection 2, last active 540003 ms ago')).toEqual([['idle-closed']]))
