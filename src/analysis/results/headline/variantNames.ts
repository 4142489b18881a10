// Chooses the names under which variants are shown. The names that a scenario stores do not always tell its variants
// apart. If a user copies "Kafka 3.9" and sets acks=1 in one copy and acks=all in the other, both still have that name.
//
// So a name that somebody has chosen is kept. A default name, which is empty or only that of the release or client, gets the
// differences from the variant's peers: the two above are shown as `acks=1` and `acks=all`. So does a name that two
// variants share. Peers are the variants whose names do not tell them apart. Those that differ in nothing get their
// numbers.

import { memoize } from '../../../base/core/memoize.ts'
import { formatMillis } from '../../../base/core/text/duration.ts'
import { capitalize, formatCount, formatList } from '../../../base/core/text/grammar.ts'
import { releaseName } from '../../../base/kafka/releases.ts'
import { settingKeys } from '../../../base/kafka/settings/form.ts'
import { INT_MAX } from '../../../base/kafka/settings/numberLimits.ts'
import { formerNames, settingOf } from '../../../base/kafka/settings/settings.ts'
import type { Value } from '../../../base/kafka/settings/types.ts'
import { effectiveValueOf } from '../../../base/kafka/settings/validation.ts'
import { sourcePresetOf } from '../../../base/scenario/findPreset.ts'
import { formatInputValue, type Input } from '../../../base/scenario/inputs/input.ts'
import { changedInputsOf, inputOf } from '../../../base/scenario/inputs/inputs.ts'
import { readableDuration } from '../../../base/scenario/inputs/readableValue.ts'
import { describeSize } from '../../../base/scenario/inputs/sizes.ts'
import { componentOf } from '../../../base/scenario/labs.ts'
import type { Scenario, Variant } from '../../../base/scenario/scenario.ts'
import { changedSwitches, switchValue } from '../../../base/scenario/switches.ts'
import { shortSwitchText } from '../../../base/scenario/switchLabels.ts'
import { automaticNameOf, hasAutomaticName } from '../../../base/scenario/variantClients.ts'
import { type NamePart, nameDifferingFaults } from './faultNames.ts'

const UNLIMITED_RETRIES = 'unlimited retries'

/** A name lists at most this many differences. */
const MAX_PARTS = 2
/** A list of names with more characters is replaced by a count. */
const MAX_LIST_LENGTH = 40

/** From here on, a number of ms has too many digits to be read at a glance. */
const LONG_TIME_MS = 10_000

/** Matches the first letter of `Fetch timeout`, but not that of `DNS cache`. */
const CAPITAL_OF_ORDINARY_WORD = /^[A-Z](?=[a-z]+\b)/
/** Matches a name that starts with a key or a node, such as `retries=0`, `acks 1` or `n2 pauses`, or with `librdkafka`. */
const CASE_SENSITIVE_START = /^(\S*[.=_]|acks|librdkafka|n\d)/

type UnnumberedName = {
  /** The name from the scenario, unless it says nothing. */
  readonly stored: string | undefined
  /** What sets the variant apart from its peers. */
  readonly added: readonly NamePart[]
}

/** `suffix` is the variant's number, such as ` (2)`, if another one has the same name. Otherwise it is empty. */
type ComposedName = UnnumberedName & { readonly suffix: string }

/** Returns the name of each variant. */
export const variantNamesOf = memoize((scenario: Scenario): string[] =>
  composedNamesOf(scenario).map((name) => joinName(name) + name.suffix),
)

export const variantName = (scenario: Scenario, index: number): string => variantNamesOf(scenario)[index] ?? ''

/** Returns the pieces of each variant's name. */
export const composedNamesOf = memoize((scenario: Scenario): ComposedName[] => {
  const differences = scenario.variants.map((_, index) => findDifferencesFromPeers(scenario, index))
  const names = differences.map((own, index) => composeName(scenario, index, limitDifferences(own, differences)))
  return names.map((name, index) => {
    const isAmbiguous = names.some((other) => other !== name && joinName(other) === joinName(name))
    return { ...name, suffix: isAmbiguous ? ` (${index + 1})` : '' }
  })
})

