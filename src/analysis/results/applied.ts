// Turns a change of a scenario into what an operator applies: who sets it, with Kafka's own key and a value that Kafka
// accepts. Every output that tells a user what to set takes its lines from `appliedOf`.
//
// A scenario keeps all settings in one list, and has its own words for some. For example, a failover has
// `consumer.request.timeout.ms`, which no Kafka client reads. It is applied as `request.timeout.ms` in the
// configuration of the consumers, who are its owner. A variant with librdkafka stores that client's own keys. If the
// scenario has `targets`, which describe the user's files, the lines have the syntax of those.
//
// A change consists of steps, each with one value. `changed` is always the scenario that has them in its first variant.
//
// The tested value is the one that Kafka or librdkafka gets, and the written value is the one in the file.

import { groupBy } from '../../base/core/groupBy.ts'
import { capitalize, lowerFirstWord } from '../../base/core/text/grammar.ts'
import { usesLibrdkafka } from '../../base/kafka/clients.ts'
import { DNS_TTL_KEY } from '../../base/kafka/dnsCache.ts'
import type { LibrdkafkaClient } from '../../base/kafka/librdkafka/definitions.ts'
import { toWrittenValue, type WrapperId, wrapperIds, wrappers } from '../../base/kafka/librdkafka/wrappers.ts'
import { releaseById } from '../../base/kafka/releases.ts'
import { withoutPrefix } from '../../base/kafka/settings/consumerKeys.ts'
import { declaredSetting, settingKeys } from '../../base/kafka/settings/form.ts'
import { documentedKeyOf, OFFSET_STORE_KEY, settingIdOf } from '../../base/kafka/settings/librdkafkaKeys.ts'
import { INT_MAX } from '../../base/kafka/settings/numberLimits.ts'
import { isSettledDefault } from '../../base/kafka/settings/restoredDefaults.ts'
import { ASSIGNOR_KEY, assignorClassOf, formerNames, INSTANCE_KEY } from '../../base/kafka/settings/settings.ts'
import type { Component, Value } from '../../base/kafka/settings/types.ts'
import type { Settings } from '../../base/kafka/verdicts/types.ts'
import { verdictOf } from '../../base/kafka/verdicts/verdict.ts'
import { formatInputValue, type Input } from '../../base/scenario/inputs/input.ts'
import { setInput } from '../../base/scenario/inputs/inputs.ts'
import { componentOf } from '../../base/scenario/labs.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { type LineSyntax, mayFrameworkSet, placeInWrapper, placeOf, rackLinesOf } from './text/placedLines.ts'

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

/** A step, which changes one input. `id` is the key that is in force for that input. */
export type ValueChange = {
  readonly input: Input
  readonly id: string
  readonly from: Value
  readonly to: Value
}

/** The part of a change that has one owner. */
export type Applied = {
  readonly owner: Owner
  /** The owner and the steps in words: `Controllers: broker session 9 s → 6 s`. */
  readonly heading: string
  /** The same without the owner. */
  readonly steps: string
  /** What to do, as clauses for a headline: `set acks=all` or `delete the setting retries`. Empty if the part has no lines. */
  readonly actions: readonly string[]
  /** The lines for the owner's configuration, sysctl.conf or java.security. Empty for an upgrade or a change of the design. */
  readonly lines: readonly string[]
  /** Those of `lines` that are comments. */
  readonly comments: readonly string[]
  readonly syntax: LineSyntax
}

/** The lines that set one value, and the comments above them. */
type CommentedLines = { readonly comments: readonly string[]; readonly lines: readonly string[] }

export const RACKS_CHANGE = 'racks and a reassignment of the partitions'

/** All consumers of a system read the same file, so a literal ID would make them fence each other. */
const INSTANCE_PLACEHOLDER = `\${INSTANCE_ID}`
const SESSION_KEY = 'session.timeout.ms'
const MIB = 1024 * 1024

/** The id of Kafka's rule that an old consumer's request timeout must exceed its session (settings/crossValidation.ts). */
const REQUEST_TIMEOUT_RULE = 'X3'
/** To meet that rule, the request timeout is made this much longer than the session. */
const REQUEST_TIMEOUT_MARGIN_MS = 5000

/** Matches the inputs of a client that are no settings: its release, its bootstrap servers, and the timeout of a call. */
const CLIENT_INPUT = /^(kafka|bootstrapServers|call\..*timeout)$/
/** Matches a key such as `group.consumer.min.session.timeout.ms`. */
const BOUND_KEY = /\.(min|max)\./

