// kafka-python 2.0.2, 2.2.15 and 3.0.13, and aiokafka 0.15.0, which began with the errors of kafka-python.
//
// In 2.x (BrokerConnection) and in aiokafka (AIOKafkaConnection.send), request_timeout_ms limits a connection attempt and
// each request, also a JoinGroup. Only the check of the versions in 2.x has its own timer. In 3.0 (KafkaConnection), a new
// connection has one deadline for all its steps (net/manager.py, get_connection), and a JoinGroup has the poll interval
// plus 5 s if that is longer (coordinator/base.py).

import { late, timedOut, untimed } from '../proven/sentences.ts'
import type { ImpliedValues } from '../types.ts'
import { exactly, noticedLate } from '../values.ts'
import { defineClient, generic, type MessageRow, mayBeJoin, ofIpv6, ofKernel } from './rows.ts'

const REQUEST = 'request_timeout_ms'
const DELIVERY = 'delivery_timeout_ms'
const MAX_BLOCK = 'max_block_ms'
const BOOTSTRAP = 'bootstrap_timeout_ms'
const API_VERSION = 'api_version_auto_timeout_ms'
const SESSION = 'session_timeout_ms'
const POLL = 'max_poll_interval_ms'
const REBALANCE = 'rebalance_timeout_ms'

const OF_COMMIT = [
  'slow-handler',
  'slow-batch',
  'commit-in-rebalance',
  'consumer-paused',
  'late-rejoin',
  'broker-down',
] as const
const BOTH_GIVE_7 = 'No response arrived in time, or the leader gave up waiting for a follower. Both give error 7.'

const statedTimeout = { limit: /timed out after (\d+)(?:\.\d+)? ms/ }

// biome-ignore format: a row is one line.
const sharedRows = (membership: readonly string[]): MessageRow[] => [
  ['removed', 'CommitFailedError', membership, { causes: OF_COMMIT }],
  ['removed', 'UnknownMemberIdError|IllegalGenerationError|local member_id was not recognized|group membership out of date', membership],
  ['removed', 'cannot be completed since the group has already', membership, { ...generic, causes: OF_COMMIT, unless: /CommitFailedException|max\.poll/ }],
  ['rebalancing', 'RebalanceInProgressError', [], { pattern: /errors\.RebalanceInProgressError: /, causes: ['commit-in-rebalance', 'other-member-removed', 'rebalance-waits'] }],
  ['rebalancing', 'because it is rebalancing|RebalanceInProgressError'],
  ['no-coordinator', 'CoordinatorNotAvailableError'],
  ['coordinator-loading', 'LoadInProgressError'],
  ['coordinator-lost', 'Marking the coordinator dead|NotCoordinatorForGroupError|NotCoordinatorError', [], { unless: /session expired/ }],
  ['session-rejected', 'InvalidSessionTimeoutError'],
  ['mixed-group', 'InconsistentGroupProtocolError'],
  ['instance-fenced', 'FencedInstanceIdError'],
  ['topic-denied', 'TopicAuthorizationFailedError'],
  ['group-denied', 'GroupAuthorizationFailedError'],
  ['no-leader', 'LeaderNotAvailableError|is not available during auto-create'],
  ['not-leader', 'NotLeaderForPartitionError'],
  ['unknown-topic', 'not found in cluster metadata'],
  ['handshake-closed', 'UnrecognizedBrokerVersion', [], { proves: untimed('The client did not recognize a broker version'), title: 'The client cannot find the version of the broker', meaning: 'None of the requests that find the version of the broker succeeded.', causes: ['tls', 'versions', 'other-service', 'credentials', 'empty-proxy'] }],
  ['unsupported-version', 'UnsupportedVersionError|IncompatibleBrokerVersion'],
  ['handshake-closed', '[SSL: |SSL connection closed by server|AuthenticationFailed', [], generic],
  ['request-timeout', 'RequestTimedOutError', [REQUEST], { pattern: /[Pp]roduce|[Ff]etch|Heartbeat|Metadata/, unless: /timed out after/, meaning: BOTH_GIVE_7 }],
  ['request-timeout', 'RequestTimedOutError', [REQUEST], { ...mayBeJoin, unless: /timed out after/, meaning: BOTH_GIVE_7 }],
]

