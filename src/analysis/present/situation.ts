// The words and the instant that open a presentation. They show no result of the run.

import { formatList } from '../../base/core/text/grammar.ts'
import { isUnchangedPreset, keepsPremise, relatedPresets, sourcePresetOf } from '../../base/scenario/findPreset.ts'
import { labOf } from '../../base/scenario/labs.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { shownTitle } from '../../base/scenario/shownTitle.ts'
import { variantName } from '../results/headline/variantNames.ts'
import { type Run, waitsIn } from '../results/run.ts'
import { isStepBased } from '../results/text/instantText.ts'
import { partsOf } from '../results/waits/wait.ts'

/**
 * The subject, and what is compared. The title of an example often has its answer, as in "A retry writes a record
 * twice". So only the user's own title and that of a question, such as "My consumer is slow", are used.
 */
export function situationOf({ scenario }: Run, variants: readonly number[]): string {
  const titled = relatedPresets(scenario).find(({ title }) => title === scenario.title)
  const title = !titled || titled.place ? shownTitle(scenario, { marksEdits: false }) : ''
  const names = variants.map((variant) => variantName(scenario, variant))
  const parts = [
    ...(title ? [title] : []),
    ...(names.length > 1 ? [`Compare ${formatList(names.map((name) => `“${name}”`))}`] : []),
  ]
  return parts.join(' · ') || labOf(scenario).title
}

/** The last instant in ms before any fault, any of the `told` instants and the measured wait. -1 if the run has none of these. */
export function lastHealthyInstantOf(run: Run, variant: number, measure: string, told: readonly number[]): number {
  const wait = partsOf(waitsIn(run, variant), measure).slice(0, 1)
  const first = Math.min(...run.scenario.world.faults.map(({ at }) => at), ...told, ...wait.map(({ from }) => from))
  return first < run.until && !isStepBased(run.scenario) ? Math.max(Math.floor(first) - 1, -1) : -1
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
