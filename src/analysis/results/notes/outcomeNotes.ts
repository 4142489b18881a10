// Writes the notes about what the headline leaves out. It has room for two outcomes of one kind of run, so a note says if
//
//   another outcome is serious       The producer fails to send 800 records with a freeze.
//   some runs have a harm            In 1 of 50 runs, the producer fails to send 606 records with the proposal.
//   the drawn run is not the usual   The picture shows an unusual run, in which writes stop for 37 s with librdkafka.

import { joinWords } from '../../../base/core/wording.ts'
import { isFailure } from '../compare.ts'
import type { Sentence } from '../headline/clauses.ts'
import { capitalized } from '../headline/clauses.ts'
import { findHarm, isSeparateProblem } from '../headline/harm.ts'
import { stateHarm } from '../headline/harmClause.ts'
import { statementOf } from '../headline/headline.ts'
import { addedLossOf, lossesBeside } from '../headline/losses.ts'
import { describeNoResult } from '../headline/noResult.ts'
import { findUnprovenWinner } from '../headline/openComparison.ts'
import { describeTie, hasOwnStatement, stateOutcome } from '../headline/ownStatement.ts'
import { mainStatementOf, secondStatementOf } from '../headline/sentences.ts'
import { nameCompared } from '../headline/variantPhrase.ts'
import { askAbout } from '../mainMeasure.ts'
import { listOccurringOutcomes } from '../outcomes/leadOutcome.ts'
import { ownRunOf } from '../outcomes/tableRuns.ts'
import type { Compared } from '../result.ts'
import type { Run } from '../run.ts'
import { noteDrawnRun } from './drawnRunNote.ts'
import type { Note } from './note.ts'
import { SECOND_RESULT } from './note.ts'
import type { NoteSubject } from './noteSubject.ts'
import { levelIn, soundsHarmless } from './noteSubject.ts'
import { listOccasionalHarms } from './occasionalHarms.ts'
import { noteUnequalFault } from './unequalFault.ts'

/** Returns these notes in the order of their importance. `compared` are the variants that the headline is about. */
export function outcomeNotesOf(run: Run, compared: Compared): Note[] {
  const variants = nameCompared(run.scenario, compared)
  const indexes = variants.map(({ index }) => index)
  const unequalNote = noteUnequalFault(ownRunOf(run), indexes)
  if (describeNoResult(run, variants)) return unequalNote ? [unequalNote] : []
  const isOwn = hasOwnStatement(run, compared)
  const subject = { run, compared, variants, indexes, isOwn, statement: statementOf(run, compared) }

  const harmNotes = isOwn ? listOwnHarms(subject) : listExampleHarms(subject)
  const statedIds = [
    subject.statement.secondId,
    ...lossesBeside(run, compared),
    ...harmNotes.map(({ measure }) => measure),
  ]
  const notes = [
    noteUnprovenWinner(subject),
    ...harmNotes,
    ...listOccasionalHarms(
      subject,
      harmNotes.map(({ measure }) => measure),
    ),
    noteDrawnRun(subject),
    isOwn ? undefined : noteSecondResult(subject, statedIds),
  ]
  return notes.filter((note) => note !== undefined)
}

function noteUnprovenWinner({ run, indexes, statement }: NoteSubject): Note | undefined {
  if (findUnprovenWinner(run, statement.id, indexes) === undefined) return undefined
  return {
    id: 'unproven',
    level: 'warning',
    variants: indexes,
    text: ['The run is too short to compare the variants in this outcome.'],
  }
}

type HarmNote = Note & { readonly measure: string }

function toHarmNote({ run, indexes }: NoteSubject, measure: string, sentence: Sentence): HarmNote {
  const text = [`${joinWords(capitalized(sentence.filter((part) => part !== '')))}.`]
  return { id: 'harm', level: levelIn(run), variants: indexes, text, measure, action: { kind: 'measure', measure } }
}

/** Returns a note for the worst harm in another measure, and for each further loss that an edit has brought. */
function listExampleHarms(subject: NoteSubject): HarmNote[] {
  const { run, compared, variants, statement } = subject
  const notes: HarmNote[] = []
  const harm = findHarm(run, compared)
  const isInHeadline = harm?.id === statement.id || harm?.id === statement.secondId
  if (harm && !isInHeadline) notes.push(toHarmNote(subject, harm.id, stateHarm(run, harm, variants, true)))

  const isFirstLossStated = harm?.id === addedLossOf(run, compared)?.id
  for (const id of lossesBeside(run, compared).slice(isFirstLossStated ? 1 : 0)) {
    notes.push(toHarmNote(subject, id, mainStatementOf(askAbout(run, id), compared).sentence))
  }
  return notes
}

/** Returns a note for each serious outcome that the headline lacks. Behind an all-clear, the worst harm is serious in any case. */
function listOwnHarms(subject: NoteSubject): HarmNote[] {
  const { run, compared, indexes, statement } = subject
  const notes: HarmNote[] = []
  for (const id of listOccurringOutcomes(run, indexes)) {
    if (id === statement.id || id === statement.secondId) continue
    const { stated, sentence } = stateOutcome(run, compared, id)
    const results = askAbout(stated, statement.id)
    const harmedVariants = indexes.filter((variant) => isSeparateProblem(results, variant, id))
    const isSerious = harmedVariants.some((variant) => isFailure(stated.readings[variant][id]))
    const isHidden = harmedVariants.some((variant) => soundsHarmless(subject, variant))
    if (isSerious || (isHidden && notes.length === 0)) notes.push(toHarmNote(subject, id, sentence))
  }
  return notes
}

/** Returns the note about a second measure of an example, such as the price of its better variant. */
function noteSecondResult(
  { run, compared, indexes }: NoteSubject,
  statedIds: readonly (string | undefined)[],
): Note | undefined {
  const statement = secondStatementOf(run, compared)
  if (!statement || statedIds.includes(statement.id)) return undefined
  const text = `${joinWords(statement.sentence)}${describeTie(run, run, statement.id, indexes)}.`
  return { id: SECOND_RESULT, level: 'fact', variants: indexes, text: [text] }
}
