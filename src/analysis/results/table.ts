// The answer as a table: a row for each variant, a column for each measure that matters, and what decides.

import { failureWords, type Measure } from '../../base/core/measure.ts'
import { formatMillis, formatResultDuration } from '../../base/core/text/duration.ts'
import { formatNumber } from '../../base/core/text/number.ts'
import type { RichText } from '../../base/core/text/richText.ts'
import { labOf } from '../../base/scenario/labs.ts'
import type { Spread } from './analysis.ts'
import { toneOf } from './headline/resultTone.ts'
import { topicsOf } from './headline/topics.ts'
import { variantNamesOf } from './headline/variantNames.ts'
import {
  amountOf,
  comparedOf,
  formatCounted,
  isBad,
  isChosenMeasure,
  isInMillis,
  isProblem,
  measureOf,
  measuresBySeverity,
  type Results,
  rankOf,
} from './measures.ts'
import { rejectedClientOf } from './notes/rejectedClient.ts'
import { formatRunLength, growsWithRun } from './notes/runLength.ts'
import { isOpenCount, isTested } from './notes/untested.ts'
import type { ResultTone } from './result.ts'
import { isStopped, type Run } from './run.ts'
import { type ProblemCause, problemCausesOf } from './text/decidedBy.ts'
import { formatStop } from './text/instants.ts'

export type Cell = {
  readonly id: string
  readonly value: string
  /** Empty unless chance matters. */
  readonly range: string
  readonly tone: ResultTone
}

export type TableRow = {
  readonly name: string
  readonly cells: readonly Cell[]
  /** Empty without an analysis. */
  readonly decidedBy: readonly Pick<ProblemCause, 'problem' | 'cause'>[]
  /** Short phrases about the difference to the other compared variant. */
  readonly notes: readonly RichText[]
}

export type Table = {
  readonly columns: readonly (Measure & { readonly id: string })[]
  readonly rows: readonly TableRow[]
}

/** The lab's own columns, and then the headline's measure, those with a problem, and the `added` ones. */
export function columnIdsOf(results: Results, added: readonly string[] = []): string[] {
  const { measures } = labOf(results.scenario)
  const wanted = [
    measureOf(results),
    topicsOf(
      results,
      comparedOf(results).filter((each) => each !== undefined),
    )?.contrasted,
    ...added,
  ]
  const isShown = (id: string): boolean =>
    results.readings.some(
      ({ [id]: reading, [measures[id].yieldsTo ?? '']: other }) =>
        reading && ((measures[id].place && !other && !reading.isPartial) || wanted.includes(id) || isBad(reading)),
    )
  const placeOf = (id: string): number => measures[id].place ?? Number.MAX_SAFE_INTEGER
  return Object.keys(measures)
    .filter(isShown)
    .sort((a, b) => placeOf(a) - placeOf(b))
}

/** The measures of a variant that get a cause: its main result, and then its problems. */
export function explainedIn(results: Results, variant: number): string[] {
  const { measures } = labOf(results.scenario)
  const readings = results.readings[variant]
  const problems = columnIdsOf(results).filter((id) => isProblem(measures[id], readings[id]))
  const main = measureOf(results)
  const [worst = main] = measuresBySeverity(results, [variant])
  const isChosen = isChosenMeasure(results, main) && rankOf(readings[main]) > 0
  const isMain = readings[main] && (isChosen || isBad(readings[main]) || !isBad(readings[worst]))
  return [...new Set([isMain ? main : worst, ...problems])]
}

export function tableOf(run: Run, added?: readonly string[]): Table {
  const { measures } = labOf(run.scenario)
  const ids = columnIdsOf(run, added)
  return {
    columns: ids.map((id) => ({ ...measures[id], id })),
    rows: variantNamesOf(run.scenario).map((name, variant) => ({
      name,
      cells: ids.map((id) => cellOf(run, variant, id)),
      ...causesAndNotesOf(run, variant),
    })),
  }
}

export function cellOf(run: Run, variant: number, id: string): Cell {
  const reading = run.readings[variant][id]
  if (!reading || isStopped(run, variant)) return { id, value: '–', range: '', tone: 'plain' }
  const { unit, isFlag, isClause } = labOf(run.scenario).measures[id]
  const { value, fails, isEndless } = reading
  // The usual time between 2 records is no stop.
  if (isClause && reading.severity === 'none') return { id, value: 'no', range: '', tone: 'plain' }
  const isOpen = isOpenCount(run, variant, id)
  if (isOpen && value === 0) return { id, value: 'open', range: '', tone: 'plain' }
  const scope = growsWithRun(run, variant, id)
    ? ` in ${formatRunLength(run.until)}`
    : isEndless || isOpen
      ? ' so far'
      : ''
  const count = isFlag ? (value > 0 ? 'yes' : 'no') : formatCounted(reading) + scope
  const time = isEndless
    ? 'never ends'
    : value === 0 && !fails
      ? '0'
      : `${fails ? `${failureWords(reading)} after ` : ''}${amountOf(run, id, variant)}`
  const spread = run.analysis?.answers[variant].spreads[id]
  const range = spread?.isWide && !reading.atLeast ? formatRange({ unit, isExact: isInMillis(run, id) }, spread) : ''
  const tone = toneOf(run, id, variant)
  const isTrusted = isTested(run, variant) && !rejectedClientOf(run.scenario, variant)
  return { id, value: unit === 'ms' ? time : count, range, tone: tone === 'good' && !isTrusted ? 'plain' : tone }
}

/** `7.5 to 9.8 s`, `6 ms to over 150 s`, or a single value. */
export function formatRange(
  { unit, isExact }: Pick<Measure, 'unit'> & { readonly isExact?: boolean },
  { min, max, isOpen }: Spread & { readonly isOpen: boolean },
): string {
  const [least, most] = [min, max].map((n) =>
    unit === 'ms' && n > 0 ? (isExact && min < 10_000 ? formatMillis(n) : formatResultDuration(n)) : formatNumber(n),
  )
  return least === most ? most : `${least} to ${isOpen ? 'over ' : ''}${most}`.replace(/( m?s)(?= to [\d.,]+\1$)/, '')
}

/** Without a problem, what decides is the first note, such as the fix that prevents it. */
function causesAndNotesOf(run: Run, variant: number): Pick<TableRow, 'decidedBy' | 'notes'> {
  const only = (cause: RichText): TableRow['decidedBy'] => [{ problem: '', cause }]
  if (isStopped(run, variant))
    return { decidedBy: only([`the run stops at ${formatStop(run.traces[variant])}`]), notes: [] }
  const { notes = [] } = run.analysis?.answers[variant] ?? {}
  const causes = problemCausesOf(run, variant)
  return causes.length === 0 && notes.length > 0
    ? { decidedBy: only(notes[0]), notes: notes.slice(1) }
    : { decidedBy: causes, notes }
}
