// The timer whose help is in the column beside the picture. It belongs to one opening of a scenario, and lasts over its edits.

import { NO_DRAWER, type SelectedTimer, usePanels } from '../panels.ts'
import { appState, useAppState } from '../state.ts'

export function selectTimer(id: string, variant: number): void {
  usePanels.setState(({ tab, timer }) => ({
    tab: 'timer',
    timer: { id, variant, opening: appState().view.fitted.opening, replaces: tab === 'timer' ? timer?.replaces : tab },
    isSideFolded: false,
    ...NO_DRAWER,
  }))
}

export const closeTimer = (): void => usePanels.setState(({ timer }) => ({ tab: timer?.replaces }))

export function useSelectedTimer(): SelectedTimer | undefined {
  const timer = usePanels(({ tab, timer }) => (tab === 'timer' ? timer : undefined))
  const isShown = useAppState(
    ({ view, draft }) => timer?.opening === view.fitted.opening && timer.variant < draft.scenario.variants.length,
  )
  return isShown ? timer : undefined
}
