// Finds the targets of a system in the user's files. A target says which platform or kind of file gets a proposed
// change, so that the user can paste it. For example, a Strimzi resource gives `{ brokers: 'strimzi' }`, and Spring
// Boot's application.yml with a producer gives `{ producerFile: 'spring' }`. For other frameworks, a "place" has the
// syntax and the prefixes of Kafka's keys.

import { joinedPlace } from '../../../../../analysis/configFiles/place.ts'
import type { springFiles } from '../../../../../base/scenario/declared/optional.ts'
import type { Scenario } from '../../../../../base/scenario/scenario.ts'
import { isExpress } from './express.ts'
import type { Source } from './sources.ts'

type Targets = NonNullable<Scenario['targets']>
type Place = NonNullable<Targets['producerPlace']>

/** The keys of each group describe the same file, so a new value for one of them replaces all. */
const TARGET_GROUPS: readonly (readonly string[])[] = [
  ['producerFile', 'producerPlace'],
  ['consumerFile', 'consumerPlace'],
  ['brokers', 'brokerType', 'brokerPlace'],
]

/**
 * Returns the system with the targets that the sources show. Its others stay, because a plain file does not show who
 * reads it.
 */
export function withTargets(system: Scenario, sources: readonly Source[]): Scenario {
  const newTargets = findTargets(sources)
  const targets = { ...withoutReplacedTargets(system.targets ?? {}, newTargets), ...newTargets }
  return Object.keys(targets).length > 0 ? { ...system, targets } : system
}

/**
 * Returns the targets that the sources show. The others are absent, and not undefined, so that they replace nothing.
 */
function findTargets(sources: readonly Source[]): Targets {
  const targets: { -readonly [key in keyof Targets]: Targets[key] } = {}

  const brokers = sources.filter(({ config }) => config.component === 'broker')
  const brokerPlatform = brokers.map(findPlatform).find((platform) => platform !== undefined)
  if (brokerPlatform) targets.brokers = brokerPlatform
  const topic = sources.find(({ owner }) => owner === 'topic')
  // Without a file of its own, the topic is taken to be on the platform of the brokers.
  const topicPlatform = topic ? findPlatform(topic) : brokerPlatform
  if (topicPlatform === 'strimzi') targets.topic = 'strimzi'

  const producerFile = findSpringFile(sources, 'producer')
  if (producerFile) targets.producerFile = producerFile
  const consumerFile = findSpringFile(sources, 'consumer')
  if (consumerFile) targets.consumerFile = consumerFile

  // A place is only needed if neither Spring Boot nor a platform says where the settings go.
  const producerPlace = findPlace(sources, 'producer')
  if (producerPlace && !producerFile) targets.producerPlace = producerPlace
  const consumerPlace = findPlace(sources, 'consumer')
  if (consumerPlace && !consumerFile) targets.consumerPlace = consumerPlace
  const brokerPlace = findPlace(sources, 'broker')
  if (brokerPlace && !brokerPlatform) targets.brokerPlace = brokerPlace

  if (sources.some(isExpress)) targets.brokerType = 'express'
  return targets
}

function withoutReplacedTargets(oldTargets: Targets, newTargets: Targets): Targets {
  const replacedKeys = TARGET_GROUPS.filter((group) => group.some((key) => key in newTargets)).flat()
  return Object.fromEntries(Object.entries(oldTargets).filter(([key]) => !replacedKeys.includes(key)))
}

function findPlatform({ section }: Source): 'strimzi' | 'msk' | undefined {
  if (section.msk) return 'msk'
  return section.context.framework.value === 'strimzi' ? 'strimzi' : undefined
}

/** Returns where Spring Boot has the settings of a client, or undefined if that client is not Spring Boot's. */
function findSpringFile(sources: readonly Source[], client: string): (typeof springFiles)[number] | undefined {
  const section = sources.find(({ owner }) => owner === client)?.section
  if (section?.context.framework.value !== 'spring-boot') return undefined
  return section.format === 'environment' ? 'spring-environment' : 'spring'
}

/** Returns the place of the first client or server that has one, joined with those of the others in its file. */
function findPlace(sources: readonly Source[], component: string): Place | undefined {
  // A wrapper is a library on top of librdkafka. Its name is enough to say how a setting is written.
  const wrapper = sources.find(({ owner, section }) => owner === component && section.wrapper)?.section.wrapper
  if (wrapper) return { framework: wrapper }

  const [first, ...others] = sources.filter(({ config, section }) => config.component === component && section.place)
  if (!first?.section.place) return undefined
  let joined = first.section.place
  for (const { file, section } of others) {
    if (file === first.file) joined = joinedPlace(joined, section.place)
  }

  const { syntax, prefixes } = joined
  const place: Place = prefixes.length > 0 ? { syntax, prefixes } : { syntax }
  const isStreams = first.section.context.framework.value === 'streams'
  return isStreams ? { ...place, framework: 'streams' } : place
}
