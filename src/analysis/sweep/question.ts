// The question of a sweep: what varies, what must hold, and in which variants.

import { isEqual } from '../../base/core/isEqual.ts'
import type { Measures } from '../../base/core/measure.ts'
import type { Problem } from '../../base/core/problem.ts'
import { formatList } from '../../base/core/text/grammar.ts'
import { releaseName } from '../../base/kafka/releases.ts'
import { settingIdOf } from '../../base/kafka/settings/librdkafkaKeys.ts'
import { withChange } from '../../base/scenario/edit/edit.ts'
import { renameOutdatedVariants } from '../../base/scenario/edit/variantNames.ts'
import { sourcePresetOf } from '../../base/scenario/findPreset.ts'
import { readableDuration } from '../../base/scenario/inputs/readableValue.ts'
import { limits } from '../../base/scenario/limits.ts'
import { excerpt, Reader } from '../../base/scenario/parse/reader.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { withOnlyVariant } from '../../base/scenario/variantWorld.ts'
import { variantNamesOf } from '../results/headline/variantNames.ts'
import type { LabModel } from '../results/labModel.ts'
import type { Requirement } from '../results/requirementTypes.ts'
import type { CaseBudget } from '../trials/budget.ts'
import { parseRequirement } from '../trials/parseRequirement.ts'
import { requirableMeasuresOf } from '../trials/requirement.ts'
import { hasInput, parseAxis, type SweepAxis, splitAxis, valueAt } from './axis.ts'
import { readSides, requirementsOfSides, settingIdNamed, twoSidedTimersOf } from './sides/sides.ts'
import { chooseSidesAxis } from './sides/sidesAxis.ts'
import type { EarlierLimit, Sides, SidesKey } from './sides/tradeOff.ts'

export type SweepQuestion = {
  readonly model: LabModel
  readonly scenario: Scenario
  /** The safe range is along the first. Without any, only the scenario's own values are tested. */
  readonly axes: readonly SweepAxis[]
  readonly requirements: readonly Requirement[]
  /** If it is about both sides of a timeout. Those are then its first requirements. */
  readonly sides?: Sides
  /** The same for a question without axes, which tests only the scenario's own value of the timeout. */
  readonly ownSides?: Sides
  /** The index of the only variant that `ownSides` applies to, if the scenario has others. */
  readonly sidesVariant?: number | undefined
  /** The budget of each value. By default, it is the full one. */
  readonly budget?: CaseBudget
}

/** Reads the scenario's `vary` and `requirements`, which can name the given measures. The path of a problem is like `vary.0`. */
export function readQuestion(
  model: LabModel,
  scenario: Scenario,
  measures: Measures = requirableMeasuresOf(scenario),
): SweepQuestion | { readonly problems: readonly Problem[] } {
  const reader = new Reader()
  const { vary = [], requirements: texts = [] } = scenario
  const axes = vary.flatMap((text, n) => reader.take(parseAxis(text, scenario, `vary.${n}`)) ?? [])
  const requirements = texts.flatMap(
    (text, n) => reader.take(parseRequirement(text, scenario, `requirements.${n}`, measures)) ?? [],
  )
  if (vary.length > limits.axes)
    reader.add('vary', `This sweep varies ${vary.length} inputs.`, `Vary at most ${limits.axes}.`)
  if (texts.length > limits.requirements)
    reader.add('requirements', `There are ${texts.length} requirements.`, `Use at most ${limits.requirements}.`)
  if (axes.length > 1 && settingIdOf(axes[0].input.id) === settingIdOf(axes[1].input.id))
    reader.add('vary.1', `${axes[0].input.id} is varied twice.`, 'Choose another input.')
  return reader.problems.length > 0 ? { problems: reader.problems } : { model, scenario, axes, requirements }
}

