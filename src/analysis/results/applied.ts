// A change as an operator applies it: who sets it, with Kafka's own key and a value that Kafka accepts.
//
// A scenario keeps all settings in one list, and has its own words for some. For example, a failover has
// `consumer.request.timeout.ms`, which no Kafka client reads. It is applied as `request.timeout.ms` in the
// configuration of the consumers. Every output that tells a user what to set takes its lines from `appliedOf`.
// A variant with librdkafka stores that client's own keys. With `targets`, the lines have the syntax of the user's files.

import { groupBy } from '../../base/core/groupBy.ts'
import { capitalize } from '../../base/core/text/grammar.ts'
import { usesLibrdkafka } from '../../base/kafka/clients.ts'
import { DNS_TTL_KEY } from '../../base/kafka/dnsCache.ts'
import type { LibrdkafkaClient } from '../../base/kafka/librdkafka/definitions.ts'
import { toWrittenValue, type WrapperId, wrapperIds, wrappers } from '../../base/kafka/librdkafka/wrappers.ts'
import { releaseById } from '../../base/kafka/releases.ts'
import { withoutPrefix } from '../../base/kafka/settings/consumerKeys.ts'
import { declaredSetting, settingKeys } from '../../base/kafka/settings/form.ts'
import { documentedKeyOf, OFFSET_STORE_KEY, settingIdOf } from '../../base/kafka/settings/librdkafkaKeys.ts'
import { ASSIGNOR_KEY, assignorClassOf, formerNames, INSTANCE_KEY } from '../../base/kafka/settings/settings.ts'
import type { Component, Value } from '../../base/kafka/settings/types.ts'
import type { Settings } from '../../base/kafka/verdicts/types.ts'
import { verdictOf } from '../../base/kafka/verdicts/verdict.ts'
import { formatInputValue, type Input } from '../../base/scenario/inputs/input.ts'
import { componentOf } from '../../base/scenario/labs.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { type LineSyntax, placeInWrapper, placeOf, rackLinesOf } from './text/placedLines.ts'

/** Who sets a value. `design` is for what no configuration file has, such as the number of consumers. */
export type Owner =
  | 'producer'
  | 'consumers'
  | 'admin client'
  | 'topic'
  | 'brokers'
  | 'controllers'
  | 'host'
  | 'JVM'
  | 'design'

/** A change of one input. `id` is the key in force. */
export type ValueChange = {
  readonly input: Input
  readonly id: string
  readonly from: Value
  readonly to: Value
}

export const withSteps = (scenario: Scenario, variant: number, steps: readonly ValueChange[]): Scenario =>
  steps.reduce((before, { input, to }) => input.set(before, [variant], to), scenario)

/** The part of a change that has one owner. */
export type Applied = {
  readonly owner: Owner
  /** `Controllers: broker session 9 s → 6 s`. */
  readonly heading: string
  /** The same without the owner. */
  readonly steps: string
  /** The lines for the owner's configuration, sysctl.conf or java.security. Empty for an upgrade or a change of the design. */
  readonly lines: readonly string[]
  /** Those of `lines` that are comments. */
  readonly comments: readonly string[]
  readonly syntax: LineSyntax
}

/** All consumers of a system read the same file, so a literal ID would make them fence each other. */
const INSTANCE_PLACEHOLDER = `\${INSTANCE_ID}`
const SESSION_KEY = 'session.timeout.ms'

/** The owner of a setting that does not declare one. */
const usualOwners: { readonly [component in Component]: Owner } = {
  producer: 'producer',
  consumer: 'consumers',
  admin: 'admin client',
  controller: 'controllers',
  topic: 'producer',
  group: 'consumers',
  cluster: 'producer',
}
const declaredOwners = { topic: 'topic', broker: 'brokers', controller: 'controllers' } as const

