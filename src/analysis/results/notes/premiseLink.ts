// Leads from a scenario that its lab cannot test to the lab that shows why.

import { isLoaded, labOf, partOf } from '../../../base/scenario/labs.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import type { LabModel } from '../labModel.ts'

/** The link for the unmet premise of a scenario with 1 variant, or none. The page has it once that lab is loaded. */
export function premiseLinksOf(model: LabModel, from: Scenario): { label: string; scenario: Scenario }[] {
  const lab = model.unmetPremise?.(from, 0)?.lab
  const scenario = lab && isLoaded(lab, 'lab') && isLoaded(lab, 'convert') && partOf(lab, 'convert')?.(from)
  return scenario ? [{ label: `Show this in ${labOf(scenario).title}`, scenario }] : []
}
