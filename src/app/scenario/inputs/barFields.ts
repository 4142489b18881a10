// Chooses the fields of the input bar. Sizes are in pixels at the usual font size, as in inputs.css.

import { sum } from '../../../base/core/sum.ts'
import type { Input } from '../../../base/scenario/inputs/input.ts'
import { firstSlidersOf, mainInputsOf } from '../../../base/scenario/inputs/mainInputs.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { estimateWidth } from '../../../drawing/timeline/laneNames.ts'
import { sliderRangeOf, subtitleOf } from './InputSlider.tsx'
import type { ShownInput } from './shownInputs.ts'

export type BarField = {
  readonly input: Input
  readonly variants: readonly number[]
  readonly isSplit: boolean
  readonly width: number
}

/** More would compete with the picture, unless an example needs them. */
const MAX_FIELDS = 4
const GAP = 20
const LEAST_WIDTH = 152
/** The typed value beside the label. */
const VALUE_WIDTH = { usual: 76, long: 124 }
const MARGINS = 32
/** The buttons beside the sliders. */
const ACTIONS_WIDTH = 308
const MONO_CHARACTER = 7.1

/** It does not depend on the value, which changes under the pointer. `retries` is 2,147,483,647 by default. */
function valueWidthOf({ id, bounds }: Input): number {
  return bounds ? VALUE_WIDTH[id === 'retries' ? 'long' : 'usual'] : 0
}

/**
 * The sliders that an example asks for come first, then its size, Kafka's settings, other numbers, and choices. The seed and
 * the run length are in the drawer.
 */
function rankOf({ input, groups }: ShownInput, scenario: Scenario, first: readonly string[]): number {
  if (first.includes(input.id)) return first.indexOf(input.id) - first.length - 1
  if (input.isSize) return -1
  if (!sliderRangeOf(input)) return input.keyIn?.(scenario, groups[0][0]) ? 1 : 3
  return input.keyIn?.(scenario, groups[0][0]) || groups.length > 1 ? 0 : 2
}

const isChoice = ({ input, variants, isSplit }: BarField, scenario: Scenario): boolean =>
  !isSplit && !sliderRangeOf(input) && input.keyIn?.(scenario, variants[0]) !== undefined

/**
 * The fields of the drawn variants that fit into the bar, and at least two. The latency is always there. It comes last,
 * unless it is among `leading`, which are the ids of the inputs that come before those of the example.
 */
export function barFieldsOf(
  shown: readonly ShownInput[],
  scenario: Scenario,
  drawn: readonly number[],
  barWidth: number,
  leading: readonly string[] = [],
): BarField[] {
  const first = [...leading, ...firstSlidersOf(scenario)]
  const main = mainInputsOf(scenario)
  const firstDrawnOf = (variants: readonly number[]): number =>
    Math.min(...variants.filter((each) => drawn.includes(each)))
  const fields = shown
    .filter(
      ({ input, groups }) => main.includes(input.id) && !['seed', 'until'].includes(input.id) && groups.length > 0,
    )
    .toSorted((a, b) => rankOf(a, scenario, first) - rankOf(b, scenario, first))
    .flatMap(({ input, groups }) =>
      groups
        .filter((variants) => variants.some((variant) => drawn.includes(variant)))
        .sort((a, b) => firstDrawnOf(a) - firstDrawnOf(b))
        .map((variants): BarField => {
          const label = estimateWidth(input.label, 12) + valueWidthOf(input)
          const width = Math.max(LEAST_WIDTH, label, subtitleOf(input, scenario, variants).length * MONO_CHARACTER)
          return { input, variants, isSplit: groups.length > 1, width }
        }),
    )
  const latency = fields.filter(({ input }) => input.id === 'latency')
  const leastOthers = latency.length > 0 ? 1 : 2
  let left = barWidth - MARGINS + GAP - widthOf(latency)
  const others = fields
    .filter((field) => !latency.includes(field))
    .filter(({ input, width }, n, all) => {
      left -= width + GAP
      // Settings with choices, such as a protocol and an instance ID, are alternatives. So 2 of them stay together.
      const isPair = n > 0 && isChoice(all[n - 1], scenario) && isChoice(all[n], scenario)
      return (
        n < leastOthers || (left >= 0 && (n < MAX_FIELDS - (isPair ? 0 : latency.length) || first.includes(input.id)))
      )
    })
  return leading.includes('latency')
    ? fields.filter((field) => others.includes(field) || latency.includes(field))
    : [...others, ...latency]
}

const widthOf = (fields: readonly BarField[]): number => sum(fields.map(({ width }) => width + GAP))

/** Whether the buttons fit beside the fields. */
export const hasRoomForActions = (fields: readonly BarField[], barWidth: number): boolean =>
  MARGINS + widthOf(fields) + ACTIONS_WIDTH <= barWidth

export const fieldKeyOf = ({ id }: Input, [variant]: readonly number[]): string => `${id} ${variant}`
