import { type RefObject, useLayoutEffect } from 'react'
import { sum } from '../../base/core/sum.ts'
import { fontScaleOf } from '../controls/shapes.ts'
import { appState, setAppState, useAppState } from '../state/state.ts'

const ABOVE_LANES = '.notices, .answer, .timelines-top, .shared-explanation, .timeline-header > :last-child'
/** What takes room beside the lanes themselves. The minimap comes and goes with the zoom, and must not move lanes. */
const AROUND_LANES = '.shared-explanation, .timeline-axis, .timeline-header, .other-variants, .timelines-last-row'

/**
 * Puts the space that is left for the lanes on the first screen into the state. It is measured for each scenario and
 * after a resize, but not after an edit, so that no lane moves. A fault that is added or removed moves them anyway.
 * An embedded page has no limit.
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
      if (matchMedia('print').matches || view.clientWidth === 0) return
      const bottom = slide ? slide.getBoundingClientRect().bottom - slide.scrollTop : innerHeight - scrollY
      // A picture can also open with its minimap, which then takes room like the legend.
      const { chosen, fitted } = appState().view
      const around = chosen.range === fitted.opens ? `${AROUND_LANES}, .timelines-tools` : AROUND_LANES
      const taken = sum([...view.querySelectorAll<HTMLElement>(around)].map((part) => part.offsetHeight))
      const scale = fontScaleOf(document.documentElement)
      const width = Math.floor(view.clientWidth / scale)
      const left = (bottom - view.getBoundingClientRect().top - taken) / scale
      const height = Math.floor(left) - 1
      const isNarrow = view.querySelector('.timeline.narrow') !== null
      const { room } = appState()
      if (room?.height !== height || room.width !== width || room.isNarrow !== isNarrow)
        setAppState({ room: { height, width, isNarrow, ...(slide && { isPresented: true }) } })
    }
    measure()
    // The heads can wrap a frame after their width has changed.
    let frame = 0
    const { edits } = appState()
    const measureSoon = (): void => {
      cancelAnimationFrame(frame)
      frame = requestAnimationFrame(() => {
        frame = requestAnimationFrame(measure)
      })
    }
    const resized = new ResizeObserver(() => (slide || appState().edits === edits) && measureSoon())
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
