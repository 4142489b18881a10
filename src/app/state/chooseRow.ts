// What a click in the table of results does. It changes only the view, so the scenario and the table's figures stay.

import { inCase } from '../../analysis/results/analysis.ts'
import { isOwnScenario } from '../../analysis/results/comparison/ownComparison.ts'
import { chooseMainMeasure } from '../../analysis/results/mainMeasure.ts'
import type { NoteAction } from '../../analysis/results/notes/note.ts'
import { ownRunOf } from '../../analysis/results/outcomes/tableRuns.ts'
import type { PictureQuestion } from '../../base/scenario/pictureQuestion.ts'
import { useAnalysis } from './analysis.ts'
import { drawOwnFaults } from './drawLine.ts'
import { edit } from './edits.ts'
import { comparedIn } from './results.ts'
import { redraw } from './run.ts'
import type { StoredRun } from './state.ts'
import { appState } from './state.ts'
import { chooseOpeningQuestion, pinMeasure } from './view/question.ts'
import { drawnIndexOf } from './view/redraw.ts'

/** Makes the headline, the picture and Why be about a measure, in a run that shows it. */
export function chooseRow(measure: string): void {
  const { run, view } = appState()
  if (!run || (run.question?.isPinned && run.question.measure === measure)) return
  const compared = comparedIn(run, view.chosen.compared)
  const ask = (drawn: StoredRun): PictureQuestion => pinMeasure(drawn, measure, compared)
  const tableRuns = useAnalysis.getState().analysis?.tableRuns

  // Choosing the row that is drawn already only makes it stay.
  const isDrawn = run.question?.measure === measure
  const situation = run.chosenCase?.situation
  if (isDrawn || situation || !tableRuns || !isOwnScenario(ownRunOf(run).scenario, compared)) {
    redraw({ index: drawnIndexOf(run), situation, isClicked: view.chosen.drawnRun !== undefined, ask })
    return
  }
  drawOwnFaults(run, tableRuns, { measure, compared, ask })
}

/** Draws the run of the table with this index. */
export function drawTableRun(index: number): void {
  redraw({ index, isClicked: true })
}

/** Goes back from a run that the user has chosen to the one that the page would draw. */
export function drawUsualRun(): void {
  const { run } = appState()
  if (!run) return
  if (run.chosenCase?.situation) {
    // The picture's measure was chosen for the other faults.
    const ask = (ownRun: StoredRun): PictureQuestion => chooseOpeningQuestion(ownRun, appState().view.chosen.compared)
    redraw({ index: 0, isClicked: false, ask })
    return
  }
  const compared = comparedIn(run, appState().view.chosen.compared)
  drawOwnFaults(run, useAnalysis.getState().analysis?.tableRuns, { measure: chooseMainMeasure(run), compared })
}

/** Draws another run of the table, and the measure that is to be seen in it. */
export function showTableRun({ measure, show }: Extract<NoteAction, { kind: 'case' }>): void {
  const { run, view } = appState()
  if (!run) return
  const ask = (drawn: StoredRun): PictureQuestion | undefined =>
    measure === drawn.question?.measure
      ? drawn.question
      : pinMeasure(drawn, measure, comparedIn(run, view.chosen.compared))
  // The runs of a race also differ in the delay of select(), which an index does not say. So such a run becomes the scenario.
  redraw({ index: show.isOfRace ? drawnIndexOf(run) : show.index, isClicked: !show.isOfRace, ask })
  if (show.isOfRace) edit((scenario) => inCase(scenario, show))
}
