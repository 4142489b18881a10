import { useMemo } from 'react'
import { lanesWithin } from '../picture/fit.ts'
import { LegendList } from '../picture/LegendList.tsx'
import { useAppState } from '../state/state.ts'
import { visibleLaneGroups } from '../state/view/visibleLanes.ts'
import { fitIn } from './fit.ts'

/** The row below the lanes: what the colors and marks mean. */
export function Legend() {
  const allGroups = useAppState(visibleLaneGroups)
  const fit = useAppState(fitIn)
  const groups = useMemo(() => allGroups.map((group, variant) => lanesWithin(fit, group, variant)), [allGroups, fit])
  return (
    <div className="timelines-legend">
      <LegendList groups={groups} />
    </div>
  )
}
