// Finds what the keys of a file say about an application or a deployment, beside Kafka's own settings.
//
// For example, `spring.kafka.listener.concurrency=4` starts 4 consumers, and `spec.kafka.storage.type: ephemeral` gives
// the brokers no lasting disk. Each such finding is a `FileFact` with its line, which a review uses.
//
// Names are compared as Spring does it, without case and separators: `ack-mode` and `ACK_MODE` are both `ackmode`.

import { FNV_START, fnvText } from '../../../base/core/fnv.ts'
import { MAX_KEY_LENGTH, squash } from '../keys.ts'
import type { FileKey } from '../pair.ts'
import { resolvePlaceholders } from '../placeholders.ts'
import type { Behavior, FileFact } from '../types.ts'

/** The keys that change when or what a consumer reads. `harmless` matches the values that change nothing, such as `0ms`. */
const BEHAVIORS: readonly { behavior: Behavior; name: RegExp; harmless: RegExp }[] = [
  { behavior: 'assign', name: /assignandseek$/, harmless: /^$/ },
  { behavior: 'idle-between-polls', name: /idlebetweenpolls(ms)?$/, harmless: /^(0+[a-z]*)?$/ },
  { behavior: 'ack-mode', name: /ackmode$/, harmless: /^(?!time|count)/i },
]

/** Matches the name of a quota, such as `producer_byte_rate` or `requestPercentage`. */
export const QUOTA = /(produc|consum)er_?byte_?rate|request_?percentage/i
/** Matches `spec.kafka.rack.topologyKey` of Strimzi, `RACK_COMMAND` of an image, or `brokerRackAssignment` of a chart. */
const RACK_SOURCE = /(brokerrack|kafkarack(topologykey|envvarname)|rackcommand|rackawarenessenabled)$|rackassignment/
/** Matches `${random.uuid}`, `${quarkus.uuid}` or `randomUUID`. */
const RANDOM_VALUE = /\$\{(random\.|quarkus\.uuid)|randomUUID/
/** Bitnami's chart has the topics that it creates below this prefix. */
const PROVISIONING = /^(kafka\.)?provisioning\./

/** The chart always passes a factor when it creates a topic, so the broker's default does not apply (provisioning/job.yaml). */
const DEFAULT_PROVISIONING_FACTOR = 1

/** Returns the facts that the keys of a file show. */
export function findFactsInKeys(keys: readonly FileKey[]): FileFact[] {
  const factsOfSingleKeys = keys.map(findFactInKey).filter((fact) => fact !== undefined)
  return [...factsOfSingleKeys, ...findProvisionedTopics(keys), ...keys.flatMap(findListedTopics)]
}

/** Returns the fact that one key shows, if any. An unknown value becomes `?`, which is neither empty nor a number. */
function findFactInKey({ name: writtenName, value: writtenValue = '?', line }: FileKey): FileFact | undefined {
  const name = squash(writtenName.slice(-MAX_KEY_LENGTH)).replace(/\]$/, '')
  // This gives undefined for a placeholder without a default. Most keys match no name below, and never need it.
  const resolveValue = (): string | undefined => resolvePlaceholders(writtenValue)?.trim()

  for (const { behavior, name: namePattern, harmless } of BEHAVIORS) {
    if (!namePattern.test(name)) continue
    if (!harmless.test(resolveValue() ?? writtenValue)) return { kind: 'behavior', behavior, line }
  }
  const isRandomGroupId = /group(instance)?id$/.test(name) && RANDOM_VALUE.test(writtenValue)
  if (isRandomGroupId) return { kind: 'behavior', behavior: 'random.uuid', line }
  if (name.endsWith('springkafkalistenerconcurrency'))
    return { kind: 'concurrency', consumers: parseKnownCount(resolveValue()), line }
  if (QUOTA.test(name)) return { kind: 'quota', line }

  const isStorageType = /storage(volumes\d+)?type$/.test(name)
  if (isStorageType && resolveValue() === 'ephemeral') return { kind: 'ephemeral storage', line }
  if (/zookeeperreplica(s|count)$/.test(name)) {
    const servers = Number(resolveValue())
    if (servers > 0) return { kind: 'zookeeper', servers, line }
  }
  if (name.endsWith('brokerrack')) {
    const rack = resolveValue()
    // The name of a rack may be private, so the fact has only its hash. That is enough to tell racks apart.
    if (rack) return { kind: 'rack', hash: fnvText(FNV_START, rack), line }
  }
  // A `broker.rack` with a placeholder arrives here too. In all these cases, each broker gets its rack when it starts.
  if (RACK_SOURCE.test(name)) {
    const rackSource = resolveValue() ?? writtenValue
    if (rackSource !== '' && rackSource !== 'false') return { kind: 'computed rack', line }
  }
  return undefined
}

/** Returns whether the key is the replication factor of topics that Bitnami's chart creates. */
export function isProvisioningFactor({ name }: FileKey): boolean {
  return PROVISIONING.test(name) && name.endsWith('.replicationFactor')
}

/** Returns the topics that Bitnami's chart creates. The common factor applies to those without their own. */
function findProvisionedTopics(allKeys: readonly FileKey[]): FileFact[] {
  const provisioningKeys = allKeys.filter(({ name }) => PROVISIONING.test(name))
  const keysByName = new Map(provisioningKeys.map((key) => [key.name.replace(PROVISIONING, ''), key]))
  if (keysByName.get('enabled')?.value !== 'true') return []

  const topicPrefixes = new Set<string>()
  for (const name of keysByName.keys()) {
    const prefix = /^topics\.\d+\./.exec(name)?.[0]
    if (prefix) topicPrefixes.add(prefix)
  }
  const commonFactor = keysByName.get('replicationFactor')
  if (topicPrefixes.size === 0) return commonFactor ? [toNewTopic(commonFactor)] : []

  return [...topicPrefixes].map((prefix): FileFact => {
    const factor = keysByName.get(`${prefix}replicationFactor`) ?? commonFactor
    if (factor) return toNewTopic(factor)
    const { line } = keysByName.get(`${prefix}name`) ?? provisioningKeys[0]
    return { kind: 'new topic', replicas: DEFAULT_PROVISIONING_FACTOR, line }
  })
}

function toNewTopic({ value, line }: FileKey): FileFact {
  return { kind: 'new topic', replicas: parseKnownCount(resolvePlaceholders(value)), line }
}

/** Returns the topics that the image wurstmeister/kafka creates from a list such as `orders:6:3`, which has 3 replicas. */
function findListedTopics({ name, value, line }: FileKey): FileFact[] {
  if (!name.endsWith('KAFKA_CREATE_TOPICS')) return []
  const topics = (resolvePlaceholders(value) ?? '').split(',')
  return topics.map((topic) => {
    const [_name, _partitions, replicas] = topic.split(':')
    return { kind: 'new topic', replicas: parseKnownCount(replicas), line }
  })
}

/** Returns the number in a text, or undefined if it is 0 or no number. */
function parseKnownCount(text: string | undefined): number | undefined {
  return Number(text) || undefined
}
