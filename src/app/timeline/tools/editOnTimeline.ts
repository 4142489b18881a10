import { edit, type ScenarioEdit } from '../../state/edits.ts'
import { comparedIn } from '../../state/results.ts'
import { appState, setAppState } from '../../state/state.ts'

/** An edit can change the default pair. It is fixed first, so that the lane under the pointer stays open. */
export function editOnTimeline(change: ScenarioEdit, gesture?: string): void {
  const { run, compared } = appState()
  if (run && run.variants.length > 2) setAppState({ compared: comparedIn(run, compared) })
  edit(change, gesture)
}
