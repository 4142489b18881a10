// The events that log messages report. Messages of several clients can report the same one.

import { late, type ProvenEvent, timedOut, untimed } from './proven/sentences.ts'

/** How a connection attempt fails. `refused` also stands for a line that gives no reason. */
export type ConnectFailure = 'refused' | 'timed out' | 'unresolved'

export type LogEvent = {
  /** The name of its lane in the picture, where `NODE` stands for the node. Without it, the lane has the message's title. */
  readonly lane?: string
  readonly proves?: ProvenEvent
  readonly connectFailure?: ConnectFailure
  /** It shows that a TCP connection was established. A `new` one was most likely still in its handshakes. */
  readonly connection?: 'new' | 'open'
  /** A request to the node in the line got no response. */
  readonly isUnanswered?: true
}

const MAY_BE_WRITTEN = 'The broker may still have written the records.'
const REQUEST_TIMEOUT = { timer: 'the request timeout' }

const noMetadata = late('The producer did not get the topic’s metadata')
const noResponse = timedOut('A request timed out', { textBeforeTimer: 'A request got no response within' })
const requestExpired = { ...noResponse, ...REQUEST_TIMEOUT }
/** One expiry fails all requests of its connection (NetworkClient.handleTimedOutRequests). */
const writeExpired = late('A write failed after a request got no response', {
  ...REQUEST_TIMEOUT,
  effect: MAY_BE_WRITTEN,
})
const expiredInBuffer = timedOut('A batch expired in the producer’s buffer')
export const recordExpired = timedOut('A record timed out', {
  textBeforeTimer: 'A record was not acknowledged within',
  effect: 'The broker may still have written the record.',
})
const brokerTimedOut = timedOut('A broker responded that a request had timed out')
const noPoll = late('The consumer did not poll', { textBeforeStart: 'It had not polled' })
const noHeartbeat = late('The client’s heartbeats did not succeed', {
  timer: 'the session timeout',
  textBeforeStart: 'The client had waited',
})
const memberRemoved = timedOut('The coordinator removed a member whose heartbeats were missing', {
  textBeforeTimer: 'The coordinator removed a member after no heartbeat arrived within',
  timer: 'the session timeout',
})
const unsent = timedOut('A request timed out while it waited to be sent or retried')
const connectionLost = untimed('A connection closed before a request got its response')
const commitRejected = untimed('A commit failed, and the consumer was not part of an active group')

