// The sizes that the layout of the timeline takes from the page.

import { type RefObject, useLayoutEffect, useState } from 'react'
import { flushSync } from 'react-dom'
import type { LaneGroup } from '../../base/core/lanes/lane.ts'

/** Below this width in rem, names go above their lanes. */
const NARROW_BELOW = 32
const DEFAULT_FONT_SIZE = 16

const rootFontSize = (): number => {
  const { fontSize } = getComputedStyle(document.documentElement)
  return fontSize.endsWith('px') ? Number.parseFloat(fontSize) : DEFAULT_FONT_SIZE
}

/**
 * Tracks the browser's font size and whether the timeline is narrow.
 * `ruler` must be as wide as the timeline and have a height in rem, so that it is resized when either value changes.
 * The first render goes by the width of the window, which needs no layout.
 */
export function useTimelineSize(ruler: RefObject<HTMLElement | null>): {
  readonly narrow: boolean
  readonly scale: number
} {
  const [narrow, setNarrow] = useState(() => window.matchMedia?.(`(width < ${NARROW_BELOW}rem)`).matches ?? false)
  const [fontSize, setFontSize] = useState(rootFontSize)
  useLayoutEffect(() => {
    const element = ruler.current
    if (!element) return undefined
    const resized = new ResizeObserver(() => {
      const size = rootFontSize()
      setFontSize(size)
      if (element.clientWidth > 0) setNarrow(element.clientWidth < NARROW_BELOW * size)
    })
    resized.observe(element)
    return () => resized.disconnect()
  }, [ruler])
  return { narrow, scale: fontSize / DEFAULT_FONT_SIZE }
}

/** The height in pixels that the contents of the highest header band need. Undefined if nothing can be measured. */
export function useHeaderHeight(root: RefObject<HTMLElement | null>, groups: readonly LaneGroup[]): number | undefined {
  const [height, setHeight] = useState(0)
  const drawn = groups.map(({ lanes }) => lanes.length > 0).join()
  // biome-ignore lint/correctness/useExhaustiveDependencies: other groups have other elements.
  useLayoutEffect(() => {
    const headers = [...(root.current?.querySelectorAll<HTMLElement>('.timeline-header > :last-child') ?? [])]
    const measure = (): void => setHeight(Math.max(0, ...headers.map(({ offsetHeight }) => offsetHeight)))
    // The lanes must move before the browser paints the new header.
    const resized = new ResizeObserver(() => flushSync(measure))
    for (const header of headers) resized.observe(header)
    measure()
    return () => resized.disconnect()
  }, [root, drawn])
  return height || undefined
}
