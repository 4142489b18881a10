// Chooses the inputs that the page shows, and their fields. The first few are sliders, and the drawer has the others.

import { capitalize, lowerFirst } from '../../../base/core/text/grammar.ts'
import { settingKeys, settingKeysIn } from '../../../base/kafka/settings/form.ts'
import { librdkafkaKeyOf } from '../../../base/kafka/settings/librdkafkaKeys.ts'
import { DRAFT_KEY, formerNames } from '../../../base/kafka/settings/settings.ts'
import { basePresetOf } from '../../../base/scenario/findPreset.ts'
import type { Input } from '../../../base/scenario/inputs/input.ts'
import { changedInputsOf, inputOf, inputsOf } from '../../../base/scenario/inputs/inputs.ts'
import { mainInputsOf } from '../../../base/scenario/inputs/mainInputs.ts'
import { settingInput } from '../../../base/scenario/inputs/settings.ts'
import type { Scenario, Variant } from '../../../base/scenario/scenario.ts'

/** Lists of variants that share a field. */
export type Groups = readonly (readonly number[])[]

export type InputLayout = { readonly rows: readonly { readonly id: string; readonly groups: Groups }[] }

/** What the rows depend on, besides the scenario. */
type LayoutChoices = {
  /** The scenario before the user's edits. Variants that have their own fields there keep them. */
  readonly baseline?: Scenario | undefined
  /** The fields that the user has split or joined, by the id of their input. */
  readonly chosenGroups?: ReadonlyMap<string, Groups>
  /** The inputs that stay in the drawer, although they are no longer changed. */
  readonly keptIds?: readonly string[]
}

/** The setting that does the same job in a release that lacks the key. */
const counterparts: { readonly [key: string]: string | undefined } = {
  ...formerNames,
  [formerNames.acks]: 'acks',
  'max.block.ms': 'metadata.fetch.timeout.ms',
  'socket.connection.setup.timeout.ms': DRAFT_KEY,
}

/** The inputs by id, as the page edits them: a setting also stands for its counterpart, unless that is among `listed`. */
export function panelInputsOf(scenario: Scenario, listed: readonly string[]): ReadonlyMap<string, Input> {
  const inputs = new Map(inputsOf(scenario).map((input) => [input.id, input]))
  for (const key of settingKeysIn(scenario)) {
    const counterpart = counterparts[key]
    if (!counterpart) continue
    const input = settingInput(scenario, key, { counterpart: listed.includes(counterpart) ? '' : counterpart })
    if (groupVariants(input, scenario).length > 0) inputs.set(key, input)
    else inputs.delete(key)
  }
  if (inputs.has(CONSUMER_REQUEST_KEY))
    for (const id of listed) {
      const input = inputs.get(id)
      if (input?.bounds?.unit === 'ms') inputs.set(id, withClient(input))
    }
  return inputs
}

/** Only a scenario with both a producer and consumers has this input. */
const CONSUMER_REQUEST_KEY = 'consumer.request.timeout.ms'

/** A slider shows the key in place of the note, and both clients have `request.timeout.ms`. So its label names the client. */
function withClient(input: Input): Input {
  const { note, ...rest } = input
  return note === 'producer' || note === 'consumer'
    ? { ...rest, label: `${capitalize(note)} ${lowerFirst(input.label)}` }
    : input
}

/** The main inputs, and then other changed values. */
export function layOutInputs(scenario: Scenario, choices: LayoutChoices = {}): InputLayout {
  const { baseline, chosenGroups, keptIds = [] } = choices
  const preset = basePresetOf(scenario)
  const main = mainInputsOf(scenario)
  const isCovered = (id: string): boolean =>
    id === 'until' ||
    (id === 'recordEvery' && main.includes('rate')) ||
    main.some((each) => counterparts[each] === id || id.startsWith(`${each}.`))
  const changed = changedInputsOf(scenario).filter(
    (input) => !isCovered(input.id) && !(preset && hasValuesOf(preset.scenario, input, scenario)),
  )
  const wanted = [...new Set([...main, ...keptIds, ...changed.map(({ id }) => id)])].filter((id) => id !== 'until')
  const inputs = panelInputsOf(scenario, wanted)
  const ids = [...wanted.filter((id) => inputs.has(id)), 'until']
  const inputsBefore = baseline && panelInputsOf(baseline, wanted)
  const rows = ids.flatMap((id) => {
    const input = inputs.get(id)
    const inputBefore = inputsBefore?.get(id)
    const earlier = chosenGroups?.get(id) ?? (baseline && inputBefore && groupVariants(inputBefore, baseline))
    return input ? [{ id, groups: groupVariants(input, scenario, earlier) }] : []
  })
  return { rows }
}

/** Whether each variant has a value that the preset has too, or the default. */
function hasValuesOf(preset: Scenario, { id, get }: Input, scenario: Scenario): boolean {
  const original = inputOf(preset, id)
  const values = preset.variants.map((_, variant) => original?.get(preset, variant))
  const isSet = ({ config }: Variant): boolean =>
    !settingKeys.includes(id) || Object.values(config).some((each) => id in each || librdkafkaKeyOf(id) in each)
  return scenario.variants.every((each, variant) => !isSet(each) || values.includes(get(scenario, variant)))
}

/**
 * Groups the variants by value, so that one edit cannot erase a comparison. Variants that were apart in `earlier` stay
 * apart, so that a field does not vanish when it is given its neighbor's value.
 */
export function groupVariants(
  input: Pick<Input, 'get' | 'isShared'>,
  scenario: Scenario,
  earlier: Groups = [],
): Groups {
  if (input.isShared) return [[...scenario.variants.keys()]]
  const groups = new Map<string, number[]>()
  for (const variant of scenario.variants.keys()) {
    const value = input.get(scenario, variant)
    const key = `${value} ${earlier.length > 1 ? earlier.findIndex((group) => group.includes(variant)) : 0}`
    if (value !== undefined) groups.set(key, [...(groups.get(key) ?? []), variant])
  }
  return [...groups.values()]
}
