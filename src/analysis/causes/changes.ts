// Builds the changes that the search for a cause tries on a variant. All scenarios in this file have one variant.
//
// To test whether `request.timeout.ms=30000` causes a wait, the search runs the variant again with 15000, with 60000, or with
// Kafka's default. An input is anything that the user can set, and a factor is an input that can be a cause.
//
// The id of a setting's input is its usual Java key. An old release or librdkafka can have another name for it, which is
// called the key in force.
//
// In calls such as `input.get(scenario, 0)` and `input.set(scenario, [0], value)`, the 0 is the index of the variant.

import { toSignificant } from '../../base/core/text/number.ts'
import { sysctlNames } from '../../base/kafka/kernel/sysctls.ts'
import { declaredSetting, settingKeys } from '../../base/kafka/settings/form.ts'
import { settingIdOf } from '../../base/kafka/settings/librdkafkaKeys.ts'
import type { Value } from '../../base/kafka/settings/types.ts'
import { configRejectionsOf } from '../../base/scenario/configRejections.ts'
import { updateFault } from '../../base/scenario/edit/edit.ts'
import { faultHasDuration } from '../../base/scenario/faultFields.ts'
import type { Fault } from '../../base/scenario/faults.ts'
import { type Input, parseInput } from '../../base/scenario/inputs/input.ts'
import { inputsOf } from '../../base/scenario/inputs/inputs.ts'
import { settingInput } from '../../base/scenario/inputs/settings.ts'
import { limits } from '../../base/scenario/limits.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { faultsOf } from '../trials/faults.ts'

export type Change = {
  /** The id of the input. A setting has the key that is in force in the variant. */
  readonly id: string
  readonly kind: 'setting' | 'fault' | 'input'
  /** Absent for a fault. */
  readonly input?: Input
  /** The new value. For faults, it has their indexes and the multiplier of their length. */
  readonly value: Value
  apply(scenario: Scenario): Scenario
}

/** An input or a fault that can be a cause, without a new value for it. */
export type Factor = Pick<Change, 'id' | 'kind' | 'input'>

const isKafkaSetting = ({ id }: Input): boolean => settingKeys.includes(settingIdOf(id))

export const isDuration = ({ bounds }: Input): boolean => bounds?.unit === 'ms'

/** Returns whether an input is a setting of Kafka or of the kernel, or the timeout argument of a call. */
export function isConfigurable({ keyIn, timeoutOf }: Input): boolean {
  return keyIn !== undefined || timeoutOf !== undefined
}

/** Returns the key in force for the id of a setting. Any other id is returned as it is. */
export function idInForce(scenario: Scenario, id: string): string {
  if (!settingKeys.includes(id)) return id
  return settingInput(scenario, id).keyIn?.(scenario, 0) || id
}

/** Returns the key in force for an input, or its id if it has no key. */
export function keyInForce(scenario: Scenario, input: Input): string {
  return input.keyIn?.(scenario, 0) ?? input.id
}

/** Returns the settings and the other inputs that can be a cause in a scenario. */
export function factorsOf(scenario: Scenario): Input[] {
  const factors = inputsOf(scenario).filter((input) => canBeCause(scenario, input))
  // Two inputs can stand for the same key. The one that has this key as its id stays.
  return factors.filter((input) => {
    const key = keyInForce(scenario, input)
    return input.id === key || !factors.some((other) => other.id === key)
  })
}

function canBeCause(scenario: Scenario, input: Input): boolean {
  const value = input.get(scenario, 0)
  if (value === undefined || input.isImplied) return false
  // No Kafka client can set this socket option, so it is a cause only if the scenario has it.
  if (input.id === sysctlNames.userTimeout && value === 0) return false
  return isKafkaSetting(input) || Boolean(input.isFactor)
}

export function toFactor(scenario: Scenario, input: Input): Factor {
  return { id: keyInForce(scenario, input), kind: isKafkaSetting(input) ? 'setting' : 'input', input }
}

/** Returns a change to each of the values that the variant can have, and does not have yet. */
export function listChanges(scenario: Scenario, input: Input, values: readonly Value[]): Change[] {
  const presentValue = input.get(scenario, 0) ?? ''
  const changes: Change[] = []
  for (const wantedValue of new Set(values)) {
    if (wantedValue === presentValue) continue
    const parsed = parseInput(input, scenario, 0, String(wantedValue), '')
    if ('problem' in parsed || parsed.value === undefined) continue
    const { value } = parsed
    if (input.id === 'nodes' && Number(value) > maxNodesToTry(Number(presentValue))) continue

    const apply = (before: Scenario): Scenario => input.set(before, [0], value)
    const isRejected = isKafkaSetting(input) && configRejectionsOf(apply(scenario)).length > 0
    if (!isRejected) changes.push({ ...toFactor(scenario, input), value, apply })
  }
  return changes
}

