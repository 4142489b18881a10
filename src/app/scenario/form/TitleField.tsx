import { setTitle } from '../../../base/scenario/edit/edit.ts'
import { limits } from '../../../base/scenario/limits.ts'
import { sanitizeText } from '../../../base/scenario/parse/reader.ts'
import { typingIn } from '../../../drawing/timeline/editGesture.ts'
import { edit, endGesture } from '../../state/edits.ts'
import { useAppState } from '../../state/state.ts'

export function TitleField() {
  const scenario = useAppState((state) => state.draft.scenario)

  return (
    <div className="part">
      <h3>Title</h3>
      <textarea
        className="title-field"
        name="title"
        aria-label="Title"
        placeholder="Your own scenario"
        rows={2}
        autoComplete="off"
        maxLength={limits.titleLength}
        value={scenario.title}
        onChange={(event) => edit((before) => setTitle(before, sanitizeText(event.target.value)), typingIn('title'))}
        onBlur={endGesture}
        onKeyDown={(event) => {
          if (event.key !== 'Enter') return
          event.preventDefault()
          endGesture()
        }}
      />
    </div>
  )
}
