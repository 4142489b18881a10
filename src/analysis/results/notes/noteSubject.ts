// What the notes about outcomes and about other runs share.

import { joinWords } from '../../../base/core/wording.ts'
import { isUnchangedPreset } from '../../../base/scenario/findPreset.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import type { RepeatedRun } from '../analysis.ts'
import { clauseOf } from '../headline/clauses.ts'
import type { OwnStatement } from '../headline/ownStatement.ts'
import type { NamedVariant } from '../headline/variantPhrase.ts'
import type { Results } from '../measures.ts'
import { isBad } from '../measures.ts'
import { ownRunOf } from '../outcomes/tableRuns.ts'
import type { Compared } from '../result.ts'
import type { Run } from '../run.ts'
import type { Note, NoteAction } from './note.ts'

/** What the notes are about. `statement` is that of the headline. */
export type NoteSubject = {
  readonly run: Run
  readonly compared: Compared
  readonly variants: readonly NamedVariant[]
  readonly indexes: readonly number[]
  readonly statement: OwnStatement
  readonly isOwn: boolean
}

/** An unchanged example has its harm and its luck on purpose. */
export const levelIn = (run: Run): Note['level'] => (isUnchangedPreset(ownRunOf(run).scenario) ? 'fact' : 'warning')

/** Returns whether the headline states no harm for a variant. A timeout that expires without a consequence is none. */
export function soundsHarmless({ run, statement: { id, secondId, stated } }: NoteSubject, variant: number): boolean {
  const { measures } = labOf(run.scenario)
  const statedIds = secondId === undefined ? [id] : [id, secondId]
  return statedIds.every((each) => measures[each].isHarmless || !isBad(stated.readings[variant][each]))
}

/** Returns the clause about a measure in one of the variants, which it names if there are two. */
export function stateInVariant(
  results: Results,
  id: string,
  variant: NamedVariant,
  variants: readonly NamedVariant[],
): string {
  const clause = joinWords(clauseOf(results, id, variant.index))
  return variants.length > 1 ? `${clause} ${variant.phrase}` : clause
}

export function offerRun(
  run: Run,
  measure: string,
  variant: number,
  { index }: RepeatedRun,
  isUsual: boolean,
): NoteAction | undefined {
  const show = run.analysis?.tableRuns.variants[variant].find((each) => each.index === index)
  return show && { kind: 'case', measure, show, isUsual }
}
