// The lane of a result before the end of its run. Times are in ms.
//
// A wait that goes on says "12 s so far", and its present part has the color of the timer that it waits for.
// Once it is over, it has its usual label. A count says "so far" until the run ends.

import { toLabel } from '../../../base/core/lanes/label.ts'
import type { Lane, Track } from '../../../base/core/lanes/lane.ts'
import { laneUntil } from '../../../base/core/lanes/laneUntil.ts'
import { sum } from '../../../base/core/sum.ts'
import { formatResultDuration } from '../../../base/core/text/duration.ts'
import { formatNumber } from '../../../base/core/text/number.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import { amountOf, isInMillis } from '../measures.ts'
import type { Run } from '../run.ts'
import { extentOf } from '../waits/extent.ts'
import type { ResultMarks } from './resultMarks.ts'
import { rowKnownAt } from './shownUntil.ts'

const UNKNOWN = 'Not known yet'

/** `id` is that of the measure. */
type Moment = { readonly run: Run; readonly variant: number; readonly id: string; readonly at: number }

/** `whole` is the lane of the whole run. */
export function resultSoFar(whole: Lane, result: ResultMarks, moment: Moment): Lane {
  const { run, variant, id, at } = moment
  if (at === Infinity || !whole.result || !run.readings[variant][id]) return whole
  const knownRow = (row: number): number => rowKnownAt(run.traces[variant], row, at)
  const lane = laneUntil(whole, { at, knownRow, tellsOutcomes: true })
  const [main, minor] = lane.tracks
  const hasEnded = hasEndedBy(result, moment)
  if (hasEnded && !canGrow(result, moment)) return { ...lane, tracks: [{ ...main, to: whole.tracks[0].to }, minor] }
  const caption =
    at < 0 || result.form === 'margin'
      ? UNKNOWN
      : result.form === 'count'
        ? countSoFar(main, whole, moment)
        : waitSoFar(lane, moment)
  const tone = whole.tracks[0].tone.slice(0, main.tone.length)
  return {
    ...lane,
    captions: [caption],
    labels: lane.labels.map((label, n) => (label.name && main.label.includes(n) ? toLabel(caption) : label)),
    tracks: [{ ...main, tone }, minor],
    result: {
      ...whole.result,
      dividers: whole.result.dividers?.filter((each) => each < at) ?? [],
      fails: hasEnded && whole.result.fails,
      error: hasEnded ? whole.result.error : undefined,
      was: undefined,
    },
  }
}

/** A margin is known when its timer is reset, which is where its mark begins. */
function hasEndedBy({ form, marks }: ResultMarks, { at }: Moment): boolean {
  const last = marks.at(-1)
  return last !== undefined && form !== 'count' && (form === 'margin' ? last.from : last.to) <= at
}

/** The usual label of an ordinary wait, or of one before a further fault, would tell that no longer one follows. */
function canGrow({ form, isHarmless, marks }: ResultMarks, { run, id }: Moment): boolean {
  const { isClause, isTotal } = labOf(run.scenario).measures[id]
  const end = marks[marks.length - 1].to
  const recurs = isClause || isTotal || run.traces.some((_, other) => (extentOf(run, other, id)?.from ?? 0) > end)
  return form === 'wait' && ((isHarmless && recurs) || run.scenario.world.faults.some(({ at }) => at > end))
}

function countSoFar({ from }: Track, whole: Lane, { run, variant, id }: Moment): string {
  if (from.length === 0) return run.readings[variant][id]?.rows ? 'None so far' : UNKNOWN
  if (whole.result?.hasMarkForEach) return `${formatNumber(from.length)} so far`
  // One mark can stand for several records.
  return `${from.length === whole.tracks[0].from.length ? amountOf(run, id, variant) : 'Some'} so far`
}

function waitSoFar({ tracks }: Lane, { run, id }: Moment): string {
  const [parts, others] = tracks.map(({ from, to }) => Array.from(from, (start, i) => to[i] - start))
  const waited = parts.length > 0 ? sum(parts) : Math.max(0, ...others)
  return waited > 0 ? `${formatResultDuration(waited, isInMillis(run, id))} so far` : UNKNOWN
}
