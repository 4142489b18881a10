// Many figures of the quorum come from recordings of Kafka's Raft classes. Those have no controller, and so an idle log.

import { IDLE_INTERVAL_KEY } from '../../../src/base/kafka/fetchBound.ts'
import { presetScenario } from '../run.ts'

export const IDLE_LOG = { [IDLE_INTERVAL_KEY]: 0 }

/** Turns off the periodic record in each variant of a quorum. A scenario of another lab stays as it is. */
export function withIdleLog(scenario) {
  if (scenario.lab !== 'quorum') return scenario
  const variants = scenario.variants.map((variant) => ({
    ...variant,
    config: { controller: { ...variant.config.controller, ...IDLE_LOG } },
  }))
  return { ...scenario, variants }
}

export const idlePreset = (...preset) => withIdleLog(presetScenario(...preset))
