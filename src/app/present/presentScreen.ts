// Loads the screen that presents a scenario. The lab stays visible while it loads, or if loading fails.

import { useEffect, useState } from 'react'
import { OnDemand } from '../controls/useOnDemand.ts'
import { reportLoadError } from '../state/loadError.ts'
import { loadWithLabs } from '../state/loadPage.ts'
import { cancelSlides } from '../state/presentation.ts'
import { showsSlides } from '../state/presentedState.ts'
import { useRoute } from '../state/shownRoute.ts'
import { cannotRun, endsRun, useAppState } from '../state/state.ts'

/** Any slide can be exported with the messages or the cards of its lab. */
export const presentScreen = new OnDemand(() => loadWithLabs('clusterOf').then(() => import('./Present.tsx')))

/** The screen, while the scenario is presented. The slides are made from its run, so they wait for that. */
export function usePresentScreen(): typeof presentScreen.loaded {
  const isWanted = useRoute().screen === 'slides'
  const hasRun = useAppState((state) => showsSlides(state) || state.run?.openings === state.openings)
  const isHopeless = useAppState((state) => !hasRun && (cannotRun(state) || endsRun(state.notice)))
  const [screen, setScreen] = useState(presentScreen.loaded)
  useEffect(() => {
    if (isWanted && isHopeless) cancelSlides()
    else if (isWanted) presentScreen.load().then(setScreen, stayInLab)
  }, [isWanted, isHopeless])
  return isWanted && hasRun ? screen : undefined
}

function stayInLab(error: unknown): void {
  cancelSlides()
  reportLoadError(error)
}
