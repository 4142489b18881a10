// The parts of the page that show a sweep. They are loaded when its tab is first opened.

import type { ReactNode } from 'react'
import { OnDemand, useOnDemand } from '../controls/useOnDemand.ts'

const sweepView = new OnDemand(() => import('./SweepView.tsx'))

export function WithSweep({ show }: { show(parts: typeof import('./SweepView.tsx')): ReactNode }) {
  const parts = useOnDemand(sweepView)
  return parts && show(parts)
}
