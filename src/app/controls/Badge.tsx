import { letterOf } from '../../core/text/letter.ts'

/** The letter that identifies a variant. It has no color, because colors show what decides a wait. */
export function Badge({ index }: { readonly index: number }) {
  return (
    <span className="badge" aria-hidden="true">
      {letterOf(index)}
    </span>
  )
}
