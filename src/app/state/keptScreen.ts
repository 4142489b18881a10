// Saves the screen that a reload returns to: the gallery, the check, a lesson or a presentation, and the scenario behind it.
//
// The address alone is not always enough. For example, it is `#examples` in the gallery, and so lacks the scenario that
// the user was editing before.

import { type Decoded, decodeDraft, encode } from '../../base/scenario/link/link.ts'
import { parseDraft } from '../../base/scenario/parse/parse.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { type OpenPanels, usePanels } from './panels.ts'
import { keepOverReload, keptValue } from './reload.ts'
import { type AppState, appState, isReview } from './state.ts'
import { fitsLink, scenarioWithView } from './view/storedView.ts'
import { currentWayBack, type WayBack } from './wayBack.ts'

const STORAGE_KEY = 'screen'

type KeptScreen = {
  readonly panels: Pick<OpenPanels, 'dialog' | 'learn' | 'isPresenting'>
  /** The link of the scenario, or the scenario if it is too long for one. Undefined if the address has it. */
  readonly scenario: string | Scenario | undefined
  /**
   * The checksum of the results that came with the scenario's link or file. The page compares its own results with it.
   */
  readonly check: string | undefined
  /** The address of the document, such as a KIP, whose claims are shown beside the scenario. */
  readonly document: string | undefined
  /** The link back to the screen from which the scenario was opened. */
  readonly wayBack?: WayBack | undefined
}

/**
 * Starts to save the screen for a reload, and returns a function that stops that. `isInAddress` says whether the address
 * has the current scenario and view.
 */
export function keepScreen(isInAddress: () => boolean): () => void {
  // The steps of a presentation change the values and the view. So the state from before it is saved.
  let stateBeforePresenting = appState()
  const stopWatchingPanels = usePanels.subscribe((panels, previousPanels) => {
    if (panels.isPresenting && !previousPanels.isPresenting) stateBeforePresenting = appState()
  })

  const draftAtStart = appState().draft
  const scenarioFromLastReload = readKeptScreen()?.scenario
  function chooseScenarioToKeep(state: AppState): string | Scenario {
    // The page can be reloaded twice in a row, before the first run has ended. A link that is made without a run would
    // lack the picture's timers and range, so what the last reload has restored is saved again. A review has no run to
    // wait for.
    const awaitsFirstRun = !state.run && !isReview(state) && state.draft === draftAtStart
    if (awaitsFirstRun && scenarioFromLastReload !== undefined) return scenarioFromLastReload
    return linkIfItFits(scenarioWithView(state))
  }

  const stopKeeping = keepOverReload(STORAGE_KEY, (): KeptScreen => {
    const { dialog, learn, isPresenting = false, tab, claim } = usePanels.getState()
    const state = isPresenting ? stateBeforePresenting : appState()
    // `draft` holds the scenario that is being edited. The checksum in `received` and the document in `claim` each
    // belong to one scenario object, so they are not saved after an edit.
    const { draft, received } = state
    const isAddressEnough = isInAddress() && !isPresenting
    const showsClaims = tab === 'claims' && claim?.scenario === draft.scenario
    return {
      // The address says whether a scenario is presented.
      panels: { dialog, learn, isPresenting: isPresenting && learn !== undefined },
      scenario: isAddressEnough ? undefined : chooseScenarioToKeep(state),
      check: received?.scenario === draft.scenario ? received.check : undefined,
      document: showsClaims ? claim.address : undefined,
      wayBack: currentWayBack(),
    }
  })

  return () => {
    stopWatchingPanels()
    stopKeeping()
  }
}

/** Returns the screen that was saved before the reload, if there is one. */
export const readKeptScreen = (): KeptScreen | undefined => keptValue(STORAGE_KEY)

/** Returns the link of a scenario, or the scenario itself if the link would be too long. */
export function linkIfItFits(scenario: Scenario): string | Scenario {
  const link = encode(scenario)
  return fitsLink(link) ? link : scenario
}

/** Reads what `linkIfItFits` has returned. It throws `NotLoadedError` until the scenario's lab is loaded. */
export function readKeptScenario(kept: string | Scenario): Decoded {
  if (typeof kept === 'string') return decodeDraft(kept)
  const parsed = parseDraft(kept)
  return 'problems' in parsed ? { problem: 'The scenario from before the reload could not be read.' } : parsed
}
