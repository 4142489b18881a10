import type { ReactNode } from 'react'
import { Icon } from './Icon.tsx'

type Props = { readonly open: boolean; readonly onTurn: (open: boolean) => void; readonly children: ReactNode }

/** The heading button that expands and collapses a section. */
export function CollapseButton({ open, onTurn, children }: Props) {
  return (
    <button type="button" className="fold" aria-expanded={open} onClick={() => onTurn(!open)}>
      {children}
      <Icon name="down" />
    </button>
  )
}