/** Returns a list of names, such as `Kafka 2.6 and Kafka 2.7`. If that is too long, it returns `2 of 4 variants`. */
export function formatVariantNames(names: readonly string[], variantCount: number): string {
  const list = formatList(names)
  const isTooLong = names.length > 1 && list.length > MAX_LIST_LENGTH
  return isTooLong ? `${names.length} of ${variantCount} variants` : list
}

/** Returns such a list for the variants with these indexes. */
export function formatVariants(scenario: Scenario, variants: readonly number[]): string {
  const names = variants.map((index) => variantName(scenario, index))
  return formatVariantNames(names, scenario.variants.length)
}

/** Returns a name with a capital first letter, unless its case matters. */
export const asHeading = (name: string): string => (CASE_SENSITIVE_START.test(name) ? name : capitalize(name))

/** Returns what precedes a sentence about one of several variants: `Kafka 2.6: `. */
export const formatVariantPrefix = ({ name }: { readonly name: string }): string => `${asHeading(name)}: `

/** Returns a value as a part of a name: `fetch timeout 1300 ms`, `acks=1`, `Linux 6.5`. Short `comparedValues` get the same unit. */
export function describeValue(input: Input, value: Value, comparedValues: readonly Value[]): string {
  const { id, label, bounds } = input
  if (input.isCount) return describeSize(input, value)
  if (id === 'kernel') return describeKernel(value)
  if (id === 'retries' && value === INT_MAX) return UNLIMITED_RETRIES
  const isTime = bounds?.unit === 'ms'
  if (settingKeys.includes(id) && !isTime) return `${id}=${value}`

  const amount = isTime ? describeTime(Number(value), comparedValues.map(Number)) : formatInputValue(input, value)
  const name = label.replace(CAPITAL_OF_ORDINARY_WORD, (letter) => letter.toLowerCase())
  return `${name} ${amount}`
}

/** `1300 ms` is easier to compare with `4000 ms` than with `4 s`. */
function describeTime(ms: number, comparedMs: readonly number[]): string {
  const hasFraction = comparedMs.some((other) => other % 1000 !== 0)
  const areAllShort = comparedMs.every((other) => other < LONG_TIME_MS)
  return hasFraction && areAllShort ? formatMillis(ms) : readableDuration(ms)
}

function describeKernel(value: Value): string {
  const isVersionNumber = /^\d/.test(String(value))
  if (isVersionNumber) return `Linux ${value}`
  return value === 'never' ? 'no kernel timeout' : 'fixed kernel timeout'
}

function joinName({ stored, added }: UnnumberedName): string {
  const texts = added.map(({ text }) => text)
  if (stored !== undefined) texts.unshift(stored)
  return texts.join(', ')
}

/** Returns the stored name of a variant, and the differences to add to it. */
function composeName(scenario: Scenario, index: number, added: readonly NamePart[]): UnnumberedName {
  const variant = scenario.variants[index]
  const stored = variant.name.trim() ? variant.name : releaseName(variant.kafka)
  if (!hasDefaultName(variant)) return { stored, added }

  if (added.length === 0) {
    // Next to `retries=0`, a plain "Kafka 3.9" would not say what the comparison is about.
    if (isAloneWithUnlimitedRetries(scenario, index)) return { stored, added: [toPartAfterWith(UNLIMITED_RETRIES)] }
    return { stored, added }
  }
  // The release or the client says nothing if all variants have it.
  return { stored: haveOneAutomaticName(scenario) ? undefined : stored, added }
}

const hasDefaultName = (variant: Variant): boolean => hasAutomaticName(variant) || variant.name.trim() === ''

