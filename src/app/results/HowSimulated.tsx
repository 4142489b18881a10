import { isMethod } from '../../analysis/results/notes/note.ts'
import { notesOf } from '../../analysis/results/notes/notes.ts'
import { toPlainText } from '../../base/core/text/richText.ts'
import { withNonBreakingSpaces } from '../controls/RichTextView.tsx'
import { useAnalysis } from '../state/analysis.ts'
import { openModeledDialog } from '../state/modeledDialog.ts'
import { comparedIn } from '../state/results.ts'
import { type StoredRun, useAppState } from '../state/state.ts'
import { NoteView } from './NoteView.tsx'

type Props = { readonly run: StoredRun; readonly isEditable: boolean; readonly close: () => void }

/** The method, the budget and the recordings behind the answer. */
export default function HowSimulated({ run, isEditable, close }: Props) {
  const analysis = useAnalysis((state) => state.analysis)
  const compared = useAppState((state) => comparedIn(run, state.view.chosen.compared))
  return (
    <div className="how-simulated">
      <p>{withNonBreakingSpaces(run.model.describe(run.scenario).join(' '))}</p>
      <p>The picture shows one run. Each cause was found by changing one input at a time and running again.</p>
      {notesOf({ ...run, analysis }, compared)
        .filter(isMethod)
        .map((note) => (
          <p key={toPlainText(note.text)}>
            <NoteView {...{ run, note, isEditable }} />
          </p>
        ))}
      {isEditable && (
        <button
          type="button"
          className="link"
          aria-haspopup="dialog"
          onClick={() => {
            close()
            openModeledDialog()
          }}
        >
          What is modeled
        </button>
      )}
    </div>
  )
}
