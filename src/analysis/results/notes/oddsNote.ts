// Says how often other runs differ from the one that is shown.

import type { RichText } from '../../../base/core/text/richText.ts'
import { strong } from '../../../base/core/text/richText.ts'
import { isUnchangedPreset } from '../../../base/scenario/findPreset.ts'
import type { Sometimes, VariantAnswer } from '../analysis.ts'
import { clauseOf } from '../headline/clauses.ts'
import { labelOf } from '../headline/comparedNames.ts'
import { headlineText } from '../headline/headline.ts'
import { headlineVariantsOf } from '../headline/worstVariant.ts'
import type { Compared, ComparedVariant } from '../result.ts'
import type { Run } from '../run.ts'
import type { Note } from './note.ts'

/** The problem of other seeds and fault times that the note states, with its variant. */
export function sometimesIn(
  answers: readonly VariantAnswer[],
  variants: readonly ComparedVariant[],
): (Sometimes & ComparedVariant) | undefined {
  const found = variants.flatMap(({ index, name }) => {
    const sometimes = answers[index]?.sometimes
    return sometimes ? { ...sometimes, index, name } : []
  })
  return found.sort((a, b) => Number(a.isShown) - Number(b.isShown) || b.count / b.runs - a.count / a.runs).at(0)
}

/** 1 note, or none if the other runs are like the shown one. */
export function oddsNotesOf(run: Run, compared: Compared): Note[] {
  const worst = sometimesIn(run.analysis?.answers ?? [], headlineVariantsOf(run, compared))
  if (!worst) return []
  const { index, isShown, usual, example } = worst
  return [
    {
      id: 'odds',
      // A preset has the timing of its failure on purpose.
      level: isShown && isUnchangedPreset(run.scenario) ? 'method' : 'warning',
      variants: [index],
      text: describeOdds(run, worst, compared.length > 1 ? labelOf(worst) : ''),
      needsTrials: true,
      action: { kind: 'case', show: usual ?? example, isUsual: usual !== undefined },
    },
  ]
}

function describeOdds(run: Run, { id, reading, share, isShown, isRare }: Sometimes, label: string): RichText {
  if (isShown)
    return [`${label}${isRare ? 'This is rare. It' : 'This run is unlucky. Its failure'} occurs in ${share}.`]
  const clause = headlineText({ sentence: clauseOf({ scenario: run.scenario, readings: [{ [id]: reading }] }, id, 0) })
  return isRare
    ? [`${label}Rarely, in ${share}, ${clause}.`]
    : [label, strong('This run is lucky.'), ` In ${share}, ${clause}.`]
}
