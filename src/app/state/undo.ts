// The undo history. Every change of the scenario starts a run.

import { isEqual } from '../../base/core/isEqual.ts'
import { setView } from '../../base/scenario/edit/edit.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { type Gesture, isSameGesture } from '../../drawing/timeline/editGesture.ts'
import type { LabPage } from '../labPage.ts'
import { withoutSlides } from './presentedState.ts'
import { requestRun } from './run.ts'
import { isPresenting } from './shownRoute.ts'
import { type AppState, appState, type Draft, endsRun, setAppState, type UndoStep } from './state.ts'
import { baselineAfterEdit } from './view/baseline.ts'
import { readStoredView } from './view/storedView.ts'
import type { RunReason } from './view/viewAfterRun.ts'
import { changedView, type ViewState } from './view/viewState.ts'

const MAX_UNDO_STEPS = 200

/** Makes a draft the current one. The edits of one gesture, such as a drag or typing in a field, form one undo step. */
export function commitDraft(
  draft: Draft,
  gesture: Gesture | undefined,
  reason: RunReason = 'edited',
  opened?: ViewState,
): void {
  const { draft: before, view, past, future, gesture: last, notice } = appState()
  const continuesGesture = isSameGesture(gesture, last)
  const remembered = continuesGesture ? past : [...past, { draft: before, view, gesture }].slice(-MAX_UNDO_STEPS)
  const setsLength = reason === 'edited' && draft.scenario.until !== before.scenario.until
  setAppState({
    draft,
    view:
      opened ??
      changedView(view, {
        baselineScenario: baselineAfterEdit(
          view.chosen.baselineScenario ?? before.scenario,
          before.scenario,
          draft.scenario,
        ),
        palesFuture: false,
        // Another scenario has other runs.
        ...(draft.scenario !== before.scenario && { drawnRun: undefined }),
        // The user wants to see the faults that they have edited.
        ...(!isEqual(draft.scenario.world.faults, before.scenario.world.faults) && { situation: undefined }),
        ...(setsLength && { hasOwnLength: true }),
      }),
    past: remembered,
    future: [],
    ...(!continuesGesture && { discardedFuture: future }),
    gesture,
    ...(endsRun(notice) && { notice: undefined }),
  })
  if (opened || draft.scenario !== before.scenario) requestRun(reason)
}

export function undo(): void {
  const { draft, view, past, future } = appState()
  const before = past.at(-1)
  if (before && !isPresenting()) returnTo(before, { past: past.slice(0, -1), future: [{ draft, view }, ...future] })
}

export function redo(): void {
  const { draft, view, past, future } = appState()
  const [after, ...rest] = future
  if (after && !isPresenting()) returnTo(after, { past: [...past, { draft, view }], future: rest })
}

/** Restores an undo step. If it belongs to another scenario, its view returns too. Otherwise the tab and the zoom stay. */
export function returnTo(step: UndoStep, history: Pick<AppState, 'past' | 'future'>): void {
  const { draft, view, openings } = appState()
  const isOther = step.view.fitted.opening !== view.fitted.opening
  setAppState({
    ...history,
    draft: step.draft,
    gesture: undefined,
    view: changedView(isOther ? step.view : view, {
      baselineScenario: step.view.chosen.baselineScenario,
      openedRun: step.view.fitted.openedRun,
      preferredAxis: step.view.fitted.preferredAxis,
      drawnRun: step.view.chosen.drawnRun,
      situation: step.view.chosen.situation,
      palesFuture: false,
      // An edit can have left Choose a timeout, as another release does that lacks the timeout.
      ...(step.view.chosen.screen === 'choose' && { screen: 'choose', tab: 'sweep' }),
    }),
    ...(isOther && { openings: openings + 1, playing: false }),
  })
  if (isOther || step.draft.scenario !== draft.scenario) requestRun('undone', step.view)
}

/** Replaces the scenario and the view. The replacement can be undone. */
export function replaceScenario(scenario: Scenario, page: LabPage): void {
  const own = withoutSlides(appState())
  setAppState(({ openings }) => ({
    draft: own.draft,
    view: own.view,
    past: own.past,
    notice: undefined,
    carried: undefined,
    playing: false,
    openings: openings + 1,
  }))
  const draft = { scenario: setView(scenario, undefined), page, invalidInputs: {} }
  commitDraft(draft, undefined, 'opened', readStoredView(scenario, appState().openings))
}
