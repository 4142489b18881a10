// Gives a scenario from an old link or file the current title and variant names of its preset.

import { releaseName } from '../kafka/releases.ts'
import { renameOutdatedVariants } from './edit/variantNames.ts'
import { relatedPresets, sameWorld } from './findPreset.ts'
import { presetFormerlyTitled, variantFormerlyNamed } from './formerWording.ts'
import { fieldIn } from './parse/reader.ts'
import type { Preset } from './preset.ts'
import type { Scenario, Variant } from './scenario.ts'

/**
 * This link parameter or file field turns the rewording off. It is written only if reading would otherwise change a
 * text, for example because the user typed a name that the preset once had.
 */
export const KEEP_WORDING = ['wording', 'keep'] as const

/** A readable link omits the names that equal its preset's. `inherits` tells whether it omits that of a variant. */
type LinkBase = { readonly preset: Preset; inherits(variant: number): boolean }

/** Returns the same object if no text changes. */
export function withCurrentWording(scenario: Scenario, base?: LinkBase): Scenario {
  const titled = presetByTitle(scenario)
  const preset = titled ?? presetByFormerNames(scenario)
  const title = titled?.title ?? scenario.title
  const variants = scenario.variants.map((variant, index) => {
    const name = base?.inherits(index)
      ? nameFromPreset(base.preset, index, scenario, variant)
      : preset && nameFromPreset(preset, formerIndex(preset, variant), scenario, variant)
    return name === undefined || name === variant.name ? variant : { ...variant, name }
  })
  const isSame = title === scenario.title && variants.every((variant, index) => variant === scenario.variants[index])
  return isSame ? scenario : { ...scenario, title, variants }
}

/** The revisions of a preset share a title, so the world decides between them. Former names belong to the oldest. */
function presetByTitle(scenario: Scenario): Preset | undefined {
  const former = presetFormerlyTitled(scenario.title)
  const revisions = relatedPresets(scenario).filter(({ link, title }) => link === former || title === scenario.title)
  return revisions.findLast((preset) => sameWorld(preset.scenario, scenario)) ?? revisions.at(-1)
}

/** One matching name can be a coincidence, so it takes a second one or the preset's world. The oldest revision wins a tie. */
function presetByFormerNames(scenario: Scenario): Preset | undefined {
  const presets = relatedPresets(scenario)
  const scores = presets.map((preset) => {
    const names = scenario.variants.filter((variant) => formerIndex(preset, variant) !== undefined).length
    return names > 0 && sameWorld(preset.scenario, scenario) ? names + 1 : names
  })
  const best = scores.indexOf(Math.max(2, ...scores))
  return presets.findLast(({ id }, index) => id === presets[best]?.id && scores[index] === scores[best])
}

const formerIndex = ({ link, scenario }: Preset, { name }: Variant): number | undefined =>
  scenario.variants.some((variant) => variant.name === name) ? undefined : variantFormerlyNamed(link, name)

/** The name that a preset's variant gets when it is edited into `variant`. It can mention more than the old name did. */
function nameFromPreset(
  preset: Preset,
  index: number | undefined,
  scenario: Scenario,
  variant: Variant,
): string | undefined {
  const original = index === undefined ? undefined : preset.scenario.variants[index]
  if (!original || variant.name === releaseName(variant.kafka)) return undefined
  const before = { ...preset.scenario, variants: [original] }
  const after = { ...scenario, variants: [{ ...variant, name: original.name }] }
  return renameOutdatedVariants(before, after).variants[0].name
}

/** The JSON value that a file or a compressed link stores. */
export const toStored = (scenario: Scenario): object =>
  withCurrentWording(scenario) === scenario ? scenario : { ...scenario, [KEEP_WORDING[0]]: KEEP_WORDING[1] }

/** Splits a stored JSON value into the input for `parse` and the function to apply to the parsed scenario. */
export function fromStored(stored: unknown): { readonly input: unknown; reword(scenario: Scenario): Scenario } {
  const [key, value] = KEEP_WORDING
  if (fieldIn(stored, key) !== value) return { input: stored, reword: withCurrentWording }
  const { [key]: _, ...input } = stored as { readonly [key: string]: unknown }
  return { input, reword: (scenario) => scenario }
}
