import { type ReactNode, useLayoutEffect, useState } from 'react'
import { createPortal } from 'react-dom'

const ID = 'screen-actions'

/** The place in the header for the buttons of a screen that has its own state, such as a figure. */
export const HeaderActionsSlot = () => <span id={ID} style={{ display: 'contents' }} />

/** Shows its children in that place, where the lab has Undo and Share. */
export function HeaderActions({ children }: { readonly children: ReactNode }) {
  const [slot, setSlot] = useState<HTMLElement | null>(null)
  useLayoutEffect(() => setSlot(document.getElementById(ID)), [])
  return slot && createPortal(children, slot)
}
