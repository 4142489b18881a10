// Connects a timeline to a run: its tooltips, and the handles (grips) with which timers and faults are dragged.

import { type RefObject, useEffect, useLayoutEffect, useRef } from 'react'
import { panToCenter } from '../../drawing/timeline/axis/view.ts'
import { FaultLayer } from '../../drawing/timeline/faults/layer.ts'
import { TimerGripLayer } from '../../drawing/timeline/grips/layer.ts'
import { Timeline, type TimelineHandle, type TimelineProps } from '../../drawing/timeline/Timeline.tsx'
import type { StoredRun } from '../state/state.ts'
import { createFaultActions, type FaultEdits } from './faults.ts'
import { createGripActions, type Grips } from './grips.ts'
import type { Navigation } from './navigation.ts'
import { tooltipOf } from './tooltip.ts'

export type RunTimelineProps = Omit<TimelineProps, keyof Navigation | 'tooltip' | 'ref'> & {
  readonly run: StoredRun
  readonly navigation: Navigation
  /** For each variant, how many ms earlier than in its run its lanes are drawn. */
  readonly delays?: readonly number[] | undefined
  readonly grips?: Grips | undefined
  readonly faultEdits?: FaultEdits | undefined
  readonly timeline?: RefObject<TimelineHandle | null> | undefined
}

/** Lanes of a run on a time axis, with their tooltips and grips. A picture has them, and so has the strip below a cluster. */
export function RunTimeline({
  run,
  navigation,
  grips,
  faultEdits,
  timeline: given,
  delays,
  ...lanes
}: RunTimelineProps) {
  const own = useRef<TimelineHandle>(null)
  const timeline = given ?? own
  const present = { run, drawn: run.scenario, grips, edits: faultEdits, navigation }
  const latest = useRef(present)
  latest.current = present
  // Timeline replaces its renderer when `live` changes, so the effects below must add their layers again.
  const { live } = navigation
  const [liveIfGrips, liveIfFaultEdits] = [grips && live, faultEdits && live]
  useLayoutEffect(
    () =>
      liveIfFaultEdits &&
      timeline.current?.join((host) => {
        const panTo = (at: number): void => latest.current.navigation.onView(panToCenter(host.axis(), at))
        const actions = createFaultActions(() => latest.current, panTo)
        return new FaultLayer(host, actions)
      }),
    [timeline, liveIfFaultEdits],
  )
  useEffect(() => {
    const actions = createGripActions(() => latest.current)
    return liveIfGrips && timeline.current?.join((host) => new TimerGripLayer(host, actions))
  }, [timeline, liveIfGrips])
  return (
    <Timeline
      {...lanes}
      {...navigation}
      ref={timeline}
      tooltip={(variant, event) => tooltipOf(run, variant, event, delays?.[variant])}
    />
  )
}
