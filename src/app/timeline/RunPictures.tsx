// The pictures of a run: its lanes, its messages, and its cluster above a strip of the timeline.

import { lazy, type ReactNode, type RefObject, useEffect, useLayoutEffect, useMemo, useRef } from 'react'
import { emptyFaultLane, faultLaneOf, withOwnFaults } from '../../analysis/results/faultLane.ts'
import { isStepBased } from '../../analysis/results/instantText.ts'
import { variantName } from '../../analysis/results/variantNames.ts'
import type { Lane } from '../../base/core/lanes/lane.ts'
import { SPACINGS } from '../../drawing/timeline/laneRows.ts'
import { Timeline, type TimelineHandle, type TimelineProps } from '../../drawing/timeline/Timeline.tsx'
import { AfterDrag } from '../controls/AfterDrag.tsx'
import { Lazy } from '../controls/Lazy.tsx'
import { useScreenSize } from '../frame/screenSize.ts'
import { loadWithLabs } from '../state/loadPage.ts'
import { openSettings, showTab, usePanels } from '../state/panels.ts'
import { comparedIn } from '../state/results.ts'
import { reportDrawn } from '../state/run.ts'
import { type Run, useAppState } from '../state/state.ts'
import { withEarlierResult } from '../state/view/keptLanes.ts'
import { activeOverlay, axisEnd, seek, selectEvent, selectLane, setVisibleRange } from '../state/view/view.ts'
import { spacingIn, visibleFaultLane, visibleLaneGroups } from '../state/view/visibleLanes.ts'
import { Breadcrumbs } from './Breadcrumbs.tsx'
import { connect } from './connect.ts'
import { describeCursor } from './cursor/cursorText.ts'
import LaneOpener from './LaneOpener.tsx'
import { Legend } from './Legend.tsx'
import { liveView } from './liveView.ts'
import { OtherVariants } from './OtherVariants.tsx'
import { stripGroupsOf } from './stripGroups.ts'
import { Tools } from './Tools.tsx'
import { attachFaultLayer } from './tools/faultsOnTimeline.ts'
import { attachTimerGrips } from './tools/timerGrips.ts'
import { tooltipOf } from './tooltip.ts'
import { useRoom } from './useRoom.ts'
import { VariantHead } from './VariantHead.tsx'

const ClusterView = lazy(() => loadWithLabs('clusterOf').then(() => import('../cluster/ClusterView.tsx')))
const MessagesView = lazy(() => loadWithLabs('clusterOf').then(() => import('../messages/MessagesView.tsx')))

type Props = { readonly run: Run; readonly isEmbedded?: boolean | undefined }

const legend = (
  <AfterDrag>
    <Legend />
  </AfterDrag>
)

/** A presentation keeps the grips, for questions from the room. */
const useHasGrips = (isEmbedded = false): boolean =>
  usePanels(({ isPresenting = false }) => isPresenting || !isEmbedded)

export const Messages = ({ run, isEmbedded }: Props) => (
  <Lazy>
    <MessagesView run={run} isEditable={useHasGrips(isEmbedded)} />
  </Lazy>
)

export const ClusterWithStrip = ({ run, isEmbedded }: Props) => (
  <Lazy>
    <ClusterView run={run} isEditable={!isEmbedded}>
      <Strip run={run} isEmbedded={isEmbedded} />
    </ClusterView>
  </Lazy>
)

