// A sweep without a requirement: the headline's measure for each value of 1 input.
//
// A point is 1 run: the one that the page shows for that value, with the same seed, timing and length, so
// its figure is that of the headline. For example, the point at a request timeout of 8 s says "writes stop for 17 s", and
// so does the page once the user sets 8 s. Other timings are not tested. That takes a requirement (sweep.ts).

import { isEqual } from '../../base/core/isEqual.ts'
import type { Measure } from '../../base/core/measure.ts'
import { isSettled } from '../../base/runs/outcome.ts'
import { configRejectionsOf } from '../../base/scenario/configRejections.ts'
import { setUntil } from '../../base/scenario/edit/edit.ts'
import { renameOutdatedVariants } from '../../base/scenario/edit/variantNames.ts'
import { withSourcePreset } from '../../base/scenario/findPreset.ts'
import { parseInput } from '../../base/scenario/inputs/input.ts'
import { setInput } from '../../base/scenario/inputs/inputs.ts'
import { readableValue } from '../../base/scenario/inputs/readableValue.ts'
import { labOf } from '../../base/scenario/labs.ts'
import type { Parsed } from '../../base/scenario/parse/bounds.ts'
import { parse } from '../../base/scenario/parse/parse.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { clauseOf } from '../results/headline/clauses.ts'
import { headlineText } from '../results/headline/headline.ts'
import { topicsOf } from '../results/headline/topics.ts'
import { withWorstVariant } from '../results/headline/worstVariant.ts'
import { chooseMainMeasure } from '../results/mainMeasure.ts'
import { formatMeasureFigure, isBad } from '../results/measures.ts'
import { describeRejectedClient, rejectedClientOf } from '../results/notes/rejectedClient.ts'
import { isTested, untestedIn } from '../results/notes/untested.ts'
import type { Compared } from '../results/result.ts'
import { isStopped, type Run } from '../results/run.ts'
import { cellOf } from '../results/table.ts'
import { ownPositionOf, type SweepAxis, valueAt } from './axis.ts'
import type { Span } from './findRanges.ts'
import { gridOf } from './grid.ts'
import { type SweptVariant, sweptVariantsOf } from './question.ts'

export type CurveQuestion = {
  readonly scenario: Scenario
  readonly axis: SweepAxis
  readonly measure: Measure & { readonly id: string }
  /** One for each line. */
  readonly variants: readonly SweptVariant[]
}

/** The result of a variant at one value. */
export type CurveResult = {
  /** Undefined if the run has no result. `clause` then says why. */
  readonly value: number | undefined
  /** With a requirement, `value` is that of the worst run, and `best` that of the best. */
  readonly best?: number
  /** The worst run. By default, a point has only the run of `scenarioOfPoint`. */
  run?(): Scenario
  /** The run ended first, so the value is a lower bound. */
  readonly isOpen?: boolean
  /** Only another variant was run with this value. */
  readonly isSkipped?: true
  /** As in the answer's table: `17 s`, `fails after 60 s`. */
  readonly figure: string
  /** As in the headline: `writes stop for 17 s`. */
  readonly clause: string
  /** What fails or is lost, in general and in this run: `records fail`, `3 records failed`. */
  readonly harms: readonly { readonly kind: string; readonly figure: string }[]
}

export type CurvePoint = {
  readonly at: number
  /** Why the value cannot be run. The point then has no results. */
  readonly rejection?: string
  /** In the order of the question's variants. */
  readonly results: readonly CurveResult[]
  /** The length of its scenario. The page makes a run longer if that shows the outcome of an edit. */
  readonly until?: Scenario['until']
  /** A longer run would not change its results. */
  readonly isFinal: boolean
}

export type Curve = {
  readonly question: CurveQuestion
  /** In ascending order. */
  readonly points: readonly CurvePoint[]
  readonly isComplete: boolean
  /** With a requirement: its limit, and the values with which all requirements hold. */
  readonly limit?: number | undefined
  readonly safe?: readonly Span[]
  readonly suggested?: number | undefined
}

/** The id of the measure that the headline about these variants states. */
export function headlineMeasureOf(run: Run, compared: Compared): string {
  const variants = withWorstVariant(run, compared).filter((variant) => variant !== undefined)
  return topicsOf(run, variants)?.main ?? chooseMainMeasure(run)
}

