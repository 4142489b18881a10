// The user's own proposal: the values that a review tests in place of those that it would search for.
//
// A system has it beside its settings, which stay as they are today:
//
//   "proposals": [{ "variant": 0, "set": ["delivery.timeout.ms=20 s"] }]
//
// An entry means what it means in `--set`. A mistake in one keeps only the proposal from being tested.

import { canBeWritten } from '../../analysis/advice/remedies/targets.ts'
import { keyInForce } from '../../analysis/causes/changes.ts'
import { addsRacks, applyValueChanges, isChangeRuledOut, type ValueChange } from '../../analysis/results/applied.ts'
import { describeRejectedClient, rejectedClientOf } from '../../analysis/results/notes/rejectedClient.ts'
import type { Problem } from '../../base/core/problem.ts'
import { formatList } from '../../base/core/text/grammar.ts'
import { settingKeys } from '../../base/kafka/settings/form.ts'
import { QUEUE_KBYTES_KEY, settingIdOf, toJavaValue } from '../../base/kafka/settings/librdkafkaKeys.ts'
import type { Value } from '../../base/kafka/settings/types.ts'
import { configRejectionsOf } from '../../base/scenario/configRejections.ts'
import { setProposals } from '../../base/scenario/edit/edit.ts'
import { parseInput } from '../../base/scenario/inputs/input.ts'
import { inputNamed, variableInputsOf } from '../../base/scenario/inputs/inputs.ts'
import { excerpt } from '../../base/scenario/parse/reader.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { withOnlyVariant } from '../../base/scenario/variantWorld.ts'
import { failuresIn, reviewedVariantOf } from './failures.ts'
import type { Failure, Proposal, Review } from './types.ts'

export type { Proposal }

/** The entries as they are written. Undefined if the variant has no proposal of the user. */
export function ownEntriesOf({ proposals = [] }: Scenario, variant: number): string[] | undefined {
  const own = proposals.filter((each) => each.variant === variant)
  return own.length > 0 ? own.flatMap(({ set = [] }) => set) : undefined
}

const sentencesOf = ({ what, hint }: Problem): string => `${what} ${hint}`.trim()

/** `scenario` has 1 variant. A text says what is wrong with the entry. */
function readEntry(scenario: Scenario, entry: string): Proposal[number] | string {
  const mistake = (text: string): string => `The entry "${excerpt(entry, 80)}" of the proposal cannot be used. ${text}`
  const [, name, text] = /^([^=]*)=(.*)$/s.exec(entry)?.map((part) => part.trim()) ?? []
  if (!name || !text) return mistake('Write a key and its value, such as "delivery.timeout.ms=20 s".')
  const input = inputNamed(scenario, name)
  if (input?.get(scenario, 0) === undefined)
    return mistake('The system has no such setting. Use a key that Settings or "timeout-lab inputs" lists.')
  const parsed = parseInput(input, scenario, 0, text, '')
  if ('problem' in parsed) return mistake(sentencesOf(parsed.problem))
  if (parsed.value === undefined) return mistake('Give it a value.')
  // A name of librdkafka stands for the input with that key, which counts a queue in bytes.
  const id = settingIdOf(input.id)
  return { id, value: input.id === QUEUE_KBYTES_KEY ? toJavaValue(id, parsed.value) : parsed.value }
}

/** Of 2 entries with the same key, the later one counts. */
function readEntries(scenario: Scenario, entries: readonly string[]): { proposal: Proposal; mistakes: string[] } {
  const read = entries.map((entry) => readEntry(scenario, entry))
  const values = read.filter((each) => typeof each !== 'string')
  return {
    proposal: [...new Map(values.map((each) => [each.id, each])).values()],
    mistakes: read.filter((each) => typeof each === 'string'),
  }
}

/** It lacks the entries that cannot be read. Undefined if the variant has no proposal of the user. */
export function ownProposalOf(system: Scenario, variant: number): Proposal | undefined {
  const entries = ownEntriesOf(system, variant)
  return entries && readEntries(reviewedVariantOf(system, variant), entries).proposal
}

/** The values as a link or a file has them. */
export const entriesOfProposal = (proposal: Proposal): string[] => proposal.map(({ id, value }) => `${id}=${value}`)

/** Undefined returns to the search. An empty list proposes to change nothing. */
export function withProposal(system: Scenario, variant: number, proposal: Proposal | undefined): Scenario {
  const others = (system.proposals ?? []).filter((each) => each.variant !== variant)
  const set = proposal && entriesOfProposal(proposal)
  const own = set ? [{ variant, ...(set.length > 0 && { set }) }] : []
  return setProposals(
    system,
    [...others, ...own].sort((a, b) => a.variant - b.variant),
  )
}

/** The user's proposal, or else ours. Undefined until there is a draft. `review` is that of `system`. */
export function shownProposalOf(system: Scenario, variant: number, review: Review | undefined): Proposal | undefined {
  const changes = review?.variants[variant]?.changes
  return ownProposalOf(system, variant) ?? (changes?.isOwn ? undefined : changes?.proposal)
}

