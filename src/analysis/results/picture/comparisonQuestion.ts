// Makes a picture show the result in which the user's own variants differ.
//
// For example, a quorum holds 2 elections with either of two fetch timeouts, but has no leader for 3.9 s and for 6.9 s. A
// picture of the elections would say that the timeout does not matter. So the measure is chosen anew when the user starts
// a comparison or adds a difference. Another value of the same setting keeps it, like any other edit.

import type { LaneGroup } from '../../../base/core/lanes/lane.ts'
import type { VariantPair } from '../../../base/scenario/inputs/variantDifferences.ts'
import type { PictureQuestion } from '../../../base/scenario/pictureQuestion.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { changesBetween } from '../comparison/changes.ts'
import { findOwnComparison } from '../comparison/ownComparison.ts'
import { topicsOf } from '../headline/topics.ts'
import { DIFFERENT_IN_KIND, formatMeasureAmount, gradeDifference, isBad, isInMillis } from '../measures.ts'
import type { Compared } from '../result.ts'
import type { Run } from '../run.ts'
import { chooseQuestionAbout, withAddedTimers } from './pictureQuestion.ts'
import { canAsk } from './presetQuestion.ts'

type AskedRun = Run & { readonly question: PictureQuestion }

/** Returns a question about a measure in which the compared variants differ. That is the run's own one if it can be. */
export function questionForComparison(
  run: AskedRun,
  groups: readonly LaneGroup[],
  compared: Compared,
): PictureQuestion {
  const { scenario, question } = run
  const pair = findOwnComparison(scenario, compared)
  // A claim's question marks the events (`moments`) that the claim is about.
  if (!pair || question.moments) return question
  const measure = topicsOf(run, pair)?.contrasted
  if (measure === undefined || measure === question.measure) return question
  if (showsDifference(run, pair, measure)) return question
  // The user can have chosen the measure.
  if (!canAsk(run, { ...question, measure })) return question
  return withAddedTimers(chooseQuestionAbout(run, groups, pair, measure), question.added)
}

/**
 * Returns whether the run's own measure has two amounts, and another one only differs in its amounts too. For example, a
 * session timeout that is 1 s shorter turns 47 s into 46 s. It also moves a short rebalance, but only by chance.
 */
function showsDifference(run: AskedRun, [today, proposal]: VariantPair, otherId: string): boolean {
  const { readings, question } = run
  const { measure } = question
  if (!isBad(readings[today][measure])) return false
  if (gradeDifference(readings[today][otherId], readings[proposal][otherId]) === DIFFERENT_IN_KIND) return false
  // Milliseconds differ after almost any change.
  if (isInMillis(run, measure)) return false
  return formatMeasureAmount(run, measure, today) !== formatMeasureAmount(run, measure, proposal)
}

/** Returns the question with which a link or a file opens. The run has the stored question, or else the default one. */
export function questionOnOpening(run: AskedRun, groups: readonly LaneGroup[], compared: Compared): PictureQuestion {
  return run.question.isPinned ? run.question : questionForComparison(run, groups, compared)
}

/** Returns whether an edit adds a variant, or makes two variants differ in something new. Their faults do not count. */
export function addsDifference(before: Scenario, after: Scenario): boolean {
  if (after.variants.length !== before.variants.length) return after.variants.length > before.variants.length
  for (let second = 1; second < after.variants.length; second++) {
    for (let first = 0; first < second; first++) {
      const earlierIds = changesBetween(before, [first, second]).map(({ id }) => id)
      const newChanges = changesBetween(after, [first, second]).filter(({ id }) => !earlierIds.includes(id))
      if (newChanges.some(({ kind }) => kind !== 'faults')) return true
    }
  }
  return false
}
