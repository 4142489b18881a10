// Turns the current view into a step, and shows a step.

import { timeOfRow } from '../../base/core/trace/trace.ts'
import type { PresentedStep, View } from '../../base/scenario/declared/view.ts'
import type { AppState, Run } from '../state/state.ts'
import { appState, setAppState } from '../state/state.ts'
import { applyView, viewOf } from '../state/view/storedView.ts'
import { cursorTime, seek, selectedEvent, visibleRange } from '../state/view/view.ts'

/** The view with its range and its moment, also if the user has not chosen them. */
export function currentView(state: AppState): View {
  const { variant = 0, row = 0 } = selectedEvent(state) ?? {}
  const { from, to } = visibleRange(state)
  const moment = {
    from: Math.floor(from),
    to: Math.ceil(to),
    playhead: cursorTime(state),
    selected: [variant, row] as const,
  }
  return state.tab === 'sweep' ? { tab: state.tab } : { ...viewOf(state), ...moment }
}

export function showStep({ view = {} }: PresentedStep, { scenario, traces }: Run): void {
  const { selected, playhead, ...rest } = view
  applyView({ ...scenario, view: rest })
  const [variant = 0, row = Infinity] = selected ?? []
  const trace = traces.at(variant)
  const time = trace && row < trace.rows ? timeOfRow(trace, row) : undefined
  if (time !== undefined && time === (playhead ?? time)) return setAppState({ selected: { variant, row } })
  // The step is between 2 events, or an edit has renumbered them.
  if (trace && selected) setAppState({ selected: { variant, row: 0 } })
  if (playhead !== undefined) seek(playhead)
}

/** For a scenario without steps: the causes of the selected event, the earliest first. */
export function stepsOfCauses(run: Run): PresentedStep[] {
  const state = appState()
  const { variant = 0, row = 0 } = selectedEvent(state) ?? {}
  const trace = run.traces[variant]
  if (state.tab === 'sweep') return [{ text: '', view: currentView(state) }]
  const causes = run.model.events.causes(trace, row, run.scenario, variant).toSorted((a, b) => a.row - b.row)
  return causes.map((cause) => ({
    text: run.model.events.sentence(trace, cause.row),
    view: { ...currentView(state), playhead: timeOfRow(trace, cause.row), selected: [variant, cause.row] },
  }))
}
