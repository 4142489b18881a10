// The values that a framework gives Kafka, unless the file sets others.

import { definitionOf } from '../../../base/kafka/verdicts/definitions.ts'
import type { ConfigComponent } from '../../../base/kafka/verdicts/types.ts'
import { compareVersions } from '../../../base/kafka/versions.ts'
import type { PairGroup } from '../components.ts'
import { type FrameworkId, frameworkNames } from '../context.ts'
import { SAMPLE_KEYS } from '../deployment/image.ts'
import type { Default } from '../types.ts'

/** Settings as `key=value`, separated by spaces. A key alone gets an ID that the framework computes. */
type ByComponent = { readonly [component in ConfigComponent]?: string }
type Row = ByComponent & { readonly exactlyOnce?: ByComponent }

const NO_AUTO_COMMIT = 'enable.auto.commit=false'
const MAX_DELIVERY = 'delivery.timeout.ms=2147483647'

/** Worker.baseProducerConfigs, baseConsumerConfigs and exactlyOnceSourceTaskProducerConfigs. */
const connect: Row = {
  producer: `enable.idempotence=false acks=all max.in.flight.requests.per.connection=1 ${MAX_DELIVERY} max.block.ms=9223372036854775807 request.timeout.ms=2147483647`,
  consumer: `${NO_AUTO_COMMIT} auto.offset.reset=earliest group.id`,
  exactlyOnce: { producer: 'enable.idempotence=true transactional.id' },
}

const TABLE: { readonly [id in FrameworkId]?: Row } = {
  // KafkaMessageListenerContainer.determineAutoCommit.
  'spring-boot': { consumer: NO_AUTO_COMMIT },
  // BindingUtils.createProducerConfigs and createConsumerConfigs.
  'spring-cloud-stream': {
    producer: 'acks=1 linger.ms=0',
    consumer: `${NO_AUTO_COMMIT} auto.commit.interval.ms=100 group.id`,
  },
  // SmallRye's ReactiveKafkaProducer and ReactiveKafkaConsumer. Quarkus itself sets up KafkaTransactions.
  quarkus: {
    producer: 'acks=1 reconnect.backoff.max.ms=10000',
    consumer: `${NO_AUTO_COMMIT} reconnect.backoff.max.ms=10000 group.id`,
    exactlyOnce: { producer: 'acks=all enable.idempotence=true' },
  },
  // The overrides in StreamsConfig.
  streams: {
    producer: 'linger.ms=100',
    consumer: `${NO_AUTO_COMMIT} max.poll.records=1000 max.poll.interval.ms=2147483647 auto.offset.reset=earliest group.id`,
    exactlyOnce: {
      producer: `${MAX_DELIVERY} enable.idempotence=true transaction.timeout.ms=10000 transactional.id`,
      consumer: 'isolation.level=read_committed',
    },
  },
  connect,
  // It starts from the server.properties in Kafka's archive (kafka_initialize).
  'bitnami-image': { broker: SAMPLE_KEYS.map((key) => `${key}=1`).join(' ') },
  // It assigns its partitions, so the consumer has no group (MirrorConnectorConfig.sourceConsumerConfig).
  'mirror-maker': { ...connect, consumer: `${NO_AUTO_COMMIT} auto.offset.reset=earliest` },
}

/** The releases in which a framework sets a key, if not all. */
const RELEASES: { readonly [key: string]: { readonly from?: string; readonly before?: string } | undefined } = {
  'request.timeout.ms': { before: '3.0' },
  'max.poll.interval.ms': { before: '2.3' },
  'transaction.timeout.ms': { from: '2.6' },
}

function isSetIn(key: string, kafka: string): boolean {
  const { from = kafka, before } = RELEASES[key] ?? {}
  return compareVersions(kafka, from) >= 0 && (!before || compareVersions(kafka, before) < 0)
}

/** Leaves out the settings that the release lacks. */
export function frameworkDefaults(id: FrameworkId, { component, exactlyOnce }: PairGroup, kafka: string): Default[] {
  const row = TABLE[id]
  const settings = `${row?.[component] ?? ''} ${(exactlyOnce && row?.exactlyOnce?.[component]) || ''}`
  const values = new Map(settings.split(' ').map((setting) => [setting.split('=')[0], setting.split('=').at(1)]))
  return [...values]
    .filter(([key]) => definitionOf(component, kafka, key) && isSetIn(key, kafka))
    .map(([key, value]) => ({ key, value: value ?? 'id', source: frameworkNames[id], ...(!value && { hidden: true }) }))
}
