// Completes a question: a scenario without one gets an input, a range and a requirement that show something.

import { setQuestion } from '../../base/scenario/edit/edit.ts'
import { basePresetOf, enabledFaultsOf, sourcePresetOf } from '../../base/scenario/findPreset.ts'
import type { Input } from '../../base/scenario/inputs/input.ts'
import { variableInputsOf } from '../../base/scenario/inputs/inputs.ts'
import { labOf } from '../../base/scenario/labs.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { variantAlone } from '../../base/scenario/variantWorld.ts'
import { isBad, measureOf } from '../results/measures.ts'
import type { Run } from '../results/run.ts'
import { formatRequirement, usualRequirementOf } from '../trials/requirement.ts'
import { formatAxis, usualAxisOf } from './axis.ts'
import { asksBothSides, readQuestion } from './question.ts'
import { readSides } from './sides/sides.ts'

/** The inputs that the scenario is about, then all others. Kafka's settings come first, and numbers before lists. */
export function likelyInputsOf(scenario: Scenario): Input[] {
  const main = [...(basePresetOf(scenario)?.inputs ?? []), ...labOf(scenario).mainInputs]
  const rank = ({ id, keyIn, bounds }: Input): number =>
    main.includes(id) ? main.indexOf(id) + (keyIn ? 0 : 200) + (bounds || labOf(scenario).steps ? 0 : 100) : 1000
  return variableInputsOf(scenario)
    .filter((input) => usualAxisOf(input, scenario).to > 0)
    .sort((a, b) => rank(a) - rank(b))
}

/**
 * Whether an example shows the harm that a short timeout does without any fault, such as elections in a healthy quorum.
 * Its Sweep then starts with the curve of that harm, and not with the wait after a failure that the example does not have.
 */
export function showsHarmWithoutFault(scenario: Scenario, timeout: string): boolean {
  const harm = readSides(scenario, { timeout })?.tradeOff.delay.measure
  if (harm === undefined || enabledFaultsOf(scenario).length > 0) return false
  return sourcePresetOf(scenario)?.picture?.measure === harm
}

/** Whether `withSuggestions` has something to add. */
export const isIncomplete = (scenario: Scenario): boolean =>
  !asksBothSides(scenario) && !(scenario.requirements && scenario.vary?.every((text) => text.includes('=')))

/**
 * Adds the input, the range or the requirement that is missing. They are the setting and the measure of the run's
 * answer. A question with a problem stays as it is.
 */
export function withSuggestions(run: Run): Scenario {
  const { scenario } = run
  const { measures } = labOf(scenario)
  const [main, first] = [measureOf(run), Object.keys(measures)[0]]
  // Without a problem, the question is which values keep the lab's most serious one away.
  const isFine = run.readings.every((each) => !isBad(each[main]) && each[first]?.value === 0)
  const id = isFine || measures[main].better === 'more' ? first : main
  const values = run.readings.map((each) => each[id]?.value ?? 0)
  const worst = values.indexOf(Math.max(...values))
  const alone = variantAlone(run.scenario, worst)
  const settings = likelyInputsOf(scenario).filter(({ keyIn }) => keyIn)
  const named = run.model
    .statements(run.traces[worst], alone, main)
    .flatMap(({ suspects }) =>
      suspects.flatMap((key) => settings.filter((input) => input.id === key && input.get(alone, 0) !== undefined)),
    )
  const vary = scenario.vary ?? [(named[0] ?? settings[0]).id]
  const question = readQuestion(run.model, setQuestion(scenario, { vary }))
  if ('problems' in question) return setQuestion(scenario, { vary })
  // The other cases can take longer than the run that is shown.
  const usual = usualRequirementOf(scenario, id, measures[id].unit === 'ms' ? 2 * values[worst] : 0)
  return setQuestion(scenario, {
    vary: question.axes.map(formatAxis),
    requirements: scenario.requirements ?? [formatRequirement(usual)],
  })
}
