// Converts a scenario to the lab that its result refers to. The page loads this only when there is a referral.

import type { Scenario } from '../scenario/scenario.ts'
import { toFailover } from './failover/convert.ts'

const conversions: { readonly [lab: string]: ((from: Scenario) => Scenario | undefined) | undefined } = {
  failover: toFailover,
}

/** Undefined if the lab cannot express the scenario. */
export const convertedTo = (lab: string, scenario: Scenario): Scenario | undefined => conversions[lab]?.(scenario)
