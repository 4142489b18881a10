// The words that open a presentation. They use no result of the run.

import { formatList } from '../../base/core/text/grammar.ts'
import {
  isUnchangedPreset,
  keepsPremise,
  relatedPresets,
  shownTitle,
  sourcePresetOf,
} from '../../base/scenario/findPreset.ts'
import { labOf } from '../../base/scenario/labs.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { isFaultEnabledIn } from '../../base/scenario/variantWorld.ts'
import { variantName } from '../results/headline/variantNames.ts'
import { faultEntries } from '../results/picture/faultLane.ts'
import type { Run } from '../results/run.ts'

const MAX_NAMED_FAULTS = 2

/**
 * What goes wrong, and what is compared. The title of an example often has its answer, as in "A retry writes a record
 * twice". So only the user's own title and that of a question, such as "My consumer is slow", are used.
 */
export function situationOf({ scenario, until }: Run, variants: readonly number[]): string {
  const titled = relatedPresets(scenario).find(({ title }) => title === scenario.title)
  const title = !titled || titled.place ? shownTitle(scenario, { marksEdits: false }) : ''
  const faults = faultEntries(scenario, until, (fault) =>
    variants.every((variant) => isFaultEnabledIn(scenario.variants[variant], fault, scenario.world.faults[fault])),
  ).map(({ label }) => label)
  const names = variants.map((variant) => variantName(scenario, variant))
  const parts = [
    ...(title ? [title] : faults.length <= MAX_NAMED_FAULTS ? faults : []),
    ...(names.length > 1 ? [`Compare ${formatList(names.map((name) => `“${name}”`))}`] : []),
  ]
  return parts.join(' · ') || labOf(scenario).title
}

/** The question of an example can state its values, so after an edit it asks for the measure. */
export function openingQuestionOf(scenario: Scenario, measure: string): string {
  const preset = sourcePresetOf(scenario)
  const applies =
    preset !== undefined &&
    scenario.measure === preset.scenario.measure &&
    (preset.place || preset.invitation ? keepsPremise(preset, scenario) : isUnchangedPreset(scenario))
  return applies ? preset.question : `${labOf(scenario).measures[measure].label}: what do you expect?`
}
