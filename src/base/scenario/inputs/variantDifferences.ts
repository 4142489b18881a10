// Lists all that two variants differ in, each with the edit that ends that difference.
//
// A default that comes with another release, client or kernel is a part of that, and no difference of its own.

import { memoize } from '../../core/memoize.ts'
import { formatList } from '../../core/text/grammar.ts'
import { settingKeys } from '../../kafka/settings/form.ts'
import { formerNames } from '../../kafka/settings/settings.ts'
import { setSetting } from '../edit/edit.ts'
import { setFaultOverride } from '../edit/variantOverrides.ts'
import { nameFault } from '../faultTexts.ts'
import { componentOf } from '../labs.ts'
import type { Scenario } from '../scenario.ts'
import { changedSwitches, setSwitch, switchNamed, switchValue } from '../switches.ts'
import { formatSwitchValue } from '../switchLabels.ts'
import { clientRolesOf } from '../variantClients.ts'
import { worldOf } from '../variantWorld.ts'
import { clientInput } from './clients.ts'
import type { Input } from './input.ts'
import { changedInputsOf, inputOf, releaseInput } from './inputs.ts'
import { settingInput } from './settings.ts'

/** The indexes of two variants. The second is the one that changes something. */
export type VariantPair = readonly [today: number, proposal: number]

export type VariantDifference = {
  readonly id: string
  readonly label: string
  /** False if only one variant sets a value that the other has anyway, or if a variant lacks the setting. */
  readonly hasOtherValue: boolean
  /** Returns the scenario in which the second variant has the value of the first. */
  remove(scenario: Scenario): Scenario
} & ({ readonly input: Input } | { readonly input?: undefined; readonly texts: readonly string[] })

const getCache = memoize((_: Scenario) => new Map<string, VariantDifference[]>())

/** Returns the differences in this order: the release, the clients, the inputs, the switches and the faults. */
export function listVariantDifferences(scenario: Scenario, pair: VariantPair): VariantDifference[] {
  const cache = getCache(scenario)
  const differences = cache.get(pair.join()) ?? findDifferences(scenario, pair)
  cache.set(pair.join(), differences)
  return differences
}

function findDifferences(scenario: Scenario, pair: VariantPair): VariantDifference[] {
  const choices = [releaseInput, ...clientRolesOf(scenario).map(clientInput)]
  const changed = changedInputsOf(scenario).map((input) => underPresentName(scenario, input))
  const inputs = [...choices, ...new Map(changed.map((input) => [input.id, input])).values()].filter((input) =>
    differsIn(input, scenario, pair),
  )
  const switches = listSwitchDifferences(scenario, pair).filter(({ id }) => inputs.every((input) => input.id !== id))
  return [
    ...inputs.map((input) => toDifference(input, scenario, pair)),
    ...switches,
    ...listFaultDifferences(scenario, pair),
  ]
}

/** A renamed setting is listed under its present name, even if all variants have the former one. */
function underPresentName(scenario: Scenario, input: Input): Input {
  const [presentName] = Object.entries(formerNames).find(([, formerName]) => formerName === input.id) ?? []
  return (presentName && inputOf(scenario, presentName)) || input
}

function differsIn(input: Input, scenario: Scenario, pair: VariantPair): boolean {
  if (input.isShared) return false
  const [first, second] = pair.map((variant) => input.get(scenario, variant))
  if (!settingKeys.includes(input.id)) return first !== second && first !== undefined && second !== undefined
  const [isFirstSet, isSecondSet] = pair.map((variant) => isSet(input, scenario, variant))
  // A copy in an older release keeps a setting that it lacks, in case the release changes again.
  const isOnlyParked = pair.some(
    (variant) => input.id in (scenario.variants[variant].parked?.[componentOf(scenario.world.workload)] ?? {}),
  )
  if (isOnlyParked && (first === undefined || second === undefined)) return false
  return isFirstSet !== isSecondSet || (isFirstSet && first !== second)
}

function isSet(input: Input, scenario: Scenario, variant: number): boolean {
  const settings = scenario.variants[variant].config[componentOf(scenario.world.workload)] ?? {}
  return (input.keyIn?.(scenario, variant) ?? input.id) in settings
}

/** Returns the difference in an input, even if both variants have the same value at the moment. */
export function toDifference(input: Input, drawn: Scenario, [first, second]: VariantPair): VariantDifference {
  const values = [input.get(drawn, first), input.get(drawn, second)]
  const hasOtherValue = values[0] !== values[1] && !values.includes(undefined)
  const remove = (scenario: Scenario): Scenario => {
    const value = input.get(scenario, first)
    if (!settingKeys.includes(input.id)) return input.set(scenario, [second], value)
    // Kafka treats some settings differently if they are set, even to their default.
    if (isSet(input, scenario, first))
      return settingInput(scenario, input.id, { isLiteral: true }).set(scenario, [second], value)
    return setSetting(scenario, second, input.keyIn?.(scenario, second) ?? input.id, undefined)
  }
  return { id: input.id, label: input.label, hasOtherValue, input, remove }
}

function listSwitchDifferences({ variants }: Scenario, [first, second]: VariantPair): VariantDifference[] {
  const names = new Set([...changedSwitches(variants[first]), ...changedSwitches(variants[second])])
  const differences: VariantDifference[] = []
  for (const name of names) {
    const values = [first, second].map((variant) => switchValue(variants[variant], name))
    if (values[0] === values[1]) continue
    differences.push({
      id: name,
      label: switchNamed(name).label,
      hasOtherValue: true,
      texts: values.map(formatSwitchValue),
      remove: (scenario) => setSwitch(scenario, second, name, variants[first].knobs?.[name]),
    })
  }
  return differences
}

/** The faults are one difference, whose texts name those that only one of the two variants has. */
function listFaultDifferences(scenario: Scenario, pair: VariantPair): VariantDifference[] {
  const { world, lab } = scenario
  const [ofFirst, ofSecond] = pair.map((variant) => worldOf(scenario, variant).faults)
  const indexes = [...ofFirst.keys()].filter((index) => ofFirst[index].on !== ofSecond[index].on)
  if (indexes.length === 0) return []
  const texts = [ofFirst, ofSecond].map((faults) => {
    const own = indexes.map((index) => faults[index]).filter(({ on }) => on)
    return formatList(own.map((fault) => nameFault(fault, world.nodes, lab))) || 'none'
  })
  const remove = (before: Scenario): Scenario =>
    indexes.reduce((edited, index) => setFaultOverride(edited, pair[1], index, ofFirst[index].on), before)
  return [{ id: 'faults', label: 'Faults', hasOtherValue: true, texts, remove }]
}
