// What the last edit did, for those who show it.

import { useAppState } from '../state/state.ts'
import { type Changes, changesOf } from './changes.ts'

/** What the last edit did to the run that is shown; undefined where none was made. */
export function useChanges(): Changes | undefined {
  const before = useAppState((state) => state.before)
  const run = useAppState((state) => state.run)
  return before && run && changesOf(before, run)
}
