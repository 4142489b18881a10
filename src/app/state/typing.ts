// Handles text typed into fields.

import { settingPath } from '../../kafka/settings/settings.ts'
import type { Value } from '../../kafka/settings/types.ts'
import { componentOf } from '../../labs/lab.ts'
import { type Bounds, type FieldName, type Parsed, parseField, parseSetting } from '../../scenario/parse/fields.ts'
import type { Scenario } from '../../scenario/scenario.ts'
import { applyChange, type Change, withoutInvalidInput } from './edits.ts'
import { appState } from './state.ts'
import { commitDraft } from './undo.ts'

/** Applies a parsed value to the scenario, or stores the text as invalid input. */
export function applyInput<T>(path: string, text: string, parsed: Parsed<T>, change: (value: T) => Change): void {
  const { draft } = appState()
  if ('problem' in parsed) {
    commitDraft(
      { ...draft, invalidInputs: { ...draft.invalidInputs, [path]: { text, problem: parsed.problem } } },
      path,
    )
    return
  }
  const scenario = applyToEarlier(beforeTyping(path), change(parsed.value))
  const invalidInputs = withoutInvalidInput(draft.invalidInputs, path)
  if (scenario !== draft.scenario || invalidInputs !== draft.invalidInputs)
    commitDraft({ scenario, invalidInputs }, path)
}

/**
 * The scenario before typing in this field began. Each keystroke applies to it, so typing "10" does not lose data at
 * the intermediate "1".
 */
function beforeTyping(path: string): Scenario {
  const { draft, past, gesture } = appState()
  return (gesture === path ? past.at(-1) : undefined)?.scenario ?? draft.scenario
}

/** Applies a change to an earlier scenario. Returns the current scenario object if the result equals it. */
function applyToEarlier(before: Scenario, change: Change): Scenario {
  const present = appState().draft.scenario
  const after = applyChange(before, change)
  return JSON.stringify(after) === JSON.stringify(present) ? present : after
}

/** Handles text typed into a field of the world. */
export function applyFieldInput(
  field: FieldName | Bounds,
  path: string,
  text: string,
  change: (value: number) => Change,
): void {
  applyInput(path, text, parseField(field, text, path), change)
}

/** Handles text typed into a variant's setting. */
export function applySettingInput(variant: number, key: string, text: string, change: (value: Value) => Change): void {
  const { variants, world } = appState().draft.scenario
  const of = variants[variant]
  if (of === undefined) return
  const component = componentOf(world.workload)
  const path = settingPath(variant, key, component)
  applyInput(path, text, parseSetting(of, key, text, path, component), change)
}

/** The index of the first list item with invalid text, so that the list can open it. `paths` captures the index. */
export const invalidIndexUnder = (paths: RegExp): number | undefined =>
  Object.keys(appState().draft.invalidInputs)
    .flatMap((path) => paths.exec(path)?.[1] ?? [])
    .map(Number)[0]
