// The changes that an analysis tries on a variant.

import { formatPreciseDuration } from '../core/text/duration.ts'
import { capitalize, lowerFirst } from '../core/text/grammar.ts'
import { formatNumber } from '../core/text/number.ts'
import { sysctlNames } from '../kafka/kernel/sysctls.ts'
import { declaredSetting, settingKeys } from '../kafka/settings/form.ts'
import type { Value } from '../kafka/settings/types.ts'
import type { LabModel } from '../labs/model.ts'
import type { TestedChange } from '../results/analysis.ts'
import { describeValue } from '../results/variantNames.ts'
import { configRejectionsOf } from '../scenario/configRejections.ts'
import { addFault, setVariantFault, updateFault } from '../scenario/edit/edit.ts'
import { faultHasDuration } from '../scenario/faultFields.ts'
import type { Fault } from '../scenario/faults.ts'
import type { Input } from '../scenario/inputs/input.ts'
import { parseInput } from '../scenario/inputs/input.ts'
import { inputsOf } from '../scenario/inputs/inputs.ts'
import { settingInput } from '../scenario/inputs/settings.ts'
import { limits, type Scenario } from '../scenario/scenario.ts'

export type Change = Pick<TestedChange, 'label' | 'isShared' | 'apply'> & {
  /** The id of the input. A setting has the key that is in force in the variant. */
  readonly id: string
  readonly kind: 'setting' | 'fault' | 'input'
  /** Absent for a fault. */
  readonly input?: Input
  readonly value?: Value
  /** It shows what the result depends on, but a real cluster could not use it. */
  readonly isUnusable?: true
}

const isSetting = ({ id }: Input): boolean => settingKeys.includes(id)

/** The id under which an analysis knows an input or a key of a rule. */
export const idInForce = (scenario: Scenario, id: string): string =>
  (settingKeys.includes(id) && settingInput(scenario, id).keyIn?.(scenario, 0)) || id

/** The settings and the other possible causes of a scenario with 1 variant. Each is listed once. */
export function factorsOf(scenario: Scenario): Input[] {
  const all = inputsOf(scenario).filter((input) => {
    const value = input.get(scenario, 0)
    // No Kafka client can set this socket option, so it is a cause only if the scenario has it.
    const isAbsent = value === undefined || (input.id === sysctlNames.userTimeout && value === 0)
    return (isSetting(input) || input.isFactor) && !input.isImplied && !isAbsent
  })
  const keys = all.map((input) => input.keyIn?.(scenario, 0) ?? input.id)
  return all.filter((input, n) => input.id === keys[n] || !all.some(({ id }) => id === keys[n]))
}

/** In a much larger group, a fault hits an idle consumer, which says nothing about the cause. */
const mostNodesToTry = (now: number): number => (now > limits.nodes ? 2 * now : limits.nodes)

/** The changes to those of the values that the variant can have, and does not have yet. */
export function changesTo(model: LabModel, scenario: Scenario, input: Input, values: readonly Value[]): Change[] {
  const now = input.get(scenario, 0) ?? ''
  return [...new Set(values)].flatMap((typed) => {
    const parsed = typed === now ? undefined : parseInput(input, scenario, 0, String(typed), '')
    if (!parsed || 'problem' in parsed || parsed.value === undefined) return []
    const { value } = parsed
    if (input.id === 'nodes' && Number(value) > mostNodesToTry(Number(now))) return []
    const after = isSetting(input) ? input.set(scenario, [0], value) : undefined
    if (after && configRejectionsOf(after).length > 0) return []
    const label =
      input.bounds?.unit === 'ms'
        ? `${input.label} ${formatPreciseDuration(Number(value))}`
        : describeValue(input, value, [value])
    return {
      id: input.keyIn?.(scenario, 0) ?? input.id,
      kind: isSetting(input) ? 'setting' : 'input',
      label: label.includes('=') ? label : capitalize(label),
      isShared: input.isShared ?? false,
      ...(after && !isUsable(model, scenario, after, input) && { isUnusable: true }),
      input,
      value,
      apply: (before, variant) => input.set(before, [variant], value),
    }
  })
}

