// Chooses the question of a new run, which is the measure and the timers to draw.

import { findOwnComparison } from '../../../analysis/results/comparison/ownComparison.ts'
import { ownRunOf } from '../../../analysis/results/outcomes/tableRuns.ts'
import {
  changesDifferences,
  changesFaults,
  questionForHarm,
  questionForOutcome,
  questionOnOpening,
} from '../../../analysis/results/picture/comparisonQuestion.ts'
import { questionAfterEdit, questionOf, withAddedTimers } from '../../../analysis/results/picture/pictureQuestion.ts'
import type { Compared } from '../../../analysis/results/result.ts'
import type { Run } from '../../../analysis/results/run.ts'
import { isUnchangedPreset } from '../../../base/scenario/findPreset.ts'
import type { PictureQuestion } from '../../../base/scenario/pictureQuestion.ts'
import type { Gesture } from '../../../drawing/timeline/editGesture.ts'
import { comparedIn } from '../results.ts'
import { appState, isDrag, type StoredRun } from '../state.ts'
import { withViewChanged } from './changeView.ts'
import { listLaneGroups, withKeptLanes } from './question.ts'
import { isSameExample, type RunReason, viewAfterRun } from './viewAfterRun.ts'
import type { ViewState } from './viewState.ts'

type RunOrigin = {
  readonly reason: RunReason
  readonly gesture: Gesture | undefined
  readonly restored: ViewState | undefined
}

type AskedRun = StoredRun & { readonly question: PictureQuestion }

/** A drag keeps the question. While the user types, it follows from `previous`, the run before the first keystroke. */
export function questionFor(run: StoredRun, previous: StoredRun | undefined, origin: RunOrigin): PictureQuestion {
  const { reason, gesture, restored } = origin
  const { view, run: last } = appState()
  const groups = listLaneGroups(run)
  const { question, compared } = (restored ?? view).chosen
  if (!last || reason === 'opened' || restored || isDrag(gesture)) {
    const askedRun = { ...run, question: questionOf({ ...run, question }, groups) }
    const isOpened = reason === 'opened' && !restored
    if (isOpened) return questionOnOpening(askedRun, groups, comparedIn(askedRun, compared), question)
    return restored ? askedRun.question : asKept(askedRun.question)
  }

  // The user can have chosen a row since the run before the edit.
  const earlierRun = previous ?? ownRunOf(last)
  const runBeforeEdit = question?.isPinned ? { ...earlierRun, question } : earlierRun
  const kept = withAddedTimers(questionAfterEdit(runBeforeEdit, run, groups), question?.added)
  const askedRun = { ...run, question: questionOf({ ...run, question: asKept(kept) }, groups) }
  const nextCompared = findNextCompared(askedRun, previous, reason)
  const chosen = needsNewMeasure(runBeforeEdit, askedRun)
    ? questionForOutcome(askedRun, groups, nextCompared)
    : askedRun.question
  // The table of a comparison chooses among the differences, and an example has its harm on purpose.
  const isChosenElsewhere = findOwnComparison(run.scenario, nextCompared) || isUnchangedPreset(run.scenario)
  const next = isChosenElsewhere ? chosen : questionForHarm({ ...run, question: chosen }, groups, nextCompared)
  const keepsLanes = reason === 'edited' && isSameExample(last, run) && last.variants.length === run.variants.length
  return keepsLanes ? withKeptLanes({ ...run, question: next }, view) : next
}

const asKept = ({ isOpen: _, ...question }: PictureQuestion): PictureQuestion => question

/** Returns whether an edit brings the first problem, or changes the faults or the differences. */
function needsNewMeasure(runBeforeEdit: Run, run: AskedRun): boolean {
  const hasFirstProblem = runBeforeEdit.question?.isProvisional && !run.question.isProvisional
  if (hasFirstProblem) return true

  if (changesFaults(runBeforeEdit.scenario, run.scenario)) return true

  // The scenario runs once more after a drag, and only the step of Undo still knows that it was one.
  const followsDrag = isDrag(appState().past.at(-1)?.gesture)
  return !followsDrag && changesDifferences(runBeforeEdit.scenario, run.scenario)
}

/** Returns the variants that the page is going to draw. Of three or four, an edit can bring another one into view. */
function findNextCompared(run: AskedRun, previous: StoredRun | undefined, reason: RunReason): Compared {
  if (run.variants.length <= 2) return comparedIn(run)
  const state = appState()
  const { view } = withViewChanged(state, viewAfterRun(state, run, reason, previous))
  return comparedIn(run, view.chosen.compared)
}
