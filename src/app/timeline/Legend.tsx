import { useMemo } from 'react'
import { isStepBased } from '../../analysis/results/text/instantText.ts'
import { lanesWithin } from '../picture/fit.ts'
import { LegendList } from '../picture/LegendList.tsx'
import { useAppState } from '../state/state.ts'
import { visibleLaneGroups } from '../state/view/visibleLanes.ts'
import { fitIn } from './fit.ts'
import { MoreLanes } from './MoreLanes.tsx'

/** The row below the lanes: the menu that adds lanes, and what the colors and marks mean. */
export function Legend() {
  const allGroups = useAppState(visibleLaneGroups)
  const fit = useAppState(fitIn)
  const groups = useMemo(() => allGroups.map((group, variant) => lanesWithin(fit, group, variant)), [allGroups, fit])
  const isTimed = useAppState(({ run }) => run && !isStepBased(run.scenario))
  return (
    <div className="timelines-legend">
      {isTimed && <MoreLanes />}
      <LegendList groups={groups} />
    </div>
  )
}
