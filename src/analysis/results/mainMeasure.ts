// A headline and a picture have room for only one measure and two variants. This file chooses them.

import { severities } from '../../base/core/measure.ts'
import { differsFromPreset, keepsPremise, sourcePresetOf } from '../../base/scenario/findPreset.ts'
import type { VariantPair } from '../../base/scenario/inputs/variantDifferences.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { findComparedColumns } from './comparison/ownComparison.ts'
import type { Results } from './measures.ts'
import { gradeDifference, measuresBySeverity, NOT_DIFFERENT, ORDINARY_RANK, rankSeverity } from './measures.ts'
import { chooseLeadMeasure, findMoreSeriousHarm } from './outcomes/leadOutcome.ts'
import type { Compared } from './result.ts'

/**
 * Returns the id of the main measure, which all variants are compared on: the row that the user has chosen, else the
 * scenario's measure, else that of the run's question. Without those, an example has its own measure, and any other
 * scenario leads with an outcome.
 */
export function chooseMainMeasure(results: Results): string {
  const { scenario, readings, question } = results
  const rankedIds = measuresBySeverity(results)
  const askedIds = question?.isPinned ? [question.measure, scenario.measure] : [scenario.measure, question?.measure]
  const askedId = askedIds.find((id) => id !== undefined && rankedIds.includes(id))
  if (askedId) return askedId

  const [mostSeriousId] = rankedIds
  const preset = sourcePresetOf(scenario)
  if (!preset) return chooseLeadMeasure(results, findStoredPair(scenario) ?? [...readings.keys()]) ?? mostSeriousId
  if (preset.measure === undefined || !rankedIds.includes(preset.measure)) return mostSeriousId
  if (!differsFromPreset(preset.scenario, scenario)) return preset.measure

  // An edited example keeps its measure, unless the edit brings a more serious harm, or the measure no longer occurs.
  const { measure } = preset
  const harmId = findMoreSeriousHarm(results, [...readings.keys()], measure)
  if (harmId) return harmId
  // With other nodes, faults or calls, it must also be a problem. Otherwise it would hide what those do.
  const neededRank = keepsPremise(preset, scenario) ? ORDINARY_RANK : severities.indexOf('problem')
  const isWorthKeeping = readings.some((ofVariant) => rankSeverity(ofVariant[measure]) >= neededRank)
  return isWorthKeeping ? measure : mostSeriousId
}

/** Returns the results with another main measure. */
export const askAbout = <Asked extends Results>(results: Asked, measure: string): Asked => ({
  ...results,
  question: { measure, timers: [], isPinned: true },
})

/** Returns whether the user, the question or the preset asks for a measure. Otherwise only the most serious one is compared. */
export function isChosenMeasure({ scenario, question }: Results, id: string): boolean {
  if (question?.isPinned) return id === question.measure
  return id === (scenario.measure ?? question?.measure ?? sourcePresetOf(scenario)?.measure)
}

/** Returns the variants that a link or file compares: those of its view, or else the default. */
export const comparedOf = (results: Results): Compared =>
  results.chosenPair ?? findStoredPair(results.scenario) ?? chooseCompared(results)

function findStoredPair({ view }: Scenario): VariantPair | undefined {
  // `overlay` names two variants that are drawn on top of each other.
  const pair = view?.overlay ?? view?.compared
  return pair && [Math.min(...pair), Math.max(...pair)]
}

/** Returns the two variants that differ most, on the main measure if they can. An unchanged preset keeps its own pair, and a comparison keeps today. */
export function chooseCompared(results: Results): Compared {
  const { scenario, readings } = results
  if (readings.length === 1) return [0]
  if (readings.length <= 2) return [0, 1]
  const preset = sourcePresetOf(scenario)
  if (preset?.compare && !scenario.measure && !differsFromPreset(preset.scenario, scenario)) return preset.compare

  const mainId = chooseMainMeasure(results)
  const measureIds = measuresBySeverity(results)
  /** Returns the reasons to compare a pair, the most important first. */
  function scorePair([first, second]: readonly [number, number]): number[] {
    const a = readings[first]
    const b = readings[second]
    const mainDifference = gradeDifference(a[mainId], b[mainId])
    const isPresetPair = first === preset?.compare?.[0] && second === preset.compare[1]
    const presetBonus = isPresetPair && mainDifference !== NOT_DIFFERENT ? 1 : 0
    const largestDifference = Math.max(...measureIds.map((id) => gradeDifference(a[id], b[id])))
    const mainDistance = Math.abs((a[mainId]?.value ?? 0) - (b[mainId]?.value ?? 0))
    return [mainDifference, presetBonus, largestDifference, mainDistance]
  }

  const [firstPair, ...otherPairs] = listPairs(scenario)
  let bestPair = firstPair
  for (const pair of otherPairs) if (hasHigherScores(scorePair(pair), scorePair(bestPair))) bestPair = pair
  return bestPair
}

/** Returns the pairs that can be compared, each with its lower index first. */
function listPairs(scenario: Scenario): VariantPair[] {
  const [today, ...options] = findComparedColumns(scenario) ?? []
  if (options.length > 0) return options.map((option) => [Math.min(today, option), Math.max(today, option)])
  const indexes = [...scenario.variants.keys()]
  return indexes.flatMap((second) => indexes.slice(0, second).map((first): VariantPair => [first, second]))
}

/** Returns whether the first score that differs is higher. */
function hasHigherScores(scores: readonly number[], otherScores: readonly number[]): boolean {
  for (const [index, score] of scores.entries()) {
    if (score !== otherScores[index]) return score > otherScores[index]
  }
  return false
}
