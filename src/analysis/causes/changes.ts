// The changes that an analysis tries on a variant.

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
  /** For faults, their indexes and the factor. */
  readonly value: Value
  apply(scenario: Scenario): Scenario
}

const isSetting = ({ id }: Input): boolean => settingKeys.includes(settingIdOf(id))

/** Whether it is a setting of Kafka or of the kernel, or the timeout argument of a call. */
export const isLimit = ({ keyIn, timeoutOf }: Input): boolean => keyIn !== undefined || timeoutOf !== undefined

export const isDuration = ({ bounds }: Input): boolean => bounds?.unit === 'ms'

/** The id under which an analysis knows an input or a key of a rule. */
export const idInForce = (scenario: Scenario, id: string): string =>
  (settingKeys.includes(id) && settingInput(scenario, id).keyIn?.(scenario, 0)) || id

/** The key that the first variant has for an input, or else its id. */
export const keyInForce = (scenario: Scenario, input: Input): string => input.keyIn?.(scenario, 0) ?? input.id

/** The settings and the other possible causes of a scenario with 1 variant. Each is listed once. */
export function factorsOf(scenario: Scenario): Input[] {
  const all = inputsOf(scenario).filter((input) => {
    const value = input.get(scenario, 0)
    // No Kafka client can set this socket option, so it is a cause only if the scenario has it.
    const isAbsent = value === undefined || (input.id === sysctlNames.userTimeout && value === 0)
    return (isSetting(input) || input.isFactor) && !input.isImplied && !isAbsent
  })
  const keys = all.map((input) => keyInForce(scenario, input))
  return all.filter((input, n) => input.id === keys[n] || !all.some(({ id }) => id === keys[n]))
}

/** What a change is a change of. */
export type Factor = Pick<Change, 'id' | 'kind' | 'input'>

export const factorOf = (scenario: Scenario, input: Input): Factor => ({
  id: keyInForce(scenario, input),
  kind: isSetting(input) ? 'setting' : 'input',
  input,
})

/** In a much larger group, a fault hits an idle consumer, which says nothing about the cause. */
const mostNodesToTry = (now: number): number => (now > limits.nodes ? 2 * now : limits.nodes)

/** The changes to those of the values that the variant can have, and does not have yet. */
export function changesTo(scenario: Scenario, input: Input, values: readonly Value[]): Change[] {
  const now = input.get(scenario, 0) ?? ''
  return [...new Set(values)].flatMap((typed) => {
    const parsed = typed === now ? undefined : parseInput(input, scenario, 0, String(typed), '')
    if (!parsed || 'problem' in parsed || parsed.value === undefined) return []
    const { value } = parsed
    if (input.id === 'nodes' && Number(value) > mostNodesToTry(Number(now))) return []
    const after = isSetting(input) ? input.set(scenario, [0], value) : undefined
    if (after && configRejectionsOf(after).length > 0) return []
    return {
      ...factorOf(scenario, input),
      value,
      apply: (before) => input.set(before, [0], value),
    }
  })
}

/** A number multiplied by each factor, or else the other choices. */
export function scaledValues(scenario: Scenario, input: Input, factors: readonly number[]): Value[] {
  const now = input.get(scenario, 0)
  if (typeof now !== 'number') return input.choices?.(scenario, 0).map(([value]) => value) ?? []
  const { offValue } = input
  if (offValue !== undefined) return factors.map((factor) => (factor < 1 ? offValue : factor * now))
  // A rate, or a time that is a fraction already, is not rounded.
  if (input.bounds?.allowsFraction && now > 0 && (!Number.isInteger(now) || input.bounds.unit === '/s'))
    return factors.map((factor) => toSignificant(factor * now))
  const least = Number(input.bounds?.unit === 'ms')
  return factors.map((factor) =>
    factor > 1 ? factor * now || Math.floor(factor / 2) : Math.max(Math.floor(factor * now), Math.min(now, least)),
  )
}

/** Kafka's default, if the variant has another value. */
export function defaultValues(scenario: Scenario, input: Input): Value[] {
  const [variant] = scenario.variants
  const usual = isSetting(input) ? input.get({ ...scenario, variants: [{ ...variant, config: {} }] }, 0) : undefined
  return usual === undefined || usual === input.get(scenario, 0) ? [] : [usual]
}

export const weakensGuarantee = (scenario: Scenario, { input, value }: Change): boolean =>
  input !== undefined &&
  isSetting(input) &&
  (declaredSetting(input.id).weakens?.(String(input.get(scenario, 0)), String(value)) ?? false)

/** Fewer nodes can take a fault with them. */
export const removesFault = (scenario: Scenario, { id, apply }: Change): boolean =>
  id === 'nodes' && faultsOf(apply(scenario)).length < faultsOf(scenario).length

export const faultId = (scenario: Scenario, index: number): string =>
  `fault.${index + 1}.${faultHasDuration(scenario, scenario.world.faults[index].kind) ? 'length' : 'start'}`

/** Multiplies the lengths of faults that end. */
export function scaledFaults(scenario: Scenario, faults: readonly number[], factor: number): Change {
  const endOf = ({ at, until = at }: Fault): number =>
    at + Math.max(1, Math.floor(Number((factor * (until - at)).toPrecision(2))))
  const scale = (before: Scenario, n: number): Scenario =>
    updateFault(before, n, { until: endOf(before.world.faults[n]) })
  return {
    id: faultId(scenario, faults[0]),
    kind: 'fault',
    value: `${faults} ${factor}`,
    apply: (before) => faults.reduce(scale, before),
  }
}
