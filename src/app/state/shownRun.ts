// Whether the run in the app state is on the screen.

import { sourcePresetOf } from '../../base/scenario/findPreset.ts'
import type { AppState } from './state.ts'

/** Until the run of a scenario that was just opened arrives, the state has that of another one, which is hidden. */
export const hasStaleRun = ({ run, draft, openings }: AppState): boolean =>
  run !== undefined &&
  (run.scenario.lab !== draft.scenario.lab ||
    (run.openings !== openings && sourcePresetOf(run.scenario) !== sourcePresetOf(draft.scenario)))

export const showsRun = (state: AppState): boolean => state.run !== undefined && !hasStaleRun(state)
