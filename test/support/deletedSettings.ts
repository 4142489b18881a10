// Helps tests to follow a change that tells the user to delete a setting.

import { inputOf } from '../../src/base/scenario/inputs/inputs.ts'
import type { Scenario } from '../../src/base/scenario/scenario.ts'

export const deletedKeysIn = (lines: readonly string[]): string[] =>
  lines.map((line) => /^# Delete the setting (\S+),/.exec(line)?.[1]).filter((key) => key !== undefined)

/** Returns the system with its default written out for each setting that only `tested` stores. */
export function withDefaultsWritten(system: Scenario, tested: Scenario): Scenario {
  const [variant] = system.variants
  const cluster = { ...variant.config.cluster }
  for (const key of Object.keys(tested.variants[0].config.cluster ?? {}))
    cluster[key] ??= inputOf(system, key)?.get(system, 0)
  return { ...system, variants: [{ ...variant, config: { ...variant.config, cluster } }] }
}
