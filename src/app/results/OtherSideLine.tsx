import type { ReactNode } from 'react'
import { useMemo } from 'react'
import { ownRunOf } from '../../analysis/results/outcomes/tableRuns.ts'
import type { TimeoutEdit } from '../../analysis/sweep/sides/otherSide.ts'
import { isComparable } from '../../base/scenario/link/was.ts'
import { useLabPart } from '../controls/useLabPart.ts'
import { OnDemand, useOnDemand } from '../controls/useOnDemand.ts'
import { appState, useAppState } from '../state/state.ts'
import { showsSafeRange } from '../state/sweepTab.ts'
import { baselineScenarioIn } from '../state/view/baseline.ts'

const otherSide = new OnDemand(() => import('./OtherSide.tsx'))

/** Returns the user's latest edit of a timeout. The scripts that find it are loaded with the first edit. */
export function useTimeoutEdit(): TimeoutEdit | undefined {
  const baselineScenario = useAppState((state) =>
    showsSafeRange(state) || state.playing ? undefined : baselineScenarioIn(state),
  )
  const scenario = useAppState(({ run }) => run && ownRunOf(run).scenario)
  const isEdited = baselineScenario !== undefined
  const loaded = useOnDemand(otherSide, isEdited)
  const areSidesLoaded = useLabPart(isEdited ? scenario?.lab : undefined, 'tradeOffs') !== undefined
  return useMemo(() => {
    if (!scenario || !baselineScenario || !areSidesLoaded || !isComparable(baselineScenario, scenario)) return undefined
    return loaded?.findLatestTimeoutEdit(appState(), scenario, baselineScenario)
  }, [loaded, scenario, baselineScenario, areSidesLoaded])
}

/** The line about the other side of an edited timeout. `children` follow its sentence. */
export function OtherSideLine({ children }: { readonly children?: ReactNode }) {
  const timeoutEdit = useTimeoutEdit()
  const OtherSide = otherSide.loaded?.OtherSide
  return OtherSide && timeoutEdit && <OtherSide timeoutEdit={timeoutEdit}>{children}</OtherSide>
}
