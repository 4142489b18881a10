// The texts of the timers of a librdkafka client. They were written from its source and its CONFIGURATION.md.

import type { TimerHelp, TimerHelps } from '../../../../../base/core/timerHelp.ts'
import { LIBRDKAFKA_NAME } from '../../../../../base/kafka/clients.ts'
import type { ClientTimerId } from '../periodList.ts'

const EACH_SECOND = 'The client checks this timeout once a second, so it can notice it up to 1 s late.'

type OwnId = Exclude<ClientTimerId, 'api' | 'idle-limit' | 'broker-idle' | KernelId>
type KernelId = 'syn-retries' | 'tcp-retries' | 'retransmission' | 'keepalive' | 'arp'

const ofClient: TimerHelps<OwnId> = {
  'max-block': {
    starts: 'never. produce() queues the record and returns, even without metadata.',
    stops: 'never.',
    expiry: 'It does not expire. If the queue is full, produce() fails at once with _QUEUE_FULL.',
    relation: 'queue.buffering.max.messages and queue.buffering.max.kbytes limit the queue.',
    source: 'rd_kafka_msg_partitioner, rd_kafka_curr_msgs_add',
  },
  delivery: {
    starts: 'when produce() queues the record. A retry does not restart it.',
    stops: 'when the record is acknowledged, or fails with an error that is not retried.',
    expiry: 'The delivery report has the error _MSG_TIMED_OUT. A record that was sent may still be written.',
    relation: `It covers all waits of a record: for metadata, for linger.ms, for a connection, for responses and between retries. Each record has its own timer, and a request times out when its oldest record expires. With 0, there is no limit. ${EACH_SECOND}`,
    log: 'Local: Message timed out',
    source: 'rd_kafka_broker_toppar_msgq_scan, rd_kafka_topic_scan_all',
  },
  linger: {
    starts: 'when a record is queued for a partition.',
    stops: 'when a batch is full, or the application calls flush().',
    expiry: 'The producer sends the records as soon as the connection to their leader can take a request.',
    relation: 'It counts toward message.timeout.ms, and must be shorter than that timeout.',
    source: 'rd_kafka_msgq_allow_wakeup_at',
  },
  close: {
    starts: 'when the application calls flush() with a timeout, before it destroys the producer.',
    stops: 'when all records are acknowledged or have failed.',
    expiry:
      'flush() returns. The remaining records stay queued and can still be written, until the application purges or destroys the producer.',
    relation: 'Without this timeout, flush() can wait as long as message.timeout.ms.',
    default: 'no limit',
    source: 'rd_kafka_flush, rd_kafka_purge',
  },
  request: {
    starts: 'when the client sends a request. Each retry gets a new timer.',
    stops: 'when the response arrives.',
    expiry:
      'The client closes the connection, which fails all requests on it. The producer sends their records again. The broker may have written the records already, so a retry without idempotence can write them twice.',
    relation: `${EACH_SECOND} It limits one attempt, and message.timeout.ms limits all attempts together. A request times out sooner if its oldest record expires. librdkafka’s own request.timeout.ms only limits how long the leader waits for its followers.`,
    log: 'Timed out ProduceRequest in flight (after 60342ms, timeout #0)',
    source: 'rd_kafka_broker_timeout_scan, rd_kafka_ProduceRequest',
  },
  'api-versions': {
    starts: 'when the client sends ApiVersions on a new connection.',
    stops: 'when the response arrives.',
    expiry: 'The client closes the connection. It asks for metadata if another connection is ready.',
    relation:
      'If socket.timeout.ms is shorter, that timeout applies instead. A frozen broker still accepts connections, so the client gives up on each new connection to it after this time.',
    source: 'rd_kafka_ApiVersionRequest, rd_kafka_broker_handle_ApiVersion',
  },
  setup: {
    starts: 'when the client starts to connect to a broker.',
    stops: 'when TCP, TLS, ApiVersions and SASL are done, or the attempt fails.',
    expiry: 'The client closes the socket, and tries again after the reconnect backoff.',
    relation:
      'It never grows. While no connection is ready, the client tries other brokers without waiting for this timeout. If the kernel gives up on the connection first, the attempt fails then.',
    log: 'Connection setup timed out in state CONNECT',
    source: 'rd_kafka_broker_thread_main',
  },
  'retry-backoff': {
    starts: 'when a request fails with a retriable error, such as a timeout.',
    stops: 'only when its time is over.',
    expiry: 'The client sends the records again as soon as it has a connection.',
    relation:
      'By default, retries is 2147483647, so the producer keeps retrying until message.timeout.ms expires. A lost connection or a request that times out counts as a retry, but NOT_LEADER_OR_FOLLOWER does not. The backoff doubles up to retry.backoff.max.ms.',
    source: 'rd_kafka_handle_Produce_error, rd_kafka_retry_msgq',
  },
  'reconnect-backoff': {
    starts: 'when a connection attempt starts. If the attempt takes long to fail, the backoff is already over.',
    stops: 'early if all brokers have failed. The client then starts again from its bootstrap servers.',
    expiry: 'The client may connect to that broker again.',
    relation:
      'The client has a separate backoff for each broker. It doubles up to reconnect.backoff.max.ms, and varies at random from −25% to +50%. While a leader is in backoff, the client asks for metadata each second.',
    source: 'rd_kafka_broker_update_reconnect_backoff',
  },
  'metadata-age': {
    starts: 'when the client starts, and again each time that it expires.',
    stops: 'only when it expires.',
    expiry: 'The client asks for metadata on the ready connection on which it last sent a request.',
    relation:
      'The metadata request can go to a leader that has stopped responding. A short interval then does not help, because the client waits until socket.timeout.ms expires.',
    source: 'rd_kafka_metadata_refresh_cb, rd_kafka_broker_weight_usable',
  },
  rebootstrap: {
    starts: 'when the client starts to try to update its metadata.',
    stops: 'when it gets metadata.',
    expiry: 'The client starts again from bootstrap.servers.',
    relation: 'The client also starts again from bootstrap.servers as soon as all brokers have failed.',
    source: 'rd_kafka_rebootstrap_tmr_cb',
  },
  idle: {
    starts: 'after the last traffic on a connection.',
    stops: 'at the next traffic, which restarts it.',
    expiry: 'The client closes the connection. It opens a new one for its next request.',
    relation: 'It should be shorter than the idle limit of any load balancer between the client and the broker.',
    log: 'Connection max idle time exceeded',
    logLevel: 'This is a debug message, so you see it only with debug=broker.',
    default: '0, which turns it off, or 230 s if the bootstrap servers contain “azure”',
    source: 'rd_kafka_broker_idle_check',
  },
}

