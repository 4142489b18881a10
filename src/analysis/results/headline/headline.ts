// Writes the headline, which is the one sentence above the picture. It has at most two outcomes, and gives each amount a
// color, which is called its tone. The table of results has all other outcomes, and a note has what the headline must not hide.
//
// The headline of an example states its measure in the drawn run (sentences.ts). If that sounds like good news although
// there is harm in another measure, it adds the harm:
//
//   Writes stop for 10 s with a crash, and for 31 s with a freeze
//   The log has no duplicates, but the record fails after 120 s
//
// That of the user's own scenario, and of an edited example, is about all runs of the table (ownStatement.ts).

import { joinWords } from '../../../base/core/wording.ts'
import { isBad } from '../measures.ts'
import { describeCountedPeriod } from '../notes/runLength.ts'
import { endsBeforeFaults, isOnlyLucky, isTested } from '../notes/untested.ts'
import { distributionOf } from '../outcomes/distribution.ts'
import type { Compared, Headline } from '../result.ts'
import type { Run } from '../run.ts'
import type { Sentence } from './clauses.ts'
import { findHarm } from './harm.ts'
import { isGoodNews, stateHarm } from './harmClause.ts'
import { describeNoResult, describeUntested, describeWhyUntested } from './noResult.ts'
import { findUnprovenWinner } from './openComparison.ts'
import type { OwnStatement } from './ownStatement.ts'
import { chooseOpening, hasOwnStatement, ownStatementOf } from './ownStatement.ts'
import { chooseResultTone } from './resultTone.ts'
import { mainStatementOf } from './sentences.ts'
import { nameCompared } from './variantPhrase.ts'
import { withWorstVariant } from './worstVariant.ts'

/** Returns the headline about the selected variants, without its period. A worse variant can replace one of them. */
export function headlineOf(run: Run, selected: Compared): Headline {
  const compared = withWorstVariant(run, selected)
  const variants = nameCompared(run.scenario, compared)
  // Some runs have no result to state, and get a sentence that says why.
  const noResult = describeNoResult(run, variants)
  if (noResult) return { sentence: noResult }

  const statement = statementOf(run, compared)
  const indexes = variants.map(({ index }) => index)
  // A run without a problem proves nothing if it ends before the faults, or does not test the variants.
  const isAllClear = indexes.every((variant) => !Object.values(statement.stated.readings[variant]).some(isBad))
  if (isAllClear && indexes.every((variant) => endsBeforeFaults(run, variant))) {
    return { sentence: [...colorAmounts(run, statement, indexes), ', before any fault starts'] }
  }
  const untestedVariants = variants.filter(({ index }) => !isTested(run, index) && !isOnlyLucky(run, index))
  if (isAllClear && untestedVariants.length > 0) {
    const reason = describeWhyUntested(run, untestedVariants[0].index)
    // A run with a `question` has a picture. Above that, the headline always starts with the measure that is drawn.
    if (!run.question) return { sentence: describeUntested(reason, untestedVariants, variants.length) }
    const where = untestedVariants.length < variants.length ? ` ${untestedVariants[0].phrase}` : ''
    return { sentence: [...colorAmounts(run, statement, indexes), `, but ${reason}${where}`] }
  }
  return { sentence: colorAmounts(run, statement, findVariantsInTrouble(run, compared, statement)) }
}

/** Returns a headline as plain text. */
export const headlineText = ({ sentence }: Headline | { readonly sentence: Sentence }): string => joinWords(sentence)

/** Returns what the headline says about the results of these variants, before it has colors. */
export function statementOf(run: Run, compared: Compared): OwnStatement {
  if (hasOwnStatement(run, compared)) return ownStatementOf(run, compared)

  const variants = nameCompared(run.scenario, compared)
  const indexes = variants.map(({ index }) => index)
  // A count that keeps growing needs the length of the run, as in "40 elections in 5 min". Only the statement tells
  // which measure it is about. So it is written once to find the measure, and again with the length.
  const { id } = mainStatementOf(run, compared)
  const options = { period: describeCountedPeriod(run, indexes, id), opening: chooseOpening(run, compared, id) }
  const statement = { ...mainStatementOf(run, compared, options), stated: run }

  const harm = findHarm(run, compared)
  if (!harm || harm.id === id || !statement.isOneClause) return statement
  if (!harm.variants.every((variant) => isGoodNews(run, variant))) return statement
  const sentence = [...statement.sentence, ', but ', ...stateHarm(run, harm, variants)]
  return { ...statement, sentence, secondId: harm.id, isOneClause: false }
}

/** Returns the variants in which any run has harm, or whose run is too short to show it. */
function findVariantsInTrouble(run: Run, compared: Compared, { id, isOneClause }: OwnStatement): readonly number[] {
  const variants = compared.filter((variant) => variant !== undefined)
  if (findUnprovenWinner(run, id, variants) !== undefined) return variants
  const harmedVariants = findHarm(run, compared)?.variants ?? []
  const hasHarmInOtherRuns = (variant: number): boolean => (distributionOf(run, id, variant)?.harmed.length ?? 0) > 0
  const variantsInTrouble = [...harmedVariants, ...variants.filter(hasHarmInOtherRuns)]
  // One clause stands for both variants, so trouble in either one counts for both.
  return isOneClause && variantsInTrouble.length > 0 ? variants : variantsInTrouble
}

/** Gives each amount its tone. Those of `variantsInTrouble` are never green, since that would read as an all-clear. */
function colorAmounts(
  run: Run,
  { sentence, stated, secondId }: OwnStatement,
  variantsInTrouble: readonly number[],
): Headline['sentence'] {
  const statedRun = { ...run, readings: stated.readings }
  return sentence
    .filter((part) => part !== '')
    .map((part) => {
      if (typeof part === 'string') return part
      const isAddedHarm = part.id === secondId && isBad(stated.readings[part.variant][part.id])
      const tone = isAddedHarm ? 'bad' : chooseResultTone(statedRun, part.id, part.variant)
      const wouldMislead = tone === 'good' && variantsInTrouble.includes(part.variant)
      return { text: part.text, tone: wouldMislead ? 'plain' : tone }
    })
}
