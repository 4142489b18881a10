import { useEffect, useRef } from 'react'
import { faultKindsIn } from '../../../base/scenario/faultFields.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import type { TimelineHandle } from '../../../drawing/timeline/Timeline.tsx'
import { appState, setAppState, useAppState } from '../../state/state.ts'
import { visibleLaneGroups } from '../../state/view/visibleLanes.ts'
import { attachFaultLayer, type FaultLayerHandle } from './faultsOnTimeline.ts'
import '../../../drawing/timeline/faults/faults.css'

const setDrawing = (drawing: boolean): void => setAppState({ newFault: drawing ? 'drag' : undefined })

/** Makes the faults in the timeline editable, and shows a hint while the user draws a new one. */
export function FaultTool({ timeline }: { readonly timeline: TimelineHandle }) {
  const hasFaults = useAppState((state) => faultKindsIn(state.draft.scenario).length > 0)
  const host = useAppState((state) => labOf(state.draft.scenario).host)
  const newFault = useAppState((state) => state.newFault)
  const layer = useRef<FaultLayerHandle>(undefined)
  useEffect(() => {
    layer.current = hasFaults ? attachFaultLayer(timeline, setDrawing) : undefined
    return layer.current?.leave
  }, [timeline, hasFaults])
  useEffect(() => {
    const hasHostLane = visibleLaneGroups(appState()).some(({ lanes }) =>
      lanes.some(({ id }) => id.startsWith(`${host} `)),
    )
    if (newFault && !hasHostLane) setAppState({ allLanes: true })
    // Read from the store, so that a repeated effect does not add a second fault.
    if (appState().newFault === 'cursor') {
      setDrawing(false)
      layer.current?.addAtCursor()
    }
    layer.current?.setDrawing(newFault === 'drag')
  }, [newFault, host])
  if (newFault !== 'drag') return null
  return (
    <p className="fault-hint">
      Drag along the lane of a {host} to draw a fault.
      <button type="button" className="link" title="Cancel (Esc)" onClick={() => setDrawing(false)}>
        Cancel
      </button>
    </p>
  )
}
