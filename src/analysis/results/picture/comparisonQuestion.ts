// Makes the picture of the user's own scenario show the outcome that matters most.
//
// For example, a proposal with acks=1 ends an outage, and loses records. A picture of the outage would say that the proposal
// only helps. So the measure is chosen anew when the user adds or removes a fault or a difference, or when it no longer
// occurs. Another value of the same setting keeps it, and so does everything once the user has chosen a row.

import { isEqual } from '../../../base/core/isEqual.ts'
import type { LaneGroup } from '../../../base/core/lanes/lane.ts'
import { enabledFaultsOf, sourcePresetOf } from '../../../base/scenario/findPreset.ts'
import type { PictureQuestion } from '../../../base/scenario/pictureQuestion.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { changesBetween } from '../comparison/changes.ts'
import { findOwnComparison } from '../comparison/ownComparison.ts'
import { rankSeverity } from '../measures.ts'
import {
  chooseLeadMeasure,
  findDifferingOutcome,
  findDrawnDirection,
  listOccurringOutcomes,
} from '../outcomes/leadOutcome.ts'
import type { Compared } from '../result.ts'
import type { Run } from '../run.ts'
import { chooseQuestionAbout, withAddedTimers } from './pictureQuestion.ts'
import { canAsk } from './presetQuestion.ts'

type AskedRun = Run & { readonly question: PictureQuestion }

/** Returns the question about the outcome to lead with. That is the run's own question if it has this measure already. */
export function questionForOutcome(run: AskedRun, groups: readonly LaneGroup[], compared: Compared): PictureQuestion {
  const { question } = run
  // A claim's question marks the events (`moments`) that the claim is about.
  if (question.isPinned || question.moments) return question
  const variants = compared.filter((variant) => variant !== undefined)
  const measure = chooseMeasure(run, compared, variants)
  if (measure === undefined || measure === question.measure) return question
  // The scenario can name its measure.
  if (!canAsk(run, { ...question, measure })) return question
  return withAddedTimers(chooseQuestionAbout(run, groups, variants, measure), question.added)
}

/** An example keeps its measure, unless the user's own variants differ only in another one. */
function chooseMeasure(run: AskedRun, compared: Compared, variants: readonly number[]): string | undefined {
  if (!sourcePresetOf(run.scenario)) return chooseLeadMeasure(run, variants)
  const pair = findOwnComparison(run.scenario, compared)
  if (!pair || findDrawnDirection(run, run.question.measure, pair)) return undefined
  return findDifferingOutcome(run, pair)
}

/** Returns the question with which a link or a file opens. The run has the stored question, or else the default one. */
export function questionOnOpening(run: AskedRun, groups: readonly LaneGroup[], compared: Compared): PictureQuestion {
  const { question } = run
  // A link with one variant has always opened with its stored measure, unless that was only provisional.
  const isOpen = question.isProvisional || compared[1] !== undefined
  return isOpen ? questionForOutcome(run, groups, compared) : question
}

/** Returns whether the measure of a question is gone from these variants, while another outcome occurs. */
export function hasLostMeasure(run: AskedRun, compared: Compared): boolean {
  const variants = compared.filter((variant) => variant !== undefined)
  const occurs = variants.some((variant) => rankSeverity(run.readings[variant][run.question.measure]) > 0)
  return !occurs && listOccurringOutcomes(run, variants).length > 0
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
