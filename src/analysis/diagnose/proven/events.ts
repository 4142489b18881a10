// What each message proves, in words that hold for every line that has it, whichever client wrote it.
//
// A message with a setting in its table has not always seen that timer expire: the call can have had its own limit, or
// the timer is still running. So a timer is named only by a row here. A message without a row is reported by its title.

export type ProvenEvent = {
  /** What happened, as a sentence that names no timer. */
  readonly what: string
  /** The same, as the words before the timer's name. Absent if the line leaves open which timer it was. */
  readonly textBeforeTimer?: string | undefined
  /** The words before a limit whose timer is not named. Without them, they are `what` and "after". */
  readonly textBeforeLimit?: string
  /** The words between a number of records and the timer's name. */
  readonly textAfterRecords?: string
  /** The timer in plain words. Without it, the name of the setting is used. */
  readonly timer?: string
  /** The words before the time waited, or before "since". Without them, they are "It had waited". */
  readonly textBeforeStart?: string
  /** What follows from it for the records or the group, as a sentence. */
  readonly effect?: string
  /** No timer has to expire for this message. */
  readonly isUntimed?: true
}

const timedOut = (what: string, more: Partial<ProvenEvent> = {}): ProvenEvent => ({ what, ...more })
/** `start` is a sentence that "in time" or "within" and the timer can follow. */
const late = (start: string, more: Partial<ProvenEvent> = {}): ProvenEvent =>
  timedOut(`${start} in time`, { textBeforeTimer: `${start} within`, textBeforeLimit: `${start} within`, ...more })
const untimed = (what: string): ProvenEvent => ({ what, isUntimed: true })

const MAY_BE_WRITTEN = 'The broker may still have written the records.'
const REQUEST_TIMEOUT = { timer: 'the request timeout' }

const noMetadata = late('The producer got no metadata of the topic')
const noResponse = timedOut('A request timed out', { textBeforeTimer: 'A request got no response within' })
const requestExpired = { ...noResponse, ...REQUEST_TIMEOUT }
const writeExpired = late('A write got no response', { ...REQUEST_TIMEOUT, effect: MAY_BE_WRITTEN })
const expiredInBuffer = timedOut('A batch expired in the producer’s buffer')
const recordExpired = timedOut('A record timed out', {
  textBeforeTimer: 'A record was not acknowledged within',
  effect: 'The broker may still have written it.',
})
const brokerTimedOut = timedOut('A broker responded that a request had timed out')
const noPoll = late('The consumer did not poll', { textBeforeStart: 'It had not polled' })
const noHeartbeat = late('No heartbeat of the consumer succeeded', {
  timer: 'the session timeout',
  textBeforeStart: 'The consumer had waited',
})
const memberRemoved = timedOut('The coordinator removed a member whose heartbeats were missing', {
  textBeforeTimer: 'The coordinator removed a member after no heartbeat arrived within',
  timer: 'the session timeout',
})
const unsent = timedOut('A request timed out before it was sent')
const connectionLost = untimed('A connection closed before a request got its response')
const commitRejected = untimed('A commit failed, and the consumer was not part of an active group')

