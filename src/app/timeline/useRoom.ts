import { type RefObject, useLayoutEffect } from 'react'
import { fontScaleOf } from '../controls/shapes.ts'
import { type Run, setAppState, useAppState } from '../state/state.ts'
import { isDrag } from '../state/view/view.ts'

/** The axis above the lanes and the legend below them, in pixels at the usual font size. */
const AROUND_LANES = 64
/** A lower window scrolls. A phone also does, and gets more. */
const LEAST_ROOM = { wide: 300, narrow: 640 }

/**
 * Puts the height that is left for the lanes on the first screen into the state. It is measured for each run and after a
 * resize, but not during a drag, so that no lane comes or goes under the pointer. An embedded page has no limit.
 */
export function useRoom(lanes: RefObject<HTMLElement | null>, run: Run): void {
  const isDragging = useAppState((state) => isDrag(state.gesture))
  // biome-ignore lint/correctness/useExhaustiveDependencies: the text above the lanes changes with the run.
  useLayoutEffect(() => {
    const element = lanes.current
    const page = element?.closest('.page')
    if (!element || !page || isDragging) return undefined
    const measure = (): void => {
      if (matchMedia('print').matches || element.clientWidth === 0) return
      const bottom = element.closest('.present .timelines')?.getBoundingClientRect().bottom ?? innerHeight - scrollY
      const height =
        (bottom - element.getBoundingClientRect().top) / fontScaleOf(document.documentElement) - AROUND_LANES
      setAppState({ room: page.matches('.narrow') ? LEAST_ROOM.narrow : Math.max(Math.floor(height), LEAST_ROOM.wide) })
    }
    measure()
    addEventListener('resize', measure)
    return () => removeEventListener('resize', measure)
  }, [lanes, run, isDragging])
}
