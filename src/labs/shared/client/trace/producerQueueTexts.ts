// The text and source of the producer's rules that only librdkafka has.

export const queueRuleTexts = {
  'queue-full': {
    source: 'rd_kafka_curr_msgs_add',
    description:
      'The producer’s queue is full: it has reached queue.buffering.max.messages or queue.buffering.max.kbytes. The call fails at once with _QUEUE_FULL.',
  },
  'produce-expired': {
    source: 'rd_kafka_ProduceRequest; rd_kafka_broker_timeout_scan',
    description:
      'A PRODUCE request times out when its oldest record reaches message.timeout.ms. The client checks this once a second, and then closes the connection.',
  },
  'retried-for-free': {
    source: 'rd_kafka_handle_Produce_error',
    description:
      'The error means that the leader or the sequence number was out of date. The records return to their queue, and this does not count as a retry.',
  },
  'held-until-drained': {
    source: 'rd_kafka_idemp_drain_toppar; rd_kafka_idemp_drain_epoch_bump',
    description:
      'After an error or a change of leader, the producer waits for the partition’s requests in flight before it sends more. After a gap in the sequence numbers, as when a record expires, it waits for the requests of all partitions.',
  },
  'held-by-records-in-flight': {
    source: 'rd_kafka_toppar_producer_serve',
    description:
      'With idempotence, the producer does not send more to a partition that has five or more records in flight.',
  },
  'topic-unknown': {
    source: 'rd_kafka_topic_set_notexists; rd_kafka_msg_partitioner',
    description:
      'The topic is still missing from the metadata 30 s after the client first used it (topic.metadata.propagation.max.ms). Queued records fail, and so does each new call.',
  },
}
