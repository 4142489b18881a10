// Makes the picture of the user's own scenario show the outcome that matters most.
//
// For example, a proposal with acks=1 ends an outage, and loses records. A picture of the outage would say that the proposal
// only helps. So the measure is chosen anew if a scenario has other faults or differences than it was opened with. The first
// run makes a guess, and the question stays open until the table has chosen (answer/drawnRun.ts). Another value of the
// same setting keeps the measure, and so does everything once the user has chosen a row.

import { isEqual } from '../../../base/core/isEqual.ts'
import type { LaneGroup } from '../../../base/core/lanes/lane.ts'
import { enabledFaultsOf, sourcePresetOf } from '../../../base/scenario/findPreset.ts'
import type { PictureQuestion } from '../../../base/scenario/pictureQuestion.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { changesBetween } from '../comparison/changes.ts'
import { findOwnComparison, isOwnScenario } from '../comparison/ownComparison.ts'
import { listCompared } from '../headline/statements.ts'
import {
  chooseLeadMeasure,
  findDrawnDirection,
  findMoreSeriousHarm,
  listOccurringOutcomes,
} from '../outcomes/leadOutcome.ts'
import type { Compared } from '../result.ts'
import type { Run } from '../run.ts'
import { chooseQuestionAbout, withAddedTimers } from './pictureQuestion.ts'
import { canAsk } from './presetQuestion.ts'

type AskedRun = Run & { readonly question: PictureQuestion }

/** Returns an open question about the outcome to lead with, as far as this run tells. */
export function questionForOutcome(run: AskedRun, groups: readonly LaneGroup[], compared: Compared): PictureQuestion {
  const { question } = run
  // A claim's question marks the events (`moments`) that the claim is about.
  if (question.isPinned || question.moments) return question
  const measure = chooseMeasure(run, compared) ?? question.measure
  return { ...chooseQuestionOfOutcome(run, groups, compared, measure), isOpen: true }
}

/** Returns the run with its own question, in place of one that a table has chosen. */
export function withGuess<Shown extends Run>(run: Shown): Shown {
  return run.question?.guess ? { ...run, question: run.question.guess } : run
}

/** Returns the run's question, unless the run has a harm of a more serious class. The choice of a row or of a claim stays. */
export function questionForHarm(run: AskedRun, groups: readonly LaneGroup[], compared: Compared): PictureQuestion {
  const { question } = run
  if (question.isPinned || question.moments) return question
  const harmId = findMoreSeriousHarm(run, listCompared(compared), question.measure)
  return harmId ? chooseQuestionOfOutcome(run, groups, compared, harmId) : question
}

/** Returns the question about a measure. That is the run's own question if it has this measure already, or cannot have it. */
export function chooseQuestionOfOutcome(
  run: Run,
  groups: readonly LaneGroup[],
  compared: Compared,
  measure: string,
): PictureQuestion {
  const { question } = run
  // The scenario can name its measure.
  if (question && (measure === question.measure || !canAsk(run, { ...question, measure }))) return question
  const variants = compared.filter((variant) => variant !== undefined)
  return withAddedTimers(chooseQuestionAbout(run, groups, variants, measure), question?.added)
}

/** An example keeps its measure, unless the user's own variants differ only in another one. */
function chooseMeasure(run: AskedRun, compared: Compared): string | undefined {
  const variants = compared.filter((variant) => variant !== undefined)
  if (!sourcePresetOf(run.scenario)) return chooseLeadMeasure(run, variants)
  const pair = findOwnComparison(run.scenario, compared)
  if (!pair || findDrawnDirection(run, run.question.measure, pair)) return undefined
  return listOccurringOutcomes(run, pair).find((id) => findDrawnDirection(run, id, pair))
}

/**
 * Returns the question with which a link or a file opens. The run has the `stored` question, or else the default one. A
 * stored measure counts as kept, and so does that of an example.
 */
export function questionOnOpening(
  run: AskedRun,
  groups: readonly LaneGroup[],
  compared: Compared,
  stored: PictureQuestion | undefined,
): PictureQuestion {
  const { question } = run
  const isKept = stored ? stored.measure === question.measure : !isOwnScenario(run.scenario, compared)
  return isKept && !question.isProvisional ? question : questionForOutcome(run, groups, compared)
}

/** Returns whether an edit adds or removes a fault, or replaces one with another kind. */
export function changesFaults(before: Scenario, after: Scenario): boolean {
  const listKinds = (scenario: Scenario): string[] => enabledFaultsOf(scenario).map(({ kind }) => kind)
  return !isEqual(listKinds(before), listKinds(after))
}

/** Returns whether an edit adds or removes something that two variants differ in. Their faults do not count. */
export const changesDifferences = (before: Scenario, after: Scenario): boolean =>
  !isEqual(listDifferenceIds(before), listDifferenceIds(after))

/** Returns the ids of the differences of each pair of variants that has any. */
function listDifferenceIds(scenario: Scenario): string[][] {
  const idsByPair: string[][] = []
  for (let second = 1; second < scenario.variants.length; second++) {
    for (let first = 0; first < second; first++) {
      const changes = changesBetween(scenario, [first, second]).filter(({ kind }) => kind !== 'faults')
      if (changes.length > 0) idsByPair.push(changes.map(({ id }) => id))
    }
  }
  return idsByPair
}
