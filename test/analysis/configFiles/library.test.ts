import { expect, test } from 'vitest'
import type { ReadOptions } from '../../../src/analysis/configFiles/context.ts'
import { readInput } from '../../../src/analysis/configFiles/read.ts'

const map = `conf = {'bootstrap.servers': 'k:9092', 'linger.ms': 5}`

test.each<[string, string, string, ReadOptions?]>([
  ['an import in Python', `from confluent_kafka import Producer\n${map}`, 'librdkafka file'],
  [
    'an import next to another library',
    `from kafka import KafkaAdminClient\nimport confluent_kafka\n${map}`,
    'librdkafka file',
  ],
  [
    'an import in Rust',
    'use rdkafka::ClientConfig;\nlet c = ClientConfig::new().set("linger.ms", "5");',
    'librdkafka file',
  ],
  ['an import in a comment', `# import confluent_kafka\n${map}`, 'librdkafka guess'],
  ['Python without an import', map, 'librdkafka guess'],
  ['PySpark', `from pyspark.sql import SparkSession\n${map}`, 'java file'],
  ['JVM code with a stray name', 'props.put("message.timeout.ms", "5000");\nprops.put("acks", "1");', 'java file'],
  ['plain properties', 'acks=1\nlinger.ms=5', 'java default'],
  ['a name of librdkafka', 'acks=1\nmessage.timeout.ms=5000', 'librdkafka file'],
  [
    'a Java class',
    'sasl.mechanisms=PLAIN\nkey.serializer=org.apache.kafka.common.serialization.LongSerializer',
    'java file',
  ],
  ['JAAS', 'socket.keepalive.enable=true\nsasl.jaas.config=x', 'java file'],
  ['a broker with a stray name', 'node.id=1\nsocket.keepalive.enable=true', 'java file'],
  ['Spring with a stray name', 'spring.kafka.producer.properties.message.timeout.ms=5', 'java file'],
  ['1 name of each library', 'message.timeout.ms=5000\nmax.block.ms=5', 'librdkafka guess'],
  ['more names of Java', 'message.timeout.ms=5000\nmax.block.ms=5\nbuffer.memory=5', 'java guess'],
  ['an application’s own name', 'kafka.sasl.username=a\nkafka.linger.ms=5', 'java default'],
  ['a name that the Scala producer has too', 'metadata.broker.list=k:9092', 'librdkafka guess'],
  ['the Scala producer', 'metadata.broker.list=k:9092\nproducer.type=async', 'java file'],
  ['an old release', 'metadata.broker.list=k:9092', 'java default', { kafka: '0.10.2' }],
  ['the option', 'import "github.com/IBM/sarama"', 'java option', { library: 'java' }],
])('%s', (_, text, expected, options) => {
  const { value, basis } = readInput(text, options).context.library
  expect(`${value} ${basis}`).toBe(expected)
})

test.each([
  ['Sarama', 'package a\nimport (\n\t"github.com/IBM/sarama"\n)', 3],
  ['franz-go', 'package a\nimport "github.com/twmb/franz-go/pkg/kgo"', 2],
  ['segmentio/kafka-go', 'package a\nimport (\n\tkafka "github.com/segmentio/kafka-go"\n)', 3],
  ['KafkaJS', "const { Kafka } = require('kafkajs')", 1],
  ['KafkaJS', "import {\n  Kafka,\n} from 'kafkajs'", 3],
  ['kafka-python', `from kafka import KafkaProducer\n${map}`, 1],
  ['kafka-python', "p = KafkaProducer(bootstrap_servers='k:9092', acks=1)", 1],
  ['aiokafka', 'import aiokafka', 1],
])('%s is named and declined', (name, text, line) => {
  const { sections, notes } = readInput(text)
  expect(sections).toEqual([])
  expect(notes.filter(({ unread }) => unread)).toEqual([{ line, says: expect.stringContaining(name), unread: true }])
})
