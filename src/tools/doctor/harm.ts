// Decides whether a fix for a configuration file can do harm. Every fix of a check has to pass this test.
//
// A check sees only its own run. For example, acks=1 ends the wait for a stalled follower, but it can lose records. So
// a fix is not offered if it touches security or an identity, works against the file's framework, makes writes less
// durable, or needs more brokers than the cluster is known to have. Each `find…Harm` function returns its reason as a
// sentence for the user, or undefined if it sees no harm.

import { frameworkNames } from '../../analysis/configFiles/context.ts'
import { numberIn, valueIn, verdictOf } from '../../base/kafka/verdicts/verdict.ts'
import type { Configuration, SettingChange } from './check.ts'
import {
  certainBrokers,
  countBrokersForFix,
  factorKeys,
  givenFactor,
  MIN_ISR,
  minIsrOf,
  OFFSETS_FACTOR,
} from './cluster.ts'
import { sourceOf } from './frameworkDefaults.ts'
import { findHarmInGuessedSection } from './guessedKeys.ts'
import { isAboutOneValue } from './rejectionTexts.ts'
import { valueInForce } from './valuesInForce.ts'

/** Matches keys such as `ssl.keystore.location` and `sasl.jaas.config`. */
const SECURITY_KEY =
  /(^|[._])(security|ssl|sasl|auth)[._]|jaas|passw|credential|secret|authoriz|principal|super\.users/i
/** Matches keys such as `group.id`, `bootstrap.servers` and `advertised.listeners`. */
const IDENTITY_KEY =
  /(^|[._])(id|roles|rack|port|servers|voters)$|listener|host\.name|broker\.list|zookeeper\.connect$/i

/**
 * Matches the keys that at least some versions of Strimzi drop (KafkaClusterSpec.FORBIDDEN_PREFIXES), besides protected ones.
 * It drops `broker.session.timeout.ms`, for example, but passes on the quorum's election and fetch timers.
 */
const DROPPED_BY_STRIMZI =
  /^(broker\.|log\.dir|controller\.(?!quorum\.(election\.(backoff\.max|timeout)|fetch\.timeout)\.ms$))/

/** See StreamsConfig.checkIfUnexpectedUserSpecifiedConsumerConfig and getMainConsumerConfigs. */
const CONTROLLED_BY_STREAMS = ['enable.auto.commit', 'partition.assignment.strategy', 'allow.auto.create.topics']

/** The values of each setting, from the least to the most durable. */
const VALUES_BY_DURABILITY = {
  acks: ['0', '1', 'all'],
  'request.required.acks': ['0', '1', '-1'],
  'enable.idempotence': ['false', 'true'],
  'unclean.leader.election.enable': ['true', 'false'],
}

/** With fewer brokers, a fix does not raise a replication factor above 1. */
const MIN_BROKERS_FOR_REPLICATION = 3

/** Returns why the changes that turn `config` into `fixed` must not be offered. Returns undefined if they may. */
export function findHarmOfFix(
  config: Configuration,
  changes: readonly SettingChange[],
  fixed: Configuration,
): string | undefined {
  if (changes.some(({ key }) => isProtected(key)))
    return 'We never propose to change a security setting, an ID or an address.'
  for (const change of changes) {
    const frameworkHarm = findFrameworkHarm(config, change)
    if (frameworkHarm) return frameworkHarm
  }
  return (
    findDurabilityHarm(config, changes, fixed) ??
    findReplicationHarm(config, fixed) ??
    findHarmInGuessedSection(config, changes)
  )
}

/** Returns whether a setting is about security, an identity or an address. Only the author may change it. */
export const isProtected = (key: string): boolean => SECURITY_KEY.test(key) || IDENTITY_KEY.test(key)

/** Objects to a change that the file's framework would drop, or that would replace a value that it needs. */
function findFrameworkHarm(config: Configuration, { key, value }: SettingChange): string | undefined {
  if (value === undefined) return findRemovalHarm(config, key)
  const { framework = 'none', component } = config
  const name = frameworkNames[framework]
  const isForStrimziBroker = framework === 'strimzi' && component === 'broker'
  const isNewKey = !(key in config.given)
  if (isForStrimziBroker && isNewKey && DROPPED_BY_STRIMZI.test(key)) {
    return `A fix would have to set ${key}, which ${name} may not pass on to Kafka.`
  }
  return overridesFramework(config, key, value) ? `${name} relies on its own value of ${key}.` : undefined
}