function haveOneAutomaticName(scenario: Scenario): boolean {
  return !areDifferent(scenario.variants.map((variant) => automaticNameOf(variant, scenario)))
}

const toPartAfterWith = (text: string): NamePart => ({ text, fitsAfterWith: true })

/**
 * Replaces the differences that do not fit into a name by their count: `acks=1, 2 more differences`. It keeps those that
 * tell the variant from the one that is most like it, and then those that tell it from the most others.
 */
function limitDifferences(
  differences: readonly NamePart[],
  byVariant: readonly (readonly NamePart[])[],
): readonly NamePart[] {
  if (differences.length <= MAX_PARTS) return differences
  const has = (parts: readonly NamePart[], { text }: NamePart): boolean => parts.some((part) => part.text === text)
  const countShared = (parts: readonly NamePart[]): number => differences.filter((part) => has(parts, part)).length
  const others = byVariant.filter((parts) => parts !== differences)
  const [nearest = []] = others.toSorted((a, b) => countShared(b) - countShared(a))
  const countOwners = (part: NamePart): number => others.filter((parts) => has(parts, part)).length
  const listed = differences
    .toSorted((a, b) => Number(has(nearest, a)) - Number(has(nearest, b)) || countOwners(a) - countOwners(b))
    .slice(0, MAX_PARTS - 1)
  const count = formatCount(differences.length - listed.length, 'more difference')
  return [...listed, toPartAfterWith(count)]
}

/** Returns what sets a variant apart from its peers: its faults, its values and its switches. */
function findDifferencesFromPeers(scenario: Scenario, index: number): NamePart[] {
  const { variants } = scenario
  const variant = variants[index]
  // Next to variants with names of their own, the plain release stands for the defaults, so it needs no additions.
  const isPeer = (other: Variant): boolean =>
    hasDefaultName(variant) ? hasDefaultName(other) : other.name === variant.name
  const hasLostName = hasLostPresetName(scenario, index)
  const peers = [...variants.keys()].filter((other) => hasLostName || isPeer(variants[other]))
  if (peers.length <= 1) return []

  // A value at its default is normally left out. It is named if the variant's own name cannot tell it from its peers.
  const sharesName = variants.filter(({ name }) => name === variant.name).length > 1
  const includesDefaults = hasLostName || sharesName
  const valueParts = describeDifferingValues(scenario, index, peers, includesDefaults)
  const switchTexts = describeDifferingSwitches(scenario, index, peers, includesDefaults)
  // The cluster mode is both an input and a switch, and must be named only once.
  const newSwitchTexts = switchTexts.filter((text) => !valueParts.some((part) => part.text.endsWith(` ${text}`)))
  return [
    ...nameDifferingFaults(scenario, index, peers),
    ...valueParts,
    ...newSwitchTexts.map((text) => ({ text, fitsAfterWith: false })),
  ]
}

/**
 * Returns whether a variant has a default name, in an example whose own names an edit has dropped. It then does not stand
 * for the defaults, so it is compared with all other variants.
 */
function hasLostPresetName(scenario: Scenario, index: number): boolean {
  const { variants } = scenario
  const presetVariants = sourcePresetOf(scenario)?.scenario.variants
  if (presetVariants?.length !== variants.length || !hasDefaultName(variants[index])) return false
  return variants.some((variant, each) => hasDefaultName(variant) && !hasDefaultName(presetVariants[each]))
}

/**
 * Returns phrases for the variant's values that differ among its peers. A setting that it leaves at its default is
 * named only with `includesDefaults`.
 */
