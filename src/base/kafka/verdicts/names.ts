// The names of Kafka's settings that have no recorded definition. Their values are not checked.

import { isWithin, recordedReleaseOf } from './definitions.ts'
import { recordedNames } from './recordedNames.ts'
import type { ConfigComponent } from './types.ts'

const common = `config.providers config.providers. metrics.context. metrics.jmx.include metrics.jmx.exclude
metrics.jmx.whitelist metrics.jmx.blacklist`

/**
 * Plugins and dynamic configuration read these, so the component does not declare them. They count in every release. A
 * name that ends with a dot is a prefix of names that the user or a plugin chooses.
 */
const undeclared: { readonly [component in ConfigComponent]?: readonly string[] } = {
  producer: `${common} key.serializer. value.serializer. serializer.encoding`.split(/\s/),
  consumer: `${common} key.deserializer. value.deserializer. deserializer.encoding`.split(/\s/),
  admin: common.split(/\s/),
  broker: `${common} listener.name. super.users allow.everyone.if.no.acl.found authorizer.zookeeper. kafka.csv.metrics.
kafka.metrics.reporters kafka.metrics.polling.interval.secs rlmm.config. rsm.config. leader.replication.throttled.rate
follower.replication.throttled.rate replica.alter.log.dirs.io.max.bytes.per.second`.split(/\s/),
}

const cache = new Map<string, ReadonlySet<string>>()

/** The full names of these settings in a release. Without `kafka`, those of all releases. */
export function otherKeysOf(component: ConfigComponent, kafka?: string): ReadonlySet<string> {
  const id = `${component} ${kafka}`
  const known = cache.get(id)
  if (known) return known
  const release = kafka && recordedReleaseOf(kafka)
  const keys = new Set([
    ...recordedNames[component].flatMap(([from, to, names]) =>
      !release || isWithin(release, from, to) ? names.split(' ') : [],
    ),
    ...(undeclared[component] ?? []).filter((name) => !name.endsWith('.')),
  ])
  cache.set(id, keys)
  return keys
}

/** Whether the release has this setting, although no definition of it is recorded. Without `kafka`, any release. */
export const isOtherKafkaKey = (component: ConfigComponent, key: string, kafka?: string): boolean =>
  otherKeysOf(component, kafka).has(key) ||
  (undeclared[component] ?? []).some((name) => name.endsWith('.') && key.startsWith(name))
