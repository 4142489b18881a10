import { edit, type ScenarioEdit } from '../../state/edits.ts'
import { comparedIn } from '../../state/results.ts'
import { appState, setAppState } from '../../state/state.ts'
import { visibleLaneGroups } from '../../state/view/visibleLanes.ts'

/** An edit can change the default pair, and the lanes that fit. Both are fixed first, so that the lane under the pointer stays. */
export function editOnTimeline(change: ScenarioEdit, gesture?: string): void {
  const { run, compared } = appState()
  if (run && run.variants.length > 2) setAppState({ compared: comparedIn(run, compared) })
  if (gesture === undefined || gesture !== appState().gesture)
    setAppState({
      keptLanes: visibleLaneGroups(appState()).flatMap(({ lanes }, variant) =>
        lanes.map(({ id }) => ({ id, variant })),
      ),
    })
  edit(change, gesture)
}
