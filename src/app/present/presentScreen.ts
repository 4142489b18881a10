// Loads the screen that presents a scenario. The lab stays visible while it loads, or if loading fails.

import { useEffect, useState } from 'react'
import { OnDemand } from '../controls/useOnDemand.ts'
import { reportLoadError } from '../state/loadError.ts'
import { usePanels } from '../state/panels.ts'

export const presentScreen = new OnDemand(() => import('./Present.tsx'))

/** The screen, while the scenario is presented. */
export function usePresentScreen(): typeof presentScreen.loaded {
  const isWanted = usePanels(({ isPresenting, learn }) => isPresenting && learn === undefined)
  const [screen, setScreen] = useState(presentScreen.loaded)
  useEffect(() => {
    if (isWanted) presentScreen.load().then(setScreen, stayInLab)
  }, [isWanted])
  return isWanted ? screen : undefined
}

function stayInLab(error: unknown): void {
  usePanels.setState({ isPresenting: false })
  if (document.fullscreenElement) void document.exitFullscreen()
  reportLoadError(error)
}
