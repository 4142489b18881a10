// An example can compare two kinds of fault that last equally long. If the user makes one of them longer, the names of
// the variants no longer say all that differs, and the headline would credit the kind of fault.

import { formatPreciseDuration } from '../../../base/core/text/duration.ts'
import type { Fault } from '../../../base/scenario/faults.ts'
import { sourcePresetOf } from '../../../base/scenario/findPreset.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { isFaultEnabledIn } from '../../../base/scenario/variantWorld.ts'
import type { Compared } from '../result.ts'

/** Returns a sentence if the faults of the two variants last for different times, and did not in their example. */
export function describeUnequalLengths(scenario: Scenario, compared: Compared): string | undefined {
  const example = sourcePresetOf(scenario)?.scenario
  const now = ownFaultLengthsOf(scenario, compared)
  const before = example && ownFaultLengthsOf(example, compared)
  if (!now || !before || before[0] !== before[1] || now[0] === now[1]) return undefined
  const [shorter, longer] = now.toSorted((a, b) => a - b)
  if (longer === Infinity)
    return `The variants also differ in the length of their faults: one ends after ${formatPreciseDuration(shorter)}, and the other never does.`
  return `The variants also differ in the length of their faults: ${formatPreciseDuration(now[0])} and ${formatPreciseDuration(now[1])}.`
}

/** Returns the lengths in ms, if each of the two variants has exactly one fault that the other lacks. */
function ownFaultLengthsOf({ world, variants }: Scenario, [first, second = first]: Compared): number[] | undefined {
  if (second >= variants.length) return undefined
  const onlyIn = (own: number, other: number): Fault[] =>
    world.faults.filter(
      (fault, index) =>
        isFaultEnabledIn(variants[own], index, fault) && !isFaultEnabledIn(variants[other], index, fault),
    )
  const ownFaults = [onlyIn(first, second), onlyIn(second, first)]
  if (ownFaults.some(({ length }) => length !== 1)) return undefined
  return ownFaults.map(([{ at, until = Infinity }]) => until - at)
}
