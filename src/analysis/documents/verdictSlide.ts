// The talk about the example of a KIP or a ticket ends with the verdicts of that document's claims.

import { isUnchangedPreset, sourcePresetOf } from '../../base/scenario/findPreset.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { claimResults, documents, type ListedClaim, listedClaimsOf } from './documents.ts'
import { type VerdictLook, verdictLabels } from './verdictLabels.ts'

export type ListedVerdict = VerdictLook & {
  readonly title: string
  /** The sentence that says when the claim holds, if it holds only in part, or what Kafka shipped instead. */
  readonly condition: string | undefined
}

export type VerdictSlide = {
  readonly caption: string
  readonly text: string
  readonly verdicts: readonly ListedVerdict[]
}

/** Returns the last slide of a document's example. Undefined for any other scenario, and for one that the user has changed. */
export function verdictSlideOf(scenario: Scenario): VerdictSlide | undefined {
  const presetId = sourcePresetOf(scenario)?.id
  const entry = documents.find(({ example }) => example === presetId)
  if (!entry || !isUnchangedPreset(scenario)) return undefined
  return {
    caption: `${entry.number}: ${entry.title}`,
    text: 'Do the document’s claims hold in the simulation?',
    verdicts: listedClaimsOf(entry)
      .filter(({ claim }) => !claim.isOurs)
      .map(listVerdict),
  }
}

function listVerdict({ claim, address }: ListedClaim): ListedVerdict {
  const { verdict, conclusion } = claimResults[address]
  const partialConclusion = verdict === 'holds only if' ? conclusion : undefined
  return {
    ...verdictLabels[verdict],
    title: claim.title,
    condition: verdict === 'shipped differently' ? claim.shipped?.text : partialConclusion,
  }
}
