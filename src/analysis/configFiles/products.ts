// Tells from the names around a key whether it is Kafka's or another product's.

import { squash } from './keys.ts'

const KAFKA = /^(kafka|rdkafka|msk|redpanda)$/
const LIST = /^(producer|consumer|topic)s$/
/** These have timeouts, retries, producers or consumers of their own. */
const OTHERS = new Set(
  `zookeeper zk redis http https servlet multipart grpc rest web datasource db database jdbc hikari jpa sql mysql
  postgres postgresql mongo mongodb cassandra elastic elasticsearch opensearch clickhouse influx influxdb hdfs dfs
  s3 sqs kinesis pubsub rabbit rabbitmq amqp jms mqtt nats pulsar rocketmq dubbo feign eureka mail smtp ldap
  registry confluent ksql center history curator activemq zeromq artemis sns tomcat hbase consul etcd`.split(/\s+/),
)

/** The words of a name in any spelling, in lower case. */
export const wordsOf = (text: string): string[] => text.match(/[A-Z]+\d*(?![a-z])|[A-Z]?[a-z]+\d*/g)?.map(squash) ?? []

/** The last product decides: `kafka.zookeeper` is ZooKeeper's, and `elasticsearch.kafka` is Kafka's. Undefined without any. */
export function productIn(words: readonly string[]): 'kafka' | 'other' | undefined {
  // In `kafka.consumers.mail`, the last word is the name of a consumer.
  const product = words
    .filter((_, n) => !LIST.test(words[n - 1] ?? ''))
    .findLast((word) => KAFKA.test(word) || OTHERS.has(word))
  if (product === undefined) return undefined
  return KAFKA.test(product) ? 'kafka' : 'other'
}