/** Whether the lab has no new warning about a changed setting, such as that a default broker rejects it. */
function isUsable(model: LabModel, before: Scenario, after: Scenario, input: Input): boolean {
  const warnings = (scenario: Scenario): number =>
    model.settingMarks?.(scenario, 0).filter(({ key }) => key === input.id).length ?? 0
  const exceedsReplicas =
    declaredSetting(input.id).unit === 'replicas' && Number(input.get(after, 0)) > after.world.nodes.length
  return !exceedsReplicas && warnings(after) <= warnings(before)
}

const SMALL_COUNT = 5

/** A number multiplied by each factor, or else the other choices. */
export function scaledValues(scenario: Scenario, input: Input, factors: readonly number[]): Value[] {
  const now = input.get(scenario, 0)
  if (typeof now !== 'number') return input.choices?.(scenario, 0).map(([value]) => value) ?? []
  const least = Number(input.bounds?.unit === 'ms')
  // Half of 3 replicas would skip 2, and twice 2 would skip 3.
  const neighbors = least === 0 && now > 1 && now <= SMALL_COUNT && factors.includes(0.5) ? [now - 1, now + 1] : []
  return [
    ...neighbors,
    ...factors.map((factor) =>
      factor > 1 ? factor * now || Math.floor(factor / 2) : Math.max(Math.floor(factor * now), Math.min(now, least)),
    ),
  ]
}

/** Two changes as one. */
export const combine = ([a, b]: readonly Change[]): Change => ({
  id: a.id,
  kind: a.kind,
  label: `${a.label} and ${lowerFirst(b.label)}`,
  isShared: a.isShared || b.isShared,
  apply: (before, variant) => b.apply(a.apply(before, variant), variant),
})

/** Kafka's default, if the variant has another value. */
export function defaultValues(scenario: Scenario, input: Input): Value[] {
  const [variant] = scenario.variants
  const usual = isSetting(input) ? input.get({ ...scenario, variants: [{ ...variant, config: {} }] }, 0) : undefined
  return usual === undefined || usual === input.get(scenario, 0) ? [] : [usual]
}

/** Whether a change may be shown to the user as something to do. */
export const isOffered = (scenario: Scenario, change: Change): boolean =>
  !change.isUnusable && !weakensGuarantee(scenario, change)

export const weakensGuarantee = (scenario: Scenario, { input, value }: Change): boolean =>
  input !== undefined &&
  isSetting(input) &&
  (declaredSetting(input.id).weakens?.(String(input.get(scenario, 0)), String(value)) ?? false)

/** The indexes of the faults that apply. */
export const faultsOf = ({ world }: Scenario): number[] =>
  world.faults.flatMap(({ on, node }, index) => (on && node < world.nodes.length ? index : []))

/** Fewer nodes can take a fault with them. */
export const removesFault = (scenario: Scenario, { id, apply }: Change): boolean =>
  id === 'nodes' && faultsOf(apply(scenario, 0)).length < faultsOf(scenario).length

export const faultId = (scenario: Scenario, index: number): string =>
  `fault.${index + 1}.${faultHasDuration(scenario, scenario.world.faults[index].kind) ? 'length' : 'start'}`

export const withoutFaults = (scenario: Scenario, faults: readonly number[], variant = 0): Scenario =>
  faults.reduce((before, fault) => setVariantFault(before, variant, fault, false), scenario)

/** Multiplies the lengths of faults that end. Next to other variants, the variant gets copies of its own. */
export function scaledFaults(scenario: Scenario, faults: readonly number[], factor: number): Change {
  const endOf = ({ at, until = at }: Fault): number =>
    at + Math.max(1, Math.floor(Number((factor * (until - at)).toPrecision(2))))
  const first = scenario.world.faults[faults[0]]
  const name = faultsOf(scenario).length > 1 ? `Fault ${faults[0] + 1}` : 'The fault'
  const scale = (variant: number) => (before: Scenario, index: number) => {
    const { faults: all } = before.world
    const until = endOf(all[index])
    if (before.variants.length === 1) return updateFault(before, index, { until })
    const added = addFault(withoutFaults(before, [index], variant), { ...all[index], until, on: false })
    return setVariantFault(added, variant, all.length, true)
  }
  return {
    id: faultId(scenario, faults[0]),
    kind: 'fault',
    label:
      faults.length > 1
        ? `Faults ${formatNumber(100 * (1 - factor))}% shorter`
        : `${name} lasts ${formatPreciseDuration(endOf(first) - first.at)}`,
    isShared: false,
    apply: (before, variant) => faults.reduce(scale(variant), before),
  }
}
