// Sets pasted values in a scenario. Those that Kafka rejects are left out, and the others still apply.
//
// A value can be valid only together with another. For example, `delivery.timeout.ms=15000` is rejected until
// `request.timeout.ms=5000` has replaced the default of 30 s. So all values are first tried together. If that fails, each is
// tried alone, in rounds, until a round accepts none.
//
// The functions that start with `try` return a scenario, or the reason as a string.

import { groupBy } from '../../../base/core/groupBy.ts'
import { settingKeys } from '../../../base/kafka/settings/form.ts'
import { PROTOCOL_KEY } from '../../../base/kafka/settings/groupProtocol.ts'
import { settingIdOf } from '../../../base/kafka/settings/librdkafkaKeys.ts'
import { configRejectionsOf } from '../../../base/scenario/configRejections.ts'
import { setSetting } from '../../../base/scenario/edit/edit.ts'
import { replacedKeysIn, withoutReplacedSettings } from '../../../base/scenario/edit/replacedSettings.ts'
import { type Input, parseInput } from '../../../base/scenario/inputs/input.ts'
import { inputNamed, inputOf, setInput } from '../../../base/scenario/inputs/inputs.ts'
import { readableValue } from '../../../base/scenario/inputs/readableValue.ts'
import { settingInput } from '../../../base/scenario/inputs/settings.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { drawerInputsOf } from './groups.ts'

export type PastedAssignment = {
  /** The id of an input, or a key of librdkafka. */
  readonly id: string
  /** The value as it is written. */
  readonly text: string
  /** Undefined means all variants. */
  readonly variants?: readonly number[] | undefined
}

/** `value` has its unit. `isChanged` is false if all variants had it before. */
export type AppliedValue = {
  readonly id: string
  readonly label: string
  readonly value: string
  readonly isChanged: boolean
}

export const NO_VARIANT_HAS_IT = 'The variants of this scenario do not have this setting.'

/** Returns the scenario with all values that it accepts, a list of those, and a sentence for each of the others. */
export function assignValues(
  original: Scenario,
  assignments: readonly PastedAssignment[],
): { scenario: Scenario; applied: AppliedValue[]; rejected: string[] } {
  const { scenario, leftOver, reasonsById } = assignAsManyAsPossible(original, assignments)
  const accepted = assignments.filter((assignment) => !leftOver.includes(assignment))
  const rejected = leftOver.map(({ id }) => {
    const reason = reasonsById.get(id) ?? ''
    return reason.startsWith(id) ? reason : `${id}: ${reason}`
  })
  return { scenario, applied: listAppliedValues(accepted, original, scenario), rejected }
}

function assignAsManyAsPossible(
  original: Scenario,
  assignments: readonly PastedAssignment[],
): { scenario: Scenario; leftOver: PastedAssignment[]; reasonsById: ReadonlyMap<string, string> } {
  // The group protocol comes first, because it decides which settings there are.
  const protocols = assignments.filter(({ id }) => id === PROTOCOL_KEY)
  let leftOver = [...protocols, ...assignments.filter(({ id }) => id !== PROTOCOL_KEY)]
  const reasonsById = new Map<string, string>()

  const withAll = tryAssignTogether(original, leftOver)
  if (typeof withAll !== 'string') return { scenario: withAll, leftOver: [], reasonsById }

  let scenario = original
  let hasAcceptedAny = true
  while (hasAcceptedAny) {
    const failed: PastedAssignment[] = []
    for (const assignment of leftOver) {
      const result = tryAssignTogether(scenario, [assignment])
      if (typeof result === 'string') {
        failed.push(assignment)
        reasonsById.set(assignment.id, result)
      } else {
        scenario = result
      }
    }
    hasAcceptedAny = failed.length < leftOver.length
    leftOver = failed
  }
  return { scenario, leftOver, reasonsById }
}

