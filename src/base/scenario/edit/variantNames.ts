// Keeps the names of variants true after an edit, because the headline uses them.
//
// An example names its variants after what sets them apart, such as `a crash` and `a freeze`. If the user then gives one of
// them another release, those names hide a difference. So they are all dropped, and each variant gets the automatic name
// that says only its release or client. The page adds the differences to such a name whenever it shows one
// (analysis/results/headline/variantNames.ts). A name that the user has typed is never dropped.
//
// We never read a name to find out what it says. An example's name can state the variant's release, anything in which the
// example's variants differ, and the preset's `namedInputs`. It counts as true for as long as all of those stay the same.

import { isEqual } from '../../core/isEqual.ts'
import { memoize } from '../../core/memoize.ts'
import { effectiveSettings } from '../../kafka/settings/effective.ts'
import { formerNames, settingOf } from '../../kafka/settings/settings.ts'
import type { Fault } from '../faults.ts'
import { relatedPresets, sourcePresetOf } from '../findPreset.ts'
import { componentOf } from '../labs.ts'
import type { Preset } from '../preset.ts'
import type { Scenario } from '../scenario.ts'
import { automaticNameOf, hasAutomaticName } from '../variantClients.ts'
import { dnsTtlOf, seedOf, worldOf } from '../variantWorld.ts'
import { isProposal } from './proposal.ts'

/** A variant of a preset, by its index there. */
type ExampleVariant = { readonly preset: Preset; readonly index: number }

/** Returns the edited scenario without the names that no longer fit. It is the same object if no name changes. */
export function renameOutdatedVariants(before: Scenario, after: Scenario): Scenario {
  if (!haveSameVariantCounts(before, after)) return after
  // A drag can pass the example's values, and come back to them.
  const example = sourcePresetOf(before)?.scenario
  const returnsToExample =
    example?.variants.length === after.variants.length && namesFit(example, after) && !namesFit(example, before)
  if (!returnsToExample && namesFit(before, after)) return after

  const variants = after.variants.map((variant, index) => {
    const isTyped = variant.name !== before.variants[index].name && !hasAutomaticName(variant)
    if (isTyped || hasUsersName(before, index)) return variant
    const name = returnsToExample ? example.variants[index].name : automaticNameOf(variant, after)
    return name === variant.name ? variant : { ...variant, name }
  })
  const isUnchanged = variants.every((variant, index) => variant === after.variants[index])
  return isUnchanged ? after : { ...after, variants }
}

/** A proposal can also take the place of another variant, and the rest then have other indexes. */
function haveSameVariantCounts(before: Scenario, after: Scenario): boolean {
  if (before.variants.length !== after.variants.length) return false
  return before.variants.filter(isProposal).length === after.variants.filter(isProposal).length
}

/** Returns whether the names of the `named` scenario fit the variants of another one as well. */
function namesFit(named: Scenario, other: Scenario): boolean {
  if (!isEqual(listDifferences(named), listDifferences(other))) return false
  return named.variants.every((_, index) =>
    listNamesakes(named, index).every(({ preset }) =>
      isEqual(readNamedValues(preset, named, index), readNamedValues(preset, other, index)),
    ),
  )
}

/** Returns whether the name of an example's variant is true of the scenario's variant with this index. */
export function nameStaysTrue(example: ExampleVariant, scenario: Scenario, index: number): boolean {
  const { preset } = example
  return isEqual(readNamedValues(preset, preset.scenario, example.index), readNamedValues(preset, scenario, index))
}

/**
 * Returns the variants of the scenario's example whose name a variant has, provided that the name is still true. Each
 * revision can have one, and that of the scenario's own revision is first.
 */
export function listExampleVariants(scenario: Scenario, index: number): ExampleVariant[] {
  const source = sourcePresetOf(scenario)
  if (!source) return []
  return listNamesakes(scenario, index)
    .filter((example) => nameStaysTrue(example, scenario, index))
    .sort((a, b) => Number(b.preset === source) - Number(a.preset === source))
}

/** Returns whether two variants differ in just the way in which an example's variant differs from another one there. */
export function differsAsInExample(example: ExampleVariant, scenario: Scenario, pair: readonly number[]): boolean {
  const listDifferencesOf = (of: Scenario, indexes: readonly number[]) =>
    listDifferences({ ...of, variants: indexes.map((index) => of.variants[index]) })
  const differences = listDifferencesOf(scenario, pair)
  const original = example.preset.scenario
  return original.variants.some((_, other) => isEqual(differences, listDifferencesOf(original, [example.index, other])))
}

/**
 * Returns the variants with the same name in all revisions of the scenario's example. An old file does not say which
 * example it comes from, and is then compared with all of them.
 */
