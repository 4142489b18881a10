// Connects the bars of a picture's faults to the screen that owns the picture. For example, the user drags the end of a
// freeze from 20 s to 25 s. The timeline needs to know the fault's times, where its edges snap, and whom to tell.
//
// The first two follow from the run, so this file supplies them, and the owner only says what a change does (`FaultEdits`).
// A bar is identified by a list of indexes in `world.faults`, because one bar can stand for several faults.
//
// There are two scenarios. The drawn one is that of the last run, and the current one has the user's latest edit.

import { isLasting } from '../../base/scenario/faultSubjects.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import type { CurrentFault, FaultActions } from '../../drawing/timeline/faults/actions.ts'
import type { StoredRun } from '../state/state.ts'
import { snapTargetsOf } from './faultSnaps.ts'

type RequiredEdits = Pick<FaultActions, 'setTimes' | 'endGesture' | 'cancelGesture' | 'open'>
type OptionalEdits = Partial<Pick<FaultActions, 'remove' | 'add' | 'shownUntil' | 'numbering'>>

/** What the owner of a picture provides, so that its faults can be edited. */
export type FaultEdits = RequiredEdits &
  OptionalEdits & {
    /** Returns the edited scenario, which is ahead of the run during a drag. Undefined while the run is of another scenario. */
    scenario?(): Scenario | undefined
    /** The scenario whose faults are drawn, if it is not the run's. The two bands of a review can differ in their faults. */
    readonly drawn?: Scenario
    /** If defined, no fault can be moved, and only the faults with these indexes have a grip, at their end. */
    readonly resizable?: readonly number[]
  }

type PictureState = { readonly edits: FaultEdits | undefined; readonly run: StoredRun }

/** Returns the actions for the timeline. Each calls `readLatest`, because the edits and the run can change during a gesture. */
export function createFaultActions(readLatest: () => PictureState, panTo: FaultActions['panTo']): FaultActions {
  return {
    // The first fault of a bar stands for all of them.
    faultOf: ([firstIndex]) => findCurrentFault(readLatest(), firstIndex),
    snaps(faults) {
      const state = readLatest()
      const scenario = findCurrentScenario(state) ?? state.run.scenario
      return snapTargetsOf(state.run, scenario, faults)
    },
    numbering() {
      // This value must change when indexes come to mean other faults. By default, it is the number of faults.
      const state = readLatest()
      return state.edits?.numbering?.() ?? String(findCurrentScenario(state)?.world.faults.length)
    },
    panTo,

    // The rest is only passed on to the owner.
    shownUntil: (group) => readLatest().edits?.shownUntil?.(group) ?? Infinity,
    setTimes: (faults, times, gesture) => readLatest().edits?.setTimes(faults, times, gesture),
    endGesture: () => readLatest().edits?.endGesture(),
    cancelGesture: (gesture) => readLatest().edits?.cancelGesture(gesture),
    remove: (faults) => readLatest().edits?.remove?.(faults),
    open: (faults, event) => readLatest().edits?.open(faults, event),
    add: (lane, at, event) => readLatest().edits?.add?.(lane, at, event),
  }
}

/** Returns the present times of a drawn fault, and which of its ends can move. Undefined if its index is out of date. */
function findCurrentFault(state: PictureState, index: number): CurrentFault | undefined {
  const scenario = findCurrentScenario(state)
  const fault = scenario?.world.faults.at(index)
  if (!scenario || !fault) return undefined

  // After a fault is added or removed, the drawn indexes are wrong until the new run arrives.
  const drawnScenario = state.edits?.drawn ?? state.run.scenario
  if (scenario.world.faults.length !== drawnScenario.world.faults.length) return undefined

  const { at, until } = fault
  // Some kinds of faults last for a time, and others happen at one instant. In the result, `lasts` lets the user drag
  // the end.
  const canHaveEnd = isLasting(scenario, fault)
  const resizable = state.edits?.resizable
  if (!resizable) return { at, until, lasts: canHaveEnd }
  return { at, until, lasts: canHaveEnd && resizable.includes(index), hasFixedStart: true }
}

function findCurrentScenario({ edits, run }: PictureState): Scenario | undefined {
  return edits?.scenario ? edits.scenario() : run.scenario
}
