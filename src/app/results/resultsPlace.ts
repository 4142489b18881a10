// Where the table of results is. A phone has that of the user's own scenario directly below the headline. Otherwise it is a
// tab of the side column.

import { sourcePresetOf } from '../../base/scenario/findPreset.ts'
import { useScreenSize } from '../frame/screenSize.ts'
import { chooseFirstTab, usePanels } from '../state/panels.ts'
import { useAppState } from '../state/state.ts'
import { useShowsSafeRange } from '../state/sweepTab.ts'

export function useResultsBelowHeadline(): boolean {
  const isOwn = useAppState(({ draft }) => sourcePresetOf(draft.scenario) === undefined)
  const isSweep = useShowsSafeRange()
  return useScreenSize() === 'narrow' && isOwn && !isSweep
}

/** Returns whether the page shows the table. */
export function useShowsResults(): boolean {
  const firstTab = useAppState(({ draft }) => chooseFirstTab(draft.scenario))
  const isInColumn = usePanels(
    ({ tab = firstTab, isSideFolded, hasSettings }) => tab === 'results' && !isSideFolded && !hasSettings,
  )
  return useResultsBelowHeadline() || isInColumn
}