/** The owner of a setting that does not declare one, by what the lab simulates. */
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

// Writing the lines of a change

/** Returns a change as one part for each owner. */
export function appliedOf(changed: Scenario, steps: readonly ValueChange[]): Applied[] {
  const stepsByOwner = groupBy(steps, ({ id }) => ownerOf(changed, id))
  return [...stepsByOwner].map(([owner, ownerSteps]) => writeOwnerPart(changed, owner, ownerSteps))
}

/** Returns the heading and the lines for the steps that one owner applies. */
function writeOwnerPart(changed: Scenario, owner: Owner, steps: readonly ValueChange[]): Applied {
  // The place is the file that gets the lines. It decides their syntax, and can need a comment that says where they go.
  const wrapper = wrapperIn(changed, owner)
  const place = wrapper ? placeInWrapper(owner) : placeOf(changed, owner)
  const allSettings = Object.entries(settingsOf(changed, steps))
  const deletedKeys = allSettings
    .filter(([key, value]) => isRestoredByDeletion(changed, owner, key, value))
    .map(([key]) => key)
  const settings = allSettings.filter(([key]) => !deletedKeys.includes(key))
  // In nested YAML, keys that share a level must follow each other.
  if (place.isNested) settings.sort(([keyA], [keyB]) => (keyA < keyB ? -1 : 1))
  const testedSettings = testedSettingsOf(changed, steps)
  // The `cluster` workload simulates the brokers together with their producer and consumers.
  const isWholeSystem = componentOf(changed.world.workload) === 'cluster'

  const blocks: CommentedLines[] = []
  let previousKey: string | undefined
  for (const [key, value] of settings) {
    const comments: string[] = []
    if (blocks.length === 0 && place.comment) comments.push(place.comment)
    if (wrapper && value !== testedSettings[key]) {
      comments.push(
        `# ${wrappers[wrapper].name} doubles this value, so librdkafka gets ${testedSettings[key]}.`,
        '# One record must still take less than the written value.',
      )
    }
    const hint = findHint(key, value)
    if (hint) comments.push(hint)
    const writtenValue = key === INSTANCE_KEY && isWholeSystem ? INSTANCE_PLACEHOLDER : value
    blocks.push({ comments, lines: place.linesOf(key, writtenValue, previousKey) })
    previousKey = key
  }
  // The second argument says whether these are the first lines.
  if (steps.some(addsRacks)) blocks.push(rackLinesOf(changed, blocks.length === 0))

  const lines = blocks.flatMap((block) => [...block.comments, ...block.lines])
  for (const key of deletedKeys) lines.push(describeDeletion(changed, owner, key))
  for (const { id, to } of steps) {
    if (realValueOf(id, to) === undefined) lines.push(`# Remove ${id}.`)
  }
  const comments = blocks.flatMap((block) => block.comments)
  const isDeleted = ({ id }: ValueChange): boolean => deletedKeys.includes(realKeyOf(id))
  const description = steps.map((step) => describeStep(step, isDeleted(step))).join(', ')
  const heading = `${capitalize(owner)}: ${description}`
  const actions = allSettings.map(([key, value]) =>
    deletedKeys.includes(key) ? `delete the setting ${key}` : describeSetting(key, value),
  )
  return { owner, heading, steps: description, actions, lines, comments, syntax: place.syntax }
}

/**
 * Returns whether a client of a whole system gets a new value by deleting its setting. If a change leads to Kafka's
 * default, then the user's file or a framework has set another value before.
 */
function isRestoredByDeletion(changed: Scenario, owner: Owner, key: string, value: string): boolean {
  if (componentOf(changed.world.workload) !== 'cluster') return false
  if (owner !== 'producer' && owner !== 'consumers') return false
  if (wrapperIn(changed, owner) || mayFrameworkSet(changed, owner, key)) return false
  const [variant] = changed.variants
  if (usesLibrdkafka(variant, owner)) return key === 'retries' && Number(value) === INT_MAX
  return isSettledDefault(owner === 'producer' ? 'producer' : 'consumer', variant.kafka, key, value)
}

/** Returns the comment that takes the place of a line. Of librdkafka's settings, only `retries` is ever deleted. */
function describeDeletion(changed: Scenario, owner: Owner, key: string): string {
  if (librdkafkaClientOf(changed, owner))
    return `# Delete the setting ${key}, also called message.send.max.retries, so that the default applies.`
  return `# Delete the setting ${key}, so that Kafka's default applies.`
}

