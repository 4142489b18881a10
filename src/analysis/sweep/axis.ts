// An axis is an input that a sweep varies: `linger.ms=0..100`, `acks=1,all`, `kafka=3.7..4.4`. Its positions are whole
// numbers: the values of a numeric input, or the indexes of a list.

import { formatList } from '../../base/core/text/grammar.ts'
import { formatDecimal } from '../../base/core/text/number.ts'
import { matchWord, similarWord } from '../../base/core/text/spelling.ts'
import { parseTypedNumber } from '../../base/core/text/typedNumber.ts'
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

/** The text of an axis in its parts, which may be invalid. */
export function splitAxis(text: string): { readonly id: string; readonly values: string } {
  const [id, ...rest] = text.split('=')
  return { id: id.trim(), values: rest.join('=').trim() }
}

const RANGE = /\s*(?:\.{2,3}|…|–|\sto\s)\s*/i

/** Reads an axis. An id alone stands for values around the scenario's own. A problem has the given `path`. */
export function parseAxis(text: string, scenario: Scenario, path: string): Parsed<SweepAxis> {
  const { id, values } = splitAxis(text)
  const input = inputNamed(scenario, id)
  if (!input) {
    const ids = variableInputsOf(scenario).map((each) => nameOfInput(each, scenario))
    const similar = similarWord(id, ids) ?? ids.find((each) => id !== '' && each.includes(id))
    const hint = similar ? `Did you mean ${similar}?` : "'timeout-lab inputs SCENARIO' lists the inputs."
    return { problem: { path, what: `'${excerpt(id)}' is not an input of this scenario.`, hint } }
  }
  if (!text.includes('=')) return { value: usualAxisOf(input, scenario) }
  const parsed = input.bounds ? parseRange(input, input.bounds, values, path) : parseList(input, scenario, values, path)
  return 'value' in parsed ? { value: withName(parsed.value, scenario) } : parsed
}

/** The id, or the keys of the variants if librdkafka has another name for the same values: `request.timeout.ms / socket.timeout.ms`. */
function nameOfInput(input: Input, scenario: Scenario): string {
  const keys = new Set(scenario.variants.flatMap((_, variant) => input.keyIn?.(scenario, variant) ?? []))
  const native = librdkafkaKeyOf(input.id)
  return native !== input.id && native !== QUEUE_KBYTES_KEY && keys.has(native) ? [...keys].join(' / ') : input.id
}

function withName(axis: SweepAxis, scenario: Scenario): SweepAxis {
  const name = nameOfInput(axis.input, scenario)
  return name === axis.input.id ? axis : { ...axis, name }
}

/** What texts call an axis. */
export const nameOfAxis = ({ name, input }: SweepAxis): string => name ?? input.id

/** Returns the texts of the ends of `10 to 40`, `10..40` or `10-40`. An invalid range can have more or fewer than two. */
export const splitRange = (values: string): string[] => values.split(/^\d[^-]*-\s*\d/.test(values) ? '-' : RANGE)

function parseRange(input: Input, bounds: Bounds, values: string, path: string): Parsed<SweepAxis> {
  const refuse = (what: string, hint: string) => ({
    problem: { path, what: `The range of ${input.id} ${what}.`, hint },
  })
  const texts = splitRange(values)
  if (texts.length !== 2 || texts.includes(''))
    return refuse(values ? 'needs a first and a last value' : 'is empty', 'Use FROM..TO, such as 600..3000.')
  // In `0.6 to 3 s`, the unit belongs to both numbers. In `600 to 3 s`, it does not.
  const [, last, unit = ''] = /^([\d.]+)\s*([a-z]+)$/i.exec(texts[1]) ?? []
  if (Number(texts[0]) <= Number(last)) texts[0] += unit
  const ends: number[] = []
  for (const [n, end] of texts.entries()) {
    const name = `The ${n === 0 ? 'first' : 'last'} value of ${input.id}`
    const parsed = parseTypedNumber(end, { unit: bounds.unit, name }, path)
    if ('problem' in parsed) return parsed
    const problem = outOfBounds({ ...rangeLimitsOf(input, bounds), name }, parsed.value, path)
    if (problem) return { problem }
    ends.push(parsed.value)
  }
  const [from, to] = ends
  if (from > to) return refuse('is reversed', `Put the smaller value first: ${to}..${from}.`)
  if (from === to) return refuse('has only 1 value', 'Use a last value that is larger than the first.')
  return { value: { input, from, to } }
}

/** A setting may go beyond what Kafka accepts, so that the sweep shows where that is. No run is longer than a day. */
function rangeLimitsOf({ id }: Input, bounds: Bounds): Bounds {
  const limited = settingKeys.includes(settingIdOf(id)) ? { ...bounds, min: 0, max: Number.MAX_SAFE_INTEGER } : bounds
  return bounds.unit === 'ms' ? { ...limited, max: Math.min(limited.max, limits.untilMs) } : limited
}

/** The values that any variant offers. */
export const choicesOf = (input: Input, scenario: Scenario): string[] => [
  ...new Set(scenario.variants.flatMap((_, variant) => input.choices?.(scenario, variant).map(([id]) => id) ?? [])),
]

