// Changes the view in the app state.

import { type AppState, setAppState } from '../state.ts'
import { changedView, type ViewChange, type ViewState } from './viewState.ts'

/** A change of the view, which can also start or pause playback. */
export type ViewAction = ViewChange & Partial<Pick<AppState, 'playing' | 'playedTo'>>

export function withViewChanged<State extends AppState>(state: State, action: ViewAction): State {
  const { playing = state.playing, playedTo = state.playedTo } = action
  return { ...state, playing, playedTo, view: changedView(state.view, action) }
}

export function changeView(action: ViewAction | ((state: AppState) => ViewAction)): void {
  setAppState((state) => withViewChanged(state, typeof action === 'function' ? action(state) : action))
}

/** Puts back a view that was saved earlier, and pauses playback. */
export function restoreView(view: ViewState): void {
  setAppState({ view, playing: false })
}
