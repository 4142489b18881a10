import { type ReactNode, useEffect, useMemo, useRef } from 'react'
import type { Lane } from '../../core/lanes/lane.ts'
import { letterOf } from '../../core/text/letter.ts'
import { labOf } from '../../labs/index.ts'
import { variantName } from '../../results/variantNames.ts'
import { Timeline, type TimelineHandle } from '../../timeline/Timeline.tsx'
import { useScreenSize } from '../frame/screenSize.ts'
import { registerShortcuts } from '../frame/shortcuts.ts'
import { showTab } from '../state/panels.ts'
import { comparedIn } from '../state/results.ts'
import { reportDrawn } from '../state/run.ts'
import { type Run, useAppState } from '../state/state.ts'
import { followVariants } from '../state/view/compared.ts'
import { activeOverlay, seek, selectEvent, setVisibleRange } from '../state/view/view.ts'
import { visibleLaneGroups } from '../state/view/visibleLanes.ts'
import { Breadcrumbs } from './Breadcrumbs.tsx'
import { describeCursor } from './cursor/cursorText.ts'
import { followPlayhead } from './cursor/followPlayhead.ts'
import { Footer } from './Footer.tsx'
import LaneOpener from './LaneOpener.tsx'
import { liveView } from './liveView.ts'
import { rangeShortcuts } from './rangeShortcuts.ts'
import { Toolbar } from './Toolbar.tsx'
import { tooltipOf } from './tooltip.ts'
import { VariantBand } from './VariantBand.tsx'
import { registerTimeline } from './zoom.ts'
import './timelines.css'

/** The Timeline card: a toolbar, a band and lanes for each variant, and a footer for the zoom. */
export function Timelines() {
  const run = useAppState((state) => state.run)
  useEffect(followVariants, [])
  return (
    <section className="card timelines" id="timeline" aria-label="Timeline">
      <h2 className="unseen">Timeline</h2>
      <div className="timelines-top">{run && <Toolbar run={run} />}</div>
      {run && <RunTimeline run={run} />}
    </section>
  )
}

/** The lanes and their footer. An embedded timeline has no Why panel and no tools that edit. */
export function RunTimeline({ run, isEmbedded }: { readonly run: Run; readonly isEmbedded?: boolean }) {
  const { scenario } = run
  const timeline = useRef<TimelineHandle>(null)
  useEffect(() => (timeline.current ? connect(timeline.current) : undefined), [])
  const narrow = useScreenSize() === 'narrow'
  const lanes = useAppState(visibleLaneGroups)
  const overlay = useAppState(activeOverlay)
  const compared = useAppState((state) => comparedIn(run, state.compared))
  const groups = useMemo(
    () =>
      lanes.map((group, variant) => ({
        name: variantName(run.scenario, variant),
        letter: letterOf(variant),
        group,
        header: <VariantBand run={run} variant={variant} />,
      })),
    [run, lanes],
  )
  const comparedFirst = useMemo(
    () => [...lanes.keys()].sort((a, b) => Number(compared.includes(b)) - Number(compared.includes(a))),
    [lanes, compared],
  )
  const stepLabels = useMemo(() => labOf(scenario).steps?.labels(scenario), [scenario])
  return (
    <>
      <div className="timelines-lanes" id="picture">
        <Timeline
          ref={timeline}
          groups={groups}
          order={narrow ? comparedFirst : undefined}
          overlay={overlay}
          stepLabels={stepLabels}
          until={run.until}
          live={liveView}
          tooltip={(group, row) => tooltipOf(run, group, row)}
          spoken={describeCursor}
          onView={setVisibleRange}
          onCursor={seek}
          onSelect={selectEvent}
          onDrawn={() => reportDrawn(run)}
          tool={openerOf}
          onWhy={narrow && !isEmbedded ? showWhy : undefined}
        />
      </div>
      {isEmbedded ? (
        <Breadcrumbs run={run} onLeave={() => timeline.current?.focus()} />
      ) : (
        <Footer run={run} timeline={timeline} />
      )}
    </>
  )
}

/** Lets buttons, keys and playback control a timeline. Returns a function that disconnects them. */
function connect(timeline: TimelineHandle): () => void {
  const stops = [registerTimeline(timeline), followPlayhead(timeline), registerShortcuts(rangeShortcuts(timeline))]
  return () => {
    for (const stop of stops) stop()
  }
}

/** The expand button next to a lane's name, if the lane has inner lanes. */
const openerOf = (lane: Lane): ReactNode => lane.inside && <LaneOpener lane={lane} />

/** In the narrow layout, the Why panel is below the timeline. */
const showWhy = (): void => showTab('why')
