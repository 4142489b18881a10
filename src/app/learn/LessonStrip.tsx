import { useEffect, useMemo, useRef } from 'react'
import type { ViewStateSource } from '../../drawing/timeline/renderer.ts'
import { Timeline, type TimelineHandle } from '../../drawing/timeline/Timeline.tsx'
import { useScreenSize } from '../frame/screenSize.ts'
import { reportDrawn } from '../state/run.ts'
import type { Run } from '../state/state.ts'
import { stripGroupsOf } from '../timeline/stripGroups.ts'
import type { LessonClock } from './clock.ts'

type Props = {
  readonly run: Run
  readonly clock: LessonClock
  readonly cover: string
}

const ignore = (): void => undefined

/** A row for each variant. It is only a picture, and what comes after the clock is covered. */
export function LessonStrip({ run, clock, cover }: Props) {
  const root = useRef<HTMLDivElement>(null)
  const timeline = useRef<TimelineHandle>(null)
  const isBrief = useScreenSize() !== 'narrow'
  const groups = useMemo(() => stripGroupsOf(run, [...run.variants.keys()], { isBrief }), [run, isBrief])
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
    <div className="lesson-strip" ref={root} inert>
      <Timeline
        ref={timeline}
        isCompact
        {...{ groups, live }}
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
