import { useEffect, useRef, useState } from 'react'
import { labOf } from '../../labs/lab.ts'
import type { TimelineHandle } from '../../timeline/Timeline.tsx'
import { Icon } from '../controls/Icon.tsx'
import { useAppState } from '../state/state.ts'
import { attachFaultLayer, canAddFault, type FaultLayerHandle } from './faultsOnTimeline.ts'

type Props = { readonly picture: TimelineHandle | undefined }

/** Adds the editable fault layer to the timeline and renders the button that adds a fault. */
export default function FaultTool({ picture }: Props) {
  const [armed, setArmed] = useState(false)
  const room = useAppState((state) => canAddFault(state.draft.scenario))
  const host = useAppState((state) => labOf(state.draft.scenario).faults.host)
  const hands = useRef<FaultLayerHandle>(undefined)
  useEffect(() => {
    hands.current = picture && attachFaultLayer(picture, setArmed)
    return () => hands.current?.leave()
  }, [picture])
  return (
    <>
      <button
        type="button"
        id="add-fault"
        className="fault-tool"
        aria-label="Add a fault"
        aria-pressed={armed}
        title={`Press on a ${host}’s lane and drag. By key (N), it is put down at the playhead.`}
        disabled={!room}
        onClick={(event) => {
          // A keyboard click has no pointer to drag with, so add the fault at the cursor.
          if (event.detail === 0) hands.current?.putDown()
          else hands.current?.arm(!armed)
        }}
      >
        <Icon name="add" />
        <span>fault</span>
      </button>
      {armed && (
        // The fault layer announces this to screen readers.
        <span className="fault-hint" aria-hidden="true">
          Press on a {host}’s lane and drag; <span className="by-key">Esc ends</span>
          <span className="by-touch">+ again ends</span>
        </span>
      )}
    </>
  )
}
