import { useEffect, useState } from 'react'
import { useChanges } from '../results/useChanges.ts'
import { useAppState } from '../state/state.ts'
import { describeEdit } from './describeEdit.ts'

/** So long the numbers must have stood still before they are spoken, in ms. */
const DEBOUNCE_MS = 700

/** For who hears the page: what undo and redo did, and what came of the last edit. Nobody sees it. */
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

/** `undone: black hole on broker 3, from 0 removed`; empty again with the next edit. */
function useUndoAnnouncement(): string {
  const [words, setWords] = useState('')
  useEffect(
    () =>
      useAppState.subscribe((now, was) => {
        if (now.draft === was.draft) return
        const isUndo = now.draft === was.past.at(-1) && now.future[0] === was.draft
        const isRedo = now.draft === was.future[0] && now.past.at(-1) === was.draft
        const done = isUndo ? 'undone' : isRedo ? 'redone' : undefined
        setWords(done ? `${done}: ${describeEdit(was.draft.scenario, now.draft.scenario)}` : '')
      }),
    [],
  )
  return words
}
