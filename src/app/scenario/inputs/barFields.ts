// Chooses the fields of the input bar, which is the row of sliders above the picture. The other inputs are in Settings.
//
// An input has one field for each group of variants that share its value. For example, if two variants compare request
// timeouts of 30 s and 10 s, that input is split into two fields. The most important fields are taken while they fit.
// Sizes are in pixels at the usual font size, as in inputs.css.
//
// Only the main inputs, which are those that the scenario is about, can get a field. An example can also ask for
// certain sliders by their ids, and those come first. What the user compares, and what decides the result of their edits,
// takes the place of the last ones (leadingInputs.ts).

import { sum } from '../../../base/core/sum.ts'
import type { Input } from '../../../base/scenario/inputs/input.ts'
import { firstSlidersOf, mainInputsOf } from '../../../base/scenario/inputs/mainInputs.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { estimateWidth } from '../../../drawing/timeline/laneNames.ts'
import { sliderRangeOf, subtitleOf } from './InputSlider.tsx'
import type { LeadingInputs } from './leadingInputs.ts'
import type { ShownInput } from './shownInputs.ts'

export type BarField = {
  readonly input: Input
  readonly variants: readonly number[]
  /** Other variants have a field of their own for this input. */
  readonly isSplit: boolean
  readonly width: number
}

/** The bar has at least this many fields, however narrow it is. */
const MIN_FIELDS = 2
/** More would compete with the picture, unless an example needs them. */
const MAX_FIELDS = 4
const GAP = 20
const MARGINS = 32
const MIN_FIELD_WIDTH = 152
const LABEL_FONT_SIZE = 12
/** The typed value beside the label. */
const VALUE_WIDTH = { count: 68, withUnit: 88, long: 108 }
/** One character of the key below the slider. */
const KEY_CHARACTER_WIDTH = 7.1
/** The buttons beside the sliders. */
const ACTIONS_WIDTH = 308
/** The sentence before the sliders of a scenario from New. */
const SENTENCE_WIDTH = 460

/** The order of the inputs, after those that are asked for by name. */
const RANK = { size: 0, settingWithSlider: 1, settingWithChoices: 2, otherSlider: 3, otherChoice: 4 }

/**
 * Returns the fields of the drawn variants that fit into the bar. The latency is always there. It comes last, unless it
 * is among `leadingIds`, which are the inputs that come even before those that the example asks for.
 */
export function chooseBarFields(
  shownInputs: readonly ShownInput[],
  scenario: Scenario,
  drawnVariants: readonly number[],
  barWidth: number,
  leadingIds: readonly string[] = [],
): BarField[] {
  const requestedIds = [...leadingIds, ...firstSlidersOf(scenario)]
  const mainIds = mainInputsOf(scenario)
  // The seed and the length of the run are only in Settings.
  const candidates = shownInputs.filter(
    ({ input: { id }, groups }) => mainIds.includes(id) && id !== 'seed' && id !== 'until' && groups.length > 0,
  )
  candidates.sort((a, b) => rankInput(a, scenario, requestedIds) - rankInput(b, scenario, requestedIds))
  const fields = candidates.flatMap((candidate) => createFields(candidate, scenario, drawnVariants))

  const latencyFields = fields.filter(isLatency)
  const otherFields = chooseOtherFields(fields, scenario, barWidth, requestedIds)
  if (!leadingIds.includes('latency')) return [...otherFields, ...latencyFields]
  return fields.filter((field) => isLatency(field) || otherFields.includes(field))
}

/** Returns the usual fields with the leading inputs in front. The last usual ones make room, so that the bar keeps its rows. */
export function withLeadingFields(
  usualFields: readonly BarField[],
  { compared, deciding }: LeadingInputs,
  scenario: Scenario,
  drawnVariants: readonly number[],
  barWidth: number,
): readonly BarField[] {
  const hasField = ({ input }: ShownInput): boolean => usualFields.some((field) => field.input.id === input.id)
  // A phone, whose `barWidth` is 0, has only one slider beside the latency. The user may just have moved it, so it stays.
  const added = barWidth > 0 ? deciding.filter((shown) => !hasField(shown)) : []
  const leading = [...compared, ...added]
  if (leading.length === 0) return usualFields
  const remaining = usualFields.filter((field) => leading.every(({ input }) => input.id !== field.input.id))
  const fields = [...leading.flatMap((shown) => createFields(shown, scenario, drawnVariants)), ...remaining]

  const reservedWidth = hasRoomForActions(usualFields, barWidth) ? ACTIONS_WIDTH : 0
  const isTooLong = (): boolean =>
    fields.length > Math.max(usualFields.length, MAX_FIELDS) || MARGINS + sumWidths(fields) + reservedWidth > barWidth
  while (fields.length > MIN_FIELDS && isTooLong())
    fields.splice(
      fields.findLastIndex((field) => !isLatency(field)),
      1,
    )
  return fields
}

