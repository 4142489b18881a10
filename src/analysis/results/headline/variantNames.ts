// The names under which variants are shown. A scenario keeps the names that it stores.

import { memoize } from '../../../base/core/memoize.ts'
import { formatMillis, formatPreciseDuration } from '../../../base/core/text/duration.ts'
import { capitalize, formatCount, formatList, withArticle } from '../../../base/core/text/grammar.ts'
import { releaseName } from '../../../base/kafka/releases.ts'
import { settingKeys } from '../../../base/kafka/settings/form.ts'
import { INT_MAX } from '../../../base/kafka/settings/numberLimits.ts'
import { settingOf } from '../../../base/kafka/settings/settings.ts'
import type { Value } from '../../../base/kafka/settings/types.ts'
import { effectiveValueOf } from '../../../base/kafka/settings/validation.ts'
import { UNLIMITED_RETRIES } from '../../../base/scenario/edit/nameParts.ts'
import { faultKindOf, faultSubject } from '../../../base/scenario/faultFields.ts'
import type { Fault } from '../../../base/scenario/faults.ts'
import { describeFault } from '../../../base/scenario/faultTexts.ts'
import { sourcePresetOf } from '../../../base/scenario/findPreset.ts'
import { formatInputValue, type Input } from '../../../base/scenario/inputs/input.ts'
import { changedInputsOf } from '../../../base/scenario/inputs/inputs.ts'
import { componentOf } from '../../../base/scenario/labs.ts'
import type { Scenario, Variant } from '../../../base/scenario/scenario.ts'
import { changedSwitches, switchValue } from '../../../base/scenario/switches.ts'
import { shortSwitchText } from '../../../base/scenario/switchLabels.ts'
import { isFaultEnabledIn } from '../../../base/scenario/variantWorld.ts'

/** A name lists at most this many differences. */
const MAX_PARTS = 2
/** A longer list of names is replaced by a count. */
const MAX_LIST_LENGTH = 40

export const NO_FAULT = 'no fault'

/** `afterWith` is the form in which it follows "with" in a sentence. Undefined if it is not known to fit there. */
export type NamePart = {
  readonly text: string
  readonly afterWith: string | undefined
  /** The setting or value that it states. */
  readonly topic?: string
}

/** A shown name: the stored one unless it says nothing, what sets the variant apart, and a number if that is needed. */
type ComposedName = { readonly own: string | undefined; readonly added: readonly NamePart[]; readonly suffix: string }

const fitting = (text: string): NamePart => ({ text, afterWith: text })
const free = (text: string): NamePart => ({ text, afterWith: undefined })

/**
 * A name of a variant's own is kept. If it has only that of its release, or the same one as another variant, the name
 * states what differs. Variants that differ in nothing get their numbers.
 */
export const composedNamesOf = memoize(nameVariants)

export const variantNamesOf = memoize((scenario: Scenario): string[] =>
  composedNamesOf(scenario).map((name) => textOf(name) + name.suffix),
)

const textOf = ({ own, added }: Omit<ComposedName, 'suffix'>): string =>
  [own ?? [], added.map(({ text }) => text)].flat().join(', ')

export const variantName = (scenario: Scenario, index: number): string => variantNamesOf(scenario)[index] ?? ''

/** `Kafka 2.6 and Kafka 2.7`, `2 of 4 variants`. */
export function formatVariantNames(names: readonly string[], all: number): string {
  const list = formatList(names)
  return names.length > 1 && list.length > MAX_LIST_LENGTH ? `${names.length} of ${all} variants` : list
}

export const formatVariants = (scenario: Scenario, variants: readonly number[]): string =>
  formatVariantNames(
    variants.map((index) => variantName(scenario, index)),
    scenario.variants.length,
  )

function nameVariants(scenario: Scenario): ComposedName[] {
  const { variants } = scenario
  const isDefault = ({ name, kafka }: Variant): boolean => name === releaseName(kafka) || name.trim() === ''
  const sharesName = (variant: Variant): boolean => variants.filter(({ name }) => name === variant.name).length > 1
  const hasOneRelease = variants.every(({ kafka }) => kafka === variants[0].kafka)
  const declared =
    variants.length > 1 && variants.some(isDefault) ? sourcePresetOf(scenario)?.scenario.variants : undefined
  const names = variants.map((variant, index) => {
    // Next to variants with names of their own, the plain release stands for the defaults.
    const isAlike = (other: Variant): boolean => (isDefault(variant) ? isDefault(other) : other.name === variant.name)
    // An example's variant that has lost its name is not the default, and all variants have its release.
    const hasLostName =
      hasOneRelease && isDefault(variant) && declared?.length === variants.length && !isDefault(declared[index])
    const peers = variants.flatMap((other, each) => (hasLostName || isAlike(other) ? each : []))
    const parts = peers.length > 1 ? differencesOf(scenario, index, peers, hasLostName || sharesName(variant)) : []
    const shown =
      parts.length > MAX_PARTS
        ? [...parts.slice(0, MAX_PARTS - 1), fitting(formatCount(parts.length - MAX_PARTS + 1, 'more difference'))]
        : parts
    const own = variant.name.trim() ? variant.name : releaseName(variant.kafka)
    if (isDefault(variant) && parts.length === 0 && isAloneUnlimited(scenario, index))
      return { own, added: [fitting(UNLIMITED_RETRIES)] }
    return { own: isDefault(variant) && hasOneRelease && parts.length > 0 ? undefined : own, added: shown }
  })
  return names.map((name, index) => ({
    ...name,
    suffix: names.filter((other) => textOf(other) === textOf(name)).length > 1 ? ` (${index + 1})` : '',
  }))
}

