// The baseline is the scenario before the user's edits. Sliders, figures and the dashed outline all compare with it. A link
// stores it under the key `was`.

import { isEqual } from '../../../base/core/isEqual.ts'
import { sourcePresetOf } from '../../../base/scenario/findPreset.ts'
import { differsInValues, isComparable } from '../../../base/scenario/link/was.ts'
import { parse } from '../../../base/scenario/parse/parse.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import type { AppState } from '../state.ts'
import { changedView, type ViewState } from './viewState.ts'

/** The scenario before the edits. Undefined if the draft has the same values. */
export function baselineScenarioIn({ view, draft }: Pick<AppState, 'view' | 'draft'>): Scenario | undefined {
  const { baselineScenario } = view.chosen
  return baselineScenario &&
    isComparable(baselineScenario, draft.scenario) &&
    differsInValues(baselineScenario, draft.scenario)
    ? baselineScenario
    : undefined
}

/**
 * Returns the baseline once an edit has turned `before` into `after`. It gains and loses variants with the scenario. Another lab or
 * kind of workload has nothing to compare with.
 */
export function baselineAfterEdit(baselineScenario: Scenario, before: Scenario, after: Scenario): Scenario | undefined {
  const hasMoved = after.variants.some(
    (variant, n) => variant !== before.variants[n] && before.variants.includes(variant),
  )
  if (isComparable(baselineScenario, after) && !hasMoved) return baselineScenario
  const variants = after.variants.map((variant) => {
    const same = before.variants.indexOf(variant)
    const index =
      same >= 0 ? same : before.variants.findIndex((each) => isEqual({ ...each, name: variant.name }, variant))
    return baselineScenario.variants[index] ?? variant
  })
  const aligned = { ...baselineScenario, variants }
  // A new variant can refer to a fault that the earlier world lacks.
  return isComparable(aligned, after) && 'scenario' in parse(aligned) ? aligned : undefined
}

/** The view without what edits have left in it. The next run chooses the question and the range. */
export const withoutEdits = (view: ViewState): ViewState =>
  changedView(view, {
    baselineScenario: undefined,
    question: undefined,
    kept: undefined,
    hasOwnLength: false,
    range: undefined,
    opens: undefined,
    trail: [],
    picksRange: true,
    selected: undefined,
  })

/** What Reset returns to: the scenario before the edits or, once they have become a further variant, the example itself. */
export function originalIn(state: Pick<AppState, 'view' | 'draft' | 'past'>): Scenario | undefined {
  const { scenario } = state.draft
  const example = state.past.length > 0 ? sourcePresetOf(scenario)?.scenario : undefined
  return (
    baselineScenarioIn(state) ?? (example && example.variants.length < scenario.variants.length ? example : undefined)
  )
}
