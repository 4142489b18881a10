// The schedule of a partition as its picture shows it, worked out behind the page, and what a visitor plays on it.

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

/** What is shown of a run: for each variant what it asks, and its moments, the start and then one a step. */
export type RunSnapshots = {
  readonly run: Run
  readonly questions: readonly PartitionSpec[]
  readonly scenes: readonly (readonly Snapshot[])[]
}

type PartitionPanelState = {
  /** The table of promises is open, whatever becomes of the panel that opened it. */
  readonly promises: boolean
}

export const usePartitionPanel = create<PartitionPanelState>()(() => ({ promises: false }))

export const showPromises = (promises: boolean): void => usePartitionPanel.setState({ promises })

/** The step that was taken last, until its scene is here: then the cursor goes to it. */
let pendingStep: number | undefined

export const shownOf = (run: Run): RunSnapshots => ({
  run,
  questions: runInputsOf(run.scenario).map((order) => (order as PartitionInput).partition.question),
  scenes: run.answers.map(({ panelData }) => panelData as readonly Snapshot[]),
})

/** Call when a new run is shown. Moves the cursor to the step that was just taken, if there is one. */
export function placeCursor(): void {
  if (pendingStep !== undefined) seek(pendingStep * STEP_MS)
  else syncSelectionWithCursor()
  pendingStep = undefined
}

/** Where the cursor stays at its step, the reasons tell of that one too: what was told before may now be a row of another. */
function syncSelectionWithCursor(): void {
  const { run, selected, playhead } = appState()
  const trace = selected && run?.answers[selected.variant]?.trace
  if (playhead === undefined || (trace && stepAt(timeOfRow(trace, selected.row)) === stepAt(playhead))) return
  seek(playhead)
}

/** The step at which an instant of the axis stands: between two, the one before. */
export const stepAt = (at: number): number => Math.floor(at / STEP_MS)

/** The present step, as far as the question has steps. */
function currentStep(steps: number): number {
  const state = appState()
  return Math.min(pendingStep ?? stepAt(state.playhead ?? cursorTime(state)), steps)
}

/** The cursor goes to a step. */
export function goToStep(step: number): void {
  pendingStep = undefined
  seek(step * STEP_MS)
}

/** The steps of the present question; none where it is about something else. */
function currentSchedule(): readonly Step[] {
  const asked = replicationOf(appState().draft.scenario)
  const read = asked && readSchedule(asked.schedule)
  return read && 'steps' in read ? read.steps : []
}

/** Opens the story of a broken promise; the cursor goes to the step that breaks it, and its row is what is told of. */
export async function openCounterexample(told: CellCounterexample): Promise<void> {
  pendingStep = told.steps.length
  await navigateToScenario(counterexampleScenario(told))
}

/** The schedule that was played: what was typed in its place and could not be read gives way. */
function setSchedule(steps: readonly Step[]): void {
  endGesture()
  edit((scenario) => setReplication(scenario, { schedule: formatSchedule(steps) }), SCHEDULE_PATH)
  endGesture()
}

/** Takes a step at the cursor: where it stands there already, the cursor moves on; else it takes the place of all that came after. */
export function takeStep(words: string): void {
  const steps = currentSchedule()
  const at = currentStep(steps.length)
  const read = readSchedule(words)
  if (!('steps' in read)) return
  if (formatSchedule(steps.slice(at, at + 1)) === formatSchedule(read.steps)) return goToStep(at + 1)
  pendingStep = at + 1
  setSchedule([...steps.slice(0, at), ...read.steps])
}

/** Takes the step at the cursor back, and with it what came after. */
export function undoStep(): void {
  const steps = currentSchedule()
  const at = currentStep(steps.length)
  if (at === 0) return
  pendingStep = at - 1
  setSchedule(steps.slice(0, at - 1))
}
