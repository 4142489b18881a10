// Completes a question: a scenario without one gets an input, a range and a requirement that show something.

import { labOf } from '../labs/index.ts'
import type { LabModel } from '../labs/model.ts'
import { measuresBySeverity } from '../results/measures.ts'
import type { Experiment } from '../results/trial.ts'
import { setQuestion } from '../scenario/edit/edit.ts'
import { basePresetOf } from '../scenario/findPreset.ts'
import type { Input } from '../scenario/inputs/input.ts'
import type { Scenario } from '../scenario/scenario.ts'
import type { Requirement } from '../trials/requirement.ts'
import { formatRequirement } from '../trials/requirement.ts'
import { formatAxis, hasInput, usualAxisOf, variableInputsOf } from './axis.ts'
import { gridOf, roundUp } from './grid.ts'
import { type Point, Points, sampleAll, setupsOf } from './points.ts'
import type { Question } from './question.ts'
import { readQuestion, sweptVariantsOf } from './question.ts'

const PROBED_INPUTS = 5
const PROBED_VALUES = 6
/** The cases of each probed value, and their events. */
const PROBE = [5, 3000] as const
/** The effect of an input that decides whether a problem occurs at all. */
const AVOIDS = 2
const CLEAR_EFFECT = 0.3
const NOTABLE_EFFECT = 0.1
/** A suggested limit leaves this much room above the scenario's own result. */
const HEADROOM = 1.2

/** The inputs that the scenario is about, then all others. Kafka's settings come first, and numbers before lists. */
export function likelyInputsOf(scenario: Scenario): Input[] {
  const main = [...(basePresetOf(scenario)?.inputs ?? []), ...labOf(scenario).mainInputs]
  const rank = ({ id, keyIn, bounds }: Input): number =>
    main.includes(id) ? main.indexOf(id) + (keyIn ? 0 : 200) + (bounds || labOf(scenario).steps ? 0 : 100) : 1000
  return variableInputsOf(scenario)
    .filter((input) => usualAxisOf(input, scenario).to > 0)
    .sort((a, b) => rank(a) - rank(b))
}

/** Whether `withSuggestions` has something to add. */
export const isIncomplete = ({ vary, requirements }: Scenario): boolean =>
  !vary || !requirements || vary.some((text) => !text.includes('='))

/** Adds the input, the range or the requirement that is missing. A question with a problem stays as it is. */
export function* withSuggestions(model: LabModel, scenario: Scenario): Experiment<Scenario> {
  const settings = likelyInputsOf(scenario).filter(({ keyIn }) => keyIn)
  const candidates = scenario.vary ? [scenario.vary] : settings.slice(0, PROBED_INPUTS).map(({ id }) => [id])
  let best: { readonly asked: Scenario; readonly effect: number } | undefined
  for (const vary of candidates) {
    const question = readQuestion(model, setQuestion(scenario, { vary }))
    if ('problems' in question) return setQuestion(scenario, { vary })
    const isComplete = scenario.vary && scenario.requirements
    const { requirement, effect } = isComplete
      ? { requirement: question.requirements[0], effect: 0 }
      : yield* probe(question)
    const requirements = scenario.requirements ?? [formatRequirement(requirement)]
    if (!best || effect > best.effect)
      best = { asked: setQuestion(scenario, { vary: question.axes.map(formatAxis), requirements }), effect }
    if (effect >= CLEAR_EFFECT) break
  }
  return best?.asked ?? scenario
}

/**
 * Suggests that a problem does not occur, if the input decides that. Else it suggests a limit that the scenario's own
 * runs meet. `effect` is the share of the measure that the input changes, or `AVOIDS`.
 */
function* probe(question: Question): Experiment<{ requirement: Requirement; effect: number }> {
  const { scenario, axes } = question
  const { measures } = labOf(scenario)
  const none = (id: string): Requirement => ({ id, measure: measures[id], operator: '=', limit: 0, faults: undefined })
  const requirements = question.requirements.length > 0 ? question.requirements : Object.keys(measures).map(none)
  const points = new Points({ ...question, requirements })
  const lines = sweptVariantsOf(scenario, axes)
    .filter((variant) => hasInput(axes[0], variant.scenario))
    .map((variant) => [undefined, ...gridOf(axes[0], PROBED_VALUES)].map((at) => points.at(variant.scenario, [at])))
  yield* sampleAll(lines.flat(), PROBE)

  const worstOf = (line: readonly Point[], n: number): number[] =>
    line.flatMap((point) => points.findingOf(point).tallies[n]?.worst.reading?.value ?? [])
  const judged = requirements.map((requirement, n) => {
    const { unit, better } = requirement.measure
    const effects = lines.map((line) => {
      const [least, most] = [Math.min(...worstOf(line, n)), Math.max(...worstOf(line, n))]
      return most > least ? (least === 0 && unit === 'count' && better === 'less' ? AVOIDS : 1 - least / most) : 0
    })
    return { requirement, effect: Math.max(0, ...effects), own: worstOf(lines.at(-1)?.slice(0, 1) ?? [], n)[0] ?? 0 }
  })
  const avoidable = judged.find(({ effect }) => effect === AVOIDS)
  if (avoidable) return avoidable

  const readings = setupsOf(lines.at(-1) ?? [])[0]?.own ?? {}
  const ranked = measuresBySeverity({ scenario, readings: [readings] }).flatMap((id) =>
    judged.filter(({ requirement }) => requirement.id === id),
  )
  const { requirement, effect, own } =
    ranked.find((each) => each.effect > NOTABLE_EFFECT && each.requirement.measure.unit === 'ms') ??
    ranked[0] ??
    judged[0]
  if (requirement.measure.better === 'more')
    return { requirement: { ...requirement, operator: '>' }, effect: effect / 10 }
  return {
    requirement: own > 0 ? { ...requirement, operator: '<=', limit: roundUp(HEADROOM * own) } : requirement,
    effect,
  }
}
