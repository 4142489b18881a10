// Says what a comparison is about. The names "Today" and "Proposal" do not tell the recipient of a link, so a sentence does:
//
//   The proposal uses delivery.timeout.ms=30000 instead of 120000.

import { capitalize, formatCount, formatList, lowerFirst } from '../../../base/core/text/grammar.ts'
import { clientNameOf } from '../../../base/kafka/clients.ts'
import { releaseName } from '../../../base/kafka/releases.ts'
import { withoutPrefix } from '../../../base/kafka/settings/consumerKeys.ts'
import { documentedKeyOf } from '../../../base/kafka/settings/librdkafkaKeys.ts'
import { isProposal } from '../../../base/scenario/edit/proposal.ts'
import { clientInputIds } from '../../../base/scenario/inputs/clients.ts'
import type { Input } from '../../../base/scenario/inputs/input.ts'
import type { VariantPair } from '../../../base/scenario/inputs/variantDifferences.ts'
import { PROPOSAL, PROPOSAL_NAMES, TODAY } from '../../../base/scenario/proposalNames.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { isUntitledSystem, shownTitle } from '../../../base/scenario/shownTitle.ts'
import { switchValue } from '../../../base/scenario/switches.ts'
import { shortSwitchText } from '../../../base/scenario/switchLabels.ts'
import { describeValue, variantName } from '../headline/variantNames.ts'
import type { Results } from '../measures.ts'
import { listDecidingDefaults } from '../outcomes/decidingDefaults.ts'
import type { Compared } from '../result.ts'
import type { Run } from '../run.ts'
import { changesBetween, type VariantChange } from './changes.ts'
import { findComparedColumns } from './ownComparison.ts'

/** Returns `today`, `with the proposal` or `with proposal 2`. Undefined for a variant with any other name. */
export function findProposalPhrase(scenario: Scenario, variant: number): string | undefined {
  const { name } = scenario.variants[variant]
  // A name that two variants share is shown with additions.
  if (variantName(scenario, variant) !== name) return undefined
  if (name === TODAY) return 'today'
  return PROPOSAL_NAMES.includes(name) ? `with ${nameProposal(scenario, variant)}` : undefined
}

function nameProposal(scenario: Scenario, variant: number): string {
  const name = variantName(scenario, variant)
  if (name === PROPOSAL) return 'the proposal'
  return PROPOSAL_NAMES.includes(name) ? lowerFirst(name) : `“${name}”`
}

/** Returns the sentences that need no trials: that the variants are identical, or what each proposal among them is. */
export function describeComparison(results: Results, [first, second]: Compared): string[] {
  if (second === undefined) return []
  const { scenario } = results
  if (areIdentical(results, [first, second])) {
    return ['The two variants are identical, so there is nothing to compare yet.']
  }
  const proposals = [first, second].filter((variant) => isProposal(scenario.variants[variant]))
  const sentences = proposals.map((proposal) => {
    const other = proposal === first ? second : first
    // Each of two proposals is a change of today's system, and not of the other one.
    const today = isProposal(scenario.variants[other])
      ? scenario.variants.findIndex(({ name }) => name === TODAY)
      : other
    return describeProposal(scenario, [today < 0 ? other : today, proposal])
  })
  return sentences.filter((sentence) => sentence !== undefined)
}

function areIdentical({ scenario, readings }: Results, pair: VariantPair): boolean {
  const [first, second] = pair
  const haveSameResults = Object.keys(readings[first]).every(
    (id) => readings[first][id]?.value === readings[second][id]?.value,
  )
  return haveSameResults && changesBetween(scenario, pair).length === 0
}

