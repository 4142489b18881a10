// Keeps the cursor and the selected event on the same step when the schedule changes.

import { appState, useAppState } from '../../../app/state/state.ts'
import { cursorTime, seek } from '../../../app/state/view/view.ts'
import { timeOfRow } from '../../../base/core/trace/trace.ts'
import { STEP_MS, stepOfInstant } from '../scenario/world.ts'

/** The step to move the cursor to when the next snapshots arrive. */
let pendingStep: number | undefined

export function goToStepAfterRun(step: number): void {
  pendingStep = step
}

/** Places the cursor after each run. No component can do this, because all of them can be closed. */
export function followRuns(): void {
  useAppState.subscribe(({ run }, before) => {
    if (run !== before.run && run?.scenario.lab === 'replication') queueMicrotask(placeCursor)
  })
}

/** Moves the cursor to the step that was just taken, if there is one. */
function placeCursor(): void {
  if (pendingStep !== undefined) seek(pendingStep * STEP_MS)
  else syncSelectionWithCursor()
  pendingStep = undefined
}

/** Keeps the selected event at the cursor's step. After a new run, the selected row may belong to a different step. */
function syncSelectionWithCursor(): void {
  const { run } = appState()
  const { selected, playhead } = appState().view.chosen
  const trace = selected && run?.traces[selected.variant]
  if (playhead === undefined || (trace && stepOfInstant(timeOfRow(trace, selected.row)) === stepOfInstant(playhead)))
    return
  seek(playhead)
}

/** The step at the cursor, limited to the length of the schedule. */
export function currentStep(steps: number): number {
  const state = appState()
  return Math.min(pendingStep ?? stepOfInstant(state.view.chosen.playhead ?? cursorTime(state)), steps)
}

/** Moves the cursor to a step. */
export function goToStep(step: number): void {
  pendingStep = undefined
  seek(step * STEP_MS)
}
