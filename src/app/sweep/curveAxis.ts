// Chooses the input and the range of a curve for which the user has chosen none. For example, the user drags the slider of
// linger.ms and then opens the Sweep tab. The curve then varies linger.ms over its usual range.
//
// An axis is an input with the values to try. It is handled as a text such as `linger.ms=0..100`, or just `linger.ms` while
// it has no range yet. A scenario stores the axes that the user has chosen in `vary`.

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
import type { Parsed } from '../../base/scenario/parse/bounds.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { type FieldUnit, formatInField, readFieldText, unitOfInput } from '../controls/fieldUnits.ts'
import { chooseBarFields } from '../scenario/inputs/barFields.ts'
import { layOutInputs, panelInputsOf } from '../scenario/inputs/layout.ts'
import type { ShownInput } from '../scenario/inputs/shownInputs.ts'
import type { AppState } from '../state/state.ts'
import { baselineScenarioIn } from '../state/view/baseline.ts'

/** Returns the axis that the tab opens with: the input of the last edit, else the stored axis, else the first slider. */
export function chooseOpeningAxis(state: AppState): string {
  const { scenario } = state.draft
  const inputs = listSweptInputs(scenario)
  // `bothSides` names a timeout for which the user wants the range that is neither too short nor too long.
  const storedAxis = scenario.vary?.[0] ?? scenario.bothSides?.timeout
  const editedInput = findLastEditedInput(state, inputs)
  if (editedInput) {
    // The stored axis of the same input also has a range.
    const isStored = storedAxis !== undefined && splitAxis(storedAxis).id === editedInput.id
    return isStored ? storedAxis : editedInput.id
  }
  if (storedAxis !== undefined) return storedAxis

  // The main inputs are those that the scenario is about. A setting of Kafka is what the user can change in a real
  // system, so it comes before the cluster's size or the kernel.
  const mainIds = mainInputsOf(scenario)
  const kafkaSetting = inputs.find(({ id }) => mainIds.includes(id) && settingKeys.includes(id))
  return (kafkaSetting ?? inputs[0]).id
}

/** Returns the inputs that a sweep can vary, as the page names and edits them. Those with a slider in the input bar come first. */
export function listSweptInputs(scenario: Scenario): Input[] {
  // The page has its own version of some inputs. In a release that lacks the setting, that version sets the one which
  // does the same job. It is preferred, so that a point of the curve gives the same run as an edit with that value.
  const panelInputs = panelInputsOf(scenario, mainInputsOf(scenario))
  const inputs = likelyInputsOf(scenario).map((input) => panelInputs.get(input.id) ?? input)

  // To get the order of the input bar, this lays it out with unlimited width. `groups` are the variants that share a
  // field.
  const panelRows: ShownInput[] = []
  for (const { id, groups } of layOutInputs(scenario).rows) {
    const input = inputs.find((candidate) => candidate.id === id)
    if (input) panelRows.push({ input, groups })
  }
  const allVariants = [...scenario.variants.keys()]
  const barInputs = chooseBarFields(panelRows, scenario, allVariants, Infinity).map(({ input }) => input)
  return [...new Set([...barInputs, ...inputs])]
}

/**
 * Returns the input that the user has changed last, by going back through the edits. Returns undefined if the user has
 * chosen what to sweep after that, because their choice counts then. The length of the run (`until`) is ignored. So is an
 * edit in the Sweep tab itself: it did not change the axis then, so it must not when the user returns from another screen.
 */
function findLastEditedInput(state: AppState, inputs: readonly Input[]): Input | undefined {
  const history = listEditHistory(state)
  for (let step = history.length - 1; step > 0; step--) {
    const { scenario: before, tab } = history[step - 1]
    const after = history[step].scenario
    if (!hasSameQuestion(before, after)) return undefined
    // The values before such an edit cannot be compared with the present ones, so the search ends.
    if (before.variants.length !== after.variants.length || !hasSameInputs(before, state.draft.scenario))
      return undefined
    if (tab === 'sweep') continue
    // Another release or client brings other defaults, which nobody has edited.
    if (!isEqual(listReleases(before), listReleases(after))) continue

    const hasChanged = ({ get }: Input): boolean =>
      after.variants.some((_, variant) => get(before, variant) !== get(after, variant))
    const editedInput = inputs.find((input) => input.id !== 'until' && hasChanged(input))
    if (editedInput) return editedInput
  }
  return undefined
}

