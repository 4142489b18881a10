// Tests a grid over 2 axes, first coarsely and then cell by cell.

import type { Experiment } from '../../base/runs/trial.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { runJobs } from '../trials/check.ts'
import { gridOf } from './grid.ts'
import { checksOf, holdsAt, type Points, type SweepPoint, witnessesOf } from './points.ts'

const MOST_COLUMNS = 31
const MOST_ROWS = 21
/** A cell is tested with this many cases, within these events. */
const SAMPLE = [10, 8000] as const
/** A cell that holds next to one that does not also gets this many start times. */
const BORDER_STARTS = 20
/** A finer grid is tested only if all its cells are expected to fit into these events. */
const MAP_EVENTS = 8_000_000

export class MapSearch {
  readonly columns: readonly number[]
  readonly rows: readonly number[]
  /** By row and column. Undefined until a cell has been run. */
  readonly cells: (SweepPoint | undefined)[][]

  constructor(
    private readonly points: Points,
    private readonly variant: Scenario,
  ) {
    const [x, y] = points.question.axes
    this.columns = gridOf(x, MOST_COLUMNS)
    this.rows = gridOf(y, MOST_ROWS)
    this.cells = this.rows.map(() => this.columns.map(() => undefined))
  }

  /** Runs the scenario as it is in a few cells. */
  *sketch(): Experiment<void> {
    yield* this.add(4)
  }

  *refine(onStep: () => void): Experiment<void> {
    for (const stride of [4, 2, 1]) {
      const checks = checksOf(this.tested)
      const perCell = checks.reduce((sum, { events }) => sum + events, 0) / this.tested.length
      if (stride < 4 && perCell * this.indexesOf(stride).length > MAP_EVENTS) break
      yield* this.add(stride)
      yield* runJobs(checksOf(this.tested).flatMap((check) => check.sample(...SAMPLE)))
      onStep()
    }
    yield* this.testBorder()
  }

  private get tested(): SweepPoint[] {
    return this.cells.flat().filter((cell) => cell !== undefined)
  }

  /** Every n-th row and column, and the last one. A list or a short axis is always complete. */
  private indexesOf(stride: number): (readonly [row: number, column: number])[] {
    const [columns, rows] = [this.columns, this.rows].map(({ length }, axis) => {
      const isComplete = length <= 8 || this.points.question.axes[axis].list
      return [...Array(length).keys()].filter((n) => isComplete || n % stride === 0 || n === length - 1)
    })
    return rows.flatMap((row) => columns.map((column) => [row, column] as const))
  }

  private *add(stride: number): Experiment<void> {
    const missing = this.indexesOf(stride).filter(([row, column]) => !this.cells[row][column])
    // In parts, because checking the values of all cells at once would take the page more than a frame.
    while (missing.length > 0) {
      const part = missing.splice(0, 24)
      const added = part.map(([row, column]) => this.points.at(this.variant, [this.columns[column], this.rows[row]]))
      yield* runJobs(checksOf(added).flatMap((check) => check.first()))
      part.forEach(([row, column], n) => {
        this.cells[row][column] = added[n]
      })
    }
  }

  /** A sample can miss the few start times that fail near a boundary. */
  private *testBorder(): Experiment<void> {
    const { cells } = this
    const jobs = cells.flatMap((line, row) =>
      line.flatMap((cell, column) => {
        const neighbors = [line[column - 1], line[column + 1], cells[row - 1]?.[column], cells[row + 1]?.[column]]
        return (cell?.checks ?? []).flatMap((checks, requirement) => {
          const cases = neighbors.flatMap((near) => (near ? witnessesOf(near, requirement) : []))
          if (!cell || cases.length === 0 || !holdsAt(cell, requirement)) return []
          return checks.flatMap((check) => [
            ...check.repeat(cases),
            ...check.starts(Math.ceil(check.cases.period / BORDER_STARTS)),
          ])
        })
      }),
    )
    yield* runJobs(jobs)
  }
}
