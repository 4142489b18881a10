// Says that other seeds and fault times give another result than the run on the screen. That run is only one of many: its
// quorum can hold no election, although it holds one in 48 of 50 runs. Here, such a finding is called the odds.
//
// The headline states the odds (headline/additions.ts). The exception is an unchanged preset that shows a rare failure on
// purpose. It gets a note instead: "This run is an unlucky one. The failure occurs in 12 of 50 runs."
//
// `odds.share` has them in words, such as `48 of 50 runs`, and `odds.id` is the id of the measure.

import { isUnchangedPreset } from '../../../base/scenario/findPreset.ts'
import type { Sometimes, VariantAnswer } from '../analysis.ts'
import { formatVariantPrefix } from '../headline/comparedNames.ts'
import { stateReading } from '../headline/readingWords.ts'
import { headlineVariantsOf } from '../headline/worstVariant.ts'
import { formatMeasureAmount } from '../measures.ts'
import type { Compared, ComparedVariant } from '../result.ts'
import type { Run } from '../run.ts'
import type { Note, NoteAction } from './note.ts'

/** A problem that only some runs of a variant have, with that variant. `isShown` says that the run on the screen has it. */
export type Odds = Sometimes & ComparedVariant

/** Returns the odds that the headline adds. Undefined if the other runs are like the shown one, or are not made yet. */
export function findHeadlineOdds(run: Run, variants: readonly ComparedVariant[]): Odds | undefined {
  const odds = findMainOdds(run.analysis?.answers ?? [], variants)
  if (!odds || isShownOnPurpose(run, odds)) return undefined
  return odds
}

/** Returns what the headline adds as a note, for outputs without the headline: a report's caveats, and a diagram. */
export function headlineOddsNotesOf(run: Run, compared: Compared): Note[] {
  const variants = headlineVariantsOf(run, compared)
  const odds = findHeadlineOdds(run, variants)
  if (!odds) return []
  const sameOdds = findSameOdds(run, odds, variants)
  return (sameOdds ? [odds, sameOdds] : [odds]).map((each): Note => {
    const label = compared.length > 1 ? formatVariantPrefix(each) : ''
    const start = each.isShown ? `In only ${each.share}` : `With other random timing, in ${each.share}`
    const text = `${label}${start}, ${stateOdds(run, each)}.`
    return { id: 'odds', level: 'warning', variants: [each.index], text: [text], action: toOtherRunAction(each) }
  })
}

/** Returns the odds of the other variant, if it has the same problem in runs that are not shown. Naming only one would clear the other. */
export function findSameOdds(run: Run, odds: Odds, variants: readonly ComparedVariant[]): Odds | undefined {
  const otherVariants = variants.filter(({ index }) => index !== odds.index)
  const otherOdds = findMainOdds(run.analysis?.answers ?? [], otherVariants)
  return otherOdds?.id === odds.id && !otherOdds.isShown ? otherOdds : undefined
}

/** Returns the note for a preset whose failure most other runs lack, or no note. */
export function oddsNotesOf(run: Run, compared: Compared): Note[] {
  const odds = findMainOdds(run.analysis?.answers ?? [], headlineVariantsOf(run, compared))
  if (!odds || !isShownOnPurpose(run, odds)) return []
  const label = compared.length > 1 ? formatVariantPrefix(odds) : ''
  const text = odds.isRare
    ? `This failure is rare. It occurs in ${odds.share}.`
    : `This run is an unlucky one. The failure occurs in ${odds.share}.`
  const action = toOtherRunAction(odds)
  return [{ id: 'odds', level: 'method', variants: [odds.index], text: [label + text], needsTrials: true, action }]
}

/** Returns the most important odds of these variants. `answers` has what the trials have found, by variant. */
export function findMainOdds(
  answers: readonly VariantAnswer[],
  variants: readonly ComparedVariant[],
): Odds | undefined {
  const allOdds: Odds[] = []
  for (const { index, name } of variants) {
    const problem = answers[index]?.sometimes
    if (problem) allOdds.push({ ...problem, index, name })
  }
  return allOdds.sort(compareByImportance).at(0)
}

/** Returns the clause about a typical run with the problem: `the quorum holds 1 election`. */
export function stateOdds({ scenario }: Run, { id, reading }: Sometimes): string {
  const typicalResults = { scenario, readings: [{ [id]: reading }] }
  return stateReading(scenario, reading, formatMeasureAmount(typicalResults, id, 0))
}

/**
 * Returns the action that opens a run with the other outcome. If the shown run has the problem, that is a `usual` run
 * without it. Otherwise it is an `example` of the problem.
 */
export function toOtherRunAction({ usual, example }: Sometimes): Extract<NoteAction, { kind: 'case' }> {
  return { kind: 'case', show: usual ?? example, isUsual: usual !== undefined }
}

/** Sorts a problem that the shown run lacks first, and then the more frequent one. */
function compareByImportance(a: Odds, b: Odds): number {
  if (a.isShown !== b.isShown) return a.isShown ? 1 : -1
  return b.count / b.runs - a.count / a.runs
}

const isShownOnPurpose = ({ scenario }: Run, { isShown }: Odds): boolean => isShown && isUnchangedPreset(scenario)
