import { lazy } from 'react'
import { Lazy } from '../controls/Lazy.tsx'
import { type StoredRun, useAppState } from '../state/state.ts'
import { showsMinimap } from '../state/view/view.ts'
import { liveView } from './liveView.ts'

const Minimap = lazy(() => import('./tools/Minimap.tsx').then((module) => ({ default: module.Minimap })))

/** The place of the minimap. It is below the lanes, so that no lane moves when the minimap appears. */
export function Tools({ run }: { readonly run: StoredRun }) {
  const hasMinimap = useAppState(showsMinimap)
  return (
    <div className="timelines-tools" data-minimap={hasMinimap}>
      <Lazy>{hasMinimap && <Minimap run={run} live={liveView} />}</Lazy>
    </div>
  )
}
