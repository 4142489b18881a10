import type { ReactNode } from 'react'
import { documents, listedClaimsOf } from '../../analysis/documents/documents.ts'
import { withBothSides } from '../../analysis/sweep/sides/sides.ts'
import { presetOf } from '../../base/scenario/findPreset.ts'
import { encode } from '../../base/scenario/link/link.ts'
import { withNonBreakingSpaces } from '../controls/RichTextView.tsx'
import { BOTH_SIDES_LABEL } from '../sweep/BothSidesLink.tsx'
import { ClaimRow } from './ClaimRow.tsx'
import './documentEntry.css'

/** A KIP or a ticket, claim by claim. Its lab must be loaded. */
export default function DocumentEntry({ number }: { readonly number: string | undefined }) {
  const entry = documents.find((each) => each.number === number)
  if (!entry) return null
  const { title, lesson, reading, claims, tradeOff } = entry
  const example = presetOf(entry.example)?.scenario
  const rowsOf = (isOurs: boolean): ReactNode[] =>
    listedClaimsOf(entry)
      .filter(({ claim }) => Boolean(claim.isOurs) === isOurs)
      .map((listed) => <ClaimRow key={listed.address} {...listed} />)
  return (
    <div className="document-entry">
      <h2>
        {number}: {title}
      </h2>
      {tradeOff && example && (
        <p>
          {withNonBreakingSpaces(tradeOff.question)}{' '}
          <a href={`#${encode(withBothSides(example, tradeOff.sides))}`}>{BOTH_SIDES_LABEL}</a>
        </p>
      )}
      <ol className="claims" aria-label="Claims">
        {rowsOf(false)}
      </ol>
      {claims.some(({ isOurs }) => isOurs) && (
        <>
          <h2>Our own findings</h2>
          <ul className="claims" aria-label="Our own findings">
            {rowsOf(true)}
          </ul>
        </>
      )}
      {reading && (
        <p>
          <strong>How we read the document:</strong> {withNonBreakingSpaces(reading)}
        </p>
      )}
      <a href={`#learn/${lesson}`}>Take the lesson</a>
    </div>
  )
}
