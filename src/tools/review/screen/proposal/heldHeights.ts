// An edit removes the texts about the earlier values. Without them, the sliders below would move up, and so would the
// whole page if it is scrolled to its end. So the panel and its changes keep their heights while the user works there.

import { type RefObject, useEffect } from 'react'
import { isDrag, useAppState } from '../../../../app/state/state.ts'

const partsOf = (panel: HTMLElement): HTMLElement[] => [
  panel,
  ...panel.querySelectorAll<HTMLElement>('.proposal-change'),
]

export function holdHeights(panel: HTMLElement | null): void {
  const parts = panel ? partsOf(panel) : []
  const heights = parts.map((part) => part.getBoundingClientRect().height)
  parts.forEach((part, n) => part.style.setProperty('min-height', `${heights[n]}px`))
}

export function releaseHeights(panel: HTMLElement | null): void {
  for (const part of panel ? partsOf(panel) : []) part.style.removeProperty('min-height')
}

/** The picture is below the panel, and must not move during a drag. So the panel neither grows nor shrinks until its end. */
export function useHeightHeldInDrag(panel: RefObject<HTMLElement | null>): void {
  useEffect(
    () =>
      // The store reports the first move before React has rendered it.
      useAppState.subscribe(({ gesture }, before) => {
        const { current } = panel
        if (!current || isDrag(gesture) === isDrag(before.gesture)) return
        const height = isDrag(gesture) ? `${current.getBoundingClientRect().height}px` : ''
        Object.assign(current.style, { height, overflow: height && 'clip' })
      }),
    [panel],
  )
}
