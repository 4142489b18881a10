import { Icon } from '../controls/Icon.tsx'
import { Menu } from '../controls/Menu.tsx'
import { useAppState } from '../state/state.ts'
import { changeView } from '../state/view/changeView.ts'
import { fitIn } from './fit.ts'

const button = (
  <>
    More lanes
    <Icon name="down" />
  </>
)

/** The menu that brings back the lanes that do not fit, and unfolds details. */
export const MoreLanes = () => (
  <Menu label="More lanes" className="bare more-lanes" button={button}>
    {() => <Switches />}
  </Menu>
)

function Switches() {
  const { moreLanes, allTimers, eachNode } = useAppState((state) => state.view.chosen)
  const leftOutCount = useAppState((state) => fitIn(state).leftOut?.length ?? 0)
  return (
    <>
      {leftOutCount > 0 && (
        <Switch
          label="Lanes that do not fit"
          isOn={moreLanes || allTimers}
          isDisabled={allTimers}
          onChange={(isOn) => changeView({ moreLanes: isOn })}
        />
      )}
      <Switch label="All timers" isOn={allTimers} onChange={(isOn) => changeView({ allTimers: isOn })} />
      <Switch label="Each node" isOn={eachNode} onChange={(isOn) => changeView({ eachNode: isOn })} />
    </>
  )
}

type SwitchProps = {
  readonly label: string
  readonly isOn: boolean
  readonly isDisabled?: boolean
  readonly onChange: (isOn: boolean) => void
}

const Switch = ({ label, isOn, isDisabled, onChange }: SwitchProps) => (
  <label>
    {label}
    <input type="checkbox" checked={isOn} disabled={isDisabled} onChange={() => onChange(!isOn)} />
  </label>
)
