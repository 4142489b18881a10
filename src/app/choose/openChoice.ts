import { choiceWithKey, type TimeoutChoice } from '../../analysis/choose/choices.ts'
import { clientOfChoice, scenarioOfChoice } from '../../analysis/choose/listedSystem.ts'
import { withBothSides } from '../../analysis/sweep/sides/sides.ts'
import type { SidesKey } from '../../analysis/sweep/sides/tradeOff.ts'
import type { Client } from '../../base/kafka/clients.ts'
import { loadAll, loadPart } from '../../base/scenario/labs.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { navigateToScenario, withLab } from '../state/addressBar.ts'
import { reportLoadError } from '../state/loadError.ts'
import { appState } from '../state/state.ts'
import type { WayBack } from '../state/wayBack.ts'

type Options = {
  readonly client?: Client | undefined
  /** They replace the user's last numbers, or else those of the example. */
  readonly numbers?: Pick<SidesKey, 'limit' | 'delay'> | undefined
  readonly wayBack?: WayBack | undefined
}

/** Returns the numbers that the user has last entered for a timeout. The steps of Undo still have them. */
function findLastNumbers({ key }: TimeoutChoice): Options['numbers'] {
  const { past, draft } = appState()
  const choices = [...past.map((step) => step.draft), draft].map(({ scenario }) => scenario.bothSides)
  const { limit, delay } = choices.findLast((sides) => sides?.timeout === key) ?? {}
  return { ...(limit !== undefined && { limit }), ...(delay !== undefined && { delay }) }
}

/** Opens a timeout in the system that the list has for it. Both Back and undo return to the current scenario. */
export function openChoice(choice: TimeoutChoice, { client, numbers, wayBack }: Options = {}): Promise<void> {
  return withLab(choice.lab, async () => {
    const tradeOffs = await loadPart(choice.lab, 'tradeOffs').catch(reportLoadError)
    if (!tradeOffs) return
    const scenario = withBothSides(scenarioOfChoice(choice, client), {
      ...(numbers ?? findLastNumbers(choice)),
      timeout: choice.key,
    })
    await navigateToScenario(scenario, { wayBack })
  })
}

/**
 * Opens a timeout of an illustration in the list's system, with the same client. An illustration is simplified, so a range
 * in it would mislead. With only one broker, for example, no request timeout helps against a frozen one.
 */
export async function openInListedSystem(illustration: Scenario, timeout: string, wayBack?: WayBack): Promise<void> {
  const isLoaded = await loadAll('choices').catch(reportLoadError)
  const choice = isLoaded ? choiceWithKey(timeout, illustration) : undefined
  if (choice) await openChoice(choice, { client: clientOfChoice(choice, illustration), wayBack })
}
