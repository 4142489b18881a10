import type { ReactNode } from 'react'
import { selectEvent } from '../../../app/state/view/view.ts'
import type { EventIndex } from '../../../base/core/trace/trace.ts'

type Props = { readonly variant: number; readonly event: EventIndex; readonly children: ReactNode }

export function EventLink({ variant, event, children }: Props) {
  return (
    <button type="button" className="link" title="Show this event" onClick={() => selectEvent(variant, event)}>
      {children}
    </button>
  )
}
