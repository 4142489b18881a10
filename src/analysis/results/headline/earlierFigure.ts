import { labOf } from '../../../base/scenario/labs.ts'
import type { Run } from '../run.ts'
import { cellOf } from '../table.ts'

/** The figure that a measure had before an edit. Undefined if it reads the same now, or if the variants are others. */
function earlierFigure(before: Run | undefined, run: Run, variant: number, id: string): string | undefined {
  if (before?.traces.length !== run.traces.length || !before.readings[variant][id]) return undefined
  // Writes that did not stop have no figure, and "Writes stop no → 12 s" could not be read.
  if (labOf(run.scenario).measures[id].isClause && before.readings[variant][id].severity === 'none') return undefined
  const [was, is] = [before, run].map((each) => cellOf(each, variant, id).value)
  return was === is ? undefined : was
}

/** What stands before a figure that an edit has changed: `31 s → `. Empty for any other figure. */
export function changePrefix(before: Run | undefined, run: Run, variant: number, id: string): string {
  const earlier = earlierFigure(before, run, variant, id)
  const [was, is] = [before, run].map((each) => each?.readings[variant]?.[id])
  // "fails after 120 s → 60 s" would read as an earlier failure.
  const hasRecovered =
    was?.fails && is && is.value > 0 && !is.fails && !is.atLeast && labOf(run.scenario).measures[id].unit === 'ms'
  return earlier === undefined ? '' : `${earlier} → ${hasRecovered ? 'succeeds after ' : ''}`
}
