// A system to break shows only what has happened while it is in Cluster, so that a class can predict what comes.

import { shownUntilOf } from '../../../analysis/results/picture/shownUntil.ts'
import { memoize } from '../../../base/core/memoize.ts'
import { isLive } from '../../../base/scenario/findPreset.ts'
import type { AppState, StoredRun } from '../state.ts'

export const isLiveRun = memoize(({ scenario }: StoredRun): boolean => isLive(scenario))

export const hidesFuture = ({ run, view }: Pick<AppState, 'run' | 'view'>): boolean =>
  run !== undefined && view.chosen.tab === 'cluster' && isLiveRun(run)

/** Whether Why and the state machine follow the playhead instead of an event. They still do where playback has paused. */
export const followsPlayhead = (state: AppState): boolean =>
  state.playing ||
  hidesFuture(state) ||
  (state.playedTo > 0 && state.view.chosen.playhead === Math.floor(state.playedTo))

/** The time in ms up to which the pictures show a variant. Infinity if that is its whole run. */
export const shownUntilIn = ({ run, view }: Pick<AppState, 'run' | 'view'>, variant: number): number =>
  run ? shownUntilOf(run, view.fitted.shownUntil, variant) : Infinity

/** Returns the time in ms after which the pictures and Why are pale, because playback has not come that far. Infinity if nothing is pale. */
export function paleAfterIn(state: AppState): number {
  if (!followsPlayhead(state) || hidesFuture(state)) return Infinity
  return state.view.chosen.playhead ?? Infinity
}