/** Like `readQuestion`, but with the scenario's `bothSides`, unless it varies anything else than that timeout. */
export function readSweepQuestion(model: LabModel, stored: Scenario): ReturnType<typeof readQuestion> {
  const { bothSides } = stored
  if (!bothSides || !asksBothSides(stored)) return readQuestion(model, stored)
  const given = withChosenVariant(stored)
  const sides = readTestableSides(given, bothSides)
  if ('problems' in sides) return sides
  const scenario = { ...given, vary: given.vary ?? [bothSides.timeout] }
  const question = readQuestion(model, scenario)
  if ('problems' in question) return question
  const axes = scenario.vary[0].includes('=') ? question.axes : [chooseSidesAxis(question.axes[0], scenario, sides)]
  return { ...question, axes, sides, requirements: [...requirementsOfSides(scenario, sides), ...question.requirements] }
}

/** Reads the question of `verify`: the scenario's requirements and both sides of its timeout, with its own values. */
export function readVerifyQuestion(model: LabModel, { vary: _, ...stored }: Scenario): ReturnType<typeof readQuestion> {
  if (!stored.bothSides) return readQuestion(model, stored)
  const chosen = withChosenVariant(stored)
  // The scenario's own requirements are about all its variants.
  const scenario = stored.requirements ? stored : chosen
  // If the chosen variant lacks the timeout, another one can still have it.
  const system = readSides(chosen, stored.bothSides) ? chosen : scenario
  const sides = readTestableSides(system, stored.bothSides)
  if ('problems' in sides) return sides
  const question = readQuestion(model, scenario)
  if ('problems' in question) return question
  const ofSides = requirementsOfSides(system, sides).filter(({ isOnlyShown }) => !isOnlyShown)
  const sidesVariant = system.variants.length < scenario.variants.length ? sides.variant : undefined
  return { ...question, ownSides: sides, sidesVariant, requirements: [...ofSides, ...question.requirements] }
}

/** Returns what is asked of one variant. If both sides are about another one, that is only the user's requirements. */
export function questionOfVariant(question: SweepQuestion, { twins }: SweptVariant): SweepQuestion {
  const { ownSides: _, sidesVariant, ...rest } = question
  if (sidesVariant === undefined || twins.includes(sidesVariant)) return question
  return { ...rest, requirements: question.requirements.filter(({ situation }) => !situation) }
}

function readTestableSides(scenario: Scenario, key: SidesKey): Sides | { readonly problems: readonly Problem[] } {
  const sides = readSides(scenario, key)
  if (!sides) return { problems: [problemOfTimeout(scenario, key.timeout)] }
  const { longestDelay } = sides.tradeOff
  const { length = 0 } = sides
  if (length <= longestDelay) return sides
  const what = `A delay of ${readableDuration(length)} takes too long to simulate for this timeout.`
  return { problems: [{ path: 'bothSides.delay', what, hint: `Use at most ${readableDuration(longestDelay)}.` }] }
}

function problemOfTimeout(scenario: Scenario, timeout: string): Problem {
  const known = new Set(twoSidedTimersOf(scenario).map(({ timer }) => timer.input))
  const ids = [...known].filter((id) => id !== undefined)
  const hint = ids.length > 0 ? `Use ${formatList(ids, 'or')}.` : 'Remove bothSides.'
  const what = timeout
    ? `'${excerpt(timeout)}' is not one of the timeouts that can be chosen in this scenario.`
    : 'The timeout is missing.'
  return { path: 'bothSides.timeout', what, hint }
}

/** Leaves out the other variants if `bothSides` names one that the scenario has. */
export function withChosenVariant(scenario: Scenario): Scenario {
  if (scenario.bothSides?.variant === undefined) return scenario
  const { variant, ...bothSides } = scenario.bothSides
  if (variant >= scenario.variants.length) return { ...scenario, bothSides }
  // The preset tells what the scenario's faults stand for.
  const preset = sourcePresetOf(scenario)?.link
  const { vary, requirements } = scenario
  return withChange(withOnlyVariant(scenario, variant), { preset, vary, requirements, bothSides })
}

