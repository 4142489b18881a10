// What the keys of a file say about an application or a deployment.

import { FNV_START, fnvText } from '../../../../base/core/fnv.ts'
import { MAX_KEY_LENGTH, squash } from '../keys.ts'
import type { FileKey } from '../pair.ts'
import { resolved } from '../placeholders.ts'
import type { Behavior, FileFact } from '../types.ts'

/** `name` is without case and separators, as Spring compares it. `harmless` matches the values that change nothing. */
const BEHAVIORS: readonly { behavior: Behavior; name: RegExp; harmless: RegExp }[] = [
  { behavior: 'assign', name: /assignandseek$/, harmless: /^$/ },
  { behavior: 'idle-between-polls', name: /idlebetweenpolls(ms)?$/, harmless: /^(0+[a-z]*)?$/ },
  { behavior: 'ack-mode', name: /ackmode$/, harmless: /^(?!time|count)/i },
]

export const QUOTA = /(produc|consum)er_?byte_?rate|request_?percentage/i

/** Such as `spec.kafka.rack.topologyKey` of Strimzi, `RACK_COMMAND` of an image, or `brokerRackAssignment` of a chart. */
const RACK_SOURCE = /(brokerrack|kafkarack(topologykey|envvarname)|rackcommand|rackawarenessenabled)$|rackassignment/

function factOf({ name: written, value: text = '?', line }: FileKey): FileFact | undefined {
  const name = squash(written.slice(-MAX_KEY_LENGTH)).replace(/\]$/, '')
  const known = (): string | undefined => resolved(text)?.trim()
  const { behavior } = BEHAVIORS.find((each) => each.name.test(name) && !each.harmless.test(known() ?? text)) ?? {}
  if (behavior) return { kind: 'behavior', behavior, line }
  if (/group(instance)?id$/.test(name) && /\$\{(random\.|quarkus\.uuid)|randomUUID/.test(text))
    return { kind: 'behavior', behavior: 'random.uuid', line }
  if (name.endsWith('springkafkalistenerconcurrency'))
    return { kind: 'concurrency', consumers: Number(known()) || undefined, line }
  if (QUOTA.test(name)) return { kind: 'quota', line }
  if (/storage(volumes\d+)?type$/.test(name) && known() === 'ephemeral') return { kind: 'ephemeral storage', line }
  if (/zookeeperreplica(s|count)$/.test(name) && Number(known()) > 0)
    return { kind: 'zookeeper', servers: Number(known()), line }
  const rack = name.endsWith('brokerrack') && known()
  if (rack) return { kind: 'rack', hash: fnvText(FNV_START, rack), line }
  const computesRack = RACK_SOURCE.test(name) && !['', 'false'].includes(known() ?? text)
  return computesRack ? { kind: 'computed rack', line } : undefined
}

const PROVISIONING = /^(kafka\.)?provisioning\./

export const isProvisioningFactor = ({ name }: FileKey): boolean =>
  PROVISIONING.test(name) && name.endsWith('.replicationFactor')

/** The topics that Bitnami's chart creates. The common factor applies to those without their own. */
function provisionedTopics(keys: readonly FileKey[]): FileFact[] {
  const own = new Map(
    keys.filter(({ name }) => PROVISIONING.test(name)).map((key) => [key.name.replace(PROVISIONING, ''), key]),
  )
  if (own.get('enabled')?.value !== 'true') return []
  const topics = new Set([...own.keys()].flatMap((name) => /^topics\.\d+\./.exec(name)?.[0] ?? []))
  return (topics.size > 0 ? [...topics] : [''])
    .flatMap((topic) => own.get(`${topic}replicationFactor`) ?? own.get('replicationFactor') ?? [])
    .map(({ value, line }) => ({ kind: 'new topic', replicas: Number(resolved(value)) || undefined, line }))
}

/** The image wurstmeister/kafka creates the topics of a list such as `orders:6:3`, which has 3 replicas. */
function listedTopics({ name, value, line }: FileKey): FileFact[] {
  const topics = name.endsWith('KAFKA_CREATE_TOPICS') ? (resolved(value) ?? '').split(',') : []
  return topics.map((topic) => ({ kind: 'new topic', replicas: Number(topic.split(':')[2]) || undefined, line }))
}

export const factsOfKeys = (keys: readonly FileKey[]): FileFact[] => [
  ...keys.flatMap((key) => factOf(key) ?? []),
  ...provisionedTopics(keys),
  ...keys.flatMap(listedTopics),
]
