// A note on a result, and the selections of notes that outputs share. notes.ts collects the notes of a run.

import { type RichText, toPlainText } from '../../../base/core/text/richText.ts'
import type { ShownCase } from '../analysis.ts'

export type Note = {
  /** The kind of note, such as `odds`. */
  readonly id: string
  /** A warning changes the meaning of the result, and each output has it. A fact adds to it. `method` says how it was tested. */
  readonly level: 'warning' | 'fact' | 'method'
  /** The indexes of the variants that the note is about. The text names them where that is needed. */
  readonly variants: readonly number[]
  readonly text: RichText
  /** The note comes from the analysis, so the page gets it later. */
  readonly needsTrials?: true
  readonly action?: NoteAction | undefined
}

export type NoteAction =
  /** Another run. A usual one lacks the problem of the shown run. */
  | { readonly kind: 'case'; readonly show: ShownCase; readonly isUsual: boolean }
  /** The lab that simulates what this one leaves out. Its `convert` leads there. */
  | { readonly kind: 'lab'; readonly lab: string }
  | { readonly kind: 'longer run' }
  /** The id of a measure for the headline and the picture. */
  | { readonly kind: 'measure'; readonly measure: string }

/** What a lab notes about the run of 1 variant. It is a warning unless it has a level. */
export type LabNote = Pick<Note, 'text' | 'action'> & {
  /** The notes of several runs are joined if they have the same id or, without one, the same text. */
  readonly id?: string
  readonly level?: 'method'
  /** An upper bound that the text states. Joined notes have the text of the largest. */
  readonly amount?: number
  /** The items that end the sentence, as in `A, B or C.` Joined notes have the items of all. */
  readonly items?: readonly string[]
  /** The note is shown only if all compared variants have it. Otherwise, it is just how they differ. */
  readonly needsAll?: true
  /** Of the notes with the same function here, only the first is shown. The function's sentence counts the others. */
  readonly more?: (count: number) => string
  /** The ids of the counts that decide the note by being 0 or not. */
  readonly counts?: readonly string[]
}

/** Makes notes of texts, and leaves out the entries that are absent or empty. */
export function asNotes(entries: readonly (LabNote | RichText | string | false | undefined)[]): LabNote[] {
  const notes: LabNote[] = []
  for (const entry of entries) {
    if (!entry) continue
    if (typeof entry === 'string') notes.push({ text: [entry] })
    else if ('text' in entry) notes.push(entry)
    else if (entry.length > 0) notes.push({ text: entry })
  }
  return notes
}

/** The id of the note about what no recording of real Kafka has. */
export const COVERAGE = 'coverage'

/** The id of the note about how close a run of librdkafka is to the real client. */
export const LIBRDKAFKA_BASIS = 'librdkafka'

/** Whether a note says what the simulation is based on. */
export const isCoverage = ({ id }: Note): boolean => id === COVERAGE || id === LIBRDKAFKA_BASIS

/** The id of the notes that say what the user compares, and what comes of it. */
export const COMPARISON = 'comparison'

/** Whether a note continues the headline. */
export const isOfHeadline = ({ id }: Note): boolean => id === 'headline' || id === COMPARISON

export const isMethod = ({ level }: Pick<Partial<Note>, 'level'>): boolean => level === 'method'

/** Whether a note stands below the table: a warning, or a lab's fact about a preset. */
export const isCaveat = (note: Note): boolean => !isMethod(note) && !isOfHeadline(note)

/** The selection for an output without a section on method. */
export const isCaveatOrCoverage = (note: Note): boolean => isCaveat(note) || isCoverage(note)

export const textsOf = (notes: readonly Pick<Note, 'text'>[]): string[] => notes.map(({ text }) => toPlainText(text))

/** The first action of a kind. */
export const actionIn = <Kind extends NoteAction['kind']>(
  notes: readonly Note[],
  kind: Kind,
): Extract<NoteAction, { kind: Kind }> | undefined =>
  notes
    .map(({ action }) => action)
    .find((action): action is Extract<NoteAction, { kind: Kind }> => action?.kind === kind)
