// Chooses the question of a new run, which is the measure and the timers to draw.

import { questionAfterEdit, questionOf, withAddedTimers } from '../../../analysis/results/picture/pictureQuestion.ts'
import type { PictureQuestion } from '../../../base/scenario/pictureQuestion.ts'
import type { Gesture } from '../../../drawing/timeline/editGesture.ts'
import { appState, isDrag, type StoredRun } from '../state.ts'
import { listLaneGroups, withKeptLanes } from './question.ts'
import { isSameExample, type RunReason } from './viewAfterRun.ts'
import type { ViewState } from './viewState.ts'

type RunOrigin = {
  readonly reason: RunReason
  readonly gesture: Gesture | undefined
  readonly restored: ViewState | undefined
}

/** A drag keeps the question. While the user types, it follows from `previous`, the run before the first keystroke. */
export function questionFor(
  run: StoredRun,
  previous: StoredRun | undefined,
  { reason, gesture, restored }: RunOrigin,
): PictureQuestion {
  const { view, run: last } = appState()
  const { question } = (restored ?? view).chosen
  const asked =
    last && reason !== 'opened' && !restored && !isDrag(gesture)
      ? withAddedTimers(questionAfterEdit(previous ?? last, run, listLaneGroups(run)), question?.added)
      : question
  const next = questionOf({ ...run, question: asked }, listLaneGroups(run))
  const keepsLanes =
    reason === 'edited' &&
    !restored &&
    !isDrag(gesture) &&
    last &&
    isSameExample(last, run) &&
    last.variants.length === run.variants.length
  return keepsLanes ? withKeptLanes({ ...run, question: next }, view) : next
}
