// Builds the table of results, which the page, the text of `run`, Markdown and JSON all show:
//
//   Typical result and range in 38 runs
//                  Today                 Proposal
//   Records lost   none                  100, worse (56 to 101)
//   Writes stop    31 s (30 to 31 s)     none, better
//   No send fails, and no record is duplicated.
//
// It is about the scenario, and not about the drawn run. So it stays the same if another case is drawn.

import type { OutcomeMeasure, Reading } from '../../../base/core/measure.ts'
import { capitalize } from '../../../base/core/text/grammar.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import { findOwnComparison } from '../comparison/ownComparison.ts'
import { chooseMainMeasure } from '../mainMeasure.ts'
import { columnNameOf, isBad } from '../measures.ts'
import { findDistrust } from '../notes/distrust.ts'
import { untestedIn } from '../notes/untested.ts'
import type { Compared } from '../result.ts'
import type { Run } from '../run.ts'
import type { CellText } from './cell.ts'
import { writeCellText } from './cell.ts'
import type { Distribution } from './distribution.ts'
import { distributionOf } from './distribution.ts'
import type { OutcomeMark } from './judge.ts'
import { hasOutcome } from './leadOutcome.ts'
import { markOf } from './marks.ts'
import { ownRunOf, tableRunsIn } from './tableRuns.ts'

export type OutcomeCell = CellText & {
  readonly variant: number
  /** How it compares with the first variant of the table. */
  readonly mark: OutcomeMark | undefined
  /** Undefined if the measure does not apply to the variant, or if its run has no result. */
  readonly distribution: Distribution | undefined
}

/** `id` is that of its measure. */
export type OutcomeRow = { readonly id: string; readonly name: string; readonly cells: readonly OutcomeCell[] }

export type OutcomeTable = {
  /** Says how many runs the figures come from. */
  readonly caption: string
  readonly runCount: number
  /** The outcomes that occur in any run, the most serious first, and then the chosen measure if it is none of them. */
  readonly rows: readonly OutcomeRow[]
  /** A sentence about the outcomes that never occur. It can be empty. */
  readonly absence: string
  /** The ids of the measures that apply, and have no row. */
  readonly otherIds: readonly string[]
}

/** Returns the table for these variants. The others are compared with the first. */
export function outcomeTableOf(run: Run, variants: readonly number[]): OutcomeTable {
  const { measures, outcomes } = labOf(run.scenario)
  const runs = variants.flatMap((variant) => tableRunsIn(run, variant))
  // A forced run is none of the table's runs, but what it has must not be called absent.
  const allReadings = [
    ...runs.map(({ readings }) => readings),
    ...variants.map((variant) => ownRunOf(run).readings[variant]),
  ]
  const applies = (id: string): boolean => runs.some(({ readings }) => readings[id])
  const occurs = (outcome: OutcomeMeasure): boolean =>
    allReadings.some((readings) => hasOutcome(outcome, readings[outcome.id]))

  const chosenId = chooseMainMeasure(run)
  const shownOutcomes = outcomes.filter((outcome) => outcome.id === chosenId || occurs(outcome))
  const ids = [...new Set([...shownOutcomes.map(({ id }) => id), chosenId])]
  // A wait that outlasts its run is not absent, even if it is too mild for a row.
  const isOpen = (reading: Reading | undefined): boolean => Boolean(reading?.isUntested || reading?.atLeast)
  const isTested = (id: string): boolean => applies(id) && !allReadings.some((readings) => isOpen(readings[id]))
  const absentOutcomes = outcomes.filter(({ id, absence }) => absence && isTested(id) && !ids.includes(id))
  const runCount = Math.max(...variants.map((variant) => tableRunsIn(run, variant).length))
  const rows = ids.map((id) => outcomeRowOf(run, id, variants))
  return {
    caption: writeCaption(run, runCount, rows),
    runCount,
    rows,
    absence: isTrusted(run, variants) ? describeAbsence(ownRunOf(run), absentOutcomes, variants) : '',
    otherIds: Object.keys(measures).filter((id) => applies(id) && !ids.includes(id)),
  }
}

/** Returns the row of any measure. */
export function outcomeRowOf(run: Run, id: string, variants: readonly number[]): OutcomeRow {
  const [reference] = variants
  const cells = variants.map((variant): OutcomeCell => {
    const distribution = distributionOf(run, id, variant)
    const text = distribution ? writeCellText(run, id, variant, distribution) : { figure: '–', detail: '' }
    const mark = variant === reference ? undefined : markOf(run, id, [reference, variant])
    return { variant, mark, distribution, ...text }
  })
  return { id, name: rowNameOf(run, id), cells }
}

/** Returns the name that the table has for a measure. */
export function rowNameOf(run: Run, id: string): string {
  const ownRun = ownRunOf(run)
  const { measures, outcomes } = labOf(run.scenario)
  // A run can have a name of its own for a measure, such as "Record" for the slowest of one record.
  const column = columnNameOf(ownRun, id)
  if (column !== measures[id].column) return column
  return outcomes.find((outcome) => outcome.id === id)?.name ?? column
}

/** Returns the compared variants in the order of the table: a proposal comes after what it is compared with. */
export function orderForTable({ scenario }: Run, compared: Compared): readonly number[] {
  return findOwnComparison(scenario, compared) ?? compared.filter((variant) => variant !== undefined)
}

function writeCaption({ analysis }: Run, runCount: number, rows: readonly OutcomeRow[]): string {
  if (runCount <= 1) return 'Result of one run'
  const hasMedian = rows.some(({ cells }) => cells.some(({ distribution }) => distribution?.hasOdds))
  const subject = hasMedian ? 'Typical result and range' : 'Range'
  if (analysis?.tableRuns.hasRandomOrder) return `${subject} in ${runCount} runs with Kafka’s random order`
  return `${subject} in ${runCount} runs`
}

/** Returns whether the runs can show that something never happens in these variants. */
function isTrusted(run: Run, [first, ...others]: readonly number[]): boolean {
  const ownRun = ownRunOf(run)
  const missesFaults = (variant: number): boolean =>
    untestedIn(ownRun, variant).faults.some(({ dependsOnRun }) => !dependsOnRun) &&
    !Object.values(ownRun.readings[variant]).some(isBad)
  if ([first, ...others].some(missesFaults)) return false
  const comparisons = others.length > 0 ? others.map((other) => [first, other]) : [[first]]
  return comparisons.every((variants) => !findDistrust(run, variants))
}

function describeAbsence(ownRun: Run, outcomes: readonly OutcomeMeasure[], variants: readonly number[]): string {
  const clauses = outcomes.map(({ absence }) => absence)
  if (clauses.length === 0) return ''
  const list = clauses.length === 1 ? clauses[0] : `${clauses.slice(0, -1).join(', ')}, and ${clauses.at(-1)}`
  const isUnfinished = variants.some((variant) => untestedIn(ownRun, variant).isUnfinished)
  return isUnfinished ? `Until the runs end, ${list}.` : `${capitalize(list)}.`
}
