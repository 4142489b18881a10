// Where Micronaut takes a further setting of a client. It passes on only the keys below `kafka.` (KafkaProducerConfiguration).

import type { PairGroup } from '../components.ts'
import type { Source } from '../pair.ts'

const OWN_PREFIX = /^kafka\.(producer|consumer)s\.[\w-]+\./

/** A client without a name of its own gets the settings of the name `default`. */
export function withMicronautPrefix(group: PairGroup, { keys = [] }: Source): PairGroup {
  const { component, pairs, framework } = group
  const isClient = !framework && (component === 'producer' || component === 'consumer')
  if (!isClient || !keys.some(({ name }) => name.startsWith('micronaut.'))) return group
  const names = pairs.map(({ within = [], written }) => [...within, written].join('.'))
  if (!names.every((name) => name.startsWith('kafka.'))) return group
  const [prefix = `kafka.${component}s.default.`] = names.flatMap((name) => OWN_PREFIX.exec(name)?.[0] ?? [])
  return { ...group, prefixes: [prefix] }
}
