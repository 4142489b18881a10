import type { SidesKey } from '../../analysis/sweep/sides/tradeOff.ts'
import { withChange } from '../../base/scenario/edit/edit.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { appState } from '../state/state.ts'

/** An edit of the 2 sides that are shown. Undefined removes a value. */
export const changedSides =
  (change: { readonly [key in keyof SidesKey]?: SidesKey[key] | undefined }) =>
  (scenario: Scenario): Scenario => {
    const { shownSides } = appState()
    return shownSides ? { ...scenario, ...shownSides, bothSides: withChange(shownSides.bothSides, change) } : scenario
  }
