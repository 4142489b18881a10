// Reads the snapshots of a run, and applies the steps that the user takes.

import { navigateToScenario } from '../../../app/state/addressBar.ts'
import { edit, endGesture } from '../../../app/state/edits.ts'
import { appState, type Run } from '../../../app/state/state.ts'
import { typingIn } from '../../../drawing/timeline/editGesture.ts'
import { type CellCounterexample, counterexampleScenario } from '../promises/scenario.ts'
import { partitionInputOf } from '../scenario/compile.ts'
import { SCHEDULE_PATH, scheduleOf, setReplication } from '../scenario/edit.ts'
import { formatSchedule, type Step } from '../scenario/schedule.ts'
import { readSchedule } from '../scenario/scheduleText.ts'
import type { PartitionSpec } from '../scenario/world.ts'
import type { StepSnapshot } from '../simulation/snapshots.ts'
import { currentStep, goToStep, goToStepAfterRun } from './cursor.ts'

/** The data shown for a run. Each variant has a spec and snapshots: the initial state, then one per step. */
export type RunSnapshots = {
  readonly run: Run
  readonly questions: readonly PartitionSpec[]
  readonly byVariant: readonly (readonly StepSnapshot[])[]
}

export const shownOf = (run: Run): RunSnapshots => ({
  run,
  questions: run.traces.map((_, variant) => partitionInputOf(run.scenario, variant).partition.question),
  byVariant: run.variants.map(({ panelData }) => panelData as readonly StepSnapshot[]),
})

/** Opens the counterexample of a broken promise. Moves the cursor to the violating step and selects its event. */
export async function openCounterexample(counterexample: CellCounterexample): Promise<void> {
  goToStepAfterRun(counterexample.steps.length)
  await navigateToScenario(counterexampleScenario(counterexample))
}

/** Sets the schedule and discards any invalid text in the schedule field. */
function setSchedule(steps: readonly Step[]): void {
  endGesture()
  edit((scenario) => setReplication(scenario, { schedule: formatSchedule(steps) }), typingIn(SCHEDULE_PATH))
  endGesture()
}

/**
 * Takes a step at the cursor. If it is already the next step, only the cursor moves. Otherwise it replaces all later
 * steps.
 */
export function takeStep(words: string): void {
  const steps = scheduleOf(appState().draft.scenario)
  const at = currentStep(steps.length)
  const read = readSchedule(words)
  if (!('steps' in read)) return
  if (formatSchedule(steps.slice(at, at + 1)) === formatSchedule(read.steps)) return goToStep(at + 1)
  goToStepAfterRun(at + 1)
  setSchedule([...steps.slice(0, at), ...read.steps])
}

/** Removes the step at the cursor and all later steps. */
export function undoStep(): void {
  const steps = scheduleOf(appState().draft.scenario)
  const at = currentStep(steps.length)
  if (at === 0) return
  goToStepAfterRun(at - 1)
  setSchedule(steps.slice(0, at - 1))
}