/** Where the texts of the timers outside the client are only true of the Java client. Its examples are Java's too. */
const ofOthers: { readonly [id in Exclude<ClientTimerId, OwnId>]?: Partial<TimerHelp> } = {
  'syn-retries': { log: undefined, tooLong: undefined },
  'tcp-retries': {
    relation:
      'By default, the socket timeout expires much earlier. This timer does not detect a frozen broker, because the broker’s kernel still acknowledges data.',
    log: undefined,
    tooLong: undefined,
  },
  keepalive: {
    relation:
      'librdkafka enables keepalive only with socket.keepalive.enable=true, and uses the kernel’s intervals. A load balancer’s idle limit is usually shorter.',
  },
  'broker-idle': {
    relation:
      'This is connections.max.idle.ms in the broker’s configuration. By default, librdkafka keeps idle connections open, so the broker closes them. This value should be below the idle limit of a load balancer.',
    source: 'SocketServer',
  },
}

/** `ofJava` has the texts of the same timers with a Java client. */
export function librdkafkaHelp(ofJava: TimerHelps<ClientTimerId>): TimerHelps<ClientTimerId> {
  const helps = { ...ofJava }
  for (const id of Object.keys(ofClient) as OwnId[]) helps[id] = { ...ofClient[id], sourceIn: LIBRDKAFKA_NAME }
  for (const id of Object.keys(ofOthers) as (keyof typeof ofOthers)[]) helps[id] = { ...ofJava[id], ...ofOthers[id] }
  return helps
}
