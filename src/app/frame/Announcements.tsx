import { useEffect, useState } from 'react'
import { useChanges } from '../results/useChanges.ts'
import { reportLoadError } from '../state/loadError.ts'
import { useAppState } from '../state/state.ts'

/** How long the results must stay unchanged before they are announced. */
const DEBOUNCE_MS = 700

/** Invisible live regions that announce undo, redo and the effect of the last edit to screen readers. */
export default function Announcements() {
  const undone = useUndoAnnouncement()
  const changes = useDebounced(useChanges()?.spoken ?? '')
  return (
    <>
      <p className="unseen" role="status">
        {undone}
      </p>
      <p className="unseen" role="status">
        {changes}
      </p>
    </>
  )
}

function useDebounced(words: string): string {
  const [settled, setSettled] = useState('')
  useEffect(() => {
    const timer = setTimeout(() => setSettled(words), DEBOUNCE_MS)
    return () => clearTimeout(timer)
  }, [words])
  return settled
}

/** For example, `Undo: latency`. The next edit clears it. */
function useUndoAnnouncement(): string {
  const [words, setWords] = useState('')
  useEffect(
    () =>
      useAppState.subscribe((now, was) => {
        if (now.draft === was.draft) return
        const isUndo = now.draft === was.past.at(-1)?.draft && now.future[0]?.draft === was.draft
        const isRedo = now.draft === was.future[0]?.draft && now.past.at(-1)?.draft === was.draft
        setWords('')
        if (!isUndo && !isRedo) return
        const action = isUndo ? 'Undo' : 'Redo'
        import('./describeEdit.ts').then(
          ({ describeEdit }) => setWords(`${action}: ${describeEdit(was.draft.scenario, now.draft.scenario)}`),
          reportLoadError,
        )
      }),
    [],
  )
  return words
}
