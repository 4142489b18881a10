// Says how a sentence refers to a variant.

import type { Scenario } from '../../../base/scenario/scenario.ts'
import type { Compared } from '../result.ts'
import { nameCompared } from './comparedNames.ts'

/** Returns words such as `with Kafka 2.6`, `today` or `in “Prod, EU”`, for one of the compared variants. */
export function phraseOf(scenario: Scenario, variant: number, compared: Compared): string {
  return nameCompared(scenario, compared).variants.find(({ index }) => index === variant)?.phrase ?? ''
}
