// Builds the table of a run's results. It has a row for each variant, a column for each measure that matters, and what
// decides each variant's result. For example, a row says that in Kafka 4.0, writes stop for 9 s, and that
// broker.session.timeout.ms decides this.
//
// The causes and the ranges of chance come from the analysis, which repeats the run many times. Without it, they are empty.

import { describeFailedWait, type Measure, type Reading } from '../../base/core/measure.ts'
import { formatMillis, formatResultDuration } from '../../base/core/text/duration.ts'
import { formatNumber } from '../../base/core/text/number.ts'
import { asSentence, type RichText } from '../../base/core/text/richText.ts'
import { labOf } from '../../base/scenario/labs.ts'
import type { Spread } from './analysis.ts'
import { chooseResultTone } from './headline/resultTone.ts'
import { variantNamesOf } from './headline/variantNames.ts'
import { chooseMainMeasure, isChosenMeasure } from './mainMeasure.ts'
import {
  columnNameOf,
  formatCounted,
  formatMeasureAmount,
  isBad,
  isInMillis,
  isProblem,
  measuresBySeverity,
  type Results,
} from './measures.ts'
import { rejectedClientOf } from './notes/rejectedClient.ts'
import { formatRunLength, growsWithRun } from './notes/runLength.ts'
import { isOpenCount, isTested } from './notes/untested.ts'
import type { ResultTone } from './result.ts'
import { isStopped, type Run } from './run.ts'
import { type ProblemCause, problemCausesOf, writeCauseSentences } from './text/decidedBy.ts'
import { formatStop } from './text/instants.ts'

export type Cell = {
  /** The id of the measure. */
  readonly id: string
  readonly value: string
  /** The values in other runs, such as `7.5 to 9.8 s`. Empty unless chance matters. */
  readonly range: string
  /** The color of the value. */
  readonly tone: ResultTone
}

export type TableRow = {
  readonly name: string
  readonly cells: readonly Cell[]
  /** Empty without an analysis. */
  readonly decidedBy: readonly ProblemCause[]
  /** The text of the column "Decided by". Without a cause, it has a note, or says why there is no result. */
  readonly causeSentences: readonly RichText[]
  /** Short sentences about the difference to the other compared variant. */
  readonly notes: readonly RichText[]
}

export type Table = {
  readonly columns: readonly (Measure & { readonly id: string })[]
  readonly rows: readonly TableRow[]
}

/** Returns the table of a run. `addedIds` are measures that get a column in addition to the usual ones. */
export function tableOf(run: Run, addedIds?: readonly string[]): Table {
  const { measures } = labOf(run.scenario)
  const measureIds = columnIdsOf(run, addedIds)
  const columns = measureIds.map((id) => ({ ...measures[id], id, column: columnNameOf(run, id) }))
  const rows = variantNamesOf(run.scenario).map((name, variant) => ({
    name,
    cells: measureIds.map((id) => cellOf(run, variant, id)),
    ...findCausesAndNotes(run, variant),
  }))
  return { columns, rows }
}

/** Returns the ids of the columns: the lab's fixed ones, then the headline's measures, the problems, and `addedIds`. */
export function columnIdsOf(results: Results, addedIds: readonly string[] = []): string[] {
  const { measures } = labOf(results.scenario)
  const wantedIds = [chooseMainMeasure(results), ...addedIds]

  function needsColumn(id: string, readings: Results['readings'][number]): boolean {
    const reading = readings[id]
    if (!reading) return false
    if (wantedIds.includes(id) || isBad(reading)) return true
    // A measure with a `place` has a fixed column. It loses that if the run has the measure that it `yieldsTo`, or if its
    // reading covers only the start of a wait (`isPartial`).
    const { place, yieldsTo } = measures[id]
    const isReplaced = yieldsTo !== undefined && readings[yieldsTo] !== undefined
    return Boolean(place) && !isReplaced && !reading.isPartial
  }

  const ids = Object.keys(measures).filter((id) => results.readings.some((readings) => needsColumn(id, readings)))
  const getPlace = (id: string): number => measures[id].place ?? Number.MAX_SAFE_INTEGER
  return ids.sort((a, b) => getPlace(a) - getPlace(b))
}

/** Returns the ids of the measures of a variant that get a cause: its main result, and then its problems. */
export function listExplainedMeasures(results: Results, variant: number): string[] {
  const { measures } = labOf(results.scenario)
  const problemIds = columnIdsOf(results).filter((id) => isProblem(measures[id], results.readings[variant][id]))
  return [...new Set([chooseMainResult(results, variant), ...problemIds])]
}