export const curveQuestionOf = (scenario: Scenario, axis: SweepAxis, id: string): CurveQuestion => ({
  scenario,
  axis,
  measure: { ...labOf(scenario).measures[id], id },
  variants: sweptVariantsOf(scenario, [axis]),
})

/** The positions of the variants' own values. They can be outside the range. */
export const ownPositionsOf = ({ scenario, axis }: CurveQuestion): number[] => [
  ...new Set(
    scenario.variants.flatMap((_, variant) => ownPositionOf(axis, scenario, variant) ?? []).filter(Number.isInteger),
  ),
]

/** The most values of a curve. Its step is rounded up, which leaves at least 25. Those are about 40 pixels apart on a laptop. */
const MOST_VALUES = 61

/** The own values come first, then the ends, and then ever smaller steps. So a few runs already show the shape. */
export function positionsOf(question: CurveQuestion): number[] {
  const { axis } = question
  const grid = gridOf(axis, MOST_VALUES)
  const own = ownPositionsOf(question).filter((at) => at >= axis.from && at <= axis.to)
  const ordered = new Set([...own, axis.from, axis.to])
  for (const step of [32, 16, 8, 4, 2, 1]) for (let n = 0; n < grid.length; n += step) ordered.add(grid[n])
  return [...ordered]
}

const variantsWithInput = (scenario: Scenario, { input }: SweepAxis): number[] =>
  [...scenario.variants.keys()].filter((variant) => input.isShared || input.get(scenario, variant) !== undefined)

const withoutTwins = ({ scenario, variants }: CurveQuestion): Scenario => ({
  ...scenario,
  variants: variants.map(({ index }) => scenario.variants[index]),
})

/** The scenario after the edit that sets a value. It has a variant for each line. */
function scenarioAt(question: CurveQuestion, at: number): Parsed<Scenario> {
  const { axis } = question
  const before = withoutTwins(question)
  const variants = variantsWithInput(before, axis)
  let value = valueAt(axis, at)
  for (const variant of variants) {
    const parsed = parseInput(axis.input, before, variant, String(valueAt(axis, at)), axis.input.id)
    if ('problem' in parsed) return parsed
    value = parsed.value ?? value
  }
  const after = setInput(before, axis.input, variants, value)
  const parsed = parse(after)
  const [problem] = 'problems' in parsed ? parsed.problems : configRejectionsOf(after)
  return problem ? { problem } : { value: withSourcePreset(question.scenario, renameOutdatedVariants(before, after)) }
}

/** The scenario that shows the run of a point. Undefined if its value is rejected. */
export function scenarioOfPoint(question: CurveQuestion, { at, until }: CurvePoint): Scenario | undefined {
  const placed = scenarioAt(question, at)
  return 'problem' in placed || until === undefined ? undefined : setUntil(placed.value, until)
}

/** `runOf` runs a scenario as the page does. */
export async function pointAt(
  question: CurveQuestion,
  at: number,
  runOf: (scenario: Scenario) => Promise<Run>,
): Promise<CurvePoint> {
  const placed = scenarioAt(question, at)
  if ('problem' in placed) return { at, rejection: placed.problem.what, results: [], isFinal: true }
  const run = await runOf(placed.value)
  const results = question.variants.map((_, variant) => resultOf(run, variant, question.measure.id))
  return { at, results, until: run.scenario.until, isFinal: isFinal(run, question.measure.id) }
}

function isFinal(run: Run, id: string): boolean {
  const { scenario, longer } = run
  if (isSettled(run) || !longer) return isSettled(run)
  const ids = Object.entries(labOf(scenario).measures).flatMap(([each, { isLoss, harm }]) =>
    each === id || isLoss || harm ? each : [],
  )
  const [now, later] = [run, longer].map(({ readings }) =>
    readings.map((of) => ids.map((each) => [of[each]?.value, of[each]?.fails, of[each]?.atLeast])),
  )
  return isSettled(longer) && isEqual(now, later)
}

/** A lab that counts steps has no waits. There, a safe setting costs rejected writes, which the answer's table counts. */
function isDrawbackInSteps(scenario: Scenario, { place, better, isFlag }: Measure): boolean {
  return labOf(scenario).steps !== undefined && place !== undefined && better === 'less' && !isFlag
}

