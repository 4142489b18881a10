// Says how a sentence refers to a variant: "The client waits 254 s for metadata with Kafka 2.6, and 20 s in “Prod, EU”".
//
// A name is free text, so it can follow "with" only if we have written it. That is so for the names in an example, and for
// those that variantNames.ts composes from values. Any other name is only a label, and is quoted.

import { releaseById, releaseName } from '../../../base/kafka/releases.ts'
import { isProposal } from '../../../base/scenario/edit/proposal.ts'
import { differsAsInExample, listExampleVariants } from '../../../base/scenario/edit/variantNames.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { automaticNameOf } from '../../../base/scenario/variantClients.ts'
import { findProposalPhrase } from '../comparison/proposal.ts'
import type { Compared } from '../result.ts'
import { NO_FAULT } from './faultNames.ts'
import { composedNamesOf, variantName } from './variantNames.ts'

/** Returns words such as `with Kafka 2.6`, `today` or `in “Prod, EU”`, for one of the compared variants. */
export function phraseOf(scenario: Scenario, variant: number, compared: Compared): string {
  return (
    findProposalPhrase(scenario, variant) ??
    findComposedPhrase(scenario, variant) ??
    findWrittenPhrase(scenario, variant, compared) ??
    `in “${variantName(scenario, variant).trim()}”`
  )
}

/** Returns the phrase for a name that says only the release or client and some values: `with Kafka 3.9 (acks=1)`. */
function findComposedPhrase(scenario: Scenario, index: number): string | undefined {
  const { stored, added, suffix } = composedNamesOf(scenario)[index]
  if (added.some(({ fitsAfterWith }) => !fitsAfterWith)) return undefined
  const parts = added.map(({ text }) => text)

  if (stored !== undefined) {
    const variant = scenario.variants[index]
    const isRelease = stored === releaseName(variant.kafka)
    if (!isRelease && stored !== automaticNameOf(variant, scenario)) return undefined
    const isDraft = isRelease && releaseById(variant.kafka)?.draft
    parts.unshift(isDraft ? `the ${stored}` : stored)
  }
  const text = joinParts(parts) + suffix
  return text === NO_FAULT ? 'without a fault' : `with ${text}`
}

/** Returns the first part with the others in parentheses: `Kafka 3.9 (acks=1, retries=0)`. Parentheses are not nested. */
function joinParts([firstPart, ...otherParts]: readonly string[]): string {
  const details = otherParts.join(', ')
  if (details === '') return firstPart
  return details.includes('(') ? `${firstPart}, ${details}` : `${firstPart} (${details})`
}

/**
 * Returns the phrase that an example has for its variant. "330 s with eager rebalancing" credits the protocol, so there
 * is no such phrase next to a variant that differs in more than the example's variants do.
 */
function findWrittenPhrase(scenario: Scenario, index: number, compared: Compared): string | undefined {
  const { name } = scenario.variants[index]
  // A name that two variants share is shown with additions.
  if (variantName(scenario, index) !== name) return undefined

  const other = compared.find((each) => each !== index)
  // "With the proposal" credits all that the proposal changes.
  const isRival = other !== undefined && !isProposal(scenario.variants[other])
  const example = listExampleVariants(scenario, index).find(
    (each) => !isRival || differsAsInExample(each, scenario, [index, other]),
  )
  if (!example) return undefined
  return example.preset.phrases?.[example.index] ?? `with ${name}`
}
