// Turns a reading into words. A reading names a wording, which is an entry in its lab's table of sentence templates
// (base/core/wording.ts). This file fills in the slots of those templates. A wording has up to three forms:
//
//   clause   the client waits 20 s for metadata
//   figure   600 ms margin
//   pair     the client waits 131 s for metadata with Kafka 2.6, and 20 s with Kafka 2.7
//
// The result is a list of pieces: plain strings, and highlights such as `20 s`, which a headline colors. The caller
// formats the amount, because a headline rounds it and a sweep does not.

import { keepsGrowing, type Reading } from '../../../base/core/measure.ts'
import { formatTimes } from '../../../base/core/text/grammar.ts'
import { joinWords, type ResultWords, type Slots, type Wording } from '../../../base/core/wording.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'

/** One variant of a pair. */
export type PairHalf = {
  readonly reading: Reading
  /** The amount with its noun or unit: `3 elections`. */
  readonly amount: string
  /** The amount for a sentence that already has the noun: `3`. */
  readonly shortAmount: string
  /** How the sentence refers to the variant: `with Kafka 2.6`. */
  readonly variant: string
}

/** Returns the clause about one reading: `the client waits 20 s for metadata`. */
export function writeClause(scenario: Scenario, reading: Reading, amount: string): ResultWords {
  const { clause, clauseIfZero = clause } = findWording(scenario, reading)
  const slots = fillSlots(reading, markUpperBound(reading, amount))
  return reading.value === 0 ? clauseIfZero(slots) : clause(slots)
}

/** Returns the clause about a reading as plain text. A count that keeps growing has no figure, which would only tell the length of its trial. */
export function stateReading(scenario: Scenario, reading: Reading, amount: string): string {
  if (!keepsGrowing(reading)) return joinWords(writeClause(scenario, reading, amount))
  const { clauseIfGrowing } = findWording(scenario, reading)
  return clauseIfGrowing ?? joinWords(writeClause(scenario, reading, `more and more ${reading.noun}s`))
}

/** Returns only the highlighted words of the clause about a reading: `waits forever`. */
export function highlightOf(scenario: Scenario, reading: Reading, amount: string): string {
  const highlights = writeClause(scenario, reading, amount).filter((piece) => typeof piece !== 'string')
  return joinWords(highlights)
}

/** Returns whether the clause about a reading states an amount. `writes never resume` does not. */
export function hasAmount(scenario: Scenario, reading: Reading): boolean {
  return writeClause(scenario, reading, '').some((piece) => typeof piece !== 'string' && piece.isAmount)
}

/** Returns a few words that stand alone: `600 ms margin`. By default, they are just the amount. */
export function writeFigure(scenario: Scenario, reading: Reading, amount: string): ResultWords {
  if (reading.hasNoFigure) return []
  const slots = fillSlots(reading, amount)
  const { figure } = findWording(scenario, reading)
  return figure ? figure(slots) : [slots.amount]
}

/** Returns the sentence that the lab has written for two readings in this order, or undefined if it has none. */
export function writePair(scenario: Scenario, first: PairHalf, second: PairHalf): ResultWords | undefined {
  const a = first.reading
  const b = second.reading
  const wording = findWording(scenario, a)
  const template = findPairTemplate(wording, a, b)
  if (!template) return undefined

  // The name says who acts, such as `close()`. One sentence needs a name that fits both readings.
  const name = a.name === b.name ? (a.name ?? '') : wording.commonName
  if (name === undefined) return undefined

  const wouldRepeatNoun = a.noun === b.noun && b.value > 0 && wordingIdOf(a) === wordingIdOf(b)
  const secondAmount = wouldRepeatNoun ? second.shortAmount : second.amount
  const firstSlots = fillSlots(a, first.amount)
  const secondSlots = fillSlots(b, secondAmount, true)
  return template({ ...firstSlots, name, variant: first.variant }, { ...secondSlots, name, variant: second.variant })
}

/** Returns whether the sentences of a reading say that it never ends, in place of its amount. */
export const neverEnds = (reading: Reading | undefined): boolean =>
  Boolean(reading?.isEndless && reading.endlessWording)

/** Returns the id of the wording that applies. */
export const wordingIdOf = (reading: Reading | undefined): string | undefined =>
  neverEnds(reading) ? reading?.endlessWording : reading?.wording

function findWording(scenario: Scenario, reading: Reading): Wording {
  return labOf(scenario).wordings[wordingIdOf(reading) ?? reading.wording]
}

/** Returns the template for two readings, from the wording of the first. No template starts with a result that does not occur. */
function findPairTemplate(wording: Wording, first: Reading, second: Reading): Wording['pair'] {
  if (!occurs(first)) return undefined
  const secondWordingId = wordingIdOf(second) ?? second.wording
  if (secondWordingId === wordingIdOf(first)) return occurs(second) ? wording.pair : wording.pairWithZero
  const templateForBothWordings = wording.pairWith?.[secondWordingId]
  if (templateForBothWordings) return templateForBothWordings
  return occurs(second) ? undefined : wording.pairWithZero
}

const occurs = ({ value, severity }: Reading): boolean => value !== 0 || severity !== 'none'

/** Returns what a template can insert about a reading. `isOfSecond` marks the highlights of a pair's second variant. */
function fillSlots(reading: Reading, amount: string, isOfSecond = false): Slots {
  const { value, name = '', detail = '' } = reading
  return {
    amount: { text: amount, isAmount: true, isOfSecond },
    times: { text: markUpperBound(reading, formatTimes(value)), isAmount: true, isOfSecond },
    name,
    detail,
    mark: (text) => ({ text, isAmount: false, isOfSecond }),
  }
}

const markUpperBound = ({ isUpperBound }: Reading, amount: string): string =>
  isUpperBound ? `up to ${amount}` : amount
