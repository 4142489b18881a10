// How much of the future the page shows. Playback draws it pale. A presentation hides it, so that a class can predict
// what comes, and so does a system to break while it is in Cluster.

import { shownUntilOf } from '../../../analysis/results/picture/shownUntil.ts'
import { memoize } from '../../../base/core/memoize.ts'
import { isLive } from '../../../base/scenario/findPreset.ts'
import type { AppState, StoredRun } from '../state.ts'

export const isLiveRun = memoize(({ scenario }: StoredRun): boolean => isLive(scenario))

export const hidesFuture = ({ run, view }: Pick<AppState, 'run' | 'view'>): boolean =>
  run !== undefined && view.chosen.tab === 'cluster' && isLiveRun(run)

/** Whether the state machine follows the playhead instead of an event. It still does where playback has paused. */
export function followsPlayhead(state: AppState): boolean {
  const { chosen, fitted } = state.view
  const isLeftByPlayback = fitted.isSelectionAutomatic && chosen.playhead !== undefined
  return state.playing || hidesFuture(state) || isLeftByPlayback
}

/** The time in ms up to which the pictures show a variant. Infinity if that is its whole run. */
export const shownUntilIn = ({ run, view }: Pick<AppState, 'run' | 'view'>, variant: number): number =>
  run ? shownUntilOf(run, view.fitted.shownUntil, variant) : Infinity

/** Returns the time in ms after which the pictures and Why are pale, because playback has not come that far. Infinity if nothing is pale. */
export function paleAfterIn({ run, view }: Pick<AppState, 'run' | 'view'>): number {
  if (!run || !view.fitted.palesFuture || hidesFuture({ run, view })) return Infinity
  const { playhead = Infinity } = view.chosen
  return playhead < run.until ? playhead : Infinity
}
