// Answers a question by running it. The same question has the same answer on every machine.

import { groupBy } from '../../base/core/groupBy.ts'
import type { Readings } from '../../base/core/measure.ts'
import type { Experiment } from '../../base/runs/trial.ts'
import { MARGIN, ROUND_TIMES } from '../results/remedy.ts'
import type { CaseCheck } from '../trials/check.ts'
import { ceilToStep } from '../trials/round.ts'
import { hasInput } from './axis.ts'
import { sweepCaveatsOf } from './caveats.ts'
import { type Span, SweepLine } from './findRanges.ts'
import { gridOf } from './grid.ts'
import { MapSearch } from './mapSearch.ts'
import { checksOf, type PointFinding, Points, pointVerdictOf } from './points.ts'
import { questionOfVariant, type SweepQuestion, type SweptVariant, sweptVariantsOf } from './question.ts'
import { findSides, type SidesFindings } from './sides/findings.ts'
import { raiseEarlierLimit } from './sides/raiseEarlierLimit.ts'
import { DELAY, FAILURE } from './sides/sides.ts'
import { suggestValue } from './sides/suggestion.ts'
import type { Sides } from './sides/tradeOff.ts'

/** A value of the first axis, with the variant's own value of the second. */
export type TestedValue = PointFinding & {
  readonly at: number
  /** The readings of the scenario as it is, for each set of faults. */
  readonly readings: readonly Readings[]
}

export type SweptMap = {
  readonly columns: readonly number[]
  readonly rows: readonly number[]
  /** By row and column. Undefined for a cell that was not run. */
  readonly cells: readonly (readonly (PointFinding | undefined)[])[]
}

export type VariantSweep = SweptVariant & {
  /** Whether it has the input of the first axis. */
  readonly hasInput: boolean
  /** The variant with its own values. Undefined until it has been run. */
  readonly own: PointFinding | undefined
  readonly ownPosition: number | undefined
  /** In ascending order. */
  readonly values: readonly TestedValue[]
  /** The ranges in which all requirements hold, and those of each requirement. */
  readonly safe: readonly Span[]
  readonly spans: readonly (readonly Span[])[]
  /** False if a boundary is known only roughly. */
  readonly isExact: boolean
  readonly map: SweptMap | undefined
  /** What the result does not show. Empty until the sweep is complete. */
  readonly caveats: readonly string[]
  /** Undefined until a sweep of both sides is complete, and in a variant that lacks the timeout. */
  readonly sidesFindings: SidesFindings | undefined
}

export type Sweep = {
  readonly question: SweepQuestion
  readonly variants: readonly VariantSweep[]
  /** A round value that has a margin in all variants, and has passed the full test. */
  readonly suggested: number | undefined
  /** All that was run. */
  readonly checks: readonly CaseCheck[]
  /** False while runs are missing. */
  readonly isComplete: boolean
}

