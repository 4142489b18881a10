// The parts of a lab's page that belong to the open claim.
//
// A verdict is about one run and the variants that the claim draws. So it is the heading only while the page shows just
// that. For example, a user opens #kip-19/3 and drags the request timeout. The run's own headline returns, and Undo brings
// the claim back. The order of the inputs stays all the time, because a slider must not move under the pointer.

import type { ReactNode } from 'react'
import type { DocumentAddress } from '../../analysis/documents/address.ts'
import { claimAt, claimResults, type ListedClaim, listedClaimsOf } from '../../analysis/documents/documents.ts'
import { verdictLabels } from '../../analysis/documents/verdictLabels.ts'
import type { LeadingClaim } from '../../analysis/export/snapshot.ts'
import type { Compared, Headline } from '../../analysis/results/result.ts'
import { isEqual } from '../../base/core/isEqual.ts'
import { AfterDrag } from '../controls/AfterDrag.tsx'
import { VerdictAndReason } from './ClaimVerdict.tsx'
import { NodeChoices } from './NodeChoices.tsx'
import './openClaim.css'

export type ClaimHeading = Headline & {
  /** Who makes the claim: `KIP-601 says`. */
  readonly source: string
  /** The verdict as a sentence, and its reason. */
  readonly answer: ReactNode
  /** The address of the claim after it. */
  readonly nextAddress: string | undefined
  /** The same as plain text. */
  readonly lead: LeadingClaim
}

export type OpenClaim = {
  readonly heading: ClaimHeading | undefined
  /** The ids of the first inputs. */
  readonly inputs: readonly string[]
  /** It is shown above the picture. */
  readonly evidence: ReactNode
}

type ShownRun = {
  /** The id of the scenario's preset. */
  readonly preset: string | undefined
  readonly isEdited: boolean | undefined
  readonly compared: Compared | undefined
  readonly variantCount: number
}

/** Undefined if the address names no claim, or if the page has gone on to another preset. */
export function openClaimOf(address: DocumentAddress, shown: ShownRun): OpenClaim | undefined {
  const { preset, isEdited, compared, variantCount } = shown
  const listed = claimAt(address)
  if (!listed || listed.claim.preset !== preset) return undefined
  const { inputs, picture } = listed.claim
  // Two variants are always both drawn, so a link does not store which are compared.
  const drawsSameVariants = variantCount <= 2 || isEqual(compared, picture.compared)
  return {
    heading: !isEdited && drawsSameVariants ? headingOf(listed) : undefined,
    inputs,
    evidence: picture.showsNodeChoices && (
      <AfterDrag>
        <NodeChoices variant={picture.compared[0]} />
      </AfterDrag>
    ),
  }
}

function headingOf({ entry, claim, address }: ListedClaim): ClaimHeading {
  const all = listedClaimsOf(entry)
  const next = all.at(all.findIndex((each) => each.address === address) + 1)
  const source = claim.isOurs ? `Our own finding on ${entry.number}` : `${entry.number} says, in our words`
  const { verdict, conclusion, reason } = claimResults[address]
  return {
    source,
    lead: { ...verdictLabels[verdict], source, text: claim.text, verdict: conclusion, reason },
    sentence: [claim.text],
    answer: <VerdictAndReason {...claimResults[address]} />,
    nextAddress: next?.address,
  }
}
