// Texts typed into fields: a value goes into the question, anything else stays beside the field.

import { settingPath } from '../../kafka/settings/settings.ts'
import type { Value } from '../../kafka/settings/types.ts'
import { componentOf } from '../../labs/lab.ts'
import { type FieldName, type Parsed, parseField, parseSetting } from '../../scenario/parse/fields.ts'
import type { Scenario } from '../../scenario/scenario.ts'
import { applyChange, type Change, withoutInvalidInput } from './edits.ts'
import { appState } from './state.ts'
import { commitDraft } from './undo.ts'

/** Takes what was read from a typed text: a value goes into the question, anything else stays beside the field. */
export function applyInput<T>(path: string, text: string, parsed: Parsed<T>, change: (value: T) => Change): void {
  const { draft } = appState()
  if ('problem' in parsed) {
    commitDraft({ ...draft, slips: { ...draft.slips, [path]: { text, problem: parsed.problem } } }, path)
    return
  }
  const scenario = applyToEarlier(beforeTyping(path), change(parsed.value))
  const slips = withoutInvalidInput(draft.slips, path)
  if (scenario !== draft.scenario || slips !== draft.slips) commitDraft({ scenario, slips }, path)
}

/** The question as it was before the typing in a field began: "10" must not take away on its way what "1" would. */
function beforeTyping(path: string): Scenario {
  const { draft, past, gesture } = appState()
  return (gesture === path ? past.at(-1) : undefined)?.scenario ?? draft.scenario
}

/** The question after a change of an earlier one; the present one where that comes to the same. */
function applyToEarlier(before: Scenario, change: Change): Scenario {
  const present = appState().draft.scenario
  const after = applyChange(before, change)
  return JSON.stringify(after) === JSON.stringify(present) ? present : after
}

/** What was typed into a field of the world. */
export function applyFieldInput(field: FieldName, path: string, text: string, change: (value: number) => Change): void {
  applyInput(path, text, parseField(field, text, path), change)
}

/** What was typed into a settings field of a variant. */
export function applySettingInput(variant: number, key: string, text: string, change: (value: Value) => Change): void {
  const { variants, world } = appState().draft.scenario
  const of = variants[variant]
  if (of === undefined) return
  const component = componentOf(world.workload)
  const path = settingPath(variant, key, component)
  applyInput(path, text, parseSetting(of, key, text, path, component), change)
}
