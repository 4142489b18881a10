// The parts of the page that show a sweep. They are loaded when its tab is first opened.

import type { ReactNode } from 'react'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { OnDemand, useOnDemand } from '../controls/useOnDemand.ts'

const sweepView = new OnDemand(() => import('./SweepView.tsx'))

/** Loads what the first screen of a sweep shows, so that it appears in one step. What fails is tried again by the part that needs it. */
export const prepareSweep = ({ lab }: Scenario): Promise<unknown> =>
  Promise.allSettled([sweepView.load().then(({ loadTimeouts }) => loadTimeouts(lab))])

export function WithSweep({ show }: { show(parts: typeof import('./SweepView.tsx')): ReactNode }) {
  const parts = useOnDemand(sweepView)
  return parts && show(parts)
}
