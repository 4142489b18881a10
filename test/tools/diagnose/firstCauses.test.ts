// Texts in which a number or a further line changes the first cause. The expected causes are model-labelled.

import { expect, test } from 'vitest'
import { diagnosisOf } from '../../../src/tools/diagnose/diagnosis.ts'
import { readLog } from '../../../src/tools/diagnose/readLog.ts'

const diagnose = (lines: readonly string[]) => diagnosisOf(readLog(lines.join('\n')))

const fenced = (time: string, broker = 2): string =>
  `[2026-05-12 ${time}] INFO [QuorumController id=1] Fencing broker ${broker} at epoch 11 because its session has timed out.`
const NO_LISTENER =
  '14:02:12,020 WARN [Consumer clientId=audit, groupId=audit] 2 partitions have leader brokers without a matching listener, including [entries-1, entries-4]'
const REFUSED_BOOTSTRAP = [
  '14:02:11,410 WARN [Consumer clientId=audit, groupId=audit] Connection to node -2 (b2/192.0.2.12:9092) could not be established. Broker may not be available.',
  '14:02:11,411 WARN [Consumer clientId=audit, groupId=audit] Bootstrap broker b2:9092 (id: -2 rack: null) disconnected',
]
const COMMIT_IN_REBALANCE =
  '%4|1778580250.200|COMMITFAIL|rdkafka#consumer-1| [thrd:main]: Offset commit (auto) failed for 2/2 partition(s) in join-state steady: Broker: Group rebalance in progress'
const sessionEnds = (lastError: string): string =>
  `%4|1778580250.900|SESSTMOUT|rdkafka#consumer-1| [thrd:main]: Consumer group session timed out (in join-state steady) after 10400 ms without a successful response from the group coordinator (broker 2, last error was ${lastError}): revoking assignment and rejoining group`
const kafkajs = (time: string, message: string): string =>
  JSON.stringify({ level: 'ERROR', timestamp: `2026-05-12T${time}Z`, logger: 'kafkajs', message })
const TIMED_OUT = '[Connection] Connection timeout'
const NO_TLS =
  '[Connection] Connection error: Client network socket disconnected before secure TLS connection was established'
const produceTimeout = (time: string, node = 3): string =>
  `[2026-03-04 ${time}] WARN [Producer clientId=meter] Got error produce response with correlation id 911 on topic-partition readings-1, retrying (2147483646 attempts left). Error: REQUEST_TIMED_OUT. Error Message: Disconnected from node ${node} due to timeout`
const progress = (rate: number): string =>
  `${5 * rate} records sent, ${rate}.0 records/sec (0.87 MB/sec), 12.4 ms avg latency, 88.0 ms max latency.`
const SHUTDOWN = [
  'INFO [BrokerLifecycleManager id=5] Beginning controlled shutdown.',
  'ERROR [BrokerServer id=5] Timed out waiting for the controller to approve controlled shutdown',
]
const FENCED_AFTER_STALL = [
  'ERROR [QuorumController id=7] Exceptionally slow controller event writeNoOpRecord(81726354) took 14210 ms.',
  'INFO [QuorumController id=7] handleBrokerFenced: changing 240 partition(s)',
]
const renounces = (time: string): string =>
  `[2026-05-11 ${time},310] WARN [QuorumController id=2] Renouncing the leadership due to a metadata log event. We were the leader at epoch 4410, but in the new epoch 4411, the leader is (none). Reverting to last stable offset 880112.`
const fetchTimeout = (time: string): string =>
  `[2026-05-11 ${time},310] INFO [RaftManager id=3] Become candidate due to fetch timeout`
const EVERY_FEW_SECONDS = ['21:14:02', '21:14:05', '21:14:09']
const NO_FETCHES =
  '[2026-05-11 21:14:01,310] INFO [RaftManager id=2] Did not receive fetch request from the majority of the voters within 3000ms.'
const spring = (message: string, cause = 'java.util.concurrent.TimeoutException: null'): string[] => [
  '2026-03-02T08:41:37.210Z ERROR 7 --- [billing] [           main] o.springframework.kafka.core.KafkaAdmin  : Could not configure topics',
  '',
  `org.springframework.kafka.KafkaException: ${message}`,
  '\tat org.springframework.kafka.core.KafkaAdmin.initialize(KafkaAdmin.java:276)',
  `Caused by: ${cause}`,
]