function resultOf(run: Run, variant: number, id: string): CurveResult {
  const { scenario, readings } = run
  const none = (figure: string, clause: string): CurveResult => ({ value: undefined, figure, clause, harms: [] })
  const rejected = rejectedClientOf(scenario, variant)
  const reading = readings[variant][id]
  const { premise } = untestedIn(run, variant)
  if (rejected) return none('rejected', `the client does not start. ${describeRejectedClient(rejected)}`)
  if (isStopped(run, variant)) return none('no result', 'the run stops before there is a result')
  if (premise) return none('not tested', `this is not tested, because ${premise.clause}`)
  if (!reading) return none('does not apply', 'the measure does not apply')
  if (!isTested(run, variant) && !Object.values(readings[variant]).some(isBad))
    return none('not tested', 'a fault has no effect or the run ends too early, so this is not tested')
  const measures = Object.entries(labOf(scenario).measures)
  const hasLoss = measures.some(([each, { isLoss }]) => isLoss && readings[variant][each]?.value)
  const harms = measures.flatMap(([each, measure]) => {
    const { isLoss, harm, label, column } = measure
    const { value = 0, fails = false } = readings[variant][each] ?? {}
    // An error of the drawn measure is left out if a count of lost or failed records already tells it.
    const hasOwnError = fails && (harm !== undefined || (each === id && !hasLoss))
    const isCounted = isLoss || (each !== id && isDrawbackInSteps(scenario, measure))
    const isHarm = isCounted ? value > 0 : hasOwnError
    const kind = harm ?? (isCounted ? label : `${column} ends in an error`)
    return isHarm ? { kind, figure: each === id ? '' : formatMeasureFigure(run, each, variant) } : []
  })
  return {
    value: reading.value,
    isOpen: reading.atLeast === true,
    figure: cellOf(run, variant, id).value,
    clause: headlineText({ sentence: clauseOf(run, id, variant) }),
    harms,
  }
}

/**
 * The points of a curve that also answer another question, or undefined if that is about something else. All points stay
 * after an edit of the input itself. If that edit changes the length of the run, the points that are not final are dropped.
 */
export function pointsFor(
  { question, points }: Curve,
  other: CurveQuestion,
  hasOwnLength: boolean,
): readonly CurvePoint[] | undefined {
  const essenceOf = (of: CurveQuestion): unknown => {
    const { input, from, to, list } = of.axis
    const before = withoutTwins(of)
    const ends = [from, to].map((at) => {
      const placed = setInput(before, input, variantsWithInput(before, of.axis), valueAt(of.axis, at))
      const { title, preset, vary, steps, measure, until, variants, ...rest } = placed
      return [rest, hasOwnLength && until, variants.map(({ name, ...variant }) => variant)]
    })
    return [of.measure.id, input.id, from, to, list, ends]
  }
  if (!isEqual(essenceOf(question), essenceOf(other))) return undefined
  return question.scenario.until === other.scenario.until ? points : points.filter((point) => point.isFinal)
}

/** A value as its slider or its list shows it. */
export function formatCurveValue({ scenario, axis }: CurveQuestion, at: number): string {
  const value = valueAt(axis, at)
  const choices = scenario.variants.flatMap((_, variant) => axis.input.choices?.(scenario, variant) ?? [])
  return choices.find(([id]) => id === value)?.[1] ?? readableValue(axis.input, value)
}

/** `With 8 s, writes stop for 17 s (3 records failed)`. */
export function describePoint(question: CurveQuestion, { at, rejection, results }: CurvePoint, line: number): string {
  const value = formatCurveValue(question, at)
  if (rejection !== undefined) return `${value} is rejected. ${rejection}`
  return `With ${value}, ${withHarms(results[line].clause, results[line])}`
}

/** Adds what else fails or is lost to the text of a result. */
export function withHarms(text: string, { harms }: CurveResult): string {
  const figures = harms.map(({ figure }) => figure).filter(Boolean)
  return figures.length > 0 ? `${text} (${figures.join(', ')})` : text
}

export const CURVE_CAVEAT =
  'Each point is a single run. The result can differ with other random timing, or if a fault starts at another moment.'

/** `Writes stop, by Request timeout`. */
export const curveTitleOf = ({ measure, axis }: CurveQuestion): string => `${measure.column}, by ${axis.input.label}`

/** The result of a point in each line, as the cells of a table. */
export const cellsOf = ({ variants }: CurveQuestion, { results }: CurvePoint): string[] =>
  variants.map((_, n) => (results[n] ? withHarms(results[n].figure, results[n]) : 'rejected'))