function describeProposal(scenario: Scenario, pair: VariantPair): string | undefined {
  const [today, proposal] = pair
  const changes = changesBetween(scenario, pair)
  if (changes.length === 0) return undefined
  const subject = capitalize(nameProposal(scenario, proposal))
  const list = formatList(changes.map((change) => describeChange(scenario, proposal, change)))

  const [change] = changes
  const earlier = changes.length === 1 && change.kind === 'input' && formatValue(scenario, today, change.input)
  return earlier ? `${subject} uses ${list} instead of ${earlier}.` : `${subject} uses ${list}.`
}

/** A title names this many changes, and counts any more. */
const MAX_CHANGES_IN_TITLE = 2

/** Returns the title to show. A comparison without one of the user's is named after its changes, because it is about all faults. */
export function titleWithChanges(scenario: Scenario, options?: Parameters<typeof shownTitle>[1]): string {
  const [today, option, ...others] = findComparedColumns(scenario) ?? []
  if (option === undefined || !isUntitledSystem(scenario)) return shownTitle(scenario, options)
  if (others.length > 0) return `${scenario.title} with ${formatCount(others.length + 1, 'option')}`
  const changes = changesBetween(scenario, [today, option])
  if (changes.length === 0) return scenario.title
  if (changes.length > MAX_CHANGES_IN_TITLE) return `${scenario.title} with ${formatCount(changes.length, 'change')}`
  return `${scenario.title} with ${formatList(changes.map((change) => describeChange(scenario, option, change)))}`
}

/** Returns what a variant has, as it follows "uses": `acks=1`, `Kafka 4.4`, `librdkafka for the producer`. */
function describeChange(scenario: Scenario, variant: number, change: VariantChange): string {
  if (change.kind === 'faults') return 'other faults'
  if (change.kind === 'unused') return `another value of ${documentedKeyOf(change.id)}`
  if (change.kind === 'switch') {
    return `the behavior “${shortSwitchText(change.id, switchValue(scenario.variants[variant], change.id))}”`
  }
  const { input } = change
  const value = formatValue(scenario, variant, input) ?? ''
  if (input.id === clientInputIds.producer) return `${value} for the producer`
  if (input.id === clientInputIds.consumers) return `${value} for the consumers`
  if (!input.keyIn) return value
  const setting = `${nameKey(scenario, variant, input)}=${value}`
  // The producer has a setting with the same key.
  return input.id.startsWith('consumer.') ? `${setting} for the consumers` : setting
}

/** Returns the key of a setting or a sysctl, as the user writes it for a variant. */
export const nameKey = (scenario: Scenario, variant: number, input: Input): string =>
  withoutPrefix(documentedKeyOf(input.keyIn?.(scenario, variant) ?? input.id))

/** Returns the value of a setting as a file has it, and any other value in words. Undefined if the variant has none. */
function formatValue(scenario: Scenario, variant: number, input: Input): string | undefined {
  const value = input.get(scenario, variant)
  if (value === undefined) return undefined
  if (input.id === 'kafka') return releaseName(String(value))
  if (input.id === clientInputIds.producer) return clientNameOf(scenario.variants[variant], 'producer')
  if (input.id === clientInputIds.consumers) return clientNameOf(scenario.variants[variant], 'consumers')
  if (!input.keyIn) return describeValue(input, value, [value])
  return String(input.writtenIn?.(scenario, variant, value) ?? value)
}

/** Returns a sentence about the defaults that differ between two variants, and can decide an outcome. Undefined without any. */
export function describeDecidingDefaults(run: Run, [first, second]: Compared): string | undefined {
  if (second === undefined) return undefined
  const { scenario } = run
  const defaults = listDecidingDefaults(run, [first, second]).map((input) => {
    const [before, after] = [first, second].map((variant) => formatValue(scenario, variant, input))
    const [key, otherKey] = [first, second].map((variant) => nameKey(scenario, variant, input))
    return key === otherKey ? `${key} (${before} and ${after})` : `${key} (${before}, against ${otherKey}=${after})`
  })
  return defaults.length > 0 ? `The variants have different defaults for ${formatList(defaults)}.` : undefined
}
