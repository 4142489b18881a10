// The notes around the picture. At most one line stands above it (useNotes.ts).

import { isAlarming, type Note } from '../../analysis/results/notes/note.ts'
import { formatCount } from '../../base/core/text/grammar.ts'
import { toPlainText } from '../../base/core/text/richText.ts'
import { type StoredRun, useAppState } from '../state/state.ts'
import { showsSafeRange } from '../state/sweepTab.ts'
import { hidesFuture } from '../state/view/hiddenFuture.ts'
import { NoteView, TableLink } from './NoteView.tsx'
import { usePlacedNotes } from './useNotes.ts'
import { EditCost } from './Verdicts.tsx'

type Props = { readonly run: StoredRun; readonly isEditable: boolean }

/** The line below the headline. */
export function NoteLine({ run, isEditable }: Props) {
  const { above } = usePlacedNotes(run)
  return above ? <Line {...{ run, isEditable }} note={above} /> : <EditCost isEditable={isEditable} />
}

/** The notes below the picture. An embedded or presented answer has no table of results, so it has all of them here. */
export function NotesBelow({ isEditable = true }: { readonly isEditable?: boolean }) {
  const run = useAppState((state) => (showsSafeRange(state) || hidesFuture(state) ? undefined : state.run))
  return <div className="notes-below">{run && <LinesBelow {...{ run, isEditable }} />}</div>
}

function LinesBelow({ run, isEditable }: Props) {
  const { below, others } = usePlacedNotes(run)
  const warningCount = others.filter(({ level }) => level === 'warning').length
  return (
    <>
      {below && <Line {...{ run, isEditable }} note={below} />}
      {!isEditable && others.map((note) => <Line key={toPlainText(note.text)} {...{ run, note, isEditable }} />)}
      {isEditable && warningCount > 0 && <TableLink>{formatCount(warningCount, 'more warning')}</TableLink>}
    </>
  )
}

const Line = ({ run, note, isEditable }: Props & { readonly note: Note }) => (
  <p key={toPlainText(note.text)} className={isAlarming(note) ? 'run-note' : 'headline-notes'}>
    <NoteView {...{ run, note, isEditable }} />
  </p>
)
