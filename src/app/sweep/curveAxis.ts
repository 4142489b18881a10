// Chooses the input and the range of a curve for which the user has chosen none.

import {
  formatAxis,
  ownPositionOf,
  parseAxis,
  type SweepAxis,
  splitAxis,
  splitRange,
} from '../../analysis/sweep/axis.ts'
import { likelyInputsOf } from '../../analysis/sweep/suggest.ts'
import { isEqual } from '../../base/core/isEqual.ts'
import { settingKeys } from '../../base/kafka/settings/form.ts'
import type { Input } from '../../base/scenario/inputs/input.ts'
import { mainInputsOf } from '../../base/scenario/inputs/mainInputs.ts'
import { timeUnitOf } from '../../base/scenario/inputs/readableValue.ts'
import type { Parsed } from '../../base/scenario/parse/bounds.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { unitOfTyped } from '../controls/values.ts'
import { barFieldsOf } from '../scenario/inputs/barFields.ts'
import { layOutInputs, panelInputsOf } from '../scenario/inputs/layout.ts'
import type { AppState } from '../state/state.ts'
import { baselineScenarioIn } from '../state/view/baseline.ts'

/** The inputs that a sweep can vary, as the page names and edits them. Those of the input bar come first. */
export function sweptInputsOf(scenario: Scenario): Input[] {
  const ofPanel = panelInputsOf(scenario, mainInputsOf(scenario))
  const inputs = likelyInputsOf(scenario).map((input) => ofPanel.get(input.id) ?? input)
  const shown = layOutInputs(scenario).rows.flatMap(({ id, groups }) => {
    const input = inputs.find((each) => each.id === id)
    return input ? { input, groups } : []
  })
  const sliders = barFieldsOf(shown, scenario, [...scenario.variants.keys()], Infinity).map(({ input }) => input)
  return [...new Set([...sliders, ...inputs])]
}

/** Reads the axis of a curve. Its input is that of the slider, so that a point and an edit give the same run. */
export function parseCurveAxis(text: string, scenario: Scenario): Parsed<SweepAxis> {
  const parsed = parseAxis(text, scenario, 'vary.0')
  if ('problem' in parsed) return parsed
  const { input } = parsed.value
  return { value: { ...parsed.value, input: panelInputsOf(scenario, mainInputsOf(scenario)).get(input.id) ?? input } }
}

/** The input that the user has changed last, unless the question was changed after that. */
function lastMovedIn(state: AppState, inputs: readonly Input[]): Input | undefined {
  const { past, draft, view } = state
  const steps = past
    .filter((step) => step.view.fitted.opening === view.fitted.opening)
    .map((step) => step.draft.scenario)
  // A link has no history, but it has the values before its edits.
  const was = draft.scenario.vary ? undefined : baselineScenarioIn(state)
  const history = [...(was ? [was] : []), ...steps, draft.scenario]
  for (let n = history.length - 1; n > 0; n--) {
    const [before, after] = [history[n - 1], history[n]]
    if (
      !isEqual([before.vary, before.requirements, before.bothSides], [after.vary, after.requirements, after.bothSides])
    )
      return undefined
    if (before.variants.length !== after.variants.length || !hasSameParts(before, draft.scenario)) return undefined
    const variants = [...after.variants.keys()]
    // Another release or client brings other defaults, which nobody has moved.
    const [was, is] = [before, after].map((each) => each.variants.map(({ kafka, clients }) => [kafka, clients]))
    if (!isEqual(was, is)) continue
    const moved = inputs.find(
      ({ id, get }) => id !== 'until' && variants.some((each) => get(before, each) !== get(after, each)),
    )
    if (moved) return moved
  }
  return undefined
}

/** Whether the inputs of one scenario can read the other. */
const hasSameParts = (a: Scenario, b: Scenario): boolean =>
  a.lab === b.lab && a.world.workload.kind === b.world.workload.kind

/**
 * The input of the last edit, else the stored one, else the first slider. A setting of Kafka comes before the size of the
 * cluster or a setting of the kernel, because it is what the user can change in a real system.
 */
export function openingAxisOf(state: AppState): string {
  const { scenario } = state.draft
  const inputs = sweptInputsOf(scenario)
  const stored = scenario.vary?.[0] ?? scenario.bothSides?.timeout
  const moved = lastMovedIn(state, inputs)
  if (stored !== undefined && (!moved || splitAxis(stored).id === moved.id)) return stored
  const main = mainInputsOf(scenario)
  return (moved ?? inputs.find(({ id }) => main.includes(id) && settingKeys.includes(id)) ?? inputs[0]).id
}

/** Gives an input alone its range. A range that the page has chosen stays until an own value leaves it. */
export function withRange(text: string, scenario: Scenario): string {
  const parsed = parseAxis(text, scenario, '')
  if ('problem' in parsed) return text
  const axis = parsed.value
  const isOutside = scenario.variants.some((_, variant) => {
    const at = ownPositionOf(axis, scenario, variant)
    return at !== undefined && (at < axis.from || at > axis.to)
  })
  if (!text.includes('=')) return formatAxis(axis)
  return isOutside && text !== scenario.vary?.[0] ? withRange(axis.input.id, scenario) : text
}

/** Matches the number and the unit of `1 min`. */
const NUMBER_WITH_UNIT = /^([\d.]+)\s*[a-z]+$/i

/**
 * Completes a range that is typed over another. A number without a unit is read as in any field of a duration, so over
 * `5 s to 60 s`, `10 to 40` becomes `10 s to 40 s`. Any other text is returned as it is.
 */
export function withAssumedUnits(typed: string, replaced: SweepAxis): string {
  const ends = splitRange(typed.trim()).map((end) => end.trim())
  if (replaced.input.bounds?.unit !== 'ms' || ends.length !== 2 || ends.includes('')) return typed
  const [first, last] = ends
  const completedLast = withAssumedUnit(last, replaced.to)
  const [, lastNumber] = NUMBER_WITH_UNIT.exec(completedLast) ?? []
  // In `1 to 2 min`, the unit belongs to both numbers.
  if (Number(first) <= Number(lastNumber)) return `${first} to ${completedLast}`
  // In `100 to 3000`, a first value in seconds would come after the last.
  const staysInMs = 1000 * Number(first) >= Number(completedLast)
  return `${staysInMs ? first : withAssumedUnit(first, replaced.from)} to ${completedLast}`
}

const withAssumedUnit = (text: string, replacedMs: number): string =>
  unitOfTyped(text, timeUnitOf(replacedMs), replacedMs) === 's' ? `${text} s` : text
