// Chooses the two variants that a headline is about, in a scenario with three or four.

import { isEqual } from '../../../base/core/isEqual.ts'
import { differsFromPreset, sameWorld, sourcePresetOf } from '../../../base/scenario/findPreset.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import type { Preset } from '../../../base/scenario/preset.ts'
import { compareReadings, thresholds } from '../compare.ts'
import { differenceOf, isBad, measureOf, measuresBySeverity, type Results, rankOf } from '../measures.ts'
import type { Compared, ComparedVariant } from '../result.ts'
import { nameCompared } from './comparedNames.ts'

/** Returns the variants that the headline is about, under its names for them. */
export const headlineVariantsOf = (results: Results, compared: Compared): ComparedVariant[] =>
  nameCompared(results.scenario, withWorstVariant(results, compared)).variants

/**
 * Returns the worst variant, and the better one of those that are compared. A picture that keeps its question draws
 * the compared ones, so they stay. So do those of an unchanged preset.
 */
export function withWorstVariant(results: Results, compared: Compared): Compared {
  const { scenario, readings, question } = results
  const [first, second] = compared
  if (second === undefined || question) return compared
  const preset = sourcePresetOf(scenario)
  if (preset && !differsFromPreset(preset.scenario, scenario)) return compared

  const worst = [first, second, ...readings.keys()].reduce((a, b) => (isWorse(results, b, a) ? b : a))
  if (compared.includes(worst)) return compared
  if (preset && isLeftOut(results, preset, worst, [first, second])) return compared
  const kept = isWorse(results, first, second) ? second : first
  return [Math.min(kept, worst), Math.max(kept, worst)]
}

/** Whether variant `a` has clearly more of a problem than `b`, in the first measure in which one of them has. */
function isWorse(results: Results, a: number, b: number): boolean {
  const [readingsA, readingsB] = [results.readings[a], results.readings[b]]
  const id = [measureOf(results), ...measuresBySeverity(results)]
    .filter((each) => isBad(readingsA[each]) || isBad(readingsB[each]))
    .find((each) => differenceOf(readingsA[each], readingsB[each]) > 0)
  if (id === undefined) return false
  const [ofA, ofB] = [readingsA[id], readingsB[id]]
  if (!ofA || !ofB || rankOf(ofA) !== rankOf(ofB)) return rankOf(ofA) > rankOf(ofB)
  return compareReadings(labOf(results.scenario).measures[id], ofB, ofA, thresholds.shown) === 'worse'
}

/** Whether a variant stays out. A preset compares its pair on purpose, unless an edit gives another variant a problem that they lack. */
function isLeftOut(results: Results, preset: Preset, variant: number, pair: readonly number[]): boolean {
  const { scenario, readings } = results
  const { variants } = preset.scenario
  const main = measureOf(results)
  const hasOwnProblem = isBad(readings[variant][main]) && !pair.some((each) => isBad(readings[each][main]))
  if (!hasOwnProblem) return variants.length > 1 && variants[variant]?.name === scenario.variants[variant].name
  const isUnedited = sameWorld(preset.scenario, scenario) && isEqual(variants[variant], scenario.variants[variant])
  return isUnedited && preset.compare?.includes(variant) === false
}
