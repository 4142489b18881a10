// The words that people use in forums and design reviews, such as "RF", "static membership" and "Sarama", and what each
// means here. Compare, the search in Settings and the search in Examples all read this one list.
//
// The ids, labels and keys of inputs are found anyway, so they need no entry.

import type { Client } from '../../base/kafka/clients.ts'
import { DISTANT_ZONES, sizeTerms } from './sizes.ts'
import type { ClientTerm, InputTerm, Term } from './term.ts'

const settingTerms: readonly InputTerm[] = [
  {
    kind: 'input',
    name: 'the latency between zones',
    id: 'zoneLatency',
    words: [
      'zone latency',
      'az latency',
      'inter az latency',
      'datacenter latency',
      'distance between regions',
      'distance between data centers',
      ...DISTANT_ZONES,
    ],
    example: 'zone-fails',
  },
  {
    kind: 'input',
    name: 'min.insync.replicas',
    id: 'min.insync.replicas',
    words: ['min isr', 'minimum isr', 'minimum in-sync replica'],
    example: 'min-isr',
  },
  {
    kind: 'input',
    name: 'idempotence',
    id: 'enable.idempotence',
    words: ['idempotence', 'idempotency', 'idempotent', 'idempotent producer'],
    example: 'twice',
  },
  {
    kind: 'input',
    name: 'unclean leader election',
    id: 'unclean.leader.election.enable',
    words: ['unclean leader election'],
    example: 'unclean',
  },
  {
    kind: 'input',
    name: 'eligible leader replicas',
    id: 'eligible.leader.replicas.version',
    choice: { on: '1', off: '0' },
    words: ['eligible leader replica', 'elr', 'KIP-966'],
    example: 'elr',
  },
  {
    kind: 'input',
    name: 'ZooKeeper',
    id: 'mode',
    choice: { on: 'ZooKeeper', off: 'KRaft' },
    words: ['zookeeper', 'zk', 'zookeeper mode'],
    example: 'zookeeper',
  },
  {
    kind: 'input',
    name: 'KRaft',
    id: 'mode',
    choice: { on: 'KRaft', off: 'ZooKeeper' },
    words: ['kraft', 'kraft mode', 'KIP-500'],
    example: 'zookeeper',
  },
  {
    kind: 'input',
    name: 'static membership',
    id: 'group.instance.id',
    choice: { on: 'per-consumer', off: 'none' },
    words: ['static membership', 'static member', 'static group membership', 'KIP-345'],
    example: 'restart',
  },
  {
    kind: 'input',
    name: 'cooperative rebalancing',
    id: 'partition.assignment.strategy',
    choice: { on: 'CooperativeStickyAssignor', off: 'RangeAssignor' },
    words: [
      'cooperative',
      'cooperative rebalancing',
      'cooperative rebalance',
      'cooperative sticky',
      'CooperativeStickyAssignor',
      'KIP-429',
    ],
    example: 'slow-member',
  },
  {
    kind: 'input',
    name: 'eager rebalancing',
    id: 'partition.assignment.strategy',
    choice: { on: 'RangeAssignor', off: 'CooperativeStickyAssignor' },
    words: ['eager', 'eager rebalancing', 'eager rebalance', 'RangeAssignor'],
    example: 'slow-member',
  },
  {
    kind: 'input',
    name: 'the consumer protocol of KIP-848',
    id: 'group.protocol',
    choice: { on: 'consumer', off: 'classic' },
    words: ['KIP-848', 'consumer protocol', 'new consumer protocol', 'new rebalance protocol'],
    example: 'slow-member',
  },
  {
    kind: 'input',
    name: 'the classic group protocol',
    id: 'group.protocol',
    choice: { on: 'classic', off: 'consumer' },
    words: ['classic', 'classic protocol'],
    example: 'slow-member',
  },
]

const GO = ['go', 'golang']
const NODE = ['node.js', 'javascript', 'typescript']

const builtOn = (client: Client, name: string, words: readonly string[]): ClientTerm => ({
  kind: 'client',
  client,
  name,
  words: [name, ...words],
  example: 'librdkafka',
})

const otherClient = (name: string, words: readonly string[]): Term => ({
  kind: 'other client',
  name,
  words: [name, ...words],
})

const clientTerms: readonly Term[] = [
  builtOn('java', 'Java', ['jvm', 'kotlin', 'scala', 'kafka-clients']),
  // KafkaMessageListenerContainer.determineAutoCommit.
  { ...builtOn('java', 'Spring for Apache Kafka', ['spring', 'spring boot', 'spring kafka']), commitsItself: true },
  builtOn('librdkafka', 'librdkafka', ['rdkafka', 'confluent', 'confluent-kafka', 'c++', 'kcat']),
  builtOn('librdkafka', 'confluent-kafka-python', ['python']),
  builtOn('librdkafka', 'confluent-kafka-go', GO),
  builtOn('librdkafka', 'Confluent.Kafka for .NET', ['.net', 'dotnet', 'c#', 'confluent-kafka-dotnet']),
  builtOn('librdkafka', 'confluent-kafka-javascript', NODE),
  builtOn('librdkafka', 'node-rdkafka', NODE),
  builtOn('librdkafka', 'rust-rdkafka', ['rust']),
  otherClient('Sarama', GO),
  otherClient('kafka-go', ['segmentio', 'segmentio/kafka-go', ...GO]),
  otherClient('franz-go', GO),
  otherClient('KafkaJS', NODE),
  otherClient('kafka-python', ['python']),
  otherClient('aiokafka', ['python']),
]

const faultTerms: readonly Term[] = [
  {
    kind: 'example',
    name: 'a load balancer that drops idle connections',
    faultKind: 'drop idle',
    words: [
      'load balancer',
      'load balancer idle timeout',
      'load balancer timeout',
      'lb',
      'nlb',
      'elb',
      'nat',
      'nat gateway',
      'idle connection',
    ],
    example: 'idle',
  },
  {
    kind: 'example',
    name: 'a broker that gets a new IP address',
    faultKind: 'new address',
    words: ['new ip', 'new ip address', 'ip change', 'dns cache', 'dns ttl'],
    example: 'new-ip',
  },
]

export const terms: readonly Term[] = [...sizeTerms, ...settingTerms, ...clientTerms, ...faultTerms]
