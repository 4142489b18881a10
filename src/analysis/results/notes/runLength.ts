// Finds out whether a run ends before its outcome is known.

import type { Readings } from '../../../base/core/measure.ts'
import { formatDuration, formatPreciseDuration } from '../../../base/core/text/duration.ts'
import { formatNumber } from '../../../base/core/text/number.ts'
import { timeOfRow } from '../../../base/core/trace/trace.ts'
import { faultsEndOf } from '../../../base/runs/plan.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import { amountsDiffer, thresholds } from '../compare.ts'
import { isBad, rankOf } from '../measures.ts'
import type { Run } from '../run.ts'

/** Whether a longer run of a variant has a problem that this one does not show, or shows with another value. */
function changesResult({ readings, longer, traces }: Run, variant: number): boolean {
  const differ = (a: number, b: number): boolean =>
    longer?.isReduced && !traces[variant].reduction ? amountsDiffer(thresholds.reduced, a, b) : a !== b
  return Object.entries(longer?.readings[variant] ?? {}).some(([id, later]) => {
    const now = readings[variant][id]
    return (isBad(later) || isBad(now)) && (!later || !now || differ(now.value, later.value))
  })
}

/** Whether a variant has settled, or is quiet and a longer run shows nothing new. */
export function isOutcomeKnown(run: Run, variant: number): boolean {
  const progress = run.progress[variant]
  return 'settledAt' in progress || (run.longer !== undefined && !progress.ongoing && !changesResult(run, variant))
}

/** Whether a fixed length cuts off something that matters. */
export const endsTooEarly = (run: Run): boolean =>
  run.longer !== undefined && run.traces.some((_, variant) => !isOutcomeKnown(run, variant))

/** The id of a measure that is a more serious problem in a longer run. Undefined if there is none. */
export const laterProblemOf = ({ readings, longer }: Run): string | undefined =>
  readings
    .flatMap((now, variant) =>
      Object.keys(now).filter((id) => rankOf(longer?.readings[variant][id]) > Math.max(1, rankOf(now[id]))),
    )
    .at(0)

/** Whether all that is open at the end never ends. The table says so, and a longer run adds nothing. */
export function isEndless(run: Run): boolean {
  const { progress, until } = run.longer ?? run
  const isOverdue = progress.map((each) => 'tryUntil' in each && until >= each.tryUntil && each.tryUntil > 0)
  const isStated = (readings: Readings, variant: number): boolean =>
    Object.values(readings).some((each) => each?.isEndless) ||
    (isOverdue[variant]
      ? run.longer !== undefined && !changesResult(run, variant)
      : 'settledAt' in progress[variant] && Object.values(readings).every((each) => !each?.atLeast))
  return isOverdue.includes(true) && !laterProblemOf(run) && run.readings.every(isStated)
}

/** Whether only the last records of a stream are on their way, after all faults are over. */
export const endsInStream = (run: Run): boolean =>
  !laterProblemOf(run) &&
  faultsEndOf(run.scenario) <= run.until &&
  run.progress.every((each, variant) => isOutcomeKnown(run, variant) || ('isRoutine' in each && each.isRoutine))

/** `45 s`, `15 min`, `2 h 10 min`. */
export function formatRunLength(ms: number): string {
  if (ms >= 7_200_000 && ms % 60_000 === 0) return formatDuration(ms)
  return ms >= 300_000 && ms % 60_000 === 0 ? `${formatNumber(ms / 60_000)} min` : formatPreciseDuration(ms)
}

/** A count whose last event is after this share of a run that never settles is still growing. */
const LATE_SHARE = 2 / 3

/** Whether a count grows for as long as the run lasts, so that it means nothing without the length of the run. */
export function growsWithRun(run: Run, variant: number, id: string): boolean {
  const { scenario, readings, progress, traces, longer, until } = run
  const { noun, value = 0, rows = [], isEndless = false } = readings[variant][id] ?? {}
  if (noun === undefined || value === 0 || labOf(scenario).measures[id].needsWholeRun) return false
  if (isEndless) return true
  const own = progress[variant]
  const neverSettles = !longer && 'tryUntil' in own && own.tryUntil > 0 && until >= own.tryUntil && !own.isRoutine
  return neverSettles && rows.length > 1 && timeOfRow(traces[variant], rows[rows.length - 1]) > LATE_SHARE * until
}
