// User edits of the scenario. A valid edit runs immediately. Invalid input stays in its field.

import { renameOutdatedVariants } from '../../base/scenario/edit/variantNames.ts'
import { withSourcePreset } from '../../base/scenario/findPreset.ts'
import { withValuesOf } from '../../base/scenario/link/was.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { type Gesture, isSameGesture } from '../../drawing/timeline/editGesture.ts'
import { requestRun } from './run.ts'
import { remainingInvalidInputs, withoutInvalidInput } from './staleInputs.ts'
import { appState, type Draft, isDrag, setAppState } from './state.ts'
import { commitDraft, returnTo } from './undo.ts'
import { originalIn, withoutEdits } from './view/baseline.ts'
import { changeView } from './view/changeView.ts'
import { extraTimersIn } from './view/question.ts'
import { changedView } from './view/viewState.ts'

export type ScenarioEdit = (scenario: Scenario) => Scenario

/**
 * Applies a change and updates the variant names that it makes wrong. Returns the same object if nothing changed, so
 * that no undo step is added.
 */
export function applyChange(scenario: Scenario, change: ScenarioEdit): Scenario {
  const after = change(scenario)
  return after === scenario || JSON.stringify(after) === JSON.stringify(scenario)
    ? scenario
    : withSourcePreset(scenario, renameOutdatedVariants(scenario, after))
}

/**
 * Edits the scenario. `gesture` identifies a drag or a field. Its edits form one undo step until `endGesture` is
 * called.
 */
export function edit(change: ScenarioEdit, gesture?: Gesture): void {
  const { draft } = appState()
  const scenario = applyChange(draft.scenario, change)
  const invalidInputs =
    gesture?.kind === 'typing' ? withoutInvalidInput(draft.invalidInputs, gesture.id) : draft.invalidInputs
  if (scenario === draft.scenario && invalidInputs === draft.invalidInputs) return
  const remaining = remainingInvalidInputs({ ...draft, invalidInputs }, scenario)
  commitDraft(withValidInputs({ ...draft, scenario, invalidInputs: remaining }), gesture)
}

/** Applies the invalid inputs that have become valid, such as the end of a fault after its start has moved. */
export function withValidInputs(draft: Draft): Draft {
  let { scenario, invalidInputs } = draft
  for (const [path, { retry }] of Object.entries(draft.invalidInputs)) {
    const change = retry?.(scenario)
    if (!change) continue
    scenario = applyChange(scenario, change)
    invalidInputs = withoutInvalidInput(invalidInputs, path)
  }
  return { ...draft, scenario, invalidInputs }
}

/** Ends the current drag or typing, so that the next edit is a new undo step. */
export const endGesture = (): void => {
  const { gesture, run, view } = appState()
  setAppState({ gesture: undefined })
  // The length of the run and the view were held during the drag.
  if (isDrag(gesture)) requestRun('edited')
  else if (gesture) changeView({ extraTimers: extraTimersIn(run, view.chosen.compared) })
}

/** Returns to the values before the user's edits, and to the picture that suits them. This can be undone. */
export function resetEdits(): void {
  const { draft, view } = appState()
  const was = originalIn(appState())
  if (!was) return
  const { preset: _, ...unnamed } = withValuesOf(draft.scenario, was)
  const scenario = withSourcePreset(was, unnamed)
  const hasSameVariants = was.variants.length === draft.scenario.variants.length
  commitDraft(
    { ...draft, scenario, invalidInputs: {} },
    undefined,
    'opened',
    hasSameVariants ? withoutEdits(view) : changedView(withoutEdits(view), { compared: undefined, overlay: undefined }),
  )
}

/** Reverts a gesture that is still in progress and removes its undo step. */
export function cancelGesture(gesture: Gesture): void {
  const { past, discardedFuture, gesture: last } = appState()
  const before = past.at(-1)
  if (before && isSameGesture(last, gesture)) returnTo(before, { past: past.slice(0, -1), future: discardedFuture })
}

/** Discards invalid input, so that the field shows the current value again. */
export function discardInvalidInput(path: string): void {
  const { draft } = appState()
  const invalidInputs = withoutInvalidInput(draft.invalidInputs, path)
  if (invalidInputs !== draft.invalidInputs) commitDraft({ ...draft, invalidInputs }, undefined)
}