// biome-ignore format: a case is one line.
test.each([
  ['a broker that is fenced every 2 s', ['10:04:10,710', '10:04:12,712', '10:04:14,714'].map((time) => fenced(time)), 'too-short'],
  ['a broker that is fenced again after 1 min', [fenced('10:04:10,710'), fenced('10:05:10,710')], 'broker-down'],
  ['two brokers that are fenced within 2 s', [fenced('10:04:10,710'), fenced('10:04:12,712', 3)], 'broker-down'],
  ['a broker that is fenced after a slow event of the controller', FENCED_AFTER_STALL, 'controller-paused'],
  ['a leader that is deposed every few seconds', EVERY_FEW_SECONDS.map(renounces), 'voter-cannot-fetch'],
  ['a voter whose fetch timer expires every few seconds', EVERY_FEW_SECONDS.map(fetchTimeout), 'voter-cannot-fetch'],
  ['a leader that is deposed once', [renounces('21:14:02')], 'controller-paused'],
  ['a leader that is deposed every hour', ['19:14:02', '20:14:05', '21:14:09'].map(renounces), 'controller-paused'],
  ['a leader that resigns again and again', [NO_FETCHES, ...EVERY_FEW_SECONDS.map(renounces)], 'no-majority'],
  ['a leader that is deposed in spite of pre-vote', ['INFO Kafka version: 4.0.0', ...EVERY_FEW_SECONDS.map(renounces)], 'controller-paused'],
  ['Spring waits for the existing topics', spring('Timed out waiting to get existing topics'), 'bootstrap'],
  ['Spring waits for new topics', spring('Timed out waiting for create topics results'), 'no-majority'],
  ['Spring waits for new partitions', spring('Timed out waiting for create partitions results'), 'no-majority'],
  ['Spring waits for the ID of the cluster', [spring('')[0], '', 'java.util.concurrent.TimeoutException: null'], 'bootstrap'],
  ['Spring may not create its topics', spring('Failed to create topics', 'org.apache.kafka.common.errors.TopicAuthorizationException: Authorization failed.'), 'no-access'],
  ['Spring asks for too many replicas', spring('Failed to create topics', 'org.apache.kafka.common.errors.InvalidReplicationFactorException: Replication factor: 3 larger than available brokers: 1.'), 'topic-rejected'],
  ['Spring takes a topic for missing', ['java.lang.IllegalStateException: Topic(s) [orders] is/are not present and missingTopicsFatal is true'], 'no-topic'],
  ['Spring Cloud Stream cannot provision a topic', ['org.springframework.cloud.stream.provisioning.ProvisioningException: Provisioning exception encountered for orders', 'Caused by: java.util.concurrent.TimeoutException: null'], 'bootstrap'],
  ['a shutdown that no controller approves', SHUTDOWN, 'no-majority'],
  ['a retry that also times out', [produceTimeout('14:10:30,015'), produceTimeout('14:11:00,230')], 'broker-paused'],
  ['a second timeout after 10 min', [produceTimeout('14:10:30,015'), produceTimeout('14:20:30,230')], 'idle-dropped'],
  ['a second timeout at another node', [produceTimeout('14:10:30,015'), produceTimeout('14:11:00,230', 2)], 'idle-dropped'],
  ['a timeout in a load test', [progress(5002), produceTimeout('14:10:30,015')], 'broker-paused'],
  ['a timeout at one record per second', [progress(1), produceTimeout('14:10:30,015')], 'idle-dropped'],
  ['a leader without a listener', [NO_LISTENER], 'no-leader'],
  ['metadata after a refused bootstrap connection', [...REFUSED_BOOTSTRAP, NO_LISTENER], 'no-leader'],
  ['a session that ends in a rebalance', [sessionEnds('Broker: Group rebalance in progress')], 'rebalance-waits'],
  ['the same after a failed commit', [COMMIT_IN_REBALANCE, sessionEnds('Broker: Group rebalance in progress')], 'rebalance-waits'],
  ['a session that ends at a broker that is no longer the coordinator', [sessionEnds('Broker: Not coordinator')], 'broker-down'],
  ['a session that ends without an error', [sessionEnds('Success')], 'consumer-paused'],
  ['a handshake that ends right after the timeout of KafkaJS', [kafkajs('08:15:03.102', TIMED_OUT), kafkajs('08:15:03.140', NO_TLS)], 'slow-connect'],
  ['the same without times', [TIMED_OUT, NO_TLS], 'slow-connect'],
  ['a handshake that ends long after that timeout', [kafkajs('08:15:03.102', TIMED_OUT), kafkajs('08:19:03.140', NO_TLS)], 'tls'],
])('%s', (_, lines, first) => expect(diagnose(lines).causes[0]?.id).toBe(first))

test.each([
  [
    'rdkafka b:9092/bootstrap: Connect to ipv4#192.0.2.11:9092 failed: Connection timed out (after 127310ms in state CONNECT)',
    'tcp_syn_retries',
  ],
  ['kafkajs Connection error: connect ETIMEDOUT 192.0.2.11:9092', 'tcp_syn_retries'],
  ['[sarama] dial tcp 192.0.2.11:9092: connect: connection timed out', 'tcp_syn_retries'],
  ['kafkajs Connection error: read ETIMEDOUT', 'tcp_retries2'],
])('the timer of the kernel is named for “%s”', (line, sysctl) => {
  const [{ message, timer }] = diagnose([line]).matches
  expect(message.meaning).toContain(sysctl)
  expect(timer.join('')).not.toContain('does not name a timeout setting')
})

test('the evidence for a rebalance has the line of the session', () => {
  const { causes } = diagnose([COMMIT_IN_REBALANCE, sessionEnds('Broker: Group rebalance in progress')])
  expect(causes[0].evidence).toContain('line 2')
})

test.each([
  'Unable to send a heartbeat because the RPC got timed out before it could be sent.',
  '[NodeToControllerChannelManager id=1 name=heartbeat] Disconnecting from node 2 due to request timeout.',
])('the releases that changed the timeout of a heartbeat are named for “%s”', (line) =>
  expect(diagnose([line]).matches[0].message.meaning).toContain('3.9.2 and 4.0.1'),
)
