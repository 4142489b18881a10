// The schedule of a partition as its picture shows it, worked out behind the page, and what a visitor plays on it.

import { create } from 'zustand'
import { visit } from '../../../app/state/addressBar.ts'
import { edit, settle } from '../../../app/state/edits.ts'
import { lab, type Run } from '../../../app/state/state.ts'
import { cursorIn, seek } from '../../../app/state/view/view.ts'
import { atOf } from '../../../core/trace/trace.ts'
import { ordersOf } from '../../../scenario/compile.ts'
import { type PromiseStory, storyOf } from '../promises/scenario.ts'
import { replicationOf, SCHEDULE_PATH, setReplication } from '../scenario/edit.ts'
import { readSchedule, type Step, textOfSchedule } from '../scenario/schedule.ts'
import type { PartitionOrder } from '../scenario/world.ts'
import { type PartitionQuestion, STEP } from '../scenario/world.ts'
import type { Moment } from '../simulation/snapshots.ts'

/** What is shown of a run: for each variant what it asks, and its moments, the start and then one a step. */
export type Shown = {
  readonly run: Run
  readonly questions: readonly PartitionQuestion[]
  readonly scenes: readonly (readonly Moment[])[]
}

type Picture = {
  /** The table of promises is open, whatever becomes of the panel that opened it. */
  readonly promises: boolean
}

export const usePicture = create<Picture>()(() => ({ promises: false }))

export const showPromises = (promises: boolean): void => usePicture.setState({ promises })

/** The step that was taken last, until its scene is here: then the cursor goes to it. */
let taken: number | undefined

export const shownOf = (run: Run): Shown => ({
  run,
  questions: ordersOf(run.scenario).map((order) => (order as PartitionOrder).partition.question),
  scenes: run.answers.map(({ panelData }) => panelData as readonly Moment[]),
})

/** Call when a new run is shown. Moves the cursor to the step that was just taken, if there is one. */
export function placeCursor(): void {
  if (taken !== undefined) seek(taken * STEP)
  else keepTogether()
  taken = undefined
}

/** Where the cursor stays at its step, the reasons tell of that one too: what was told before may now be a row of another. */
function keepTogether(): void {
  const { run, selected, playhead } = lab()
  const trace = selected && run?.answers[selected.variant]?.trace
  if (playhead === undefined || (trace && stepAt(atOf(trace, selected.row)) === stepAt(playhead))) return
  seek(playhead)
}

/** The step at which an instant of the axis stands: between two, the one before. */
export const stepAt = (at: number): number => Math.floor(at / STEP)

/** The present step, as far as the question has steps. */
function presentStep(steps: number): number {
  const state = lab()
  return Math.min(taken ?? stepAt(state.playhead ?? cursorIn(state)), steps)
}

/** The cursor goes to a step. */
export function goToStep(step: number): void {
  taken = undefined
  seek(step * STEP)
}

/** The steps of the present question; none where it is about something else. */
function presentSteps(): readonly Step[] {
  const asked = replicationOf(lab().draft.scenario)
  const read = asked && readSchedule(asked.schedule)
  return read && 'steps' in read ? read.steps : []
}

/** Opens the story of a broken promise; the cursor goes to the step that breaks it, and its row is what is told of. */
export async function openStory(told: PromiseStory): Promise<void> {
  taken = told.steps.length
  await visit(storyOf(told))
}

/** The schedule that was played: what was typed in its place and could not be read gives way. */
function setSchedule(steps: readonly Step[]): void {
  settle()
  edit((scenario) => setReplication(scenario, { schedule: textOfSchedule(steps) }), SCHEDULE_PATH)
  settle()
}

/** Takes a step at the cursor: where it stands there already, the cursor moves on; else it takes the place of all that came after. */
export function takeStep(words: string): void {
  const steps = presentSteps()
  const at = presentStep(steps.length)
  const read = readSchedule(words)
  if (!('steps' in read)) return
  if (textOfSchedule(steps.slice(at, at + 1)) === textOfSchedule(read.steps)) return goToStep(at + 1)
  taken = at + 1
  setSchedule([...steps.slice(0, at), ...read.steps])
}

/** Takes the step at the cursor back, and with it what came after. */
export function takeBack(): void {
  const steps = presentSteps()
  const at = presentStep(steps.length)
  if (at === 0) return
  taken = at - 1
  setSchedule(steps.slice(0, at - 1))
}
