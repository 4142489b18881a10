// Chooses the two variants that a headline is about, in a scenario with three or four. If the first two are compared, and
// writes stop for 10 s and 12 s in them but for 120 s in the third, a headline about the first two would hide the worst
// result. So the third takes the place of the second.

import { isEqual } from '../../../base/core/isEqual.ts'
import { differsFromPreset, sameWorld, sourcePresetOf } from '../../../base/scenario/findPreset.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import type { Preset } from '../../../base/scenario/preset.ts'
import { hasAutomaticName } from '../../../base/scenario/variantClients.ts'
import { compareReadings, thresholds } from '../compare.ts'
import { chooseMainMeasure } from '../mainMeasure.ts'
import { gradeDifference, isBad, measuresBySeverity, NOT_DIFFERENT, type Results, rankSeverity } from '../measures.ts'
import type { Compared, ComparedVariant } from '../result.ts'
import { nameCompared } from './variantPhrase.ts'

/** Returns the variants that the headline is about, under its names for them. */
export function headlineVariantsOf(results: Results, compared: Compared): ComparedVariant[] {
  return nameCompared(results.scenario, withWorstVariant(results, compared))
}

/** Returns the worst of all variants and the better one of the compared ones, in the order of their indexes. */
export function withWorstVariant(results: Results, compared: Compared): Compared {
  const { scenario, readings, question } = results
  const [first, second] = compared
  if (second === undefined) return compared
  // A run with a `question`, which says what to draw, has a picture of the compared variants. The headline must match
  // that picture, so they stay. So do those of an unchanged preset, whose author has chosen them.
  if (question) return compared
  const preset = sourcePresetOf(scenario)
  if (preset && !differsFromPreset(preset.scenario, scenario)) return compared

  // The compared variants come first, so that they win a tie.
  let worst = first
  for (const variant of [second, ...readings.keys()]) {
    if (isWorse(results, variant, worst)) worst = variant
  }
  if (compared.includes(worst)) return compared
  if (preset && isLeftOutOnPurpose(results, preset, worst, [first, second])) return compared

  const better = isWorse(results, first, second) ? second : first
  return [Math.min(better, worst), Math.max(better, worst)]
}

/**
 * Returns whether a variant is clearly worse than another one. The first problem in which they differ decides, starting
 * with the main measure.
 */
function isWorse(results: Results, variant: number, otherVariant: number): boolean {
  for (const measureId of [chooseMainMeasure(results), ...measuresBySeverity(results)]) {
    const reading = results.readings[variant][measureId]
    const otherReading = results.readings[otherVariant][measureId]
    if (!reading || !otherReading) continue
    const isProblemInEither = isBad(reading) || isBad(otherReading)
    if (!isProblemInEither || gradeDifference(reading, otherReading) === NOT_DIFFERENT) continue

    if (reading.severity !== otherReading.severity) return rankSeverity(reading) > rankSeverity(otherReading)
    const measure = labOf(results.scenario).measures[measureId]
    return compareReadings(measure, otherReading, reading, thresholds.shown) === 'worse'
  }
  return false
}

/**
 * Returns whether the worst variant stays out of the headline of an edited preset. A preset compares its pair on purpose,
 * unless an edit gives another variant a problem that the pair lacks.
 */
function isLeftOutOnPurpose(results: Results, preset: Preset, variant: number, pair: readonly number[]): boolean {
  const { scenario, readings } = results
  const presetVariants = preset.scenario.variants
  const mainId = chooseMainMeasure(results)
  const hasMainProblem = (index: number): boolean => isBad(readings[index][mainId])

  const isAloneWithProblem = hasMainProblem(variant) && !pair.some(hasMainProblem)
  // The pair already shows the problem, or this variant lacks it. It stays out, unless the user has added or renamed
  // it.
  if (!isAloneWithProblem) {
    const hasPresetName = presetVariants[variant]?.name === scenario.variants[variant].name
    // An edit can drop the preset's names.
    const hasLostName =
      presetVariants.length === scenario.variants.length && hasAutomaticName(scenario.variants[variant])
    return presetVariants.length > 1 && (hasPresetName || hasLostName)
  }
  // Only this variant has the problem. It stays out only if it is as the preset has it, and the preset compares two
  // others.
  const hasPresetValues = isEqual({ ...presetVariants[variant], name: '' }, { ...scenario.variants[variant], name: '' })
  const isUnedited = sameWorld(preset.scenario, scenario) && hasPresetValues
  const doesPresetCompareOthers = preset.compare !== undefined && !preset.compare.includes(variant)
  return isUnedited && doesPresetCompareOthers
}
