// What a click in the table of results does. It changes only the view, so the scenario and the table's figures stay.

import { inCase } from '../../analysis/results/analysis.ts'
import type { NoteAction } from '../../analysis/results/notes/note.ts'
import { chooseQuestionOfRow, withAddedTimers } from '../../analysis/results/picture/pictureQuestion.ts'
import type { Compared } from '../../analysis/results/result.ts'
import { initialRange } from '../../analysis/results/view.ts'
import type { PictureQuestion } from '../../base/scenario/pictureQuestion.ts'
import { edit } from './edits.ts'
import { comparedIn } from './results.ts'
import { drawTableRun } from './run.ts'
import type { StoredRun } from './state.ts'
import { appState, setAppState } from './state.ts'
import type { ViewAction } from './view/changeView.ts'
import { withViewChanged } from './view/changeView.ts'
import { extraTimersIn, listLaneGroups } from './view/question.ts'
import type { ViewState } from './view/viewState.ts'

/** Makes the headline, the picture and Why be about a measure. */
export function chooseRow(measure: string): void {
  const state = appState()
  const { run, view } = state
  if (!run || (run.question?.isPinned && run.question.measure === measure)) return
  const compared = comparedIn(run, view.chosen.compared)
  const variants = compared.filter((variant) => variant !== undefined)

  // Choosing the row that is drawn already only makes it stay.
  const isDrawn = run.question?.measure === measure
  const question: PictureQuestion =
    run.question && isDrawn
      ? { measure, timers: run.question.timers, isPinned: true }
      : chooseQuestionOfRow(run, listLaneGroups(run), variants, measure)
  const pinned = withAddedTimers(question, run.question?.added)
  const chosenCase = run.chosenCase && { ...run.chosenCase, ownRun: { ...run.chosenCase.ownRun, question: pinned } }
  const askedRun = { ...run, question: pinned, chosenCase }

  // Of three or four variants, another measure could have another default pair.
  const pair = run.variants.length > 2 ? compared : view.chosen.compared
  const change = isDrawn ? {} : showMeasure(askedRun, view, compared)
  setAppState({ ...withViewChanged(state, { ...change, question: pinned, compared: pair }), run: askedRun })
}

/** Returns the view of a new measure. A zoom of the user's stays. */
function showMeasure(run: StoredRun, { chosen, fitted }: ViewState, compared: Compared): ViewAction {
  const change: ViewAction = {
    extraTimers: extraTimersIn(run, compared),
    selected: undefined,
    playhead: undefined,
    playing: false,
    palesFuture: false,
  }
  if (chosen.range !== fitted.opens) return change
  const range = initialRange(run, compared)
  return { ...change, range, opens: range, kept: undefined }
}

/** Draws another run of the table, and the measure that is to be seen in it. */
export function showTableRun({ measure, show }: Extract<NoteAction, { kind: 'case' }>): void {
  const { run } = appState()
  if (run && measure !== run.question?.measure) chooseRow(measure)
  // The runs of a race also differ in the delay of select(), which an index does not say. So such a run becomes the scenario.
  if (show.isOfRace) edit((scenario) => inCase(scenario, show))
  else drawTableRun(show.index)
}