/** 3.0 logs what was left of the timeout when it sent the request. A number far from a round one is the rest of another deadline. */
function requested(ms: number): ImpliedValues {
  const rounded = Math.ceil(ms / 100) * 100
  return rounded - ms < 10 ? { [REQUEST]: exactly(rounded) } : {}
}

const AFTER = 'timed out after'
const AFTER_MS = /(?:>:?|Error:|Message:)(?: Request)? timed out after (\d+)[.\d]* ms/
const afterMs = (context: string): RegExp => new RegExp(`(?:${context}).*?${AFTER_MS.source}`)
const JOIN_IN_3 = `In kafka-python 3.0, the limit for a JoinGroup is ${POLL} plus 5 s, if that is longer.`
const SETUP_IN_3 =
  'After the bootstrap, kafka-python 3.0 gives a new connection 10 s, and up to 30 s after failures. You cannot configure these limits.'

// biome-ignore format: a row is one line.
export const kafkaPython = defineClient({
  id: 'kafka-python',
  name: 'kafka-python',
  marks: /kafka-python|<(?:Broker|Kafka)Connection |(?<![\w.])kafka\.(?:conn|client|net|(?:cluster|coordinator)(?!\.(?:[A-Z]|group|trans))|consumer\.[a-z]+|producer\.[a-z_]+)\b|\/kafka\/[\w/]+\.py/,
  sharedMarks: /kafka\.errors|Kafka(?:Timeout|Connection)Error|CommitFailedError|\[Error \d+\]|TopicPartition\(topic=|_(?:interval|timeout)_ms|max_poll_records|may have assigned the partitions|the coordinator dead/,
  version: /kafka[-_]python[ =-]+(\d+\.\d+\.\d+)/,
  debug: 'Set the logger "kafka" to INFO, and paste its lines before the error too.',
  specialCauses: ['slow-batch', 'forked', 'blocked-process'],
  timers: {
    [REQUEST]: [30_000, 'request.timeout.ms'], [DELIVERY]: [120_000, 'delivery.timeout.ms'], [MAX_BLOCK]: [60_000, 'max.block.ms'],
    [BOOTSTRAP]: [30_000], [API_VERSION]: [2000], [SESSION]: [45_000, 'session.timeout.ms'], [POLL]: [300_000, 'max.poll.interval.ms'],
  },
  otherDefaults: { [SESSION]: '10 s before 3.0', [REQUEST]: '305 s in a consumer before 3.0' },
  defaultsOf: (version) => (/^[12]\./.test(version) ? { [SESSION]: '10000' } : {}),
  byEvent: {
    'metadata-timeout': { durations: { limit: /after (?:%\S+ secs\.?['"], \(?)?(\d+(?:\.\d+)?)(?!\d| ?ms)()/ } },
    'batch-expired': { durations: { elapsed: /expired: (\d+(?:\.\d+)?) (s)econds/ } },
    'record-timeout': { durations: { elapsed: /(?<![\d,.])(\d+) ms has passed/ } },
    'buffer-full': { proves: late('The producer did not find room in its buffer') },
    'call-timeout': { durations: statedTimeout },
    'not-connected': { durations: { limit: /by time(?:stamp)?s in (\d+)(?:\.\d+)? ?ms/ } },
    'handshake-timeout': { durations: statedTimeout },
    'join-timeout': { durations: statedTimeout },
    'request-timeout': { durations: statedTimeout, proves: timedOut('A request timed out') },
    'connect-timeout': { durations: statedTimeout },
    'session-timeout': { durations: statedTimeout },
    'poll-timeout': { durations: statedTimeout },
  },
}, [
  ['no-bootstrap', 'NoBrokersAvailable', [API_VERSION], { meaning: 'The client has not learned the version of any broker. If all servers refuse the connection, this error comes at once.', causes: ['bootstrap', 'tls', 'slow-connect', 'advertised', 'dns', 'firewall', 'versions', 'broker-paused', 'empty-proxy', 'broker-down', 'credentials'] }],
  ['no-bootstrap', 'Unable to bootstrap from', [BOOTSTRAP], { unless: /from \[\(/ }],
  ['no-bootstrap', 'Unable to bootstrap from', [], { unless: /KafkaConnectionError/ }],
  ['metadata-timeout', 'Failed to update metadata after', [MAX_BLOCK], { pattern: /after %\S+ secs\.?['"], \(?(\d[\d.]*)/, number: 'seconds' }],
  ['metadata-timeout', 'Failed to update metadata after', [MAX_BLOCK], { pattern: /after (\S+) secs/, number: 'seconds' }],
  ['batch-expired', 'seconds have passed since', [REQUEST], { pattern: /expired: (\S+) seconds/, values: (seconds) => ({ [REQUEST]: noticedLate(1000 * seconds, 30_000, 'The message gives the age of the batch, and the client may check that age long after the timeout.') }) }],
  ['record-timeout', 'ms has passed since', [DELIVERY], { pattern: /TopicPartition\(.*?(\d+) ms has passed/, number: 'elapsed', causes: ['advertised', 'too-fast', 'broker-down', 'broker-paused', 'idle-dropped', 'min-isr', 'firewall', 'no-leader', 'follower', 'dns', 'frozen-process'] }],
  ['buffer-full', 'within the configured max blocking time', [MAX_BLOCK], { unless: /blocking time \d/ }],
  ['call-timeout', 'Timeout after waiting for|Timeout waiting for future', [], { pattern: /secs|KafkaTimeoutError/, causes: ['advertised', 'forked', 'broker-down', 'too-fast', 'idle-dropped', 'broker-paused', 'firewall', 'tls'] }],
  ['not-connected', 'Failed to get offsets by timestamps', [REQUEST], { pattern: /timestamps(?: in (\d+))?/, number: 'ms', title: 'The consumer does not get the offsets of its partitions', meaning: 'A leader did not return its offsets.', causes: ['advertised', 'no-topic', 'no-leader', 'broker-down', 'firewall', 'broker-paused'] }],
  ['handshake-timeout', AFTER, [API_VERSION], { pattern: /<checking_api_versions/, causes: ['tls', 'slow-connect', 'broker-paused', 'empty-proxy'] }],
  ['handshake-timeout', AFTER, [BOOTSTRAP], { ...generic, pattern: /\(initializing\)|Bootstrap connection|KafkaConnection node_id=bootstrap\S* broker_version=unknown/, timerNote: SETUP_IN_3 }],
  ['join-timeout', AFTER, [REQUEST, POLL], { ...generic, pattern: /JoinGroup/, timerNote: JOIN_IN_3 }],
  ['request-timeout', AFTER, [REQUEST], { ...mayBeJoin, pattern: afterMs('<BrokerConnection .*node_id=coordinator'), number: 'ms' }],
  ['request-timeout', AFTER, [REQUEST], { pattern: afterMs('<BrokerConnection '), number: 'ms' }],
  ['request-timeout', AFTER, [REQUEST], { ...generic, pattern: afterMs('node_id=\\d|[Pp]roduce|Fetch|Heartbeat|Commit'), values: requested }],
  ['request-timeout', AFTER, [POLL, REQUEST], { ...generic, pattern: /<KafkaConnection .*timed out after 30(?:5000|499\d)\b/, causes: ['long-rebalance', 'broker-paused', 'idle-dropped', 'firewall'], timerNote: JOIN_IN_3 }],
  ['request-timeout', AFTER, [REQUEST, POLL], { ...generic, ...mayBeJoin, pattern: afterMs('<KafkaConnection .*coordinator'), timerNote: JOIN_IN_3 }],
  ['request-timeout', AFTER, [REQUEST], { ...generic, ...mayBeJoin, pattern: /coordinator.*Request timed out after|Request timed out after 30(?:5000|499\d)\b/, timerNote: JOIN_IN_3 }],
  ['request-timeout', AFTER, [REQUEST], { ...generic, ...mayBeJoin, pattern: AFTER_MS, values: requested, timerNote: 'The line does not name the request. A new connection, and a JoinGroup in 3.0, have other timers.' }],
  ['throttled', ' throttled by broker (', [], { pattern: /Response\w* throttled/ }],
  ['bad-response', 'Invalid frame length: ', [], { pattern: /InvalidReceiveError|[Kk]afka/ }],
  ['unresolved', 'DNS lookup failed for|DNS Resolution failure|ConnectionError: DNS failure', [], generic],
  ['connection-lost', '[Errno 110]', [], { ...generic, unless: /connecting|Bootstrap|Connection failed|to connect/ }],
  ['connect-timeout', 'returned error ', [], { ...generic, ...ofKernel, pattern: /returned error (?:110|60|10060)\b/ }],
  ['connect-timeout', 'Connection attempt t|ConnectionError: timeout', [REQUEST], { ...generic, pattern: /attempt (?:to .*)?timed out|Error: timeout/ }],
  ['connect-timeout', 'Connection timed out', [BOOTSTRAP], { ...generic, unless: /Errno/, timerNote: SETUP_IN_3 }],
  ['handshake-timeout', 'Timeout during ApiVersions check|SASL Authentication timed out', [BOOTSTRAP], { ...generic, timerNote: SETUP_IN_3 }],
  ['refused', 'ECONNREFUSED|returned error ', [], { ...generic, ...ofIpv6 }],
  ['refused', 'ECONNREFUSED|returned error ', [], { ...generic, pattern: /\d ECONNREFUSED|Connect attempt/ }],
  ['handshake-closed', 'socket disconnected|Connection reset by peer|Connection reset during recv', [], { ...generic, pattern: /<(?:authenticating|handshake|checking_api_versions\w+)>/ }],
  ['closed', 'socket disconnected|Connection reset by peer|Connection reset during recv|Broken pipe', [], generic],
  ['closed', 'connection failed -- refreshing', [], { ...generic, title: 'A connection fails', meaning: 'An open connection has ended, or an attempt has failed. In the full log, the line before says which.', causes: ['broker-down', 'advertised', 'idle-closed', 'idle-dropped'] }],
  ['closed', 'Closing idle connection', [], { pattern: /last active \d+ ms ago/, title: 'The client closes an idle connection', meaning: 'The connection was idle for connections_max_idle_ms. The client connects again when it needs to.', causes: ['idle-closed'] }],
  ['not-connected', 'NodeNotReadyError', [], { unless: /Attempt to send a request/ }],
  ['not-connected', ' not ready after ', [], { ...generic, pattern: /Node \S+ not ready after \S+ ms/ }],
  ['session-timeout', 'Heartbeat session expired', [SESSION], { causes: ['consumer-paused', 'blocked-process', 'broker-paused', 'firewall', 'broker-down', 'frozen-process'] }],
  ['poll-timeout', 'Heartbeat poll expired|Consumer poll timeout has expired', [POLL], { unless: /max\.poll/ }],
  ['not-enough-replicas', 'NotEnoughReplicasError|NotEnoughReplicasAfterAppendError'],
  ['unknown-topic', 'UnknownTopicOrPartitionError'],
  ...sharedRows([POLL, SESSION]),
])

const UNABLE = 'Unable connect to'

// biome-ignore format: a row is one line.
export const aiokafka = defineClient({
  id: 'aiokafka',
  name: 'aiokafka',
  marks: /aiokafka|Unable to request metadata from "|\bfaust\b|faststream/i,
  sharedMarks: kafkaPython.sharedMarks,
  version: /aiokafka[ =-]+(\d+\.\d+\.\d+)/,
  debug: 'Set the logger "aiokafka" to DEBUG, and paste its lines before the error too.',
  specialCauses: ['slow-handler', 'slow-batch', 'late-rejoin', 'blocked-process'],
  // Its request timeout also limits retries, metadata and a full buffer, so no Java setting acts like it.
  timers: { [REQUEST]: [40_000], [SESSION]: [10_000, 'session.timeout.ms'], [POLL]: [300_000, 'max.poll.interval.ms'], [REBALANCE]: [10_000] },
  otherDefaults: { [REBALANCE]: `it follows ${SESSION}` },
  byEvent: {
    // AIOKafkaClient._get_conn logs it for any error.
    'connect-timeout': { proves: untimed('The client could not connect to a broker') },
    'session-timeout': { durations: statedTimeout },
    'join-timeout': { durations: statedTimeout },
    'not-connected': { durations: { limit: /by time(?:stamp)?s in (\d+)(?:\.\d+)? ?ms/ } },
    'request-timeout': { durations: statedTimeout, proves: timedOut('A request timed out') },
    'buffer-full': { proves: timedOut('A call of the client timed out') },
    'metadata-timeout': { durations: statedTimeout, proves: untimed('The client reports an unknown topic or partition') },
  },
}, [
  ['session-timeout', 'Heartbeat session expired', [SESSION]],
  ['unresolved', UNABLE, [], { pattern: /Errno (?:-\d|8\]|11001)/ }],
  ['connect-timeout', UNABLE, [], { ...ofKernel, pattern: /Errno 110/ }],
  ['refused', UNABLE, [], { pattern: /Connect call failed|refused|unreachable/ }],
  ['handshake-closed', UNABLE, [], { pattern: /closed|SSL|reset/ }],
  ['connect-timeout', UNABLE, [REQUEST], { unless: /Errno|\[Error \d/ }],
  ['join-timeout', 'RequestTimedOutError', [REQUEST], { pattern: /JoinGroup|SyncGroup/, unless: /timed out after/, timerNote: `It must be longer than ${REBALANCE}.` }],
  ['not-connected', 'Failed to get offsets by times in', [REQUEST], { title: 'The consumer does not get the offsets of its partitions', meaning: 'A leader did not return its offsets.' }],
  ['no-bootstrap', 'Unable to bootstrap from', [REQUEST], { pattern: /from \[\(/, causes: ['bootstrap', 'tls', 'versions', 'dns', 'firewall', 'broker-paused', 'empty-proxy', 'broker-down', 'credentials'], meaning: 'No bootstrap server gave a usable response. If all servers refuse the connection, this error comes at once.' }],
  ['not-connected', 'NodeNotReadyError|No connection to node with id', [REQUEST]],
  ['request-timeout', 'Unable to request metadata from node', [REQUEST], { pattern: /with id \d+:\s*(?:TimeoutError\(\)\s*)?$/, causes: ['idle-dropped', 'broker-paused', 'firewall', 'blocked-process'] }],
  ['not-connected', 'Unable to update metadata from', [REQUEST], { title: 'The client cannot update its metadata', meaning: 'The client did not get metadata from any broker that it knows.' }],
  ['closed', 'Connection at ', [], { ...generic, pattern: /Connection at \S+ (?:closed|broken)/ }],
  ['buffer-full', 'KafkaTimeoutError', [REQUEST], { ...generic, unless: /KafkaTimeoutError(?:: (?!KafkaTimeoutError)\S|\(['"])|import |except |raise /, title: 'KafkaTimeoutError without a text', meaning: 'In aiokafka, send() raises this error if it has waited too long for room in a batch. The record was not written.' }],
  ['not-enough-replicas', 'NotEnoughReplicasError|NotEnoughReplicasAfterAppendError', [REQUEST]],
  ['unknown-topic', 'UnknownTopicOrPartitionError', [], { pattern: /[Cc]onsumer|Got error produce/ }],
  ['metadata-timeout', 'UnknownTopicOrPartitionError', [REQUEST], { meaning: 'The client also reports this if it cannot reach any advertised address.' }],
  ...sharedRows([POLL, SESSION, REBALANCE]),
])
