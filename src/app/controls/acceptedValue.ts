// Stops a slider or the grip of a timer at the last value that Kafka accepts. Only a typed value can go further.

import { rejectedClientOf } from '../../analysis/results/notes/rejectedClient.ts'
import { configRejectionsOf } from '../../base/scenario/configRejections.ts'
import { draftProblemsOf } from '../../base/scenario/draftProblems.ts'
import { type Input, parseInput } from '../../base/scenario/inputs/input.ts'
import { setInput } from '../../base/scenario/inputs/inputs.ts'
import { raisedValueOf } from '../../base/scenario/inputs/valueInUse.ts'
import { partOf } from '../../base/scenario/labs.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { formatFieldDuration } from './values.ts'

/** `refusal` says why the value is not the wanted one. */
type AcceptedValue = { readonly value: number; readonly refusal?: string }

/**
 * Returns the wanted value if Kafka accepts it. Otherwise it returns the last accepted value on the way there from the
 * present one. `round` gives the values that the control can have.
 */
export function acceptedValue(
  scenario: Scenario,
  variants: readonly number[],
  input: Input,
  wanted: number,
  round: (value: number) => number = Math.round,
): AcceptedValue {
  const refusalIn = (value: number): string | undefined =>
    variants.map((variant) => refusalOf(scenario, variant, input, value)).find(Boolean)
  let rejected = round(wanted)
  let refusal = refusalIn(rejected)
  if (refusal === undefined) return { value: rejected }
  // An input without a value, such as the end of an endless fault, is as large as it can be.
  const present = Number(input.get(scenario, variants[0]) ?? input.bounds?.max)
  let value = raisedValueOf(scenario, variants[0], input)?.value ?? present
  for (;;) {
    const middle = round((value + rejected) / 2)
    const isBetween = (middle - value) * (rejected - middle) > 0
    if (!isBetween) return { value, refusal: `${formatAmount(input, rejected)} is not possible. ${refusal}` }
    const reason = refusalIn(middle)
    if (reason === undefined) value = middle
    else [rejected, refusal] = [middle, reason]
  }
}

const formatAmount = ({ bounds }: Input, value: number): string =>
  bounds?.unit === 'ms' ? formatFieldDuration(value) : String(value)

/** Returns why Kafka rejects this value, or undefined if it accepts it. */
function refusalOf(scenario: Scenario, variant: number, input: Input, value: number): string | undefined {
  const raised = raisedValueOf(scenario, variant, input)
  if (raised && value < raised.value) return raised.says
  const parsed = parseInput(input, scenario, variant, String(value), input.path(scenario, variant))
  if ('problem' in parsed) return parsed.problem.what
  // What is rejected already must not keep all other values from moving.
  if (draftProblemsOf(scenario).length > 0) return undefined
  const changed = setInput(scenario, input, [variant], value)
  const [problem] = configRejectionsOf(changed)
  if (problem) return problem.what
  const bound = findExceededBound(changed, variant, input)
  if (bound && !findExceededBound(scenario, variant, input)) return bound
  return rejectedClientOf(scenario, variant) ? undefined : rejectedClientOf(changed, variant)?.reason
}

/** Returns the sentence about a broker's default bound that the input's value exceeds. */
function findExceededBound(scenario: Scenario, variant: number, input: Input): string | undefined {
  const marks = partOf(scenario.lab, 'model').settingMarks?.(scenario, variant) ?? []
  const key = input.path(scenario, variant)
  return marks.find((mark) => mark.isOutOfRange && key.endsWith(mark.key))?.text
}