export function asksBothSides(scenario: Scenario): boolean {
  const { bothSides, vary = [] } = scenario
  if (!bothSides) return false
  // A key without its timeout is a mistake, which is reported whatever is varied.
  if (!bothSides.timeout) return true
  const id = settingIdNamed(scenario, bothSides.timeout)
  return vary.every((text) => settingIdNamed(scenario, splitAxis(text).id) === id)
}

/** Returns a sentence if a sweep leaves out the scenario's `bothSides`. */
export function describeSkippedSides(scenario: Scenario): string | undefined {
  if (!scenario.bothSides || asksBothSides(scenario)) return undefined
  return 'This sweep does not test bothSides, because it varies another input. To test bothSides, vary only its timeout.'
}

/** Returns a sentence if the scenario has `bothSides`, which neither a run nor a review tests. */
export function describeUntestedSides({ bothSides }: Scenario, work: 'run' | 'review'): string | undefined {
  if (!bothSides) return undefined
  if (work === 'review') return 'This review does not use the limits from “Choose a timeout”.'
  return 'This run does not test the scenario’s bothSides. Use "timeout-lab verify" to test your value, or "timeout-lab sweep" to find a safe range.'
}

/** A variant as a sweep tests it. */
export type SweptVariant = {
  readonly name: string
  /** Its index in the scenario. */
  readonly index: number
  /** The indexes of all variants that it stands for. */
  readonly twins: readonly number[]
  /** It has only this variant. */
  readonly scenario: Scenario
  /** Another timeout that `scenario` has with a longer value than the user's, because the delay needs that. */
  readonly raised?: EarlierLimit
}

/** Variants that differ only in the inputs of `axes` count once. Their names do not state a value that is varied. */
export function sweptVariantsOf(scenario: Scenario, axes: readonly SweepAxis[]): SweptVariant[] {
  const alone = scenario.variants.map((_, index) => withOnlyVariant(scenario, index))
  const at = (of: Scenario, end: 'from' | 'to'): Scenario =>
    axes.reduce((after, axis) => axis.input.set(after, [...of.variants.keys()], valueAt(axis, axis[end])), of)
  const keys = alone.map((each) => {
    const { variants, ...rest } = at(each, 'from')
    const config = Object.values(variants[0].config).map((values) => Object.entries(values).sort())
    return JSON.stringify([rest, { ...variants[0], name: '', config }, axes.map((axis) => hasInput(axis, each))])
  })
  const kept = [...keys.keys()].filter((index) => keys.indexOf(keys[index]) === index)
  const distinct = { ...scenario, variants: kept.map((index) => scenario.variants[index]) }
  const [low, high] = (['from', 'to'] as const).map((end) =>
    variantNamesOf(renameOutdatedVariants(distinct, at(distinct, end))),
  )
  const names = kept.map((index, n) => {
    const parts = low[n].split(', ').filter((part) => high[n].split(', ').includes(part))
    return parts.join(', ') || releaseName(scenario.variants[index].kafka)
  })
  return kept.map((index, n) => {
    const isAmbiguous = names.indexOf(names[n]) !== names.lastIndexOf(names[n])
    const twins = [...keys.keys()].filter((other) => keys[other] === keys[index])
    return { name: isAmbiguous ? `${names[n]} (${index + 1})` : names[n], index, twins, scenario: alone[index] }
  })
}

/** Whether 2 questions have the same points, because their scenarios differ at most in the value of the first input. */
export function differsOnlyInOwnValue(a: SweepQuestion, b: SweepQuestion): boolean {
  const essenceOf = ({ scenario, axes: [axis] }: SweepQuestion): unknown => {
    const { title, preset, until, variants, ...rest } = axis.input.set(
      scenario,
      [...scenario.variants.keys()],
      valueAt(axis, axis.from),
    )
    return [rest, variants.map(({ name, ...variant }) => variant)]
  }
  return (
    a.axes.length > 0 &&
    a.scenario.lab === b.scenario.lab &&
    isEqual(a.scenario.vary, b.scenario.vary) &&
    isEqual(essenceOf(a), essenceOf({ ...b, axes: a.axes }))
  )
}
