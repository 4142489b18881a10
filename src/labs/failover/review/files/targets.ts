// Finds the platform of a system, and the places of its settings, in its files.

import { joinedPlace } from '../../../../analysis/doctor/input/place.ts'
import type { springFiles } from '../../../../base/scenario/declared/optional.ts'
import type { Scenario } from '../../../../base/scenario/scenario.ts'
import { isExpress } from './express.ts'
import type { Source } from './sources.ts'

type Targets = NonNullable<Scenario['targets']>

function springFileOf(sources: readonly Source[], client: string): (typeof springFiles)[number] | undefined {
  const section = sources.find(({ owner }) => owner === client)?.section
  if (section?.context.framework.value !== 'spring-boot') return undefined
  return section.format === 'environment' ? 'spring-environment' : 'spring'
}

/** The place of the first client or server, and of the equal ones in its file. */
function placeOf(sources: readonly Source[], component: string): Targets['producerPlace'] {
  const wrapper = sources.find(({ owner, section }) => owner === component && section.wrapper)?.section.wrapper
  if (wrapper) return { framework: wrapper }
  const [first, ...others] = sources.filter(({ config, section }) => config.component === component && section.place)
  if (!first?.section.place) return undefined
  const { syntax, prefixes } = others
    .filter(({ file }) => file === first.file)
    .reduce((joined, { section }) => joinedPlace(joined, section.place), first.section.place)
  const isStreams = first.section.context.framework.value === 'streams'
  return { syntax, ...(prefixes.length > 0 && { prefixes }), ...(isStreams && { framework: 'streams' }) }
}

/** The system's targets without those that the new ones replace. */
function keptOf({ targets = {} }: Scenario, found: Targets): Targets {
  const rivals: readonly (readonly (keyof Targets)[])[] = [
    ['producerFile', 'producerPlace'],
    ['consumerFile', 'consumerPlace'],
    ['brokers', 'brokerType', 'brokerPlace'],
  ]
  const replaced: string[] = rivals.filter((keys) => keys.some((key) => key in found)).flat()
  return Object.fromEntries(Object.entries(targets).filter(([key]) => !replaced.includes(key)))
}

const platformOf = ({ section }: Source): 'strimzi' | 'msk' | undefined =>
  section.msk ? 'msk' : section.context.framework.value === 'strimzi' ? 'strimzi' : undefined

/** A target that the system has stays, because a plain file does not show who reads it. */
export function withTargets(system: Scenario, sources: readonly Source[]): Scenario {
  const brokers = sources
    .filter(({ config }) => config.component === 'broker')
    .map(platformOf)
    .find(Boolean)
  const [producerFile, consumerFile] = ['producer', 'consumer'].map((client) => springFileOf(sources, client))
  const topic = sources.find(({ owner }) => owner === 'topic')
  const [producerPlace, consumerPlace, brokerPlace] = ['producer', 'consumer', 'broker'].map((each) =>
    placeOf(sources, each),
  )
  const found: Targets = {
    ...(brokers && { brokers }),
    ...((topic ? platformOf(topic) : brokers) === 'strimzi' && { topic: 'strimzi' }),
    ...(producerFile && { producerFile }),
    ...(consumerFile && { consumerFile }),
    ...(producerPlace && !producerFile && { producerPlace }),
    ...(consumerPlace && !consumerFile && { consumerPlace }),
    ...(brokerPlace && !brokers && { brokerPlace }),
    ...(sources.some(isExpress) && { brokerType: 'express' }),
  }
  const targets = { ...keptOf(system, found), ...found }
  return Object.keys(targets).length > 0 ? { ...system, targets } : system
}
