// sarama 1.62.0, kafka-go 0.4.51 and franz-go 1.22.4. All pass on the errors of Go's package net.

import { defineClient, generic, type Row } from './events.ts'

// biome-ignore format: a row is one line.
const netRows = (dial: readonly string[], read: readonly string[]): Row[] => [
  ['refused', 'connect: connection refused|connect: no route to host|connectex: No connection', [], generic],
  ['unresolved', 'no such host|server misbehaving', [], generic],
  ['connect-timeout', 'i/o timeout', dial, { ...generic, pattern: /dial tcp/ }],
  ['request-timeout', 'i/o timeout', read, generic],
  ['handshake-closed', ' tls: |x509: ', [], { ...generic, pattern: /(?:tls|x509): (?!true|false)[a-z']+ [A-Za-z]/ }],
  ['closed', ': connection reset by peer|: broken pipe| EOF', [], { ...generic, pattern: /by peer|broken pipe|(?:[:,]|unexpected|because|err(?:or)?) EOF/, unless: /ApiVersions|TLS|talk to|broker -1/ }],
]

const sharedMarks = /\b(?:dial|read|write) tcp\b/

// biome-ignore format: a row is one line.
export const sarama = defineClient({
  id: 'sarama',
  name: 'sarama',
  marks: /[Ss]arama|kafka server: |kafka: (?:client has|error while|broker not|Failed to)|\b(?:client\/(?:metadata|brokers|coordinator)|(?:producer|consumer)\/broker\/)/,
  sharedMarks,
  version: /sarama[@ ]v(\d+\.\d+\.\d+)/,
  debug: 'Set sarama.Logger, and paste its lines before the error too.',
  specialCauses: ['late-rejoin'],
  // A broker that does not respond costs several read timeouts, so no Java setting acts like that one.
  timers: {
    'Net.DialTimeout': [30_000, 'socket.connection.setup.timeout.ms'], 'Net.ReadTimeout': [30_000], 'Net.WriteTimeout': [30_000], 'Producer.Timeout': [10_000],
    'Consumer.Group.Session.Timeout': [10_000, 'session.timeout.ms'], 'Consumer.Group.Rebalance.Timeout': [60_000],
  },
}, [
  ['no-bootstrap', 'run out of available brokers'],
  ['handshake-timeout', 'i/o timeout', ['Net.ReadTimeout'], { pattern: /ApiVersionsRe\w+ V/ }],
  ['request-timeout', 'i/o timeout', ['Net.WriteTimeout'], { ...generic, pattern: /write tcp/ }],
  ['handshake-closed', ' EOF', [], { ...generic, pattern: /ApiVersionsRe|talk to|broker -1/ }],
  ...netRows(['Net.DialTimeout'], ['Net.ReadTimeout']),
  ['not-connected', 'kafka: broker not connected'],
  ['leader-timeout', 'Request exceeded the user-specified time limit', ['Producer.Timeout']],
  ['unknown-topic', 'Request was for a topic or partition that does not exist'],
  ['not-enough-replicas', 'fewer in-sync replicas than required', [], generic],
  ['no-leader', 'In the middle of a leadership election|a replica that is not the leader for some partition', [], generic],
  ['no-coordinator', 'client/coordinator coordinator for|topic has not yet been created|is not initialized completely yet', [], { ...generic, unless: /\[15\]| is #/ }],
  ['coordinator-lost', 'that is not coordinated by this broker'],
  ['removed', 'The provided member is not known|The provided generation id is not', ['Consumer.Group.Session.Timeout', 'Consumer.Group.Rebalance.Timeout']],
  ['rebalancing', 'A rebalance for the group is in progress'],
])

const WRITE = 'Writer.WriteTimeout'

// biome-ignore format: a row is one line.
export const kafkaGo = defineClient({
  id: 'kafka-go',
  name: 'kafka-go',
  marks: /(?<!confluent-)kafka-go|kafka\.\(\*|Kafka write errors|kafka reader|error writing messages to|failed to open connection to|\[\d+\] (?:[A-Z][a-z]+ )+[A-Z]\w+: the/,
  sharedMarks,
  version: /segmentio\/kafka-go[@ ]v(\d+\.\d+\.\d+)/,
  debug: 'Set Logger and ErrorLogger of the writer or reader, and paste their lines too.',
  specialCauses: [],
  javaConfig: { 'enable.idempotence': 'false', retries: 9 },
  timers: {
    [WRITE]: [10_000, 'request.timeout.ms'], 'Transport.DialTimeout': [5000], 'Dialer.Timeout': [10_000],
    'ReaderConfig.MaxWait': [10_000], 'ReaderConfig.SessionTimeout': [30_000, 'session.timeout.ms'],
  },
}, [
  ['connect-timeout', 'i/o timeout', ['Dialer.Timeout'], { pattern: /failed to open connection to/, unless: /read tcp/ }],
  ['request-timeout', 'i/o timeout|context deadline exceeded', [WRITE], { pattern: /\)\.Produce|error writing messages/, unless: /dial tcp/ }],
  ['request-timeout', 'i/o timeout', ['ReaderConfig.MaxWait'], { pattern: /kafka reader/, unless: /dial tcp/ }],
  ['call-timeout', 'context deadline exceeded', [], generic],
  ['handshake-closed', 'broker appears to be expecting TLS'],
  ...netRows(['Transport.DialTimeout', 'Dialer.Timeout'], ['Transport.DialTimeout', 'ReaderConfig.MaxWait']),
  ['empty-fetch', 'no messages received from kafka within', ['ReaderConfig.MaxWait']],
  ['leader-timeout', '[7] Request Timed Out', [WRITE], { unless: /no messages received/ }],
  ['unknown-topic', '[3] Unknown Topic Or Partition'],
  ['not-enough-replicas', '] Not Enough Replicas'],
  ['no-leader', '[5] Leader Not Available|[6] Not Leader For Partition'],
  ['no-coordinator', '[15] Group Coordinator Not Available'],
  ['coordinator-lost', '[16] Not Coordinator For Group'],
  ['removed', '[25] Unknown Member ID|[22] Illegal Generation', ['ReaderConfig.SessionTimeout']],
  ['rebalancing', '[27] Rebalance In Progress'],
])

// biome-ignore format: a row is one line.
export const franzGo = defineClient({
  id: 'franz-go',
  name: 'franz-go',
  marks: /franz-go|\bkgo\b|\bseed[_ ]\d|unable to (?:dial|open connection to broker|join group session)|read from broker errored|records have timed out|[A-Z]_[A-Z]+: (?:Th|Messages )/,
  sharedMarks,
  version: /franz-go[@ ]v(\d+\.\d+\.\d+)/,
  debug: 'Pass kgo.WithLogger with LogLevelInfo, and paste its lines before the error too.',
  specialCauses: ['late-rejoin'],
  // Its delivery timeout does not expire while a request has no response, unlike that of the Java client.
  timers: {
    RecordDeliveryTimeout: [undefined], DialTimeout: [10_000, 'socket.connection.setup.timeout.ms'], RequestTimeoutOverhead: [10_000],
    ProduceRequestTimeout: [10_000], SessionTimeout: [45_000, 'session.timeout.ms'], RebalanceTimeout: [60_000],
  },
}, [
  ['record-timeout', 'records have timed out before', ['RecordDeliveryTimeout']],
  ['buffer-full', 'the maximum amount of records are buffered', [], { meaning: 'The producer holds MaxBufferedRecords or MaxBufferedBytes. This record was not written.' }],
  ['handshake-closed', 'appear to be a tls alert|broker closed the connection immediately'],
  ['closed', 'the broker connection has died'],
  ['call-timeout', 'context deadline exceeded', [], generic],
  ...netRows(['DialTimeout'], ['RequestTimeoutOverhead']),
  ['leader-timeout', 'REQUEST_TIMED_OUT: The', ['ProduceRequestTimeout']],
  ['unknown-topic', 'UNKNOWN_TOPIC_OR_PARTITION: This'],
  ['not-enough-replicas', 'fewer in-sync replicas than required', [], generic],
  ['no-leader', 'LEADER_NOT_AVAILABLE: There|NOT_LEADER_FOR_PARTITION: This'],
  ['no-coordinator', 'COORDINATOR_NOT_AVAILABLE: The'],
  ['coordinator-lost', 'NOT_COORDINATOR: This'],
  ['removed', 'UNKNOWN_MEMBER_ID: The|ILLEGAL_GENERATION: Specified', ['SessionTimeout', 'RebalanceTimeout']],
  ['rebalancing', 'REBALANCE_IN_PROGRESS: The'],
])
