import { isStepBased } from '../../analysis/results/text/instantText.ts'
import { LegendList } from '../picture/LegendList.tsx'
import { useAppState } from '../state/state.ts'
import { changeView } from '../state/view/changeView.ts'
import { visibleLaneGroups } from '../state/view/visibleLanes.ts'

/** The row below the lanes: the switches that unfold details, and what the colors and marks mean. */
export function Legend() {
  const groups = useAppState(visibleLaneGroups)
  const isTimed = useAppState(({ run }) => run && !isStepBased(run.scenario))
  const allTimers = useAppState((state) => state.view.chosen.allTimers)
  const eachNode = useAppState((state) => state.view.chosen.eachNode)
  return (
    <div className="timelines-legend">
      {isTimed && (
        <div className="detail-switches">
          <DetailSwitch label="All timers" isOn={allTimers} onChange={(isOn) => changeView({ allTimers: isOn })} />
          <DetailSwitch label="Each node" isOn={eachNode} onChange={(isOn) => changeView({ eachNode: isOn })} />
        </div>
      )}
      <LegendList groups={groups} />
    </div>
  )
}

type SwitchProps = { readonly label: string; readonly isOn: boolean; readonly onChange: (isOn: boolean) => void }

const DetailSwitch = ({ label, isOn, onChange }: SwitchProps) => (
  <label>
    <input type="checkbox" checked={isOn} onChange={() => onChange(!isOn)} />
    {label}
  </label>
)
