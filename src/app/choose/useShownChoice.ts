import { useMemo } from 'react'
import { choiceWithKey, type TimeoutChoice } from '../../analysis/choose/choices.ts'
import { clientOfChoice, isListedSystem } from '../../analysis/choose/listedSystem.ts'
import type { SidesKey } from '../../analysis/sweep/sides/tradeOff.ts'
import type { Client } from '../../base/kafka/clients.ts'
import { loadAll } from '../../base/scenario/labs.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { OnDemand, useOnDemand } from '../controls/useOnDemand.ts'
import { useAppState } from '../state/state.ts'

/** The timeout whose range is on the screen. */
export type ShownChoice = {
  readonly scenario: Scenario
  readonly sides: SidesKey
  readonly choice: TimeoutChoice
  readonly variant: number
  readonly client: Client
  /** Whether the scenario is the list's system, and not the user's own. */
  readonly isListed: boolean
}

export const choicesOfLabs = new OnDemand(async () => ({ loaded: await loadAll('choices') }))

/** Undefined while no range of a timeout is shown, and until the list is loaded. */
export function useShownChoice(): ShownChoice | undefined {
  const hasList = useOnDemand(choicesOfLabs) !== undefined
  const scenario = useAppState((state) => state.draft.scenario)
  const sides = useAppState((state) => state.shownSides?.bothSides)
  return useMemo(() => (hasList && sides ? shownChoiceOf(scenario, sides) : undefined), [hasList, scenario, sides])
}

function shownChoiceOf(scenario: Scenario, sides: SidesKey): ShownChoice | undefined {
  const choice = choiceWithKey(sides.timeout, scenario)
  if (!choice) return undefined
  const { variant = 0 } = sides
  const client = clientOfChoice(choice, scenario, variant)
  return { scenario, sides, choice, variant, client, isListed: isListedSystem(scenario, choice) }
}
