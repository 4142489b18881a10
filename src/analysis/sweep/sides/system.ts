// Names the system in which a range was found, because the range holds only there.

import { releaseName } from '../../../base/kafka/releases.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import type { Sides } from './tradeOff.ts'

/** Returns one sentence about `system`, which has one variant. */
export function describeTestedSystem(system: Scenario, _: Sides): string {
  return `Tested with ${releaseName(system.variants[0].kafka)}.`
}