/** `id` is that of an input, or a stored key. */
export function ownerOf(scenario: Scenario, id: string): Owner {
  const component = componentOf(scenario.world.workload)
  if (settingKeys.includes(settingIdOf(id))) {
    const { owners, isOfGroup } = declaredSetting(id)
    return owners ? declaredOwners[owners[0]] : isOfGroup ? 'consumers' : usualOwners[component]
  }
  if (id.startsWith('tcp_')) return 'host'
  if (id === DNS_TTL_KEY) return 'JVM'
  if (id === 'replicas') return 'topic'
  if (id === 'placement') return 'brokers'
  if (id === 'kafka' && component === 'topic') return 'brokers'
  // These labs have one release for the clients and the brokers.
  if (component === 'cluster' || component === 'group') return 'design'
  return /^(kafka|bootstrapServers|call\..*timeout)$/.test(id) ? usualOwners[component] : 'design'
}

/** The name that Kafka, librdkafka or Linux has for a key of a scenario. */
export const realKeyOf = (key: string): string =>
  key.startsWith('tcp_') ? `net.ipv4.${key}` : documentedKeyOf(withoutPrefix(key))

/** The client of librdkafka that an owner has in the first variant. Undefined for a Java client and for a server. */
export function librdkafkaClientOf({ variants: [variant] }: Scenario, owner: Owner): LibrdkafkaClient | undefined {
  if ((owner !== 'producer' && owner !== 'consumers') || !usesLibrdkafka(variant, owner)) return undefined
  return owner === 'producer' ? owner : 'consumer'
}

/** The wrapper through which an owner's settings reach librdkafka in the first variant. */
export function wrapperIn(scenario: Scenario, owner: Owner): WrapperId | undefined {
  if (librdkafkaClientOf(scenario, owner) !== 'consumer') return undefined
  return wrapperIds.find((id) => id === scenario.targets?.consumerPlace?.framework)
}

/** A scenario has its own short words for some values. Undefined if the word means that the setting is absent. */
export function realValueOf(key: string, value: Value): string | undefined {
  if (key === ASSIGNOR_KEY) return assignorClassOf(String(value))
  if (key === INSTANCE_KEY) return value === 'none' ? undefined : 'consumer-1'
  return key === formerNames.acks && value === 'all' ? '-1' : String(value)
}

/** Before 2.0, a consumer starts only if its request timeout is longer than its session. Empty if the default is. */
export function requestTimeoutFor(kafka: string, session: Value | undefined): Settings {
  if (session === undefined || releaseById(kafka)?.draft) return {}
  const { rejections } = verdictOf({ component: 'consumer', kafka, given: { [SESSION_KEY]: String(session) } })
  return rejections.some(({ shape }) => shape === 'X3') ? { 'request.timeout.ms': String(Number(session) + 5000) } : {}
}

/** A broker starts only if the timeouts of its groups are within their bounds, which are settings too. */
function boundsFor(kafka: string, given: Settings): Settings {
  if (!Object.keys(given).some((key) => key.startsWith('group.consumer.'))) return {}
  const { rejections } = verdictOf({ component: 'broker', kafka, given })
  return Object.fromEntries(
    rejections.flatMap(({ involved: [key, bound] }) => (/\.(min|max)\./.test(bound) ? [[bound, given[key]]] : [])),
  )
}

/** Whether a step gives the brokers their racks, and reassigns the partitions. */
export const addsRacks = ({ id, from, to }: ValueChange): boolean =>
  id === 'placement' && from === 'kafka without racks' && to === 'kafka'

export const RACKS_CHANGE = 'racks and a reassignment of the partitions'

