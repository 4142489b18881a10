// Finds what a change does to a variant besides its own steps, so that its card can list that too.
//
// For example, an upgrade from Kafka 0.9 to 3.9 also changes the default of acks from 1 to all.

import { formatList } from '../../base/core/text/grammar.ts'
import { withoutPrefix } from '../../base/kafka/settings/consumerKeys.ts'
import type { Value } from '../../base/kafka/settings/types.ts'
import { formatInputValue, type Input } from '../../base/scenario/inputs/input.ts'
import { releaseInput, variableInputsOf } from '../../base/scenario/inputs/inputs.ts'
import { componentOf } from '../../base/scenario/labs.ts'
import type { Scenario, SwitchName } from '../../base/scenario/scenario.ts'
import { switchNamed } from '../../base/scenario/switches.ts'
import type { Advice } from '../results/analysis.ts'
import { keyInForce } from './changes.ts'

/** Returns sentences about the side effects, or undefined if there are none. `before` has one variant. */
export function describeSideEffects(
  before: Scenario,
  { settings, apply }: Pick<Advice, 'settings' | 'apply'>,
): string | undefined {
  const after = apply(before, 0)
  const listedIds = settings.flatMap(({ input, id }) => [input.id, id])
  const otherInputs = variableInputsOf(after).filter(
    (input) => !listedIds.includes(input.id) && !listedIds.includes(keyInForce(after, input)),
  )
  const changes = formatList(changedValuesOf(otherInputs, before, after))
  const removed = formatList([...removedKeysOf(before, after), ...removedSwitchesOf(before, after)])
  const isUpgrade = listedIds.includes(releaseInput.id)
  const sentences: string[] = []
  if (changes) sentences.push(isUpgrade ? `The upgrade also changes ${changes}.` : `This also changes ${changes}.`)
  if (removed) sentences.push(`The new release ignores what you set for ${removed}.`)
  return sentences.join(' ') || undefined
}

/** Returns a phrase for each input that has another value afterward, such as `acks from 1 to all`. */
function changedValuesOf(inputs: readonly Input[], before: Scenario, after: Scenario): string[] {
  const phrases = new Set<string>()
  const earlierInputs = variableInputsOf(before)
  for (const input of inputs) {
    const key = input.keyIn?.(after, 0)
    // A setting knows its former name, so it also finds its value in an older release.
    const earlier = key ? input : earlierInputs.find(({ id }) => id === input.id)
    const [from, to] = [earlier?.get(before, 0), input.get(after, 0)]
    if (from === undefined || to === undefined || String(from) === String(to)) continue
    const name = key ? withoutPrefix(key) : `“${input.label}”`
    const format = (value: Value): string => (key ? String(value) : formatInputValue(input, value))
    phrases.add(`${name} from ${format(from)} to ${format(to)}`)
  }
  return [...phrases]
}

/** Returns the keys that the user has set, and that the new release does not have. */
function removedKeysOf(before: Scenario, after: Scenario): string[] {
  const component = componentOf(before.world.workload)
  const unused = after.variants[0].parked?.[component] ?? {}
  return Object.keys(before.variants[0].config[component] ?? {})
    .filter((key) => key in unused)
    .map(withoutPrefix)
}

/** Returns the labels of the switches that the user has set, and that the new release does not have. */
function removedSwitchesOf(before: Scenario, after: Scenario): string[] {
  const kept = after.variants[0].knobs ?? {}
  const names = Object.keys(before.variants[0].knobs ?? {}) as SwitchName[]
  return names.filter((name) => !(name in kept)).map((name) => `“${switchNamed(name).label}”`)
}
