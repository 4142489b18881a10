import { useSyncExternalStore } from 'react'
import { appState, useAppState } from '../../state/state.ts'
import { cursorTime } from '../../state/view/view.ts'

/** While playing, words and bars follow this often; the picture itself follows each frame. */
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

/** The instant of the one cursor, for words that follow it. */
export const useCursor = (): number => useSyncExternalStore(subscribe, now)
