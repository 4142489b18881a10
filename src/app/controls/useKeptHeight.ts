import { type RefObject, useLayoutEffect } from 'react'
import { useAnalysis } from '../state/analysis.ts'
import { isDrag, useAppState } from '../state/state.ts'

/**
 * Keeps the height of an element during a drag, when nothing may move under the pointer. After an edit, it stays at least
 * as high until the tests of the result are complete, because a note that the edit has removed can then come back.
 */
export function useKeptHeight(box: RefObject<HTMLElement | null>): void {
  useLayoutEffect(() => {
    const element = box.current
    if (!element) return undefined
    // The store calls this before React renders the new run.
    const stopEdits = useAppState.subscribe((now, before) => {
      const isDragging = isDrag(now.gesture)
      if (isDragging !== isDrag(before.gesture)) element.style.height = isDragging ? heightOf(element) : ''
      if (!now.view.fitted.openedRun) releaseHeight(element)
      // Measuring in each frame of a drag would force a layout.
      else if (now.edits !== before.edits && !element.style.minHeight) element.style.minHeight = heightOf(element)
    })
    const stopTests = useAnalysis.subscribe((now, before) => {
      if (before.isTesting && !now.isTesting) releaseHeight(element)
    })
    return () => {
      stopEdits()
      stopTests()
    }
  }, [box])
}

const heightOf = (element: HTMLElement): string => `${element.getBoundingClientRect().height}px`

export function releaseHeight(element: HTMLElement | null): void {
  element?.style.removeProperty('min-height')
}
