// Finds the axes of a sweep that change nothing.

import { type PointFinding, pointVerdictOf } from './points.ts'
import type { Sweep, TestedValue, VariantSweep } from './sweep.ts'

/** Whether the values that were run have the same verdict, and the same results in the cases that they all have. */
function areAlike(findings: readonly (PointFinding | undefined)[]): boolean {
  const run = findings.flatMap((each) => (each && each.rejection === undefined ? each : []))
  const cases = Math.min(...run.flatMap(({ tallies }) => tallies.map(({ sample }) => sample.length)))
  const resultOf = (finding: PointFinding): string =>
    JSON.stringify([
      pointVerdictOf(finding),
      finding.tallies.map(({ failed, sample }) => [failed > 0, sample.slice(0, cases)]),
    ])
  return new Set(run.map(resultOf)).size <= 1
}

const measuresOf = ({ readings }: TestedValue): string =>
  JSON.stringify(readings.map((each) => Object.values(each).map((reading) => reading?.value)))

function isFirstIneffective({ values, map }: VariantSweep): boolean {
  const run = values.filter(({ rejection }) => rejection === undefined)
  return run.length > 1 && new Set(run.map(measuresOf)).size === 1 && [run, ...(map?.cells ?? [])].every(areAlike)
}

const isSecondIneffective = ({ map }: VariantSweep): boolean =>
  map?.columns.every((_, column) => areAlike(map.cells.map((row) => row[column]))) ?? false

/** A sentence for each. */
export const ineffectiveOf = ({ question: { axes }, variants }: Sweep): string[] =>
  [isFirstIneffective, isSecondIneffective].flatMap((isIneffective, n) =>
    variants.every(isIneffective)
      ? `${axes[n].input.label} had no effect on the requirements at any tested value.`
      : [],
  )
