import { useEffect, useState, useSyncExternalStore } from 'react'
import { flushSync } from 'react-dom'
import { setAppState } from '../state/state.ts'

export type ScreenSize = 'wide' | 'middle' | 'narrow'

/**
 * The minimum width for three columns. Below it, the scenario and Why panels share a column. Below MIDDLE, everything
 * stacks.
 */
const WIDE = '(min-width: 75em)'
const MIDDLE = '(min-width: 51.25em)'
/** At this height the header and headline leave no room for lanes, so everything stacks and scrolls at any width. */
const LOW = '(max-height: 35em)'
/** The header has room for a tab for each lab beside the undo buttons. */
const ALL_TABS = '(min-width: 58em)'
const PRINT = 'print'

const matches = (query: string): boolean => window.matchMedia?.(query).matches ?? query === WIDE

let lastScreenSize: ScreenSize = 'wide'

/** The size class of the window. It is frozen during printing, so that the layout does not change. */
function size(): ScreenSize {
  if (!matches(PRINT)) lastScreenSize = sizeNow()
  return lastScreenSize
}

function sizeNow(): ScreenSize {
  if (matches(LOW)) return 'narrow'
  return matches(WIDE) ? 'wide' : matches(MIDDLE) ? 'middle' : 'narrow'
}

function subscribe(changed: () => void): () => void {
  const lists = [WIDE, MIDDLE, LOW, ALL_TABS, PRINT].map((query) => window.matchMedia?.(query))
  for (const list of lists) list?.addEventListener('change', changed)
  return () => {
    for (const list of lists) list?.removeEventListener('change', changed)
  }
}

/** The size class of the window, updated on resize. */
export const useScreenSize = (): ScreenSize => useSyncExternalStore(subscribe, size)

/** Whether the header has room for the labs' tabs, updated on resize. */
export const useHasLabTabs = (): boolean =>
  useSyncExternalStore(subscribe, () => size() === 'wide' || (size() === 'middle' && matches(ALL_TABS)))

/** Whether the page is being printed. The component renders again before the browser lays out the pages. */
export function usePrinting(): boolean {
  const [printing, setPrinting] = useState(false)
  useEffect(() => {
    const listeners = new AbortController()
    for (const type of ['beforeprint', 'afterprint'])
      addEventListener(type, () => flushSync(() => setPrinting(type === 'beforeprint')), { signal: listeners.signal })
    return () => listeners.abort()
  }, [])
  return printing
}

/** The page above the lanes takes about this many pixels. */
const ABOVE_LANES = 276

/** Puts the room for the lanes into the state, in pixels at the usual font size. */
export function measureRoom(height = innerHeight - ABOVE_LANES): void {
  if (!matches(PRINT)) setAppState({ room: size() === 'narrow' ? 0 : Math.max(height, 1) })
}

/** The room follows only the size class, so that lanes do not come and go. */
export function followRoom(): void {
  measureRoom()
  subscribe(() => measureRoom())
}
