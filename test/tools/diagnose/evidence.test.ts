import { expect, test } from 'vitest'
import { causeLines } from '../../../src/tools/diagnose/causeLines.ts'
import { causes } from '../../../src/tools/diagnose/causes.ts'
import { diagnosisOf } from '../../../src/tools/diagnose/diagnosis.ts'
import { toText } from '../../../src/tools/diagnose/formats.ts'
import { keywordsIn } from '../../../src/tools/diagnose/log/keywords.ts'
import { messages } from '../../../src/tools/diagnose/messages.ts'
import { readLog } from '../../../src/tools/diagnose/readLog.ts'

const diagnose = (...lines) => diagnosisOf(readLog(lines.map((line) => `12:00:00 ${line}`).join('\n')))
const causesOf = (...lines) => diagnose(...lines).matches[0].causes.map(({ id }) => id)

const NO_NODE = 'TimeoutException: Timed out waiting for a node assignment. Call: listTopics'
const NO_METADATA = 'TimeoutException: Topic t not present in metadata after 60000 ms.'
const EXPIRING = 'TimeoutException: Expiring 6 record(s) for t-2:120000 ms has passed since batch creation'
const POLL = 'consumer poll timeout has expired'
const BROKER_TLS = '[SocketServer nodeId=1] Failed authentication with /192.0.2.17 (SSL handshake failed)'
const NOT_LEADER = 'org.apache.kafka.common.errors.NotLeaderOrFollowerException: For requests intended only'
const FILLER = Array(30).fill('INFO working')

// biome-ignore format: a case is one line.
test.each([
  [NO_NODE, BROKER_TLS, 'tls'],
  [NO_NODE, 'InvalidReceiveException: Invalid receive (size = 369295617 larger than 104857600)', 'tls'],
  [NO_NODE, 'java.net.UnknownHostException: kafka', 'dns'],
  [NO_NODE, 'ValidatorException: PKIX path building failed', 'credentials'],
  [NO_METADATA, 'Principal = User:a is Denied operation = DESCRIBE from host = 192.0.2.1', 'no-access'],
  [NO_NODE, 'Failed authentication with /192.0.2.1 (Unexpected Kafka request of type METADATA during SASL handshake.)', 'client-without-sasl'],
  [NO_METADATA, 'topic t: UNKNOWN_TOPIC_OR_PARTITION', 'no-topic'],
  [NO_METADATA, '[Producer clientId=p] Cluster ID: abc', 'no-topic'],
  [EXPIRING, 'The size of the current ISR Set(1) is insufficient to satisfy the min.isr requirement of 2 for partition t-2', 'min-isr'],
  [EXPIRING, 'Invalid receive (size = 120000000 larger than 104857600)', 'too-large'],
  [EXPIRING, NOT_LEADER, 'broker-down'],
  ['librdkafka: Local: Message timed out', 'java.io.IOException: No space left on device', 'disk'],
])('“%s” with “%s” far from it starts with %s', (error, line, id) => {
  expect(causesOf(error)[0]).not.toBe(id)
  expect([causesOf(error, ...FILLER, line)[0], causesOf(line, ...FILLER, error)[0]]).toEqual([id, id])
})

test('the evidence has the number of its line', () =>
  expect(diagnose(NO_NODE, ...FILLER, BROKER_TLS).summary).toMatch(/^Line 32 shows a failed TLS handshake/))

test('a named cause is not added to a message that it cannot give, and the summary has it', () => {
  const lines = [POLL, 'java.net.UnknownHostException: kafka']
  expect(causesOf(...lines)).not.toContain('dns')
  expect(diagnose(...lines).summary).toContain('Line 2 shows a failed lookup')
})

test('a line about another system names no cause', () =>
  expect(causesOf(NO_NODE, 'jdbc: java.net.UnknownHostException: db')).toEqual(causesOf(NO_NODE)))

test('a broker’s line about some client does not outweigh a client that has worked', () =>
  expect(causesOf(EXPIRING, NOT_LEADER, BROKER_TLS)[0]).toBe('broker-down'))

test('a client that works does not speak for another that fails in its bootstrap', () =>
  expect(causesOf('Successfully joined group', 'Bootstrap broker b:9092 (id: -1 rack: null) disconnected')[0]).toBe(
    'tls',
  ))

test('each keyword of a line about a cause is found', () => {
  for (const [row, { keywords }] of causeLines.entries())
    for (const keyword of keywords.split('|')) expect(keywordsIn(keyword)[0].rows, keyword).toContain(row)
})

