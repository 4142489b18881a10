// Collects what the headline of a run says, as plain data: one measure, with the figures of the run that is drawn.

import { labOf } from '../../base/scenario/labs.ts'
import { describeNoResult, describeUnprovenAllClear } from '../results/headline/noResult.ts'
import { findUnprovenWinner } from '../results/headline/openComparison.ts'
import { chooseResultTone } from '../results/headline/resultTone.ts'
import { listCompared, nameVariants, wordResult } from '../results/headline/statements.ts'
import { chooseMainMeasure } from '../results/mainMeasure.ts'
import { isBad } from '../results/measures.ts'
import { describeCountedPeriod } from '../results/notes/runLength.ts'
import { distributionOf } from '../results/outcomes/distribution.ts'
import type { Compared, Headline } from '../results/result.ts'
import type { Run } from '../results/run.ts'
import { writeHeadline } from './headline.ts'
import type { AnswerLead, AnswerResult } from './types.ts'

export const headlineOf = (run: Run, compared: Compared): Headline => ({
  sentence: writeHeadline(leadOf(run, compared), labOf(run.scenario).wordings),
})

export function leadOf(run: Run, compared: Compared): AnswerLead {
  const measure = chooseMainMeasure(run)
  const named = nameVariants(run.scenario, compared)
  const lead = { measure, results: [], areAll: run.readings.length === named.length }
  const doubt = describeNoResult(run, named) ?? describeUnprovenAllClear(run, named)
  if (doubt) return { ...lead, doubt }

  const variants = listCompared(compared)
  const isUnproven = findUnprovenWinner(run, measure, variants) !== undefined
  const canBeGood = (variant: number): boolean => !isUnproven && isAllClear(run, measure, variant)
  const results = variants.flatMap((variant): AnswerResult[] => {
    const words = wordResult(run, measure, variant, compared)
    const tone = chooseResultTone(run, measure, variant)
    return words ? [{ ...words, variant, tone: tone === 'good' && !canBeGood(variant) ? 'plain' : tone }] : []
  })
  if (results.length === 0) return { ...lead, doubt: ['The chosen outcome does not apply to these variants'] }
  return { ...lead, results, period: describeCountedPeriod(run, variants, measure) }
}

/** Green reads as an all-clear. So a variant does not get it if it has another problem, or if other runs have this one. */
function isAllClear(run: Run, id: string, variant: number): boolean {
  const { measures } = labOf(run.scenario)
  const readings = run.readings[variant]
  const hasProblem = Object.keys(readings).some((each) => isBad(readings[each]) && !measures[each].isHarmless)
  if (hasProblem || readings[id]?.hasNothingToCount) return false
  return !distributionOf(run, id, variant)?.harmed.length
}
