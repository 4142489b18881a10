// Places a result on the time axis, as the marks that its lane draws.
//
// A wait has a bar for each of its parts. For example, a wait of 31 s from 5 s on can have one bar until a request timeout
// expires at 35 s, and one for the retry. The bars add up to the value of the measure, or end at that value if it is an
// instant. A count, such as 6 elections, has a dot for each event. All times are in ms.

import type { Tone } from '../../../base/core/lanes/lane.ts'
import type { Measure, Reading } from '../../../base/core/measure.ts'
import type { Range } from '../../../base/core/range.ts'
import { type EventIndex, NO_EVENT, type Trace, timeOf } from '../../../base/core/trace/trace.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import { chooseResultTone } from '../headline/resultTone.ts'
import { isProblem } from '../measures.ts'
import type { Run } from '../run.ts'
import { countedBeforeOf, measuredPartsOf, measuredWaitOf } from '../waits/measuredParts.ts'
import { type EndedPart, ownerOfPart } from '../waits/waitEnds.ts'

/** A bar or a dot. `tone` is its color, and its `event` can be `NO_EVENT`. */
export type ResultMark = Range & { readonly tone: Tone; readonly event: EventIndex }

export type ResultMarks = {
  /** A margin is the time that a timer has left. */
  readonly form: 'wait' | 'margin' | 'count'
  /** The result is no problem. */
  readonly isHarmless?: boolean
  /** A limit on the whole wait ends it, such as the delivery timeout. */
  readonly isLimited?: boolean
  /** The value is the time at which the wait ends, and not its length. */
  readonly isInstant?: boolean
  /** The marks in order of time. Those of a count are instants. */
  readonly marks: readonly ResultMark[]
  /** The part of the wait behind each mark. Empty if the lab does not divide this wait. */
  readonly parts: readonly EndedPart[]
}

/** Returns the marks of a measure in a variant. A result that does not occur has none. */
export function resultMarksOf(run: Run, variant: number, measureId: string): ResultMarks {
  const measure = labOf(run.scenario).measures[measureId]
  const reading = run.readings[variant][measureId]
  const trace = run.traces[variant]
  const form = chooseForm(measure)
  if (!reading?.value) return { form, marks: [], parts: [] }

  if (form === 'count') {
    const isHarm = chooseResultTone(run, measureId, variant) === 'bad' || measure.isLoss
    return { form, marks: markCountedEvents(trace, reading, isHarm ? 'failed' : 'changing'), parts: [] }
  }
  if (reading.severity === 'none') return { form, marks: [], parts: [] }

  const parts = measuredPartsOf(run, variant, measureId)
  const isHarmless = !isProblem(measure, reading)
  // A lab can divide a wait into parts by what ends them. Without those, only the length and one event are known.
  if (parts.length === 0) return { form, isHarmless, marks: [markUndividedTime(trace, measure, reading)], parts }

  // `deadline` is the key of the limit at which the wait fails, if it does.
  const isLimited = measuredWaitOf(run, variant, measureId)?.deadline !== undefined
  // For example, a client waits from 5 s and reconnects at 19 s. If the value is 19 s, it includes 5 s from before the
  // wait.
  const isInstant = countedBeforeOf(run, variant, measureId, parts) > 0
  const marks = parts.map((part) => markPart(part, isLimited))
  return { form, isHarmless, isLimited, isInstant, parts, marks }
}

function chooseForm({ unit, better }: Measure): ResultMarks['form'] {
  if (unit === 'count') return 'count'
  return better === 'more' ? 'margin' : 'wait'
}

/** Returns a dot for each counted event. A count without events has one dot at the end of the run. */
function markCountedEvents(trace: Trace, reading: Reading, tone: Tone): ResultMark[] {
  // `events` has the counted events, and `event` is the one that shows the result.
  const countedEvents = reading.events?.length ? reading.events : [reading.event]
  // The reading's own event can be one that only reveals the result. For example, records are written early, and a
  // later truncation loses them. No dot may come before that event, so each takes the later of the two.
  const revealingEvent = countedEvents.includes(reading.event) ? NO_EVENT : reading.event
  const marks = countedEvents.map((countedEvent): ResultMark => {
    const event = Math.max(countedEvent, revealingEvent)
    const at = event < 0 ? trace.until : timeOf(trace, event)
    return { from: at, to: at, event, tone }
  })
  return marks.sort((a, b) => a.from - b.from)
}

/** Returns the bar of a part. It has the color of the timer that ends the part, or of the limit that ends the wait. */
function markPart(part: EndedPart, isWaitLimited: boolean): ResultMark {
  // The owner is `kernel` or `setting`, which are also colors. A part that no timer ends is `pending`.
  const ownTone = ownerOfPart(part) ?? 'pending'
  return { from: part.from, to: part.to, event: part.event, tone: isWaitLimited ? 'setting' : ownTone }
}

/** Returns the only bar of a time that the lab does not divide into parts. */
function markUndividedTime(trace: Trace, measure: Measure, reading: Reading): ResultMark {
  const { event, value: lengthMs, tone } = reading
  const from = Math.max(findEndTime(trace, measure, reading) - lengthMs, 0)
  const hasTimerColor = tone === 'kernel' || tone === 'setting'
  return { from, to: from + lengthMs, event, tone: hasTimerColor ? tone : 'pending' }
}

/** Returns when the measured time ends. The reading's event is at that end, or with `startsAtEvent` at its start. */
function findEndTime(trace: Trace, measure: Measure, reading: Reading): number {
  // `atLeast` means that the run ends before the measured time does.
  if (reading.event < 0 || reading.atLeast) return trace.until
  const eventAt = timeOf(trace, reading.event)
  return measure.startsAtEvent ? eventAt + reading.value : eventAt
}
