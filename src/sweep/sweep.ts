// Answers a question by running it. The same question has the same answer on every machine.

import type { Readings } from '../core/measure.ts'
import type { Experiment } from '../results/trial.ts'
import type { Setup } from '../trials/check.ts'
import { hasInput } from './axis.ts'
import { caveatsOf } from './caveats.ts'
import type { Span } from './findRanges.ts'
import { Line } from './findRanges.ts'
import { MapSearch } from './mapSearch.ts'
import type { Finding } from './points.ts'
import { Points, setupsOf } from './points.ts'
import type { Question, SweptVariant } from './question.ts'
import { sweptVariantsOf } from './question.ts'

/** A value of the first axis, with the variant's own value of the second. */
export type TestedValue = Finding & {
  readonly at: number
  /** The readings of the scenario as it is, for each set of faults. */
  readonly readings: readonly Readings[]
}

export type SweptMap = {
  readonly columns: readonly number[]
  readonly rows: readonly number[]
  /** By row and column. Undefined for a cell that was not run. */
  readonly cells: readonly (readonly (Finding | undefined)[])[]
}

export type VariantSweep = SweptVariant & {
  /** Whether it has the input of the first axis. */
  readonly hasInput: boolean
  /** The variant with its own values. Undefined until it has been run. */
  readonly own: Finding | undefined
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
}

export type Sweep = {
  readonly question: Question
  readonly variants: readonly VariantSweep[]
  /** All that was run. */
  readonly setups: readonly Setup[]
  /** False while runs are missing. */
  readonly isComplete: boolean
}

/** `onProgress` gets the result so far, a few times in all. */
export function* sweepOf(question: Question, onProgress?: (sweep: Sweep) => void): Experiment<Sweep> {
  const { scenario, axes, requirements } = question
  const points = new Points(question)
  const variants = sweptVariantsOf(scenario, axes)
  const grids = axes.length > 1 ? variants.map((variant) => new MapSearch(points, variant.scenario)) : []
  const lines: Line[] = []
  const caveats: string[][] = []

  function resultOf(isComplete: boolean): Sweep {
    const swept = variants.map((variant, n): VariantSweep => {
      const [line, grid] = [lines.at(n), grids.at(n)]
      const values = (line?.entries ?? []).map(([at, point]) => ({
        ...points.findingOf(point),
        at,
        readings: setupsOf([point]).flatMap(({ own }) => (own ? [own] : [])),
      }))
      return {
        ...variant,
        hasInput: axes.length > 0 && hasInput(axes[0], variant.scenario),
        own: line && points.findingOf(line.own),
        ownPosition: line?.ownPosition,
        values,
        safe: line?.spansOf() ?? [],
        spans: requirements.map((_, each) => line?.spansOf([each]) ?? []),
        caveats: caveats[n] ?? [],
        isExact: line?.isExact ?? true,
        map: grid && {
          columns: grid.columns,
          rows: grid.rows,
          cells: grid.cells.map((row) => row.map((cell) => cell && points.findingOf(cell))),
        },
      }
    })
    return { question, variants: swept, setups: points.setups, isComplete }
  }

  const report = (): void => onProgress?.(resultOf(false))
  for (const grid of grids) yield* grid.sketch()
  if (grids.length > 0) report()
  for (const grid of grids) yield* grid.refine(report)
  for (const variant of variants) {
    const line = new Line(points, variant.scenario, axes[0])
    yield* line.survey()
    lines.push(line)
    report()
  }
  for (const line of lines) yield* line.search(report)
  for (const line of lines) caveats.push(yield* caveatsOf(question, line))
  return resultOf(true)
}

/** The ranges in which the requirements hold in all variants that have the first input. */
export function safeRangesOf({ variants }: Sweep): Span[] {
  const [first = [], ...others] = variants.filter((each) => each.hasInput).map(({ safe }) => safe)
  return others.reduce<Span[]>(overlapOf, [...first])
}

export const overlapOf = (a: readonly Span[], b: readonly Span[]): Span[] =>
  a
    .flatMap((x) => b.map((y) => ({ from: Math.max(x.from, y.from), to: Math.min(x.to, y.to) })))
    .filter(({ from, to }) => from <= to)
