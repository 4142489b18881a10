// Where a result is on the time axis. Its marks add up to the value of its measure, or end at that instant.

import type { Tone } from '../../../base/core/lanes/lane.ts'
import type { Measure, Reading } from '../../../base/core/measure.ts'
import type { Range } from '../../../base/core/range.ts'
import { type Trace, timeOfRow } from '../../../base/core/trace/trace.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import { toneOf } from '../headline/resultTone.ts'
import { isProblem } from '../measures.ts'
import type { Run } from '../run.ts'
import { countedBeforeOf, measuredPartsOf, measuredWaitOf } from '../waits/measuredParts.ts'
import { type EndedPart, ownerOfPart } from '../waits/waitEnds.ts'

/** `row` is its event, or -1. */
type ResultMark = Range & { readonly tone: Tone; readonly row: number }

export type ResultMarks = {
  /** A margin is the time that a timer has left. */
  readonly form: 'wait' | 'margin' | 'count'
  /** The result is no problem. */
  readonly isHarmless?: boolean
  /** A limit on the whole wait ends it, such as the delivery timeout. */
  readonly isLimited?: boolean
  /** The value is the time at which the wait ends, and not its length. */
  readonly isInstant?: boolean
  /** In order of time. Those of a count are instants. */
  readonly marks: readonly ResultMark[]
  /** The parts behind the marks, if the lab divides this wait. */
  readonly parts: readonly EndedPart[]
}

export function resultMarksOf(run: Run, variant: number, id: string): ResultMarks {
  const [measure, reading, trace] = [labOf(run.scenario).measures[id], run.readings[variant][id], run.traces[variant]]
  const form = measure.unit === 'count' ? 'count' : measure.better === 'more' ? 'margin' : 'wait'
  if (!reading?.value || (form !== 'count' && reading.severity === 'none')) return { form, marks: [], parts: [] }
  if (form === 'count')
    return {
      form,
      marks: countedMarksOf(
        trace,
        reading,
        toneOf(run, id, variant) === 'bad' || measure.isLoss ? 'failed' : 'changing',
      ),
      parts: [],
    }
  const parts = measuredPartsOf(run, variant, id)
  const isHarmless = !isProblem(measure, reading)
  if (parts.length === 0) return { form, isHarmless, marks: [undividedMarkOf(trace, measure, reading)], parts }
  const isLimited = measuredWaitOf(run, variant, id)?.deadline !== undefined
  const toneOfPart = (part: EndedPart): Tone => (isLimited ? 'setting' : (ownerOfPart(part) ?? 'pending'))
  return {
    form,
    isHarmless,
    isLimited,
    isInstant: countedBeforeOf(run, variant, id, parts) > 0,
    parts,
    marks: parts.map((part) => ({ from: part.from, to: part.to, row: part.row, tone: toneOfPart(part) })),
  }
}

/** Nothing counts before the event that shows the result, such as a truncation. A count without events is at the end. */
function countedMarksOf(trace: Trace, { row: first, rows }: Reading, tone: Tone): ResultMark[] {
  const shownFrom = rows?.includes(first) ? -1 : first
  return (rows?.length ? rows : [first])
    .map((each): ResultMark => {
      const row = Math.max(each, shownFrom)
      const at = row < 0 ? trace.until : timeOfRow(trace, row)
      return { from: at, to: at, row, tone }
    })
    .sort((a, b) => a.from - b.from)
}

function undividedMarkOf(trace: Trace, { startsAtEvent }: Measure, { row, value, atLeast, tone }: Reading): ResultMark {
  const end = row < 0 || atLeast ? trace.until : timeOfRow(trace, row) + (startsAtEvent ? value : 0)
  const from = Math.max(end - value, 0)
  return { from, to: from + value, row, tone: tone === 'kernel' || tone === 'setting' ? tone : 'pending' }
}
