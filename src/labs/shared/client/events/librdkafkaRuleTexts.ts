// The texts and sources of the rules that librdkafka shares with the Java client. An entry without a description keeps
// the one of the Java client. A rule that only librdkafka has is described where it is declared.

import type { RuleText } from '../../../../base/core/trace/rules.ts'

export type OwnRuleTexts = { readonly [id: string]: Partial<RuleText> | undefined }

/** `source` is a function of librdkafka, without its prefix. */
export const inLibrdkafka = (source: string, description?: string): Partial<RuleText> => ({
  source: `rd_kafka_${source}`,
  ...(description && { description }),
})

const SERVE = 'toppar_producer_serve'
const PRODUCE_ERROR = 'handle_Produce_error'
const PRODUCER_ID = 'idemp_pid_fsm'
const THREAD = 'broker_thread_main'

export const librdkafkaRuleTexts: OwnRuleTexts = {
  // Connections and requests.
  'wait-nothing': inLibrdkafka(THREAD, 'Then the client continues with its pending work.'),
  'wait-call': { source: 'the scenario', description: 'The application then makes its next call.' },
  'wait-caller': { source: 'the scenario', description: 'The application waits.' },
  'wait-reconnect': inLibrdkafka(THREAD, 'The client needs a broker whose reconnect backoff is not over yet.'),
  'wait-setup-timeout': inLibrdkafka(
    THREAD,
    'At the end of this wait, a connection attempt reaches its setup timeout.',
  ),
  'nothing-ends': inLibrdkafka(THREAD, 'This wait does not have a timeout.'),
  'handshake-stalls': inLibrdkafka('transport_io_event'),
  'connect-caller': inLibrdkafka(THREAD, 'The client needs this broker, and its reconnect backoff is over.'),
  'setup-timed-out': inLibrdkafka(
    THREAD,
    'The client gives up on a connection that is not ready within the setup timeout.',
  ),
  'request-timed-out': inLibrdkafka(
    'broker_timeout_scan',
    'Each second, the client checks its requests. If a request is older than its timeout, the client closes the whole connection.',
  ),
  'one-request-at-a-time': {
    description:
      'A broker reads the next request of a connection only after it has finished the previous one. The wait counts toward socket.timeout.ms.',
  },
  'idle-expired': inLibrdkafka('broker_idle_check', 'The client closes a connection after connections.max.idle.ms.'),
  'broker-closed-idle': { source: 'SocketServer' },
  'disconnect-seen': inLibrdkafka('broker_fail', 'The client notices that the connection is closed.'),
  'reconnect-backoff': inLibrdkafka('broker_update_reconnect_backoff'),
  'tcp-up': inLibrdkafka('transport_io_event'),
  'api-versions-queued': inLibrdkafka('ApiVersionRequest'),
  ready: inLibrdkafka('broker_connect_up'),
  'authentication-failed': inLibrdkafka('broker_fail'),
  'tls-mismatch': inLibrdkafka('broker_fail'),
  'user-sent': inLibrdkafka('broker_buf_enq1'),
  'answer-handled': inLibrdkafka('req_response', 'The client reads the response.'),
  cancelled: inLibrdkafka('broker_fail'),
  // Metadata.
  'wait-metadata-age': inLibrdkafka(
    'metadata_refresh_cb',
    'At the end of this wait, the next periodic metadata update is due.',
  ),
  'send-goes-on': inLibrdkafka('msg_partitioner', 'The metadata is available, so the record can be sent.'),
  'update-failed': inLibrdkafka('handle_Metadata', 'The metadata request has failed.'),
  'rebootstrap-triggered': inLibrdkafka('rebootstrap_tmr_cb'),
  'metadata-sent': inLibrdkafka('MetadataRequest'),
  'update-requested': inLibrdkafka(
    'metadata_refresh_topics',
    'The client does not know the leader of a partition that it needs.',
  ),
  'update-arrived': inLibrdkafka('parse_Metadata'),
  'topic-unknown': inLibrdkafka('topic_set_notexists'),
  'leader-unknown': inLibrdkafka('topic_scan_all', 'The client asks for metadata while a leader is unknown.'),
  'error-asks-for-update': inLibrdkafka(PRODUCE_ERROR, 'The error shows that the metadata may be stale.'),
  // Records.
  'wait-linger': inLibrdkafka(SERVE, 'The producer sends the records when linger.ms has passed.'),
  'wait-batch-backoff': inLibrdkafka(SERVE),
  'wait-delivery-timeout': inLibrdkafka(SERVE, 'The producer checks its queues for expired records each second.'),
  'held-by-linger': inLibrdkafka(SERVE),
  'held-by-backoff': inLibrdkafka(SERVE),
  'held-without-leader': inLibrdkafka('topic_scan_all'),
  'held-by-connection': inLibrdkafka(SERVE),
  'held-by-requests': inLibrdkafka(SERVE),
  'batch-opened': inLibrdkafka(
    'toppar_enq_msg',
    'The producer queues the record. Both linger.ms and message.timeout.ms count from this moment.',
  ),
  'batch-drained': inLibrdkafka(SERVE, 'Records leave the queue when the connection to their leader is ready.'),
  'produce-sent': inLibrdkafka(
    'ProduceRequest',
    'The client waits for the response for up to socket.timeout.ms, or until the oldest record of the request expires.',
  ),
  'batch-retried-in-order': inLibrdkafka(
    PRODUCE_ERROR,
    'After a retriable failure, the records return to their queue in their original order.',
  ),
  'batch-expired': inLibrdkafka(
    'broker_toppar_msgq_scan',
    'Each second, the client fails the queued records that are older than message.timeout.ms.',
  ),
  'retries-exhausted': inLibrdkafka(PRODUCE_ERROR, 'The attempt failed, and no retry is left.'),
  'not-retriable': inLibrdkafka(PRODUCE_ERROR, 'The broker returned an error that is not retriable.'),
  'close-forced': inLibrdkafka(
    'purge',
    'After flush() times out, the application destroys the producer with its remaining records.',
  ),
  'close-done': inLibrdkafka('flush'),
  'send-after-close': inLibrdkafka('destroy'),
  'partitions-after-close': inLibrdkafka('destroy', 'A closed producer does not fetch metadata.'),
  // Idempotence.
  'held-without-producer-id': inLibrdkafka(
    SERVE,
    'The producer does not send records until it has a producer ID. The records can still expire while they wait.',
  ),
  'producer-id-sent': inLibrdkafka(
    PRODUCER_ID,
    'The InitProducerId request times out after socket.timeout.ms, and the producer sends it again.',
  ),
  'producer-id-received': inLibrdkafka(PRODUCER_ID),
}
