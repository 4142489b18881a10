// Chooses the question of a new run, which is the measure and the timers to draw.

import { findOwnComparison, isOwnScenario } from '../../../analysis/results/comparison/ownComparison.ts'
import { ownRunOf } from '../../../analysis/results/outcomes/tableRuns.ts'
import {
  changesDifferences,
  changesFaults,
  chooseQuestionOfOutcome,
  questionForHarm,
  questionForOutcome,
  questionOnOpening,
} from '../../../analysis/results/picture/comparisonQuestion.ts'
import { questionAfterEdit, questionOf, withAddedTimers } from '../../../analysis/results/picture/pictureQuestion.ts'
import type { Compared } from '../../../analysis/results/result.ts'
import type { Run } from '../../../analysis/results/run.ts'
import { isUnchangedPreset } from '../../../base/scenario/findPreset.ts'
import { differsInValues } from '../../../base/scenario/link/was.ts'
import type { PictureQuestion } from '../../../base/scenario/pictureQuestion.ts'
import type { Gesture } from '../../../drawing/timeline/editGesture.ts'
import { comparedIn } from '../results.ts'
import { appState, isDrag, type StoredRun } from '../state.ts'
import { withViewChanged } from './changeView.ts'
import { listLaneGroups } from './question.ts'
import { isSameExample, type RunReason, viewAfterRun } from './viewAfterRun.ts'
import type { ViewState } from './viewState.ts'

type RunOrigin = {
  readonly reason: RunReason
  readonly gesture: Gesture | undefined
  readonly restored: ViewState | undefined
}

type AskedRun = StoredRun & { readonly question: PictureQuestion }

/** A drag keeps the question. After an edit, it follows from that of the scenario as it was opened. */
export function questionFor(run: StoredRun, { reason, gesture, restored }: RunOrigin): PictureQuestion {
  const { view, run: lastRun } = appState()
  const groups = listLaneGroups(run)
  const { question, compared } = (restored ?? view).chosen
  if (!lastRun || reason === 'opened' || restored || isDrag(gesture)) {
    const askedRun = { ...run, question: questionOf({ ...run, question }, groups) }
    const isOpened = reason === 'opened' && !restored
    if (isOpened) return questionOnOpening(askedRun, groups, comparedIn(askedRun, compared), question)
    return askedRun.question
  }

  const openedRun = view.fitted.openedRun ?? { ...ownRunOf(lastRun), question }
  const isAsOpened = isSameExample(openedRun, run) && !differsInValues(openedRun.scenario, run.scenario)
  const hasSameChoice = !question?.isPinned || question.measure === openedRun.question?.measure
  const start = question?.isPinned ? question : withoutPin(openedRun.question)
  const hasSameMeasure = openedRun.scenario.measure === run.scenario.measure
  if (isAsOpened && hasSameChoice && hasSameMeasure) return asKept(questionOf({ ...run, question: start }, groups))

  const runBeforeEdits = { ...openedRun, question: start }
  const kept = withAddedTimers(questionAfterEdit(runBeforeEdits, run, groups), question?.added)
  const askedRun = { ...run, question: questionOf({ ...run, question: asKept(kept) }, groups) }
  const nextCompared = findNextCompared(askedRun, reason)
  const chosen = needsNewMeasure(runBeforeEdits, askedRun)
    ? questionForOutcome(askedRun, groups, nextCompared)
    : askedRun.question
  // The table of a comparison chooses among the differences, and an example has its harm on purpose.
  const isChosenElsewhere = findOwnComparison(run.scenario, nextCompared) || isUnchangedPreset(run.scenario)
  const next = isChosenElsewhere ? chosen : questionForHarm({ ...run, question: chosen }, groups, nextCompared)
  return holdUntilTable({ ...run, question: next }, ownRunOf(lastRun), nextCompared)
}

const asKept = ({ isOpen: _, guess: __, ...question }: PictureQuestion): PictureQuestion => question

/** The user can have left the row that was chosen before the edits. */
const withoutPin = (question: PictureQuestion | undefined): PictureQuestion | undefined =>
  question?.isPinned ? undefined : question

/** Returns whether the edits bring the first problem, or change the faults or the differences. */
function needsNewMeasure(openedRun: Run, run: AskedRun): boolean {
  const hasFirstProblem = openedRun.question?.isProvisional && !run.question.isProvisional
  return hasFirstProblem || changesSubject(openedRun, run)
}

const changesSubject = ({ scenario: before }: Run, { scenario: after }: Run): boolean =>
  changesFaults(before, after) || changesDifferences(before, after)

/** If the last table has overruled its guess, that for a new value is likely to do the same. So its measure stays until then. */
function holdUntilTable(run: AskedRun, lastRun: Run, compared: Compared): PictureQuestion {
  const guess = run.question
  const measure = lastRun.question?.guess && lastRun.question.measure
  const awaitsTable = !guess.isPinned && !guess.moments && isOwnScenario(run.scenario, compared)
  if (!awaitsTable || !measure || measure === guess.measure || changesSubject(lastRun, run)) return guess
  return { ...chooseQuestionOfOutcome(run, listLaneGroups(run), compared, measure), guess }
}

/** Returns the variants that the page is going to draw. Of three or four, an edit can bring another one into view. */
function findNextCompared(run: AskedRun, reason: RunReason): Compared {
  if (run.variants.length <= 2) return comparedIn(run)
  const state = appState()
  const { view } = withViewChanged(state, viewAfterRun(state, run, reason))
  return comparedIn(run, view.chosen.compared)
}
