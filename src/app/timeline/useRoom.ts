import { type RefObject, useLayoutEffect } from 'react'
import { sum } from '../../base/core/sum.ts'
import { fontScaleOf } from '../controls/shapes.ts'
import { appState, isDrag, setAppState, useAppState } from '../state/state.ts'

const ABOVE_LANES = '.notices, .answer, .timelines-top, .shared-explanation, .timeline-header > :last-child'
/** What takes room beside the lanes themselves. The minimap comes and goes with the zoom, and must not move lanes. */
const AROUND_LANES = '.shared-explanation, .timeline-axis, .timeline-header, .other-variants, .timelines-last-row'
/** The height in pixels of a note, a row of state machines and the links at the foot of the page. */
const BELOW_LANES = 200

/**
 * Puts the space that is left for the lanes on the first screen into the state. It is measured whenever the
 * window or a text above the lanes changes its size, except during a drag. An embedded page has no limit.
 */
export function useRoom(picture: RefObject<HTMLElement | null>): void {
  const subject = useAppState(({ run, view }) =>
    [run?.openings, run?.variants.length, run?.scenario.world.faults.length, view.chosen.allVariants].join(),
  )
  // biome-ignore lint/correctness/useExhaustiveDependencies: another scenario has other heads.
  useLayoutEffect(() => {
    const view = picture.current?.parentElement
    const page = view?.closest('.page')
    if (!view || !page) return undefined
    const slide = view.closest('.present .timelines')
    const measure = (): void => {
      if (matchMedia('print').matches || view.clientWidth === 0 || isDrag(appState().gesture)) return
      const bottom = slide ? slide.getBoundingClientRect().bottom - slide.scrollTop : innerHeight - scrollY
      const taken = measureAroundLanes(view)
      const scale = fontScaleOf(document.documentElement)
      const width = Math.floor(view.clientWidth / scale)
      const left = (bottom - view.getBoundingClientRect().top - taken) / scale
      const height = Math.floor(left) - 1
      const isNarrow = view.querySelector('.timeline.narrow') !== null
      // A comparison has its state machines folded.
      const below = view.closest('.lab:not([data-columns])') ? BELOW_LANES : 0
      const { room } = appState()
      if (room?.height !== height || room.width !== width || room.isNarrow !== isNarrow || room.below !== below)
        setAppState({ room: { height, width, isNarrow, below, ...(slide && { isPresented: true }) } })
    }
    measure()
    // The heads can wrap a frame after their width has changed.
    let frame = 0
    const measureSoon = (): void => {
      cancelAnimationFrame(frame)
      frame = requestAnimationFrame(() => {
        frame = requestAnimationFrame(measure)
      })
    }
    const resized = new ResizeObserver(measureSoon)
    for (const part of page.querySelectorAll(ABOVE_LANES)) resized.observe(part)
    if (slide) for (const part of [slide, ...view.querySelectorAll(AROUND_LANES)]) resized.observe(part)
    addEventListener('resize', measureSoon)
    return () => {
      cancelAnimationFrame(frame)
      resized.disconnect()
      removeEventListener('resize', measureSoon)
    }
  }, [picture, subject])
}

/** Returns the height in pixels that the picture takes beside its lanes. */
function measureAroundLanes(view: HTMLElement): number {
  const listParts = (selector: string): HTMLElement[] => [...view.querySelectorAll<HTMLElement>(selector)]
  // In the first render, the headers do not yet have the height of their highest contents.
  const headerHeight = Math.max(0, ...listParts('.timeline-header > :last-child').map((part) => part.offsetHeight))
  const heightOf = (part: HTMLElement): number =>
    part.matches('.timeline-header') ? Math.max(part.offsetHeight, headerHeight) : part.offsetHeight
  // A picture can also open with its minimap, which then takes room like the legend.
  const { chosen, fitted } = appState().view
  const around = chosen.range === fitted.opens ? `${AROUND_LANES}, .timelines-tools` : AROUND_LANES
  return sum(listParts(around).map(heightOf))
}