/** `onProgress` gets the result so far, a few times in all. */
export function* sweepOf(question: SweepQuestion, onProgress?: (sweep: Sweep) => void): Experiment<Sweep> {
  const { scenario, axes } = question
  const variants: SweptVariant[] = []
  for (const variant of sweptVariantsOf(scenario, axes)) variants.push(yield* raiseEarlierLimit(question, variant))
  // Variants with the same question share their points, and so their runs.
  const sharedPoints = new Points(question)
  const pointsByVariant = variants.map((variant) => {
    const asked = questionOfVariant(question, variant)
    return asked === question ? sharedPoints : new Points(asked)
  })
  const grids = axes.length > 1 ? variants.map((variant) => new MapSearch(sharedPoints, variant.scenario)) : []
  const lines: SweepLine[] = []
  const caveats: string[][] = []
  const sidesFindings: (SidesFindings | undefined)[] = []
  let suggested: number | undefined

  function resultOf(isComplete: boolean): Sweep {
    const swept = variants.map((variant, n): VariantSweep => {
      const [line, grid, points] = [lines.at(n), grids.at(n), pointsByVariant[n]]
      const values = (line?.entries ?? []).map(([at, point]) => ({
        ...points.findingOf(point),
        at,
        readings: checksOf([point]).flatMap(({ own }) => (own ? [own] : [])),
      }))
      return {
        ...variant,
        hasInput: axes.length > 0 && hasInput(axes[0], variant.scenario),
        own: line && points.findingOf(line.own),
        ownPosition: line?.ownPosition,
        values,
        safe: line?.spansOf() ?? [],
        spans: points.question.requirements.map((_, each) => line?.spansOf([each]) ?? []),
        caveats: caveats[n] ?? [],
        sidesFindings: sidesFindings[n],
        isExact: line?.isExact ?? true,
        map: grid && {
          columns: grid.columns,
          rows: grid.rows,
          cells: grid.cells.map((row) => row.map((cell) => cell && points.findingOf(cell))),
        },
      }
    })
    const checks = [...new Set(pointsByVariant)].flatMap((points) => points.checks)
    return { question, variants: swept, suggested, checks, isComplete }
  }

  const report = (): void => onProgress?.(resultOf(false))
  for (const grid of grids) yield* grid.sketch()
  if (grids.length > 0) report()
  for (const grid of grids) yield* grid.refine(report)
  const unsketched = variants.map((variant, n) => new SweepLine(pointsByVariant[n], variant.scenario, axes[0]))
  for (const line of unsketched) yield* line.sketch()
  lines.push(...unsketched)
  report()
  for (const line of lines) {
    yield* line.survey()
    report()
  }
  for (const line of lines) yield* line.search(report)

  /** The suggestions can still change the ranges. After them, the ranges are final, and the slow findings follow. */
  function* completeSides(sides: Sides): Experiment<void> {
    const having = lines.filter((line) => hasInput(axes[0], line.variant))
    const commonRanges = (): Span[] => safeRangesOf(resultOf(false))
    const common = yield* suggestValue(question, having, commonRanges, report)
    const byLine = new Map<SweepLine, number | undefined>()
    for (const line of having)
      byLine.set(line, having.length > 1 ? yield* suggestValue(question, [line], () => line.spansOf(), report) : common)
    const isStillSafe = common !== undefined && commonRanges().some(({ from, to }) => from <= common && common <= to)
    suggested = isStillSafe ? common : undefined
    report()
    for (const [n, line] of lines.entries()) {
      if (!byLine.has(line)) continue
      const compromiseMs = yield* measureStatedWaits(line, () => resultOf(false).variants[n], question)
      sidesFindings[n] = yield* findSides(question, sides, line, byLine.get(line), compromiseMs)
    }
  }

  function* confirmRoundValue(): Experiment<void> {
    suggested = roundValueOf(resultOf(false))
    for (const line of lines) {
      if (suggested === undefined || !hasInput(axes[0], line.variant) || (yield* line.confirm(suggested))) continue
      suggested = undefined
      yield* line.search(report)
    }
  }

  yield* question.sides ? completeSides(question.sides) : confirmRoundValue()
  for (const [n, line] of lines.entries()) caveats.push(yield* sweepCaveatsOf(pointsByVariant[n].question, line))
  return resultOf(true)
}

/**
 * The answer about both sides states 2 longest waits, which so need the full test: with the own value, and with the best
 * compromise. Returns that compromise in ms, if there is one.
 */
function* measureStatedWaits(
  line: SweepLine,
  resultSoFar: () => VariantSweep,
  question: SweepQuestion,
): Experiment<number | undefined> {
  yield* line.measureFully(undefined, FAILURE)
  const tested = new Set<number>()
  // A full test can show that another value is better.
  for (;;) {
    const best = bestCompromiseOf({ question, variants: [resultSoFar()] })
    if (!best || tested.has(best.at)) return best?.at
    tested.add(best.at)
    for (const side of [DELAY, FAILURE]) yield* line.measureFully(best.at, side)
  }
}

/** The ranges in which the requirements hold in all variants that have the first input. */
export function safeRangesOf({ variants }: Sweep): Span[] {
  const [first = [], ...others] = variants.filter((each) => each.hasInput).map(({ safe }) => safe)
  return others.reduce<Span[]>(overlapOf, [...first])
}

type Ranges = Pick<Sweep, 'question' | 'variants'>

/** The ranges in which one requirement holds in those variants. */
export const rangesOfRequirement = ({ variants, question }: Ranges, index: number): Span[] =>
  variants.reduce<Span[]>(
    (all, { hasInput, spans }) => (hasInput ? overlapOf(all, spans[index]) : all),
    [question.axes[0]],
  )

