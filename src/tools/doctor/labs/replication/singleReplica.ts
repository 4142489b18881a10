// Tells the owner of a broker that new topics get only one replica, as they do with Kafka's own server.properties.

import { mayHaveRole } from '../../../../analysis/configFiles/serverRoles.ts'
import type { Section } from '../../../../analysis/configFiles/types.ts'
import { numberIn } from '../../../../base/kafka/verdicts/verdict.ts'
import { compareVersions } from '../../../../base/kafka/versions.ts'
import type { Configuration, SectionRemark } from '../../check.ts'
import { DEFAULT_FACTOR, OFFSETS_FACTOR } from '../../cluster.ts'
import { isSetByFile } from '../../frameworkDefaults.ts'

export function remarkOnSingleReplica(_section: Section, config: Configuration): SectionRemark | undefined {
  if (config.component !== 'broker' || numberIn(config, DEFAULT_FACTOR) !== 1) return undefined
  if (!showsDefaultFactor(config)) return undefined
  return {
    says: `With ${DEFAULT_FACTOR}=1, a new topic has only one replica, unless you create it with more. Nobody can write or read a partition while its broker is down. In production, run at least three brokers, and set ${DEFAULT_FACTOR}=3 and min.insync.replicas=2.`,
  }
}

/** An excerpt can lack the setting, and a service, an unknown image or a separate controller can have another default. */
function showsDefaultFactor(config: Configuration): boolean {
  if (config.unresolved?.includes(DEFAULT_FACTOR)) return false
  if (isSetByFile(config, DEFAULT_FACTOR)) return true
  if (config.hasUnknownImage) return false
  const isCombinedServer =
    'process.roles' in config.given && mayHaveRole(config, 'broker') && mayHaveRole(config, 'controller')
  return isCombinedServer || 'zookeeper.connect' in config.given || numberIn(config, OFFSETS_FACTOR) === 1
}

/**
 * Returns whether a broker creates topics on demand, and gives them one replica because its file sets no factor. Before
 * Kafka 4.3, the broker asks for its own default, whatever a separate controller has (DefaultAutoTopicCreationManager).
 */
export function createsSingleReplicas(config: Configuration): boolean {
  const { component, given, kafka, framework, unresolved = [], hasUnknownImage } = config
  if (component !== 'broker' || DEFAULT_FACTOR in given || unresolved.includes(DEFAULT_FACTOR)) return false
  if (hasUnknownImage || given['auto.create.topics.enable'] === 'false') return false
  const isWholeServer = 'process.roles' in given || framework === 'strimzi'
  return showsDefaultFactor(config) || (isWholeServer && compareVersions(kafka, '4.3') < 0)
}
