// The edits of the panel. Each changes the proposal or the locks, and none changes today's system.

import { applyChange, edit, type ScenarioEdit } from '../../../../app/state/edits.ts'
import { findLoweringEdit } from '../../../../app/state/lowerOtherSetting.ts'
import { withoutInvalidInput } from '../../../../app/state/staleInputs.ts'
import { appState } from '../../../../app/state/state.ts'
import { applyInput } from '../../../../app/state/typing.ts'
import { commitDraft } from '../../../../app/state/undo.ts'
import type { Value } from '../../../../base/kafka/settings/types.ts'
import { withListedKey } from '../../../../base/scenario/edit/openSettings.ts'
import { type Input, parseInput } from '../../../../base/scenario/inputs/input.ts'
import type { Parsed } from '../../../../base/scenario/parse/bounds.ts'
import type { Scenario } from '../../../../base/scenario/scenario.ts'
import type { Gesture } from '../../../../drawing/timeline/editGesture.ts'
import { reviewedVariantOf } from '../../failures.ts'
import { applied, ownProposalOf, type Proposal, proposedIn, withProposal, withProposedValue } from '../../proposal.ts'
import { inputIn } from './entries.ts'

/** The index of a variant, and its proposal on screen. The first edit turns that into the user's own. */
export type EditTarget = { readonly variant: number; readonly shown: Proposal }

const PATH_PREFIX = 'proposal.'

/** The key under which a rejected value is kept. It differs from the path of today's value. */
export const pathOf = (variant: number, id: string): string => `${PATH_PREFIX}${variant}.${id}`

export const isProposalPath = (path: string): boolean => path.startsWith(PATH_PREFIX)

/** The ids of the inputs among the paths of rejected values. */
export const idsAmong = (paths: readonly string[], variant: number): string[] =>
  paths.flatMap((path) => (path.startsWith(pathOf(variant, '')) ? path.slice(pathOf(variant, '').length) : []))

const proposalIn = (system: Scenario, { variant, shown }: EditTarget): Proposal =>
  ownProposalOf(system, variant) ?? shown

const withShownValues = (system: Scenario, target: EditTarget): Scenario =>
  applied(reviewedVariantOf(system, target.variant), proposalIn(system, target))

const withValue = (system: Scenario, target: EditTarget, id: string, value: Value | undefined): Scenario =>
  withProposedValue(system, target.variant, proposalIn(system, target), id, value)

/** Checks a text against the other proposed values. `proposed` has 1 variant. */
const readIn = (proposed: Scenario, input: Input, text: string, path: string): Parsed<Value | undefined> =>
  parseInput(inputIn(proposed, input.id) ?? input, proposed, 0, text, path)

/** Why the proposal cannot be tested with this value. Undefined if it can, or if it cannot be tested without it either. */
function rejectionOf(system: Scenario, target: EditTarget, id: string, value: Value | undefined): string | undefined {
  const { rejection } = proposedIn(withValue(system, target, id, value), target.variant)
  return rejection !== undefined && proposedIn(system, target.variant).rejection === undefined ? rejection : undefined
}

/** Proposes a value as it was typed, dragged or chosen. One that is rejected stays in its field, with the reason. */
export function proposeText(target: EditTarget, input: Input, text: string, gesture?: Gesture): void {
  const path = pathOf(target.variant, input.id)
  const read = (system: Scenario): Parsed<Value | undefined> => {
    const parsed = readIn(withShownValues(system, target), input, text, path)
    if ('value' in parsed) {
      const what = rejectionOf(system, target, input.id, parsed.value)
      return what === undefined ? parsed : { problem: { path, what, hint: '' } }
    }
    // With the other keys, the field's error would offer to lower them in today's system.
    const { otherKeys: _, ...problem } = parsed.problem
    return { problem }
  }
  applyInput(path, text, read, (value) => (system) => withValue(system, target, input.id, value), gesture)
}

/** The further change of the proposal with which a rejected text becomes valid. Undefined if there is none. */
export function remedyOf(
  system: Scenario,
  target: EditTarget,
  input: Input,
  text: string,
): { readonly label: string; apply(): void } | undefined {
  const proposed = withShownValues(system, target)
  const parsed = readIn(proposed, input, text, '')
  if ('value' in parsed) return undefined
  const retry = (other: Scenario): ScenarioEdit | undefined =>
    'value' in readIn(other, input, text, '') ? (same) => same : undefined
  const remedy = findLoweringEdit({ text, problem: parsed.problem, retry }, proposed)
  if (!remedy) return undefined
  const valuesOf = (id: string): (Value | undefined)[] =>
    [proposed, remedy.apply(proposed)].map((each) => inputIn(each, id)?.get(each, 0))
  const id = parsed.problem.otherKeys?.find((key) => new Set(valuesOf(key)).size > 1)
  if (id === undefined) return undefined
  const apply = (): void => {
    edit((before) => withValue(before, target, id, valuesOf(id)[1]))
    // Over a reload, a rejected text loses the function that applies it by itself.
    if (pathOf(target.variant, input.id) in appState().draft.invalidInputs) proposeText(target, input, text)
  }
  return { label: remedy.label, apply }
}

/** One undo step that also discards the rejected values of these inputs. */
function editAndDiscard(change: ScenarioEdit, variant: number, ids: readonly string[]): void {
  const { draft } = appState()
  const scenario = applyChange(draft.scenario, change)
  const invalidInputs = ids.map((id) => pathOf(variant, id)).reduce(withoutInvalidInput, draft.invalidInputs)
  if (scenario !== draft.scenario || invalidInputs !== draft.invalidInputs)
    commitDraft({ ...draft, scenario, invalidInputs }, undefined)
}

const withoutOwnValue = (system: Scenario, target: EditTarget, id: string): Scenario =>
  ownProposalOf(system, target.variant) ? withValue(system, target, id, undefined) : system

/** Keeps today's value: the search must not change it, and the user's proposal no longer does. */
export const keepValue = (target: EditTarget, id: string): void =>
  editAndDiscard((system) => withListedKey(withoutOwnValue(system, target, id), 'keep', id, true), target.variant, [id])

/** Takes a setting out of the panel, without a lock. */
export const removeValue = (target: EditTarget, id: string): void =>
  editAndDiscard((system) => withoutOwnValue(system, target, id), target.variant, [id])

/** Returns to the proposal of the search. */
export const dropOwnProposal = (variant: number): void =>
  editAndDiscard(
    (system) => withProposal(system, variant, undefined),
    variant,
    idsAmong(Object.keys(appState().draft.invalidInputs), variant),
  )
