import { useAppState } from '../state/state.ts'
import { hidesFuture } from '../state/view/hiddenFuture.ts'
import { changesOf, type ResultChanges } from './changes.ts'

/** The effect of the user's edits on the current run, or undefined if nothing was edited or the future is hidden. */
export function useChanges(): ResultChanges | undefined {
  const baselineRun = useAppState((state) => state.baselineRun)
  const run = useAppState((state) => (hidesFuture(state) ? undefined : state.run))
  return baselineRun && run && changesOf(baselineRun, run)
}