/** Makes `shown` the user's proposal, with one value set in its place or added at the end. Undefined removes the value. */
export function withProposedValue(
  system: Scenario,
  variant: number,
  shown: Proposal | undefined,
  id: string,
  value: Value | undefined,
): Scenario {
  const values = new Map((ownProposalOf(system, variant) ?? shown ?? []).map((each) => [each.id, each]))
  if (value === undefined) values.delete(id)
  else values.set(id, { id, value })
  return withProposal(system, variant, [...values.values()])
}

/** `scenario` has 1 variant. A value whose input it lacks is left out. */
function stepsIn(scenario: Scenario, proposal: Proposal): ValueChange[] {
  const inputs = variableInputsOf(scenario)
  return proposal.flatMap(({ id, value: to }) => {
    const input = inputs.find((each) => each.id === id)
    const from = input?.get(scenario, 0)
    return input && from !== undefined ? { input, id: keyInForce(scenario, input), from, to } : []
  })
}

/** A scenario with 1 variant, such as a run of a failure, with the proposed values. */
export const applied = (scenario: Scenario, proposal: Proposal): Scenario =>
  applyValueChanges(scenario, 0, stepsIn(scenario, proposal))

/** A variant with a proposal. */
export type Proposed = {
  readonly proposal: Proposal
  readonly steps: readonly ValueChange[]
  /** It has 1 variant. */
  readonly system: Scenario
  /** Today's failures, as a system with these values has them. For example, a follower stalls for twice the proposed lag time. */
  readonly failures: readonly Failure[]
  /** Sentences that say why it cannot be tested. The system and the failures are then today's. */
  readonly rejection?: string
}

/** `known` saves the work of finding today's failures again at each step of a drag. */
export function proposedIn(whole: Scenario, variant: number, known?: readonly Failure[]): Proposed {
  const today = { system: reviewedVariantOf(whole, variant), failures: known ?? failuresIn(whole, variant) }
  const { proposal, mistakes } = readEntries(today.system, ownEntriesOf(whole, variant) ?? [])
  const steps = stepsIn(today.system, proposal)
  const rejected = (rejection: string): Proposed => ({ proposal, steps, ...today, rejection })
  if (mistakes.length > 0) return rejected(mistakes.join(' '))
  if (steps.length === 0) return { proposal, steps, ...today }
  const alone = { ...withOnlyVariant(whole, variant), ...(whole.review && { review: whole.review }) }
  const changed = applyValueChanges(alone, 0, steps)
  const system = reviewedVariantOf(changed, 0)
  const rejection = rejectionOf(system, steps)
  if (rejection !== undefined) return rejected(rejection)
  const failures = failuresIn(changed, 0)
  const idsOf = (all: readonly Failure[]): string => all.map(({ id }) => id).join()
  return idsOf(failures) === idsOf(today.failures)
    ? { proposal, steps, system, failures }
    : rejected(
        'The proposal changes which failures the system can have, so it cannot be compared with today’s settings. Make that change in the system itself.',
      )
}

/** The steps of a draft from a link. Empty if the search could not have proposed them. `system` has 1 variant, and its locks. */
export function stepsOfDraft(system: Scenario, entries: readonly string[]): ValueChange[] {
  const { proposal, mistakes } = readEntries(system, entries)
  const steps = stepsIn(system, proposal)
  const isSearched = (step: ValueChange): boolean => settingKeys.includes(settingIdOf(step.id)) || addsRacks(step)
  const isFree = (step: ValueChange): boolean => isSearched(step) && !isChangeRuledOut(system, step.id)
  const isValid =
    mistakes.length === 0 && steps.every(isFree) && !rejectionOf(applyValueChanges(system, 0, steps), steps)
  return isValid ? steps : []
}

function rejectionOf(changed: Scenario, steps: readonly ValueChange[]): string | undefined {
  const client = rejectedClientOf(changed, 0)
  if (client) return describeRejectedClient({ ...client, verdict: `with the proposal, ${client.verdict}` })
  const [problem] = configRejectionsOf(changed)
  if (problem) return `The proposal is not valid. ${sentencesOf(problem)}`
  if (canBeWritten(changed, steps)) return undefined
  const refused = steps.filter((step) => !canBeWritten(changed, [step]))
  const values = formatList(
    (refused.length > 0 ? refused : steps).map(
      ({ id, input, to }) => `${id}=${input.writtenIn?.(changed, 0, to) ?? to}`,
    ),
  )
  return `Your client or platform does not accept ${values}. Choose a setting and a value that it supports.`
}

/** A sentence for each proposal whose variant the system lacks. */
export const describeUnusedProposals = ({ proposals = [], variants }: Scenario): string[] =>
  proposals
    .filter(({ variant }) => variant >= variants.length)
    .map(
      ({ variant }) =>
        `The proposal for variant ${variant} was not tested, because the system has no such variant. Variants are counted from 0.`,
    )
