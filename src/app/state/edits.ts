// Puts the user's edits into the store. The draft is the scenario that is being edited, with its invalid inputs.
//
// An edit is a function from one scenario to the next, such as "set request.timeout.ms to 10 s". It becomes a step of
// Undo, and starts a run at once (undo.ts and run.ts). A gesture is a drag, or the typing in one field. Dragging a slider
// from 30 s to 10 s makes many edits, which share one step of Undo. The values of sliders and fields are first checked
// in typing.ts. Text that is not a valid value stays in its field as an invalid input, and does not change the scenario.

import { renameOutdatedVariants } from '../../base/scenario/edit/variantNames.ts'
import { withSourcePreset } from '../../base/scenario/findPreset.ts'
import { withValuesOf } from '../../base/scenario/link/was.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { type Gesture, isSameGesture } from '../../drawing/timeline/editGesture.ts'
import { requestRun } from './run.ts'
import { remainingInvalidInputs, withoutInvalidInput } from './staleInputs.ts'
import { appState, type Draft, isDrag, setAppState } from './state.ts'
import { commitDraft, returnTo } from './undo.ts'
import { findResetTarget, withoutEdits } from './view/baseline.ts'
import { changeView } from './view/changeView.ts'
import { extraTimersIn } from './view/question.ts'
import { changedView } from './view/viewState.ts'

export type ScenarioEdit = (scenario: Scenario) => Scenario

/** Edits the scenario, and runs it. Edits with the same `gesture` form one step of Undo, until `endGesture` is called. */
export function edit(change: ScenarioEdit, gesture?: Gesture, enteredPaths: readonly string[] = []): void {
  const { draft } = appState()
  const scenario = applyChange(draft.scenario, change)

  // An edit that was typed replaces the invalid text of its field. The id of such a gesture is the field's path.
  let { invalidInputs } = draft
  if (gesture?.kind === 'typing') invalidInputs = withoutInvalidInput(invalidInputs, gesture.id)
  // So does a value that was entered for a field somewhere else.
  for (const path of enteredPaths) invalidInputs = withoutInvalidInput(invalidInputs, path)
  const isUnchanged = scenario === draft.scenario && invalidInputs === draft.invalidInputs
  if (isUnchanged) return

  // The edit can have removed other fields with invalid text, or have made their text valid.
  const remainingInputs = remainingInvalidInputs({ ...draft, invalidInputs }, scenario)
  const editedDraft = withValidInputs({ ...draft, scenario, invalidInputs: remainingInputs })
  commitDraft(editedDraft, gesture)
}

/**
 * Returns the scenario after a change, without storing it. It updates the names of variants that the change makes wrong.
 * If nothing has changed, it returns the same object, so that no step of Undo is added.
 */
export function applyChange(scenario: Scenario, change: ScenarioEdit): Scenario {
  const changed = change(scenario)
  const isUnchanged = changed === scenario || JSON.stringify(changed) === JSON.stringify(scenario)
  if (isUnchanged) return scenario
  const renamed = renameOutdatedVariants(scenario, changed)
  // The result still says which preset it comes from, even if it no longer looks like it.
  return withSourcePreset(scenario, renamed)
}

/** Applies the invalid inputs that have become valid, such as the end of a fault after its start has moved. */
export function withValidInputs(draft: Draft): Draft {
  let { scenario, invalidInputs } = draft
  for (const [path, invalidInput] of Object.entries(draft.invalidInputs)) {
    // `retry` reads the typed text again, and returns the edit that it stands for if it is valid in this scenario.
    const change = invalidInput.retry?.(scenario)
    if (!change) continue
    scenario = applyChange(scenario, change)
    invalidInputs = withoutInvalidInput(invalidInputs, path)
  }
  return { ...draft, scenario, invalidInputs }
}

/** Ends the current drag or typing, so that the next edit is a new step of Undo. */
export function endGesture(): void {
  const { gesture, run, view } = appState()
  setAppState({ gesture: undefined })
  if (!gesture) return
  // The length of the run and the view were held still during the drag, so the scenario runs once more.
  if (isDrag(gesture)) return requestRun('edited')
  // Extra timers are those that decide the result, but that the picture would not show otherwise. They got no lanes
  // while the user was typing, so that the picture did not jump. They get them now.
  changeView({ extraTimers: extraTimersIn(run, view.chosen.compared) })
}

/** Reverts a gesture that is still in progress, and removes its step of Undo. */
export function cancelGesture(gesture: Gesture): void {
  const { past, discardedFuture, gesture: currentGesture } = appState()
  const stepBeforeGesture = past.at(-1)
  if (!stepBeforeGesture || !isSameGesture(currentGesture, gesture)) return
  // `past` has the steps of Undo, and `future` those of Redo. The gesture has discarded the latter, so they come back
  // too.
  returnTo(stepBeforeGesture, { past: past.slice(0, -1), future: discardedFuture })
}

/** Returns to the values before the user's edits, and to the picture that suits them. This can be undone. */
export function resetEdits(): void {
  const { draft, view } = appState()
  const original = findResetTarget(appState())
  if (!original) return

  // The seed, the length, the world and the variants come from the original, and so does the name of the preset. The
  // rest, such as the title, stays as it is now.
  const { preset: _, ...withOriginalValues } = withValuesOf(draft.scenario, original)
  const scenario = withSourcePreset(original, withOriginalValues)

  let resetView = withoutEdits(view)
  const hasSameVariants = original.variants.length === draft.scenario.variants.length
  // `compared` and `overlay` hold indexes of variants, which may no longer exist.
  if (!hasSameVariants) resetView = changedView(resetView, { compared: undefined, overlay: undefined })
  // This is part of no gesture. The reason `opened` makes the page choose the picture anew, as for a scenario that is
  // opened.
  commitDraft({ ...draft, scenario, invalidInputs: {} }, undefined, 'opened', resetView)
}

/** Discards the invalid text of the field at `path`, so that the field shows the current value again. */
export function discardInvalidInput(path: string): void {
  const { draft } = appState()
  const invalidInputs = withoutInvalidInput(draft.invalidInputs, path)
  if (invalidInputs !== draft.invalidInputs) commitDraft({ ...draft, invalidInputs }, undefined)
}