/** Returns the keys that the lines of a change ask to delete. */
export const readDeletedKeys = (lines: string): string[] =>
  Array.from(lines.matchAll(/^# Delete the setting ([\w.]+),/gm), ([, key]) => key)

/** A headline is read alone, so it must not name a setting without the code that it needs. */
function describeSetting(key: string, value: string): string {
  const needsCode = key === OFFSET_STORE_KEY && value === 'false'
  return needsCode ? `store each offset in your code with ${key}=${value}` : `set ${key}=${value}`
}

/** Returns a comment for a setting that needs more than its line. */
function findHint(key: string, value: string): string | undefined {
  if (key === INSTANCE_KEY) return '# Each consumer needs its own ID, which it keeps after a restart.'
  if (key === OFFSET_STORE_KEY && value === 'false') return '# Only with code that stores each offset after its work.'
  if (key === DNS_TTL_KEY) return '# In java.security, not in the properties of the client.'
  return undefined
}

/** Returns a step in words: `request timeout 30 s → 10 s`, or `retries 0 → default` if a limit is deleted. */
function describeStep(step: ValueChange, isDeleted: boolean): string {
  if (addsRacks(step)) return RACKS_CHANGE
  const { input, from, to } = step
  const label = input.labelWithoutOwner ?? input.label
  // The label of the release starts with the name Kafka.
  const name = input.id === 'kafka' ? label : lowerFirstWord(label)
  const isUnlimited = isDeleted && Number(to) === INT_MAX
  return `${name} ${formatStepValue(input, from)} → ${isUnlimited ? 'default' : formatStepValue(input, to)}`
}

function formatStepValue(input: Input, value: Value): string {
  const isWholeMebibytes = input.bounds?.unit === 'bytes' && Number(value) % MIB === 0
  return isWholeMebibytes ? `${Number(value) / MIB} MiB` : formatInputValue(input, value)
}

/** Returns whether a step gives the brokers their racks, and reassigns the partitions. */
export const addsRacks = ({ id, from, to }: ValueChange): boolean =>
  id === 'placement' && from === 'kafka without racks' && to === 'kafka'

/** Returns the scenario after these steps in one variant. */
export function applyValueChanges(scenario: Scenario, variant: number, steps: readonly ValueChange[]): Scenario {
  let changed = scenario
  for (const { input, to } of steps) changed = setInput(changed, input, [variant], to)
  return changed
}

// Kafka's own keys and values

/** Returns the keys and values to write for steps that have one owner. With a wrapper, they can differ from the tested ones. */
export function settingsOf(changed: Scenario, steps: readonly ValueChange[]): Settings {
  const wrapper = steps.map(({ id }) => wrapperIn(changed, ownerOf(changed, id))).find(Boolean)
  const testedEntries = Object.entries(testedSettingsOf(changed, steps))
  return Object.fromEntries(testedEntries.map(([key, value]) => [key, toWrittenValue(wrapper, key, value)]))
}

/** Returns the keys and values that Kafka or librdkafka must get for steps that have one owner. */
export function testedSettingsOf(changed: Scenario, steps: readonly ValueChange[]): Settings {
  const isLibrdkafka = steps.some(({ id }) => librdkafkaClientOf(changed, ownerOf(changed, id)))
  const settings: { [key: string]: string } = {}
  for (const { input, to } of steps) {
    // An upgrade can rename a setting, so the key is that of the changed variant. An input without a key gets no line.
    const key = input.keyIn?.(changed, 0)
    if (!key) continue
    // `writtenIn` converts the unit. For example, librdkafka counts its queue in kilobytes.
    const storedValue = input.writtenIn?.(changed, 0, to) ?? to
    // Only the Java client takes the class name of an assignor.
    const keepsShortName = isLibrdkafka && key === ASSIGNOR_KEY
    const value = keepsShortName ? String(storedValue) : realValueOf(key, storedValue)
    if (value) settings[realKeyOf(key)] = value
  }
  if (isLibrdkafka) return settings
  const { kafka } = changed.variants[0]
  return { ...settings, ...requestTimeoutFor(kafka, settings[SESSION_KEY]), ...widenGroupBounds(kafka, settings) }
}

/** Returns the name that Kafka, librdkafka or Linux has for a key of a scenario. */
export const realKeyOf = (key: string): string =>
  key.startsWith('tcp_') ? `net.ipv4.${key}` : documentedKeyOf(withoutPrefix(key))

/** Returns Kafka's text for a value, for which a scenario can have a short word. Undefined if the setting must be absent. */
export function realValueOf(key: string, value: Value): string | undefined {
  if (key === ASSIGNOR_KEY) return assignorClassOf(String(value))
  if (key === INSTANCE_KEY) return value === 'none' ? undefined : 'consumer-1'
  if (key === formerNames.acks && value === 'all') return '-1'
  return String(value)
}

/**
 * Returns the request timeout that a session needs. Before 2.0, a consumer starts only if its request timeout is longer
 * than its session. The result is empty if the default is long enough.
 */
export function requestTimeoutFor(kafka: string, sessionMs: Value | undefined): Settings {
  // A draft is a proposal for a client that never shipped, so no rules of Kafka apply to it.
  if (sessionMs === undefined || releaseById(kafka)?.draft) return {}
  const { rejections } = verdictOf({ component: 'consumer', kafka, given: { [SESSION_KEY]: String(sessionMs) } })
  const isDefaultTooShort = rejections.some(({ shape }) => shape === REQUEST_TIMEOUT_RULE)
  if (!isDefaultTooShort) return {}
  return { 'request.timeout.ms': String(Number(sessionMs) + REQUEST_TIMEOUT_MARGIN_MS) }
}

/** Returns the bounds that must move too. A broker starts only if the timeouts of its groups are within them. */
function widenGroupBounds(kafka: string, given: Settings): Settings {
  if (!Object.keys(given).some((key) => key.startsWith('group.consumer.'))) return {}
  const bounds: { [key: string]: string } = {}
  for (const { involved } of verdictOf({ component: 'broker', kafka, given }).rejections) {
    // A rejection involves the given timeout and the bound that it violates. The bound moves to the value of the
    // timeout.
    const [key, otherKey] = involved
    if (BOUND_KEY.test(otherKey)) bounds[otherKey] = given[key]
  }
  return bounds
}

// Owners

/** Returns who sets a value. `id` is that of an input, or a stored key. */
export function ownerOf(scenario: Scenario, id: string): Owner {
  const component = componentOf(scenario.world.workload)
  if (settingKeys.includes(settingIdOf(id))) {
    // A setting of a topic or a server declares its `owners`. `isOfGroup` marks a setting of the consumers.
    const { owners, isOfGroup } = declaredSetting(id)
    if (owners) return declaredOwners[owners[0]]
    return isOfGroup ? 'consumers' : usualOwners[component]
  }
  // The remaining inputs are no settings of Kafka. `kafka` is the release, and `placement` is how replicas are spread.
  if (id.startsWith('tcp_')) return 'host'
  if (id === DNS_TTL_KEY) return 'JVM'
  if (id === 'replicas') return 'topic'
  if (id === 'placement') return 'brokers'
  if (id === 'kafka' && component === 'topic') return 'brokers'
  // These labs have one release for the clients and the brokers.
  if (component === 'cluster' || component === 'group') return 'design'
  return CLIENT_INPUT.test(id) ? usualOwners[component] : 'design'
}

/** Returns the client of librdkafka that an owner has in the first variant. Undefined for a Java client and for a server. */
export function librdkafkaClientOf({ variants }: Scenario, owner: Owner): LibrdkafkaClient | undefined {
  if (owner !== 'producer' && owner !== 'consumers') return undefined
  if (!usesLibrdkafka(variants[0], owner)) return undefined
  return owner === 'producer' ? 'producer' : 'consumer'
}

/** Returns the wrapper through which an owner's settings reach librdkafka in the first variant. */
export function wrapperIn(scenario: Scenario, owner: Owner): WrapperId | undefined {
  const client = librdkafkaClientOf(scenario, owner)
  return client && wrapperIds.find((id) => id === scenario.targets?.[`${client}Place`]?.framework)
}

/** Returns whether the user has ruled out a change of this input. `scenario.keep` names settings and owners: `acks`, `brokers`. */
export function isChangeRuledOut(scenario: Scenario, id: string): boolean {
  const owner = ownerOf(scenario, id)
  const singularOwner = owner.replace(/s$/, '')
  const names = [id, withoutPrefix(id), settingIdOf(id), withoutPrefix(settingIdOf(id)), owner, singularOwner]
  // Who cannot change the brokers cannot change their controllers.
  if (owner === 'controllers') names.push('brokers', 'broker')
  return names.some((name) => scenario.keep?.includes(name))
}