function parseList(input: Input, scenario: Scenario, values: string, path: string): Parsed<SweepAxis> {
  const choices = choicesOf(input, scenario)
  const refuse = (what: string) => ({
    problem: { path, what, hint: `Use 2 or more of ${formatList(choices)}, with commas between them.` },
  })
  const isRange = RANGE.test(values)
  const list: string[] = []
  for (const text of values.split(isRange ? RANGE : values.includes(',') ? /\s*,\s*/ : /\s+/).filter(Boolean)) {
    const choice = matchWord(text, choices)
    const parsed = choice === undefined ? parseInput(input, scenario, 0, text, path) : { value: choice }
    if ('problem' in parsed) return parsed
    list.push(String(parsed.value))
  }
  const [first, last] = list.map((value) => choices.indexOf(value))
  if (isRange && (list.length !== 2 || first < 0 || last < 0))
    return refuse(`A range of ${input.id} needs 2 ends from the list.`)
  if (isRange && first > last) return refuse(`The range of ${input.id} is reversed.`)
  const axis = listAxisOf(input, isRange ? choices.slice(first, last + 1) : [...new Set(list)])
  const isWhole = choices.join().includes(axis.list?.join() ?? '')
  return axis.to > 0
    ? { value: { ...axis, isWhole } }
    : refuse(`${input.id} has ${axis.to < 0 ? 'no values' : 'only 1 value'}.`)
}

const listAxisOf = (input: Input, list: readonly string[]): SweepAxis => ({ input, from: 0, to: list.length - 1, list })

/** If a number has neither a value nor typical values, its range ends here. */
const USUAL_END = { ms: 10_000, bytes: 1_000_000, '/s': 1000, '': 10 }

/** All values of a list, or from a quarter of the scenario's value to 3 times that value. */
export function usualAxisOf(input: Input, scenario: Scenario): SweepAxis {
  const { bounds, range } = input
  if (!bounds) return listAxisOf(input, choicesOf(input, scenario))
  const max = Math.min(bounds.max, rangeLimitsOf(input, bounds).max)
  const values = scenario.variants.map((_, variant) => Number(input.get(scenario, variant) ?? 0))
  const own = values.filter((value) => value > 1 && value < Math.min(max, INT_MAX))
  const [from, to] =
    own.length > 0
      ? [roundDown(Math.min(...own) / 4), roundUp(3 * Math.max(...own))]
      : [Math.min(range?.[0] ?? 0, ...values), Math.min(range?.[1] ?? max, USUAL_END[bounds.unit])]
  const first = Math.ceil(Math.max(from, bounds.min))
  const last = input.id === MIN_ISR_KEY ? Math.max(replicasOf(scenario), ...own) : to
  return withName({ input, from: first, to: Math.min(Math.max(last, first + 1), max) }, scenario)
}

/** No partition has more replicas in sync than it has replicas, so a higher value shows nothing new. */
const MIN_ISR_KEY = 'min.insync.replicas'

const replicasOf = (scenario: Scenario): number =>
  Number(inputOf(scenario, 'replicas')?.get(scenario, 0) ?? scenario.world.nodes.length)

export const valueAt = ({ list }: SweepAxis, position: number): Value => list?.[position] ?? position

/** `1381 ms`, `all`. */
export const formatPosition = ({ input, list }: SweepAxis, position: number): string =>
  list?.[position] ??
  (input.bounds?.unit === 'ms' ? `${formatDecimal(position)} ms` : formatInputValue(input, position))

/** The values as `parseAxis` reads them back: `600 ms to 3 s`, `1, all`. */
export const formatValues = ({ input, list, from, to }: SweepAxis): string =>
  list?.join(', ') ?? `${formatInputValue(input, from)} to ${formatInputValue(input, to)}`

export const formatAxis = ({ input, list, from, to }: SweepAxis): string =>
  `${input.id}=${list?.join(',') ?? `${from}..${to}`}`

/** The position of a variant's own value, which may be outside the range. Undefined if it has none. */
export function ownPositionOf({ input, list }: SweepAxis, scenario: Scenario, variant = 0): number | undefined {
  const value = input.get(scenario, variant)
  if (value === undefined) return undefined
  if (!list) return Number(value)
  return list.includes(String(value)) ? list.indexOf(String(value)) : undefined
}

/** Whether a scenario with 1 variant has the input. A release can lack a setting. */
export const hasInput = ({ input }: SweepAxis, scenario: Scenario): boolean =>
  input.isShared === true || input.get(scenario, 0) !== undefined

/** Sets the axis in a scenario with 1 variant, if that has the input. Returns a problem if the value is not allowed. */
export function withPosition(scenario: Scenario, axis: SweepAxis, position: number): Parsed<Scenario> {
  if (!hasInput(axis, scenario)) return { value: scenario }
  const parsed = parseInput(axis.input, scenario, 0, String(valueAt(axis, position)), axis.input.id)
  return 'problem' in parsed ? parsed : { value: axis.input.set(scenario, [0], parsed.value) }
}
