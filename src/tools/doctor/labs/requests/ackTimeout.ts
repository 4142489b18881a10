// Tells the owner of a librdkafka producer that its request.timeout.ms does not do what the Java client's does.
// Kafka: rd_kafka_msgset_writer_write_Produce_header sends the value to the leader, and the client does not wait for it.

import type { Section } from '../../../../analysis/configFiles/types.ts'
import type { Configuration, SectionRemark } from '../../check.ts'

export function remarkOnAckTimeout({ component, entries }: Section, config: Configuration): SectionRemark | undefined {
  if (component !== 'producer' || !config.librdkafka) return undefined
  const isSet = (name: string): boolean => entries.some(({ key }) => key === name)
  if (!isSet('request.timeout.ms') || isSet('socket.timeout.ms')) return undefined
  return {
    says: 'In librdkafka, request.timeout.ms only tells the leader how long to wait for its followers. To change how long the producer waits for a broker that does not respond, set socket.timeout.ms.',
  }
}
