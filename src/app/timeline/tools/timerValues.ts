// The value that a dragged timer gives its setting.

import { configRejectionsOf } from '../../../base/scenario/configRejections.ts'
import type { Input } from '../../../base/scenario/inputs/input.ts'
import { parseInput } from '../../../base/scenario/inputs/input.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { roundedValue } from '../../controls/values.ts'

/** Why Kafka would not start with this value. Undefined if it would. */
function refusalOf(scenario: Scenario, variant: number, input: Input, value: number): string | undefined {
  const parsed = parseInput(input, scenario, variant, String(value), input.path(scenario, variant))
  return ('problem' in parsed ? parsed.problem : configRejectionsOf(input.set(scenario, [variant], value))[0])?.what
}

/**
 * The round value near `wanted`. If Kafka rejects it, the nearest round value that it accepts, and the reason. The search
 * goes towards the present value.
 */
export function acceptedValue(
  scenario: Scenario,
  variant: number,
  input: Input,
  wanted: number,
): { readonly value: number; readonly refusal?: string } {
  let rejected = roundedValue(Math.max(wanted, 1))
  let refusal = refusalOf(scenario, variant, input, rejected)
  if (refusal === undefined) return { value: rejected }
  let value = Number(input.get(scenario, variant))
  for (;;) {
    const middle = roundedValue((value + rejected) / 2)
    if ((middle - value) * (rejected - middle) <= 0) return { value, refusal }
    const reason = refusalOf(scenario, variant, input, middle)
    if (reason === undefined) value = middle
    else [rejected, refusal] = [middle, reason]
  }
}
