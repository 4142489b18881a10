import type { ReactNode } from 'react'
import { selectEvent } from '../../../app/state/view/view.ts'

type Props = { readonly variant: number; readonly row: number; readonly children: ReactNode }

export function EventLink({ variant, row, children }: Props) {
  return (
    <button type="button" className="link" title="Show this event" onClick={() => selectEvent(variant, row)}>
      {children}
    </button>
  )
}
