// The string table of traces. It lists every string that a run can record, and a row stores only the index.

const list = [
  // Connection states, Kafka's ConnectionState plus ABSENT (the client has no entry for the node).
  'ABSENT',
  'DISCONNECTED',
  'CONNECTING',
  'CHECKING_API_VERSIONS',
  'READY',
  'AUTHENTICATION_FAILED',
  // Before 0.10.2: the TCP connection is established, and no further step is needed.
  'CONNECTED',
  // APIs.
  'METADATA',
  'API_VERSIONS',
  'USER',
  // Outcomes of a SYN.
  'lost',
  'answered',
  'refused',
  'ignored',
  // Errors of a connection attempt to an unreachable host.
  'EHOSTUNREACH',
  'ENETUNREACH',
  'ECONNREFUSED',
  // Errors on an established connection.
  'ETIMEDOUT',
  'ECONNRESET',
  // What the broker does with a request, and whether the request or the response was lost.
  'answers',
  'waits',
  'swallowed',
  'request',
  'answer',
  // How a request completed.
  'response',
  'disconnected',
  'timedOut',
  'error',
  // Calls to the Metadata object.
  'requested',
  'failed',
  'fatal',
  'updated',
  'rebootstrap',
  // Application calls to the client.
  'send()',
  'metadata',
  'TimeoutException',
  'ready',
  'send',
  'disconnect',
  'close',
  'update',
  // Names of random draws.
  'offset',
  'shuffle',
  'reconnect',
  'setup',
  // Faults.
  'black hole',
  'refuse',
  'stop',
  'pause',
  'mute',
  'stall',
  'cut link',
  'unreachable',
  'backlog full',
  'slow link',
  'lose message',
  'forget connections',
  'take over',
  'no leader',
  'answer error',
  'heal',
  // Exceptions that a poll can throw.
  'IllegalStateException',
  'NullPointerException',
  // Producer: its API, batch states, application calls and record outcomes.
  'PRODUCE',
  'OPEN',
  'IN_FLIGHT',
  'RETRYING',
  'SUCCEEDED',
  'FAILED',
  'ABORTED',
  'flush',
  'partitionsFor',
  'retry',
  'ok',
  'NetworkException',
  'NotLeaderForPartitionException',
  'NotLeaderOrFollowerException',
  'InvalidTopicException',
  'NotEnoughReplicasException',
  'KafkaException',
  'BufferExhaustedException',
  'RecordTooLargeException',
  'IllegalArgumentException',
  // Batch errors in a PRODUCE response (protocol/Errors), with the name used in each release.
  'NONE',
  'NOT_LEADER_FOR_PARTITION',
  'NOT_LEADER_OR_FOLLOWER',
  'REQUEST_TIMED_OUT',
  'INVALID_TOPIC_EXCEPTION',
  'NOT_ENOUGH_REPLICAS',
  // Consumer and admin client calls, and the states of their requests.
  'partitionsFor()',
  'listTopics()',
  'no node',
  'unsent',
  // Limits that end a run.
  'rows',
  'events an instant',
  // Quorum: node roles, messages and errors. The role ABSENT means that the process is not running.
  'Unattached',
  'Voted',
  'Follower',
  'Prospective',
  'Candidate',
  'Leader',
  'Resigned',
  'Fetch',
  'Vote',
  'PreVote',
  'BeginQuorumEpoch',
  'EndQuorumEpoch',
  'UpdateRaftVoter',
  'Fetch answer',
  'Vote answer',
  'PreVote answer',
  'BeginQuorumEpoch answer',
  'EndQuorumEpoch answer',
  'UpdateRaftVoter answer',
  'FENCED_LEADER_EPOCH',
  'UNKNOWN_LEADER_EPOCH',
  'BROKER_NOT_AVAILABLE',
  'INVALID_REQUEST',
  // Events and random draws of a quorum node.
  'resume',
  'resign',
  'append',
  'shut down',
  'shutdown',
  'left',
  'start',
  'election',
  'backoff',
  'bootstrap',
  // Idempotence: the request for a producer ID, and the error for a gap in the sequence numbers.
  'INIT_PRODUCER_ID',
  'OUT_OF_ORDER_SEQUENCE_NUMBER',
  'OutOfOrderSequenceException',
  'crash',
  'slow batch',
  'move coordinator',
  'JoinGroup',
  'SyncGroup',
  'Heartbeat',
  'LeaveGroup',
  'OffsetCommit',
  'ConsumerGroupHeartbeat',
  'REBALANCE_IN_PROGRESS',
  'UNKNOWN_MEMBER_ID',
  'ILLEGAL_GENERATION',
  'MEMBER_ID_REQUIRED',
  'NOT_COORDINATOR',
  'Empty',
  'PreparingRebalance',
  'CompletingRebalance',
  'Reconciling',
  'Stable',
  'Loading',
  'polling',
  'processing',
  'joining',
  'waiting',
  'paused',
  'down',
  'steps',
  'INVALID_SESSION_TIMEOUT',
  'committing',
] as const

/** A string that a trace can contain. */
export type Word = (typeof list)[number]

/** All words. A trace stores indexes into this list. */
export const words: readonly Word[] = list

const numbers = new Map<Word, number>(list.map((word, number) => [word, number]))

/** The index of a word in `words`. */
export const word = (text: Word): number => numbers.get(text) as number

/**
 * Whether a connection in this state can carry requests: READY, or CONNECTED before 0.10.2 added the API versions
 * exchange.
 */
export const isReadyState = (state: Word): boolean => state === 'READY' || state === 'CONNECTED'
