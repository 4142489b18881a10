// Writes a cell of the table of results, which sums up the runs of one variant. It has a figure, and a detail below that:
//
//   31 s                 30 to 31 s
//   none                 but 606 in 1 of 50 runs
//   fails after 60 s     but 6 ms to 10 s in 34 of 100 runs
//   1 to 2               in some runs, and none in others
//
// The last one has no median, because the odds of its runs are not known.

import { formatNumber, toSignificant } from '../../../base/core/text/number.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import { formatLowerBound, isInMillis } from '../measures.ts'
import { formatRunLength, growsWithRun } from '../notes/runLength.ts'
import { isOpenCount } from '../notes/untested.ts'
import type { Run } from '../run.ts'
import { formatRange } from '../table.ts'
import type { Ending } from './amount.ts'
import type { Distribution, MeasuredRun } from './distribution.ts'
import { formatShare } from './distribution.ts'
import { ownRunOf } from './tableRuns.ts'

/** `detail` is empty if all runs read the same. */
export type CellText = { readonly figure: string; readonly detail: string }

type RunsWriter = (runs: readonly MeasuredRun[]) => string

export function writeCellText(run: Run, id: string, variant: number, distribution: Distribution): CellText {
  const ownRun = ownRunOf(run)
  const { figure, detail } = summarize(distribution, createRunsWriter(ownRun, id))
  const counted = figure + describeCountedTime(ownRun, id, variant)
  // The range of such a count would only show that the runs differ in length.
  const growsInAllRuns = growsWithRun(ownRun, variant, id) && distribution.runs.every(({ run }) => !run.end?.isSettled)
  return { figure: counted, detail: growsInAllRuns ? 'keeps growing' : detail }
}

function summarize(distribution: Distribution, write: RunsWriter): CellText {
  const { runs, typical, hasOdds } = distribution
  const [best, worst] = [runs[0], runs[runs.length - 1]]
  const endingLike = ({ ending }: MeasuredRun): MeasuredRun[] => runs.filter((each) => each.ending === ending)

  if (!hasOdds) {
    if (best.ending === worst.ending) return { figure: write(runs), detail: '' }
    const otherRuns = runs.filter(({ ending }) => ending !== worst.ending)
    return { figure: write(endingLike(worst)), detail: `in some runs, and ${write(otherRuns)} in others` }
  }

  const figure = write([typical])

  const but = (exceptions: readonly MeasuredRun[]): string =>
    `but ${write(exceptions)} in ${formatShare(exceptions, distribution)}`
  if (typical.ending === 'none') {
    const exceptions = runs.filter(({ ending }) => ending !== 'none')
    return { figure, detail: exceptions.length > 0 ? but(exceptions) : '' }
  }
  if (isUnsuccessful(typical) && best.ending !== typical.ending) {
    return { figure, detail: but(runs.slice(0, runs.indexOf(endingLike(typical)[0]))) }
  }
  if (isUnsuccessful(worst) && worst.ending !== typical.ending) {
    const otherRuns = runs.filter(({ ending }) => ending !== worst.ending)
    const range = write(otherRuns)
    return { figure, detail: range === figure ? but(endingLike(worst)) : `${range}, ${but(endingLike(worst))}` }
  }
  // The amounts of unfinished waits are only the lengths of their runs.
  const range = best.ending === 'open' ? figure : write(runs)
  return { figure, detail: range === figure ? '' : range }
}

/** Returns whether a cell can follow "the result is". `31 s` and `at least 8 s` can, and `never ends` cannot. */
export const isAmountText = (cell: string): boolean => /^(\d|none|at least|roughly)/.test(cell)

/** Such a run must not disappear in a range of times. */
const isUnsuccessful = ({ ending, reading }: MeasuredRun): boolean =>
  ending === 'fails' || (ending === 'open' && reading?.isEndless === true)

/** Returns a function that writes the range of some sorted runs, or their value if they all read the same. */
export function createRunsWriter(ownRun: Run, id: string): RunsWriter {
  const { unit, isFlag } = labOf(ownRun.scenario).measures[id]
  if (isFlag) return (runs) => (runs.some(({ value }) => value > 0) ? 'yes' : 'no')
  if (unit === 'count') return writeCounts
  return (runs) => writeTimes(runs, isInMillis(ownRun, id))
}

function writeCounts(runs: readonly MeasuredRun[]): string {
  const [least, most] = [runs[0], runs[runs.length - 1]]
  if (most.value === 0) return 'none'
  const isRough = most.reading?.isRough === true
  const [from, to] = [least, most].map(({ value }) => formatNumber(isRough ? toSignificant(value, 1) : value))
  const range = from === to ? to : `${from} to ${to}`
  return isRough ? `roughly ${range}` : range
}

/** Returns what follows a count that a longer run would raise. It is empty for a final count. */
function describeCountedTime(ownRun: Run, id: string, variant: number): string {
  if (labOf(ownRun.scenario).measures[id].isFlag) return ''
  if (growsWithRun(ownRun, variant, id)) return ` in ${formatRunLength(ownRun.until)}`
  return isOpenCount(ownRun, variant, id) ? ' so far' : ''
}

function writeTimes(runs: readonly MeasuredRun[], isExact: boolean): string {
  const allEnd = (wanted: Ending): boolean => runs.every(({ ending }) => ending === wanted)
  if (allEnd('none')) return 'none'
  const values = runs.map(({ value }) => value)
  const [min, max] = [Math.min(...values), Math.max(...values)]
  if (allEnd('open')) return runs.every(isUnsuccessful) ? 'never ends' : `at least ${formatLowerBound(min, isExact)}`

  const isOpen = runs.some(({ ending }) => ending === 'open')
  const range = formatRange({ unit: 'ms', isExact }, { min, max, isOpen })
  return allEnd('fails') ? `fails after ${range}` : range
}
