// Finds what a change does to a variant besides its own steps, so that its card can list that too.
//
// For example, an upgrade from Kafka 0.9 to 3.9 also changes the default of acks from 1 to all.

import { formatList } from '../../base/core/text/grammar.ts'
import { withoutPrefix } from '../../base/kafka/settings/consumerKeys.ts'
import { formatInputValue, type Input } from '../../base/scenario/inputs/input.ts'
import { releaseInput, variableInputsOf } from '../../base/scenario/inputs/inputs.ts'
import { componentOf } from '../../base/scenario/labs.ts'
import type { Scenario, SwitchName } from '../../base/scenario/scenario.ts'
import { switchNamed } from '../../base/scenario/switches.ts'
import { keyInForce } from '../causes/changes.ts'
import { applyValueChanges, type ValueChange } from '../results/applied.ts'

/** Returns sentences about the side effects of an advice, or undefined if there are none. `before` has one variant. */
export function describeSideEffects(before: Scenario, settings: readonly ValueChange[]): string | undefined {
  const after = applyValueChanges(before, 0, settings)
  // A setting has the id of its input, and the key of the variant's release or client. They can differ.
  const advisedIds = settings.flatMap(({ input, id }) => [input.id, id])
  const isAdvised = (input: Input): boolean =>
    advisedIds.includes(input.id) || advisedIds.includes(keyInForce(after, input))
  const otherInputs = variableInputsOf(after).filter((input) => !isAdvised(input))
  const sentences: string[] = []

  const changes = describeChangedValues(otherInputs, before, after)
  if (changes.length > 0) {
    const isUpgrade = advisedIds.includes(releaseInput.id)
    const list = formatList(changes)
    sentences.push(isUpgrade ? `The upgrade also changes ${list}.` : `This also changes ${list}.`)
  }

  const ignored = [...listIgnoredKeys(before, after), ...listIgnoredSwitches(before, after)]
  if (ignored.length > 0) sentences.push(`The new release ignores what you set for ${formatList(ignored)}.`)
  return sentences.length > 0 ? sentences.join(' ') : undefined
}

/** Returns a phrase for each input that has another value afterward, such as `acks from 1 to all`. */
function describeChangedValues(inputs: readonly Input[], before: Scenario, after: Scenario): string[] {
  const phrases = new Set<string>()
  const inputsBefore = variableInputsOf(before)
  for (const input of inputs) {
    const settingKey = input.keyIn?.(after, 0)
    // A setting knows its former name, so it also finds its value in an older release.
    const inputBefore = settingKey ? input : inputsBefore.find(({ id }) => id === input.id)
    const from = inputBefore?.get(before, 0)
    const to = input.get(after, 0)
    if (from === undefined || to === undefined || String(from) === String(to)) continue

    // A setting is written as in a properties file, and any other input as in the form.
    if (settingKey) phrases.add(`${withoutPrefix(settingKey)} from ${from} to ${to}`)
    else phrases.add(`“${input.label}” from ${formatInputValue(input, from)} to ${formatInputValue(input, to)}`)
  }
  return [...phrases]
}

/** Returns the keys that the user has set, and that the new release does not have. A variant keeps those in `parked`. */
function listIgnoredKeys(before: Scenario, after: Scenario): string[] {
  const component = componentOf(before.world.workload)
  const usersKeys = Object.keys(before.variants[0].config[component] ?? {})
  const parkedSettings = after.variants[0].parked?.[component] ?? {}
  return usersKeys.filter((key) => key in parkedSettings).map(withoutPrefix)
}

/** Returns the labels of the switches that the user has set, and that the new release does not have. A variant has them in `knobs`. */
function listIgnoredSwitches(before: Scenario, after: Scenario): string[] {
  const usersSwitches = Object.keys(before.variants[0].knobs ?? {}) as SwitchName[]
  const keptSwitches = after.variants[0].knobs ?? {}
  const ignoredSwitches = usersSwitches.filter((name) => !(name in keptSwitches))
  return ignoredSwitches.map((name) => `“${switchNamed(name).label}”`)
}
