// Chooses the words and the instant that open a presentation of a run. The audience should first guess what happens, so
// the opening shows no result. It has a caption with the title and the variants, a question, and the system
// just before anything goes wrong.
//
// There are two kinds of presets here. An example shows one result with fixed values. A question, such as "My consumer is
// slow", is about the user's own values. Only a question has a `place`.

import { formatList } from '../../base/core/text/grammar.ts'
import { isUnchangedPreset, keepsPremise, sourcePresetOf } from '../../base/scenario/findPreset.ts'
import { labOf } from '../../base/scenario/labs.ts'
import type { Preset } from '../../base/scenario/preset.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { shownTitle } from '../../base/scenario/shownTitle.ts'
import { variantName } from '../results/headline/variantNames.ts'
import { type Run, waitsIn } from '../results/run.ts'
import { isStepBased } from '../results/text/instantText.ts'
import { partsOf } from '../results/waits/wait.ts'

/** An instant before the start of the run, when nothing has happened yet. */
const BEFORE_START = -1

/** Returns the caption of the opening: the subject, and what is compared. Without either, it is the title of the lab. */
export function writeOpeningCaption({ scenario }: Run, variants: readonly number[]): string {
  const title = shownTitle(scenario, { marksEdits: false })
  const parts = title ? [title] : []
  if (variants.length > 1) {
    const quotedNames = variants.map((variant) => `“${variantName(scenario, variant)}”`)
    parts.push(`Compare ${formatList(quotedNames)}`)
  }
  return parts.length > 0 ? parts.join(' · ') : labOf(scenario).title
}

/**
 * Returns the last instant in ms before any fault, the measured wait, and any event that the presentation tells
 * (`toldTimes`). Returns `BEFORE_START` if the run has none of these, or if its lab counts steps instead of time.
 */
export function lastHealthyInstantOf(
  run: Run,
  variant: number,
  measureId: string,
  toldTimes: readonly number[],
): number {
  const faultTimes = run.scenario.world.faults.map(({ at }) => at)
  const waitStartAt = partsOf(waitsIn(run, variant), measureId).at(0)?.from ?? Infinity
  const firstTroubleAt = Math.min(...faultTimes, ...toldTimes, waitStartAt)
  if (firstTroubleAt >= run.until || isStepBased(run.scenario)) return BEFORE_START
  return Math.max(Math.floor(firstTroubleAt) - 1, BEFORE_START)
}

/** Returns the question of the preset if it still fits, and otherwise one that asks for the measure. */
export function openingQuestionOf(scenario: Scenario, measureId: string): string {
  const preset = sourcePresetOf(scenario)
  if (preset && fitsQuestionOf(preset, scenario)) return preset.question
  return `${labOf(scenario).measures[measureId].label}: what do you expect?`
}

function fitsQuestionOf(preset: Preset, scenario: Scenario): boolean {
  // The user has chosen another measure than the one that the preset asks about.
  if (scenario.measure !== preset.scenario.measure) return false
  // A question is meant to be edited, and so is a running system with an `invitation` to break it. `keepsPremise` is
  // true for such a system after any edit, and for a question until another fault replaces its own.
  const isMeantToBeEdited = preset.place || preset.invitation
  if (isMeantToBeEdited) return keepsPremise(preset, scenario)
  // The question of an example can state its values, so any edit can make it wrong.
  return isUnchangedPreset(scenario)
}
