// The value that a dragged timer gives its setting.

import { rejectedClientOf } from '../../analysis/results/notes/rejectedClient.ts'
import { configRejectionsOf } from '../../base/scenario/configRejections.ts'
import { type Input, parseInput } from '../../base/scenario/inputs/input.ts'
import { raisedValueOf } from '../../base/scenario/inputs/raisedValue.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { formatFieldDuration, roundedValue } from '../controls/values.ts'

/** Why Kafka rejects this value. Undefined if it accepts it. */
function refusalOf(scenario: Scenario, variant: number, input: Input, value: number): string | undefined {
  const raised = raisedValueOf(scenario, variant, input)
  if (raised && value < raised.value) return raised.says
  const parsed = parseInput(input, scenario, variant, String(value), input.path(scenario, variant))
  if ('problem' in parsed) return parsed.problem.what
  const changed = input.set(scenario, [variant], value)
  const [problem] = configRejectionsOf(changed)
  // A client that is rejected already must not keep all its timers from moving.
  return problem?.what ?? (rejectedClientOf(scenario, variant) ? undefined : rejectedClientOf(changed, variant)?.reason)
}

/**
 * The round value near `wanted`. If Kafka rejects it, the nearest round value that it accepts, and the reason. The search
 * goes towards the present value.
 */
export function acceptedValue(
  scenario: Scenario,
  variants: readonly number[],
  input: Input,
  wanted: number,
): { readonly value: number; readonly refusal?: string } {
  const refusalIn = (value: number): string | undefined =>
    variants.map((variant) => refusalOf(scenario, variant, input, value)).find(Boolean)
  let rejected = roundedValue(Math.max(wanted, 1))
  let refusal = refusalIn(rejected)
  if (refusal === undefined) return { value: rejected }
  let value = raisedValueOf(scenario, variants[0], input)?.value ?? Number(input.get(scenario, variants[0]))
  for (;;) {
    const middle = roundedValue((value + rejected) / 2)
    if ((middle - value) * (rejected - middle) <= 0)
      return { value, refusal: `${formatFieldDuration(rejected)} is not possible. ${refusal}` }
    const reason = refusalIn(middle)
    if (reason === undefined) value = middle
    else [rejected, refusal] = [middle, reason]
  }
}