function describeDifferingValues(
  scenario: Scenario,
  variant: number,
  peers: readonly number[],
  includesDefaults: boolean,
): NamePart[] {
  const isOfExample = hasLostPresetName(scenario, variant)
  const parts: NamePart[] = []
  for (const input of changedInputsOf(scenario)) {
    if (followsItsBase(scenario, variant, input)) continue
    const value = getValueInForce(scenario, variant, input)
    const peerValues = peers
      .map((peer) => getValueInForce(scenario, peer, input))
      .filter((peerValue) => peerValue !== undefined)
    if (value === undefined) continue
    // An example can be about a setting that only one of its releases has, such as min.insync.replicas in Kafka 0.8.2.
    const isOnlyOwner = peerValues.length === 1 && isOfExample
    if (!isOnlyOwner && !areDifferent(peerValues)) continue
    if (settingKeys.includes(input.id)) {
      // Defaults that differ between releases are part of the release.
      if (!areDifferent(peers.map((peer) => getExplicitValue(scenario, peer, input)))) continue
      const isDefault = getExplicitValue(scenario, variant, input) === undefined
      if (isDefault && !includesDefaults) continue
    }
    // Kafka 0.8.1 calls acks request.required.acks. Next to a later release, it has both inputs, which must be named once.
    const text = input.id === formerNames.acks ? `acks=${value}` : describeValue(input, value, peerValues)
    if (parts.every((part) => part.text !== text)) parts.push(toPartAfterWith(text))
  }
  return parts
}

/** Returns whether the input is a maximum that only follows a timeout in which the variants differ. */
function followsItsBase(scenario: Scenario, variant: number, input: Input): boolean {
  const base = inputOf(scenario, input.id.replace(/\.max\.ms$/, '.ms'))
  if (!base || base.id === input.id) return false
  const baseValues = scenario.variants.map((_, each) => base.get(scenario, each))
  const maximum = getExplicitValue(scenario, variant, input) ?? baseValues[variant]
  return areDifferent(baseValues) && maximum === baseValues[variant]
}

/** Returns phrases for the switches that a peer changes, and that differ. `includesDefaults` is as for the values. */
function describeDifferingSwitches(
  { variants }: Scenario,
  variant: number,
  peers: readonly number[],
  includesDefaults: boolean,
): string[] {
  const texts: string[] = []
  for (const name of new Set(peers.flatMap((peer) => changedSwitches(variants[peer])))) {
    if (!areDifferent(peers.map((peer) => switchValue(variants[peer], name)))) continue
    if (!includesDefaults && !changedSwitches(variants[variant]).includes(name)) continue
    texts.push(shortSwitchText(name, switchValue(variants[variant], name)))
  }
  return texts
}

const areDifferent = (values: readonly unknown[]): boolean => new Set(values).size > 1

/** Returns the value that applies. Kafka can override a default. For example, retries=0 disables idempotence. */
function getValueInForce(scenario: Scenario, variant: number, input: Input): Value | undefined {
  const setting = effectiveValueOf(scenario.variants[variant], input.id, componentOf(scenario.world.workload))
  // `rule` is the rule by which Kafka has replaced the value, and `changed` says that the user has set it.
  const isOverriddenDefault = setting?.rule && !setting.changed
  return isOverriddenDefault ? setting.value : input.get(scenario, variant)
}

/** Returns the value that a variant's configuration has for a setting, or undefined if it does not set it. */
function getExplicitValue(scenario: Scenario, variant: number, input: Input): Value | undefined {
  const settings = scenario.variants[variant].config[componentOf(scenario.world.workload)]
  const key = input.keyIn?.(scenario, variant)
  return key === undefined ? undefined : settings?.[key]
}

/** Returns whether the variant's retries are unlimited, as its release has them by default, and all others set a limit. */
function isAloneWithUnlimitedRetries({ variants, world }: Scenario, index: number): boolean {
  if (variants.length <= 1) return false
  const component = componentOf(world.workload)
  const setsLimit = ({ config }: Variant): boolean => Number(config[component]?.retries ?? INT_MAX) !== INT_MAX
  const otherVariants = variants.filter((_, other) => other !== index)
  if (setsLimit(variants[index]) || !otherVariants.every(setsLimit)) return false
  return settingOf(variants[index].kafka, 'retries', component)?.default === INT_MAX
}
