// Reads, writes and applies an axis, which is an input that a sweep varies, with the values to try.
//
// A user types an axis as `linger.ms=0..100`, `acks=1,all` or `kafka=3.7..4.4`. The search treats all of them alike, as
// positions, which are whole numbers. For `linger.ms`, a position is the value itself, from 0 to 100. For `acks`, it is an
// index into the list of values, so 0 is `1` and 1 is `all`. A variant's "own" value is the one in the user's scenario.

import { formatList } from '../../base/core/text/grammar.ts'
import { formatDecimal } from '../../base/core/text/number.ts'
import { matchWord, similarWord } from '../../base/core/text/spelling.ts'
import { parseTypedNumber, type Unit } from '../../base/core/text/typedNumber.ts'
import { settingKeys } from '../../base/kafka/settings/form.ts'
import { librdkafkaKeyOf, QUEUE_KBYTES_KEY, settingIdOf } from '../../base/kafka/settings/librdkafkaKeys.ts'
import { INT_MAX } from '../../base/kafka/settings/numberLimits.ts'
import type { Value } from '../../base/kafka/settings/types.ts'
import { formatInputValue, type Input, parseInput } from '../../base/scenario/inputs/input.ts'
import { inputNamed, inputOf, variableInputsOf } from '../../base/scenario/inputs/inputs.ts'
import { limits } from '../../base/scenario/limits.ts'
import { type Bounds, outOfBounds, type Parsed } from '../../base/scenario/parse/bounds.ts'
import { excerpt } from '../../base/scenario/parse/reader.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { roundDown, roundUp } from '../trials/round.ts'

export type SweepAxis = {
  readonly input: Input
  /** Its name in librdkafka, if that is not the id of the input. */
  readonly name?: string
  /** The first and last position. */
  readonly from: number
  readonly to: number
  /** The values of an input that is not a number. */
  readonly list?: readonly string[]
  /** The list leaves out no choice between its ends. */
  readonly isWhole?: boolean
}

/** Matches what stands between the ends of `10..40`, `10...40`, `10…40`, `10–40` or `10 to 40`. */
const RANGE_SEPARATOR = /\s*(?:\.{2,3}|…|–|\sto\s)\s*/i
/** Matches `10-40` or `1 s - 3 s`, but not `-10`. */
const RANGE_WITH_HYPHEN = /^\d[^-]*-\s*\d/
/** Matches `3 s` or `1.5min`, and captures the number and the unit. */
const NUMBER_WITH_UNIT = /^([\d.]+)\s*([a-z]+)$/i

/** If the user's values do not show the scale of an input, its usual range ends here at the latest. The keys are units. */
const USUAL_END: { readonly [unit in Unit]: number } = {
  ms: 10_000,
  seconds: 600,
  minutes: 60,
  hours: 24,
  bytes: 1_000_000,
  kilobytes: 1000,
  '/s': 1000,
  '': 10,
}
const MIN_ISR_KEY = 'min.insync.replicas'

/** Reads an axis. An id alone stands for values around the scenario's own. A problem has the given `path`. */
export function parseAxis(text: string, scenario: Scenario, path: string): Parsed<SweepAxis> {
  const { id, values } = splitAxis(text)
  const input = inputNamed(scenario, id)
  if (!input) {
    const what = `'${excerpt(id)}' is not an input of this scenario.`
    return { problem: { path, what, hint: suggestInput(id, scenario) } }
  }
  if (!text.includes('=')) return { value: usualAxisOf(input, scenario) }
  const parsed = input.bounds ? parseRange(input, input.bounds, values, path) : parseList(input, scenario, values, path)
  if ('problem' in parsed) return parsed
  return { value: withName(parsed.value, scenario) }
}

/** Splits the text of an axis at its first `=`. Both parts may be invalid. */
export function splitAxis(text: string): { readonly id: string; readonly values: string } {
  const [id, ...rest] = text.split('=')
  return { id: id.trim(), values: rest.join('=').trim() }
}

/** Returns the hint for an id that no input has. */
function suggestInput(unknownId: string, scenario: Scenario): string {
  const names = variableInputsOf(scenario).map((input) => nameInput(input, scenario))
  const similar = similarWord(unknownId, names) ?? names.find((name) => unknownId !== '' && name.includes(unknownId))
  return similar ? `Did you mean ${similar}?` : "'timeout-lab inputs SCENARIO' lists the inputs."
}

