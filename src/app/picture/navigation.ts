// Where a picture is zoomed to, and what is selected in it. That changes in each frame of a gesture, without a React
// render. The lab keeps it in its store. Pictures that get the same navigation zoom together.

import { useLayoutEffect, useMemo, useState } from 'react'
import { createStore } from 'zustand'
import { formatShortInstant } from '../../analysis/results/text/instantText.ts'
import type { TimelineViewState } from '../../drawing/timeline/content.ts'
import type { TimelineProps } from '../../drawing/timeline/Timeline.tsx'
import type { StoredRun } from '../state/state.ts'

export type Navigation = Pick<
  TimelineProps,
  'live' | 'until' | 'spoken' | 'hasPlayhead' | 'onView' | 'onCursor' | 'onSelect' | 'onLane' | 'onWhy'
>

/**
 * A navigation on an axis up to `until` ms. A zoom stays while the axis does, and a selection while the events do. It has
 * no playhead, because nothing would follow it.
 */
export function useNavigation({ scenario, traces }: StoredRun, until: number): Navigation {
  const [store] = useState(() =>
    createStore<TimelineViewState>(() => ({
      view: { from: 0, to: until },
      axis: 'linear',
      cursor: 0,
      selected: undefined,
    })),
  )
  const live = useMemo(() => ({ get: store.getState, subscribe: store.subscribe }), [store])
  useLayoutEffect(() => store.setState({ view: { from: 0, to: until } }), [store, until])
  // biome-ignore lint/correctness/useExhaustiveDependencies: a row means another event in other traces.
  useLayoutEffect(() => store.setState({ selected: undefined }), [store, traces])
  return useMemo(
    () => ({
      live,
      until,
      hasPlayhead: false,
      spoken: (at) => formatShortInstant(scenario, at),
      onView: (view) => store.setState({ view }),
      onCursor: (cursor) => store.setState({ cursor, selected: undefined }),
      onSelect: (group, event) => store.setState({ selected: { group, event } }),
    }),
    [live, store, until, scenario],
  )
}
