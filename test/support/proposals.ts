// Builds comparisons as the Compare panel does.

import { inputNamed } from '../../src/base/scenario/inputs/inputs.ts'
import { PROPOSAL, TODAY } from '../../src/base/scenario/proposalNames.ts'
import type { Scenario } from '../../src/base/scenario/scenario.ts'

export const FETCH_TIMEOUT = 'controller.quorum.fetch.timeout.ms'

/** A link of release 1.7.0. It draws the elections, although its two fetch timeouts differ only in the time without a leader. */
export const CUT_OFF_CONTROLLERS =
  'c1.z.rZhNCsIwFISvUly_Qn8EIXfwCC4C6rKLRgVv78yLUaIxNSWbQvPSEEjmezONcfTylwFH-3vztqxoZPMJngAtDvy8CPraEUgi3Hk8jd4Q34NjPG3sFQDP4WkqAdNUgqTpA0b5yfXTXh1Q7SpExSHijX_7BZGEhEs-X5E1n0nmr38fegq-imFWMSlVBQtZHdNVDKuviKqHfNjNyqtUjUup9zsbsmdQt7BBaklJcju3qkcsHXzTbJGTsflOaPk7TFez641qiKdOdH2RMECFWtqkc29Uy9ILz7nd4gHd8zaZXk_aGbV1zozNbWDsWNi5AW0e.f8f0f5f1'

/** Returns the scenario's first variant as "Today", and a copy with these values as "Proposal". */
export function withProposal(scenario: Scenario, values: { [id: string]: string | number }): Scenario {
  const variants = [TODAY, PROPOSAL].map((name) => ({ ...scenario.variants[0], name }))
  return withValues({ ...scenario, variants }, 1, values)
}

export function withValues(scenario: Scenario, variant: number, values: { [id: string]: string | number }): Scenario {
  return Object.entries(values).reduce(
    (changed, [id, value]) => inputNamed(changed, id).set(changed, [variant], value),
    scenario,
  )
}
