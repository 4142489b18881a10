import { type RefObject, useLayoutEffect } from 'react'
import { isDrag, useAppState } from '../state/state.ts'

/**
 * Keeps an element at least as high as it was before each edit, so that a shorter text does not move the picture. It has
 * the attribute `data-kept` then. A longer text makes it grow, except during a drag, when nothing may move under the
 * pointer. Another scenario or another width of the window ends all that.
 */
export function useKeptHeight(box: RefObject<HTMLElement | null>): void {
  useLayoutEffect(() => {
    const element = box.current
    if (!element) return undefined
    let windowWidth = 0
    // The store calls this before React renders the new run.
    const stop = useAppState.subscribe((now, before) => {
      const isDragging = isDrag(now.gesture)
      if (isDragging !== isDrag(before.gesture)) element.style.height = isDragging ? heightOf(element) : ''
      if (now.view.fitted.kept === before.view.fitted.kept) return
      if (!now.view.fitted.kept) return releaseHeight(element)
      // Measuring in each frame of a drag would force a layout.
      if (isDragging && element.hasAttribute('data-kept')) return
      windowWidth = innerWidth
      element.style.minHeight = heightOf(element)
      element.toggleAttribute('data-kept', true)
    })
    const onResize = (): void => (innerWidth === windowWidth ? undefined : releaseHeight(element))
    addEventListener('resize', onResize)
    return () => {
      stop()
      removeEventListener('resize', onResize)
    }
  }, [box])
}

const heightOf = (element: HTMLElement): string => `${element.getBoundingClientRect().height}px`

export function releaseHeight(element: HTMLElement | null): void {
  element?.style.removeProperty('min-height')
  element?.removeAttribute('data-kept')
}
