// Writes the headline, which is the sentence above the picture that states the result of a run:
//
//   Writes stop for 10 s with a crash, and for 31 s with a freeze
//
// It states the main measure of one or two variants (sentences.ts), and gives each amount a color, which is called its
// tone. That statement alone can mislead, so the headline adds harm in another measure, and other seeds that disagree
// (additions.ts). The added words link to that measure or to such a run:
//
//   The log has no duplicates, but the record fails after 120 s
//
// It also says if the run is too short for its comparison (openComparison.ts), or is a lucky one (typicalResult.ts).
// Any other second measure gets a sentence for the line below the headline.

import { joinWords } from '../../../base/core/wording.ts'
import { isProposal } from '../../../base/scenario/edit/proposal.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import { chooseMainMeasure } from '../mainMeasure.ts'
import { isBad } from '../measures.ts'
import { findHeadlineOdds, type Odds, toOtherRunAction } from '../notes/oddsNote.ts'
import { formatRunLength, growsWithRun } from '../notes/runLength.ts'
import { endsBeforeFaults, isTested, untestedIn } from '../notes/untested.ts'
import type { Compared, Headline, HeadlineLink } from '../result.ts'
import type { Run } from '../run.ts'
import { type Addition, describeHarm, describeOdds } from './additions.ts'
import type { Sentence } from './clauses.ts'
import { type NamedVariant, nameCompared } from './comparedNames.ts'
import { findHarm, type HeadlineHarm } from './harm.ts'
import { describeNoResult, describeUntested } from './noResult.ts'
import { findUnprovenWinner } from './openComparison.ts'
import { describeNoFailure } from './otherOutcomes.ts'
import { hasAmount, neverEnds } from './readingWords.ts'
import { chooseResultTone } from './resultTone.ts'
import { mainStatementOf, secondStatementOf } from './sentences.ts'
import { describeTypicalResult } from './typicalResult.ts'
import { withWorstVariant } from './worstVariant.ts'

/** A headline that is being written. "But" can follow it only as long as it is one clause about a result. */
type Draft = {
  readonly headline: Headline
  readonly isOneClause: boolean
  /** The measure that it states, unless the run has no result or has not tested it. */
  readonly measureId?: string
}

/** Returns the headline about the selected variants, without its last period. A worse variant can replace one of them. */
export function headlineOf(run: Run, selected: Compared): Headline {
  const compared = withWorstVariant(run, selected)
  const { variants } = nameCompared(run.scenario, compared)
  // The odds say how often runs with other seeds end differently.
  const odds = findHeadlineOdds(run, variants)
  const draft = withNoFailure(run, describeThisRun(run, compared, variants, odds), variants)
  const headline = odds
    ? appendLinkedWords(draft.headline, describeOdds(run, odds, variants, draft.isOneClause), toOtherRunAction(odds))
    : draft.headline

  const typicalResult = draft.measureId && describeTypicalResult(run, draft.measureId, variants, odds)
  return typicalResult ? appendSentence(headline, typicalResult) : headline
}

/**
 * Returns the sentence about a second measure, for the line below the headline. Returns undefined if there is none, or
 * if the headline or a note has that measure. `measuresWithNote` has the ids of those that have a note.
 */
export function secondResultOf(
  run: Run,
  selected: Compared,
  measuresWithNote: readonly string[] = [],
): string | undefined {
  const compared = withWorstVariant(run, selected)
  const { variants } = nameCompared(run.scenario, compared)
  if (describeNoResult(run, variants)) return undefined

  const statement = secondStatementOf(run, compared)
  if (!statement) return undefined
  const isAlreadyStated = measuresWithNote.includes(statement.id) || statement.id === findHarm(run, compared)?.id
  return isAlreadyStated ? undefined : `${headlineText(statement)}.`
}

/** Returns a headline as plain text. */
export const headlineText = ({ sentence }: Headline | { readonly sentence: Sentence }): string => joinWords(sentence)

