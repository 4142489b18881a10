// The pictures of a run: its lanes, its messages, and its cluster above a strip of the timeline.

import { lazy, type ReactNode, type RefObject, useEffect, useLayoutEffect, useMemo, useRef } from 'react'
import { asHeading, variantName } from '../../analysis/results/headline/variantNames.ts'
import { emptyFaultLane } from '../../analysis/results/picture/faultLane.ts'
import { isStepBased } from '../../analysis/results/text/instantText.ts'
import type { Lane } from '../../base/core/lanes/lane.ts'
import { limits } from '../../base/scenario/limits.ts'
import { SPACINGS } from '../../drawing/timeline/laneRows.ts'
import { Timeline, type TimelineHandle, type TimelineProps } from '../../drawing/timeline/Timeline.tsx'
import { AfterDrag } from '../controls/AfterDrag.tsx'
import { Lazy } from '../controls/Lazy.tsx'
import { useScreenSize } from '../frame/screenSize.ts'
import { type LiveParts, WithLive } from '../live/WithLive.tsx'
import { loadWithLabs } from '../state/loadPage.ts'
import { openSettings, showTab, usePanels } from '../state/panels.ts'
import { comparedIn } from '../state/results.ts'
import { reportDrawn } from '../state/run.ts'
import { type Run, useAppState } from '../state/state.ts'
import { isLiveRun } from '../state/view/hiddenFuture.ts'
import { activeOverlay, axisEnd, seek, selectEvent, selectLane, setVisibleRange } from '../state/view/view.ts'
import { hasNodeLanes, visibleLanes } from '../state/view/visibleLanes.ts'
import { Breadcrumbs } from './Breadcrumbs.tsx'
import { connect } from './connect.ts'
import { describeCursor } from './cursor/cursorText.ts'
import { FitButton } from './FitButton.tsx'
import { fitIn, withoutState } from './fit.ts'
import LaneOpener from './LaneOpener.tsx'
import { Legend } from './Legend.tsx'
import { liveView } from './liveView.ts'
import { OtherVariants } from './OtherVariants.tsx'
import { ResultButton } from './ResultButton.tsx'
import { stripOf } from './strip.ts'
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

export function ClusterWithStrip(props: Props) {
  const { run } = props
  const growsInTime = useAppState((state) => state.view.fitted.shownUntil !== undefined) && !isStepBased(run.scenario)
  return isLiveRun(run) || growsInTime ? (
    <WithLive
      show={({ liveStripOf }) => <Cluster {...props} strip={<StripSoFar {...props} liveStripOf={liveStripOf} />} />}
    />
  ) : (
    <Cluster {...props} strip={<Strip {...props} />} />
  )
}

const Cluster = ({ run, isEmbedded, strip }: Props & { readonly strip: ReactNode }) => (
  <Lazy>
    <ClusterView run={run} isEditable={!isEmbedded} canBreak={useHasGrips(isEmbedded)}>
      {strip}
    </ClusterView>
  </Lazy>
)

export function AllLanes({ run, isEmbedded }: Props) {
  const timeline = useRef<TimelineHandle>(null)
  const narrow = useScreenSize() === 'narrow'
  const lanes = useAppState(visibleLanes)
  const overlay = useAppState(activeOverlay)
  const room = useAppState((state) => state.room?.height)
  const { hidesState, ...fit } = useAppState(fitIn)
  const hasGrips = useHasGrips(isEmbedded)
  const box = useRef<HTMLDivElement>(null)
  useRoom(box)
  useEffect(() => (timeline.current && hasGrips ? attachTimerGrips(timeline.current) : undefined), [hasGrips])
  const groups = useMemo(
    () =>
      lanes.groups.map((group, variant) => ({
        name: asHeading(variantName(run.scenario, variant)),
        group: hidesState ? withoutState(group) : group,
        header: (
          <VariantHead {...{ run, variant }} hasResultLane={!isStepBased(run.scenario)} isEditable={!isEmbedded} />
        ),
      })),
    [run, lanes, hidesState, isEmbedded],
  )
  return (
    <>
      <div className="timelines-lanes" ref={box}>
        <RunTimeline
          run={run}
          timeline={timeline}
          groups={groups}
          faults={lanes.faults}
          hasGrips={hasGrips}
          overlay={overlay}
          room={room}
          {...fit}
          tool={toolOf}
          onLane={isEmbedded ? undefined : clickLane}
          onWhy={narrow && !isEmbedded ? showWhy : undefined}
        />
        <OtherVariants run={run} />
      </div>
      <div className="timelines-footer">
        {!isEmbedded && <Tools run={run} timeline={timeline} />}
        <div className="timelines-last-row">
          {legend}
          <FitButton onLeave={() => timeline.current?.focus()} />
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
  const shownUntil = useAppState((state) => state.view.fitted.shownUntil)
  const hasGrips = useHasGrips(isEmbedded)
  const lanes = useMemo(() => {
    const strip = stripOf(run, { open: compared, was: before, shownUntil, isBrief: !narrow })
    const isHealthy = hasGrips && run.scenario.world.faults.length === 0 && !isStepBased(run.scenario)
    return isHealthy ? { ...strip, faults: emptyFaultLane } : strip
  }, [run, before, shownUntil, compared, narrow, hasGrips])
  return <RunTimeline {...{ run, timeline, hasGrips }} {...lanes} spacing={SPACINGS.at(-2)} isCompact />
}

/** The strip of a system to break, or of a run that is shown step by step. */
function StripSoFar({ run, isEmbedded, liveStripOf }: Props & Pick<LiveParts, 'liveStripOf'>) {
  const timeline = useRef<TimelineHandle>(null)
  const compared = useAppState((state) => comparedIn(run, state.view.chosen.compared))
  const hasGrips = useHasGrips(isEmbedded)
  const { layer, ...lanes } = useMemo(
    () => liveStripOf(run, compared, hasGrips),
    [liveStripOf, run, compared, hasGrips],
  )
  useLayoutEffect(() => timeline.current?.join(layer), [layer])
  return <RunTimeline {...{ run, timeline, hasGrips }} {...lanes} spacing={SPACINGS.at(-1)} isCompact />
}

type RunTimelineProps = Pick<
  TimelineProps,
  'groups' | 'faults' | 'overlay' | 'room' | 'spacing' | 'resultsFirst' | 'tool' | 'onLane' | 'onWhy' | 'isCompact'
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
  const lanesEnd = useAppState(hasNodeLanes) ? run.until : (run.drawnUntil ?? run.until)
  return (
    <Timeline
      {...rest}
      ref={timeline}
      until={until}
      runEnd={lanesEnd < until ? lanesEnd : undefined}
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

/** The button of a lane's name: that of a result, or one that expands the lane if it has inner lanes. */
const toolOf = (lane: Lane, variant: number): ReactNode =>
  lane.kind === 'result' ? resultButtons[variant] : lane.inside && <LaneOpener lane={lane} />

/** React skips these elements during a drag, because they stay the same objects. */
const resultButtons = Array.from({ length: limits.variants }, (_, variant) => (
  <AfterDrag key={variant}>
    <ResultButton variant={variant} />
  </AfterDrag>
))

/** In the narrow layout, the Why panel is below the timeline. */
const showWhy = (): void => showTab('why')
