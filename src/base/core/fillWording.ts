// Fills in the templates of a lab's results (wording.ts). It needs only plain data, and returns one of these forms:
//
//   clause   the client waits 20 s for metadata
//   alike    in both variants, the client waits 20 s for metadata
//   pair     the client waits 131 s for metadata with Kafka 2.6, and 20 s with Kafka 2.7

import { formatTimes } from './text/grammar.ts'
import { joinWords, type ResultWords, type Slots, type Wording, type Wordings } from './wording.ts'

/** One measure in one run, with all that its templates can insert. */
export type WordedResult = {
  /** The id of its wording. */
  readonly wording: string
  readonly value: number
  /** False if there is nothing to report, as if writes do not stop. */
  readonly occurs: boolean
  /** The value with its noun or unit: `3 elections`. */
  readonly amount: string
  /** For a count: its noun, and its value for a sentence that has that noun already. */
  readonly count?: { readonly noun: string; readonly text: string } | undefined
  /** Who acts, such as `close()`. */
  readonly name?: string | undefined
  readonly detail?: string | undefined
  readonly isUpperBound?: boolean | undefined
}

/** `phrase` is how a sentence refers to its variant: `with Kafka 2.6`. It is empty if there is no other one. */
export type VariantResultWords = WordedResult & { readonly phrase: string }

export function fillClause(wordings: Wordings, result: WordedResult): ResultWords {
  const { clause, clauseIfZero = clause } = wordings[result.wording]
  const slots = fillSlots(result, markUpperBound(result, result.amount))
  return result.value === 0 ? clauseIfZero(slots) : clause(slots)
}

/** Returns a few words that stand alone: `600 ms margin`. By default, they are just the amount. */
export function fillFigure(wordings: Wordings, result: WordedResult): ResultWords {
  const slots = fillSlots(result, result.amount)
  return wordings[result.wording].figure?.(slots) ?? [slots.amount]
}

/** Returns the sentence about one or two variants, without a capital or a period. `areAll` says that there are no others. */
export function fillSentence(wordings: Wordings, results: readonly VariantResultWords[], areAll: boolean): ResultWords {
  const [first, second] = results
  const clause = fillClause(wordings, first)
  if (results.length === 1) return first.phrase ? [...clause, ` ${first.phrase}`] : clause
  if (joinWords(clause) !== joinWords(fillClause(wordings, second))) return fillPair(wordings, first, second)
  return [areAll ? 'in both variants, ' : `${first.phrase} and ${second.phrase}, `, ...clause]
}

/** If the lab has no template for two results, their clauses stand side by side. */
function fillPair(wordings: Wordings, a: VariantResultWords, b: VariantResultWords): ResultWords {
  const inOrder = findWrittenPair(wordings, a, b)
  if (inOrder) return inOrder
  const reversed = findWrittenPair(wordings, b, a)
  if (reversed) return swapSides(reversed)

  const [ofA, ofB] = [fillClause(wordings, a), swapSides(fillClause(wordings, b))]
  // A variant in which nothing occurs comes last.
  if (b.occurs && !a.occurs) return [...ofB, ` ${b.phrase}, but `, ...ofA, ` ${a.phrase}`]
  return [...ofA, ` ${a.phrase}, ${a.occurs === b.occurs ? 'and' : 'but'} `, ...ofB, ` ${b.phrase}`]
}

const swapSides = (words: ResultWords): ResultWords =>
  words.map((piece) => (typeof piece === 'string' ? piece : { ...piece, isOfSecond: !piece.isOfSecond }))

function findWrittenPair(wordings: Wordings, a: VariantResultWords, b: VariantResultWords): ResultWords | undefined {
  const wording = wordings[a.wording]
  const template = findPairTemplate(wording, a, b)
  // One sentence needs a name that fits both results.
  const name = a.name === b.name ? (a.name ?? '') : wording.commonName
  if (!template || name === undefined) return undefined

  const repeatsNoun = a.count?.noun === b.count?.noun && b.value > 0 && a.wording === b.wording
  const secondAmount = repeatsNoun && b.count ? b.count.text : b.amount
  return template(
    { ...fillSlots(a, a.amount), name, variant: a.phrase },
    { ...fillSlots(b, secondAmount, true), name, variant: b.phrase },
  )
}

/** No template starts with a result that does not occur. */
function findPairTemplate(wording: Wording, first: WordedResult, second: WordedResult): Wording['pair'] {
  if (!first.occurs) return undefined
  if (second.wording === first.wording) return second.occurs ? wording.pair : wording.pairWithZero
  const templateForBoth = wording.pairWith?.[second.wording]
  if (templateForBoth) return templateForBoth
  return second.occurs ? undefined : wording.pairWithZero
}

function fillSlots(result: WordedResult, amount: string, isOfSecond = false): Slots {
  const { value, name = '', detail = '' } = result
  return {
    amount: { text: amount, isAmount: true, isOfSecond },
    times: { text: markUpperBound(result, formatTimes(value)), isAmount: true, isOfSecond },
    name,
    detail,
    mark: (text) => ({ text, isAmount: false, isOfSecond }),
  }
}

const markUpperBound = ({ isUpperBound }: WordedResult, amount: string): string =>
  isUpperBound ? `up to ${amount}` : amount
