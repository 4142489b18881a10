import { RichTextView, withNonBreakingSpaces } from '../../../../app/controls/RichTextView.tsx'
import { formatCount } from '../../../../base/core/text/grammar.ts'
import type { FailureNote } from '../../failureTexts.ts'
import type { FailureResult } from '../../types.ts'

/** More caveats would push the failure's form out of view, so the others are folded. */
const OPEN_CAVEATS = 1

const Note = ({ band, text }: FailureNote) => (
  <p>
    {band && <b>{band}: </b>}
    {withNonBreakingSpaces(text)}
  </p>
)

/** Why a failure misses a requirement or is not tested, and its caveats. */
export function FailureNotes({
  failure,
  notes,
}: {
  readonly failure: FailureResult
  readonly notes: readonly FailureNote[]
}) {
  const [problems, caveats] = ['problem', 'caveat'].map((wanted) => notes.filter(({ kind }) => kind === wanted))
  const folded = caveats.length > OPEN_CAVEATS + 1 ? caveats.slice(OPEN_CAVEATS) : []
  const listOf = (some: readonly FailureNote[]) => some.map((note) => <Note key={note.text} {...note} />)
  return (
    <div className="row-notes">
      {listOf(problems)}
      {failure.decidedBy && problems.length === 0 && (
        <p>
          Today’s result is decided by <RichTextView richText={failure.decidedBy} />.
        </p>
      )}
      <div className="quiet">
        {listOf(caveats.slice(0, caveats.length - folded.length))}
        {folded.length > 0 && (
          <details>
            <summary>{formatCount(folded.length, 'more note')}</summary>
            {listOf(folded)}
          </details>
        )}
      </div>
    </div>
  )
}
