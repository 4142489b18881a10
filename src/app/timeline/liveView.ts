// The state that the timeline reads in each frame, without a React render.

import { chainOf } from '../../analysis/results/view.ts'
import { memoize } from '../../base/core/memoize.ts'
import { causeOf, type Trace, timeOfRow } from '../../base/core/trace/trace.ts'
import type { TimelineViewState, ViewStateSource } from '../../drawing/timeline/renderer.ts'
import { appState, type EventRef, type Run, useAppState } from '../state/state.ts'
import { cursorTime, markedRange, selectedEvent, visibleRange } from '../state/view/view.ts'

type Chain = TimelineViewState['chain']

const chainsOf = memoize(() => new WeakMap<EventRef, Chain>())

function cachedChain(run: Run, event: EventRef): Chain {
  const { variant, row } = event
  const trace = run.traces[variant]
  if (!trace || row < 0 || row >= trace.rows) return undefined
  const chains = chainsOf(run)
  if (!chains.has(event)) chains.set(event, chainOf(run, event))
  return chains.get(event)
}

export const liveView: ViewStateSource = {
  get: () => {
    const state = appState()
    const event = selectedEvent(state)
    return {
      view: visibleRange(state),
      axis: state.view.chosen.axis,
      cursor: cursorTime(state),
      selected: event && {
        group: event.variant,
        row: event.row,
        causes:
          state.run && !state.view.chosen.selected ? directCauses(state.run.traces[event.variant], event.row) : [],
      },
      marked: markedRange(state),
      chain: state.run && event && cachedChain(state.run, event),
      allMessages: state.view.chosen.allMessages,
    }
  },
  subscribe: (changed) => useAppState.subscribe(changed),
}

/** The causes of an event that are in the same millisecond. */
function directCauses(trace: Trace, row: number): number[] {
  const cause = row > 0 ? causeOf(trace, row) : -1
  return cause > 0 && cause < row && timeOfRow(trace, cause) === timeOfRow(trace, row)
    ? [cause, ...directCauses(trace, cause)]
    : []
}
