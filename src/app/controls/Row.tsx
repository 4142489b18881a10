import type { ReactNode } from 'react'

type RowProps = { readonly name: ReactNode; readonly children: ReactNode }

/** A form row with the label on the left and the value on the right. */
export function Row({ name, children }: RowProps) {
  return (
    <div className="row">
      <span className="row-name">{name}</span>
      <span className="row-value">{children}</span>
    </div>
  )
}
