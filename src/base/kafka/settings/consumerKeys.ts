// A cluster has a producer and consumers. As in Kafka Connect, a prefix marks the consumers' value of a setting that both have.

const CONSUMER_PREFIX = 'consumer.'

/** The ids of the settings that both have. */
export const prefixedIds: readonly string[] = [
  'request.timeout.ms',
  'metadata.max.age.ms',
  'socket.connection.setup.timeout.ms',
  'socket.connection.setup.timeout.max.ms',
  'retry.backoff.ms',
  'retry.backoff.max.ms',
  'reconnect.backoff.ms',
  'reconnect.backoff.max.ms',
  'connections.max.idle.ms',
  'metadata.recovery.strategy',
  'metadata.recovery.rebootstrap.trigger.ms',
]

/** With the keys that only librdkafka has. */
export const prefixedKeys: readonly string[] = [
  ...prefixedIds,
  'socket.timeout.ms',
  'topic.metadata.refresh.interval.ms',
  'api.version.request.timeout.ms',
  'socket.keepalive.enable',
]

/** The key of a consumer's setting among those of a cluster. */
export const consumerKey = (key: string): string => (prefixedKeys.includes(key) ? CONSUMER_PREFIX + key : key)

export const hasConsumerPrefix = (key: string): boolean => key.startsWith(CONSUMER_PREFIX)

/** The default of the cluster, which the offsets topic has. Without the prefix, it is the value of the topic. */
export const CLUSTER_MIN_ISR_KEY = 'broker.min.insync.replicas'

/** The value in a broker's own configuration. Without the prefix, it is the value of the controller. */
export const OWN_SESSION_KEY = 'broker.broker.session.timeout.ms'

/** The name in Kafka. */
export const withoutPrefix = (key: string): string =>
  hasConsumerPrefix(key) || key === CLUSTER_MIN_ISR_KEY || key === OWN_SESSION_KEY
    ? key.slice(key.indexOf('.') + 1)
    : key
