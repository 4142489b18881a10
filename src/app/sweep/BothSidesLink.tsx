import { hasTwoSides, withBothSides } from '../../analysis/sweep/sides/sides.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { useLabPart } from '../controls/useLabPart.ts'

/** `timeout` is the id of an input. `onOpen` gets the scenario that shows its chart. */
type Props = { readonly scenario: Scenario; readonly timeout: string; readonly onOpen: (chart: Scenario) => void }

/** Leads to both sides of a timeout. Any other input has no link. */
export function BothSidesLink({ scenario, timeout, onOpen }: Props) {
  useLabPart(scenario.lab, 'tradeOffs')
  if (!hasTwoSides(scenario, timeout)) return null
  return (
    <button type="button" className="link both-sides" onClick={() => onOpen(withBothSides(scenario, { timeout }))}>
      See both sides
    </button>
  )
}
