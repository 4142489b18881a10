// The numbers in the texts of lessons, of things to try and of answers. They all come from a run.
//
//   v2.metadata             a measure of the second variant
//   v1.request.timeout.ms   an input of the first variant
//   ready                   the time of a named moment
//   30 s                    itself
//   ready - fault           a difference, or with + a sum
//   4 × v1.attempt          a product

import { assert } from '../../base/core/assert.ts'
import { formatDuration } from '../../base/core/text/duration.ts'
import { formatNumber } from '../../base/core/text/number.ts'
import { parseTypedNumber } from '../../base/core/text/typedNumber.ts'
import {
  declarationOf,
  type EventIndex,
  fieldAt,
  ruleOf,
  storedNameOf,
  subjectOf,
  type Trace,
  timeOf,
} from '../../base/core/trace/trace.ts'
import { words } from '../../base/core/trace/words.ts'
import { inputOf } from '../../base/scenario/inputs/inputs.ts'
import { labOf } from '../../base/scenario/labs.ts'
import type { EventRef } from './result.ts'
import type { Run } from './run.ts'

/**
 * Events by name. A pattern such as `v2, STATE, broker 1, READY` lists the variant (by default the first), and any of
 * the event's kind, its rule, its subject and the words in its fields. It means the first match, or the n-th with `#n`.
 * With `after NAME`, the search starts at the time of that moment.
 */
export type Moments = { readonly [name: string]: string }

/** A run, and the names for its events. */
export type ValueSource = { readonly run: Run; readonly moments?: Moments | undefined }

/** What a pattern can name. */
function termsOf(trace: Trace, event: EventIndex): string[] {
  const { name, fields } = declarationOf(trace, event)
  const own = fields.flatMap(([, type], n) => (type === 'word' ? words[fieldAt(trace, event, n)] : []))
  const subject = trace.subjects[subjectOf(trace, event)]
  return [name, ruleOf(trace, event).id, subject ? storedNameOf(subject) : '', ...own]
}

/** The run lacks a value or an event that an expression names. */
export class NoValueError extends Error {}

type Pattern = {
  readonly variant: number | undefined
  readonly nth: number
  readonly after: string | undefined
  readonly terms: readonly string[]
}

function parsePattern(text: string): Pattern {
  const terms = text.split(', ')
  const take = (pattern: RegExp): string | undefined => {
    const index = terms.findIndex((part) => pattern.test(part))
    return index < 0 ? undefined : terms.splice(index, 1)[0].replace(pattern, '$1')
  }
  const [number, nth, after] = [take(/^v(\d)$/), Number(take(/^#(\d+)$/) ?? 1), take(/^after (.+)$/)]
  return { variant: number === undefined ? undefined : Number(number) - 1, nth, after, terms }
}

/** The search starts at `from` ms. */
function eventMatching(trace: Trace, { terms, nth }: Pattern, from = 0): EventIndex | undefined {
  let matches = 0
  for (let event = 0; event < trace.eventCount; event++) {
    const own = timeOf(trace, event) < from ? [] : termsOf(trace, event)
    if (terms.every((term) => own.includes(term)) && ++matches === nth) return event
  }
  return undefined
}

/** Throws if the run has no such event. */
export function eventOf(name: string, source: ValueSource): EventRef {
  const text = source.moments?.[name]
  assert(text !== undefined, `there is no moment ${name}`)
  const pattern = parsePattern(text)
  const { variant = 0, after } = pattern
  const event = eventMatching(
    source.run.traces[variant],
    pattern,
    after === undefined ? 0 : timeOfMoment(after, source),
  )
  if (event === undefined) throw new NoValueError(`the run has no event for the moment ${name}`)
  return { variant, event }
}

/** The events of the question's moments that a variant has. Here, a pattern without a variant is about each. */
export const askedEventsOf = ({ question, traces }: Run, variant: number): EventIndex[] =>
  (question?.moments ?? [])
    .map(parsePattern)
    .filter((pattern) => (pattern.variant ?? variant) === variant)
    .flatMap((pattern) => eventMatching(traces[variant], pattern) ?? [])

/** In ms. */
function timeOfMoment(name: string, source: ValueSource): EventIndex {
  const { variant, event } = eventOf(name, source)
  return timeOf(source.run.traces[variant], event)
}

export type Amount = { readonly value: number; readonly isTime: boolean; readonly atLeast?: boolean }

/** Evaluates an expression. Throws if the run has no value for it. */
export function amountIn(expression: string, source: ValueSource): Amount {
  const [, left, operator, right] = /^(.+) ([+-]) (.+)$/.exec(expression) ?? []
  if (operator) {
    const [a, b] = [amountIn(left, source), amountIn(right, source)]
    return { ...a, value: operator === '+' ? a.value + b.value : a.value - b.value }
  }
  const factors = expression.split(' × ')
  if (factors.length > 1)
    return factors
      .map((factor) => amountIn(factor, source))
      .reduce((a, b) => ({ value: a.value * b.value, isTime: a.isTime || b.isTime }))
  const typed = parseTypedNumber(expression, { unit: 'ms', name: '' })
  if ('value' in typed) return { value: typed.value, isTime: /[a-z]$/.test(expression) }
  const [, number, id] = /^v(\d)\.(.+)$/.exec(expression) ?? []
  if (id === undefined) return { value: timeOfMoment(expression, source), isTime: true }
  const { scenario, readings } = source.run
  const variant = Number(number) - 1
  const reading = readings[variant][id]
  if (reading)
    return {
      value: reading.value,
      isTime: labOf(scenario).measures[id].unit === 'ms',
      atLeast: reading.atLeast ?? false,
    }
  const input = inputOf(scenario, id)
  const value = input?.get(scenario, variant)
  if (typeof value !== 'number') throw new NoValueError(`the run has no value for ${expression}`)
  return { value, isTime: input?.bounds?.unit === 'ms' }
}

/** Replaces each `{expression}`. A time of 10 s or more is rounded to whole seconds. */
export const withValues = (text: string, source: ValueSource, formatTime = formatDuration): string =>
  text.replace(/\{([^}]+)\}/g, (_, expression: string) => {
    const { value, isTime, atLeast } = amountIn(expression, source)
    const time = value < 10_000 ? value : 1000 * (atLeast ? Math.floor : Math.round)(value / 1000)
    return `${atLeast ? 'at least ' : ''}${isTime ? formatTime(time) : formatNumber(value)}`
  })

/** Whether a comparison of 2 expressions is true: `v1.metadata > v2.metadata`. `~` means equal within 5%. */
export function isTrue(comparison: string, source: ValueSource): boolean {
  const [left, operator, right] = comparison.split(/ ([=≠<>~]) /)
  const [a, b] = [left, right].map((expression) => amountIn(expression, source).value)
  if (operator === '~') return Math.abs(a - b) <= 0.05 * Math.max(a, b)
  if (operator === '≠') return a !== b
  if (operator === '=') return a === b
  return operator === '<' ? a < b : a > b
}
