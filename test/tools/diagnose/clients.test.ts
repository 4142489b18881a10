// The recordings of other clients, and texts like those in public reports, whose expected answers are model-labelled.

import { readFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'
import { expect, test } from 'vitest'
import { runScenario } from '../../../src/analysis/results/runScenario.ts'
import { isOnlyOfLibrdkafka, settingKeys } from '../../../src/base/kafka/settings/form.ts'
import { fromValue } from '../../../src/base/scenario/file.ts'
import { decode, encode } from '../../../src/base/scenario/link/link.ts'
import { diagnosisOf, withRuns } from '../../../src/tools/diagnose/diagnosis.ts'
import { toJson } from '../../../src/tools/diagnose/formats.ts'
import { keywordsIn } from '../../../src/tools/diagnose/log/keywords.ts'
import { clientOf, messages } from '../../../src/tools/diagnose/messages.ts'
import { readLog } from '../../../src/tools/diagnose/readLog.ts'

const bytesOf = (path) => readFileSync(new URL(path, import.meta.url))
const linesOf = (bytes) =>
  String(bytes)
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line))
const recordings = linesOf(gunzipSync(bytesOf('../../golden/other-clients.real.jsonl.gz')))
const answerTo = (text, client) => JSON.parse(toJson(diagnosisOf(readLog(text, client)), ''))
const diagnose = (text, client) =>
  withRuns(diagnosisOf(readLog(text, client)), async (scenario) => runScenario(scenario, { extend: false }))

/** An error of Go's package net names no client. */
const isBare = ({ text }) => /^(?:(?:dial|read) tcp.*|EOF)$/.test(text)
const ofBrokers = /^(connections\.max\.idle\.ms|min\.insync\.replicas|(replica|offsets)\..*)$/

test.each(recordings.filter((each) => !isBare(each)))(
  '$id names its timer, and no setting of another client',
  ({ text, client, timer }) => {
    const answer = answerTo(text)
    expect(answer.matches).not.toEqual([])
    for (const { clients } of answer.matches) expect(clients).toContain(client)
    const named = answer.matches.flatMap(({ settings }) => settings)
    if (timer) expect(named).toContain(timer)
    const mentioned = settingKeys.filter((key) => key.includes('.') && JSON.stringify(answer).includes(` ${key}`))
    const isOwn = (key) =>
      key in clientOf(client).timers || (client === 'librdkafka' && isOnlyOfLibrdkafka(key, 'cluster'))
    expect([...named, ...mentioned].filter((key) => !isOwn(key) && !ofBrokers.test(key))).toEqual([])
  },
)

test('each keyword is found at the start of a line and within one', () => {
  for (const message of messages)
    for (const before of ['', 'é→ '])
      expect(keywordsIn(before + message.keyword).find(({ index }) => index === before.length).candidates).toContain(
        message,
      )
})

/** By recorded cause, where the id differs. */
const causeIds = {
  'bootstrap-closed': ['bootstrap'],
  'wrong-advertised': ['advertised'],
  'unresolvable-bootstrap': ['dns'],
  'unresolvable-advertised': ['dns', 'advertised'],
  'missing-topic': ['no-topic'],
  'tls-client-only': ['tls'],
  'tls-broker-only': ['tls'],
  'connect-dropped': ['firewall'],
  killed: ['broker-down'],
  silent: ['broker-paused', 'firewall'],
  'never-answered': ['broker-paused', 'empty-proxy'],
  'follower-stalled': ['follower'],
  'coordinator-unreachable': ['firewall', 'broker-paused'],
  paused: ['consumer-paused'],
  'slow-handler': ['slow-handler', 'slow-batch'],
}

test('the recorded cause is among the first 3 of the first message in at least 8 of 10 recordings', () => {
  const missed = recordings.filter(
    ({ text, cause }) =>
      !answerTo(text)
        .matches[0]?.causes.slice(0, 3)
        .some(({ id }) => (causeIds[cause] ?? [cause]).includes(id)),
  )
  expect(missed.length).toBeLessThanOrEqual(0.2 * recordings.length)
})

test.each(linesOf(bytesOf('reported.jsonl')))(
  '$id',
  ({ text, settings, values = {}, mention = '', first = '', notFirst = '^$' }) => {
    const { headline, matches } = answerTo(text)
    const named = matches.flatMap((match) => match.settings)
    expect(matches).not.toEqual([])
    expect(settings.filter((names) => !names.split('|').some((name) => named.includes(name)))).toEqual([])
    const texts = matches.flatMap(({ title, meaning, causes }) => [
      title,
      meaning,
      ...causes.map((cause) => cause.text),
    ])
    expect([headline, ...named, ...texts].join('\n')).toMatch(new RegExp(mention, 'i'))
    expect(headline).toMatch(new RegExp(first, 'i'))
    expect(headline).not.toMatch(new RegExp(notFirst, 'i'))
    for (const [names, ms] of Object.entries(values))
      expect(matches.flatMap((match) => names.split('|').map((name) => match.values[name]?.likely))).toContain(ms)
  },
)