/** Returns the scenario with all these values, or a sentence that says why it cannot have them. */
function tryAssignTogether(before: Scenario, assignments: readonly PastedAssignment[]): Scenario | string {
  let scenario = before
  for (const assignment of assignments) {
    const result = tryAssign(scenario, assignment)
    if (typeof result === 'string') return result
    scenario = result
  }
  // What Kafka has already rejected before is not the fault of these values.
  const pathsRejectedBefore = configRejectionsOf(before).map(({ path }) => path)
  const newRejection = configRejectionsOf(scenario).find(({ path }) => !pathsRejectedBefore.includes(path))
  return newRejection ? newRejection.what : scenario
}

/** Returns the scenario with one value, or a sentence that says why not. It does not check the value against the others. */
function tryAssign(scenario: Scenario, { id, text, variants: wantedVariants }: PastedAssignment): Scenario | string {
  // The first input checks the value without the other settings. The second writes it, and leaves out a default.
  const parsingInput = inputNamed(scenario, id)
  const writingInput = findWritingInput(scenario, id)
  if (!parsingInput || !writingInput) return NO_VARIANT_HAS_IT

  let variants = wantedVariants ?? [...scenario.variants.keys()]
  // A shared input has one value for the whole scenario. Any other is set only in the variants that have it.
  if (writingInput.isShared && variants.length < scenario.variants.length) return 'All variants share this value.'
  if (!writingInput.isShared) variants = variants.filter((variant) => writingInput.get(scenario, variant) !== undefined)
  if (variants.length === 0) return NO_VARIANT_HAS_IT

  // With the consumer protocol, a broker's setting replaces some of the consumer's, such as session.timeout.ms. To find
  // out whether this is one of them, it is set on a copy.
  const isReplacedIn = (variant: number): boolean =>
    replacedKeysIn(setSetting(scenario, variant, id, text), variant).includes(id)
  if (settingKeys.includes(id) && variants.some(isReplacedIn)) {
    return `With ${PROTOCOL_KEY}=consumer, the brokers decide this.`
  }

  // Each variant's release has its own bounds.
  const results = variants.map((variant) => parseInput(parsingInput, scenario, variant, text, id))
  const parsed = results.find((result) => 'problem' in result) ?? results[0]
  if ('problem' in parsed) return `${parsed.problem.what} ${parsed.problem.hint ?? ''}`.trim()
  // If this value turns on the consumer protocol, the settings that the protocol replaces are removed.
  return withoutReplacedSettings(scenario, setInput(scenario, writingInput, variants, parsed.value))
}

/** Returns the input that writes the value of a key. For a key of librdkafka, that input has the unit of the key. */
export function findWritingInput(scenario: Scenario, key: string): Input | undefined {
  const id = settingIdOf(key)
  const input = inputOf(scenario, id)
  if (!input) return undefined
  const isLibrdkafkaKey = key !== id
  return isLibrdkafkaKey ? settingInput(scenario, key) : input
}

/** Returns the accepted values as the Settings drawer names them. */
function listAppliedValues(accepted: readonly PastedAssignment[], before: Scenario, after: Scenario): AppliedValue[] {
  const drawerInputs = drawerInputsOf(after)
  const findDrawerInput = (id: string): Input | undefined => drawerInputs.find((input) => input.id === id)
  const applied: AppliedValue[] = []
  for (const { id, variants = [...after.variants.keys()] } of accepted) {
    const input = findDrawerInput(id) ?? findDrawerInput(settingIdOf(id)) ?? inputOf(after, id)
    if (input) applied.push(describeAppliedValue(input, variants, before, after))
  }
  // Variants with different clients can have taken the same value. It is listed once.
  const byValue = groupBy(applied, ({ id, value }) => `${id} ${value}`)
  return [...byValue.values()].map((duplicates) => duplicates.find(({ isChanged }) => isChanged) ?? duplicates[0])
}

function describeAppliedValue(
  input: Input,
  variants: readonly number[],
  before: Scenario,
  after: Scenario,
): AppliedValue {
  const values = variants.map((variant) => input.get(after, variant))
  const firstValue = values.find((value) => value !== undefined)
  return {
    id: input.id,
    label: input.label,
    value: firstValue === undefined ? (input.whenEmpty ?? '') : readableValue(input, firstValue),
    isChanged: variants.some((variant, index) => values[index] !== input.get(before, variant)),
  }
}
