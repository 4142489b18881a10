// Keeps the names of variants true after an edit, because the headline uses them. For example, a variant is named
// `acks=1, 250 ms latency`. If the user sets the latency to 400 ms, it becomes `acks=1, 400 ms latency`.
//
// A name is split into parts at its commas and at words such as "with". Each part is updated by itself:
//
// - A phrase that we can generate (nameParts.ts) gets the new value, or is dropped if it is no longer true.
// - The release at the start of a name follows the variant's release.
// - Free text from a preset, such as `1 response lost`, is dropped when the thing that it describes changes.
// - Text that the user wrote stays.

import { releaseName } from '../../kafka/releases.ts'
import { relatedPresets, sourcePresetOf } from '../findPreset.ts'
import { limits } from '../limits.ts'
import type { Scenario, Variant } from '../scenario.ts'
import { worldOf } from '../variantWorld.ts'
import { listNameParts } from './nameParts.ts'

/** The group makes `split` keep the separators: `a, b` gives `a`, `, ` and `b`. */
const SEPARATOR = /(, | with | without | and )/

/** Returns the edited scenario with updated names. It is the same object if no name changes. */
export function renameOutdatedVariants(before: Scenario, after: Scenario): Scenario {
  if (before.variants.length !== after.variants.length) return after
  const variants = after.variants.map((variant, index) => {
    const isRenamedByEdit = before.variants[index].name !== variant.name
    if (isRenamedByEdit) return variant
    // A name such as `Kafka 3.9` may be what is left of a longer name, all of whose parts an earlier edit has dropped.
    const isOnlyRelease = variant.name === releaseName(variant.kafka)
    const name = isOnlyRelease ? restorePresetName(before, after, index) : updateName(before, after, index)
    return name === variant.name ? variant : { ...variant, name }
  })
  const isUnchanged = variants.every((variant, index) => variant === after.variants[index])
  return isUnchanged ? after : { ...after, variants }
}

/**
 * Returns the variant's name in its preset if the edit has made that true again, and else its current name. A drag can pass
 * through values at which the preset's name is false. The variant is then named after its release for a moment.
 */
function restorePresetName(before: Scenario, after: Scenario, index: number): string {
  const currentName = after.variants[index].name
  const original = sourcePresetOf(before)?.scenario
  if (!original || original.variants.length !== after.variants.length) return currentName
  const presetName = original.variants[index].name
  if (presetName === currentName) return currentName

  // The preset's name is true in a scenario if an edit from the preset to that scenario would leave it unchanged.
  const isTrueIn = (scenario: Scenario): boolean => {
    const variants = scenario.variants.with(index, { ...scenario.variants[index], name: presetName })
    return updateName(original, { ...scenario, variants }, index) === presetName
  }
  return isTrueIn(after) && !isTrueIn(before) ? presetName : currentName
}

/** Returns the name with each part updated. If no part is left, it returns the name of the release. */
function updateName(before: Scenario, after: Scenario, index: number): string {
  const { name, kafka } = after.variants[index]
  const oldParts = listNameParts(before, index)
  const newParts = listNameParts(after, index)

  /** Returns the new text of a part, which is empty if the part is dropped. */
  const updatePart = (text: string, isFirst: boolean): string => {
    // The old phrase tells us what the text is about (its `topic`) and how it is worded (its `form`).
    // The new phrase with the same two says the same about the new value.
    const oldPart = oldParts.find((part) => part.text === text)
    if (oldPart) {
      const newPart = newParts.find(({ topic, form }) => topic === oldPart.topic && form === oldPart.form)
      return newPart?.text ?? ''
    }
    const withNewRelease = isFirst ? replaceRelease(text, before.variants[index].kafka, kafka) : undefined
    if (withNewRelease) return withNewRelease
    return isOutdatedPresetText(text, before, after, index) ? '' : text
  }

  // The parts are at the even indexes, and the separators at the odd ones.
  const pieces = name.split(SEPARATOR)
  for (let i = 0; i < pieces.length; i += 2) pieces[i] = updatePart(pieces[i], i === 0)
  if (pieces.join('') === name) return name
  return joinRemainingParts(pieces) || releaseName(kafka)
}

