import { type ReactNode, useEffect, useRef } from 'react'
import { documents, type ListedClaim, listedClaimsOf } from '../../analysis/documents/documents.ts'
import { withBothSides } from '../../analysis/sweep/sides/sides.ts'
import { presetOf } from '../../base/scenario/findPreset.ts'
import { encode } from '../../base/scenario/link/link.ts'
import { DottedName, withNonBreakingSpaces } from '../controls/RichTextView.tsx'
import { usePanels } from '../state/panels.ts'
import { useAppState } from '../state/state.ts'
import { ClaimVerdict } from './ClaimVerdict.tsx'
import './documentEntry.css'

/** A KIP or a ticket, claim by claim. Its lab must be loaded. */
export default function DocumentEntry({ number }: { readonly number: string | undefined }) {
  const entry = documents.find((each) => each.number === number)
  if (!entry) return null
  const { title, lesson, reading, claims, tradeOff } = entry
  const example = presetOf(entry.example)?.scenario
  const rowsOf = (isOurs: boolean): ReactNode[] =>
    listedClaimsOf(entry).flatMap((listed) =>
      Boolean(listed.claim.isOurs) === isOurs ? <ClaimRow key={listed.address} {...listed} /> : [],
    )
  return (
    <div className="document-entry">
      <h2>
        {number}: {title}
      </h2>
      {tradeOff && example && (
        <p>
          {withNonBreakingSpaces(tradeOff.question)}{' '}
          <a href={`#${encode(withBothSides(example, tradeOff.sides))}`}>See both sides</a>
        </p>
      )}
      <p>The claims are in our own words. Each verdict comes from a run. Choose a claim to see that run.</p>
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
          <strong>How we read it:</strong> {withNonBreakingSpaces(reading)}
        </p>
      )}
      <a href={`#learn/${lesson}`}>Take the lesson</a>
    </div>
  )
}

/** Scrolls only the side column, so that the picture stays in view. */
function scrollToRow(row: HTMLElement): void {
  const column = row.closest('.side-column')
  if (!column) return
  const { top, bottom } = row.getBoundingClientRect()
  const start = column.querySelector('.tabs')?.getBoundingClientRect().bottom ?? 0
  if (top < start || bottom > Math.min(innerHeight, column.getBoundingClientRect().bottom))
    column.scrollTop += top - start
}

function ClaimRow({ entry, claim, address }: ListedClaim) {
  const row = useRef<HTMLLIElement>(null)
  const isOpen = usePanels((state) => state.claim?.address === address)
  // The answer of a run can move the column.
  const hasRun = useAppState(({ run, openings }) => run?.openings === openings)
  useEffect(() => {
    if (isOpen && hasRun && row.current) scrollToRow(row.current)
  }, [isOpen, hasRun])
  return (
    <li ref={row} aria-current={isOpen || undefined}>
      <h3>
        {/* On a phone, the picture is above the claims. */}
        <a href={`#${address}`} onClick={() => scrollTo(0, 0)}>
          {withNonBreakingSpaces(claim.text)}
        </a>
      </h3>
      <ClaimVerdict {...{ entry, claim, address, isOpen }} />
      {claim.shipped && (
        <p className="claim-shipped">
          <strong>What shipped:</strong> {withNonBreakingSpaces(claim.shipped.text)}{' '}
          <small>
            <DottedName text={claim.shipped.source} />
          </small>
        </p>
      )}
    </li>
  )
}
