// The pictures of a run: its lanes, its messages, and its cluster above a strip of the timeline.

import { lazy, type ReactNode, type RefObject, useEffect, useMemo, useRef } from 'react'
import { FAULT_LANE, faultLaneOf } from '../../analysis/results/faultLane.ts'
import { variantName } from '../../analysis/results/variantNames.ts'
import type { Lane } from '../../base/core/lanes/lane.ts'
import { Timeline, type TimelineHandle, type TimelineProps } from '../../drawing/timeline/Timeline.tsx'
import { Lazy } from '../controls/Lazy.tsx'
import { useScreenSize } from '../frame/screenSize.ts'
import { loadWithLabs } from '../state/loadPage.ts'
import { openScenarioPanel, showTab } from '../state/panels.ts'
import { comparedIn } from '../state/results.ts'
import { reportDrawn } from '../state/run.ts'
import { type Run, useAppState } from '../state/state.ts'
import { activeOverlay, seek, selectEvent, selectLane, setVisibleRange } from '../state/view/view.ts'
import { laneFitIn, visibleLaneGroups } from '../state/view/visibleLanes.ts'
import { Breadcrumbs } from './Breadcrumbs.tsx'
import { connect } from './connect.ts'
import { describeCursor } from './cursor/cursorText.ts'
import LaneOpener from './LaneOpener.tsx'
import { Legend } from './Legend.tsx'
import { liveView } from './liveView.ts'
import { OtherVariants } from './OtherVariants.tsx'
import { stripGroupsOf } from './stripGroups.ts'
import { Tools } from './Tools.tsx'
import { attachTimerGrips } from './tools/timerGrips.ts'
import { tooltipOf } from './tooltip.ts'
import { useRoom } from './useRoom.ts'
import { VariantHead } from './VariantHead.tsx'

const ClusterView = lazy(() => loadWithLabs('clusterOf').then(() => import('../cluster/ClusterView.tsx')))
const MessagesView = lazy(() => loadWithLabs('clusterOf').then(() => import('../messages/MessagesView.tsx')))

type Props = { readonly run: Run; readonly isEmbedded?: boolean | undefined }

export const Messages = ({ run, isEmbedded }: Props) => (
  <Lazy>
    <MessagesView run={run} isEditable={!isEmbedded} />
  </Lazy>
)

export const ClusterWithStrip = ({ run, isEmbedded }: Props) => (
  <Lazy>
    <ClusterView run={run} isEditable={!isEmbedded}>
      <Strip run={run} />
    </ClusterView>
  </Lazy>
)

export function AllLanes({ run, isEmbedded }: Props) {
  const timeline = useRef<TimelineHandle>(null)
  const narrow = useScreenSize() === 'narrow'
  const lanes = useAppState(visibleLaneGroups)
  const overlay = useAppState(activeOverlay)
  const room = useAppState((state) => state.room?.height)
  const { spacing } = useAppState(laneFitIn)
  const box = useRef<HTMLDivElement>(null)
  useRoom(box, run)
  useEffect(() => (timeline.current && !isEmbedded ? attachTimerGrips(timeline.current) : undefined), [isEmbedded])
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
          <Legend />
          <Breadcrumbs run={run} onLeave={() => timeline.current?.focus()} />
        </div>
      </div>
    </>
  )
}

/** One row for each compared variant, below the cluster. */
function Strip({ run }: Props) {
  const timeline = useRef<TimelineHandle>(null)
  const compared = useAppState((state) => comparedIn(run, state.compared))
  const narrow = useScreenSize() === 'narrow'
  const groups = useMemo(() => stripGroupsOf(run, compared, { isBrief: !narrow }), [run, compared, narrow])
  return <RunTimeline run={run} timeline={timeline} groups={groups} isCompact />
}

type RunTimelineProps = Pick<
  TimelineProps,
  'groups' | 'overlay' | 'room' | 'spacing' | 'tool' | 'onLane' | 'onWhy' | 'isCompact'
> & {
  readonly run: Run
  readonly timeline: RefObject<TimelineHandle | null>
}

function RunTimeline({ run, timeline, ...rest }: RunTimelineProps) {
  useEffect(() => (timeline.current ? connect(timeline.current) : undefined), [timeline])
  const faults = useMemo(
    () =>
      rest.isCompact
        ? undefined
        : faultLaneOf(
            run,
            rest.groups.map(({ group }) => group),
          ),
    [run, rest.isCompact, rest.groups],
  )
  return (
    <Timeline
      {...rest}
      ref={timeline}
      faults={faults}
      until={run.until}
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

/** The lane of the faults or steps leads to their fields. */
function clickLane(variant: number | undefined, lane: Lane): void {
  if (variant === undefined || lane.id === FAULT_LANE) openScenarioPanel()
  else selectLane(variant, lane)
}

/** The expand button next to a lane's name, if the lane has inner lanes. */
const openerOf = (lane: Lane): ReactNode => lane.inside && <LaneOpener lane={lane} />

/** In the narrow layout, the Why panel is below the timeline. */
const showWhy = (): void => showTab('why')
