// What the image and the Markdown card say about a run.

import { code, type RichText } from '../../base/core/text/richText.ts'
import { type ChangedValue, changedValuesOf } from '../../base/scenario/inputs/changedValues.ts'
import { headlineText } from '../answer/headline.ts'
import { headlineOf } from '../answer/lead.ts'
import { formatVerdicts } from '../answer/words.ts'
import { titleWithChanges } from '../results/comparison/proposal.ts'
import { writtenTextsOf } from '../results/explanations/lines.ts'
import { variantNamesOf } from '../results/headline/variantNames.ts'
import { isOfHeadline, type Note, textsOf } from '../results/notes/note.ts'
import { notesOf } from '../results/notes/notes.ts'
import { ownRunOf } from '../results/outcomes/tableRuns.ts'
import { tableTextOf } from '../results/text/tableText.ts'
import { differencesOf, type InputDifference } from './differences.ts'
import { setupOf } from './setup.ts'
import type { Snapshot } from './snapshot.ts'

/** Not escaped. The title can be empty. */
export type Summary = {
  readonly title: string
  readonly headline: string
  /** It can be empty. */
  readonly answer: string
  /** The header and a row for each variant. */
  readonly table: readonly (readonly RichText[])[]
  readonly notes: readonly Note[]
  /** The cluster, the workload, the faults and the changed values that all variants share. */
  readonly setup: readonly string[]
  /** What the user has changed. */
  readonly changes: readonly ChangedValue[]
  readonly names: readonly string[]
  readonly differences: readonly InputDifference[]
}

export function summaryOf(snapshot: Snapshot): Summary {
  const { compared, was } = snapshot
  // The seed and the times of another case are not the user's.
  const ownRun = ownRunOf(snapshot)
  const { scenario } = ownRun
  const changes = was ? changedValuesOf(scenario, was.scenario) : []
  const notes = notesOf(snapshot, compared, { hasVerdicts: snapshot.comparison !== undefined })
  const { comparison } = snapshot
  return {
    title: titleWithChanges(scenario, { marksEdits: changes.length === 0 }),
    headline: comparison ? formatVerdicts(comparison) : headlineText(headlineOf(snapshot, compared)),
    answer: [...textsOf(notes.filter(isOfHeadline)), ...writtenTextsOf(snapshot, compared)].join(' '),
    table: tableTextOf(snapshot),
    notes,
    setup: setupOf(ownRun),
    changes,
    names: variantNamesOf(scenario),
    differences: differencesOf(ownRun),
  }
}

/** A column for each variant, and a row for each value in which they differ. */
export const differenceRowsOf = ({ names, differences }: Summary): Summary['table'] =>
  [
    ['Differences', ...names],
    ...differences.map(({ label, isKey, values }) => [isKey ? code(label) : label, ...values]),
  ].map((row) => row.map((cell) => [cell]))
