import type { RefObject } from 'react'
import { useLayoutEffect } from 'react'
import { useAppState } from '../state/state.ts'

/**
 * Gives an element the height that it had before the first edit, so that its text does not move the picture. It has the
 * attribute `data-kept` then. Another scenario or another width of the window ends that.
 */
export function useKeptHeight(box: RefObject<HTMLElement | null>): void {
  useLayoutEffect(() => {
    const element = box.current
    if (!element) return undefined
    let width = 0
    // The store calls this before React renders the new run.
    const stop = useAppState.subscribe((now, before) => {
      if (now.view.fitted.kept === before.view.fitted.kept) return
      if (!now.view.fitted.kept) return releaseHeight(element)
      if (element.hasAttribute('data-kept')) return
      width = innerWidth
      element.style.height = `${element.getBoundingClientRect().height}px`
      element.toggleAttribute('data-kept', true)
    })
    const onResize = (): void => (innerWidth === width ? undefined : releaseHeight(element))
    addEventListener('resize', onResize)
    return () => {
      stop()
      removeEventListener('resize', onResize)
    }
  }, [box])
}

export function releaseHeight(element: HTMLElement | null): void {
  element?.style.removeProperty('height')
  element?.removeAttribute('data-kept')
}