/** Reads the values of a numeric input, such as `600..3000` or `0.6 to 3 s`. */
function parseRange(input: Input, bounds: Bounds, values: string, path: string): Parsed<SweepAxis> {
  function refuse(what: string, hint: string): Parsed<SweepAxis> {
    return { problem: { path, what: `The range of ${input.id} ${what}.`, hint } }
  }
  function parseEnd(text: string, which: 'first' | 'last'): Parsed<number> {
    const name = `The ${which} value of ${input.id}`
    const parsed = parseTypedNumber(text, { unit: bounds.unit, name }, path)
    if ('problem' in parsed) return parsed
    const problem = outOfBounds({ ...boundsForSweep(input, bounds), name }, parsed.value, path)
    return problem ? { problem } : parsed
  }

  const texts = splitRange(values)
  if (texts.length !== 2 || texts.includes(''))
    return refuse(values ? 'needs a first and a last value' : 'is empty', 'Use FROM..TO, such as 600..3000.')
  const [firstText, lastText] = texts
  const first = parseEnd(withSharedUnit(firstText, lastText), 'first')
  if ('problem' in first) return first
  const last = parseEnd(lastText, 'last')
  if ('problem' in last) return last

  const from = first.value
  const to = last.value
  if (from > to) return refuse('is reversed', `Put the smaller value first: ${to}..${from}.`)
  if (from === to) return refuse('has only 1 value', 'Use a last value that is larger than the first.')
  return { value: { input, from, to } }
}

/** Returns the texts of the ends of `10 to 40`, `10..40` or `10-40`. An invalid range can have more or fewer than two. */
export function splitRange(values: string): string[] {
  return values.split(RANGE_WITH_HYPHEN.test(values) ? '-' : RANGE_SEPARATOR)
}

/** Returns the first end of a range. In `0.6 to 3 s`, the unit belongs to both numbers. In `600 to 3 s`, it does not. */
function withSharedUnit(firstText: string, lastText: string): string {
  const match = NUMBER_WITH_UNIT.exec(lastText)
  if (!match) return firstText
  const [, lastNumber, unit] = match
  return Number(firstText) <= Number(lastNumber) ? firstText + unit : firstText
}

/**
 * Returns the bounds for the ends of a range. A setting may go beyond what Kafka accepts, so that the sweep shows where
 * that is. A time is limited to the longest run, which is one day.
 */
function boundsForSweep(input: Input, bounds: Bounds): Bounds {
  const isSetting = settingKeys.includes(settingIdOf(input.id))
  const widened = isSetting ? { ...bounds, min: 0, max: Number.MAX_SAFE_INTEGER } : bounds
  if (bounds.unit !== 'ms') return widened
  return { ...widened, max: Math.min(widened.max, limits.untilMs) }
}

/** Reads the values of an input that is not a number: a list such as `1,all`, or a range of choices such as `3.7..4.4`. */
function parseList(input: Input, scenario: Scenario, values: string, path: string): Parsed<SweepAxis> {
  const choices = choicesOf(input, scenario)
  function refuse(what: string): Parsed<SweepAxis> {
    return { problem: { path, what, hint: `Use 2 or more of ${formatList(choices)}, with commas between them.` } }
  }

  const typedValues: string[] = []
  for (const text of splitList(values).filter((word) => word !== '')) {
    const choice = matchWord(text, choices)
    const parsed = choice === undefined ? parseInput(input, scenario, 0, text, path) : { value: choice }
    if ('problem' in parsed) return parsed
    typedValues.push(String(parsed.value))
  }

  let list = [...new Set(typedValues)]
  if (RANGE_SEPARATOR.test(values)) {
    const firstIndex = choices.indexOf(typedValues[0])
    const lastIndex = choices.indexOf(typedValues[1])
    const hasTwoEnds = typedValues.length === 2 && firstIndex >= 0 && lastIndex >= 0
    if (!hasTwoEnds) return refuse(`A range of ${input.id} needs 2 ends from the list.`)
    if (firstIndex > lastIndex) return refuse(`The range of ${input.id} is reversed.`)
    list = choices.slice(firstIndex, lastIndex + 1)
  }
  if (list.length === 0) return refuse(`${input.id} has no values.`)
  if (list.length === 1) return refuse(`${input.id} has only 1 value.`)
  // The list is whole if its values are adjacent choices in their usual order, such as `3.7,3.8,3.9`.
  const isWhole = choices.join().includes(list.join())
  return { value: { ...buildListAxis(input, list), isWhole } }
}

/** Splits `3.7..4.4`, `1, all` or `1 all` into its words. */
function splitList(values: string): string[] {
  if (RANGE_SEPARATOR.test(values)) return values.split(RANGE_SEPARATOR)
  return values.includes(',') ? values.split(/\s*,\s*/) : values.split(/\s+/)
}

function buildListAxis(input: Input, list: readonly string[]): SweepAxis {
  return { input, from: 0, to: list.length - 1, list }
}

/** Returns the values that any variant offers for an input that is not a number. */
export function choicesOf(input: Input, scenario: Scenario): string[] {
  const choices = scenario.variants.flatMap((_, variant) => input.choices?.(scenario, variant) ?? [])
  return [...new Set(choices.map(([value]) => value))]
}

