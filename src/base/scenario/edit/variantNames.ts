// Keeps the names of variants true after an edit, because the headline uses them.
//
// An example names its variants after what sets them apart, such as `a crash` and `a freeze`. If the user then gives one of
// them another release, those names hide a difference. So they are all dropped, and each variant gets the automatic name
// that says only its release or client. The page adds the differences to such a name whenever it shows one
// (analysis/results/headline/variantNames.ts). A name that the user has typed is never dropped.

import { isEqual } from '../../core/isEqual.ts'
import { memoize } from '../../core/memoize.ts'
import { releaseName } from '../../kafka/releases.ts'
import { settingOf } from '../../kafka/settings/settings.ts'
import { relatedPresets, sourcePresetOf } from '../findPreset.ts'
import { componentOf } from '../labs.ts'
import type { Scenario } from '../scenario.ts'
import { automaticNameOf, hasAutomaticName } from '../variantClients.ts'
import { dnsTtlOf, seedOf, worldOf } from '../variantWorld.ts'
import { listNameParts } from './nameParts.ts'
import { isProposal } from './proposal.ts'

/** Matches what stands between the phrases of a name such as `Kafka 3.9 with no response`. */
const SEPARATOR = /, | with | without | and /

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
  return named.variants.every((_, index) => nameStaysTrue(named, other, index))
}

/** Returns whether each value that a variant's name states, such as `min ISR 2`, is the same in the `other` scenario. */
export function nameStaysTrue(named: Scenario, other: Scenario, index: number): boolean {
  const variant = named.variants[index]
  if (hasAutomaticName(variant)) return true
  const truePhrases = listPhrases(named, index)
  const statedPhrases = variant.name.split(SEPARATOR).filter((phrase) => truePhrases.includes(phrase))
  const otherPhrases = listPhrases(other, index)
  return statedPhrases.every((phrase) => otherPhrases.includes(phrase))
}

/** Our own names consist of phrases about the variant's values, and of phrases from the examples. */
function hasUsersName(scenario: Scenario, index: number): boolean {
  const variant = scenario.variants[index]
  if (hasAutomaticName(variant)) return false
  const exampleVariants = relatedPresets(scenario).flatMap((preset) => preset.scenario.variants)
  const ownPhrases = [...listPhrases(scenario, index), ...exampleVariants.flatMap(({ name }) => name.split(SEPARATOR))]
  return variant.name.split(SEPARATOR).some((phrase) => !ownPhrases.includes(phrase))
}

/** Each frame of a drag compares its scenario with the example and with the frame before. */
const getPhraseCache = memoize((_: Scenario): string[][] => [])

function listPhrases(scenario: Scenario, index: number): string[] {
  const cache = getPhraseCache(scenario)
  cache[index] ??= [
    releaseName(scenario.variants[index].kafka),
    ...listNameParts(scenario, index).map(({ text }) => text),
  ]
  return cache[index]
}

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

/** Returns for each variant the faults that not all variants have. Their start is left out, because no name states it. */
function listOwnFaults(scenario: Scenario): unknown[] {
  const faultsOfVariants = scenario.variants.map((_, index) => worldOf(scenario, index).faults)
  const isShared = (faultIndex: number): boolean => faultsOfVariants.every((faults) => faults[faultIndex].on)
  return faultsOfVariants.map((faults) =>
    faults
      .filter(({ on }, faultIndex) => on && !isShared(faultIndex))
      .map(({ at, until = Infinity, ...fault }) => ({ ...fault, length: until - at })),
  )
}
