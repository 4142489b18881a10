// The state of the partition panel. Reads the snapshots of a run, and applies the steps that the user takes.

import { create } from 'zustand'
import { navigateToScenario } from '../../../app/state/addressBar.ts'
import { edit, endGesture } from '../../../app/state/edits.ts'
import { appState, type Run } from '../../../app/state/state.ts'
import { cursorTime, seek } from '../../../app/state/view/view.ts'
import { timeOfRow } from '../../../core/trace/trace.ts'
import { runInputsOf } from '../../../scenario/compile.ts'
import { type CellCounterexample, counterexampleScenario } from '../promises/scenario.ts'
import { replicationOf, SCHEDULE_PATH, setReplication } from '../scenario/edit.ts'
import { formatSchedule, readSchedule, type Step } from '../scenario/schedule.ts'
import type { PartitionInput } from '../scenario/world.ts'
import { type PartitionSpec, STEP_MS } from '../scenario/world.ts'
import type { Snapshot } from '../simulation/snapshots.ts'

/** The data shown for a run. Each variant has a spec and snapshots: the initial state, then one per step. */
export type RunSnapshots = {
  readonly run: Run
  readonly questions: readonly PartitionSpec[]
  readonly scenes: readonly (readonly Snapshot[])[]
}

type PartitionPanelState = {
  /** Whether the promise table is open. Stored here so that it outlives the panel that opened it. */
  readonly promises: boolean
}

export const usePartitionPanel = create<PartitionPanelState>()(() => ({ promises: false }))

export const showPromises = (promises: boolean): void => usePartitionPanel.setState({ promises })

/** The step to move the cursor to when the next snapshots arrive. */
let pendingStep: number | undefined

export const shownOf = (run: Run): RunSnapshots => ({
  run,
  questions: runInputsOf(run.scenario).map((input) => (input as PartitionInput).partition.question),
  scenes: run.answers.map(({ panelData }) => panelData as readonly Snapshot[]),
})

/** Call when a new run is shown. Moves the cursor to the step that was just taken, if there is one. */
export function placeCursor(): void {
  if (pendingStep !== undefined) seek(pendingStep * STEP_MS)
  else syncSelectionWithCursor()
  pendingStep = undefined
}

/** Keeps the selected event at the cursor's step. After a new run, the selected row may belong to a different step. */
function syncSelectionWithCursor(): void {
  const { run, selected, playhead } = appState()
  const trace = selected && run?.answers[selected.variant]?.trace
  if (playhead === undefined || (trace && stepAt(timeOfRow(trace, selected.row)) === stepAt(playhead))) return
  seek(playhead)
}

/** The step at an instant on the time axis, rounded down. */
export const stepAt = (at: number): number => Math.floor(at / STEP_MS)

/** The step at the cursor, limited to the length of the schedule. */
function currentStep(steps: number): number {
  const state = appState()
  return Math.min(pendingStep ?? stepAt(state.playhead ?? cursorTime(state)), steps)
}

/** Moves the cursor to a step. */
export function goToStep(step: number): void {
  pendingStep = undefined
  seek(step * STEP_MS)
}

/** The steps of the current scenario. Empty if it is not a replication scenario. */
function currentSchedule(): readonly Step[] {
  const asked = replicationOf(appState().draft.scenario)
  const read = asked && readSchedule(asked.schedule)
  return read && 'steps' in read ? read.steps : []
}

/** Opens the counterexample of a broken promise. Moves the cursor to the violating step and selects its event. */
export async function openCounterexample(told: CellCounterexample): Promise<void> {
  pendingStep = told.steps.length
  await navigateToScenario(counterexampleScenario(told))
}

/** Sets the schedule and discards any invalid text in the schedule field. */
function setSchedule(steps: readonly Step[]): void {
  endGesture()
  edit((scenario) => setReplication(scenario, { schedule: formatSchedule(steps) }), SCHEDULE_PATH)
  endGesture()
}

/**
 * Takes a step at the cursor. If it is already the next step, only the cursor moves. Otherwise it replaces all later
 * steps.
 */
export function takeStep(words: string): void {
  const steps = currentSchedule()
  const at = currentStep(steps.length)
  const read = readSchedule(words)
  if (!('steps' in read)) return
  if (formatSchedule(steps.slice(at, at + 1)) === formatSchedule(read.steps)) return goToStep(at + 1)
  pendingStep = at + 1
  setSchedule([...steps.slice(0, at), ...read.steps])
}

/** Removes the step at the cursor and all later steps. */
export function undoStep(): void {
  const steps = currentSchedule()
  const at = currentStep(steps.length)
  if (at === 0) return
  pendingStep = at - 1
  setSchedule(steps.slice(0, at - 1))
}
