// Finds out whether the drawn run can stand for all runs of the table, and what to state if it cannot.
//
// For example, writes stop for 37 s in the drawn run, and for about 60 s in 27 of 29 runs. A sentence about the scenario
// must then have the 60 s. If a third of the runs wait 10 s and the others do not wait, neither figure is the answer,
// and the sentence must say that chance decides.

import type { Reading } from '../../../base/core/measure.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import type { RepeatedRun } from '../analysis.ts'
import type { Threshold } from '../compare.ts'
import { thresholds } from '../compare.ts'
import { askAbout } from '../mainMeasure.ts'
import type { Results } from '../measures.ts'
import { formatMeasureAmount } from '../measures.ts'
import type { Run } from '../run.ts'
import type { OutcomeAmount } from './amount.ts'
import { amountOf, compareAmounts } from './amount.ts'
import type { Distribution } from './distribution.ts'
import { distributionOf, findMiddle } from './distribution.ts'
import { markOf } from './marks.ts'

/** What a sentence says about one measure in one variant. */
export type StatedResult = {
  readonly reading: Reading | undefined
  /** The run that has this reading. Undefined for the drawn run. */
  readonly run?: RepeatedRun
  /** If chance decides, how often the reading occurs: `about one run in three`. */
  readonly frequency?: string
}

/** A harm is rare if at most this share of the runs has it. The typical run is then the answer, and a note has the harm. */
const RARE_SHARE = 0.1
/** Above this share, it is the usual result. */
const USUAL_SHARE = 0.6
/** The median of fewer runs is too much a matter of chance itself. */
const FEWEST_RUNS = 5
const NUMBER_WORDS = ['two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine', 'ten']

/** Returns the result to state for each of these variants. They are those of the drawn run, unless that would mislead. */
export function chooseStatedResults(run: Run, id: string, variants: readonly number[]): StatedResult[] {
  const occasionalHarms = variants.map((variant) => findOccasionalHarm(run, id, variant))
  const isDrawnTypical = listUntypicalVariants(run, id, variants, thresholds.untypical).length === 0
  if (isDrawnTypical && !occasionalHarms.some(Boolean))
    return variants.map((variant) => ({ reading: run.readings[variant][id] }))
  return variants.map((variant, position) => occasionalHarms[position] ?? findTypicalResult(run, id, variant))
}

/** Returns the result of a variant's median run, or of its drawn run if the median has no reading. */
export function findTypicalResult(run: Run, id: string, variant: number): StatedResult {
  const typical = distributionOf(run, id, variant)?.typical
  return typical?.reading ? { reading: typical.reading, run: typical.run } : { reading: run.readings[variant][id] }
}

/** Returns those of one or two variants whose drawn run gives a wrong idea of the table's row. */
export function listUntypicalVariants(
  run: Run,
  id: string,
  variants: readonly number[],
  threshold: Threshold,
): number[] {
  const measure = labOf(run.scenario).measures[id]
  const isUntypical = (variant: number, allowed: Threshold): boolean => {
    const distribution = findTellingDistribution(run, id, variant)
    const reading = run.readings[variant][id]
    if (!distribution || !reading) return false
    if (isOutsideRange(amountOf(measure, reading), distribution)) return true
    return distribution.hasOdds && compareAmounts(measure, distribution.typical.reading, reading, allowed) !== undefined
  }
  const untypicalVariants = variants.filter((variant) => isUntypical(variant, threshold))
  if (untypicalVariants.length > 0 || !contradictsMark(run, id, variants)) return untypicalVariants
  return variants.filter((variant) => isUntypical(variant, thresholds.any))
}

/** Returns whether the drawn run lacks a difference that the table marks, or has the opposite one. */
function contradictsMark(run: Run, id: string, [first, second]: readonly number[]): boolean {
  const mark = second === undefined ? undefined : markOf(run, id, [first, second])
  if (!mark) return false
  const measure = labOf(run.scenario).measures[id]
  const readSame = formatMeasureAmount(run, id, first) === formatMeasureAmount(run, id, second)
  const direction = compareAmounts(measure, run.readings[first][id], run.readings[second][id], thresholds.any)
  if (readSame || !direction) return !mark.isOfSomeRuns
  return direction !== mark.direction
}

/** A forced run can be beyond all runs with a random order. */
function isOutsideRange({ value, ending }: OutcomeAmount, { runs }: Distribution): boolean {
  const alikeRuns = runs.filter((each) => each.ending === ending)
  if (alikeRuns.length === 0) return true
  return ending !== 'open' && (value < alikeRuns[0].value || value > alikeRuns[alikeRuns.length - 1].value)
}

/** Returns a typical one of the unlucky runs, if they are neither rare nor usual, or if nobody knows their share. */
function findOccasionalHarm(run: Run, id: string, variant: number): StatedResult | undefined {
  const distribution = findTellingDistribution(run, id, variant)
  if (!distribution || distribution.unlucky.length === 0) return undefined
  const { runs, unlucky, hasOdds } = distribution

  const example = findMiddle(unlucky)
  const result = { reading: example.reading, run: example.run }
  const noun = labOf(run.scenario).runNoun ?? 'run'
  if (!hasOdds) return { ...result, frequency: `some ${noun}s` }
  const share = unlucky.length / runs.length
  if (share <= RARE_SHARE || share > USUAL_SHARE) return undefined
  return { ...result, frequency: `about one ${noun} in ${NUMBER_WORDS[Math.round(1 / share) - 2]}` }
}

function findTellingDistribution(run: Run, id: string, variant: number): Distribution | undefined {
  const distribution = distributionOf(run, id, variant)
  return distribution && distribution.runs.length >= FEWEST_RUNS ? distribution : undefined
}

/** Returns results whose main measure is `id`, with these readings in place of the variants' own. */
export function withStatedResults(
  results: Results,
  id: string,
  variants: readonly number[],
  stated: readonly StatedResult[],
): Results {
  const readings = results.readings.map((own, variant) => {
    const reading = stated[variants.indexOf(variant)]?.reading
    return reading ? { ...own, [id]: reading } : own
  })
  return askAbout({ ...results, readings }, id)
}
