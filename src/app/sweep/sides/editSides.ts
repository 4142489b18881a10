// Edits of the timeout that is being chosen: of its question, and of its value in the variant that is shown.

import type { SidesKey } from '../../../analysis/sweep/sides/tradeOff.ts'
import { withChange } from '../../../base/scenario/edit/edit.ts'
import type { Input } from '../../../base/scenario/inputs/input.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import type { Gesture } from '../../../drawing/timeline/editGesture.ts'
import { appState } from '../../state/state.ts'
import { applyNamedInput } from '../../state/typing.ts'

/** An edit of the 2 sides that are shown. Undefined removes a value. */
export const changedSides =
  (change: { readonly [key in keyof SidesKey]?: SidesKey[key] | undefined }) =>
  (scenario: Scenario): Scenario => {
    const { shownSides } = appState()
    return shownSides ? { ...scenario, ...shownSides, bothSides: withChange(shownSides.bothSides, change) } : scenario
  }

export function setShownTimeout(input: Input, valueMs: number, gesture?: Gesture): void {
  applyNamedInput(input, [appState().shownSides?.bothSides.variant ?? 0], String(valueMs), gesture)
}
