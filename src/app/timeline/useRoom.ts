import { type RefObject, useLayoutEffect } from 'react'
import { fontScaleOf } from '../controls/shapes.ts'
import { appState, type Run, setAppState, useAppState } from '../state/state.ts'

/** A lower window scrolls. A phone also does, and gets more. In pixels at the usual font size. */
const LEAST_HEIGHT = { wide: 220, narrow: 560 }
const ABOVE_LANES = '.notices, .answer, .input-bar, .timelines-top'
/** What takes room beside the lanes themselves. The minimap comes and goes with the zoom, and must not fold lanes. */
const AROUND_LANES = '.timeline-axis, .timeline-header > :last-child, .other-variants, .timelines-last-row'

/**
 * Puts the space that is left for the lanes on the first screen into the state. It is measured for each run and after a
 * resize, but not after an edit, so that no lane comes or goes. An embedded page has no limit.
 */
export function useRoom(picture: RefObject<HTMLElement | null>, run: Run): void {
  const unedited = useAppState(({ view, room }) => (view.fitted.kept?.lanes && room ? undefined : run))
  useLayoutEffect(() => {
    const view = picture.current?.parentElement
    const page = view?.closest('.page')
    if (!view || !page) return undefined
    const measure = (): void => {
      if (matchMedia('print').matches || view.clientWidth === 0) return
      const bottom = view.closest('.present .timelines')?.getBoundingClientRect().bottom ?? innerHeight - scrollY
      const taken = [...view.querySelectorAll<HTMLElement>(AROUND_LANES)].reduce(
        (sum, part) => sum + part.offsetHeight,
        0,
      )
      const left = (bottom - view.getBoundingClientRect().top - taken) / fontScaleOf(document.documentElement)
      const height = page.matches('.narrow') ? LEAST_HEIGHT.narrow : Math.max(Math.floor(left) - 1, LEAST_HEIGHT.wide)
      const isNarrow = view.querySelector('.timeline.narrow') !== null
      const { room } = appState()
      if (room?.height !== height || room.isNarrow !== isNarrow) setAppState({ room: { height, isNarrow } })
    }
    if (unedited) measure()
    // The heads choose their form a frame after their width has changed.
    let frame = 0
    const measureSoon = (): void => {
      cancelAnimationFrame(frame)
      frame = requestAnimationFrame(() => {
        frame = requestAnimationFrame(measure)
      })
    }
    const resized = new ResizeObserver(measureSoon)
    if (unedited) for (const part of page.querySelectorAll(ABOVE_LANES)) resized.observe(part)
    addEventListener('resize', measureSoon)
    return () => {
      cancelAnimationFrame(frame)
      resized.disconnect()
      removeEventListener('resize', measureSoon)
    }
  }, [picture, unedited])
}
