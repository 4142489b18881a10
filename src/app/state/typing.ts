// Handles text typed into fields.

import type { Value } from '../../base/kafka/settings/types.ts'
import { type Input, parseInput } from '../../base/scenario/inputs/input.ts'
import { setInput } from '../../base/scenario/inputs/inputs.ts'
import type { Parsed } from '../../base/scenario/parse/bounds.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { type Gesture, isSameGesture, typingIn } from '../../drawing/timeline/editGesture.ts'
import { applyChange, type ScenarioEdit, withValidInputs } from './edits.ts'
import { withoutInvalidInput } from './staleInputs.ts'
import { appState, type Draft } from './state.ts'
import { commitDraft } from './undo.ts'

/**
 * Applies a parsed value to the scenario, or stores the text as invalid input and restores the value from before the
 * typing began. `read` can be a function of the scenario. It is then tried again after each other edit, because that
 * can make the text valid.
 */
export function applyInput<T>(
  path: string,
  text: string,
  read: Parsed<T> | ((scenario: Scenario) => Parsed<T>),
  change: (value: T) => ScenarioEdit,
  gesture = typingIn(path),
): void {
  const { draft } = appState()
  const before = beforeTyping(gesture)
  const parsed = typeof read === 'function' ? read(before.scenario) : read
  if ('value' in parsed) {
    const next = withValidInputs({
      ...before,
      scenario: applyChange(before.scenario, change(parsed.value)),
      invalidInputs: withoutInvalidInput(before.invalidInputs, path),
    })
    const isSame = JSON.stringify(next.scenario) === JSON.stringify(draft.scenario)
    if (!isSame || path in draft.invalidInputs)
      commitDraft(isSame ? { ...next, scenario: draft.scenario } : next, gesture)
    return
  }
  const retry = (scenario: Scenario): ScenarioEdit | undefined => {
    const again = typeof read === 'function' ? read(scenario) : parsed
    return 'value' in again ? change(again.value) : undefined
  }
  const invalidInputs = { ...before.invalidInputs, [path]: { text, problem: parsed.problem, retry } }
  commitDraft({ ...before, invalidInputs }, gesture)
}

/** The draft before typing in this field began. Each text applies to it, so a value that was typed over leaves no trace. */
function beforeTyping(own: Gesture): Draft {
  const { draft, past, gesture } = appState()
  return (isSameGesture(gesture, own) ? past.at(-1)?.draft : undefined) ?? draft
}

/** Handles text typed into a named input. The value that the input has already changes nothing. */
export function applyNamedInput(input: Input, variants: readonly number[], text: string, gesture?: Gesture): void {
  const path = input.path(appState().draft.scenario, variants[0])
  const setValue =
    (value: Value | undefined): ScenarioEdit =>
    (scenario) => {
      // Kafka treats some settings differently if they are set, even to their default.
      const isUnchanged = variants.every((variant) => input.get(scenario, variant) === value)
      return isUnchanged ? scenario : setInput(scenario, input, variants, value)
    }
  applyInput(path, text, (scenario) => parseInVariants(input, scenario, variants, text), setValue, gesture)
}

/** Reads a text as the value of an input in all these variants. Each variant's release has its own bounds. */
export function parseInVariants(
  input: Input,
  scenario: Scenario,
  variants: readonly number[],
  text: string,
): Parsed<Value | undefined> {
  const path = input.path(scenario, variants[0])
  const results = variants.map((variant) => parseInput(input, scenario, variant, text, path))
  return results.find((result) => 'problem' in result) ?? results[0]
}

/** The index of the first list item with invalid text, so that the list can open it. `paths` captures the index. */
export const invalidIndexUnder = (paths: RegExp): number | undefined =>
  Object.keys(appState().draft.invalidInputs)
    .flatMap((path) => paths.exec(path)?.[1] ?? [])
    .map(Number)[0]