// biome-ignore format: an event is one line.
const logEvents = {
  'partition-not-in-metadata': { lane: 'Wait for metadata', proves: late('The producer did not find a partition in the metadata') },
  'topic-not-in-metadata': { lane: 'Wait for metadata', proves: noMetadata },
  // Before Kafka 0.10.1, the number can be the time that was left.
  'metadata-fetch-timeout': { lane: 'Wait for metadata', proves: timedOut('The producer’s wait for metadata timed out') },
  'expiring': { lane: 'Delivery timeout', proves: timedOut('A batch expired', { textBeforeTimer: 'A batch failed at', textAfterRecords: 'failed at', timer: 'the delivery timeout', effect: MAY_BE_WRITTEN }) },
  'expiring-unsent': { lane: 'Batch expired', proves: expiredInBuffer },
  'record-timeout': { lane: 'Delivery timeout', proves: recordExpired },
  'buffer-exhausted': { lane: 'Wait for buffer memory', proves: late('The producer did not find room in its buffer', { effect: 'The record was not written.' }) },
  'produce-client-timeout': { lane: 'REQUEST_TIMED_OUT', proves: writeExpired },
  'produce-timeout-exception': { lane: 'Write timed out', proves: writeExpired },
  'produce-broker-timeout': { lane: 'REQUEST_TIMED_OUT', proves: timedOut('A write failed with REQUEST_TIMED_OUT', { effect: MAY_BE_WRITTEN }) },
  'request-timed-out': { proves: timedOut('A request timed out') },
  'leader-timeout': { lane: 'REQUEST_TIMED_OUT', proves: brokerTimedOut },
  'admin-timeout': { proves: brokerTimedOut },
  'transaction-call': { lane: 'Transactional call', proves: timedOut('A call of a transactional producer timed out') },
  'transaction-end': { lane: 'Transactional call', proves: late('A step of a transaction did not complete', { effect: 'That step may still complete.' }) },
  'transaction-rollback': { proves: timedOut('The coordinator aborted a transaction', { textBeforeTimer: 'The coordinator aborted a transaction at', timer: 'the transaction timeout' }) },

  // The limit of an attempt has a random part, and grows with each failure.
  'setup-timeout': { lane: 'Connection timeout', connectFailure: 'timed out', proves: timedOut('A connection attempt timed out') },
  'connect-timeout': { lane: 'Connection timeout', connectFailure: 'timed out', proves: timedOut('A connection attempt timed out') },
  'server-connect-timeout': { lane: 'Connection timeout', connectFailure: 'timed out', proves: timedOut('A server’s attempt to connect to a broker timed out') },
  'kernel-syn-retries': { proves: timedOut('A connection attempt timed out') },
  'kernel-data-retries': { proves: timedOut('A connection timed out') },
  'bootstrap-resolve-timeout': { proves: late('The client could not resolve the name of any bootstrap server') },
  'handshake-timeout': { lane: 'Handshake timeout', connection: 'new', isUnanswered: true, proves: timedOut('The setup or authentication of a connection timed out') },
  'request-timeout': { lane: 'Request timeout', isUnanswered: true, proves: requestExpired },
  'queue-timeout': { proves: unsent },
  'call-timeout': { proves: timedOut('An operation timed out') },

  'coordinator-request-timeout': { lane: 'Disconnect after a timeout', isUnanswered: true, proves: timedOut('A request to the group coordinator timed out') },
  'join-timeout': { lane: 'Timeout in a rebalance', isUnanswered: true, proves: timedOut('During a rebalance, a request failed with a timeout') },
  'worker-join-timeout': { lane: 'Timeout in a rebalance', isUnanswered: true, proves: timedOut('A worker’s request to join its group failed with a timeout') },
  'poll-timeout': { lane: 'Poll timeout', proves: noPoll },
  'worker-poll-timeout': { lane: 'Poll timeout', proves: timedOut('A worker did not poll in time') },
  'coordinator-session': { lane: 'Session timeout', proves: noHeartbeat },
  // It also ends a new member's wait for its join (GroupMetadataManager.expireClassicGroupMemberHeartbeat).
  'member-failed': { lane: 'Session timeout', proves: timedOut('The coordinator removed a member whose session or first join had timed out') },
  'member-fenced': { lane: 'Session timeout', proves: memberRemoved },
  'member-late': { lane: 'Rebalance timeout', proves: timedOut('The coordinator removed a member that was late in a rebalance', { textBeforeTimer: 'The coordinator removed a member at', timer: 'the rebalance timeout' }) },
  'long-rebalance': { lane: 'Long rebalance', proves: { what: 'A rebalance of the group was slow', textBeforeStart: 'It took', mayEndEarly: true } },
  // Each of these calls can have its own limit in place of the setting.
  'commit-timeout': { proves: timedOut('A commit timed out', { effect: 'The offsets may still have been committed.' }) },
  'commit-timed-out': { lane: 'Commit timeout', proves: timedOut('A commit timed out') },
  'committed-timeout': { lane: 'Wait for offsets', proves: timedOut('A call to get the committed offsets timed out') },
  'position-timeout': { lane: 'Wait for offsets', proves: timedOut('A call to get the position in a partition timed out') },
  'topic-metadata-timeout': { lane: 'Wait for metadata', proves: timedOut('A call to get the metadata of topics timed out') },
  'offsets-by-times': { lane: 'Wait for offsets', proves: timedOut('A call to get the offsets of partitions timed out') },
  // Closing the client fails its queued calls with the same text (KafkaAdminClient.AdminClientRunnable.run).
  'node-assignment': { lane: 'Wait for a node', proves: timedOut('An admin call failed while it waited to be sent') },
  'admin-deadline': { proves: timedOut('An admin call ran out of time or of retries') },

  'controller-request-timeout': { lane: 'Request timeout', isUnanswered: true, proves: timedOut('A request to the controller timed out') },
  'raft-request-timeout': { lane: 'Request timeout', isUnanswered: true, proves: late('A request to a controller got no response', REQUEST_TIMEOUT) },
  // A heartbeat without a response returns to the queue, and expires there (NodeToControllerRequestThread.handleResponse).
  'broker-heartbeat': { proves: timedOut('A broker’s heartbeat timed out') },
  'fencing-broker': { lane: 'Broker session timeout', proves: timedOut('The controller fenced a broker whose session had expired', { textBeforeTimer: 'The controller fenced a broker after no heartbeat arrived within' }) },
  // EndQuorumEpoch replaces this timer, by 0 ms for the first successor (KafkaRaftClient.handleEndQuorumEpochRequest).
  'raft-fetch-timeout': { lane: 'Quorum fetch timeout', proves: timedOut('A controller’s fetch timer expired', { effect: 'This timer also expires at once if the leader resigns, for example in a clean restart.' }) },
  'raft-check-quorum': { lane: 'No fetch from a majority', proves: timedOut('The active controller gave up waiting for a majority to fetch from it') },
  'shrinking-isr': { proves: timedOut('A leader removes a follower from a partition’s in-sync replicas', { textBeforeTimer: 'A leader removes a follower from the ISR after it did not catch up within' }) },
  'zookeeper-session': { proves: timedOut('A session with ZooKeeper expired or was closed') },
  'zookeeper-connection': { proves: timedOut('The wait for a connection to ZooKeeper timed out') },
  'zookeeper-no-response': { lane: 'No response from ZooKeeper', proves: timedOut('A ZooKeeper client timed out waiting for its server') },
  // A cancelled task logs it too (WorkerSourceTask.commitOffsets).
  'connect-flush': { proves: untimed('A source task stopped waiting for its producer to flush') },
  'connect-offsets': { proves: late('The offsets of a source task were not written') },
  'connect-commit': { proves: late('A commit of a sink task did not complete') },
  // An interrupt also ends the wait (WorkerTask.awaitStop).
  'connect-stop': { proves: timedOut('A worker gave up waiting for a task to stop') },
  'streams-task': { proves: late('A task did not make progress') },
  'spring-reply': { proves: timedOut('The wait for a reply timed out') },
  'alpakka-commit': { proves: timedOut('A commit timed out') },

  'connect-rebalance-delay': { proves: untimed('A worker joined a group that waits before it reassigns the tasks of a lost worker') },
  'connection-bootstrap': { lane: 'No bootstrap connection', connectFailure: 'refused', proves: untimed('A connection to a bootstrap server could not be established') },
  'connection-broker': { lane: 'No connection to NODE', connectFailure: 'refused', proves: untimed('A connection to a node could not be established') },
  'connection-controller': { lane: 'No connection to a controller', connectFailure: 'refused', proves: untimed('A connection to a controller could not be established') },
  'connection-between-brokers': { lane: 'No connection to NODE', connectFailure: 'refused', proves: untimed('A server’s connection to another node could not be established') },
  'bootstrap-disconnected': { lane: 'Bootstrap disconnect', proves: untimed('A connection to a bootstrap server ended, or could not be established') },
  'node-disconnected': { lane: 'Disconnect from NODE', proves: untimed('A connection to a node ended, or could not be established') },
  'unknown-host': { connectFailure: 'unresolved', proves: untimed('A connection to a node could not be established') },
  'cancelled-by-peer': { lane: 'Request cancelled', proves: connectionLost },
  // An open connection can authenticate again (KIP-368), and have errors of TLS.
  'handshake-closed': { connection: 'new', proves: untimed('A connection or its authentication failed') },
  'bootstrap-metadata-closed': { lane: 'Request cancelled', connection: 'open', proves: connectionLost },
  'produce-disconnected': { lane: 'NETWORK_EXCEPTION', proves: connectionLost },
  'server-disconnected': { lane: 'Disconnect before a response', proves: untimed('A request ended without a response') },
  'fetch-disconnect': { proves: untimed('A fetch request failed') },
  'commit-failed': { proves: untimed('A commit of the consumer’s offsets failed') },
  'commit-without-generation': { proves: commitRejected },
  'unsupported-feature': { proves: untimed('A broker could not register, and reports that it does not support a feature') },
  'commit-retriable': { proves: untimed('A commit of the consumer’s offsets failed with an error that can be retried') },
  'commit-in-rebalance': { proves: untimed('A call of the consumer failed during a rebalance of its group') },
  'coordinator-unavailable': { lane: 'Coordinator unavailable', proves: untimed('The client stopped using its group coordinator, and is looking for the coordinator again') },
  'not-enough-replicas': { proves: { ...untimed('A write failed with an error that says that too few replicas are in sync'), effect: 'A broker also returns this error if it cannot verify a transaction.' } },
  'not-enough-after-append': { proves: untimed('A broker reported too few replicas in sync after it had appended a write') },
  'not-leader': { proves: untimed('An operation failed with an error that says that the leader is wrong or unknown') },
  'unknown-topic': { proves: untimed('A topic or partition was reported as unknown') },
  'leader-not-available': { lane: 'LEADER_NOT_AVAILABLE', proves: untimed('The metadata had no leader for a topic or partition') },
  'tls-failed': { proves: untimed('A TLS handshake failed') },
  'refused': { lane: 'No connection to NODE', connectFailure: 'refused', proves: untimed('A connection attempt failed') },
  'unresolved': { connectFailure: 'unresolved', proves: untimed('A host name could not be resolved') },
  'closed': { connection: 'open', proves: untimed('A connection ended, or could not be established') },
  'transaction-failed': { proves: untimed('A call of the producer failed') },
  'invalid-topic': { proves: untimed('A topic or partition was rejected as invalid') },
  'bootstrap-name-unresolved': { connectFailure: 'unresolved' },
  'broker-handshake': { connection: 'new' },
  'static-member-fenced': { lane: 'Session timeout' },
  'new-closed': { connection: 'open' },
  'all-down': { lane: 'Broker connection failure' },
  /** Nothing follows from such a message but its causes. */
  other: {},
} satisfies Record<string, LogEvent>

export type EventId = keyof typeof logEvents

/** A message can replace the lane and the proof of its event. */
export type ReportedEvent = { readonly event: EventId } & Pick<LogEvent, 'lane' | 'proves'>

export const logEventOf = ({ event, lane, proves }: ReportedEvent): LogEvent =>
  lane || proves ? { ...logEvents[event], ...(lane && { lane }), ...(proves && { proves }) } : logEvents[event]
