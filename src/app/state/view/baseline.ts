// The baseline is the scenario before the user's edits. Sliders, figures and the dashed outline all compare with it. For
// example, the user opens a preset with a timeout of 30 s, and changes that to 20 s and then to 10 s. The slider still
// compares with 30 s. A link stores the baseline under the key `was`.
//
// Two scenarios are comparable if they have the same lab, the same kind of workload and the same number of variants.

import { isEqual } from '../../../base/core/isEqual.ts'
import { isOwnSystem, sourcePresetOf } from '../../../base/scenario/findPreset.ts'
import { differsInValues, isComparable } from '../../../base/scenario/link/was.ts'
import { parse } from '../../../base/scenario/parse/parse.ts'
import type { Scenario, Variant } from '../../../base/scenario/scenario.ts'
import type { AppState } from '../state.ts'
import { changedView, type ViewState } from './viewState.ts'

/** Returns the scenario before the edits. Undefined if the draft has the same values, or cannot be compared with it. */
export function baselineScenarioIn({ view, draft }: Pick<AppState, 'view' | 'draft'>): Scenario | undefined {
  const { baselineScenario } = view.chosen
  if (!baselineScenario || !isComparable(baselineScenario, draft.scenario)) return undefined
  // The empty system that the user has started from was never theirs, so a comparison with it says nothing.
  if (isOwnSystem(draft.scenario)) return undefined
  return differsInValues(baselineScenario, draft.scenario) ? baselineScenario : undefined
}

/**
 * Returns the baseline once an edit has turned `before` into `after`. The two are compared variant by variant, so the
 * baseline gains, loses and reorders variants with the scenario. Another lab or kind of workload has no baseline.
 */
export function baselineAfterEdit(baselineScenario: Scenario, before: Scenario, after: Scenario): Scenario | undefined {
  // An edit keeps the objects of the variants that it does not change. So the same object at another index has been
  // moved.
  const hasMovedVariant = after.variants.some(
    (variant, index) => variant !== before.variants[index] && before.variants.includes(variant),
  )
  if (isComparable(baselineScenario, after) && !hasMovedVariant) return baselineScenario

  // Each variant gets the baseline that it had at its index before the edit. A variant that is new is its own baseline.
  const variants = after.variants.map((variant) => baselineScenario.variants[findVariant(before, variant)] ?? variant)
  const alignedBaseline = { ...baselineScenario, variants }
  if (!isComparable(alignedBaseline, after)) return undefined
  // A new variant can refer to a fault that the earlier world lacks.
  const isValid = 'scenario' in parse(alignedBaseline)
  return isValid ? alignedBaseline : undefined
}

/** Returns the index of a variant in a scenario, even if it has another name there, or -1. */
function findVariant({ variants }: Scenario, variant: Variant): number {
  const index = variants.indexOf(variant)
  if (index >= 0) return index
  return variants.findIndex((candidate) => isEqual({ ...candidate, name: variant.name }, variant))
}

/** Returns the view without what edits have left in it. The next run chooses the measure, the timers and the range anew. */
export function withoutEdits(view: ViewState): ViewState {
  return changedView(view, {
    baselineScenario: undefined,
    // The measure and the timers that the picture is about.
    question: undefined,
    drawnRun: undefined,
    situation: undefined,
    openedRun: undefined,
    preferredAxis: undefined,
    hasOwnLength: false,
    // The visible range, and the range that the page had chosen.
    range: undefined,
    opens: undefined,
    picksRange: true,
    selected: undefined,
  })
}

/** Returns the scenario that Reset goes back to, or undefined if there is nothing to reset. */
export function findResetTarget(state: Pick<AppState, 'view' | 'draft' | 'past'>): Scenario | undefined {
  const baselineScenario = baselineScenarioIn(state)
  if (baselineScenario) return baselineScenario

  // The user can turn their edits into a further variant. No value differs from the baseline then, so Reset goes to the
  // preset. That needs an edit in this session: a link that came with more variants has nothing to reset.
  const canUndo = state.past.length > 0
  if (!canUndo) return undefined
  const { scenario } = state.draft
  const presetScenario = sourcePresetOf(scenario)?.scenario
  const hasAddedVariant = presetScenario && presetScenario.variants.length < scenario.variants.length
  return hasAddedVariant ? presetScenario : undefined
}
