// Puts another run of the table on the page, or another measure. Neither changes the scenario.

import { ownRunOf } from '../../../analysis/results/outcomes/tableRuns.ts'
import type { Compared } from '../../../analysis/results/result.ts'
import { initialRange } from '../../../analysis/results/view.ts'
import { isEqual } from '../../../base/core/isEqual.ts'
import type { PictureQuestion } from '../../../base/scenario/pictureQuestion.ts'
import { comparedIn } from '../results.ts'
import type { AppState, StoredRun } from '../state.ts'
import { type ViewAction, withViewChanged } from './changeView.ts'
import { extraTimersIn } from './question.ts'
import { rangeAfterEdit } from './rangeAfterEdit.ts'
import { asChosenAxis } from './view.ts'
import { viewAfterRun } from './viewAfterRun.ts'

export type Redraw = {
  /** The index of the case in the table. Case 0 is the scenario as it is. */
  readonly index: number
  /** The id of the situation that the case belongs to, unless that is the user's own. */
  readonly situation?: string | undefined
  /** The variants to draw. By default, they stay. */
  readonly compared?: Compared
  /** The user has chosen this case, so a link stores it and the table does not replace it. */
  readonly isClicked: boolean
  /** Returns the question for the run of that case, which still has the earlier one. By default, that stays. */
  readonly ask?: (run: StoredRun) => PictureQuestion | undefined
}

export const drawnIndexOf = (run: StoredRun): number => run.chosenCase?.index ?? 0

export const isDrawnIn = (run: StoredRun, { index, situation }: Redraw): boolean =>
  index === drawnIndexOf(run) && situation === run.chosenCase?.situation

/** Returns the run to store for a case, given the run of that case and the scenario's own. */
export function withCase(
  caseRun: StoredRun,
  ownRun: StoredRun,
  { index, situation, isClicked, ask }: Redraw,
): StoredRun {
  const question = ask?.({ ...caseRun, question: ownRun.question }) ?? ownRun.question
  if (index === 0 && !situation) return { ...ownRun, question, isClicked }
  return { ...caseRun, question, isClicked, chosenCase: { index, situation, ownRun: { ...ownRun, question } } }
}

/** Returns the state that shows `caseRun` in place of `lastRun`. */
export function stateAfterRedraw(state: AppState, lastRun: StoredRun, caseRun: StoredRun, redraw: Redraw): AppState {
  const run = withCase(caseRun, ownRunOf(lastRun), redraw)
  const lastCompared = comparedIn(lastRun, state.view.chosen.compared)
  const { compared = lastCompared, situation } = redraw
  const isOtherSituation = lastRun.chosenCase?.situation !== situation
  const isOtherCase = !isDrawnIn(lastRun, redraw)
  const isOtherSubject =
    isOtherSituation || lastRun.question?.measure !== run.question?.measure || !isEqual(compared, lastCompared)

  let change: ViewAction = isOtherCase ? { ...viewAfterRun(state, run, 'repeated'), playing: false } : {}
  if (isOtherSubject)
    change = { ...change, selected: undefined, playhead: undefined, playing: false, palesFuture: false }
  // An axis that an edit or a link has kept stays for the same measure, and so does that of a run which the user chooses.
  const { preferredAxis } = state.view.fitted
  const isFirstPicture = isOtherCase && !redraw.isClicked && !preferredAxis
  const isChoiceOfTable = !redraw.isClicked && !redraw.compared && !run.question?.isPinned
  if (isOtherSituation) change = { ...change, ...asChosenAxis(initialRange(run, compared)), revealed: [] }
  else if (isChoiceOfTable && preferredAxis) change = { ...change, ...rangeAfterEdit(state, run, compared) }
  else if (isOtherSubject || isFirstPicture) change = { ...change, ...refitRange(state, run, compared) }

  const next = withViewChanged(state, {
    ...change,
    question: run.question,
    drawnRun: redraw.isClicked ? redraw.index : undefined,
    situation,
    extraTimers: extraTimersIn(run, compared),
    // Of three or four variants, another measure or case could have another default pair.
    compared: run.variants.length > 2 ? compared : state.view.chosen.compared,
  })
  return { ...next, run }
}

/** A zoom of the user's stays. */
function refitRange({ view: { chosen, fitted } }: AppState, run: StoredRun, compared: Compared): ViewAction {
  return chosen.range === fitted.opens ? asChosenAxis(initialRange(run, compared)) : {}
}