/** By the id of a message. For another client than Java's, also by the id without the client's name. */
const events: { readonly [id: string]: ProvenEvent | undefined } = {
  'partition-not-in-metadata': late('The producer did not find a partition in the metadata'),
  'topic-not-in-metadata': noMetadata,
  // Before Kafka 0.10.1, the number can be the time that was left.
  'metadata-fetch-timeout': timedOut('The producer’s wait for metadata timed out'),
  'failed-to-update-metadata': timedOut('The producer’s wait for metadata timed out'),
  'metadata-timeout': noMetadata,
  'aiokafka-metadata-timeout': untimed('The client reports an unknown topic or partition'),
  expiring: timedOut('A batch expired', {
    textBeforeTimer: 'A batch failed at',
    textAfterRecords: 'failed at',
    timer: 'the delivery timeout',
    effect: MAY_BE_WRITTEN,
  }),
  'expiring-unsent': expiredInBuffer,
  'batch-expired': expiredInBuffer,
  'record-timeout': recordExpired,
  // A request that times out with no retry left gives this error too (rd_kafka_handle_Produce_error).
  'librdkafka-record-timeout': { ...recordExpired, textBeforeTimer: undefined },
  'buffer-exhausted': late('The producer found no room in its buffer', { effect: 'The record was not written.' }),
  'kafka-python-buffer-full': late('The producer found no room in its buffer'),
  'aiokafka-buffer-full': timedOut('A call of the client timed out'),
  'produce-client-timeout': writeExpired,
  'produce-timeout-exception': writeExpired,
  'produce-broker-timeout': timedOut('A write failed with REQUEST_TIMED_OUT', { effect: MAY_BE_WRITTEN }),
  'request-timed-out': timedOut('A request timed out'),
  'leader-timeout': brokerTimedOut,
  'admin-timeout': brokerTimedOut,
  'transaction-call': timedOut('A call of a transactional producer timed out'),
  'transaction-end': late('A step of a transaction did not complete', { effect: 'It may still complete.' }),
  'transaction-rollback': timedOut('The coordinator aborted a transaction', {
    textBeforeTimer: 'The coordinator aborted a transaction at',
    timer: 'the transaction timeout',
  }),

  // The limit of an attempt has a random part, and grows with each failure.
  'setup-timeout': timedOut('A connection attempt timed out'),
  'connect-timeout': timedOut('A connection attempt timed out'),
  'server-connect-timeout': timedOut('A server’s attempt to connect to a broker timed out'),
  'kernel-syn-retries': timedOut('A connection attempt timed out'),
  'kernel-data-retries': timedOut('A connection timed out'),
  'bootstrap-resolve-timeout': late('No name of a bootstrap server was resolved'),
  'handshake-timeout': timedOut('The setup of a new connection timed out'),
  'request-timeout': requestExpired,
  // A call or a record can give the request an earlier deadline, and the broker can report the same error.
  'librdkafka-request-timeout': timedOut('A request timed out'),
  'kafka-python-request-timeout': timedOut('A request timed out'),
  'aiokafka-request-timeout': timedOut('A request timed out'),
  'kafka-go-request-timeout': timedOut('A request timed out'),
  'franz-go-request-timeout': timedOut('A request timed out'),
  'sarama-request-timeout': timedOut('A request timed out', { textBeforeTimer: 'A request timed out at' }),
  'cancelled-by-timeout': requestExpired,
  'queue-timeout': unsent,
  'unsent-request': unsent,
  'unsent-join': unsent,
  'call-timeout': timedOut('A call timed out'),

  'coordinator-request-timeout': timedOut('A request to the group coordinator timed out'),
  'join-timeout': timedOut('A request of a rebalance timed out'),
  'worker-join-timeout': timedOut('A worker’s request to join its group timed out'),
  'poll-timeout': noPoll,
  'worker-poll-timeout': timedOut('A worker did not poll in time'),
  'coordinator-session': noHeartbeat,
  'session-timeout': noHeartbeat,
  // It also ends a new member's wait for its join (GroupMetadataManager.expireClassicGroupMemberHeartbeat).
  'member-failed': timedOut('The coordinator removed a member whose session or first join had timed out'),
  'member-fenced': memberRemoved,
  'share-member-fenced': memberRemoved,
  'streams-member-fenced': memberRemoved,
  'member-late': timedOut('The coordinator removed a member that was late in a rebalance', {
    textBeforeTimer: 'The coordinator removed a member at',
    timer: 'the rebalance timeout',
  }),
  // Each of these calls can have its own limit in place of the setting.
  'commit-timeout': timedOut('A commit timed out', { effect: 'The offsets may still have been committed.' }),
  'commit-timed-out': timedOut('A commit timed out'),
  'committed-timeout': timedOut('A call for the committed offsets timed out'),
  'position-timeout': timedOut('A call for the position in a partition timed out'),
  'topic-metadata-timeout': timedOut('A call for the metadata of topics timed out'),
  'topic-metadata-timeout-request': timedOut('A call for the metadata of topics timed out'),
  'offsets-by-times': timedOut('A call for the offsets of partitions timed out'),
  'node-assignment': timedOut('An admin call timed out while it waited to be sent'),
  'node-assignment-request': timedOut('An admin call timed out while it waited to be sent'),
  'admin-deadline': timedOut('An admin call timed out'),
  'admin-deadline-request': timedOut('An admin call timed out'),

  'controller-request-timeout': timedOut('A broker’s request to the controller timed out'),
  'raft-request-timeout': late('A request to a controller got no response', REQUEST_TIMEOUT),
  // A heartbeat without a response returns to the queue, and expires there (NodeToControllerRequestThread.handleResponse).
  'broker-heartbeat': timedOut('A broker’s heartbeat timed out'),
  'fencing-broker': timedOut('The controller fenced a broker whose session had expired', {
    textBeforeTimer: 'The controller fenced a broker after no heartbeat arrived within',
  }),
  // EndQuorumEpoch replaces this timer, by 0 ms for the first successor (KafkaRaftClient.handleEndQuorumEpochRequest).
  'raft-fetch-timeout': timedOut('A controller’s fetch timer expired', {
    effect: 'That also happens at once if the leader resigns, as in a clean restart.',
  }),
  'raft-check-quorum': timedOut('The active controller’s wait for a Fetch from a majority timed out'),
  'shrinking-isr': timedOut('A leader shrinks the ISR of a partition', {
    textBeforeTimer: 'A leader shrinks the ISR after a follower did not catch up within',
  }),
  'zookeeper-session': timedOut('A session with ZooKeeper expired'),
  'zookeeper-connection': timedOut('The wait for a connection to ZooKeeper timed out'),
  'zookeeper-no-response': timedOut('A ZooKeeper client’s wait for its server timed out'),
  'connect-flush': late('The producer of a source task did not flush its records'),
  'connect-offsets': late('The offsets of a source task were not written'),
  'connect-commit': late('A commit of a sink task did not complete'),
  'connect-stop': late('A task did not stop'),
  'streams-task': late('A task made no progress'),
  'spring-reply': timedOut('The wait for a reply timed out'),
  'alpakka-commit': timedOut('A commit timed out'),

  'connect-rebalance-delay': untimed('A worker joined a group that delays the assignment of lost tasks'),
  'connection-bootstrap': untimed('A connection to a bootstrap server could not be established'),
  'connection-broker': untimed('A connection to a broker could not be established'),
  'connection-controller': untimed('A connection to a controller could not be established'),
  'connection-between-brokers': untimed('A server’s connection to another node could not be established'),
  'bootstrap-disconnected': untimed('A connection to a bootstrap server ended, or could not be established'),
  'node-disconnected': untimed('A connection to a node ended, or could not be established'),
  'unknown-host': untimed('A connection to a node could not be established'),
  'cancelled-by-peer': connectionLost,
  'handshake-closed': untimed('A new connection failed before it was ready for requests'),
  'bootstrap-metadata-closed': connectionLost,
  'produce-disconnected': connectionLost,
  'produce-network-exception': connectionLost,
  'server-disconnected': connectionLost,
  'disconnected-from-node': connectionLost,
  'fetch-disconnect': untimed('A fetch request failed'),
  'commit-failed': untimed('A commit of the consumer’s offsets failed'),
  'commit-without-generation': commitRejected,
  'unsupported-feature': untimed('A broker could not register, and reports a feature that it does not support'),
  'commit-retriable': untimed('A commit of the consumer’s offsets failed with an error that can be retried'),
  'commit-in-rebalance': untimed('A call of the consumer failed during a rebalance of its group'),
  'coordinator-unavailable': untimed('The consumer gave up its group coordinator, and looks for it again'),
  'not-enough-replicas': untimed('A broker reported too few replicas in sync for a write'),
  'not-enough-after-append': untimed('A broker reported too few replicas in sync after it had appended a write'),
  'not-leader': untimed('A request went to a broker that did not lead the partition'),
  'unknown-topic': untimed('A topic or partition was reported as unknown'),
  'leader-not-available': untimed('The metadata had no leader for a topic or partition'),
  'tls-failed': untimed('A TLS handshake failed'),
  refused: untimed('A connection attempt failed'),
  unresolved: untimed('A host name could not be resolved'),
  closed: untimed('A connection ended, or could not be established'),
  'transaction-failed': untimed('A transaction failed after an earlier error'),
  'invalid-topic': untimed('A topic was rejected as invalid'),
}

export const eventOf = ({ id, client }: { readonly id: string; readonly client: string }): ProvenEvent | undefined =>
  events[id] ?? (id.startsWith(`${client}-`) ? events[id.slice(client.length + 1)] : undefined)
