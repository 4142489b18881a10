// A note on a result, and the selections of notes that outputs share. notes.ts collects the notes of a run.

import { type RichText, toPlainText } from '../../../base/core/text/richText.ts'
import type { FaultSubject } from '../../../base/scenario/faultKind.ts'
import type { RepeatedRun, ShownCase } from '../analysis.ts'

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
  /** Another run of the table, and the id of the measure to see in it. A usual one is the median. */
  | {
      readonly kind: 'case'
      readonly measure: string
      readonly show: RepeatedRun & ShownCase
      readonly isUsual: boolean
    }
  /** The run that the page would choose, in place of one that the user has chosen. */
  | { readonly kind: 'own run' }
  /** The table of results. */
  | { readonly kind: 'table' }
  /** The lab that simulates what this one leaves out. Its `convert` leads there. */
  | { readonly kind: 'lab'; readonly lab: string }
  | { readonly kind: 'longer run' }
  /** The fault with this index, on another subject. */
  | { readonly kind: 'move fault'; readonly fault: number; readonly subject: FaultSubject }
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

/** The ids of the notes about lost records and about another harm that the headline lacks, and about an unusual run. */
export const LOSS = 'loss'
export const HARM = 'harm'
export const DRAWN = 'drawn'

/** Whether a note continues the headline. */
export const isOfHeadline = ({ id }: Note): boolean => ['headline', COMPARISON].includes(id)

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

/** The ids of the notes that matter most: records are lost, these runs are no evidence, harm is omitted, the drawn run is special. */
const URGENT_IDS = [LOSS, 'unequal', 'status', 'untested', 'no fault', 'length', 'unproven', HARM, DRAWN]

/** Returns the note that matters most, if one is urgent. */
export function findUrgentNote(notes: readonly Note[]): Note | undefined {
  const urgentNotes = notes.filter((note) => URGENT_IDS.includes(note.id) && !isMethod(note))
  return urgentNotes.sort((a, b) => URGENT_IDS.indexOf(a.id) - URGENT_IDS.indexOf(b.id)).at(0)
}

/** Whether a note says that the result has a serious harm or cannot be trusted. */
export function isAlarming({ id, level }: Note): boolean {
  if (id === HARM) return level === 'warning'
  return URGENT_IDS.includes(id) && id !== DRAWN
}

/** Returns the note for the line below the picture, if none is urgent. */
export const findOrdinaryNote = (notes: readonly Note[]): Note | undefined =>
  notes.find(isCaveat) ?? notes.find(({ id }) => id === 'headline')