/** Whether the variant's retries are unlimited, and all other variants set a limit. */
function isAloneUnlimited({ variants, world }: Scenario, index: number): boolean {
  const component = componentOf(world.workload)
  const limits = variants.map(({ config }) => Number(config[component]?.retries ?? INT_MAX))
  return (
    variants.length > 1 &&
    limits.every((limit, each) => (each === index) === (limit === INT_MAX)) &&
    settingOf(variants[index].kafka, 'retries', component)?.default === INT_MAX
  )
}

/** Kafka can override a default. For example, retries=0 disables idempotence. */
function valueInForce(input: Input, scenario: Scenario, variant: number): Value | undefined {
  const setting = effectiveValueOf(scenario.variants[variant], input.id, componentOf(scenario.world.workload))
  return setting?.rule && !setting.changed ? setting.value : input.get(scenario, variant)
}

/** What sets a variant apart from its `peers`. Defaults that differ between releases are part of the release. */
function differencesOf(scenario: Scenario, variant: number, peers: readonly number[], needsAll: boolean): NamePart[] {
  const { variants, world } = scenario
  const differs = (valueIn: (index: number) => unknown): boolean => new Set(peers.map(valueIn)).size > 1
  const own = variants[variant]
  const component = componentOf(world.workload)
  const inputs = changedInputsOf(scenario).flatMap((input) => {
    const value = valueInForce(input, scenario, variant)
    const given = (index: number): unknown => variants[index].config[component]?.[input.keyIn?.(scenario, index) ?? '']
    const comparable = peers.flatMap((index) => valueInForce(input, scenario, index) ?? [])
    if (value === undefined || new Set(comparable).size < 2) return []
    if (settingKeys.includes(input.id) && (!differs(given) || (!needsAll && given(variant) === undefined))) return []
    return describeValue(input, value, comparable)
  })
  const switches = [...new Set(peers.flatMap((index) => changedSwitches(variants[index])))]
    .filter(
      (name) =>
        differs((index) => switchValue(variants[index], name)) && (needsAll || changedSwitches(own).includes(name)),
    )
    .map((name) => shortSwitchText(name, switchValue(own, name)))
    // The cluster mode is both an input and a switch.
    .filter((text) => !inputs.some((described) => described.endsWith(` ${text}`)))
  return [...inputs.map(fitting), ...switches.map(free), ...faultDifferencesOf(scenario, variant, peers)]
}

/** Returns short names for the faults that a variant has and some of its `peers` lack. */
function faultDifferencesOf(scenario: Scenario, variant: number, peers: readonly number[]): NamePart[] {
  const { faults } = scenario.world
  const isOnIn = (index: number, fault: Fault): boolean =>
    isFaultEnabledIn(scenario.variants[index], faults.indexOf(fault), fault)
  const differing = faults.filter((fault) => new Set(peers.map((peer) => isOnIn(peer, fault))).size > 1)
  if (differing.length === 0) return []
  const own = differing.filter((fault) => isOnIn(variant, fault))
  const hasSharedFault = faults.some((fault) => !differing.includes(fault) && isOnIn(variant, fault))
  if (own.length === 0) return [fitting(hasSharedFault ? 'no further fault' : NO_FAULT)]
  return own.map((fault) => fitting(shortFaultName(scenario, fault, differing, hasSharedFault)))
}

/** Returns the shortest name that no other fault among `all` has: `a freeze`, `a freeze (broker 2)`, `a freeze (broker 2) at 5 s`. */
function shortFaultName(scenario: Scenario, fault: Fault, all: readonly Fault[], needsHost: boolean): string {
  const { world, lab } = scenario
  const nounOf = ({ kind }: Fault): string => {
    const { asVariant, noun = 'fault' } = faultKindOf(scenario, kind)
    return asVariant ?? withArticle(noun)
  }
  const withHost = (each: Fault): string => `${nounOf(each)} (${faultSubject(each, world.nodes, lab)})`
  const withStart = (each: Fault): string => `${withHost(each)} at ${formatPreciseDuration(each.at)}`
  const inFull = (each: Fault): string => describeFault(each, world.nodes, lab)
  const others = all.filter((other) => inFull(other) !== inFull(fault))
  const forms = needsHost ? [withHost, withStart] : [nounOf, withHost, withStart]
  for (const nameOf of forms) {
    const isUnique = others.every((other) => nameOf(other) !== nameOf(fault))
    if (isUnique) return nameOf(fault)
  }
  if (fault.until === undefined) return `${withHost(fault)} that never ends`
  return `${withHost(fault)} for ${formatPreciseDuration(fault.until - fault.at)}`
}

/** `fetch timeout 1300 ms`, `acks=1`, `Linux 6.5`. `all` values get the same unit. */
export function describeValue(input: Input, value: Value, all: readonly Value[]): string {
  const { id, label, bounds } = input
  if (id === 'kernel')
    return /^\d/.test(String(value)) ? `Linux ${value}` : `${value === 'never' ? 'no' : 'fixed'} kernel timeout`
  if (id === 'retries' && value === INT_MAX) return UNLIMITED_RETRIES
  if (settingKeys.includes(id) && bounds?.unit !== 'ms') return `${id}=${value}`
  const amount =
    bounds?.unit === 'ms' && all.some((each) => Number(each) % 1000 !== 0 || each === 0)
      ? formatMillis(Number(value))
      : formatInputValue(input, value)
  return `${label.replace(/^[A-Z](?=[a-z]+\b)/, (letter) => letter.toLowerCase())} ${amount}`
}

/** A name as a heading. One that starts with a key or with the name of a node keeps its case. */
export const asHeading = (name: string): string =>
  /^(\S*[.=_]|acks|librdkafka|n\d)/.test(name) ? name : capitalize(name)
