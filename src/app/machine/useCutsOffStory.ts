import { type RefObject, useLayoutEffect, useState } from 'react'
import { flushSync } from 'react-dom'

/**
 * Whether the state machine's picture would hide the end of the story above it in the side column. The answer is the
 * same whether the picture is shown or hidden.
 */
export function useCutsOffStory(picture: RefObject<SVGSVGElement | null>): boolean {
  const [cutsOff, setCutsOff] = useState(false)
  useLayoutEffect(() => {
    const svg = picture.current
    const panel = svg?.closest('.side-column')?.querySelector('.side-panel')
    const why = panel?.querySelector('.why')
    if (!svg || !panel || !why) return undefined
    const update = (): void => {
      // A hidden picture has a client height of 0, but its style still has the height that it needs.
      const room = panel.clientHeight + svg.clientHeight - why.clientHeight
      const needed = Math.floor(Number.parseFloat(getComputedStyle(svg).height))
      setCutsOff(why.querySelector('.stories') !== null && room < needed)
    }
    // The column gets its height after this effect. Decide before the first paint, so that nothing moves.
    queueMicrotask(() => flushSync(update))
    const observer = new ResizeObserver(update)
    for (const element of [panel, why]) observer.observe(element)
    return () => observer.disconnect()
  }, [picture])
  return cutsOff
}
