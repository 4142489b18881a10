// The screen that a reload returns to: the gallery, the check, a lesson or a presentation, and the scenario behind it.

import { type Decoded, decodeDraft, encode } from '../../base/scenario/link/link.ts'
import { parseDraft } from '../../base/scenario/parse/parse.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { type OpenPanels, usePanels } from './panels.ts'
import { keepOverReload, keptValue } from './reload.ts'
import { appState, isReview } from './state.ts'
import { fitsLink, scenarioWithView } from './view/storedView.ts'
import { currentWayBack, type WayBack } from './wayBack.ts'

const NAME = 'screen'

type KeptScreen = {
  readonly panels: Pick<OpenPanels, 'dialog' | 'learn' | 'isPresenting'>
  /** The link of the scenario, or the scenario if it is too long for one. Undefined if the address has it. */
  readonly scenario: string | Scenario | undefined
  /** The result check that came with the scenario. */
  readonly check: string | undefined
  /** The address of the document whose claims are beside the scenario. */
  readonly document: string | undefined
  readonly wayBack?: WayBack | undefined
}

export const keptScreen = (): KeptScreen | undefined => keptValue(NAME)

/** Throws `NotLoadedError` until the scenario's lab is loaded. */
export function readKeptScenario(kept: string | Scenario): Decoded {
  if (typeof kept === 'string') return decodeDraft(kept)
  const parsed = parseDraft(kept)
  return 'problems' in parsed ? { problem: 'The scenario from before the reload could not be read.' } : parsed
}

/** `isInAddress` says whether the address has the current scenario and view. Returns a cleanup function. */
export function keepScreen(isInAddress: () => boolean): () => void {
  // The steps of a presentation change the values and the view. So the state from before it is saved.
  let beforePresenting = appState()
  // Without a run, a link lacks its question and its range. So the restored link is reused until a run ends.
  const restored = { draft: appState().draft, scenario: keptScreen()?.scenario }
  const unsubscribe = usePanels.subscribe((now, before) => {
    if (now.isPresenting && !before.isPresenting) beforePresenting = appState()
  })
  const stop = keepOverReload(NAME, (): KeptScreen => {
    const { dialog, learn, isPresenting = false, tab, claim } = usePanels.getState()
    const state = isPresenting ? beforePresenting : appState()
    const { draft, received } = state
    const reusable = !state.run && !isReview(state) && draft === restored.draft ? restored.scenario : undefined
    return {
      panels: { dialog, learn, isPresenting },
      scenario: isInAddress() && !isPresenting ? undefined : (reusable ?? linkIfItFits(scenarioWithView(state))),
      check: received?.scenario === draft.scenario ? received.check : undefined,
      document: tab === 'claims' && claim?.scenario === draft.scenario ? claim.address : undefined,
      wayBack: currentWayBack(),
    }
  })
  return () => {
    unsubscribe()
    stop()
  }
}

export function linkIfItFits(scenario: Scenario): string | Scenario {
  const link = encode(scenario)
  return fitsLink(link) ? link : scenario
}
