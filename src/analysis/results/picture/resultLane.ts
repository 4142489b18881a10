// The lane of a variant's result: its marks, its figure with the main cause, and what it was before the user's edits.

import { Labels, TrackColumns } from '../../../base/core/lanes/columns.ts'
import type { Lane } from '../../../base/core/lanes/lane.ts'
import { joinRanges, totalLengthOf } from '../../../base/core/range.ts'
import { hasFieldNamed, type Trace, timeOfRow, wordAt } from '../../../base/core/trace/trace.ts'
import { isError } from '../../../base/kafka/vocabulary.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import { toneOfWait } from '../headline/resultTone.ts'
import { amountOf, formatCounted } from '../measures.ts'
import type { Run } from '../run.ts'
import { endedSharesOf, isTimed } from '../waits/waitEnds.ts'
import { resultCaptionsOf, shorterWaitCaptionsOf } from './resultCaptions.ts'
import { type ResultMarks, resultMarksOf } from './resultMarks.ts'
import { shorterWaitsOf } from './shorterWaits.ts'

/** `id` is that of the measure. */
export function resultLaneOf(run: Run, variant: number, id: string, result: ResultMarks, was: Run | undefined): Lane {
  const { form, marks } = result
  const reading = run.readings[variant][id]
  const labels = new Labels()
  const track = new TrackColumns(form === 'count' ? 'dot' : 'span', labels, undefined, { refers: true })
  const captions = resultCaptionsOf(run, variant, id, result)
  for (const { from, to, tone, row } of marks) track.push(from, to, tone, captions[0], row)
  const shorter = shorterMarksOf(run, variant, id, result)
  const beside = form === 'count' ? preventedOf(run, variant, id, labels) : shorterTrackOf(shorter, labels)
  const tracks = [track, beside].map((each) => each.finish(Infinity))
  return {
    id: 'result',
    kind: 'result',
    name: reading?.column ?? labOf(run.scenario).measures[id].column,
    about: '',
    measures: [id],
    labels: labels.all,
    tracks,
    captions,
    result: {
      form,
      dividers: dividersOf(result),
      minorCaptions: shorter.map((each) => each.captions),
      hasMarkForEach: marks.length === reading?.value && !reading.isRough,
      fails: reading?.fails === true,
      error: reading?.fails ? errorAt(run.traces[variant], reading.row) : undefined,
      was: was && earlierOf(run, was, variant, id),
    },
  }
}

/** Returns the exception that the application gets at an event, if it gets one. */
function errorAt(trace: Trace, row: number): string | undefined {
  if (row < 0 || !hasFieldNamed(trace, row, 'outcome')) return undefined
  const outcome = wordAt(trace, row, 'outcome')
  return isError(outcome) ? outcome : undefined
}

/** A part below this share of a wait, such as a round trip, is too narrow to keep its neighbors apart. */
const VISIBLE_SHARE = 0.02

/** The times at which another timer takes over, although the color stays. */
function dividersOf({ parts, marks }: ResultMarks): number[] {
  const least = VISIBLE_SHARE * totalLengthOf(parts)
  const visible = parts.flatMap((part, n) => (part.to - part.from < least ? [] : { part, tone: marks[n].tone }))
  return visible.slice(1).flatMap(({ part, tone }, n) => {
    const pair = [visible[n].part, part]
    return tone === visible[n].tone && pair.every(isTimed) && endedSharesOf(pair).length > 1 ? part.from : []
  })
}

function preventedOf({ readings, traces }: Run, variant: number, id: string, labels: Labels): TrackColumns {
  const track = new TrackColumns('dot', labels, undefined, { refers: true })
  const { rows = [], label = '' } = readings[variant][id]?.prevented ?? {}
  for (const row of rows) {
    const at = timeOfRow(traces[variant], row)
    track.push(at, at, 'healthy', label, row)
  }
  return track
}

type ShorterMark = ResultMarks['marks'][number] & { readonly captions: readonly string[] }

/** In order of time. The captions go from long to short. */
function shorterMarksOf(run: Run, variant: number, id: string, result: ResultMarks): ShorterMark[] {
  const marks = shorterWaitsOf(run, variant, id, result.parts).map(({ from, to, row, wait, parts }): ShorterMark => {
    const captions = shorterWaitCaptionsOf(run, variant, id, parts, to - from)
    return { from, to, row, captions, tone: toneOfWait(run, variant, wait) ?? 'pending' }
  })
  return marks.sort((a, b) => a.from - b.from)
}

function shorterTrackOf(marks: readonly ShorterMark[], labels: Labels): TrackColumns {
  const track = new TrackColumns('span', labels, undefined, { refers: true, within: true })
  for (const { from, to, tone, captions, row } of marks) track.push(from, to, tone, captions[0], row)
  return track
}

/** Undefined if the figure and the outcome are the same. Only a wait has an outline, because only its length can be compared. */
function earlierOf(run: Run, was: Run, variant: number, id: string): NonNullable<Lane['result']>['was'] {
  const [before, now] = [was.readings[variant]?.[id], run.readings[variant][id]]
  const endsAlike = Boolean(before?.fails) === Boolean(now?.fails)
  if (!before || (endsAlike && before.value === now?.value) || (before.isEndless && now?.isEndless)) return undefined
  const { form, marks, isInstant } = resultMarksOf(was, variant, id)
  if (form === 'count') return { bars: [], label: `was ${formatCounted(before)}` }
  const amount = amountOf(was, id, variant)
  if (marks.length === 0 ? now?.severity === 'none' : endsAlike && amount === amountOf(run, id, variant))
    return undefined

  const bars = form === 'wait' ? joinRanges(marks) : []
  // Without this, a wait that now succeeds would only seem to have another length.
  const nowSucceeds = before.fails && !endsAlike && !now?.atLeast
  if (nowSucceeds) return { bars, label: `used to fail after ${amount}` }
  if (marks.length === 0) return { bars, label: 'was none' }
  if (before.isEndless) return { bars, label: 'was endless' }
  return { bars, label: isInstant && !before.atLeast ? `was at ${amount}` : `was ${amount}` }
}