/** Returns the fields that fit beside the sentence of a scenario from New. What the sentence states needs no slider. */
export function chooseFieldsBesideSentence(
  shownInputs: readonly ShownInput[],
  { compared, deciding }: LeadingInputs,
  scenario: Scenario,
  drawnVariants: readonly number[],
  barWidth: number,
): readonly BarField[] {
  const leading = [...compared, ...deciding]
  const parts = labOf(scenario).ownSystem?.sentenceOf(scenario) ?? []
  const statedIds = parts.flatMap((part) => (typeof part !== 'string' && part.kind === 'size' ? part.id : []))
  const takenIds = [...statedIds, ...leading.map(({ input }) => input.id)]
  const mainIds = mainInputsOf(scenario)
  const others = shownInputs.filter(
    ({ input: { id, isImplied } }) => mainIds.includes(id) && !isImplied && !takenIds.includes(id),
  )
  const fields = [...leading, ...others].flatMap((shown) => createFields(shown, scenario, drawnVariants))
  const fits = (count: number): boolean => hasRoomForActions(fields.slice(0, count), barWidth - SENTENCE_WIDTH)
  return fields.filter((_, index) => index < MIN_FIELDS || (index < MAX_FIELDS && fits(index + 1)))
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
function createFields(
  { input, groups, isPartial }: ShownInput,
  scenario: Scenario,
  drawnVariants: readonly number[],
): BarField[] {
  const isDrawn = (variant: number): boolean => drawnVariants.includes(variant)
  const findFirstDrawn = (variants: readonly number[]): number => Math.min(...variants.filter(isDrawn))
  const drawnGroups = groups.filter((variants) => variants.some(isDrawn))
  drawnGroups.sort((a, b) => findFirstDrawn(a) - findFirstDrawn(b))
  return drawnGroups.map((variants) => ({
    input,
    variants,
    isSplit: isPartial ?? groups.length > 1,
    width: estimateFieldWidth(input, scenario, variants),
  }))
}

function estimateFieldWidth(input: Input, scenario: Scenario, variants: readonly number[]): number {
  const labelLineWidth = estimateWidth(input.label, LABEL_FONT_SIZE) + estimateValueWidth(input)
  const keyLineWidth = subtitleOf(input, scenario, variants).length * KEY_CHARACTER_WIDTH
  return Math.max(MIN_FIELD_WIDTH, labelLineWidth, keyLineWidth)
}

/** The width does not depend on the value, which changes under the pointer. `retries` is 2,147,483,647 by default. */
function estimateValueWidth({ id, bounds, total }: Input): number {
  if (!bounds) return 0
  if (id === 'retries') return VALUE_WIDTH.long
  return bounds.unit === '' && total === undefined ? VALUE_WIDTH.count : VALUE_WIDTH.withUnit
}

/** Returns the fields that get a place beside those of the latency. `fields` has the most important first. */
function chooseOtherFields(
  fields: readonly BarField[],
  scenario: Scenario,
  barWidth: number,
  requestedIds: readonly string[],
): BarField[] {
  const latencyFields = fields.filter(isLatency)
  const candidates = fields.filter((field) => !isLatency(field))
  const minCount = latencyFields.length > 0 ? MIN_FIELDS - 1 : MIN_FIELDS
  let freeWidth = barWidth - MARGINS + GAP - sumWidths(latencyFields)

  const chosenFields: BarField[] = []
  for (const [index, field] of candidates.entries()) {
    freeWidth -= field.width + GAP
    // Two settings with choices in a row, such as the group protocol and the instance ID, are alternative remedies, and
    // should be seen together. So the second may take the place that the latency would count for, and the bar gets one
    // more field.
    const completesPair =
      index > 0 && isSettingWithChoices(candidates[index - 1], scenario) && isSettingWithChoices(field, scenario)
    const maxCount = completesPair ? MAX_FIELDS : MAX_FIELDS - latencyFields.length
    const isWanted = index < maxCount || requestedIds.includes(field.input.id)
    // The first fields are taken even if they do not fit. A requested one may exceed the maximum, but has to fit.
    if (index < minCount || (isWanted && freeWidth >= 0)) chosenFields.push(field)
  }
  return chosenFields
}

const isLatency = ({ input }: BarField): boolean => input.id === 'latency'

function isSettingWithChoices({ input, variants, isSplit }: BarField, scenario: Scenario): boolean {
  return !isSplit && !sliderRangeOf(input) && input.keyIn?.(scenario, variants[0]) !== undefined
}

const sumWidths = (fields: readonly BarField[]): number => sum(fields.map(({ width }) => width + GAP))

/** Returns whether the buttons fit beside the fields. */
export const hasRoomForActions = (fields: readonly BarField[], barWidth: number): boolean =>
  MARGINS + sumWidths(fields) + ACTIONS_WIDTH <= barWidth

/** Returns a key that tells a field from the others: the id of its input, and its first variant. */
export const fieldKeyOf = ({ id }: Input, [firstVariant]: readonly number[]): string => `${id} ${firstVariant}`