/** If no value meets both sides of a timeout: the one that outlasts the delay with the shortest wait in the failure, in ms. */
export function bestCompromiseOf(sweep: Ranges): { readonly at: number; readonly wait: number } | undefined {
  const outlasting = sweep.question.sides ? rangesOfRequirement(sweep, DELAY) : []
  if (outlasting.length === 0 || overlapOf(outlasting, rangesOfRequirement(sweep, FAILURE)).length > 0) return undefined
  const having = sweep.variants.filter((each) => each.hasInput)
  const values = having
    .flatMap((each) => each.values)
    .filter(({ at }) => outlasting.some(({ from, to }) => from <= at && at <= to))
  const waitAt = ({ tallies }: TestedValue): number => {
    const { value = Infinity, atLeast, fails } = tallies[FAILURE]?.worst.reading ?? {}
    const lacksRecovery = fails && sweep.question.requirements[FAILURE].mustSucceed
    return atLeast || lacksRecovery ? Infinity : value
  }
  return [...groupBy(values, ({ at }) => at)]
    .map(([at, same]) => ({ at, wait: Math.max(...same.map(waitAt)) }))
    .filter(({ wait }) => wait < Infinity)
    .sort((a, b) => ceilToStep(a.wait) - ceilToStep(b.wait) || a.at - b.at)
    .at(0)
}

/** For a setting: the round value nearest to the user's own that keeps a margin to all values that fail. */
function roundValueOf(sweep: Sweep): number | undefined {
  const [axis] = sweep.question.axes
  if (!axis?.input.keyIn || axis.list) return undefined
  const own = sweep.variants.find((each) => each.hasInput)?.ownPosition ?? axis.from
  const fits = (at: number, margin: number): boolean =>
    safeRangesOf(sweep).some(
      ({ from, to }) =>
        to - from < axis.to - axis.from &&
        at >= from * (from > axis.from ? margin : 1) &&
        at * (to < axis.to ? margin : 1) <= to,
    )
  const round = [
    ...new Set([...ROUND_TIMES, ...safeRangesOf(sweep).flatMap((span) => gridOf(span, 6).slice(1, -1))]),
  ].sort((a, b) => Math.abs(a - own) - Math.abs(b - own))
  // A narrow range allows only a small margin.
  return round.find((at) => fits(at, MARGIN)) ?? round.find((at) => fits(at, 1.05))
}

/** The values next to a safe range that fail in at most a tenth of their runs, with the totals of those runs. */
export function rareFailuresOf({ values, safe }: VariantSweep): (Span & { runs: number; failed: number })[] {
  const sides = safe.flatMap(({ from, to }) => [
    values.filter(({ at }) => at < from).reverse(),
    values.filter(({ at }) => at > to),
  ])
  return sides.flatMap((side) => {
    const end = side.findIndex(
      ({ rejection, tallies }) =>
        rejection || tallies.some(({ failed, untested, runs }) => untested > 0 || failed > runs / 10),
    )
    const rare = side.slice(0, end < 0 ? undefined : end).sort((a, b) => a.at - b.at)
    const total = (count: 'runs' | 'failed'): number =>
      rare.reduce((sum, { tallies }) => sum + Math.max(...tallies.map((each) => each[count])), 0)
    return rare.length > 1
      ? { from: rare[0].at, to: rare[rare.length - 1].at, runs: total('runs'), failed: total('failed') }
      : []
  })
}

export const overlapOf = (a: readonly Span[], b: readonly Span[]): Span[] =>
  a
    .flatMap((x) => b.map((y) => ({ from: Math.max(x.from, y.from), to: Math.min(x.to, y.to) })))
    .filter(({ from, to }) => from <= to)

/** Whether values were run, and none of them has a result. */
export function isNothingTested({ variants }: Sweep): boolean {
  const run = variants.flatMap(({ values, map }) => [...values, ...(map?.cells.flat() ?? [])])
  const verdicts = run.flatMap((finding) => (finding && finding.rejection === undefined ? pointVerdictOf(finding) : []))
  return verdicts.length > 0 && verdicts.every((verdict) => verdict === 'not tested')
}
