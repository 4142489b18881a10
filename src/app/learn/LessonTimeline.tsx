import { useEffect, useLayoutEffect, useMemo, useRef, useState } from 'react'
import { timelineLanesOf } from '../../analysis/results/timelineLanes.ts'
import { asHeading, variantName } from '../../analysis/results/variantNames.ts'
import type { ViewStateSource } from '../../drawing/timeline/renderer.ts'
import { Timeline, type TimelineHandle, type TimelineProps } from '../../drawing/timeline/Timeline.tsx'
import { fontScaleOf } from '../controls/shapes.ts'
import { useScreenSize } from '../frame/screenSize.ts'
import { reportDrawn } from '../state/run.ts'
import type { Run } from '../state/state.ts'
import { fitOf } from '../timeline/fit.ts'
import { stripOf } from '../timeline/strip.ts'
import type { LessonClock } from './clock.ts'

type Props = {
  readonly run: Run
  readonly clock: LessonClock
  readonly cover: string
  /** It has the lanes of each variant, and fills the stage. Otherwise it is a strip with 1 row for each. */
  readonly isWhole: boolean
}

const ignore = (): void => undefined

/** The height of the axis and of a variant's name, in pixels at the usual font size. */
const AXIS_HEIGHT = 28
const NAME_HEIGHT = 30
/** A phone scrolls. */
const NARROW_HEIGHT = 480

/** The lanes, with the spacing for a height in pixels at the usual font size. */
function lanesOf(
  run: Run,
  height: number,
  isNarrow: boolean,
): Pick<TimelineProps, 'groups' | 'faults' | 'spacing' | 'resultsFirst'> {
  const all = run.variants.map(({ group }) => group)
  const open = [...all.keys()]
  const room = { height: isNarrow ? NARROW_HEIGHT : height - AXIS_HEIGHT - NAME_HEIGHT * open.length, isNarrow }
  const lanes = timelineLanesOf(run, all, { open })
  const groups = lanes.groups.map((group, variant) => ({ name: asHeading(variantName(run.scenario, variant)), group }))
  return { groups, faults: lanes.faults, ...fitOf(lanes, room) }
}

/** The timeline of a step. It is only a picture, and what comes after the clock is covered. */
export function LessonTimeline({ run, clock, cover, isWhole }: Props) {
  const root = useRef<HTMLDivElement>(null)
  const timeline = useRef<TimelineHandle>(null)
  const isNarrow = useScreenSize() === 'narrow'
  const [height, setHeight] = useState(0)
  const lanes = useMemo(
    () =>
      isWhole
        ? lanesOf(run, height, isNarrow)
        : { ...stripOf(run, { open: [...run.variants.keys()], isSummary: true, isBrief: !isNarrow }), isCompact: true },
    [run, isWhole, height, isNarrow],
  )
  useLayoutEffect(() => {
    const element = root.current
    if (!element || !isWhole || isNarrow) return undefined
    const measure = (): void => setHeight(element.clientHeight / fontScaleOf(document.documentElement))
    const resized = new ResizeObserver(() => requestAnimationFrame(measure))
    resized.observe(element)
    measure()
    return () => resized.disconnect()
  }, [isWhole, isNarrow])
  const live = useMemo((): ViewStateSource => {
    const view = { from: 0, to: run.until }
    return {
      get: () => ({
        view,
        axis: 'linear',
        cursor: clock.at,
        selected: undefined,
        chain: undefined,
        allMessages: false,
      }),
      subscribe: clock.subscribe,
    }
  }, [run, clock])
  const place = (): void => {
    const start = root.current?.querySelector<HTMLElement>('.timeline-strip')?.offsetLeft ?? 0
    const left = start + (timeline.current?.axis().x(clock.at) ?? 0)
    root.current?.style.setProperty('--shown', `${left}px`)
    root.current?.classList.toggle('complete', clock.at >= run.until)
  }
  useEffect(() => {
    // The timeline has its new width a frame after the resize.
    const resized = new ResizeObserver(() => requestAnimationFrame(place))
    if (root.current) resized.observe(root.current)
    place()
    const stop = clock.subscribe(place)
    return () => {
      stop()
      resized.disconnect()
    }
  })
  return (
    <div className={isWhole ? 'lesson-timeline whole' : 'lesson-timeline'} ref={root} inert>
      <Timeline
        ref={timeline}
        {...lanes}
        live={live}
        until={run.until}
        tooltip={() => ({ title: '', lines: [] })}
        spoken={String}
        onView={ignore}
        onCursor={ignore}
        onSelect={ignore}
        onDrawn={() => {
          place()
          reportDrawn()
        }}
      />
      <p className="lesson-cover">{cover}</p>
    </div>
  )
}
