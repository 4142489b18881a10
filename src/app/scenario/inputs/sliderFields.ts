// Chooses the sliders of the page. The other inputs are in Settings.
//
// An input has one field for each group of variants that share its value. For example, if two variants compare request
// timeouts of 30 s and 10 s, that input is split into two fields.
//
// Only the main inputs, which are those that the scenario is about, can get a field. An example can also ask for certain
// sliders by their ids, and those come first. What the user compares, and what decides the result of their edits, takes
// the place of the last ones (leadingInputs.ts).

import type { Input } from '../../../base/scenario/inputs/input.ts'
import { firstSlidersOf, mainInputsOf } from '../../../base/scenario/inputs/mainInputs.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { sliderRangeOf } from './InputSlider.tsx'
import type { LeadingInputs } from './leadingInputs.ts'
import type { ShownInput } from './shownInputs.ts'

export type SliderField = {
  readonly input: Input
  readonly variants: readonly number[]
  /** Other variants have a field of their own for this input. */
  readonly isSplit: boolean
}

/** More would compete with the picture, unless an example needs them. */
export const MAX_FIELDS = 4

/** The order of the inputs, after those that are asked for by name. */
const RANK = { size: 0, settingWithSlider: 1, settingWithChoices: 2, otherSlider: 3, otherChoice: 4 }

/**
 * Returns the fields of an example's drawn variants. The latency is always there. It comes last, unless it is among
 * `leadingIds`, which are the inputs that come even before those that the example asks for.
 */
export function chooseExampleFields(
  shownInputs: readonly ShownInput[],
  scenario: Scenario,
  drawnVariants: readonly number[],
  leadingIds: readonly string[] = [],
): SliderField[] {
  const requestedIds = [...leadingIds, ...firstSlidersOf(scenario)]
  const mainIds = mainInputsOf(scenario)
  // The seed and the length of the run are only in Settings.
  const candidates = shownInputs.filter(
    ({ input: { id }, groups }) => mainIds.includes(id) && id !== 'seed' && id !== 'until' && groups.length > 0,
  )
  candidates.sort((a, b) => rankInput(a, scenario, requestedIds) - rankInput(b, scenario, requestedIds))
  const fields = candidates.flatMap((candidate) => createFields(candidate, drawnVariants))

  const otherFields = chooseOtherFields(fields, scenario, requestedIds)
  if (!leadingIds.includes('latency')) return [...otherFields, ...fields.filter(isLatency)]
  return fields.filter((field) => isLatency(field) || otherFields.includes(field))
}

/**
 * Returns the usual fields in their order, after those that the user compares. A deciding input follows them, before the
 * latency. The last usual ones make room, so that their number stays.
 */
export function withLeadingFields(
  usualFields: readonly SliderField[],
  { compared, deciding }: LeadingInputs,
  drawnVariants: readonly number[],
): readonly SliderField[] {
  const hasField = ({ input }: ShownInput): boolean => usualFields.some((field) => field.input.id === input.id)
  const fieldsOf = (inputs: readonly ShownInput[]): SliderField[] =>
    inputs.flatMap((shown) => createFields(shown, drawnVariants))
  const [first, added] = [fieldsOf(compared), fieldsOf(deciding.filter((shown) => !hasField(shown)))]
  const remaining = usualFields.filter((field) => compared.every(({ input }) => input.id !== field.input.id))
  const lastOther = remaining.findLastIndex((field) => !isLatency(field))
  const fields = [...first, ...remaining.toSpliced(lastOther + 1, 0, ...added)]
  const surplus = fields.length - Math.max(usualFields.length, MAX_FIELDS)
  const byImportance = [...first, ...added, ...remaining].filter((field) => !isLatency(field))
  const droppedFields = surplus > 0 ? byImportance.slice(-surplus) : []
  return fields.filter((field) => !droppedFields.includes(field))
}

/**
 * Returns the first `count` fields of a scenario from New. What its sentence states needs no slider. Their order depends
 * only on which fields there are, so a reload keeps it.
 */