/** Joins parts and separators, which alternate in `pieces`. It skips a part that is empty or would make the name too long. */
function joinRemainingParts(pieces: readonly string[]): string {
  let name = ''
  for (let i = 0; i < pieces.length; i += 2) {
    const part = pieces[i]
    if (part === '') continue
    const longerName = name === '' ? part : name + pieces[i - 1] + part
    if (longerName.length <= limits.nameLength) name = longerName
  }
  return name
}

/** Replaces the release that a part starts with. Returns undefined if it does not start with the old release. */
function replaceRelease(part: string, oldKafka: string, newKafka: string): string | undefined {
  const fullName = releaseName(oldKafka)
  // A name can have `Kafka 3.0` for `Kafka 3.0.0`.
  const shortName = fullName.replace(/(\.\d+)\.0$/, '$1')
  const usedName = [fullName, shortName].find((name) => part === name || part.startsWith(`${name} `))
  if (!usedName) return undefined
  return oldKafka === newKafka ? part : part.replace(usedName, releaseName(newKafka))
}

/** Returns whether a part is free text from a preset, and the edit has changed what it describes. */
function isOutdatedPresetText(part: string, before: Scenario, after: Scenario, index: number): boolean {
  const hasPart = ({ name }: Variant): boolean => name.split(SEPARATOR).includes(part)
  const preset = relatedPresets(after).find(({ scenario }) => scenario.variants.some(hasPart))
  if (!preset) return false
  const factsBefore = readDescribedFacts(part, preset.scenario.variants, before, index)
  const factsAfter = readDescribedFacts(part, preset.scenario.variants, after, index)
  return JSON.stringify(factsBefore) !== JSON.stringify(factsAfter)
}

/**
 * Returns the values that a preset's free text describes. That is whatever sets the preset's variants apart: their faults,
 * or their release and its switches (`knobs`), or else their settings.
 */
function readDescribedFacts(
  part: string,
  presetVariants: readonly Variant[],
  scenario: Scenario,
  index: number,
): unknown[] {
  // A variant has `world.faults` only if it turns some of the scenario's faults on or off for itself.
  const differInFaults = presetVariants.some(({ world }) => world?.faults)
  if (differInFaults) {
    // A name such as `3 voters cut off` also counts the faults that all variants share.
    const includesShared = /^\d/.test(part)
    return listFaultsWithoutTimes(scenario, index, includesShared)
  }

  const { kafka, clients, knobs, config } = scenario.variants[index]
  // If the text is all that a preset calls a variant, and the releases differ, it describes the behavior of that release.
  // It then stays true when the user edits a setting, so the settings are left out.
  const isWholeName = presetVariants.some(({ name }) => name === part)
  const differInRelease = presetVariants.some((variant) => variant.kafka !== presetVariants[0].kafka)
  const differInSwitches = presetVariants.some((variant) => variant.knobs)
  if ((isWholeName && differInRelease) || differInSwitches) return [kafka, clients, knobs]

  const settings = Object.values(config).flatMap((values) => Object.entries(values).sort())
  return [kafka, clients, ...settings]
}

/** Returns the faults that have an effect in a variant. Those that all variants have count only with `includesShared`. */
function listFaultsWithoutTimes(scenario: Scenario, index: number, includesShared: boolean): unknown[] {
  const { faults, nodes } = worldOf(scenario, index)
  const isShared = (faultIndex: number): boolean =>
    scenario.variants.every((_, variant) => worldOf(scenario, variant).faults[faultIndex].on)
  // A fault has an effect if it is enabled, and its node and the other end of its link (`peer`) both exist.
  return faults
    .filter((_, faultIndex) => includesShared || !isShared(faultIndex))
    .filter(({ on, node, peer = 0 }) => on && node < nodes.length && peer < nodes.length)
    .map(({ at: _at, until: _until, ...otherFields }) => Object.entries(otherFields).sort())
}
