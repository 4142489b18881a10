// The explanation and source of each rule of librdkafka's connections and metadata requests.

import type { RuleIds, RuleTexts } from '../../../../base/core/trace/rules.ts'
// The page has no simulation that would declare these rules.
import '../../../../simulation/client/trace/sparseRules.ts'

export const sparseRuleTexts: RuleTexts<RuleIds<typeof import('../../../../simulation/client/trace/sparseRules.ts')>> =
  {
    'wait-timeout-scan': {
      source: 'rd_kafka_broker_timeout_scan',
      description:
        'The client checks the timeouts of each connection once a second, so it can notice a timeout up to 1 s late.',
    },
    'wait-each-second': {
      source: 'rd_kafka_1s_tmr_cb',
      description: 'Each second, the client checks that it has a ready connection and that its leaders are available.',
    },
    'wait-attempt-interval': {
      source: 'rd_kafka_connect_any',
      description:
        'Between two attempts to connect to random brokers, the client waits at least half of reconnect.backoff.ms. That minimum is always between 11 ms and 1 s.',
    },
    'wait-leader-query': {
      source: 'rd_kafka_metadata_leader_query_tmr_cb',
      description:
        'The time between two metadata requests for a leader doubles from retry.backoff.ms to retry.backoff.max.ms.',
    },
    'chosen-untried': {
      source: 'rd_kafka_connect_any',
      description: 'No connection is ready. The client chooses a random broker that it has not tried yet.',
    },
    'chosen-at-random': {
      source: 'rd_kafka_connect_any',
      description: 'No connection is ready. The client chooses a random broker to which it is not connecting.',
    },
    'chosen-last-sent': {
      source: 'rd_kafka_broker_weight_usable',
      description:
        'The client takes the ready connection on which it last sent a request, even if that broker has stopped responding. It compares those times in whole seconds.',
    },
    'connect-any': {
      source: 'rd_kafka_connect_any',
      description:
        'The client needs one ready connection. It starts this attempt without waiting for its earlier attempts.',
    },
    'api-versions-limited': {
      source: 'rd_kafka_ApiVersionRequest',
      description:
        'A new connection first asks for the API versions, and waits for up to api.version.request.timeout.ms.',
    },
    'api-versions-timed-out': {
      source: 'rd_kafka_ApiVersionRequest',
      description:
        'The broker accepted the connection, but did not respond to ApiVersions within api.version.request.timeout.ms.',
    },
    'broker-dropped': {
      source: 'rd_kafka_broker_decommission',
      description:
        'The broker is no longer in the client’s list. The client forgets that broker, and cancels the requests to it at once.',
    },
    'bootstrap-dropped': {
      source: 'rd_kafka_metadata_decommission_unavailable_brokers',
      description: 'The client has a new list of brokers, so it drops its connections to the bootstrap servers.',
    },
    'all-brokers-down': {
      source: 'rd_kafka_broker_set_state, rd_kafka_rebootstrap_tmr_cb',
      description:
        'Every known broker has failed. The client forgets them and their backoffs, and returns to its bootstrap servers.',
    },
    'query-on-connect': {
      source: 'rd_kafka_broker_connect_up',
      description: 'A connection is ready, and the client has no metadata yet.',
    },
    'query-on-disconnect': {
      source: 'rd_kafka_broker_fail',
      description:
        'After a lost connection, the client asks for metadata once, but only if another connection is ready.',
    },
    'query-each-second': {
      source: 'rd_kafka_topic_scan_all',
      description:
        'Each second, the client requests metadata if a leader is unknown, in backoff or connecting. A leader counts as working while the client waits for its ApiVersions response.',
    },
    'query-leader': {
      source: 'rd_kafka_metadata_fast_leader_query',
      description: 'The topic is new, or a leader has failed. The client requests metadata until it gets a response.',
    },
    'record-waits-for-metadata': {
      source: 'rd_kafka_msg_partitioner',
      description:
        'produce() returns at once. The record waits in the queue for metadata, and that time counts toward message.timeout.ms.',
    },
    'record-timed-out-without-metadata': {
      source: 'rd_kafka_topic_scan_all',
      description: 'The metadata did not arrive within message.timeout.ms, so the record fails with _MSG_TIMED_OUT.',
    },
    'query-periodic': {
      source: 'rd_kafka_metadata_refresh_cb',
      description:
        'The client requests metadata every topic.metadata.refresh.interval.ms, even if it got other updates in between.',
    },
  }