export function chooseOwnFields(
  shownInputs: readonly ShownInput[],
  { compared, deciding }: LeadingInputs,
  scenario: Scenario,
  drawnVariants: readonly number[],
  count: number,
): readonly SliderField[] {
  const leading = [...compared, ...deciding]
  const parts = labOf(scenario).ownSystem?.sentenceOf(scenario) ?? []
  const statedIds = parts.flatMap((part) => (typeof part !== 'string' && part.kind === 'size' ? part.id : []))
  const takenIds = [...statedIds, ...leading.map(({ input }) => input.id)]
  const mainIds = mainInputsOf(scenario)
  const others = shownInputs.filter(
    ({ input: { id, isImplied } }) => mainIds.includes(id) && !isImplied && !takenIds.includes(id),
  )
  const fields = [...leading, ...others].flatMap((shown) => createFields(shown, drawnVariants)).slice(0, count)
  const order = [...compared.map(({ input }) => input.id), ...mainIds, ...takenIds]
  return fields.sort((a, b) => order.indexOf(a.input.id) - order.indexOf(b.input.id))
}

/** Returns a number that is lower for an input that comes earlier. A setting is an input with a key in Kafka or Linux. */
function rankInput({ input, groups }: ShownInput, scenario: Scenario, requestedIds: readonly string[]): number {
  // These ranks are negative, in the order of the list.
  if (requestedIds.includes(input.id)) return requestedIds.indexOf(input.id) - requestedIds.length
  // A size is a number of faulty nodes.
  if (input.isSize) return RANK.size
  const firstVariant = groups[0][0]
  const isSetting = Boolean(input.keyIn?.(scenario, firstVariant))
  if (!sliderRangeOf(input)) return isSetting ? RANK.settingWithChoices : RANK.otherChoice
  // A number that the variants compare is as important as a setting.
  const isSplit = groups.length > 1
  return isSetting || isSplit ? RANK.settingWithSlider : RANK.otherSlider
}

/** Returns a field for each group of variants that has a drawn one, in the order of the drawn variants. */
function createFields({ input, groups, isPartial }: ShownInput, drawnVariants: readonly number[]): SliderField[] {
  const isDrawn = (variant: number): boolean => drawnVariants.includes(variant)
  const findFirstDrawn = (variants: readonly number[]): number => Math.min(...variants.filter(isDrawn))
  const drawnGroups = groups.filter((variants) => variants.some(isDrawn))
  drawnGroups.sort((a, b) => findFirstDrawn(a) - findFirstDrawn(b))
  return drawnGroups.map((variants) => ({ input, variants, isSplit: isPartial ?? groups.length > 1 }))
}

/** Returns the fields that get a place beside those of the latency. `fields` has the most important first. */
function chooseOtherFields(
  fields: readonly SliderField[],
  scenario: Scenario,
  requestedIds: readonly string[],
): SliderField[] {
  const candidates = fields.filter((field) => !isLatency(field))
  const latencyCount = fields.length - candidates.length
  return candidates.filter((field, index) => {
    // Two settings with choices in a row, such as the group protocol and the instance ID, are alternative remedies, and
    // should be seen together. So the second may take the place that the latency would count for.
    const completesPair =
      index > 0 && isSettingWithChoices(candidates[index - 1], scenario) && isSettingWithChoices(field, scenario)
    const maxCount = completesPair ? MAX_FIELDS : MAX_FIELDS - latencyCount
    return index < maxCount || requestedIds.includes(field.input.id)
  })
}

const isLatency = ({ input }: SliderField): boolean => input.id === 'latency'

function isSettingWithChoices({ input, variants, isSplit }: SliderField, scenario: Scenario): boolean {
  return !isSplit && !sliderRangeOf(input) && input.keyIn?.(scenario, variants[0]) !== undefined
}

/** Returns a key that tells a field from the others: the id of its input, and its first variant. */
export const fieldKeyOf = ({ id }: Input, [firstVariant]: readonly number[]): string => `${id} ${firstVariant}`
