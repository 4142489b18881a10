// What each setting of librdkafka is, where that differs from the Java client. These texts load with texts.ts.

import type { SettingText, Texts } from './declared/text.ts'
import {
  ACK_TIMEOUT_KEY,
  API_VERSION_TIMEOUT_KEY,
  KEEPALIVE_KEY,
  OFFSET_STORE_KEY,
  QUEUE_KBYTES_KEY,
  QUEUE_RECORDS_KEY,
  RECEIVE_BUFFER_KEY,
  SEND_BUFFER_KEY,
} from './librdkafkaKeys.ts'

export const textsOnlyOfLibrdkafka: { readonly [key: string]: Texts } = {
  [API_VERSION_TIMEOUT_KEY]: {
    help: 'How long librdkafka waits for the ApiVersions response on a new connection.',
    source: 'rd_kafka_ApiVersionRequest',
    modeled: 'The client closes the connection after this time, or after socket.timeout.ms if that is shorter.',
  },
  [ACK_TIMEOUT_KEY]: {
    help: 'In librdkafka, request.timeout.ms is how long a leader waits for its followers. How long the client waits for a response is set by socket.timeout.ms.',
    source: 'rd_kafka_msgset_writer_write_Produce_header',
    modeled:
      'The client sends this value in each Produce request. With acks=all, the leader responds with REQUEST_TIMED_OUT if its followers take longer than this.',
  },
  [OFFSET_STORE_KEY]: {
    help: 'Whether librdkafka stores an offset for the next commit as soon as poll() returns its record. With false, your code must store each offset after it has processed the record, or nothing is committed.',
    source: 'rd_kafka_update_app_pos',
    modeled: 'With false, the application stores each offset when it has processed the record.',
    leavesOut: 'An application that stores no offsets, or that hands records to other threads.',
  },
  [KEEPALIVE_KEY]: {
    help: 'Whether the kernel sends TCP keepalive probes on the idle connections of librdkafka. The kernel’s own settings decide when, by default after 2 h.',
    source: 'rd_kafka_transport_new',
    modeled: 'With false, the kernel does not send any probes, whatever its own settings are.',
  },
  [QUEUE_RECORDS_KEY]: {
    help: 'The maximum number of records that can wait in a librdkafka producer. 0 means no limit.',
    source: 'rd_kafka_curr_msgs_add',
    modeled: 'A record fails at once if the queue is full.',
    leavesOut: 'An application that waits for room in the queue.',
  },
}

const text = (help: string, source: string): SettingText => ({ help, source })

