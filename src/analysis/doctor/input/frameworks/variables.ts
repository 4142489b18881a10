// Gives environment variables Kafka's names, as the image or the framework does.

import { type FrameworkId, frameworkNames } from '../context.ts'
import { hasKey, isChecked } from '../keys.ts'
import type { Pair } from '../pair.ts'
import { isVariable } from '../settings.ts'

/** Variables that the start scripts and the images use themselves. */
const SCRIPT_VARIABLE =
  /^KAFKA_(CFG_)?(\w*OPTS|(JMX|LOG4J|TOOLS|TLS|KRAFT|CONFLUENT)_\w+|\w+_(USERS?|PASSWORDS?|COMMAND)|CLUSTER_ID|ENABLE_KRAFT|CREATE_TOPICS|VERSION|HOME|INITIAL_CONTROLLERS|ZOOKEEPER_PROTOCOL|CLIENT_LISTENER_NAME)$/
const PREFIX =
  /^(?:(?=SPRING_(?:KAFKA|CLOUD_STREAM)_|MP_MESSAGING_)|CONNECT_(?!TIMEOUT|RETR)|(?:\w*?_)??KAFKA_(?:CFG_)?)/

/** Bitnami's image also reads these without `CFG_`, and prefers them (kafka_create_alias_environment_variables). */
const BITNAMI_ALIASES = new Set(
  `advertised.listeners auto.create.topics.enable broker.id controller.quorum.bootstrap.servers controller.quorum.voters
  default.replication.factor delete.topic.enable inter.broker.listener.name listener.security.protocol.map listeners
  log.dirs log.flush.interval.messages log.flush.interval.ms log.message.format.version log.retention.bytes
  log.retention.hours log.segment.bytes message.max.bytes node.id num.io.threads num.network.threads num.partitions
  num.recovery.threads.per.data.dir offsets.topic.replication.factor process.roles socket.receive.buffer.bytes
  socket.request.max.bytes socket.send.buffer.bytes ssl.endpoint.identification.algorithm transaction.state.log.min.isr
  transaction.state.log.replication.factor zookeeper.connect zookeeper.connection.timeout.ms`.split(/\s+/),
)

/** Apache's and Confluent's images remove only `KAFKA_` (KafkaDockerWrapper, kafka.properties.template). */
const IMAGE_PREFIXES: { readonly [id in FrameworkId]?: string } = {
  'apache-image': 'KAFKA_',
  'confluent-image': 'KAFKA_',
  'bitnami-image': 'KAFKA_CFG_',
}

/** Empty if the variable is no setting. `_` stands for a period, `__` for an underscore and `___` for a hyphen. */
export function fromVariable(pair: Pair): Pair[] {
  const prefix = PREFIX.exec(pair.key)?.[0]
  const name = pair.key.slice(prefix?.length).toLowerCase()
  const key = name.replace(/_{1,3}/g, (run) => '._-'[run.length - 1])
  const isKnown = isChecked(key) || /^(config|offset)\.storage\.topic$/.test(key)
  if (SCRIPT_VARIABLE.test(pair.key) || (prefix === undefined && !isKnown)) return []
  // Without a container, only the prefix separates a worker from a broker.
  const scope = prefix === 'CONNECT_' && !pair.deployment?.runs ? `${pair.scope} connect` : pair.scope
  return [{ ...pair, key, scope, format: 'environment' }]
}

/** Marks the variables of a broker that its image does not pass on, and drops those that are no settings anyway. */
export function throughImage(pairs: readonly Pair[], image: FrameworkId): Pair[] {
  const prefix = IMAGE_PREFIXES[image]
  if (!prefix) return [...pairs]
  const prefixOf = ({ written }: Pair): string => /^(KAFKA_(CFG_)?)?/.exec(written)?.[0] ?? ''
  const isAlias = (pair: Pair): boolean =>
    image === 'bitnami-image' && prefixOf(pair) === 'KAFKA_' && BITNAMI_ALIASES.has(pair.key)
  const isRead = (pair: Pair): boolean => !isVariable(pair.written) || prefixOf(pair) === prefix || isAlias(pair)
  const read = new Set(pairs.filter(isRead).map(({ key }) => key))
  return pairs.flatMap((pair) => {
    if (isRead(pair)) return isAlias(pair) ? { ...pair, priority: (pair.priority ?? 0) + 2 } : pair
    // Another variable may refer to one without a prefix.
    if (!hasKey('broker', pair.key) || prefixOf(pair) === '') return []
    const rename = prefix + pair.written.slice(prefixOf(pair).length)
    const says = `${frameworkNames[image]} takes this setting only from a variable of the form ${prefix}NAME.`
    return { ...pair, ignored: { says, ...(!read.has(pair.key) && { rename }) } }
  })
}
