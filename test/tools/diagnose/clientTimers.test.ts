// The texts and timers are from each client's source. The expected causes are model-labelled.

import { expect, test } from 'vitest'
import { runScenario } from '../../../src/analysis/results/runScenario.ts'
import { toPlainText } from '../../../src/base/core/text/richText.ts'
import { diagnosisOf, withRuns } from '../../../src/tools/diagnose/diagnosis.ts'
import { readLog } from '../../../src/tools/diagnose/readLog.ts'

const matchesOf = (client, text) => diagnosisOf(readLog(text, client)).matches
const inFlight = (request, ms) => `rdkafka h:9092/1: Timed out ${request}Request in flight (after ${ms}ms, timeout #0)`
const READ = 'read tcp 192.0.2.1:4711->192.0.2.2:9092: i/o timeout'
const DIAL = 'dial tcp 192.0.2.2:9092: i/o timeout'

// biome-ignore format: a case is one line.
test.each([
  ['librdkafka', inFlight('ConsumerGroupHeartbeat', 5012), [], /heartbeat interval that the broker sets/],
  ['librdkafka', inFlight('LeaveGroup', 5003), [], /fixed timeout of 5 s/],
  ['librdkafka', inFlight('Heartbeat', 45_010), ['session.timeout.ms', 'socket.timeout.ms'], /shorter/],
  ['librdkafka', inFlight('SyncGroup', 48_010), ['session.timeout.ms', 'socket.timeout.ms'], /adds 3 s/],
  ['librdkafka', inFlight('JoinGroup', 303_010), ['max.poll.interval.ms'], /adds 3 s/],
  ['librdkafka', inFlight('Fetch', 60_700), ['socket.timeout.ms'], /fetch\.wait\.max\.ms/],
  ['librdkafka', inFlight('ListOffsets', 5100), ['socket.timeout.ms'], /application gave its call/],
  ['librdkafka', inFlight('Metadata', 60_100), ['socket.timeout.ms'], /most likely 60 s/],
  ['librdkafka', 'rdkafka HeartbeatRequest failed: Local: Timed out: actions Retry', ['session.timeout.ms', 'socket.timeout.ms'], /shorter/],
  ['librdkafka', 'Local: Message timed out', ['message.timeout.ms'], /transaction\.timeout\.ms, which is also its maximum/],
  ['librdkafka', 'COMMITFAIL Offset commit (manual) failed for 1/1 partition(s): Broker: Request timed out', [], /offsets\.commit\.timeout\.ms/],
  ['kafkajs', 'Request JoinGroup(key: 11, version: 5) timed out', ['rebalanceTimeout', 'requestTimeout'], /65 s/],
  ['kafkajs', 'Request Fetch(key: 1, version: 11) timed out', ['requestTimeout'], /maxWaitTimeInMs/],
  ['kafkajs', 'Response CreateTopics(key: 19, version: 3) error: The request timed out', [], /timeout of the operation/],
  ['kafka-python', 'kafka.net Connection timed out', ['bootstrap_timeout_ms'], /After the bootstrap.*10 s/],
  ['kafka-python', 'kafka.conn <BrokerConnection node_id=1 <connecting>>: Connection attempt timed out', ['request_timeout_ms'], /30 s/],
  ['kafka-python', '<KafkaConnection node_id=bootstrap-0 (initializing)>: Request timed out after 5944 ms', ['bootstrap_timeout_ms'], /does not show its value for certain/],
  ['kafka-python', '<BrokerConnection node_id=bootstrap-0 <checking_api_versions_recv>> timed out after 1600.0 ms', ['api_version_auto_timeout_ms'], /does not show its value for certain/],
  ['kafka-python', 'kafka.net <KafkaConnection node_id=coordinator-1>: Request timed out after 305000 ms', ['max_poll_interval_ms', 'request_timeout_ms'], /plus 5 s.*does not show its value for certain/],
  ['kafka-python', 'kafka.net <KafkaConnection node_id=coordinator-1>: Request timed out after 65000 ms', ['request_timeout_ms', 'max_poll_interval_ms'], /does not show its value for certain/],
  ['kafka-python', '<BrokerConnection node_id=coordinator-1 <connected>> timed out after 305000 ms', ['request_timeout_ms'], /\(305 s\)/],
  ['kafka-python', 'kafka-python 2.2.15 Heartbeat session expired', ['session_timeout_ms'], /10 s before 3\.0/],
  ['aiokafka', 'UnknownMemberIdError', ['max_poll_interval_ms', 'session_timeout_ms', 'rebalance_timeout_ms'], /follows session_timeout_ms/],
  ['aiokafka', 'Error sending JoinGroupRequest_v5 to node 1 [[Error 7] RequestTimedOutError]', ['request_timeout_ms'], /longer than rebalance_timeout_ms/],
  ['sarama', 'kafka server: The provided member is not known in the current generation', ['Consumer.Group.Session.Timeout', 'Consumer.Group.Rebalance.Timeout'], /Net\.ReadTimeout must be longer/],
  ['kafka-go', DIAL, ['Transport.Dial', 'Transport.DialTimeout'], /by default 3 s.*shorter of these two/],
  ['kafka-go', `Failed to join group g: ${READ}`, ['ReaderConfig.RebalanceTimeout', 'ConsumerGroupConfig.Timeout'], /sum of these two timeouts/],
  ['kafka-go', `Failed to sync group g: ${READ}`, ['ReaderConfig.SessionTimeout', 'ConsumerGroupConfig.Timeout'], /sum of these two timeouts/],
  ['kafka-go', `Failed to fetch offsets for group g: ${READ}`, ['ConsumerGroupConfig.Timeout'], /Reader cannot set/],
  ['franz-go', READ, ['RequestTimeoutOverhead'], /ProduceRequestTimeout.*20 s, 15 s and 70 s/],
  ['franz-go', `join group failed; group: g, err: ${READ}`, ['RebalanceTimeout', 'RequestTimeoutOverhead'], /sum of these two timeouts/],
])('the timer in %s of %s', (client, text, timers, sentence) =>
  expect(matchesOf(client, text).map((match) => [match.timers, toPlainText(match.timer)])).toEqual([[timers, expect.stringMatching(sentence)]]),
)

