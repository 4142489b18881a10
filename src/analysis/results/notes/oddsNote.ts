// Finds out whether other seeds and fault times give another result than the run that is shown. The headline says so
// (headline/additions.ts), unless the shown run is an example that has its rare failure on purpose. That gets a note.

import { isUnchangedPreset } from '../../../base/scenario/findPreset.ts'
import type { Sometimes, VariantAnswer } from '../analysis.ts'
import { labelOf } from '../headline/comparedNames.ts'
import { stateReading } from '../headline/readingWords.ts'
import { headlineVariantsOf } from '../headline/worstVariant.ts'
import { amountOf } from '../measures.ts'
import type { Compared, ComparedVariant } from '../result.ts'
import type { Run } from '../run.ts'
import type { Note, NoteAction } from './note.ts'

/** A problem that only some runs of a variant have. */
export type Odds = Sometimes & ComparedVariant

/** Returns the most important of those problems: one that the shown run lacks, and then the most frequent one. */
export function sometimesIn(answers: readonly VariantAnswer[], variants: readonly ComparedVariant[]): Odds | undefined {
  const found = variants.flatMap(({ index, name }) => {
    const sometimes = answers[index]?.sometimes
    return sometimes ? { ...sometimes, index, name } : []
  })
  return found.sort((a, b) => Number(a.isShown) - Number(b.isShown) || b.count / b.runs - a.count / a.runs).at(0)
}

const isOnPurpose = ({ scenario }: Run, { isShown }: Odds): boolean => isShown && isUnchangedPreset(scenario)

/** Returns the problem that the headline adds. Undefined if the other runs are like the shown one, or are not made yet. */
export function headlineOddsOf(run: Run, variants: readonly ComparedVariant[]): Odds | undefined {
  const odds = sometimesIn(run.analysis?.answers ?? [], variants)
  return odds && !isOnPurpose(run, odds) ? odds : undefined
}

/** Returns the clause about a typical run with the problem: `the quorum holds 1 election`. */
export const stateOdds = ({ scenario }: Run, { id, reading }: Sometimes): string =>
  stateReading(scenario, reading, amountOf({ scenario, readings: [{ [id]: reading }] }, id, 0))

/** Returns the action that opens a run with the other outcome. */
export const showOtherRun = ({ usual, example }: Sometimes): Extract<NoteAction, { kind: 'case' }> => ({
  kind: 'case',
  show: usual ?? example,
  isUsual: usual !== undefined,
})

/** Returns what the headline adds as a note, for outputs without the headline: a report's caveats, and a diagram. */
export function headlineOddsNotesOf(run: Run, compared: Compared): Note[] {
  const odds = headlineOddsOf(run, headlineVariantsOf(run, compared))
  if (!odds) return []
  const label = compared.length > 1 ? labelOf(odds) : ''
  const share = odds.isShown ? `only ${odds.share}` : odds.share
  const text = `${label}In ${share}, ${stateOdds(run, odds)}.`
  return [{ id: 'odds', level: 'warning', variants: [odds.index], text: [text], action: showOtherRun(odds) }]
}

/** Returns the note for an example whose failure most other runs lack, or no note. */
export function oddsNotesOf(run: Run, compared: Compared): Note[] {
  const odds = sometimesIn(run.analysis?.answers ?? [], headlineVariantsOf(run, compared))
  if (!odds || !isOnPurpose(run, odds)) return []
  const label = compared.length > 1 ? labelOf(odds) : ''
  const text = odds.isRare
    ? `This is rare. It occurs in ${odds.share}.`
    : `This run is unlucky. Its failure occurs in ${odds.share}.`
  return [
    {
      id: 'odds',
      level: 'method',
      variants: [odds.index],
      text: [label + text],
      needsTrials: true,
      action: showOtherRun(odds),
    },
  ]
}
