// Turns a reading into words. A reading names a wording, which is an entry in its lab's table of sentence templates
// (base/core/wording.ts). The caller formats the amount, because a headline rounds it and a sweep does not.

import { fillClause, fillFigure, type WordedResult } from '../../../base/core/fillWording.ts'
import { keepsGrowing, type Reading } from '../../../base/core/measure.ts'
import { joinWords, type ResultWords } from '../../../base/core/wording.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'

export function toWordedResult(reading: Reading, amount: string): WordedResult {
  const { value, severity, name, detail, isUpperBound } = reading
  const wording = wordingIdOf(reading) ?? reading.wording
  return { wording, value, occurs: value !== 0 || severity !== 'none', amount, name, detail, isUpperBound }
}

/** Returns the clause about one reading: `the client waits 20 s for metadata`. */
export const writeClause = (scenario: Scenario, reading: Reading, amount: string): ResultWords =>
  fillClause(labOf(scenario).wordings, toWordedResult(reading, amount))

/** Returns the clause about a reading as plain text. A count that keeps growing has no figure, which would only tell the length of its trial. */
export function stateReading(scenario: Scenario, reading: Reading, amount: string): string {
  if (!keepsGrowing(reading)) return joinWords(writeClause(scenario, reading, amount))
  const { clauseIfGrowing } = labOf(scenario).wordings[wordingIdOf(reading) ?? reading.wording]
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

/** Returns a few words that stand alone: `600 ms margin`. */
export function writeFigure(scenario: Scenario, reading: Reading, amount: string): ResultWords {
  return reading.hasNoFigure ? [] : fillFigure(labOf(scenario).wordings, toWordedResult(reading, amount))
}

/** Returns whether the sentences of a reading say that it never ends, in place of its amount. */
export const neverEnds = (reading: Reading | undefined): boolean =>
  Boolean(reading?.isEndless && reading.endlessWording)

/** Returns the id of the wording that applies. */
export const wordingIdOf = (reading: Reading | undefined): string | undefined =>
  neverEnds(reading) ? reading?.endlessWording : reading?.wording
