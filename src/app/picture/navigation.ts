// Where a picture is zoomed to, and what is selected in it. That changes in each frame of a gesture, without a React
// render. The lab keeps it in its store. Pictures that get the same navigation zoom together.

import { useLayoutEffect, useMemo, useState } from 'react'
import { formatShortInstant } from '../../analysis/results/text/instantText.ts'
import type { TimelineViewState, ViewStateSource } from '../../drawing/timeline/content.ts'
import type { TimelineProps } from '../../drawing/timeline/Timeline.tsx'
import type { StoredRun } from '../state/state.ts'

export type Navigation = Pick<
  TimelineProps,
  'live' | 'until' | 'spoken' | 'hasPlayhead' | 'onView' | 'onCursor' | 'onSelect' | 'onLane' | 'onWhy'
>

class OwnView implements ViewStateSource {
  private readonly listeners = new Set<() => void>()
  private state: TimelineViewState

  constructor(until: number) {
    const view = { from: 0, to: until }
    this.state = { view, axis: 'linear', cursor: 0, selected: undefined }
  }

  readonly get = (): TimelineViewState => this.state

  readonly subscribe = (changed: () => void): (() => void) => {
    this.listeners.add(changed)
    return () => this.listeners.delete(changed)
  }

  change(change: Partial<TimelineViewState>): void {
    this.state = { ...this.state, ...change }
    for (const changed of this.listeners) changed()
  }
}

/**
 * A navigation on an axis up to `until` ms. A zoom stays while the axis does, and a selection while the events do. It has
 * no playhead, because nothing would follow it.
 */
export function useNavigation({ scenario, traces }: StoredRun, until: number): Navigation {
  const [live] = useState(() => new OwnView(until))
  useLayoutEffect(() => live.change({ view: { from: 0, to: until } }), [live, until])
  // biome-ignore lint/correctness/useExhaustiveDependencies: a row means another event in other traces.
  useLayoutEffect(() => live.change({ selected: undefined }), [live, traces])
  return useMemo(
    () => ({
      live,
      until,
      hasPlayhead: false,
      spoken: (at) => formatShortInstant(scenario, at),
      onView: (view) => live.change({ view }),
      onCursor: (cursor) => live.change({ cursor, selected: undefined }),
      onSelect: (group, event) => live.change({ selected: { group, event } }),
    }),
    [live, until, scenario],
  )
}
