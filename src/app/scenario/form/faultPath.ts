// Binds a fault's optional numbers to form fields.

import { updateFault } from '../../../scenario/edit/edit.ts'
import type { Scenario } from '../../../scenario/scenario.ts'

export type OptionalFaultField = 'slower' | 'nth' | 'address' | 'partition' | 'toldAfter'

/** The scenario path of a fault's optional number, and the edit that sets it. */
export const faultFieldBinding = (index: number, name: OptionalFaultField) => ({
  path: `world.faults.${index}.${name}`,
  change: (value: number | undefined) => (scenario: Scenario) => updateFault(scenario, index, { [name]: value }),
})
