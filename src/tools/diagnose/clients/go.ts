// sarama 1.62.0, kafka-go 0.4.51 and franz-go 1.22.4. All pass on the errors of Go's package net.

import { timedOut } from '../proven/sentences.ts'
import { brokerTimeoutRows, defineClient, duringLogin, generic, type MessageRow, mayBeJoin, ofKernel } from './rows.ts'

const TIMEOUT = 'i/o timeout'
const DEADLINE = 'context deadline exceeded'
const IN_HANDSHAKE = /ApiVersions|TLS|SASL|talk to|broker -1|initialize sasl|request api versions/
const ofDial = { ...generic, pattern: /dial tcp/, unless: /lookup / }
/** Closing a TLS connection has a fixed limit of its own (crypto/tls, Conn.closeNotify). */
const ofRead = { ...generic, unless: /dial tcp|closeNotify/ }

// biome-ignore format: a row is one line.
const netRows: readonly MessageRow[] = [
  ['refused', 'connect: connection refused|getsockopt: connection refused|connect: no route to host|connect: network is unreachable|connectex: No connection', [], generic],
  ['unresolved', 'no such host|server misbehaving|Temporary failure in name resolution', [], { ...generic, pattern: /lookup |no such host|misbehaving/ }],
  ['unresolved', TIMEOUT, [], { ...generic, pattern: /dial tcp: lookup /, meaning: 'The DNS server did not respond in time.', timerNote: 'The timer is the DNS resolver’s timeout, or the timeout of the connection attempt.' }],
  ['connect-timeout', 'connect: connection timed out|connect: operation timed out', [], { ...generic, ...ofKernel }],
  ['connection-lost', 'read: connection timed out|write: connection timed out', [], generic],
  ['handshake-closed', ' tls: |x509: ', [], { ...generic, pattern: /(?:tls|x509): (?!true|false)[a-z']+ [A-Za-z]/ }],
  ['closed', ': broken pipe', [], { ...generic, unless: IN_HANDSHAKE, causes: ['idle-closed', 'broker-down', 'idle-dropped', 'tls'] }],
  ['closed', ': connection reset by peer| EOF', [], { ...generic, pattern: /by peer|(?:[:,]|unexpected|because|err(?:or)?) EOF\b/, unless: new RegExp(`${IN_HANDSHAKE.source}|size of nullable bytes`) }],
]

const sharedMarks = /\b(?:dial|read|write) tcp\b/

const READ = 'Net.ReadTimeout'
const JOIN_IN_SARAMA = `A rebalance can take Consumer.Group.Rebalance.Timeout, by default 60 s, so ${READ} must be longer than that.`

// Broker.readFull gives each read Net.ReadTimeout, whatever the request.
// biome-ignore format: a row is one line.
export const sarama = defineClient({
  id: 'sarama',
  name: 'sarama',
  marks: /[Ss]arama|kafka server: |kafka: (?:client has|error while|broker not|Failed to|insufficient data|error decoding)|\b(?:client\/(?:metadata|brokers|coordinator)|(?:producer|consumer)\/broker\/)/,
  sharedMarks,
  version: /sarama[@ ]v(\d+\.\d+\.\d+)/,
  debug: 'Set sarama.Logger, and paste its lines before the error too.',
  specialCauses: ['late-rejoin'],
  // A broker that does not respond costs several read timeouts, so no Java setting acts like that one.
  timers: {
    'Net.DialTimeout': [30_000, 'socket.connection.setup.timeout.ms'], [READ]: [30_000], 'Net.WriteTimeout': [30_000], 'Producer.Timeout': [10_000],
    'Consumer.Group.Session.Timeout': [10_000, 'session.timeout.ms'], 'Consumer.Group.Rebalance.Timeout': [60_000], 'Consumer.MaxProcessingTime': [100],
  },
  byEvent: {
    'request-timeout': { proves: timedOut('A request timed out', { textBeforeTimer: 'A request timed out at' }) },
  },
}, [
  ['no-bootstrap', 'run out of available brokers', [], { pattern: /EOF|reset by peer/, causes: ['tls', 'versions', 'credentials', 'empty-proxy', 'other-service', 'broker-down'] }],
  ['no-bootstrap', 'run out of available brokers', [], { causes: ['bootstrap', 'tls', 'versions', 'dns', 'firewall', 'credentials', 'broker-paused', 'empty-proxy', 'broker-down'] }],
  ['connect-timeout', TIMEOUT, ['Net.DialTimeout'], ofDial],
  ['handshake-timeout', TIMEOUT, [READ], { ...ofRead, pattern: /ApiVersionsRe\w+ V|SASL/ }],
  ['request-timeout', TIMEOUT, ['Net.WriteTimeout'], { ...ofRead, pattern: /write tcp/, meaning: 'The request could not be written to the connection in time, or only in part.' }],
  ['request-timeout', TIMEOUT, [READ], { ...ofRead, pattern: /talk to/, causes: ['broker-paused', 'tls', 'idle-dropped', 'empty-proxy', 'firewall'] }],
  ['request-timeout', TIMEOUT, [READ], { ...ofRead, pattern: /[Pp]roduce|batch|metadata/ }],
  ['request-timeout', TIMEOUT, [READ], { ...ofRead, pattern: /error while consuming|consumer\/broker/, causes: ['broker-paused', 'firewall', 'fetch-deadline', 'long-rebalance', 'idle-dropped'] }],
  ['request-timeout', TIMEOUT, [READ], { ...ofRead, pattern: /[Cc]onsume/, causes: ['long-rebalance', 'broker-paused', 'idle-dropped', 'firewall'], timerNote: JOIN_IN_SARAMA }],
  ['request-timeout', TIMEOUT, [READ], { ...ofRead, ...mayBeJoin }],
  ['handshake-closed', ' EOF', [], { ...generic, pattern: /ApiVersionsRe|SASL|talk to|broker -1/, causes: ['tls', 'versions', 'broker-down', 'empty-proxy', 'credentials', 'other-service'] }],
  ['closed', ' EOF', [], { ...generic, pattern: /(?:[:,]|because) EOF\b/, causes: ['broker-down', 'versions', 'idle-closed', 'tls', 'idle-dropped'] }],
  ...netRows,
  ['bad-response', 'insufficient data to decode packet|kafka: error decoding packet', [], { causes: ['versions', 'tls', 'other-service'] }],
  ['unsupported-version', 'kafka server: The version of API is not supported'],
  ['not-connected', 'kafka: broker not connected', [], { causes: ['broker-down', 'idle-closed', 'advertised', 'tls', 'firewall', 'dns', 'broker-paused', 'idle-dropped'] }],
  ['throttled', 'Response throttled |waiting for throttle timer', [], { pattern: /broker\/-?\d/ }],
  ['client-closed', 'tried to use a client that was closed|tried to use a consumer group that was closed'],
  ['not-connected', 'circuit breaker is open', [], { ...generic, title: 'The circuit breaker of the producer is open', meaning: 'After the producer has failed three times to find a partition or its leader, it rejects records for 10 s. In the full log, the errors before this message give the reason.', causes: ['broker-down', 'no-topic', 'advertised', 'no-leader', 'no-access'] }],
  ['fetch-paused', 'because consuming was taking too long', ['Consumer.MaxProcessingTime']],
  ...brokerTimeoutRows('Request exceeded the user-specified time limit', 'Producer.Timeout'),
  ['unknown-topic', 'Request was for a topic or partition that does not exist'],
  ['not-enough-replicas', 'fewer in-sync replicas than required', [], generic],
  ['no-leader', 'In the middle of a leadership election', [], generic],
  ['not-leader', 'a replica that is not the leader for some partition'],
  ['topic-denied', 'The client is not authorized to access this topic'],
  ['group-denied', 'The client is not authorized to access this group'],
  ['no-coordinator', 'kafka server: The coordinator is not available'],
  ['coordinator-loading', 'is still loading offsets', [], { pattern: /The (?:broker|coordinator) is still/ }],
  ['no-coordinator', 'client/coordinator coordinator for|topic has not yet been created|is not initialized completely yet', [], { ...generic, unless: /\[15\]| is #/ }],
  ['coordinator-lost', 'that is not coordinated by this broker'],
  ['removed', 'The provided member is not known|The provided generation id is not', ['Consumer.Group.Session.Timeout', 'Consumer.Group.Rebalance.Timeout'], { timerNote: JOIN_IN_SARAMA }],
  ['session-rejected', 'The provided session timeout is outside'],
  ['mixed-group', 'group protocol type is incompatible with the other'],
  ['rebalancing', 'A rebalance for the group is in progress'],
])

const WRITE = 'Writer.WriteTimeout'
const GROUP = 'ConsumerGroupConfig.Timeout'
const MAX_WAIT = 'ReaderConfig.MaxWait'
const NOT_IN_READER = `A Reader cannot set ${GROUP}.`

// The deadlines are in transport.go (defaultDialer), reader.go (reader.read) and consumergroup.go (timeoutCoordinator).
// biome-ignore format: a row is one line.
export const kafkaGo = defineClient({
  id: 'kafka-go',
  name: 'kafka-go',
  marks: /(?<!confluent-)kafka-go|kafka\.\(\*|\b(?:Write|Commit)Messages\b|Kafka write errors|kafka reader|Failed to (?:join|sync) group \S+ (?:read|write) tcp|error writing messages to|failed to open connection to|\[\d+\] (?:[A-Z][a-z]+ )+[A-Z]\w+: the/,
  sharedMarks,
  version: /segmentio\/kafka-go[@ ]v(\d+\.\d+\.\d+)/,
  debug: 'Set Logger and ErrorLogger of the writer or reader, and paste their lines too.',
  specialCauses: [],
  javaConfig: { 'enable.idempotence': 'false', retries: 9 },
  timers: {
    [WRITE]: [10_000, 'request.timeout.ms'], 'Transport.Dial': [3000], 'Transport.DialTimeout': [5000], 'Dialer.Timeout': [10_000],
    [MAX_WAIT]: [10_000], 'ReaderConfig.ReadBatchTimeout': [10_000], [GROUP]: [5000], 'ReaderConfig.RebalanceTimeout': [30_000], 'ReaderConfig.SessionTimeout': [30_000, 'session.timeout.ms'],
  },
  byEvent: {
    // checkTimeoutErr gives the broker's error code for the client's own deadline. A read at the high watermark gives it too.
    'leader-timeout': { proves: timedOut('A request timed out, or a read found no more records') },
    'request-timeout': { proves: timedOut('A request timed out') },
  },
}, [
  ['connect-timeout', TIMEOUT, ['Dialer.Timeout'], { pattern: /failed to open connection to/, unless: /read tcp|lookup / }],
  ['connect-timeout', TIMEOUT, ['Transport.Dial', 'Transport.DialTimeout'], { ...ofDial, timerNote: 'The shorter of these two timeouts applies, so a longer limit needs a Dial function with its own timeout. A writer from NewWriter uses Dialer.Timeout instead of Transport.Dial.' }],
  ['request-timeout', `${TIMEOUT}|${DEADLINE}`, [WRITE], { pattern: /\)\.Produce|error writing messages/, unless: /dial tcp/ }],
  ['join-timeout', TIMEOUT, ['ReaderConfig.RebalanceTimeout', GROUP], { ...ofRead, pattern: /Failed to join group/, timerNote: `The limit is the sum of these two timeouts. ${NOT_IN_READER}` }],
  ['join-timeout', TIMEOUT, ['ReaderConfig.SessionTimeout', GROUP], { ...ofRead, pattern: /Failed to sync group/, timerNote: `The limit is the sum of these two timeouts. ${NOT_IN_READER}` }],
  ['request-timeout', TIMEOUT, [GROUP], { ...ofRead, pattern: /coordinator|fetch offsets for group|leave group|[Cc]ommit|[Hh]eartbeat/, timerNote: NOT_IN_READER }],
  ['request-timeout', TIMEOUT, [], { ...ofRead, pattern: /initializing the kafka reader/, timerNote: 'The timer is Dialer.Timeout, or a fixed 10 s for the offsets of the partition.' }],
  ['request-timeout', TIMEOUT, [MAX_WAIT, 'ReaderConfig.ReadBatchTimeout'], { ...ofRead, pattern: /kafka reader/, causes: ['fetch-deadline', 'broker-paused', 'consumer-paused', 'firewall'] }],
  ['request-timeout', TIMEOUT, [MAX_WAIT, WRITE, GROUP, 'Transport.DialTimeout'], { ...ofRead, ...mayBeJoin, timerNote: 'In that order, these timers apply to a fetch, a write, a request of the group and a handshake. A Conn has the deadline that the application sets.' }],
  ['coordinator-unreachable', 'Unable to establish connection to consumer group coordinator'],
  ['closed', 'use of closed network connection', [], { ...generic, meaning: 'The client had already closed the connection, after an earlier error or because the application asked it to.', causes: ['broker-down', 'used-after-close', 'members-change', 'idle-closed'] }],
  ['poll-deadline', DEADLINE, [], { pattern: /fetching message: / }],
  ['call-timeout', DEADLINE, [], generic],
  ['handshake-closed', 'broker appears to be expecting TLS|could not successfully authenticate to'],
  ['unsupported-version', '[35] Unsupported Version|no matching versions were found between'],
  ['closed', ' EOF', [], { ...generic, pattern: /[Uu]nexpected EOF/, unless: /TLS|SASL|size of nullable bytes/, causes: ['tls', 'broker-down', 'idle-closed', 'versions'] }],
  ...netRows,
  ['empty-fetch', 'no messages received from kafka within', [MAX_WAIT]],
  ['leader-timeout', '[7] Request Timed Out', [WRITE], { unless: /no messages received|[Pp]roduce|[Ww]rit|[Cc]ommit|[Cc]reat|[Dd]elet/, causes: ['no-records', 'follower', 'broker-down', 'broker-paused'], timerNote: 'This timer applies to a Writer. A read also returns this error if it reaches its deadline without records.' }],
  ...brokerTimeoutRows('[7] Request Timed Out', WRITE, { unless: /no messages received/ }),
  ['unknown-topic', '[3] Unknown Topic Or Partition'],
  ['not-enough-replicas', '] Not Enough Replicas'],
  ['no-leader', '[5] Leader Not Available'],
  ['not-leader', '[6] Not Leader For Partition'],
  ['topic-denied', '[29] Topic Authorization Failed'],
  ['group-denied', '[30] Group Authorization Failed'],
  ['coordinator-loading', '[14] Group Load In Progress'],
  ['no-coordinator', '[15] Group Coordinator Not Available'],
  ['coordinator-lost', '[16] Not Coordinator For Group'],
  ['removed', '[25] Unknown Member ID|[22] Illegal Generation', ['ReaderConfig.SessionTimeout', 'ReaderConfig.RebalanceTimeout'], { causes: ['commit-in-rebalance', 'consumer-paused', 'broker-down'] }],
  ['session-rejected', '[26] Invalid Session Timeout'],
  ['mixed-group', '[23] Inconsistent Group Protocol'],
  ['rebalancing', '[27] Rebalance In Progress'],
])

const ENDED = /\bEOF\b|reset by peer|broken pipe/
const OVERHEAD = 'RequestTimeoutOverhead'

// connTimeouter.timeouts adds the overhead to the time that a request allows the broker.
// biome-ignore format: a row is one line.
export const franzGo = defineClient({
  id: 'franz-go',
  name: 'franz-go',
  marks: /franz-go|\bkgo\b|\bseed[_ ]\d|unable to (?:dial|initialize sasl|request api versions|open connection to broker|join group session)|(?:join|sync) group failed|read from broker errored|records have timed out|[A-Z]_[A-Z]+: (?:Th|Messages )/,
  sharedMarks,
  version: /franz-go[@ ]v(\d+\.\d+\.\d+)/,
  debug: 'Pass kgo.WithLogger with LogLevelInfo, and paste its lines before the error too.',
  specialCauses: ['late-rejoin'],
  // Its delivery timeout does not expire while a request has no response, unlike that of the Java client.
  timers: {
    RecordDeliveryTimeout: [undefined], DialTimeout: [10_000, 'socket.connection.setup.timeout.ms'], [OVERHEAD]: [10_000],
    ProduceRequestTimeout: [10_000], SessionTimeout: [45_000, 'session.timeout.ms'], RebalanceTimeout: [60_000],
  },
  byEvent: {
    'request-timeout': { proves: timedOut('A request timed out') },
  },
}, [
  ['record-timeout', 'records have timed out before', ['RecordDeliveryTimeout']],
  ['buffer-full', 'the maximum amount of records are buffered', [], { meaning: 'The producer’s buffer has reached MaxBufferedRecords or MaxBufferedBytes. This record was not written.' }],
  ['new-closed', 'closed the connection immediately after a request|after 0 successful responses'],
  ['handshake-closed', 'appear to be a tls alert|broker closed the connection immediately', [], { unless: /after a request/ }],
  ['handshake-closed', 'unable to initialize sasl', [], { ...duringLogin, pattern: ENDED }],
  ['handshake-closed', 'unable to request api versions', [], { pattern: ENDED }],
  ['bad-response', 'invalid large response size', [], { unless: /tls alert/ }],
  ['unsupported-version', 'broker is too old; the broker|UNSUPPORTED_VERSION: The'],
  ['closed', 'the broker connection has died'],
  ['throttled', 'broker is throttling us in response'],
  ['call-timeout', DEADLINE, [], generic],
  ['connect-timeout', TIMEOUT, ['DialTimeout'], ofDial],
  ['join-timeout', TIMEOUT, ['RebalanceTimeout', OVERHEAD], { ...ofRead, pattern: /join group failed|JoinGroup/, timerNote: 'The limit is the sum of these two timeouts.' }],
  ['join-timeout', TIMEOUT, ['RebalanceTimeout'], { ...ofRead, pattern: /sync group failed|SyncGroup/ }],
  ['request-timeout', TIMEOUT, [OVERHEAD], { ...ofRead, pattern: /write tcp|api versions|[Hh]eartbeat|Metadata/ }],
  ['request-timeout', TIMEOUT, [OVERHEAD], { ...ofRead, timerNote: 'To this timeout, the client adds ProduceRequestTimeout for a Produce request, FetchMaxWait for a Fetch, and RebalanceTimeout for a JoinGroup. By default, the total limits are 20 s, 15 s and 70 s.' }],
  ...netRows,
  ...brokerTimeoutRows('REQUEST_TIMED_OUT: The', 'ProduceRequestTimeout'),
  ['unknown-topic', 'UNKNOWN_TOPIC_OR_PARTITION: This'],
  ['not-enough-replicas', 'fewer in-sync replicas than required', [], generic],
  ['no-leader', 'LEADER_NOT_AVAILABLE: There'],
  ['not-leader', 'NOT_LEADER_FOR_PARTITION: This'],
  ['topic-denied', 'TOPIC_AUTHORIZATION_FAILED: Not'],
  ['group-denied', 'GROUP_AUTHORIZATION_FAILED: Not'],
  ['coordinator-loading', 'COORDINATOR_LOAD_IN_PROGRESS: The'],
  ['no-coordinator', 'COORDINATOR_NOT_AVAILABLE: The'],
  ['coordinator-lost', 'NOT_COORDINATOR: This'],
  ['removed', 'UNKNOWN_MEMBER_ID: The|ILLEGAL_GENERATION: Specified|FENCED_MEMBER_EPOCH: The', ['SessionTimeout', 'RebalanceTimeout']],
  ['session-rejected', 'INVALID_SESSION_TIMEOUT: The'],
  ['mixed-group', 'INCONSISTENT_GROUP_PROTOCOL: The'],
  ['instance-fenced', 'FENCED_INSTANCE_ID: The'],
  ['rebalancing', 'REBALANCE_IN_PROGRESS: The'],
])
