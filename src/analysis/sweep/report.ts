// A sweep as plain data and as CSV.

import { encode } from '../../base/scenario/link/link.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { headlineText } from '../answer/headline.ts'
import { formatRow } from '../export/csv.ts'
import { version } from '../export/version.ts'
import { formatRequirement } from '../trials/requirement.ts'
import { statusOfTally } from '../trials/tally.ts'
import { conflictsOf, marginOf, remarksOf, sweepHeadlineOf } from './answer.ts'
import { formatAxis, type SweepAxis, valueAt } from './axis.ts'
import type { Span } from './findRanges.ts'
import { pointVerdictOf, statusOfPoints } from './points.ts'
import { describeSkippedSides, questionOfVariant, type SweepQuestion } from './question.ts'
import { allReasonsUntested, scenarioOfRun } from './runs.ts'
import { describeTests, runsOf } from './scope.ts'
import { stateHeadlines } from './sides/answer/answer.ts'
import { rareFailuresOf, type Sweep, safeRangesOf, type VariantSweep } from './sweep.ts'
import { lineRowsOf, mapRowsOf, type SweepRow, spreadOfTally } from './table.ts'
import type { PointReport, SafeRange, SweepReport, SweepValue, VerifyReport } from './types.ts'

/** The scenario that opens with this sweep. */
export const scenarioOfSweep = ({ question }: Sweep): Scenario => ({ ...question.scenario, view: { tab: 'sweep' } })

function pointReportOf(question: SweepQuestion, row: SweepRow): PointReport {
  const { positions, rejection, tallies } = row
  const values = question.axes.flatMap((axis, n) =>
    positions[n] === undefined ? [] : [[axis.input.id, valueAt(axis, positions[n])]],
  )
  const untested = allReasonsUntested(question, row)
  return {
    values: Object.fromEntries(values),
    verdict: pointVerdictOf(row),
    ...(rejection !== undefined && { rejection }),
    ...(untested.length > 0 && { untested }),
    requirements: tallies.map((tally, n) => ({
      requirement: formatRequirement(question.requirements[n]),
      status: statusOfTally(tally),
      runs: tally.runs,
      failed: tally.failed - tally.untested,
      ...spreadOfTally(tally),
      worst: `#${encode(scenarioOfRun(question, n, tally.worst, positions))}`,
    })),
  }
}

const ownReportOf = (question: SweepQuestion, { own = { tallies: [] }, ownPosition }: VariantSweep): PointReport =>
  pointReportOf(question, { ...own, positions: [ownPosition] })

function rangesOf({ list }: SweepAxis, spans: readonly Span[]): SafeRange[] {
  const single = (value: SweepValue): SafeRange => ({ from: value, to: value })
  return spans.flatMap(({ from, to }) => list?.slice(from, to + 1).map(single) ?? { from, to })
}

export function sweepReportOf(sweep: Sweep): SweepReport {
  const { question } = sweep
  const [axis] = question.axes
  const requirements = question.requirements.map(formatRequirement)
  const skippedSides = describeSkippedSides(question.scenario)
  return {
    version,
    link: `#${encode(scenarioOfSweep(sweep))}`,
    headline: question.sides ? stateHeadlines(sweep) : headlineText(sweepHeadlineOf(sweep)),
    vary: question.axes.map(formatAxis),
    requirements,
    safe: rangesOf(axis, safeRangesOf(sweep)),
    ...(sweep.suggested !== undefined && { suggested: sweep.suggested }),
    runs: runsOf(sweep),
    tested: describeTests(sweep).join(' '),
    variants: sweep.variants.map((variant) => {
      const margin = marginOf(axis, variant)
      const suggested = variant.sidesFindings?.suggested?.at
      return {
        name: variant.name,
        safe: rangesOf(axis, variant.safe),
        ...(suggested !== undefined && { suggested }),
        rare: axis.list ? [] : rareFailuresOf(variant),
        exact: variant.isExact,
        ...(variant.raised && { alsoSet: { [variant.raised.input.id]: variant.raised.enough } }),
        current: ownReportOf(question, variant),
        ...(margin !== undefined && { margin }),
        conflicts: conflictsOf(variant).map((conflict) => conflict.map((n) => requirements[n])),
        remarks: [...remarksOf(question, variant).map(({ text }) => text), ...(skippedSides ? [skippedSides] : [])],
        points: lineRowsOf(question, variant).map((row) => pointReportOf(question, row)),
        ...(variant.map && { map: mapRowsOf(variant).map((row) => pointReportOf(question, row)) }),
      }
    }),
  }
}

/** For a sweep without axes. */
export function verifyReportOf(sweep: Sweep): VerifyReport {
  const variants = sweep.variants.map((variant) => ({
    name: variant.name,
    status: statusOfPoints(variant.own ? [variant.own] : []),
    remarks: variant.caveats,
    ...ownReportOf(questionOfVariant(sweep.question, variant), variant),
  }))
  const status = statusOfPoints(sweep.variants.flatMap(({ own }) => own ?? []))
  return { version, holds: status === 'holds', status, tested: describeTests(sweep).join(' '), variants }
}

/** A row for each point and requirement. Only the first has the version and the link of the sweep. */
export function sweepToCsv(sweep: Sweep): string {
  const { variants, link } = sweepReportOf(sweep)
  const ids = sweep.question.axes.map(({ input }) => input.id)
  const columns = ['requirement', 'runs', 'failed', 'min', 'median', 'max', 'worst'] as const
  const rows = variants.flatMap(({ name, points, map = [] }) =>
    [...points, ...map].flatMap(({ values, verdict, rejection = '', requirements }) =>
      (requirements.length > 0 ? requirements : [undefined]).map((each) => [
        name,
        ...ids.map((id) => values[id] ?? ''),
        verdict,
        rejection,
        ...columns.map((column) => each?.[column] ?? ''),
      ]),
    ),
  )
  const header = ['variant', ...ids, 'verdict', 'rejection', ...columns, 'version', 'scenario']
  return [header, ...rows.map((row, n) => [...row, ...(n === 0 ? [version, link.slice(1)] : ['', ''])])]
    .map(formatRow)
    .join('')
}
