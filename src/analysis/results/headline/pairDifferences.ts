// What 2 variants of a scenario differ in.

import { memoize } from '../../../base/core/memoize.ts'
import { lowerFirst } from '../../../base/core/text/grammar.ts'
import { releaseName } from '../../../base/kafka/releases.ts'
import { settingKeys } from '../../../base/kafka/settings/form.ts'
import { formerNames } from '../../../base/kafka/settings/settings.ts'
import { formatInputValue } from '../../../base/scenario/inputs/input.ts'
import { changedInputsOf, inputOf } from '../../../base/scenario/inputs/inputs.ts'
import { componentOf } from '../../../base/scenario/labs.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { changedSwitches, switchNamed, switchValue } from '../../../base/scenario/switches.ts'
import { isFaultEnabledIn } from '../../../base/scenario/variantWorld.ts'

/** `isOfRelease`: only one of the releases has the setting. */
type PairDifference = { readonly text: string; readonly isOfRelease?: boolean }

/** Each has a phrase such as `acks (1 and all)`. Defaults are part of the release. */
export function pairDifferencesOf(scenario: Scenario, first: number, second: number): PairDifference[] {
  const [known, key] = [knownOf(scenario), `${first} ${second}`]
  const differences = known.get(key) ?? findDifferences(scenario, first, second)
  known.set(key, differences)
  return differences
}

const knownOf = memoize((_: Scenario) => new Map<string, PairDifference[]>())

function findDifferences(scenario: Scenario, first: number, second: number): PairDifference[] {
  const pair = [first, second]
  const [a, b] = pair.map((index) => scenario.variants[index])
  const component = componentOf(scenario.world.workload)
  const presentKey = (key: string): string => Object.keys(formerNames).find((each) => formerNames[each] === key) ?? key
  const keys = new Set([a, b].flatMap(({ config }) => Object.keys(config[component] ?? {})).map(presentKey))
  const settings = [...keys].flatMap((key) => inputOf(scenario, key) ?? [])
  const inputs = [...changedInputsOf(scenario).filter(({ id }) => !settingKeys.includes(id)), ...settings].flatMap(
    (input) => {
      const given = pair.map((index) => input.get(scenario, index))
      const values = given.map((value) => (value === undefined ? 'none' : formatInputValue(input, value)))
      return input.id !== 'kafka' && new Set(values).size > 1
        ? {
            id: input.id,
            isOfRelease: given.includes(undefined),
            text: `${input.keyIn ? input.id : `the ${lowerFirst(input.label)}`} (${values.join(' and ')})`,
          }
        : []
    },
  )
  const switches = [...new Set([a, b].flatMap(changedSwitches))].filter(
    (name) => switchValue(a, name) !== switchValue(b, name) && inputs.every(({ id }) => id !== name),
  )
  const hasOtherFaults = scenario.world.faults.some(
    (fault, n) => isFaultEnabledIn(a, n, fault) !== isFaultEnabledIn(b, n, fault),
  )
  return [
    ...(a.kafka === b.kafka ? [] : [{ text: `the release (${releaseName(a.kafka)} and ${releaseName(b.kafka)})` }]),
    ...inputs,
    ...switches.map((name) => ({ text: `the behavior “${switchNamed(name).label}”` })),
    ...(hasOtherFaults ? [{ text: 'their faults' }] : []),
  ]
}
