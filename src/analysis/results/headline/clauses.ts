// States one measure of one or two variants, in the sentences that the lab has written for it (base/core/wording.ts).
//
//   clause   the client waits 20 s for metadata
//   pair     the client waits 131 s for metadata with Kafka 2.6, and 20 s with Kafka 2.7

import type { Reading } from '../../../base/core/measure.ts'
import { formatResultDuration } from '../../../base/core/text/duration.ts'
import { capitalize, formatCount } from '../../../base/core/text/grammar.ts'
import type { ResultWords } from '../../../base/core/wording.ts'
import { formatCounted, formatMeasureAmount, isInMillis, type Results } from '../measures.ts'
import { type PairHalf, writeClause, writePair } from './readingWords.ts'
import type { NamedVariant } from './variantPhrase.ts'

/** The highlighted words for the measure `id` in one variant. Only a whole run can give them their color. */
type Figure = { readonly text: string; readonly id: string; readonly variant: number }

/** It has no period. */
export type Sentence = readonly (string | Figure)[]

/** Returns a reading as a whole clause. */
export const clauseOf = (
  results: Results,
  id: string,
  variant: number,
  amount = formatMeasureAmount(results, id, variant),
): Sentence => toSentence(writeClause(results.scenario, readingOf(results, id, variant), amount), id, variant)

/** Returns the sentence about two variants. If the lab has none for their outcomes, their clauses stand side by side. */
export function pairOf(results: Results, id: string, a: NamedVariant, b: NamedVariant): Sentence {
  const occursIn = ({ index }: NamedVariant): boolean => readingOf(results, id, index).severity !== 'none'
  // A variant in which nothing occurs comes last.
  const [first, second] = !occursIn(a) && occursIn(b) ? [b, a] : [a, b]
  const written = writtenPairOf(results, id, first, second) ?? writtenPairOf(results, id, second, first)
  if (written) return written
  const conjunction = occursIn(first) === occursIn(second) ? 'and' : 'but'
  return [
    ...clauseOf(results, id, first.index),
    ` ${first.phrase}, ${conjunction} `,
    ...clauseOf(results, id, second.index),
    ` ${second.phrase}`,
  ]
}

function writtenPairOf(results: Results, id: string, first: NamedVariant, second: NamedVariant): Sentence | undefined {
  function halfOf({ index, phrase }: NamedVariant): PairHalf {
    const reading = readingOf(results, id, index)
    const amount = formatMeasureAmount(results, id, index)
    return { reading, amount, shortAmount: reading.noun ? formatCounted(reading) : amount, variant: phrase }
  }
  const words = writePair(results.scenario, halfOf(first), halfOf(second))
  return words && toSentence(words, id, first.index, second.index)
}

/** Returns the amount of a reading with two significant digits. */
export function roundedAmountOf(results: Results, id: string, variant: number): string {
  const { value, noun } = readingOf(results, id, variant)
  const rounded = Number(value.toPrecision(2))
  return noun ? formatCount(rounded, noun) : formatResultDuration(rounded, isInMillis(results, id))
}

/** Returns a sentence with a capital first letter. */
export function capitalized([start, ...rest]: Sentence): Sentence {
  if (typeof start === 'string') return [capitalize(start), ...rest]
  return [{ ...start, text: capitalize(start.text) }, ...rest]
}

const readingOf = ({ readings }: Results, id: string, variant: number): Reading => readings[variant][id] as Reading

function toSentence(words: ResultWords, id: string, first: number, second = first): Sentence {
  return words.map((piece) => {
    if (typeof piece === 'string') return piece
    return { text: piece.text, id, variant: piece.isOfSecond ? second : first }
  })
}
