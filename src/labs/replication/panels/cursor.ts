// Keeps the cursor and the selected event on the same step when the schedule changes.

import { appState, useAppState } from '../../../app/state/state.ts'
import { seek } from '../../../app/state/view/view.ts'
import { timeOf } from '../../../base/core/trace/trace.ts'
import { STEP_MS, stepOfInstant } from '../../../simulation/replication/input/world.ts'

/** The step to move the cursor to when the next run arrives. */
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

/** Moves the cursor to the pending step, if there is one. */
function placeCursor(): void {
  if (pendingStep !== undefined) seek(pendingStep * STEP_MS)
  else syncSelectionWithCursor()
  pendingStep = undefined
}

/** Keeps the selected event at the cursor's step. After a new run, its index may belong to a different step. */
function syncSelectionWithCursor(): void {
  const { run } = appState()
  const { selected, playhead } = appState().view.chosen
  const trace = selected && run?.traces[selected.variant]
  if (playhead === undefined || (trace && stepOfInstant(timeOf(trace, selected.event)) === stepOfInstant(playhead)))
    return
  seek(playhead)
}