/** Returns the axis for an input without typed values: all its choices, or from a quarter of its own value to 3 times that. */
export function usualAxisOf(input: Input, scenario: Scenario): SweepAxis {
  const { bounds, range: typicalRange } = input
  if (!bounds) return buildListAxis(input, choicesOf(input, scenario))
  const max = Math.min(bounds.max, boundsForSweep(input, bounds).max)
  const ownValues = scenario.variants.map((_, variant) => Number(input.get(scenario, variant) ?? 0))
  // A value of 0, 1 or the maximum says nothing about the scale of the input.
  const scaleValues = ownValues.filter((value) => value > 1 && value < Math.min(max, INT_MAX))

  // Start with the input's typical range. If the user's values show a scale, use a range around them instead.
  let low = Math.min(typicalRange?.[0] ?? 0, ...ownValues)
  let high = Math.min(typicalRange?.[1] ?? max, USUAL_END[bounds.unit])
  if (scaleValues.length > 0) {
    low = roundDown(Math.min(...scaleValues) / 4)
    high = roundUp(3 * Math.max(...scaleValues))
  }
  // No partition has more replicas in sync than it has replicas, so a higher value shows nothing new.
  if (input.id === MIN_ISR_KEY) high = Math.max(countReplicas(scenario), ...scaleValues)

  const from = Math.ceil(Math.max(low, bounds.min))
  const to = Math.min(Math.max(high, from + 1), max)
  return withName({ input, from, to }, scenario)
}

function countReplicas(scenario: Scenario): number {
  return Number(inputOf(scenario, 'replicas')?.get(scenario, 0) ?? scenario.world.nodes.length)
}

function withName(axis: SweepAxis, scenario: Scenario): SweepAxis {
  const name = nameInput(axis.input, scenario)
  return name === axis.input.id ? axis : { ...axis, name }
}

/**
 * Returns the id of an input. If a variant uses librdkafka, which has another name for the same values, it returns the keys
 * of all variants: `request.timeout.ms / socket.timeout.ms`.
 */
function nameInput(input: Input, scenario: Scenario): string {
  const librdkafkaKey = librdkafkaKeyOf(input.id)
  // The size of librdkafka's queue has another unit, so its values are not the same.
  if (librdkafkaKey === input.id || librdkafkaKey === QUEUE_KBYTES_KEY) return input.id
  const keys = scenario.variants
    .map((_, variant) => input.keyIn?.(scenario, variant))
    .filter((key) => key !== undefined)
  return keys.includes(librdkafkaKey) ? [...new Set(keys)].join(' / ') : input.id
}

/** Returns what texts call an axis. */
export const nameOfAxis = ({ name, input }: SweepAxis): string => name ?? input.id

/** Returns the value of the input at a position. */
export const valueAt = ({ list }: SweepAxis, position: number): Value => list?.[position] ?? position

/** Returns the value at a position as a text: `1381 ms`, `all`. A time stays in ms, so that neighbors differ. */
export function formatPosition({ input, list }: SweepAxis, position: number): string {
  const listedValue = list?.[position]
  if (listedValue !== undefined) return listedValue
  return input.bounds?.unit === 'ms' ? `${formatDecimal(position)} ms` : formatInputValue(input, position)
}

/** Returns the values with their units, in a form that `parseAxis` reads back: `600 ms to 3 s`, `1, all`. */
export function formatValues({ input, list, from, to }: SweepAxis): string {
  if (list) return list.join(', ')
  return `${formatInputValue(input, from)} to ${formatInputValue(input, to)}`
}

/** Returns the axis as a scenario stores it: `linger.ms=0..100`, `acks=1,all`. */
export function formatAxis({ input, list, from, to }: SweepAxis): string {
  return list ? `${input.id}=${list.join(',')}` : `${input.id}=${from}..${to}`
}

/** Returns the position of a variant's own value, which may be outside the range. Returns undefined if it has none. */
export function ownPositionOf({ input, list }: SweepAxis, scenario: Scenario, variant = 0): number | undefined {
  const value = input.get(scenario, variant)
  if (value === undefined) return undefined
  if (!list) return Number(value)
  const index = list.indexOf(String(value))
  return index >= 0 ? index : undefined
}

/** Returns whether a scenario with one variant has the input. A release can lack a setting. */
export function hasInput({ input }: SweepAxis, scenario: Scenario): boolean {
  return input.isShared === true || input.get(scenario, 0) !== undefined
}

/** Sets the input in a scenario with one variant, if that has it. Returns a problem if the value is not allowed. */
export function withPosition(scenario: Scenario, axis: SweepAxis, position: number): Parsed<Scenario> {
  if (!hasInput(axis, scenario)) return { value: scenario }
  const { input } = axis
  const parsed = parseInput(input, scenario, 0, String(valueAt(axis, position)), input.id)
  if ('problem' in parsed) return parsed
  return { value: input.set(scenario, [0], parsed.value) }
}
