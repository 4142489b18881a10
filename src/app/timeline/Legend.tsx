import { legendOf } from '../../analysis/results/picture/legend.ts'
import { isStepBased } from '../../analysis/results/text/instantText.ts'
import type { LaneGroup } from '../../base/core/lanes/lane.ts'
import { useAppState } from '../state/state.ts'
import { showEachNode } from '../state/view/openLane.ts'
import { visibleLaneGroups } from '../state/view/visibleLanes.ts'

/** The row below the lanes: the way to the lanes by node, and what the colors and marks mean. */
export function Legend() {
  const groups = useAppState(visibleLaneGroups)
  const isTimed = useAppState(({ run }) => run && !isStepBased(run.scenario))
  const eachNode = useAppState((state) => state.view.chosen.eachNode)
  return (
    <div className="timelines-legend">
      {isTimed && (
        <button type="button" className="link" onClick={() => showEachNode(!eachNode)}>
          {eachNode ? 'Show the timers' : 'Show each node'}
        </button>
      )}
      <LegendList groups={groups} />
    </div>
  )
}

export const LegendList = ({ groups }: { readonly groups: readonly LaneGroup[] }) => (
  <ul aria-label="Legend">
    {legendOf(groups).map(([sample, meaning]) => (
      <li key={meaning}>
        <i data-sample={sample} />
        {meaning}
      </li>
    ))}
  </ul>
)
