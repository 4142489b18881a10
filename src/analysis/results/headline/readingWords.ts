// Fills in the sentences that a lab has written for a reading (base/core/wording.ts). The caller formats the amount,
// because a headline rounds it and a sweep does not.

import type { Reading } from '../../../base/core/measure.ts'
import { formatTimes } from '../../../base/core/text/grammar.ts'
import { joinWords, type PairSlots, type ResultWords, type Slots, type Wording } from '../../../base/core/wording.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'

/** Whether the sentences of a reading say that it never ends, in place of its amount. */
export const neverEnds = (reading: Reading | undefined): boolean =>
  Boolean(reading?.isEndless && reading.endlessWording)

/** Returns the id of the wording that applies. */
export const wordingIdOf = (reading: Reading | undefined): string | undefined =>
  neverEnds(reading) ? reading?.endlessWording : reading?.wording

const wordingOf = (scenario: Scenario, reading: Reading): Wording =>
  labOf(scenario).wordings[wordingIdOf(reading) ?? reading.wording]

function slotsOf(reading: Reading, amount: string, isOfSecond = false): Slots {
  const { value, name = '', detail = '' } = reading
  return {
    amount: { text: amount, isAmount: true, isOfSecond },
    times: { text: withBound(reading, formatTimes(value)), isAmount: true, isOfSecond },
    name,
    detail,
    mark: (text) => ({ text, isAmount: false, isOfSecond }),
  }
}

const withBound = ({ isUpperBound }: Reading, amount: string): string => (isUpperBound ? `up to ${amount}` : amount)

/** Returns the clause about one reading: `the client waits 20 s for metadata`. */
export function writeClause(scenario: Scenario, reading: Reading, amount: string): ResultWords {
  const { clause, clauseIfZero = clause } = wordingOf(scenario, reading)
  const slots = slotsOf(reading, withBound(reading, amount))
  return reading.value === 0 ? clauseIfZero(slots) : clause(slots)
}

/** Returns that clause as plain text. */
export const stateReading = (scenario: Scenario, reading: Reading, amount: string): string =>
  joinWords(writeClause(scenario, reading, amount))

/** Returns only the highlighted words of that clause: `waits forever`. */
export const highlightOf = (scenario: Scenario, reading: Reading, amount: string): string =>
  joinWords(writeClause(scenario, reading, amount).filter((piece) => typeof piece !== 'string'))

/** Whether that clause states an amount. `writes never resume` does not. */
export const hasAmount = (scenario: Scenario, reading: Reading): boolean =>
  writeClause(scenario, reading, '').some((piece) => typeof piece !== 'string' && piece.isAmount)

/** Returns a few words that stand alone: `600 ms margin`. */
export function writeFigure(scenario: Scenario, reading: Reading, amount: string): ResultWords {
  if (reading.hasNoFigure) return []
  const slots = slotsOf(reading, amount)
  return wordingOf(scenario, reading).figure?.(slots) ?? [slots.amount]
}

/** One variant of a pair. */
export type PairHalf = {
  readonly reading: Reading
  /** `3 elections`. */
  readonly amount: string
  /** `3`, for a sentence that already has the noun. */
  readonly shortAmount: string
  /** `with Kafka 2.6`. */
  readonly variant: string
}

/** Returns the sentence that the lab has written for two readings in this order, or undefined if it has none. */
export function writePair(scenario: Scenario, first: PairHalf, second: PairHalf): ResultWords | undefined {
  const [a, b] = [first.reading, second.reading]
  const wording = wordingOf(scenario, a)
  const haveSameName = a.name === b.name
  const name = haveSameName ? (a.name ?? '') : wording.commonName
  const pair = findPair(wording, a, b)
  if (!pair || name === undefined) return undefined
  const repeatsNoun = a.noun === b.noun && b.value > 0 && wordingIdOf(a) === wordingIdOf(b)
  const pairSlotsOf = ({ reading, variant }: PairHalf, amount: string, isOfSecond: boolean): PairSlots => ({
    ...slotsOf(reading, withBound(reading, amount), isOfSecond),
    name,
    variant,
  })
  const secondAmount = repeatsNoun ? second.shortAmount : second.amount
  return pair(pairSlotsOf(first, first.amount, false), pairSlotsOf(second, secondAmount, true))
}

function findPair(wording: Wording, a: Reading, b: Reading): Wording['pair'] {
  const isZero = ({ value, severity }: Reading): boolean => value === 0 && severity === 'none'
  if (isZero(a)) return undefined
  const otherId = wordingIdOf(b) ?? b.wording
  if (otherId === wordingIdOf(a)) return isZero(b) ? wording.pairWithZero : wording.pair
  return wording.pairWith?.[otherId] ?? (isZero(b) ? wording.pairWithZero : undefined)
}
