// Draws what the complete table has chosen for the user's own scenario. The picture then changes at most once.

import type { DrawnChoice } from '../../analysis/answer/drawnRun.ts'
import type { TableRuns } from '../../analysis/results/analysis.ts'
import { chooseMainMeasure } from '../../analysis/results/mainMeasure.ts'
import { chooseQuestionOfOutcome, withGuess } from '../../analysis/results/picture/comparisonQuestion.ts'
import { hasChosenMoment } from '../../analysis/results/story/defaultSelection.ts'
import type { PictureQuestion } from '../../base/scenario/pictureQuestion.ts'
import { showsSlides } from './presentedState.ts'
import { comparedIn } from './results.ts'
import { redraw } from './run.ts'
import { isPresenting } from './shownRoute.ts'
import { appState, type StoredRun } from './state.ts'
import { listLaneGroups } from './view/question.ts'
import { drawnIndexOf } from './view/redraw.ts'

/** The choice that was last carried out. It is not tried again, even if its run has turned out to lack the measure. */
const lastChoices = new WeakMap<TableRuns, string>()

/** Returns whether the choice replaces the page's run, now or once its seed has run. */
export function followTable(tableRuns: TableRuns, { index, measure }: DrawnChoice): boolean {
  const { run, view, playing } = appState()
  // The slides of a presentation are made from the run that it has started with.
  if (!run || view.chosen.drawnRun !== undefined || isPresenting() || showsSlides(appState())) return false
  const isDrawn = index === drawnIndexOf(run) && measure === chooseMainMeasure(run)
  const key = `${index} ${measure}`
  if (isDrawn || key === lastChoices.get(tableRuns)) return false
  lastChoices.set(tableRuns, key)

  const compared = comparedIn(run, view.chosen.compared)
  // The run that the user is looking into counts as their choice.
  if (playing || hasChosenMoment(run, compared, view.chosen))
    return redraw({ index: drawnIndexOf(run), isClicked: true })
  function ask(drawn: StoredRun): PictureQuestion {
    const guessed = withGuess(drawn)
    const chosen = chooseQuestionOfOutcome(guessed, listLaneGroups(drawn), compared, measure)
    return guessed.question && guessed.question !== chosen ? { ...chosen, guess: guessed.question } : chosen
  }
  return redraw({ index, isClicked: false, ask })
}
