import { lazy, useState } from 'react'
import { Lazy } from '../controls/Lazy.tsx'
import { useAnalysis } from '../state/analysis.ts'
import type { OtherRunsProps } from './OtherRuns.tsx'

const OtherRuns = lazy(() => import('./OtherRuns.tsx'))

/** Loads the layer of the other runs when the first of them arrive. It then stays, so that it keeps the focus. */
export function WithOtherRuns(props: OtherRunsProps) {
  const [isNeeded, setNeeded] = useState(false)
  const haveArrived = useAnalysis(({ otherRuns }) => isNeeded || otherRuns !== undefined)
  if (haveArrived && !isNeeded) setNeeded(true)
  if (!haveArrived) return null
  return (
    <Lazy>
      <OtherRuns {...props} />
    </Lazy>
  )
}
