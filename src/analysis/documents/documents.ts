// The documents that have an entry, in the order of their labs.

import { formatList } from '../../base/core/text/grammar.ts'
import { labOf } from '../../base/scenario/labs.ts'
import type { Decoded } from '../../base/scenario/link/link.ts'
import type { EventRef } from '../results/result.ts'
import { addressOfClaim, type DocumentAddress } from './address.ts'
import { scenarioOfClaim } from './claimScenario.ts'
import type { Claim, KafkaDocument } from './document.ts'
import type { ClaimJudgment } from './judge.ts'
import { kafka1555 } from './kafka1555.ts'
import { kip19 } from './kip19.ts'
import { kip601 } from './kip601.ts'
import { kip1236 } from './kip1236.ts'
import verdicts from './verdicts.json'

export const documents: readonly KafkaDocument[] = [kip601, kip19, kip1236, kafka1555]

/** The verdict and the moment of each claim in the run of its preset, by address. test/analysis/documents/claims.test.ts writes them. */
export const claimResults = verdicts as Readonly<Record<string, ClaimJudgment & { readonly moment: EventRef }>>

export type ListedClaim = { readonly entry: KafkaDocument; readonly claim: Claim; readonly address: DocumentAddress }

/** The claims in the order of the document's entry, which has our own findings last. */
export const listedClaimsOf = (entry: KafkaDocument): ListedClaim[] =>
  entry.claims
    .map((claim, index) => ({ entry, claim, address: addressOfClaim(entry.number, index) }))
    .sort((a, b) => Number(a.claim.isOurs ?? false) - Number(b.claim.isOurs ?? false))

/** Undefined for the address of a whole document. */
export const claimAt = (address: DocumentAddress): ListedClaim | undefined =>
  documents.flatMap(listedClaimsOf).find((each) => each.address === address)

/** The scenario of a document's example or of one of its claims. It throws until the document's lab is loaded. */
export function exampleAt(address: DocumentAddress): Decoded {
  const [number, place] = address.toUpperCase().split('/')
  const entry = documents.find((each) => each.number === number)
  const index = Number(place) - 1
  const claim = entry?.claims[index]
  if (claim) return { scenario: scenarioOfClaim(entry, claim, claimResults[addressOfClaim(number, index)].moment) }
  const scenario = entry && labOf(entry).presets.find((preset) => preset.id === entry.example)?.scenario
  if (!entry || !scenario) {
    const numbers = formatList(documents.map((each) => each.number))
    return { problem: `The claims of ${number} are not tested here. Choose one of these documents: ${numbers}.` }
  }
  if (place === undefined) return { scenario }
  const what = `${number} has no claim ${place}, so its main example was opened instead.`
  return { scenario, warnings: [{ path: '', what, hint: `Choose one of its ${entry.claims.length} claims.` }] }
}
