// The transaction timeout of Flink's Kafka sinks (KafkaSinkBuilder and FlinkKafkaProducer).

import { lineNumberAt, type Source } from '../pair.ts'

const EXACTLY_ONCE = /(?:DeliveryGuarantee|Semantic)\.EXACTLY_ONCE/

/** It is a note and no finding, because the job can get further properties from anywhere. */
export function noteFlinkTimeout({ text, note }: Source): void {
  const index = text.search(EXACTLY_ONCE)
  if (index < 0 || !/KafkaSink|FlinkKafkaProducer/.test(text) || /transaction.timeout/i.test(text)) return
  note(
    lineNumberAt(text, index),
    'With exactly-once, Flink’s sink uses a transaction.timeout.ms of 1 h unless the job sets another. The brokers’ transaction.max.timeout.ms is 15 min by default. With both defaults, the sink fails.',
  )
}
