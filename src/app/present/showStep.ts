// Turns the current view into a step, and shows a step.

import { timeOf } from '../../base/core/trace/trace.ts'
import type { PresentedStep, View } from '../../base/scenario/declared/view.ts'
import { reportLoadError } from '../state/loadError.ts'
import { setStateBeforeSlides } from '../state/presentedState.ts'
import { requestRun } from '../state/run.ts'
import { type AppState, appState, type Draft, type StoredRun, setAppState, useAppState } from '../state/state.ts'
import { commitDraft } from '../state/undo.ts'
import { changeView } from '../state/view/changeView.ts'
import { applyView, writeStoredView } from '../state/view/storedView.ts'
import { asChosenAxis, cursorTime, seek, selectedEvent, visibleRange } from '../state/view/view.ts'
import type { ViewChange } from '../state/view/viewState.ts'
import { draftOfStep, hasOtherValues } from './stepValues.ts'

/** The view with its range and its moment, also if the user has not chosen them. */
export function currentView(state: AppState): View {
  const { variant = 0, event = 0 } = selectedEvent(state) ?? {}
  const { from, to } = visibleRange(state)
  const moment = {
    from: Math.floor(from),
    to: Math.ceil(to),
    playhead: cursorTime(state),
    selected: [variant, event] as const,
  }
  // A step has its own values and its own range.
  const {
    was: _was,
    range: _range,
    question: _question,
    provisional: _provisional,
    pinned: _pinned,
    ...view
  } = writeStoredView(state) ?? {}
  return state.view.chosen.tab === 'sweep' ? { tab: state.view.chosen.tab } : { ...view, ...moment }
}

/** The part of the view that belongs to the values, and not to a step. */
const editsIn = ({ view: { chosen, fitted } }: AppState): ViewChange => ({
  baselineScenario: chosen.baselineScenario,
  question: chosen.question,
  extraTimers: fitted.extraTimers,
})

/** That part for the user's own values, while steps are presented. */
let ownEdits: ViewChange = {}

/** Ends the wait of the last step for its values and its run. */
let cancelWait = (): void => undefined

/** Shows a step with the values that it was made with. `open` makes a draft with these the current one. */
function showStep(step: PresentedStep, open: (draft: Draft) => void, onShown?: () => void): void {
  cancelWait()
  const { draft, setAside: own = draft } = appState()
  if (!hasOtherValues(step, own.scenario)) return showWhenRun(step, own, open, onShown)
  if (!hasOtherValues(step, draft.scenario)) return showWhenRun(step, draft, open, onShown)
  let isWanted = true
  cancelWait = () => {
    isWanted = false
  }
  draftOfStep(step, own).then((wanted) => isWanted && showWhenRun(step, wanted, open, onShown), reportLoadError)
}

function showWhenRun(step: PresentedStep, wanted: Draft, open: (draft: Draft) => void, onShown?: () => void): void {
  if (wanted !== appState().draft) open(wanted)
  const showIfRun = ({ run }: AppState): void => {
    if (run?.scenario !== wanted.scenario) return
    cancelWait()
    showView(step, run)
    onShown?.()
  }
  cancelWait = useAppState.subscribe(showIfRun)
  showIfRun(appState())
}

/** Shows a step in the lab. If it has other values, that is an edit which can be undone. */
export const openStep = (step: PresentedStep): void =>
  showStep(step, (draft) => commitDraft(draft, undefined, 'opened'))

/** Shows a step while presenting. `onShown` is not called if another step comes first. The user's own values return with `endSteps`. */
export const presentStep = (step: PresentedStep, onShown?: () => void): void => showStep(step, presentDraft, onShown)

function presentDraft(wanted: Draft): void {
  setAppState(({ draft, setAside = draft }) => ({ draft: wanted, setAside }))
  changeView(wanted === appState().setAside ? ownEdits : { baselineScenario: undefined, question: undefined })
  requestRun('opened')
}

/** Returns the function that ends a presentation. Its edits leave no step of Undo. */
export function beginSteps(): () => void {
  const { past, future, openings } = appState()
  ownEdits = editsIn(appState())
  setStateBeforeSlides(appState())
  return () => {
    endSteps()
    setStateBeforeSlides(undefined)
    if (appState().openings === openings) setAppState({ past, future })
  }
}

function endSteps(): void {
  cancelWait()
  const { draft, setAside } = appState()
  if (!setAside) return
  setAppState({ draft: setAside, setAside: undefined })
  if (setAside === draft) return
  applyView(setAside.scenario, ownEdits)
  requestRun('opened')
}

function showView({ view = {}, sharesAxis }: PresentedStep, { scenario, traces }: StoredRun): void {
  const { selected, playhead, ...rest } = view
  applyView({ ...scenario, view: rest }, editsIn(appState()))
  if (sharesAxis) showSharedAxis(scenario.steps ?? [])
  const [variant = 0, event = Infinity] = selected ?? []
  const trace = traces.at(variant)
  const time = trace && event < trace.eventCount ? timeOf(trace, event) : undefined
  if (time !== undefined && time === (playhead ?? time)) return changeView({ selected: { variant, event } })
  // The step is between 2 events, or an edit has renumbered them.
  if (trace && selected) changeView({ selected: { variant, event: 0 } })
  if (playhead !== undefined) seek(playhead)
}

/** With one range for all steps, a wait that one of them shortens also looks shorter. */
function showSharedAxis(steps: readonly PresentedStep[]): void {
  const views = steps.flatMap(({ sharesAxis, view }) => (sharesAxis && view) || [])
  const range = { from: Math.min(...views.map(({ from = 0 }) => from)), to: Math.max(...views.map(({ to = 0 }) => to)) }
  if (range.from < range.to) changeView(asChosenAxis(range))
}
