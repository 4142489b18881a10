// Loads the screen that presents a scenario. The lab stays visible while it loads, or if loading fails.

import { useEffect, useState } from 'react'
import { OnDemand } from '../controls/useOnDemand.ts'
import { reportLoadError } from '../state/loadError.ts'
import { loadWithLabs } from '../state/loadPage.ts'
import { usePanels } from '../state/panels.ts'

/** Any slide can be exported with the messages or the cards of its lab. */
export const presentScreen = new OnDemand(() => loadWithLabs('clusterOf').then(() => import('./Present.tsx')))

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
