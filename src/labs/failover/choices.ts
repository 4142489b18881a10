// The entries of "Choose a timeout" that open in this lab. A producer writes to one partition, which has a replica on each
// of three brokers. Three partitions make a sweep about twice as slow.

import type { TimeoutChoice } from '../../analysis/choose/choices.ts'

const BROKER_SESSION = 'broker.session.timeout.ms'
const ZOOKEEPER_SESSION = 'zookeeper.session.timeout.ms'

const inCluster = { lab: 'failover', inputs: {} } as const

export const choices: readonly TimeoutChoice[] = [
  {
    ...inCluster,
    owner: 'Producer',
    name: 'Request timeout',
    key: 'request.timeout.ms',
    librdkafka: { role: 'producer', name: 'Socket timeout', exampleLimitMs: 90_000 },
  },
  {
    ...inCluster,
    owner: 'Producer',
    name: 'Delivery timeout',
    key: 'delivery.timeout.ms',
    librdkafka: { role: 'producer', name: 'Message timeout', exampleLimitMs: 360_000 },
  },
  {
    ...inCluster,
    owner: 'Broker',
    name: 'Broker session timeout',
    key: BROKER_SESSION,
    seeAlso: {
      key: ZOOKEEPER_SESSION,
      when: 'In a cluster with ZooKeeper, the ZooKeeper session timeout applies instead.',
    },
  },
  {
    ...inCluster,
    owner: 'Broker',
    name: 'ZooKeeper session timeout',
    key: ZOOKEEPER_SESSION,
    // With only one partition, the range would end 2 s later than it does with three.
    inputs: { partitions: 3, kafka: '3.9', mode: 'ZooKeeper' },
    seeAlso: { key: BROKER_SESSION, when: 'In a cluster with KRaft, the broker session timeout applies instead.' },
  },
  { ...inCluster, owner: 'Broker', name: 'Replica lag time', key: 'replica.lag.time.max.ms' },
]
