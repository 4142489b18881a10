// Lists all that two variants of a scenario differ in. Their names may state only one difference, and a headline must not
// credit that one with the result if there are more. Each difference is a phrase that can follow "They differ in":
//
//   the release (Kafka 2.6 and Kafka 2.7)
//   acks (1 and all)
//   their faults
//
// A default that differs between the releases is not listed, since it is part of the release.

import { memoize } from '../../../base/core/memoize.ts'
import { lowerFirst } from '../../../base/core/text/grammar.ts'
import { releaseName } from '../../../base/kafka/releases.ts'
import { settingKeys } from '../../../base/kafka/settings/form.ts'
import { formerNames } from '../../../base/kafka/settings/settings.ts'
import { formatInputValue, type Input } from '../../../base/scenario/inputs/input.ts'
import { changedInputsOf, inputOf } from '../../../base/scenario/inputs/inputs.ts'
import { componentOf } from '../../../base/scenario/labs.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { changedSwitches, switchNamed, switchValue } from '../../../base/scenario/switches.ts'
import { isFaultEnabledIn } from '../../../base/scenario/variantWorld.ts'

export type PairDifference = {
  readonly text: string
  /** The id of the input that differs, which is `kafka` for the release. Faults and switches have none. */
  readonly id?: string
  /** Only one of the two releases has the setting. */
  readonly isOfRelease?: boolean
}

/** A difference in an input, which is a value that the user can edit: a setting, or a latency, for example. */
type InputDifference = PairDifference & { readonly id: string }

/** Returns the differences of a scenario that are already known, by the indexes of the two variants. */
const getCache = memoize((_: Scenario) => new Map<string, PairDifference[]>())

/** Returns the differences between the variants with these indexes. */
export function pairDifferencesOf(scenario: Scenario, first: number, second: number): PairDifference[] {
  const cache = getCache(scenario)
  const key = `${first} ${second}`
  const differences = cache.get(key) ?? findDifferences(scenario, first, second)
  cache.set(key, differences)
  return differences
}

function findDifferences(scenario: Scenario, first: number, second: number): PairDifference[] {
  const a = scenario.variants[first]
  const b = scenario.variants[second]
  const differences: PairDifference[] = []
  if (a.kafka !== b.kafka) {
    differences.push({ id: 'kafka', text: `the release (${releaseName(a.kafka)} and ${releaseName(b.kafka)})` })
  }

  const inputDifferences = findInputDifferences(scenario, first, second)
  differences.push(...inputDifferences)

  // A switch that the user can also edit as an input, such as the mode of the cluster, is listed only once.
  for (const name of new Set([...changedSwitches(a), ...changedSwitches(b)])) {
    if (switchValue(a, name) === switchValue(b, name)) continue
    const isListedAsInput = inputDifferences.some(({ id }) => id === name)
    if (!isListedAsInput) differences.push({ text: `the behavior “${switchNamed(name).label}”` })
  }

  const doFaultsDiffer = scenario.world.faults.some(
    (fault, index) => isFaultEnabledIn(a, index, fault) !== isFaultEnabledIn(b, index, fault),
  )
  if (doFaultsDiffer) differences.push({ text: 'their faults' })
  return differences
}

/** Returns the differences in the changed inputs that are no settings, and then in the settings that either variant sets. */
function findInputDifferences(scenario: Scenario, first: number, second: number): InputDifference[] {
  const settings = findExplicitSettings(scenario, [first, second])
  const otherInputs = changedInputsOf(scenario).filter(({ id }) => !settingKeys.includes(id))

  const differences: InputDifference[] = []
  for (const input of [...otherInputs, ...settings]) {
    // The release is an input too, but it has its own phrase.
    if (input.id === 'kafka') continue
    const values = [input.get(scenario, first), input.get(scenario, second)]
    const texts = values.map((value) => (value === undefined ? 'none' : formatInputValue(input, value)))
    if (texts[0] === texts[1]) continue
    // Only an input with a key in Kafka or Linux has `keyIn`. It is named by that key, and any other by its label.
    const name = input.keyIn ? input.id : `the ${lowerFirst(input.label)}`
    differences.push({
      id: input.id,
      isOfRelease: values.includes(undefined),
      text: `${name} (${texts.join(' and ')})`,
    })
  }
  return differences
}

/** Returns the inputs of the settings that are in the configuration of any of these variants. */
function findExplicitSettings(scenario: Scenario, variants: readonly number[]): Input[] {
  const component = componentOf(scenario.world.workload)
  const storedKeys = variants.flatMap((variant) => Object.keys(scenario.variants[variant].config[component] ?? {}))
  const keys = new Set(storedKeys.map(toPresentKey))
  return [...keys].map((key) => inputOf(scenario, key)).filter((input) => input !== undefined)
}

/** Returns today's key of a setting that an old release has under another name. Any other key stays as it is. */
function toPresentKey(key: string): string {
  return Object.keys(formerNames).find((presentKey) => formerNames[presentKey] === key) ?? key
}
