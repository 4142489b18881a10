// Gives a scenario from an old link or file the current title and variant names of its preset.
//
// Links and files store those texts, and we sometimes reword a preset. For example, if a later release renames the second
// variant of a preset, a file that was saved earlier still has the former name. formerWording.ts recognizes that name, and
// this file replaces it. Any other text is the user's own, and stays.
//
// A preset can have several revisions, which share an id and a `link` name but differ in their scenario.

import { releaseName } from '../kafka/releases.ts'
import { nameStaysTrue } from './edit/variantNames.ts'
import { relatedPresets, sameWorld } from './findPreset.ts'
import { presetFormerlyTitled, variantFormerlyNamed } from './formerWording.ts'
import { fieldIn } from './parse/reader.ts'
import type { Preset } from './preset.ts'
import type { Scenario, Variant } from './scenario.ts'
import { automaticNameOf, hasAutomaticName } from './variantClients.ts'

/**
 * This link parameter or file field turns the rewording off. It is written only if reading would otherwise change a
 * text, for example because the user typed a name that the preset once had.
 */
export const KEEP_WORDING = ['wording', 'keep'] as const

/** One matching name can be a coincidence. So a preset needs a second one, or the same world as the scenario. */
const MIN_MATCH_SCORE = 2

/** A readable link omits the names that equal its preset's. `inherits` tells whether it omits that of a variant. */
type LinkBase = { readonly preset: Preset; inherits(variant: number): boolean }

/**
 * Returns the scenario with the current texts. It is the same object if no text changes. `linkBase` is given if the
 * scenario was read from a link that stores only its differences from a preset.
 */
export function withCurrentWording(scenario: Scenario, linkBase?: LinkBase): Scenario {
  // The current or a former title identifies the preset best. If the user has chosen a title of their own, that stays,
  // and the names of the variants have to tell the preset.
  const presetWithTitle = findPresetByTitle(scenario)
  const preset = presetWithTitle ?? findPresetByFormerNames(scenario)
  const title = presetWithTitle?.title ?? scenario.title

  const findCurrentName = (variant: Variant, index: number): string | undefined => {
    // The link has no name for this variant, so it has the preset's, which may not fit the link's values.
    if (linkBase?.inherits(index)) return deriveName(linkBase.preset, index, scenario, variant)
    if (!preset) return undefined
    const indexInPreset = findIndexByFormerName(preset, variant.name)
    return indexInPreset === undefined ? undefined : deriveName(preset, indexInPreset, scenario, variant)
  }
  const variants = scenario.variants.map((variant, index) => {
    const name = findCurrentName(variant, index) ?? variant.name
    return name === variant.name ? variant : { ...variant, name }
  })

  const hasSameNames = variants.every((variant, index) => variant === scenario.variants[index])
  return hasSameNames && title === scenario.title ? scenario : { ...scenario, title, variants }
}

/**
 * Returns the preset that has or had the scenario's title. Its revisions share that title, so the one with the
 * scenario's world is taken. If that does not decide, it is the oldest one, which is listed last, because former names
 * belong to it.
 */
function findPresetByTitle(scenario: Scenario): Preset | undefined {
  const linkOfFormerTitle = presetFormerlyTitled(scenario.title)
  const revisions = relatedPresets(scenario).filter(
    ({ link, title }) => link === linkOfFormerTitle || title === scenario.title,
  )
  return revisions.findLast((preset) => sameWorld(preset.scenario, scenario)) ?? revisions.at(-1)
}

/** Returns the preset whose former names match best. In a tie, the first preset wins, and of that the oldest revision. */
function findPresetByFormerNames(scenario: Scenario): Preset | undefined {
  const presets = relatedPresets(scenario)
  const scores = presets.map((preset) => scoreMatch(preset, scenario))
  const bestScore = Math.max(...scores)
  if (bestScore < MIN_MATCH_SCORE) return undefined
  const bestPresets = presets.filter((_, index) => scores[index] === bestScore)
  return bestPresets.findLast(({ id }) => id === bestPresets[0].id)
}

/** Counts the variants that have a former name of the preset. If there are any, the same world counts as one more. */
function scoreMatch(preset: Preset, scenario: Scenario): number {
  const matches = scenario.variants.filter(({ name }) => findIndexByFormerName(preset, name) !== undefined)
  if (matches.length === 0) return 0
  return sameWorld(preset.scenario, scenario) ? matches.length + 1 : matches.length
}

/** Returns the index of the preset's variant that once had this name. Undefined if none had it, or if one has it today. */
function findIndexByFormerName(preset: Preset, name: string): number | undefined {
  const isCurrentName = preset.scenario.variants.some((variant) => variant.name === name)
  return isCurrentName ? undefined : variantFormerlyNamed(preset.link, name)
}

/**
 * Returns today's name of a preset's variant, which the user has edited into `variant`. That name can state a value that the
 * old one did not, and that the user has changed. The variant then gets its automatic name.
 */
function deriveName(preset: Preset, indexInPreset: number, scenario: Scenario, variant: Variant): string | undefined {
  const original = preset.scenario.variants[indexInPreset]
  // A name that is only the release, such as `Kafka 3.9`, cannot be outdated.
  if (!original || variant.name === releaseName(variant.kafka)) return undefined
  const isTrue = hasAutomaticName(original)
    ? original.kafka === variant.kafka
    : nameStaysTrue({ preset, index: indexInPreset }, { ...scenario, variants: [variant] }, 0)
  return isTrue ? original.name : automaticNameOf(variant, scenario)
}

/** Returns the JSON value that a file or a compressed link stores. */
export function toStored(scenario: Scenario): object {
  const wouldBeReworded = withCurrentWording(scenario) !== scenario
  if (!wouldBeReworded) return scenario
  const [key, value] = KEEP_WORDING
  return { ...scenario, [key]: value }
}

/** Splits a stored JSON value into the input for `parse` and the function to apply to the parsed scenario. */
export function fromStored(stored: unknown): { readonly input: unknown; reword(scenario: Scenario): Scenario } {
  const [key, value] = KEEP_WORDING
  if (fieldIn(stored, key) !== value) return { input: stored, reword: withCurrentWording }
  const { [key]: _, ...input } = stored as { readonly [key: string]: unknown }
  return { input, reword: (scenario) => scenario }
}