/** Returns the headline about the run on the screen, without what other seeds add to it. */
function describeThisRun(
  run: Run,
  compared: Compared,
  variants: readonly NamedVariant[],
  odds: Odds | undefined,
): Draft {
  // Some runs have no result to state, and get a sentence that says why.
  const noResult = describeNoResult(run, variants)
  if (noResult) return { headline: { sentence: noResult }, isOneClause: false }

  // A count that keeps growing needs the length of the run, as in "40 elections in 5 min". Only the statement tells
  // which measure it is about. So it is written once to find the measure, and again with the length.
  const indexes = variants.map(({ index }) => index)
  const { id: measureId, isOneClause } = mainStatementOf(run, compared)
  const runLength = describeRunLength(run, indexes, measureId)
  const statement = mainStatementOf(run, compared, runLength).sentence

  const harm = findHarm(run, compared)
  const unprovenWinner = isOneClause ? undefined : findUnprovenWinner(run, measureId, indexes)
  const variantsInTrouble =
    unprovenWinner === undefined ? findVariantsInTrouble(run, indexes, harm, isOneClause) : indexes
  const coloredStatement = colorAmounts(run, statement, variantsInTrouble)

  // A run without a problem proves nothing if it ends before the faults, or does not test the variants.
  const isAllClear = indexes.every((variant) => !Object.values(run.readings[variant]).some(isBad))
  if (isAllClear && indexes.every((variant) => endsBeforeFaults(run, variant))) {
    return { headline: { sentence: [...coloredStatement, ', before any fault starts'] }, isOneClause: false }
  }
  const untestedVariants = variants.filter(({ index }) => !isTested(run, index) && !isOnlyLucky(run, index, odds))
  if (isAllClear && untestedVariants.length > 0) {
    const warning = describeUntested(run, untestedVariants, variants.length)
    // A run with a `question` has a picture. Above that, the headline always starts with the measure that is drawn. All
    // variants count as in trouble here, so that no amount is green.
    const start = run.question ? [...colorAmounts(run, statement, indexes), '. '] : []
    return { headline: { sentence: [...start, ...warning] }, isOneClause: true }
  }

  const stated = { sentence: coloredStatement.filter((part) => part !== '') }
  const headline =
    unprovenWinner === undefined ? stated : appendSentence(stated, 'The run is too short to compare the variants')
  // If the statement is already about the harm, there is nothing to add.
  if (!harm || harm.id === measureId) return { headline, isOneClause, measureId }
  const addition = describeHarm(run, harm, variants, isOneClause)
  const withHarm = appendLinkedWords(headline, addition, { kind: 'measure', measure: harm.id })
  return { headline: withHarm, isOneClause: false, measureId }
}

/** Returns whether the drawn run of a variant has only missed its faults by chance, and the odds say what other runs show. */
function isOnlyLucky(run: Run, variant: number, odds: Odds | undefined): boolean {
  if (!odds || odds.isShown) return false
  const { faults, isUnfinished } = untestedIn(run, variant)
  return !isUnfinished && faults.every(({ dependsOnRun }) => dependsOnRun)
}

/** Returns the headline about a proposal with `No record fails or is lost`, if its waits could suggest otherwise. */
function withNoFailure(run: Run, draft: Draft, variants: readonly NamedVariant[]): Draft {
  const mainId = chooseMainMeasure(run)
  const isWait = labOf(run.scenario).measures[mainId]?.unit === 'ms'
  const isLongWait = isWait && variants.some(({ index }) => isBad(run.readings[index][mainId]))
  const hasProposal = variants.some(({ index }) => isProposal(run.scenario.variants[index]))
  if (!isLongWait || !hasProposal || draft.headline.linkedWords) return draft
  const [text, otherText = text] = variants.map(({ index }) => describeNoFailure(run, index))
  if (text === '' || text !== otherText) return draft
  return { ...draft, headline: appendSentence(draft.headline, text), isOneClause: false }
}

/** Returns the variants that have harm in another measure, or a problem that depends on the seed. */
function findVariantsInTrouble(
  run: Run,
  variants: readonly number[],
  harm: HeadlineHarm | undefined,
  isOneClause: boolean,
): readonly number[] {
  const harmedVariants = harm?.variants ?? []
  // `sometimes` is a problem that the trials have found with only some seeds and fault times.
  const unluckyVariants = variants.filter((variant) => run.analysis?.answers[variant]?.sometimes)
  const variantsInTrouble = [...harmedVariants, ...unluckyVariants]
  // One clause stands for both variants, so trouble in either one counts for both.
  return isOneClause && variantsInTrouble.length > 0 ? variants : variantsInTrouble
}

/** Gives each amount its tone. Those of `variantsInTrouble` are never green, since that would read as an all-clear. */
function colorAmounts(run: Run, sentence: Sentence, variantsInTrouble: readonly number[]): Headline['sentence'] {
  return sentence.map((part) => {
    if (typeof part === 'string') return part
    const tone = chooseResultTone(run, part.id, part.variant)
    const wouldMislead = tone === 'good' && variantsInTrouble.includes(part.variant)
    return { text: part.text, tone: wouldMislead ? 'plain' : tone }
  })
}

function appendSentence(headline: Headline, text: string): Headline {
  return { ...headline, sentence: [...headline.sentence, `. ${text}`] }
}

/** Returns the headline with more words at its end. A click on them performs the action. */
function appendLinkedWords(headline: Headline, { joint, words }: Addition, action: HeadlineLink['action']): Headline {
  const { sentence, linkedWords = [] } = headline
  const start = [...sentence, joint]
  const link = { from: start.length, to: start.length + words.length, action }
  return { sentence: [...start, ...words], linkedWords: [...linkedWords, link] }
}

/** Returns the length of the run, such as `30 min`, if the headline has a count that means nothing without it. */
function describeRunLength(run: Run, variants: readonly number[], measureId: string): string | undefined {
  function statesGrowingCount(variant: number): boolean {
    const reading = run.readings[variant][measureId]
    return reading !== undefined && growsWithRun(run, variant, measureId) && hasAmount(run.scenario, reading)
  }
  // "Within 30 min, the group never stops rebalancing" would contradict itself.
  if (variants.some((variant) => neverEnds(run.readings[variant][measureId]))) return undefined
  return variants.some(statesGrowingCount) ? formatRunLength(run.until) : undefined
}
