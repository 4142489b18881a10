// Lists the changes that turn one variant into another, as the user has made them. Another release is one change, although
// it brings other defaults and other behavior.

import { memoize } from '../../../base/core/memoize.ts'
import { settingKeys } from '../../../base/kafka/settings/form.ts'
import type { Value } from '../../../base/kafka/settings/types.ts'
import { clientInput } from '../../../base/scenario/inputs/clients.ts'
import type { Input } from '../../../base/scenario/inputs/input.ts'
import { changedInputsOf, inputsOf, releaseInput } from '../../../base/scenario/inputs/inputs.ts'
import type { VariantPair } from '../../../base/scenario/inputs/variantDifferences.ts'
import { componentOf } from '../../../base/scenario/labs.ts'
import type { Scenario, SwitchName, Variant } from '../../../base/scenario/scenario.ts'
import { changedSwitches, switchValue } from '../../../base/scenario/switches.ts'
import { clientRolesOf } from '../../../base/scenario/variantClients.ts'
import { isFaultEnabledIn } from '../../../base/scenario/variantWorld.ts'

export type VariantChange =
  /** A release, a client, a setting or a value of the world, such as the latency. */
  | { readonly kind: 'input'; readonly id: string; readonly input: Input }
  | { readonly kind: 'switch'; readonly id: SwitchName }
  | { readonly kind: 'faults'; readonly id: 'faults' }
  /** A setting that the simulation of this variant does not read. `id` is its key. */
  | { readonly kind: 'unused'; readonly id: string }

const getCache = memoize((_: Scenario) => new Map<string, VariantChange[]>())

/** Returns what the second variant of a pair has instead of the first. */
export function changesBetween(scenario: Scenario, pair: VariantPair): VariantChange[] {
  const cache = getCache(scenario)
  const changes = cache.get(pair.join()) ?? findChanges(scenario, pair)
  cache.set(pair.join(), changes)
  return changes
}

function findChanges(scenario: Scenario, pair: VariantPair): VariantChange[] {
  const [today, proposal] = pair.map((index) => scenario.variants[index])
  const software = [releaseInput, ...clientRolesOf(scenario).map(clientInput)]
  const otherSoftware = software.filter((input) => hasOtherValue(scenario, pair, input))
  const otherValues = findEditedInputs(scenario, pair).filter((input) => hasOtherValue(scenario, pair, input))
  const changes = [...otherSoftware, ...otherValues].map(
    (input): VariantChange => ({ kind: 'input', id: input.id, input }),
  )

  for (const name of new Set([...changedSwitches(today), ...changedSwitches(proposal)])) {
    // The mode of a cluster is both an input and a switch.
    const isListed = changes.some(({ id }) => id === name)
    if (!isListed && switchValue(today, name) !== switchValue(proposal, name))
      changes.push({ kind: 'switch', id: name })
  }
  const doFaultsDiffer = scenario.world.faults.some(
    (fault, index) => isFaultEnabledIn(today, index, fault) !== isFaultEnabledIn(proposal, index, fault),
  )
  if (doFaultsDiffer) changes.push({ kind: 'faults', id: 'faults' })

  // Another release or client lacks some of today's settings, which is part of that change.
  const unusedKeys = otherSoftware.length > 0 ? [] : findUnusedKeys(scenario, pair)
  for (const key of unusedKeys) changes.push({ kind: 'unused', id: key })
  return changes
}

function hasOtherValue(scenario: Scenario, [today, proposal]: VariantPair, input: Input): boolean {
  const value = input.get(scenario, proposal)
  return value !== undefined && value !== input.get(scenario, today)
}

/** Returns the values of the world that are not at their default, and the settings that the variants set differently. */
function findEditedInputs(scenario: Scenario, pair: VariantPair): Input[] {
  const component = componentOf(scenario.world.workload)
  function isSetDifferently(input: Input): boolean {
    const [todayValue, proposedValue] = pair.map(
      (index) => scenario.variants[index].config[component]?.[input.keyIn?.(scenario, index) ?? input.id],
    )
    return todayValue !== proposedValue
  }
  const ofWorld = changedInputsOf(scenario).filter(({ id }) => !settingKeys.includes(id))
  const settings = inputsOf(scenario).filter((input) => settingKeys.includes(input.id) && isSetDifferently(input))

  // Two inputs can stand for one key, as both session timeouts do with group.protocol=consumer.
  const keys = settings.map((input) => input.keyIn?.(scenario, pair[1]))
  return [...ofWorld, ...settings.filter((_, position) => keys.indexOf(keys[position]) === position)]
}

/** Returns the keys that the variants set differently, and that no input stands for. */
function findUnusedKeys(scenario: Scenario, pair: VariantPair): string[] {
  const [today, proposal] = pair.map((index) => listStoredValues(scenario.variants[index]))
  const differingKeys = Object.keys({ ...today, ...proposal }).filter((key) => today[key] !== proposal[key])
  const isUsed = (key: string): boolean =>
    inputsOf(scenario).some((input) => pair.some((index) => input.keyIn?.(scenario, index) === key))
  return differingKeys.filter((key) => !isUsed(key))
}

function listStoredValues({ config, parked = {} }: Variant): { [key: string]: Value | undefined } {
  return Object.assign({}, ...Object.values(parked), ...Object.values(config))
}

/** Returns whether trials can say what these changes do. They cannot if the variants have other faults or other seeds. */
export const canTestChanges = (changes: readonly VariantChange[]): boolean =>
  changes.length > 0 && changes.every(({ id }) => id !== 'faults' && id !== 'seed')
