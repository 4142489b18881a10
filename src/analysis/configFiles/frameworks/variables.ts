// Turns environment variables into Kafka's settings, as a container image or a framework does.
//
// For example, `KAFKA_MIN_INSYNC_REPLICAS=2` becomes `min.insync.replicas=2`. But each image reads only its own prefix:
// Bitnami's ignores that variable, and needs `KAFKA_CFG_MIN_INSYNC_REPLICAS`. The image is known only later, so there
// are two steps. A pair's field `written` keeps the name of the variable.

import { type FrameworkId, frameworkNames } from '../context.ts'
import { hasKey, isChecked } from '../keys.ts'
import type { Pair } from '../pair.ts'
import { isVariable } from '../settings.ts'

/** Matches the variables that the start scripts and the images use themselves, such as `KAFKA_HEAP_OPTS`. */
const SCRIPT_VARIABLE =
  /^KAFKA_(CFG_)?(\w*OPTS|(JMX|LOG4J|TOOLS|TLS|KRAFT|CONFLUENT)_\w+|\w+_(USERS?|PASSWORDS?|COMMAND)|CLUSTER_ID|ENABLE_KRAFT|CREATE_TOPICS|VERSION|HOME|INITIAL_CONTROLLERS|ZOOKEEPER_PROTOCOL|CLIENT_LISTENER_NAME)$/
/**
 * Matches the prefix to remove, such as `KAFKA_`, `KAFKA_CFG_`, `APP_KAFKA_` or `CONNECT_`. The match is empty for
 * `SPRING_KAFKA_…` and `MP_MESSAGING_…`, whose readers need the whole name. `CONNECT_TIMEOUT` has no prefix.
 */
const VARIABLE_PREFIX =
  /^(?:(?=SPRING_(?:KAFKA|CLOUD_STREAM)_|MP_MESSAGING_)|CONNECT_(?!TIMEOUT|RETR)|(?:\w*?_)??KAFKA_(?:CFG_)?)/
/** In the name of a variable, one underscore stands for a period, two for an underscore and three for a hyphen. */
const SEPARATORS: { readonly [underscores: string]: string } = { _: '.', __: '_', ___: '-' }

/** Apache's and Confluent's images remove only `KAFKA_` (KafkaDockerWrapper, kafka.properties.template). */
const IMAGE_PREFIXES: { readonly [id in FrameworkId]?: string } = {
  'apache-image': 'KAFKA_',
  'confluent-image': 'KAFKA_',
  'bitnami-image': 'KAFKA_CFG_',
}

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
/**
 * Of two pairs with the same key, the one with the higher priority wins. This lifts an alias above the `KAFKA_CFG_`
 * form.
 */
const ALIAS_PRIORITY = 2

/** The first step returns the variable with Kafka's name as its key. The list is empty if the variable is no setting. */
export function fromVariable(variable: Pair): Pair[] {
  if (SCRIPT_VARIABLE.test(variable.key)) return []
  const prefix = VARIABLE_PREFIX.exec(variable.key)?.[0]
  const name = variable.key.slice(prefix?.length ?? 0).toLowerCase()
  const key = name.replace(/_{1,3}/g, (underscores) => SEPARATORS[underscores])
  // A variable without a prefix counts only if it is a setting that the check reads, or one that shows a worker of
  // Connect.
  const isKnownKey = isChecked(key) || /^(config|offset)\.storage\.topic$/.test(key)
  if (prefix === undefined && !isKnownKey) return []
  // Pairs with the same `scope` are checked together. Outside a container (`deployment`), only the prefix separates a
  // worker of Connect from a broker, so the worker's variables get a scope of their own.
  const needsOwnScope = prefix === 'CONNECT_' && !variable.deployment?.runs
  const scope = needsOwnScope ? `${variable.scope} connect` : variable.scope
  return [{ ...variable, key, scope, format: 'environment' }]
}

/** The second step marks the variables of a broker that its image ignores, and drops those that are no settings anyway. */
export function throughImage(pairs: readonly Pair[], image: FrameworkId): Pair[] {
  const imagePrefix = IMAGE_PREFIXES[image]
  if (!imagePrefix) return [...pairs]
  const isAlias = (pair: Pair): boolean =>
    image === 'bitnami-image' && findKafkaPrefix(pair) === 'KAFKA_' && BITNAMI_ALIASES.has(pair.key)
  const reachesBroker = (pair: Pair): boolean =>
    !isVariable(pair.written) || findKafkaPrefix(pair) === imagePrefix || isAlias(pair)
  const keysThatReachBroker = new Set(pairs.filter(reachesBroker).map(({ key }) => key))

  const settings: Pair[] = []
  for (const pair of pairs) {
    if (reachesBroker(pair)) {
      settings.push(isAlias(pair) ? { ...pair, priority: (pair.priority ?? 0) + ALIAS_PRIORITY } : pair)
      continue
    }
    // A variable without a prefix is no mistake, because another variable may refer to it.
    const wrongPrefix = findKafkaPrefix(pair)
    if (wrongPrefix === '' || !hasKey('broker', pair.key)) continue
    const says = `${frameworkNames[image]} takes this setting only from a variable of the form ${imagePrefix}NAME.`
    const rename = imagePrefix + pair.written.slice(wrongPrefix.length)
    // A fix may rename the variable, unless another one already sets the same key with the right prefix.
    settings.push({ ...pair, ignored: keysThatReachBroker.has(pair.key) ? { says } : { says, rename } })
  }
  return settings
}

function findKafkaPrefix({ written }: Pair): string {
  if (written.startsWith('KAFKA_CFG_')) return 'KAFKA_CFG_'
  return written.startsWith('KAFKA_') ? 'KAFKA_' : ''
}