test('the answer says that it cannot tell only if nothing has changed the order, and asks for particular lines', () => {
  expect(diagnose(NO_NODE).summary).toMatch(
    /alone does not show which cause.*node ID and address.*SSL handshake failed/,
  )
  expect(diagnose(NO_NODE).summary).not.toContain('does not recognize')
  expect(diagnose(NO_NODE, 'INFO working').summary).toContain('does not recognize')
  expect(diagnose(NO_NODE, 'Cluster ID: abc').summary).not.toContain('not show which cause')
  expect(diagnose('timed out while waiting for producer to flush outstanding 1 messages').summary).not.toContain(
    'not show which cause',
  )
})

test('a note appears only where it applies', () => {
  const textOf = (...lines) => toText(diagnose(...lines), '').replace(/\s+/g, ' ')
  expect(textOf(NO_NODE)).toMatch(/never worked.*In the commands/)
  expect(textOf(NO_NODE, BROKER_TLS)).not.toContain('never worked')
  expect(textOf(POLL)).not.toMatch(/In the commands|NetworkClient/)
})

test('no Java message and no cause is called normal or harmless', () => {
  const texts = messages.filter(({ client }) => client === 'java').map(({ meaning }) => meaning)
  const all = [...texts, ...Object.values(causes).map(({ text }) => text)]
  expect(all.filter((text) => /\b(?:normal|harmless)\b/.test(text))).toEqual([])
})

const cancelled = (who, api, node, ms, timeout) =>
  `[${who} clientId=c] Cancelled in-flight ${api} request with correlation id 1 due to node ${node} being disconnected (elapsed time since creation: ${ms}ms, elapsed time since send: ${ms}ms, request timeout: ${timeout}ms)`

// biome-ignore format: a case is one line.
test.each([
  ['Offset commit failed on partition t-0 at offset 5: The coordinator is not available.', ['offsets.commit.timeout.ms'], 'follower'],
  [`[Worker clientId=w, groupId=g] ${POLL}`, ['rebalance.timeout.ms'], 'slow-connector'],
  ['worker poll timeout has expired.', ['rebalance.timeout.ms'], 'slow-connector'],
  [cancelled('Worker', 'JOIN_GROUP', 2147483646, 65001, 65000), ['rebalance.timeout.ms', 'request.timeout.ms'], 'slow-connector'],
  [cancelled('Consumer', 'CONSUMER_GROUP_HEARTBEAT', 2147483646, 30001, 30000), ['request.timeout.ms'], 'firewall'],
  [cancelled('Producer', 'METADATA', -1, 300, 30000), [], 'tls'],
  ['[Consumer clientId=c] Disconnecting from node 2147483646 due to request timeout.', ['request.timeout.ms', 'max.poll.interval.ms'], 'broker-paused'],
  ['[Producer clientId=p] Node -1 disconnected.', ['connections.max.idle.ms'], 'idle-closed'],
  ['Member m fenced from the group because it failed to transition from epoch 5 within 300000ms.', ['max.poll.interval.ms'], 'slow-batch'],
  ['Failed to resolve bootstrap servers after 120000ms.', ['bootstrap.resolve.timeout.ms'], 'dns'],
  ['Failed to send request after 65000 ms.', ['max.poll.interval.ms', 'request.timeout.ms'], 'firewall'],
  ['[Consumer clientId=c] Failing OffsetCommit request since the consumer is not part of an active group', ['max.poll.interval.ms', 'session.timeout.ms'], 'members-change'],
  ['timed out while waiting for producer to flush outstanding 1 messages', ['offset.flush.timeout.ms'], 'idle-dropped'],
  ['TimeoutException: The AdminClient thread has exited. Call: listNodes', [], 'closed-early'],
  ['{"error_code":500,"message":"Request timed out"}', [], 'slow-connector'],
])('“%s” has the timers %j, and %s among its first causes', (text, settings, id) => {
  expect(diagnose(text).matches.map(({ timers }) => timers)).toEqual([settings])
  expect(causesOf(text).slice(0, 3)).toContain(id)
})

test('a disconnect before a cancelled request is no timeout', () =>
  expect(
    causesOf('[Consumer clientId=c] Node 1 disconnected.', cancelled('Consumer', 'FETCH', 1, 200, 30_000))[0],
  ).toBe('broker-down'))

test('a request that the client cancels itself does not blame the other side', () => {
  const { matches } = diagnose(
    'Client requested disconnect from node 7',
    cancelled('Consumer', 'HEARTBEAT', 7, 200, 30_000),
  )
  expect(matches.map(({ message }) => message.id)).toEqual(['client-disconnect'])
})

test.each([
  [-1, 'bootstrap'],
  [1, 'advertised'],
])('a setup timeout at node %i can come from the %s address', (node, id) => {
  const line = `Disconnecting from node ${node} due to socket connection setup timeout. The timeout value is 9000 ms.`
  expect(causesOf(line).filter((each) => ['bootstrap', 'advertised'].includes(each))).toEqual([id])
})