/** By the stored key, without a prefix. */
export const librdkafkaTexts: { readonly [key: string]: SettingText | undefined } = {
  [SEND_BUFFER_KEY]: text(
    'The size of the socket buffer from which the producer sends. With 0, the kernel chooses it.',
    'rd_kafka_transport_post_connect_setup',
  ),
  [RECEIVE_BUFFER_KEY]: text(
    'The size of the socket buffer in which a consumer receives. With 0, the kernel chooses it.',
    'rd_kafka_transport_post_connect_setup',
  ),
  'socket.timeout.ms': text(
    'How long librdkafka waits for a response. A Produce request times out sooner if its oldest record expires.',
    'rd_kafka_buf_calc_timeout, rd_kafka_broker_timeout_scan',
  ),
  'socket.connection.setup.timeout.ms': text(
    'How long librdkafka waits until a new connection is ready. The time does not grow after a failure.',
    'rd_kafka_broker_thread_main',
  ),
  'reconnect.backoff.ms': text(
    'How long librdkafka waits at first before it connects to a broker again. The wait doubles after each attempt.',
    'rd_kafka_broker_update_reconnect_backoff',
  ),
  'reconnect.backoff.max.ms': text(
    'The longest wait before librdkafka connects to a broker again.',
    'rd_kafka_broker_update_reconnect_backoff',
  ),
  'retry.backoff.ms': text(
    'How long librdkafka waits at first before it sends a request again.',
    'rd_kafka_retry_msgq',
  ),
  'retry.backoff.max.ms': text('The longest wait before librdkafka sends a request again.', 'rd_kafka_retry_msgq'),
  'topic.metadata.refresh.interval.ms': text(
    'How often librdkafka refreshes its metadata, even if nothing has failed. A value of -1 turns this off.',
    'rd_kafka_metadata_refresh_cb',
  ),
  'connections.max.idle.ms': text(
    'How long a connection can be unused before librdkafka closes it. 0 means no limit.',
    'rd_kafka_broker_idle_check',
  ),
  'metadata.recovery.strategy': text(
    'Whether librdkafka starts again from its bootstrap servers when all brokers have failed.',
    'rd_kafka_rebootstrap',
  ),
  'metadata.recovery.rebootstrap.trigger.ms': text(
    'How long librdkafka can be without a metadata response before it starts again from its bootstrap servers.',
    'rd_kafka_rebootstrap_tmr_start_maybe',
  ),
  'client.dns.lookup': text('How librdkafka resolves the bootstrap servers.', 'rd_kafka_brokers_add0'),
  'message.timeout.ms': text(
    'How long a record can wait for its acknowledgment, with all retries. 0 means no limit.',
    'rd_kafka_broker_toppar_msgq_scan',
  ),
  'max.in.flight.requests.per.connection': text(
    'The maximum number of requests on one connection that can wait for a response. With idempotence, it is at most 5.',
    'rd_kafka_send',
  ),
  retries: text(
    'How many times librdkafka sends a record again. A retry does not count if the broker answered that it is not the leader.',
    'rd_kafka_handle_Produce_error',
  ),
  'linger.ms': {
    ...text('How long librdkafka collects records before it sends a batch.', 'rd_kafka_toppar_producer_serve'),
    leavesOut: 'Fractions of a millisecond. The simulation rounds them up.',
  },
  acks: text('Which replicas must have a record before the leader acknowledges it.', 'rd_kafka_ProduceRequest'),
  'enable.idempotence': text(
    'Whether the broker recognizes a retry of a batch that it already has, and does not write it again. It is off by default.',
    'rdkafka_idempotence.c',
  ),
  'batch.size': text('The largest size of a batch, in bytes.', 'rd_kafka_msgset_writer_write_msgq'),
  [QUEUE_KBYTES_KEY]: text(
    'The total size of the records that can wait in the producer, in kilobytes. A record fails at once if it does not fit.',
    'rd_kafka_curr_msgs_add',
  ),
  'session.timeout.ms': text(
    'How long a consumer can be without a successful heartbeat. Both the coordinator and librdkafka then end its session.',
    'rd_kafka_cgrp_session_timeout_check',
  ),
  'heartbeat.interval.ms': text('The time between a consumer’s heartbeats.', 'rd_kafka_cgrp_heartbeat'),
  'max.poll.interval.ms': text(
    'The longest time between two polls. After that, the consumer leaves its group. It must be at least session.timeout.ms.',
    'rd_kafka_cgrp_max_poll_interval_check_tmr_cb',
  ),
  'fetch.wait.max.ms': text('How long a broker can hold a fetch that has no records.', 'rd_kafka_broker_fetch_toppars'),
  'enable.auto.commit': text(
    'Whether librdkafka commits offsets in the background.',
    'rd_kafka_cgrp_offset_commit_tmr_cb',
  ),
  'auto.commit.interval.ms': text(
    'The time between automatic commits. With 0, a consumer commits only in a rebalance and when it closes.',
    'rd_kafka_cgrp_offset_commit_tmr_cb',
  ),
  'partition.assignment.strategy': text(
    'With range and roundrobin, all consumers give up their partitions in a rebalance. With cooperative-sticky, they give up only the partitions that move.',
    'rdkafka_assignor.c',
  ),
}