export function AllLanes({ run, isEmbedded }: Props) {
  const timeline = useRef<TimelineHandle>(null)
  const narrow = useScreenSize() === 'narrow'
  const lanes = useAppState(visibleLaneGroups)
  const overlay = useAppState(activeOverlay)
  const room = useAppState((state) => state.room?.height)
  const spacing = useAppState(spacingIn)
  const faults = useAppState(visibleFaultLane)
  const hasGrips = useHasGrips(isEmbedded)
  const box = useRef<HTMLDivElement>(null)
  useRoom(box, run)
  useEffect(() => (timeline.current && hasGrips ? attachTimerGrips(timeline.current) : undefined), [hasGrips])
  const groups = useMemo(
    () =>
      lanes.map((group, variant) => ({
        name: variantName(run.scenario, variant),
        group,
        header: <VariantHead {...{ run, variant }} isEditable={!isEmbedded} />,
      })),
    [run, lanes, isEmbedded],
  )
  return (
    <>
      <div className="timelines-lanes" ref={box}>
        <RunTimeline
          run={run}
          timeline={timeline}
          groups={groups}
          faults={faults}
          hasGrips={hasGrips}
          overlay={overlay}
          room={room}
          spacing={spacing}
          tool={openerOf}
          onLane={isEmbedded ? undefined : clickLane}
          onWhy={narrow && !isEmbedded ? showWhy : undefined}
        />
        <OtherVariants run={run} />
      </div>
      <div className="timelines-footer">
        {!isEmbedded && <Tools run={run} timeline={timeline} />}
        <div className="timelines-last-row">
          {legend}
          <Breadcrumbs run={run} onLeave={() => timeline.current?.focus()} />
        </div>
      </div>
    </>
  )
}

/** The faults and one row for each compared variant, below the cluster. */
function Strip({ run, isEmbedded }: Props) {
  const timeline = useRef<TimelineHandle>(null)
  const compared = useAppState((state) => comparedIn(run, state.view.chosen.compared))
  const narrow = useScreenSize() === 'narrow'
  const before = useAppState((state) => state.before)
  const hasGrips = useHasGrips(isEmbedded)
  const lanes = useMemo(() => {
    const rows = stripGroupsOf(run, compared, { isBrief: !narrow })
    const shown = rows.map(({ group }, variant) => (before ? withEarlierResult(group, variant, before, run) : group))
    const isHealthy = hasGrips && run.scenario.world.faults.length === 0
    return {
      groups: withOwnFaults(run, shown).map((group, variant) => ({ ...rows[variant], group })),
      faults: isStepBased(run.scenario) ? undefined : isHealthy ? emptyFaultLane : faultLaneOf(run, shown),
    }
  }, [run, before, compared, narrow, hasGrips])
  return <RunTimeline {...{ run, timeline, hasGrips }} {...lanes} spacing={SPACINGS.at(-2)} isCompact />
}

type RunTimelineProps = Pick<
  TimelineProps,
  'groups' | 'faults' | 'overlay' | 'room' | 'spacing' | 'tool' | 'onLane' | 'onWhy' | 'isCompact'
> & {
  readonly run: Run
  readonly hasGrips: boolean
  readonly timeline: RefObject<TimelineHandle | null>
}

function RunTimeline({ run, timeline, hasGrips, ...rest }: RunTimelineProps) {
  useEffect(() => (timeline.current ? connect(timeline.current) : undefined), [timeline])
  useLayoutEffect(
    () => (timeline.current && hasGrips ? attachFaultLayer(timeline.current) : undefined),
    [timeline, hasGrips],
  )
  const until = useAppState(axisEnd)
  return (
    <Timeline
      {...rest}
      ref={timeline}
      until={until}
      runEnd={run.until < until ? run.until : undefined}
      live={liveView}
      tooltip={(group, row) => tooltipOf(run, group, row)}
      spoken={describeCursor}
      onView={setVisibleRange}
      onCursor={seek}
      onSelect={selectEvent}
      onDrawn={() => reportDrawn(run)}
    />
  )
}

/** The lane of the steps leads to their fields. */
function clickLane(variant: number | undefined, lane: Lane): void {
  if (lane.bars) return
  if (variant === undefined) openSettings()
  else selectLane(variant, lane)
}

/** The expand button next to a lane's name, if the lane has inner lanes. */
const openerOf = (lane: Lane): ReactNode => lane.inside && <LaneOpener lane={lane} />

/** In the narrow layout, the Why panel is below the timeline. */
const showWhy = (): void => showTab('why')