/** Objects to the removal of a key if the framework, and not Kafka, would then choose its value. */
function findRemovalHarm(config: Configuration, key: string): string | undefined {
  const frameworkThatSetsIt = sourceOf(config, key)
  if (frameworkThatSetsIt) return `${frameworkThatSetsIt} sets ${key}, so it cannot be removed.`
  if (config.framework === 'spring-cloud-stream' && key === 'retries') {
    return 'Older binders of Spring Cloud Stream set retries=0 unless the file sets it.'
  }
  return undefined
}

/** Returns whether a new value replaces one that Kafka Streams or Kafka Connect depends on. */
function overridesFramework(config: Configuration, key: string, value: string): boolean {
  const { framework } = config
  if (framework === 'streams') return CONTROLLED_BY_STREAMS.includes(key)
  if (framework !== 'connect' && framework !== 'mirror-maker') return false
  // Worker.baseProducerConfigs and baseConsumerConfigs choose their values so that no record is lost or reordered.
  const isSetByWorker = sourceOf(config, key) !== undefined
  return isSetByWorker || (key === 'enable.auto.commit' && value !== 'false')
}

/** Objects to a fix that moves a setting down in `VALUES_BY_DURABILITY`, such as from acks=all to acks=1. */
function findDurabilityHarm(
  config: Configuration,
  changes: readonly SettingChange[],
  fixed: Configuration,
): string | undefined {
  // It is no harm to correct acks="1" to acks=1. The author has chosen that value, although Kafka cannot read it.
  const invalidKeys = verdictOf(config)
    .rejections.filter((rejection) => isAboutOneValue(rejection))
    .flatMap(({ involved }) => involved)
  const onlyCorrectsValues = changes.every(({ key, value }) => value !== undefined && invalidKeys.includes(key))
  if (onlyCorrectsValues) return undefined

  for (const [key, values] of Object.entries(VALUES_BY_DURABILITY)) {
    // The value in force includes defaults and the client's own adjustments, so a change of another key can lower it
    // too. A value that is not in the list has the rank -1.
    const rankBefore = values.indexOf(valueInForce(config, key) ?? '')
    const rankAfter = values.indexOf(valueInForce(fixed, key) ?? '')
    const isLessDurable = rankAfter >= 0 && rankAfter < rankBefore
    if (isLessDurable)
      return `We do not propose a fix, because it would lead to ${key}=${values[rankAfter]}, which is less safe.`
  }
  return undefined
}

/** Objects to a replication factor or a min.insync.replicas for which the cluster may be too small. */
function findReplicationHarm(config: Configuration, fixed: Configuration): string | undefined {
  if (config.component !== 'broker' && config.component !== 'topic') return undefined
  // If the number of brokers is not certain, a fix normally counts only on those that the file suggests, and at least
  // on 1. But if Kafka rejects the file, the fix repairs a line and keeps the author's number, so the cluster is
  // assumed to be large enough.
  const isRepair = verdictOf(config).verdict === 'rejected'
  const countIfUnknown = isRepair ? Number.POSITIVE_INFINITY : 1
  const brokers = certainBrokers(config) ?? Math.max(countBrokersForFix(config), countIfUnknown)

  const maxFactor = brokers < MIN_BROKERS_FOR_REPLICATION ? 1 : brokers
  const tooHighKey = factorKeys.find((key) => isRaisedAbove(maxFactor, numberIn(config, key), numberIn(fixed, key)))
  if (tooHighKey) return `The cluster may have too few brokers for ${tooHighKey}=${valueIn(fixed, tooHighKey)}.`

  // Writes go on while one broker is down only if min.insync.replicas is below the replicas of every topic.
  let fewestReplicas = Math.min(brokers, givenFactor(fixed) ?? countIfUnknown)
  if (config.component === 'broker') {
    // The offsets topic inherits the broker's min.insync.replicas.
    const offsetsReplicas = numberIn(fixed, OFFSETS_FACTOR)
    if (offsetsReplicas) fewestReplicas = Math.min(fewestReplicas, offsetsReplicas)
  }
  const maxMinIsr = Math.max(1, fewestReplicas - 1)
  const minIsr = minIsrOf(fixed)
  if (!isRaisedAbove(maxMinIsr, minIsrOf(config), minIsr)) return undefined
  return `${MIN_ISR}=${minIsr} needs ${minIsr + 1} replicas of each topic, or writes can stop while one broker is down.`
}

/** Returns whether a fix raises a number above a limit. `before` is NaN if the file had no valid number. */
function isRaisedAbove(limit: number, before: number, after: number): boolean {
  return after > limit && (Number.isNaN(before) || after > before)
}
