// The talk about the example of a KIP or a ticket ends with what that document proposed and Kafka shipped, and with the
// verdicts of its claims.

import { isUnchangedPreset, sourcePresetOf } from '../../base/scenario/findPreset.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import type { LeadingClaim } from '../export/snapshot.ts'
import { claimResults, documents, type ListedClaim, listedClaimsOf } from './documents.ts'
import { type VerdictLook, verdictLabels } from './verdictLabels.ts'

export type ListedVerdict = VerdictLook & {
  readonly title: string
  /** Why the claim has this verdict. */
  readonly condition: string | undefined
}

export type VerdictSlide = {
  readonly kind: 'claim' | 'proposal' | 'verdicts'
  readonly caption: string
  readonly text: string
  readonly verdicts: readonly ListedVerdict[]
}

/** Returns the last slides of a document's example. There are none for any other scenario, or for one that the user has changed. */
export function listClosingSlides(scenario: Scenario): VerdictSlide[] {
  const presetId = sourcePresetOf(scenario)?.id
  const entry = documents.find(({ example }) => example === presetId)
  if (!entry || !isUnchangedPreset(scenario)) return []
  const caption = `${entry.number}: ${entry.title}`
  const facts: ListedVerdict[] = [
    { label: 'Proposed', tone: 'plain', title: entry.proposed, condition: undefined },
    { label: 'Shipped', tone: 'plain', title: entry.shipped, condition: undefined },
  ]
  const verdicts = listedClaimsOf(entry)
    .filter(({ claim }) => !claim.isOurs)
    .map(listVerdict)
  return [
    { kind: 'proposal', caption, text: 'What was proposed, and what has Kafka shipped?', verdicts: facts },
    { kind: 'verdicts', caption, text: 'Do the document’s claims hold in the simulation?', verdicts },
  ]
}

function listVerdict({ claim, address }: ListedClaim): ListedVerdict {
  const { verdict, conclusion, reason } = claimResults[address]
  const reasons = {
    holds: reason,
    'does not hold': reason,
    'holds only if': conclusion,
    'shipped differently': claim.shipped?.text,
  }
  return { ...verdictLabels[verdict], title: claim.title, condition: reasons[verdict] ?? reason }
}

/** Returns the slide with which the talk about one claim begins. */
export const slideOfClaim = ({ label, tone, source, text, verdict, reason }: LeadingClaim): VerdictSlide => ({
  kind: 'claim',
  caption: source,
  text,
  verdicts: [{ label, tone, title: verdict, condition: reason }],
})
