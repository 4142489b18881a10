// What the search and the explanation know about each preset. No first screen needs it.

import { type PresetTexts, QUESTIONS, TO_BREAK, WHICH_VALUE } from '../../../base/scenario/preset.ts'
import { MAX_BLOCK } from './presets/parts.ts'

const RECORDS_TIME_OUT = 'Records time out'
const RECORDS_FAIL = 'Records fail or are duplicated'
const CALL_TIMES_OUT = 'A consumer or admin call times out'
const PRODUCER_BLOCKS = 'send() or close() blocks'

// Kafka's messages, without their variable parts.
const EXPIRING = 'TimeoutException: Expiring 1 record(s) for topic: ms has passed since batch creation'
const DISCONNECTED = 'NetworkException: The server disconnected before a response was received'
const TIMED_OUT = 'TimeoutException: Disconnected from node due to timeout'
const RETRYING = 'Got error produce response with correlation id on topic-partition, retrying'

const NOT_PRESENT = 'TimeoutException: Topic not present in metadata after 60000 ms'

export const presetTexts: PresetTexts = {
  'mute-call': {
    problem: CALL_TIMES_OUT,
    keywords: ['TimeoutException: Timeout expired while fetching topic metadata', 'KIP-266'],
    background:
      'Since Kafka 2.0, default.api.timeout.ms limits the blocking calls of a consumer (KIP-266). Before that, request.timeout.ms limited only some of them.',
  },
  'admin-attempts': {
    problem: CALL_TIMES_OUT,
    keywords: ['TimeoutException: Call(callName=listTopics) timed out after 1 attempt(s)', 'AdminClient', 'KIP-533'],
    background:
      'Since Kafka 2.5, default.api.timeout.ms limits a whole admin call and request.timeout.ms limits each attempt (KIP-533). Before that, request.timeout.ms limited both.',
  },
  'no-producer-id': {
    problem: RECORDS_TIME_OUT,
    keywords: [
      'Cancelled in-flight INIT_PRODUCER_ID request due to node being disconnected',
      'idempotent producer',
      'future never completes',
      'KIP-679',
    ],
    background:
      'An idempotent producer needs a producer ID before it can send. While it waits for that ID, it does not send any batches, and the batches do not expire.',
  },
  'one-retry-in-flight': {
    problem: RECORDS_FAIL,
    keywords: [RETRYING, 'records out of order', 'slow retries', 'KIP-98'],
    background:
      'To keep the order, an idempotent producer retries only one batch of a partition at a time. Without idempotence, several retries can be in flight at once, which can change the order of the records.',
  },
  'wrong-advertised-address': {
    problem: RECORDS_TIME_OUT,
    keywords: [EXPIRING, 'Connection to node 1 could not be established', 'Docker', 'Kubernetes', 'localhost'],
    background:
      'A client uses bootstrap.servers for its first metadata. It then connects to the addresses in advertised.listeners, which may work only inside a container network.',
  },
  'idle-connection': {
    problem: RECORDS_TIME_OUT,
    keywords: ['AWS NLB', 'ELB', 'Azure', TIMED_OUT, 'NAT', 'firewall'],
    background:
      'The client detects a dropped connection only when a request times out. You avoid that wait if the client closes the idle connection first (connections.max.idle.ms).',
  },
  'broker-closes-idle': {
    problem: RECORDS_TIME_OUT,
    keywords: ['Node 1 disconnected', 'EOFException', 'connections.max.idle.ms'],
    background:
      'A broker closes a connection that has been idle for the broker’s connections.max.idle.ms. The client is notified, and connects again when it needs to. A load balancer that drops the connection does not tell the client or the broker.',
  },
  'broker-new-address': {
    problem: RECORDS_TIME_OUT,
    keywords: ['DNS', 'Kubernetes pod', 'IP address changed', 'networkaddress.cache.ttl'],
    background:
      'Kafka 2.1.0 resolves the name of a broker only once. Later releases resolve it again when they have tried all its addresses. The JVM keeps the old address for up to 30 s more (networkaddress.cache.ttl). The caches of DNS servers can add to the wait.',
  },
  'missing-topic': {
    problem: PRODUCER_BLOCKS,
    keywords: [NOT_PRESENT, 'UnknownTopicOrPartitionException'],
    background:
      'A default broker creates a missing topic, so this needs auto.create.topics.enable=false. The producer keeps asking after the error UNKNOWN_TOPIC_OR_PARTITION, because the topic may be created soon. Each call of send() blocks for the whole max.block.ms. Since Kafka 3.9, the cause of the TimeoutException names the error.',
  },
  'tls-mismatch': {
    problem: PRODUCER_BLOCKS,
    keywords: [NOT_PRESENT, 'Bootstrap broker disconnected', 'SSL handshake failed'],
    background:
      'The broker closes each connection, and the client retries without reporting a TLS error. A client without TLS also mistakes the broker’s TLS alert for the start of a response of about 350 MB. With a small heap, the client then gets an OutOfMemoryError, which is not simulated.',
  },
  'fast-producer': {
    problem: RECORDS_TIME_OUT,
    keywords: [EXPIRING, 'slow broker', 'throughput'],
    background:
      'A broker serves one request per connection at a time, and a request has at most one batch per partition. The time that a record waits in the producer’s queue counts toward delivery.timeout.ms.',
  },
  'no-coordinator': {
    problem: CALL_TIMES_OUT,
    keywords: [
      'TimeoutException: Timeout of 60000ms expired before successfully committing offsets',
      'COORDINATOR_NOT_AVAILABLE',
    ],
    background:
      'A consumer needs its group’s coordinator to commit offsets or to read committed offsets, but not to fetch records. There is no coordinator if the topic __consumer_offsets cannot be created, for example if there are fewer brokers than offsets.topic.replication.factor.',
  },
  'no-response': {
    problem: QUESTIONS,
    keywords: ['producer hangs', 'producer stuck', 'producer timeout', 'network outage'],
    background:
      'The producer gives up on each attempt after request.timeout.ms, and retries until delivery.timeout.ms expires. When a frozen broker continues, it can still write a record that the producer has reported as failed. Here no other broker takes over.',
  },
  'mute-broker': {
    problem: RECORDS_TIME_OUT,
    keywords: [DISCONNECTED, 'KIP-19'],
    background:
      'TCP does not notice a broker that reads requests but never responds. The Java producer of Kafka 0.8.2 has no timeout for that, so it waits until the broker closes the connection. A real broker does that with a connection that has been idle for 10 min. KIP-19 added request.timeout.ms. When it expires, the client closes the connection, and all requests on that connection fail.',
  },
  'unanswered-request': {
    problem: PRODUCER_BLOCKS,
    keywords: ['KIP-19'],
    background:
      'The producer opens a connection for the first record. It sends the second record on that connection after the broker has gone offline. The kernel keeps resending the data until tcp_retries2 is used up.',
  },
  'until-tcp-gives-up': {
    problem: PRODUCER_BLOCKS,
    keywords: ['KIP-19', 'KIP-8', 'tcp_retries2'],
    background:
      'The kernel keeps resending lost data until tcp_retries2 is used up. flush() and close() wait for all requests, so without a request timeout they wait until the kernel gives up. Kafka 0.8.2 has no flush(), so one variant adds that call.',
  },
  'unsent-batch': {
    problem: RECORDS_TIME_OUT,
    keywords: ['TimeoutException: Batch Expired', 'KIP-19'],
    background:
      'A batch stays in the producer’s buffer until there is a connection to its leader. The first draft of KIP-19 started its timeout only when a request was sent. Kafka 0.9 also expires batches that are still in the buffer.',
  },
  'exact-boundary': {
    problem: RECORDS_TIME_OUT,
    keywords: [TIMED_OUT, 'Disconnecting from node due to request timeout'],
    background:
      'A request times out only when it is older than request.timeout.ms. If the client checks exactly at the deadline, the request has not timed out yet. The next check can come a whole request timeout later.',
  },
  'late-answer': {
    problem: RECORDS_FAIL,
    keywords: [DISCONNECTED, TIMED_OUT, 'Cancelled in-flight PRODUCE request due to node being disconnected'],
    background:
      'When one request times out, the client closes the connection. All other requests in flight on it fail too, although the broker may still process them.',
  },
  'retries-add-up': {
    problem: RECORDS_TIME_OUT,
    keywords: [EXPIRING, RETRYING, 'NETWORK_EXCEPTION', 'KIP-91', 'records time out'],
    background:
      'Each attempt has its own request.timeout.ms, and the producer waits for retry.backoff.ms between attempts. Since Kafka 2.1, delivery.timeout.ms limits the total time (KIP-91).',
  },
  'delivery-budget': {
    problem: RECORDS_TIME_OUT,
    keywords: [EXPIRING, 'KIP-91'],
    background:
      'delivery.timeout.ms starts when the batch is created. It covers the time in the queue, all attempts and all backoffs (KIP-91). It does not cover the time in which send() blocks.',
  },
  'batch-expiry': {
    problem: RECORDS_TIME_OUT,
    keywords: [`${EXPIRING} plus linger time`, 'Batch Expired', 'LEADER_NOT_AVAILABLE', 'KIP-19', 'KIP-91'],
    background:
      'From Kafka 0.9 to 2.0, a batch that cannot be sent expires after request.timeout.ms (KIP-19). Since Kafka 2.1, it expires after delivery.timeout.ms, counted from the creation of the batch (KIP-91).',
  },
  'dead-leader-record': {
    problem: RECORDS_TIME_OUT,
    keywords: [EXPIRING, 'Disconnecting from node due to socket connection setup timeout', 'KIP-91', 'KIP-601'],
    background:
      'A record waits in the producer while there is no connection to its leader. It fails only when its batch expires. In Kafka 0.8.2, batches never expire.',
  },
  'refused-leader': {
    problem: RECORDS_TIME_OUT,
    keywords: [
      EXPIRING,
      'ConnectException: Connection refused',
      'Connection to node could not be established. Broker may not be available',
      'KIP-144',
    ],
    background:
      'A record does not fail when a connection attempt fails, and that attempt does not count as one of the record’s retries. The record stays in its batch until a connection opens or the batch expires.',
  },
  'leader-moves': {
    problem: RECORDS_FAIL,
    keywords: [
      'NotLeaderOrFollowerException',
      'NotLeaderForPartitionException',
      'NOT_LEADER_OR_FOLLOWER',
      RETRYING,
      'KAFKA-15415',
    ],
    background:
      'The old leader responds with NOT_LEADER_OR_FOLLOWER. The producer then requests metadata and retries, if a retry is left. Since Kafka 3.6.1, it skips retry.backoff.ms for a new leader.',
  },
  'close-in-flight': {
    problem: PRODUCER_BLOCKS,
    keywords: [
      'KafkaException: Producer is closed forcefully',
      'IllegalStateException',
      'Proceeding to force close the producer',
      'KIP-15',
    ],
    background:
      'close() waits until all records have completed. Since Kafka 0.9, it can take a timeout, after which the remaining records fail.',
  },
  'max-block': {
    problem: PRODUCER_BLOCKS,
    keywords: [
      'TimeoutException: Topic not present in metadata after 60000 ms',
      'Failed to update metadata after 60000 ms',
      'send() hangs in the producer',
      MAX_BLOCK,
      'KIP-19',
    ],
    background:
      'The first send() to a topic blocks until the producer has its metadata. After max.block.ms, it returns a failed future and does not throw. Kafka 0.8.2 uses metadata.fetch.timeout.ms instead.',
  },
  'network-or-timeout': {
    problem: RECORDS_FAIL,
    keywords: [DISCONNECTED, TIMED_OUT, 'NETWORK_EXCEPTION', 'REQUEST_TIMED_OUT', 'KAFKA-14317'],
    background:
      'When a request times out, the client closes the connection. Before Kafka 3.5, the producer then reports a NetworkException. Since Kafka 3.5, it reports a TimeoutException (KAFKA-14317).',
  },
  duplicates: {
    problem: RECORDS_FAIL,
    keywords: ['duplicate records', 'idempotent producer', 'at least once', RETRYING, 'KIP-98'],
    background:
      'A request that times out may still be processed by the broker. A retry then writes the record again. With enable.idempotence=true, the broker recognizes the batch by its sequence number (KIP-98).',
  },
  'buffer-full': {
    problem: PRODUCER_BLOCKS,
    keywords: [
      'BufferExhaustedException',
      'TimeoutException: Failed to allocate memory within the configured max blocking time',
      'KIP-19',
      'KAFKA-3720',
    ],
    background:
      'A batch uses a part of buffer.memory until it is delivered or fails. When no memory is left, send() blocks for up to max.block.ms, and then returns a failed future. The Java producer of Kafka 0.8.2 blocks without a limit or throws, depending on block.on.buffer.full.',
  },
  'sweep-delivery-timeout': {
    problem: WHICH_VALUE,
    keywords: ['KIP-19', 'KIP-91', 'sweep'],
    background:
      'The producer retries until the delivery timeout expires. After an outage, it needs time to connect again.',
  },
  'break-producer': {
    problem: TO_BREAK,
    keywords: ['playground', 'sandbox'],
    background:
      'Each broker leads one partition, and no other broker takes it over in this lab. The Java producer of Kafka 0.8.2 has no request timeout, so it waits until the kernel gives up or the fault ends.',
  },
}
