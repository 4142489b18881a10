import { useSyncExternalStore } from 'react'
import { appState, useAppState } from '../../state/state.ts'
import { cursorTime } from '../../state/view/view.ts'

/** The update interval of the panels during playback. The timeline itself updates every frame. */
const THROTTLE_MS = 100

const now = (): number => cursorTime(appState())

function subscribe(changed: () => void): () => void {
  let later: ReturnType<typeof setTimeout> | undefined
  const stop = useAppState.subscribe((state, before) => {
    if (!state.playing && !before.playing) return changed()
    later ??= setTimeout(() => {
      later = undefined
      changed()
    }, THROTTLE_MS)
  })
  return () => {
    clearTimeout(later)
    stop()
  }
}

/** The cursor time, throttled during playback. */
export const useCursor = (): number => useSyncExternalStore(subscribe, now)