test('a text that fits several clients says so, and has a timer once the client is chosen', () => {
  const text = 'read tcp 10.0.0.1:4711->10.0.0.2:9092: i/o timeout'
  expect(answerTo(text)).toMatchObject({
    summary: expect.stringContaining('sarama, kafka-go or franz-go'),
    matches: [{ settings: [] }],
  })
  expect(answerTo(text, 'sarama').matches).toMatchObject([{ clients: ['sarama'], settings: ['Net.ReadTimeout'] }])
  expect(answerTo(text.replace('9092', '5432')).matches).toEqual([])
})

test('a bare timeout of a record says how to learn more', () =>
  expect(answerTo('Local: Message timed out').summary).toMatch(/does not show which cause applies.*debug=broker/))

test('the run for a KafkaJS handler sends no heartbeats, and its link says which client ran', async () => {
  const { matches } = await diagnose('The coordinator is not aware of this member', 'kafkajs')
  const { scenario } = decode(encode(matches[0].causes[0].attempt.scenario))
  expect(scenario.variants).toMatchObject([
    { knobs: { heartbeatThread: false }, config: { group: { 'session.timeout.ms': 30_000 } } },
  ])
  expect(scenario.note).toMatch(/Java client with the timeouts of KafkaJS.*Assumed/)
})

test('a timer that no Java setting acts like has no run', async () => {
  const { matches } = await diagnose('records have timed out before they were able to be produced')
  expect(new Set(matches[0].causes.map(({ attempt }) => attempt))).toEqual(new Set(['not simulated']))
})

test('a cause has 1 run, which has all numbers of the log and ends in its exception', async () => {
  const { matches } = await diagnose(`[Producer clientId=p] Disconnecting from node 2 due to request timeout.
org.apache.kafka.common.errors.TimeoutException: Expiring 17 record(s) for orders-7:45001 ms has passed since batch creation`)
  const [ofError, ofLine] = matches.map(({ causes }) => causes.find(({ id }) => id === 'broker-paused').attempt)
  expect(matches[0].message.id).toBe('expiring')
  expect(ofLine).toBe(ofError)
  expect(Object.values(ofError.scenario.variants[0].config)).toMatchObject([{ 'delivery.timeout.ms': 45_000 }])
  expect(runScenario(ofError.scenario).readings[0].failed.value).toBeGreaterThan(0)
})

const cancelled = (who, api, ms) =>
  `[${who}] Cancelled in-flight ${api} request with correlation id 1 due to node 1 being disconnected (elapsed time since creation: ${ms}ms, elapsed time since send: ${ms}ms, request timeout: ${ms}ms)`

// biome-ignore format: a case is one line.
test.each([
  [`Kafka version: 3.9.2\n${cancelled('NodeToControllerChannelManager id=1 name=heartbeat', 'BROKER_HEARTBEAT', 2000)}`, ['broker.heartbeat.interval.ms'], [], 'controller-paused'],
  [`Kafka version: 3.9.1\n${cancelled('NodeToControllerChannelManager id=1 name=heartbeat', 'BROKER_HEARTBEAT', 4500)}`, ['broker.session.timeout.ms'], [], 'controller-paused'],
  [cancelled('AdminClient clientId=a', 'API_VERSIONS', 3_600_000), ['request.timeout.ms'], [], 'broker-paused'],
  ['Timeout expired after 60000ms while awaiting EndTxn(true)', ['max.block.ms'], [60_000], 'broker-down'],
  ['KafkaJSLockTimeout: Timeout while acquiring lock (1 waiting locks): "updating target topics"', ['requestTimeout'], [], expect.any(String)],
  ['failed to open connection to kafka:9092: i/o timeout', ['Dialer.Timeout'], [], 'firewall'],
  ['Metadata request failed: Local: Message timed out', ['socket.timeout.ms'], [], 'broker-paused'],
  ['Task 0_1 did not make progress within 360214 ms', ['task.timeout.ms'], [300_000], 'broker-down'],
  ['NotEnoughReplicasAfterAppendException: Messages are written', [], [], 'broker-down'],
  ['Kafka version: 2.3.1\nTimed out waiting for a node assignment.', ['request.timeout.ms'], [], 'bootstrap'],
  ['Failed to update metadata after 76 ms.', ['max.block.ms'], [], 'bootstrap'],
  ['Failed to send request after 305000 ms.', ['max.poll.interval.ms', 'request.timeout.ms'], [], 'firewall'],
  ['Streams member m fenced from the group because the member session expired.', ['group.streams.session.timeout.ms'], [], 'consumer-killed'],
  ['SocketTimeoutException: Failed to connect within 30000 ms', ['replica.socket.timeout.ms', 'controller.socket.timeout.ms'], [30_000, 30_000], 'firewall'],
])('%s', (text, settings, values, cause) => {
  const found = answerTo(text).matches.map((match) => [match.settings, Object.values(match.values).map(({ likely }) => likely), match.causes[0].id])
  expect(found).toEqual([[settings, values, cause]])
})

test('a scenario file gives the Java name of a librdkafka setting', () =>
  expect(fromValue({ lab: 'failover', variants: [{ config: { 'message.timeout.ms': 1 } }] }).warnings[0].what).toMatch(
    /librdkafka.*delivery\.timeout\.ms/,
  ))