// biome-ignore format: a case is one line.
test.each([
  ['librdkafka', 'rdkafka h:9092/bootstrap: Disconnected: connection closed by peer (after 0ms in state UP)', 'tls'],
  ['librdkafka', 'rdkafka h:9092/bootstrap: Disconnected: verify that security.protocol is correctly configured, broker might require SASL authentication (after 301ms in state UP)', 'tls'],
  ['librdkafka', 'rdkafka h:9093/bootstrap: Receive failed: Invalid response size 352518912 (0..100000000): increase receive.message.max.bytes (after 2ms in state APIVERSION_QUERY)', 'tls'],
  ['librdkafka', 'localhost:9092/bootstrap: Connect to ipv6#[::1]:9092 failed: Connection refused', 'ipv6-localhost'],
  ['librdkafka', 'localhost:9092/bootstrap: Connect to ipv6#[::1]:9092 failed: Connection refused\nlocalhost:9092/bootstrap: Connect to ipv4#127.0.0.1:9092 failed: Connection refused', 'bootstrap'],
  ['librdkafka', `${inFlight('OffsetCommit', 60_100)}: possibly held back by preceeding blocking JoinGroupRequest with timeout in 241000ms`, 'long-rebalance'],
  ['librdkafka', 'Producer terminating with 1 message (5 bytes) still in queue or transit: use flush()', 'closed-early'],
  ['librdkafka', 'BufferError: Local: Queue full', 'no-poll'],
  ['librdkafka', 'Broker: Specified group generation id is not valid', 'commit-in-rebalance'],
  ['librdkafka', 'FindCoordinator response error: Broker: Group authorization failed', 'no-access'],
  ['librdkafka', 'JoinGroup failed: Broker: Invalid session timeout', 'session-range'],
  ['kafkajs', 'Request JoinGroup(key: 11, version: 5) timed out', 'long-rebalance'],
  ['kafkajs', 'KafkaJSConnectionError: Connection error: connect ECONNREFUSED ::1:9092', 'ipv6-localhost'],
  ['kafkajs', 'There is no leader for this topic-partition as we are in the middle of a leadership election', 'new-topic'],
  ['kafkajs', 'KafkaJSProtocolError: Not authorized to access topics: [Topic authorization failed]', 'no-access'],
  ['kafka-python', 'kafka.net <KafkaConnection node_id=coordinator-1>: Request timed out after 305000 ms', 'long-rebalance'],
  ['kafka-python', 'kafka.errors.InconsistentGroupProtocolError: [Error 23]', 'shared-group'],
  ['sarama', `sarama: ConsumerGroup.Consume returned: ${READ}`, 'long-rebalance'],
  ['sarama', 'kafka server: The coordinator is not available', 'no-coordinator'],
  ['sarama', 'kafka server: The broker is still loading offsets after a leader change', 'broker-down'],
  ['sarama', 'kafka server: The coordinator is still loading offsets and cannot currently process requests', 'broker-down'],
  ['sarama', 'kafka: insufficient data to decode packet, more bytes expected', 'versions'],
  ['sarama', 'consumer/broker/1 abandoned subscription to t/0 because consuming was taking too long', 'slow-reader'],
  ['kafka-go', 'dial tcp: lookup kafka: i/o timeout', 'dns'],
  ['kafka-go', 'fetching message: context deadline exceeded', 'no-records'],
  ['franz-go', 'broker closed the connection immediately after a request was issued, which often happens when SASL is required but not provided: is SASL missing?', 'tls'],
])('the first cause in %s of %s', (client, text, cause) =>
  expect(matchesOf(client, text).map(({ causes }) => causes[0].id)).toEqual([cause]),
)

test.each([
  ['sarama', READ, 'long-rebalance'],
  ['sarama', 'kafka: client has run out of available brokers to talk to: EOF', 'versions'],
  ['aiokafka', 'UnknownMemberIdError', 'late-rejoin'],
  ['kafka-python', 'KafkaTimeoutError: Timeout after waiting for 10 secs.', 'forked'],
])('the first 3 causes in %s of %s have %s', (client, text, cause) =>
  expect(matchesOf(client, text)[0].causes.slice(0, 3)).toContainEqual(expect.objectContaining({ id: cause })),
)

test('a run for kafka-python 2.2 has the session of that version', async () => {
  const { matches } = await withRuns(
    diagnosisOf(readLog('kafka-python 2.2.15 Heartbeat session expired')),
    async (scenario) => runScenario(scenario, { extend: false }),
  )
  const { attempt } = matches[0].causes.find(({ id }) => id === 'consumer-paused')
  expect(attempt.scenario.variants).toMatchObject([{ config: { group: { 'session.timeout.ms': 10_000 } } }])
})