function listNamesakes(scenario: Scenario, index: number): ExampleVariant[] {
  const variant = scenario.variants[index]
  if (hasAutomaticName(variant)) return []
  const source = sourcePresetOf(scenario)
  return relatedPresets(scenario)
    .filter(({ id }) => !source || id === source.id)
    .map((preset) => ({ preset, index: preset.scenario.variants.findIndex(({ name }) => name === variant.name) }))
    .filter((namesake) => namesake.index >= 0)
}

function hasUsersName(scenario: Scenario, index: number): boolean {
  const variant = scenario.variants[index]
  if (hasAutomaticName(variant)) return false
  return !relatedPresets(scenario).some((preset) => preset.scenario.variants.some(({ name }) => name === variant.name))
}

/** Returns a variant's values of all that the names in a preset can state. */
function readNamedValues(preset: Preset, scenario: Scenario, index: number): unknown[] {
  const { topics, faults } = namedTopicsOf(preset)
  const variant = scenario.variants[index]
  // A setting can also change through another one. For example, acks=1 turns idempotence off.
  const readSetting = effectiveSettings(variant, componentOf(scenario.world.workload))
  const values = readValues(scenario, index)
  const enabledFaults = worldOf(scenario, index).faults.filter(({ on }) => on)
  return [
    variant.kafka,
    topics.map((topic) => readSetting(topic) ?? values[topic]),
    faults.map((fault) => enabledFaults.some((enabled) => isSameFault(withoutStart(enabled), fault))),
  ]
}

/** A name such as `1489 ms pause` stays true however the paused node resumes. */
const isSameFault = (a: object, b: object): boolean => isEqual({ ...a, resumes: 0 }, { ...b, resumes: 0 })

const namedTopicsOf = memoize(({ scenario, namedInputs = [] }: Preset) => {
  // A name can say that a variant has another seed, but none says which.
  const { releaseAndClients: _, faults: __, seed: ___, ...values } = listDifferences(scenario)
  const topics = [...Object.keys(values), ...namedInputs]
  // Kafka 0.8.1 calls the setting request.required.acks.
  if (topics.includes('acks')) topics.push(formerNames.acks)
  return { topics, faults: listOwnFaults(scenario).flat() }
})

/** Returns each variant's release and clients, and its value of everything else in which the variants differ. */
function listDifferences(whole: Scenario): { [topic: string]: unknown[] } {
  // A proposal is a copy of another variant, whose name stays true whatever the proposal changes.
  const variants = whole.variants.filter((variant) => !isProposal(variant))
  const scenario = { ...whole, variants }
  const valuesOfVariants = variants.map((_, index) => readValues(scenario, index))
  const differences: { [topic: string]: unknown[] } = {
    releaseAndClients: variants.map(({ kafka, clients }) => [kafka, clients]),
    faults: listOwnFaults(scenario),
  }
  for (const topic of new Set(valuesOfVariants.flatMap(Object.keys))) {
    const values = valuesOfVariants.map((valuesOfVariant) => valuesOfVariant[topic])
    const comparedValues = values.filter((_, index) => !lacksSetting(scenario, index, topic))
    if (comparedValues.some((value) => !isEqual(value, comparedValues[0]))) differences[topic] = values
  }
  return differences
}

/** Returns all that a variant can have for itself, except its release, its clients and its faults. */
function readValues(scenario: Scenario, index: number): { [topic: string]: unknown } {
  const { config, knobs } = scenario.variants[index]
  const world = worldOf(scenario, index)
  const { kernel, latency, jitter } = world
  const settings = config[componentOf(world.workload)]
  return {
    ...settings,
    ...knobs,
    ...kernel,
    latency,
    jitter,
    dnsCacheTtl: dnsTtlOf(world),
    seed: seedOf(scenario, index),
  }
}

/** Returns whether the topic is a setting that only other variants have. That is a part of the release, and no difference. */
function lacksSetting({ variants, world }: Scenario, index: number, topic: string): boolean {
  const hasSetting = variants.map((variant) => settingOf(variant, topic, componentOf(world.workload))?.key === topic)
  return hasSetting.includes(true) && !hasSetting[index]
}

/** Returns for each variant the faults that not all variants have. */
function listOwnFaults(scenario: Scenario): object[][] {
  const faultsOfVariants = scenario.variants.map((_, index) => worldOf(scenario, index).faults)
  const isShared = (faultIndex: number): boolean => faultsOfVariants.every((faults) => faults[faultIndex].on)
  return faultsOfVariants.map((faults) =>
    faults.filter(({ on }, faultIndex) => on && !isShared(faultIndex)).map(withoutStart),
  )
}

/** No name states when a fault starts. */
const withoutStart = ({ at, until = Infinity, ...fault }: Fault) => ({ ...fault, length: until - at })
