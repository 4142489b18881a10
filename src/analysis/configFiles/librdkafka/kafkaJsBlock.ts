// Translates the `kafkaJS` block of Confluent's JavaScript client into settings of librdkafka, as that client does.
//
// For example, a producer with `kafkaJS: { timeout: 5000 }` gets request.timeout.ms=5000. Because its block is not empty,
// it also gets the defaults of the library KafkaJS, such as retries=5.
//
// Source      version 1.11.1: `kafkaJSToRdKafkaConfig`, `#kafkaJSToProducerConfig` and `#kafkaJSToConsumerConfig`.
// Leaves out  the options for TLS, SASL and logging, and the errors for options that the client does not have.

/** The options that a block sets, with names such as `retry.retries` for nested ones. A value is undefined if it is not known. */
export type BlockOptions = ReadonlyMap<string, string | undefined>

export type BlockSetting = {
  readonly key: string
  /** Undefined if it is not known. */
  readonly value: string | undefined
  /** The option that it comes from. Undefined for a default. */
  readonly option: string | undefined
  /** The option does not simply hold this value, or it decides another setting too. */
  readonly isDerived: boolean
}

type Rule = {
  readonly key: string
  readonly options: readonly string[]
  /** The value if none of the options is set. */
  readonly byDefault?: string
  /** Returns the value for those of the options, in their order. Without it, the value is that of the option. */
  readonly derive?: (...values: (string | undefined)[]) => string | number
  /** With the consumer protocol, it has no default. */
  readonly isOfClassicProtocol?: true
}

const rule = (key: string, option: string, rest?: Partial<Rule>): Rule => ({ key, options: [option], ...rest })

/** The client passes 5 min, which is the most that librdkafka allows, for a timeout that is not enforced. */
const socketTimeoutOf = (requestMs = '30000', isEnforced = 'true'): number =>
  isEnforced === 'false' ? 300_000 : Number(requestMs)

const backoffRules = ['retry', 'reconnect'].flatMap((kind) => [
  rule(`${kind}.backoff.max.ms`, 'retry.maxRetryTime', { byDefault: '30000', derive: String }),
  rule(`${kind}.backoff.ms`, 'retry.initialRetryTime', { byDefault: '300', derive: String }),
])

const commonRules: readonly Rule[] = [
  rule('bootstrap.servers', 'brokers', { derive: String }),
  rule('client.id', 'clientId'),
  {
    key: 'socket.timeout.ms',
    options: ['requestTimeout', 'enforceRequestTimeout'],
    byDefault: '30000',
    derive: socketTimeoutOf,
  },
  {
    key: 'socket.connection.setup.timeout.ms',
    options: ['connectionTimeout', 'authenticationTimeout'],
    byDefault: '11000',
    derive: (connectMs = '1000', loginMs = '10000') => Math.max(1000, Number(connectMs) + Number(loginMs)),
  },
  ...backoffRules,
]

const producerRules: readonly Rule[] = [
  { key: 'partitioner', options: [], byDefault: 'murmur2_random' },
  rule('topic.metadata.refresh.interval.ms', 'metadataMaxAge'),
  rule('allow.auto.create.topics', 'allowAutoTopicCreation'),
  rule('transaction.timeout.ms', 'transactionTimeout', { byDefault: '60000' }),
  // This replaces the common rule. The limit also holds for a producer without transactions.
  {
    key: 'socket.timeout.ms',
    options: ['requestTimeout', 'enforceRequestTimeout', 'transactionTimeout'],
    byDefault: '30000',
    derive: (requestMs, isEnforced, transactionMs = '60000') =>
      Math.min(socketTimeoutOf(requestMs, isEnforced), Number(transactionMs) + 100),
  },
  rule('enable.idempotence', 'idempotent'),
  rule('max.in.flight', 'maxInFlightRequests'),
  rule('transactional.id', 'transactionalId'),
  rule('compression.codec', 'compression', { derive: String }),
  rule('acks', 'acks'),
  rule('request.timeout.ms', 'timeout'),
  rule('retries', 'retry.retries', { byDefault: '5' }),
]

const consumerRules: readonly Rule[] = [
  rule('group.id', 'groupId'),
  {
    key: 'partition.assignment.strategy',
    options: ['partitionAssigners', 'partitionAssignors'],
    byDefault: 'roundrobin',
    derive: (assigners, assignors = '') => assigners ?? assignors,
    isOfClassicProtocol: true,
  },
  rule('session.timeout.ms', 'sessionTimeout', { byDefault: '30000', isOfClassicProtocol: true }),
  rule('heartbeat.interval.ms', 'heartbeatInterval'),
  rule('max.poll.interval.ms', 'rebalanceTimeout'),
  rule('topic.metadata.refresh.interval.ms', 'metadataMaxAge'),
  rule('allow.auto.create.topics', 'allowAutoTopicCreation', { byDefault: 'true' }),
  rule('max.partition.fetch.bytes', 'maxBytesPerPartition', { byDefault: '1048576' }),
  rule('fetch.wait.max.ms', 'maxWaitTimeInMs'),
  rule('fetch.min.bytes', 'minBytes'),
  // This is another name of max.partition.fetch.bytes, so it always overrides that.
  rule('fetch.message.max.bytes', 'maxBytes', { byDefault: '10485760' }),
  rule('isolation.level', 'readUncommitted', {
    derive: (on) => (on === 'true' ? 'read_uncommitted' : 'read_committed'),
  }),
  rule('max.in.flight', 'maxInFlightRequests'),
  rule('client.rack', 'rackId'),
  rule('auto.offset.reset', 'fromBeginning', { derive: (on) => (on === 'true' ? 'earliest' : 'latest') }),
  rule('enable.auto.commit', 'autoCommit'),
  rule('auto.commit.interval.ms', 'autoCommitInterval'),
]

const rulesByClient = {
  producer: [...commonRules, ...producerRules],
  consumer: [...commonRules, ...consumerRules],
  admin: commonRules,
}

export type PromiseClient = keyof typeof rulesByClient

export const hasOption = (client: PromiseClient, name: string): boolean =>
  rulesByClient[client].some(({ options }) => options.includes(name))

/** Returns the settings for a block that is not empty, in the order in which librdkafka gets them. */
export function translateBlock(client: PromiseClient, options: BlockOptions, isClassic: boolean): BlockSetting[] {
  const settings = new Map<string, BlockSetting>()
  for (const { key, options: names, byDefault, derive, isOfClassicProtocol } of rulesByClient[client]) {
    const setNames = names.filter((name) => options.has(name))
    if (setNames.length > 0) {
      const values = names.map((name) => options.get(name))
      const isKnown = setNames.every((name) => options.get(name) !== undefined)
      const value = isKnown ? String(derive ? derive(...values) : values[0]) : undefined
      settings.set(key, { key, value, option: setNames[0], isDerived: derive !== undefined })
    } else if (byDefault !== undefined && (isClassic || !isOfClassicProtocol)) {
      settings.set(key, { key, value: byDefault, option: undefined, isDerived: false })
    }
  }
  return [...settings.values()]
}