/** Returns the id of the run's main measure, unless the variant's most serious measure says more about it. */
function chooseMainResult(results: Results, variant: number): string {
  const readings = results.readings[variant]
  const mainId = chooseMainMeasure(results)
  const worstId = measuresBySeverity(results, [variant]).at(0) ?? mainId
  const mainReading = readings[mainId]
  if (!mainReading) return worstId
  // The main measure stays if it is a problem, or if the user or the preset has chosen it and it occurs in this variant.
  const isAskedFor = isChosenMeasure(results, mainId) && mainReading.severity !== 'none'
  if (isAskedFor || isBad(mainReading)) return mainId
  return isBad(readings[worstId]) ? worstId : mainId
}

/** Returns the cell of a measure in a variant. */
export function cellOf(run: Run, variant: number, measureId: string): Cell {
  const makePlainCell = (value: string): Cell => ({ id: measureId, value, range: '', tone: 'plain' })
  const reading = run.readings[variant][measureId]
  // A run is stopped if it ends before its outcome is known, for example at the limit on its events.
  if (!reading || isStopped(run, variant)) return makePlainCell('–')
  const { unit, isClause } = labOf(run.scenario).measures[measureId]
  // The name of such a column is a clause, like "Writes stop". The usual time between two records is no stop.
  if (isClause && reading.severity === 'none') return makePlainCell('no')
  // A count is open if it could still grow in a longer run.
  if (reading.value === 0 && isOpenCount(run, variant, measureId)) return makePlainCell('open')

  const writeValue = unit === 'ms' ? writeTime : writeCount
  // The spread has the values with other seeds and fault times, and `isWide` says that they differ much. A wait that
  // outlasts the run (`atLeast`) gets no range.
  const spread = run.analysis?.answers[variant].spreads[measureId]
  const showsRange = spread?.isWide && !reading.atLeast
  return {
    id: measureId,
    value: writeValue(run, variant, measureId, reading),
    range: showsRange ? formatRange({ unit, isExact: isInMillis(run, measureId) }, spread) : '',
    tone: chooseTone(run, variant, measureId),
  }
}

function writeTime(run: Run, variant: number, measureId: string, reading: Reading): string {
  if (reading.isEndless) return 'never ends'
  const amount = formatMeasureAmount(run, measureId, variant)
  if (reading.fails) return describeFailedWait(reading, amount)
  return reading.value === 0 ? '0' : amount
}

function writeCount(run: Run, variant: number, measureId: string, reading: Reading): string {
  const { isFlag } = labOf(run.scenario).measures[measureId]
  if (isFlag) return reading.value > 0 ? 'yes' : 'no'
  const count = formatCounted(reading)
  if (growsWithRun(run, variant, measureId)) return `${count} in ${formatRunLength(run.until)}`
  if (reading.isEndless || isOpenCount(run, variant, measureId)) return `${count} so far`
  return count
}

/** Returns the color of a cell. A result is good only if the run has tested it, and Kafka accepts the client's settings. */
function chooseTone(run: Run, variant: number, measureId: string): ResultTone {
  const tone = chooseResultTone(run, measureId, variant)
  if (tone !== 'good') return tone
  const isTrusted = isTested(run, variant) && !rejectedClientOf(run.scenario, variant)
  return isTrusted ? 'good' : 'plain'
}

/** Matches the first unit in `7.5 s to 9.8 s`, but not in `6 ms to 2 s` or in `2 s to over 150 s`. */
const REPEATED_UNIT = /( m?s)(?= to [\d.,]+\1$)/
/** A measure whose milliseconds matter keeps them below this time. */
const MAX_EXACT_MS = 10_000

/** Returns `7.5 to 9.8 s`, `6 ms to over 150 s`, or a single value. With `isOpen`, the largest value is a lower bound. */
export function formatRange(
  { unit, isExact }: Pick<Measure, 'unit'> & { readonly isExact?: boolean },
  { min, max, isOpen }: Pick<Spread, 'min' | 'max'> & { readonly isOpen: boolean },
): string {
  function format(value: number): string {
    const needsUnit = unit === 'ms' && value > 0
    if (!needsUnit) return formatNumber(value)
    return isExact && min < MAX_EXACT_MS ? formatMillis(value) : formatResultDuration(value)
  }
  const least = format(min)
  const most = format(max)
  if (least === most) return most
  if (isOpen) return `${least} to over ${most}`
  return `${least} to ${most}`.replace(REPEATED_UNIT, '')
}

function findCausesAndNotes(run: Run, variant: number): Pick<TableRow, 'decidedBy' | 'causeSentences' | 'notes'> {
  if (isStopped(run, variant)) {
    const sentence = [`The run stops at ${formatStop(run.traces[variant])}.`]
    return { decidedBy: [], causeSentences: [sentence], notes: [] }
  }
  const notes = run.analysis?.answers[variant]?.notes.map(asSentence) ?? []
  const decidedBy = problemCausesOf(run, variant)
  if (decidedBy.length > 0) return { decidedBy, causeSentences: writeCauseSentences(decidedBy), notes }
  // Without a problem, what decides is the first note, such as the fix that prevents it.
  return { decidedBy, causeSentences: notes.slice(0, 1), notes: notes.slice(1) }
}