/** One part for each owner. `changed` has the steps in its first variant. */
export function appliedOf(changed: Scenario, steps: readonly ValueChange[]): Applied[] {
  return [...groupBy(steps, ({ id }) => ownerOf(changed, id))].map(([owner, own]) => {
    const wrapper = wrapperIn(changed, owner)
    const { syntax, comment, isNested, linesOf } = wrapper ? placeInWrapper(wrapper) : placeOf(changed, owner)
    const tested = testedSettingsOf(changed, own)
    const hasFiles = componentOf(changed.world.workload) === 'cluster'
    const described = own.map(describeStep).join(', ')
    const entries = Object.entries(settingsOf(changed, own))
    if (isNested) entries.sort(([a], [b]) => (a < b ? -1 : 1))
    const settings = entries.map(([key, value], n) => ({
      comments: [
        ...(n === 0 && comment ? [comment] : []),
        ...(wrapper && value !== tested[key]
          ? [`# ${wrappers[wrapper].name} doubles this value, so librdkafka gets ${tested[key]}.`]
          : []),
        ...(key === INSTANCE_KEY ? ['# Each consumer needs its own ID, which it keeps after a restart.'] : []),
        ...(key === OFFSET_STORE_KEY && value === 'false'
          ? ['# Only with code that stores each offset after its work.']
          : []),
        ...(key === DNS_TTL_KEY ? ['# In java.security, not in the properties of the client.'] : []),
      ],
      lines: linesOf(key, key === INSTANCE_KEY && hasFiles ? INSTANCE_PLACEHOLDER : value, entries[n - 1]?.[0]),
    }))
    const removals = own.flatMap(({ id, to }) => (realValueOf(id, to) === undefined ? `# Remove ${id}.` : []))
    const parts = own.some(addsRacks) ? [...settings, rackLinesOf(changed, settings.length === 0)] : settings
    const lines = [...parts.flatMap((each) => [...each.comments, ...each.lines]), ...removals]
    const comments = parts.flatMap((each) => each.comments)
    return { owner, heading: `${capitalize(owner)}: ${described}`, steps: described, lines, comments, syntax }
  })
}

/** The keys and values to write for steps that have 1 owner. */
export function settingsOf(changed: Scenario, steps: readonly ValueChange[]): Settings {
  const wrapper = steps.map(({ id }) => wrapperIn(changed, ownerOf(changed, id))).find(Boolean)
  const tested = Object.entries(testedSettingsOf(changed, steps))
  return Object.fromEntries(tested.map(([key, value]) => [key, toWrittenValue(wrapper, key, value)]))
}

/** The keys and values that Kafka or librdkafka must get for steps that have 1 owner. */
export function testedSettingsOf(changed: Scenario, steps: readonly ValueChange[]): Settings {
  const isLibrdkafka = steps.some(({ id }) => librdkafkaClientOf(changed, ownerOf(changed, id)))
  const [{ kafka }] = changed.variants
  const entries = steps.flatMap(({ input, to }) => {
    // An upgrade can rename a setting.
    const key = input.keyIn?.(changed, 0)
    if (!key) return []
    const own = input.writtenIn?.(changed, 0, to) ?? to
    const value = isLibrdkafka && key === ASSIGNOR_KEY ? String(own) : realValueOf(key, own)
    return value ? [[realKeyOf(key), value]] : []
  })
  const given: Settings = Object.fromEntries(entries)
  return isLibrdkafka
    ? given
    : { ...given, ...requestTimeoutFor(kafka, given[SESSION_KEY]), ...boundsFor(kafka, given) }
}

const MIB = 1024 * 1024

/** `request timeout 30 s → 10 s`. */
function describeStep(step: ValueChange): string {
  if (addsRacks(step)) return RACKS_CHANGE
  const { input, from, to } = step
  const name = input.label
    .replace(/^Consumer /, '')
    .replace(/^(?!Kafka)[A-Z](?=[a-z]+\b)/, (first) => first.toLowerCase())
  const values = [from, to].map((value) =>
    input.note === 'bytes' && Number(value) % MIB === 0 ? `${Number(value) / MIB} MiB` : formatInputValue(input, value),
  )
  return `${name} ${values.join(' → ')}`
}

/** Whether the user has ruled out a change of this input. Who cannot change the brokers cannot change their controllers. */
export function isKept(scenario: Scenario, id: string): boolean {
  const owner = ownerOf(scenario, id)
  const names = [
    id,
    withoutPrefix(id),
    settingIdOf(id),
    withoutPrefix(settingIdOf(id)),
    owner,
    owner.replace(/s$/, ''),
    ...(owner === 'controllers' ? ['brokers', 'broker'] : []),
  ]
  return names.some((name) => scenario.keep?.includes(name))
}
