// What a click on a line of a comparison does. It draws that situation for today and one option, and changes only the view.
// So the scenario, the table, and Gain and Cost stay.

import { create } from 'zustand'
import type { DrawnChoice } from '../../analysis/answer/drawnRun.ts'
import { OWN } from '../../analysis/answer/situations.ts'
import type { Answer } from '../../analysis/answer/types.ts'
import { type TableRuns, withOnlyTable } from '../../analysis/results/analysis.ts'
import { isOwnScenario } from '../../analysis/results/comparison/ownComparison.ts'
import { askAbout } from '../../analysis/results/mainMeasure.ts'
import { ownRunOf } from '../../analysis/results/outcomes/tableRuns.ts'
import type { Compared } from '../../analysis/results/result.ts'
import { pool } from '../../analysis/workers/pagePool.ts'
import { performWith } from '../../base/runs/trial.ts'
import { setUntil } from '../../base/scenario/edit/edit.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { edit } from './edits.ts'
import { reportLoadError } from './loadError.ts'
import { redraw } from './run.ts'
import { appState, type StoredRun } from './state.ts'
import { changeView } from './view/changeView.ts'
import { pinMeasure } from './view/question.ts'
import type { Redraw } from './view/redraw.ts'

/** A line of the table, and the position of an option among its columns. */
export type LinePlace = { readonly situation: string; readonly measure: string; readonly column: number }

/** If no seed shows the line that the picture is about: the index of a case of the table that does. */
export const useTypicalCase = create<number | undefined>()(() => undefined)

/** What the last click has asked for. The search for a seed takes time, and a later click overrules it. */
let lastClick: LinePlace | OwnPicture | undefined

export function drawLine({ columns, situations }: Answer, place: LinePlace, tableRuns: TableRuns | undefined): void {
  const { situation, measure, column } = place
  const { run } = appState()
  if (!run) return
  lastClick = place
  const [today, option] = [columns[0].variant, columns[column].variant]
  const compared: Compared = [Math.min(today, option), Math.max(today, option)]
  // Other faults need other timers.
  const isSameSituation = situation === (run.chosenCase?.situation ?? OWN)
  const ask = (drawn: StoredRun) =>
    pinMeasure(isSameSituation ? drawn : { ...drawn, question: undefined }, measure, compared)

  if (situation !== OWN) {
    const line = situations.find(({ id }) => id === situation)?.lines.find((each) => each.measure === measure)
    redraw({ situation, index: line?.cells[column].run ?? 0, isClicked: true, compared, ask })
    return
  }
  drawOwnFaults(run, tableRuns, { measure, compared, ask })
}

type OwnPicture = Pick<Redraw, 'ask'> & { readonly measure: string; readonly compared: Compared }

/** Draws a measure with the user's own faults, and with the seed that shows it as the table has it. */
export function drawOwnFaults(run: StoredRun, tableRuns: TableRuns | undefined, picture: OwnPicture): void {
  const { measure, ...wanted } = picture
  lastClick = picture
  function draw({ index }: { readonly index: number }): void {
    const isStillWanted = lastClick === picture && appState().run === run
    if (isStillWanted) redraw({ ...wanted, index, isClicked: false })
  }
  const ownRun = askAbout(ownRunOf(run), measure)
  if (tableRuns && isOwnScenario(ownRun.scenario, picture.compared))
    findDrawnChoice(ownRun, tableRuns, picture.compared).then(draw, reportLoadError)
  else draw({ index: 0 })
}

/** Returns the measure and the seed that the table chooses for a run. Rejects if a run fails. */
export async function findDrawnChoice(
  run: StoredRun,
  tableRuns: TableRuns,
  compared: Compared,
  signal?: AbortSignal,
): Promise<DrawnChoice> {
  const { chooseDrawnRun } = await import('../../analysis/answer/drawnRun.ts')
  const tabled = { ...ownRunOf(run), analysis: withOnlyTable(tableRuns) }
  const choice = await performWith(chooseDrawnRun(tabled, compared), (trials) => pool.runTrials(trials, signal))
  useTypicalCase.setState(choice.typicalIndex, true)
  return choice
}

/** Gives the user's scenario the faults that are drawn, in place of its own. This is an edit, so it can be undone. */
export function adoptSituation(): void {
  const { run } = appState()
  if (!run?.chosenCase?.situation) return
  const { seed, world, variants } = run.scenario
  changeView({ situation: undefined })
  edit((scenario: Scenario) => setUntil({ ...scenario, seed, world, variants }, 'auto'))
}
