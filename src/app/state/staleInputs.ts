// Drops the invalid text of a field that an edit has removed or moved.
//
// Text that is not a valid value is stored under the path of its field, such as `world.faults.1.at`. If the user then
// removes the first fault, that path means another fault, or none. Such a path is stale, and its text must go.
//
// The draft holds the scenario that is being edited, and these texts as `invalidInputs`.

import type { Kernel } from '../../base/kafka/kernel/types.ts'
import { settingKeysIn } from '../../base/kafka/settings/form.ts'
import { librdkafkaKeyOf } from '../../base/kafka/settings/librdkafkaKeys.ts'
import { settingOf, settingPath } from '../../base/kafka/settings/settings.ts'
import { componentOf } from '../../base/scenario/labs.ts'
import { fieldIn } from '../../base/scenario/parse/reader.ts'
import type { Scenario, Variant, Workload } from '../../base/scenario/scenario.ts'
import type { Draft } from './state.ts'

type InvalidInputs = Draft['invalidInputs']

/** Returns the invalid inputs of a draft whose paths still mean the same field in the scenario `after` an edit. */
export function remainingInvalidInputs(draft: Draft, after: Scenario): InvalidInputs {
  const stalePrefixes = findStalePrefixes(draft.scenario, after)
  let remaining = draft.invalidInputs
  for (const path of Object.keys(draft.invalidInputs)) {
    const isStale = stalePrefixes.some((prefix) => path.startsWith(prefix))
    if (isStale) remaining = withoutInvalidInput(remaining, path)
  }
  return remaining
}

/** Returns the invalid inputs without the one at `path`. It is the same object if there is none. */
export function withoutInvalidInput(invalidInputs: InvalidInputs, path: string): InvalidInputs {
  if (!Object.hasOwn(invalidInputs, path)) return invalidInputs
  const { [path]: _, ...rest } = invalidInputs
  return rest
}

/** Returns the starts of all paths that an edit makes stale. */
function findStalePrefixes(before: Scenario, after: Scenario): string[] {
  const prefixes: string[] = []
  // Adding or removing an item of a list shifts the indexes.
  if (before.world.nodes.length !== after.world.nodes.length) prefixes.push('world.nodes.', 'world.workload.links.')
  if (before.world.faults.length !== after.world.faults.length) prefixes.push('world.faults.')
  if (before.variants.length !== after.variants.length) prefixes.push('variants.')

  if (!haveSameFields(before.world.kernel, after.world.kernel)) prefixes.push('world.kernel.')
  for (const [index, fault] of before.world.faults.entries()) {
    if (fault.kind !== after.world.faults[index]?.kind) prefixes.push(`world.faults.${index}.`)
  }
  prefixes.push(...findMissingSettings(after))
  prefixes.push(...findStaleInWorkload(before.world.workload, after.world.workload))
  for (const [index, variant] of before.variants.entries()) {
    prefixes.push(...findStaleInVariant(variant, after.variants[index], index))
  }
  return prefixes
}

/** Returns the paths of the settings that have no field, because the variant's release or client lacks them. */
function findMissingSettings(scenario: Scenario): string[] {
  const component = componentOf(scenario.world.workload)
  const javaKeys = settingKeysIn(scenario)
  const allKeys = [...new Set([...javaKeys, ...javaKeys.map(librdkafkaKeyOf)])]
  return scenario.variants.flatMap((variant, index) => {
    // `settingOf` also finds a setting by the other client's key. The field exists only under the client's own key.
    const missingKeys = allKeys.filter((key) => settingOf(variant, key, component)?.key !== key)
    return missingKeys.map((key) => settingPath(index, key, component))
  })
}

/** Returns the prefixes that become stale when the workload becomes another kind, or when an item of its lists moves. */
function findStaleInWorkload(before: Workload, after: Workload): string[] {
  if (before.kind !== after.kind) {
    // Another kind of client, such as a consumer in place of a producer, also has other settings in each variant.
    const hasSameClient = componentOf(before) === componentOf(after)
    return hasSameClient ? ['world.workload.'] : ['world.workload.', 'variants.']
  }
  const prefixes: string[] = []
  for (const [name, valueBefore] of Object.entries(before)) {
    const valueAfter = fieldIn(after, name)
    if (!Array.isArray(valueBefore) || !Array.isArray(valueAfter)) continue
    if (haveItemsMoved(valueBefore, valueAfter)) prefixes.push(`world.workload.${name}.`)
  }
  return prefixes
}

/** An edit of one item replaces only that item. If more of them differ, the list has another order. */
function haveItemsMoved(before: readonly unknown[], after: readonly unknown[]): boolean {
  if (before.length !== after.length) return true
  const replacedItems = before.filter((item, index) => item !== after[index])
  return replacedItems.length > 1
}

/** Returns the prefixes that become stale when a variant loses its own latency, seed or kernel, or gets another kernel. */
function findStaleInVariant(before: Variant, after: Variant | undefined, index: number): string[] {
  const overridesBefore = before.world ?? {}
  const overridesAfter = after?.world ?? {}
  const prefixes: string[] = []
  for (const name of ['latency', 'seed'] as const) {
    const isRemoved = overridesBefore[name] !== undefined && overridesAfter[name] === undefined
    if (isRemoved) prefixes.push(`variants.${index}.world.${name}`)
  }
  if (!overridesBefore.kernel) return prefixes
  const keepsKernelFields = overridesAfter.kernel && haveSameFields(overridesBefore.kernel, overridesAfter.kernel)
  if (!keepsKernelFields) prefixes.push(`variants.${index}.world.kernel.`)
  return prefixes
}

/** Returns whether the form has the same fields for two kernels. A kernel is a release of Linux, or a custom one. */
function haveSameFields(a: Kernel, b: Kernel): boolean {
  if ('release' in a) return 'release' in b && a.release === b.release
  if ('release' in b) return false
  // A custom kernel has only a connect timeout, `giveUpAfter`. If that is null, it has no timeout, and so no field.
  return (a.giveUpAfter === null) === (b.giveUpAfter === null)
}