/** A scenario, and the tab in which the user went on to edit it. */
type EditStep = { readonly scenario: Scenario; readonly tab?: AppState['view']['chosen']['tab'] }

/** Returns the scenario after each edit since it was opened, from the oldest to the current one. */
function listEditHistory(state: AppState): EditStep[] {
  const { past, draft, view } = state
  // The steps of Undo also go back to other scenarios. `opening` is the same for all edits of one opened scenario.
  const undoSteps = past.filter((step) => step.view.fitted.opening === view.fitted.opening)
  const history = [...undoSteps, state].map((step) => ({ scenario: step.draft.scenario, tab: step.view.chosen.tab }))
  // A link has no steps of Undo, but its baseline has the values before its edits. An axis of the link's own takes
  // precedence.
  const baselineScenario = draft.scenario.vary ? undefined : baselineScenarioIn(state)
  return baselineScenario ? [{ scenario: baselineScenario }, ...history] : history
}

const hasSameQuestion = (a: Scenario, b: Scenario): boolean =>
  isEqual([a.vary, a.requirements, a.bothSides], [b.vary, b.requirements, b.bothSides])

/** Returns whether the inputs of one scenario can read the other. */
const hasSameInputs = (a: Scenario, b: Scenario): boolean =>
  a.lab === b.lab && a.world.workload.kind === b.world.workload.kind

const listReleases = ({ variants }: Scenario): unknown[] => variants.map(({ kafka, clients }) => [kafka, clients])

/** Reads the axis of a curve. Its input is that of the slider, so that a point and an edit give the same run. */
export function parseCurveAxis(text: string, scenario: Scenario): Parsed<SweepAxis> {
  const parsed = parseAxis(text, scenario, 'vary.0')
  if ('problem' in parsed) return parsed
  const axis = parsed.value
  const sliderInput = panelInputsOf(scenario, mainInputsOf(scenario)).get(axis.input.id)
  return { value: { ...axis, input: sliderInput ?? axis.input } }
}

/**
 * Returns the axis with a range, if it names only an input. A range that the user has chosen always stays. One that the page
 * has chosen stays until the value of a variant leaves it.
 */
export function withRange(text: string, scenario: Scenario): string {
  const parsed = parseAxis(text, scenario, '')
  if ('problem' in parsed) return text
  const axis = parsed.value
  const hasRange = text.includes('=')
  if (!hasRange) return formatAxis(axis)
  const isChosenByUser = text === scenario.vary?.[0]
  if (isChosenByUser) return text

  const hasValueOutside = scenario.variants.some((_, variant) => {
    // The position is the variant's value, or its index if the axis is a list of choices.
    const position = ownPositionOf(axis, scenario, variant)
    return position !== undefined && (position < axis.from || position > axis.to)
  })
  return hasValueOutside ? withRange(axis.input.id, scenario) : text
}

/** Returns the values of an axis for its field, in the unit that stands beside it: `600 to 3000`, `1, all`. */
export function formatAxisInField({ input, list, from, to }: SweepAxis): string {
  if (list) return list.join(', ')
  return [from, to].map((end) => formatInField(end, unitOfInput(input))).join(' to ')
}

/** Returns a typed range as `parseAxis` reads it. In a field of seconds, `10 to 40` becomes `10 s to 40 s`. */
export function readTypedRange(typed: string, unit: FieldUnit): string {
  const ends = splitRange(typed.trim())
  if (unit !== 's' || ends.length !== 2) return typed
  const [first, last] = ends
  // In `1 to 2 min`, the typed unit belongs to both numbers. `parseAxis` knows that.
  const sharesUnit = Number(first) <= Number.parseFloat(last)
  return `${sharesUnit ? first : readFieldText(first, unit)} to ${readFieldText(last, unit)}`
}