/**
 * Returns the most nodes that a trial may have. In a much larger group, a fault hits an idle consumer, which says
 * nothing about the cause.
 */
function maxNodesToTry(presentNodes: number): number {
  return presentNodes > limits.nodes ? 2 * presentNodes : limits.nodes
}

/** Returns the present value of an input times each multiplier. For an input that is no number, it returns all choices. */
export function listScaledValues(scenario: Scenario, input: Input, multipliers: readonly number[]): Value[] {
  const presentValue = input.get(scenario, 0)
  if (typeof presentValue === 'number') return multipliers.map((multiplier) => scale(input, presentValue, multiplier))
  const choices = input.choices?.(scenario, 0) ?? []
  return choices.map(([value]) => value)
}

/** Returns a value times a multiplier, adjusted to what the input can be. */
function scale(input: Input, value: number, multiplier: number): number {
  const { offValue, bounds } = input
  const scaled = multiplier * value
  // An input that can be turned off is turned off instead of lowered, because halving it can hide its effect.
  if (offValue !== undefined) return multiplier < 1 ? offValue : scaled

  // A rate, or a time that is a fraction already, is not rounded to a whole number.
  const isRateOrFraction = bounds?.unit === '/s' || !Number.isInteger(value)
  if (bounds?.allowsFraction && value > 0 && isRateOrFraction) return toSignificant(scaled)

  // No multiplier raises 0, so "twice as much" is 1, and "10 times as much" is 5.
  if (multiplier > 1) return value === 0 ? Math.floor(multiplier / 2) : scaled
  // A time is not rounded down to 0.
  const leastValue = Math.min(value, isDuration(input) ? 1 : 0)
  return Math.max(Math.floor(scaled), leastValue)
}

/** Returns a list with Kafka's default, if the variant has another value. Otherwise the list is empty. */
export function listOtherDefault(scenario: Scenario, input: Input): Value[] {
  if (!isKafkaSetting(input)) return []
  const withoutConfig = { ...scenario, variants: [{ ...scenario.variants[0], config: {} }] }
  const defaultValue = input.get(withoutConfig, 0)
  if (defaultValue === undefined || defaultValue === input.get(scenario, 0)) return []
  return [defaultValue]
}

/** Returns whether a change gives up a guarantee, as the one from `acks=all` to `acks=1` does. */
export function weakensGuarantee(scenario: Scenario, { input, value }: Change): boolean {
  if (!input || !isKafkaSetting(input)) return false
  const presentValue = input.get(scenario, 0)
  return declaredSetting(input.id).weakens?.(String(presentValue), String(value)) ?? false
}

/** Returns whether a change removes a node that has a fault. */
export function removesFault(scenario: Scenario, { id, apply }: Change): boolean {
  return id === 'nodes' && faultsOf(apply(scenario)).length < faultsOf(scenario).length
}

/** Returns the id of the input that stands for a fault, such as `fault.1.length`. */
export function toFaultInputId(scenario: Scenario, faultIndex: number): string {
  const { kind } = scenario.world.faults[faultIndex]
  const field = faultHasDuration(scenario, kind) ? 'length' : 'start'
  return `fault.${faultIndex + 1}.${field}`
}

/** Returns the change that multiplies the lengths of these faults, which must all have an end. */
export function scaleFaults(scenario: Scenario, faultIndexes: readonly number[], multiplier: number): Change {
  function apply(before: Scenario): Scenario {
    let after = before
    for (const index of faultIndexes) {
      const fault = after.world.faults[index]
      after = updateFault(after, index, { until: fault.at + scaleLength(fault, multiplier) })
    }
    return after
  }
  const id = toFaultInputId(scenario, faultIndexes[0])
  return { id, kind: 'fault', value: `${faultIndexes} ${multiplier}`, apply }
}

/** Returns the new length of a fault in whole ms, rounded to 2 digits. */
function scaleLength({ at, until = at }: Fault, multiplier: number): number {
  const scaledMs = multiplier * (until - at)
  const roundedMs = Math.floor(Number(scaledMs.toPrecision(2)))
  return Math.max(1, roundedMs)
}
