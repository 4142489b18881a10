// The changes that the panel lists, and the lines to copy. Both follow from the values on screen, so they need no run.

import { keyInForce } from '../../../../analysis/causes/changes.ts'
import { appliedOf, type ValueChange } from '../../../../analysis/results/applied.ts'
import type { Input } from '../../../../base/scenario/inputs/input.ts'
import { inputOf, variableInputsOf } from '../../../../base/scenario/inputs/inputs.ts'
import type { Scenario } from '../../../../base/scenario/scenario.ts'
import { writeCopiedChanges } from '../../copiedChanges.ts'
import type { Proposal } from '../../proposal.ts'
import type { ReviewAdvice } from '../../types.ts'

/** A setting in the panel. `step.to` is today's value if the proposal does not change it. */
export type ProposedSetting = {
  readonly step: ValueChange
  readonly isProposed: boolean
  readonly advice: ReviewAdvice | undefined
}

/** The input that checks a value against the other settings. The release has no such input. */
export const inputIn = (system: Scenario, id: string): Input | undefined =>
  inputOf(system, id) ?? variableInputsOf(system).find((input) => input.id === id)

type Sources = {
  /** The system with 1 variant, without and with the proposal. */
  readonly today: Scenario
  readonly proposed: Scenario
  readonly proposal: Proposal
  /** The result of the search, if the proposal is that. */
  readonly advice: readonly ReviewAdvice[]
}

/** The entries for these ids of inputs, in their order. */
export function entriesOf(
  ids: readonly string[],
  { today, proposed, proposal, advice: all }: Sources,
): ProposedSetting[] {
  return ids.flatMap((id): ProposedSetting | [] => {
    const isIt = (step: ValueChange): boolean => step.input.id === id
    const advice = all.findLast(({ settings }) => settings.some(isIt))
    const found = advice?.settings.find(isIt)
    if (found) return { step: found, isProposed: true, advice }
    // Another change can bring a setting with it, as idempotence or a newer release does.
    const input = inputIn(today, id) ?? inputIn(proposed, id)
    const from = input?.get(today, 0) ?? input?.whenEmpty ?? 'not set'
    const value = proposal.find((each) => each.id === id)?.value
    if (!input) return []
    const step = { input, id: keyInForce(proposed, input), from, to: value ?? from }
    return { step, isProposed: value !== undefined, advice: undefined }
  })
}

export const proposedStepsOf = (entries: readonly ProposedSetting[]): ValueChange[] =>
  entries.flatMap(({ step, isProposed }) => (isProposed ? step : []))

/** The lines of all changes, under a comment for each owner. */
export const copiedTextOf = (proposed: Scenario, entries: readonly ProposedSetting[]): string =>
  writeCopiedChanges(appliedOf(proposed, proposedStepsOf(entries)))
