// Cuts the lane of a result at an instant, so that a picture that stops there does not reveal the outcome.
//
// A wait that goes on says "12 s so far", and its present part has the color of the timer that it waits for. Once it is
// over, it has its usual label. A count says "3 so far" until the run ends. All times are in ms.

import { toLabel } from '../../../base/core/lanes/label.ts'
import type { Lane, Track } from '../../../base/core/lanes/lane.ts'
import { cutLaneAt } from '../../../base/core/lanes/laneUntil.ts'
import { sum } from '../../../base/core/sum.ts'
import { formatResultDuration } from '../../../base/core/text/duration.ts'
import { formatNumber } from '../../../base/core/text/number.ts'
import type { EventIndex } from '../../../base/core/trace/trace.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import { formatMeasureAmount, isInMillis } from '../measures.ts'
import type { Run } from '../run.ts'
import { extentOf } from '../waits/extent.ts'
import type { ResultMarks } from './resultMarks.ts'
import { keepEventIfKnownAt } from './shownUntil.ts'

const UNKNOWN = 'Not known yet'

/** `id` is that of the measure. `at` is the time at which the picture stops: Infinity for the whole run, -1 for nothing. */
type Moment = { readonly run: Run; readonly variant: number; readonly id: string; readonly at: number }

/** Returns the lane as it is known at a moment. Its first track has the result, and its second one the shorter waits. */
export function resultSoFar(wholeLane: Lane, result: ResultMarks, moment: Moment): Lane {
  const { run, variant, id: measureId, at } = moment
  if (at === Infinity) return wholeLane
  if (!wholeLane.result || !run.readings[variant][measureId]) return wholeLane

  // A mark must not link to an event that is still to come. `tellsOutcomes` says that the labels could reveal how a bar
  // ends.
  const knownEvent = (event: EventIndex): EventIndex => keepEventIfKnownAt(run.traces[variant], event, at)
  const cutLane = cutLaneAt(wholeLane, { at, knownEvent, tellsOutcomes: true })
  const [mainTrack, minorTrack] = cutLane.tracks
  const [wholeMainTrack] = wholeLane.tracks

  const hasEnded = hasEndedBy(result, at)
  const isFinal = hasEnded && !canLongerWaitFollow(result, moment)
  if (isFinal) return { ...cutLane, tracks: [{ ...mainTrack, to: wholeMainTrack.to }, minorTrack] }

  const caption = writeCaption(cutLane, wholeLane, result, moment)
  const labels = cutLane.labels.map((label, index) => {
    const isCaptionOfResult = label.name !== '' && mainTrack.label.includes(index)
    return isCaptionOfResult ? toLabel(caption) : label
  })
  // `cutLaneAt` removes the color of a part that still goes on. Here, the color says which timer runs, so it is
  // restored.
  const tone = wholeMainTrack.tone.slice(0, mainTrack.tone.length)
  return {
    ...cutLane,
    captions: [caption],
    labels,
    tracks: [{ ...mainTrack, tone }, minorTrack],
    result: {
      ...wholeLane.result,
      dividers: wholeLane.result.dividers?.filter((dividerAt) => dividerAt < at) ?? [],
      fails: hasEnded && wholeLane.result.fails,
      error: hasEnded ? wholeLane.result.error : undefined,
      // The result from before the user's edits is shown only next to the final one.
      was: undefined,
    },
  }
}

function hasEndedBy({ form, marks }: ResultMarks, at: number): boolean {
  const lastMark = marks.at(-1)
  if (!lastMark || form === 'count') return false
  // A margin is the time that a timer has left. It is known when the timer is reset, which is where its mark begins.
  if (form === 'margin') return lastMark.from <= at
  return lastMark.to <= at
}

/** Returns whether a viewer could expect a longer wait after this one. The usual label would reveal that none follows. */
function canLongerWaitFollow({ form, isHarmless, marks }: ResultMarks, { run, id: measureId }: Moment): boolean {
  if (form !== 'wait') return false
  const waitEndAt = marks[marks.length - 1].to
  const hasLaterFault = run.scenario.world.faults.some((fault) => fault.at > waitEndAt)
  if (hasLaterFault) return true
  if (!isHarmless) return false

  // An ordinary wait can recur if its measure is about stops ("Writes stop") or adds up all its waits.
  const { isClause, isTotal } = labOf(run.scenario).measures[measureId]
  if (isClause || isTotal) return true
  // It can also recur if another variant has its wait later.
  return run.traces.some((_, otherVariant) => {
    const otherStartAt = extentOf(run, otherVariant, measureId)?.from ?? 0
    return otherStartAt > waitEndAt
  })
}

function writeCaption(cutLane: Lane, wholeLane: Lane, { form }: ResultMarks, moment: Moment): string {
  if (moment.at < 0 || form === 'margin') return UNKNOWN
  if (form === 'count') return writeCountSoFar(cutLane, wholeLane, moment)
  return writeWaitSoFar(cutLane, moment)
}

function writeCountSoFar(cutLane: Lane, wholeLane: Lane, { run, variant, id: measureId }: Moment): string {
  const markCount = cutLane.tracks[0].from.length
  if (markCount === 0) {
    const listsItsEvents = run.readings[variant][measureId]?.events !== undefined
    return listsItsEvents ? 'None so far' : UNKNOWN
  }
  if (wholeLane.result?.hasMarkForEach) return `${formatNumber(markCount)} so far`
  // One mark can stand for several records, so the amount is known only with the last mark.
  const hasAllMarks = markCount === wholeLane.tracks[0].from.length
  return hasAllMarks ? `${formatMeasureAmount(run, measureId, variant)} so far` : 'Some so far'
}

/** Returns how long the measured wait has lasted. Until it begins, the longest of the shorter waits stands for it. */
function writeWaitSoFar(cutLane: Lane, { run, id: measureId }: Moment): string {
  const [mainTrack, minorTrack] = cutLane.tracks
  const hasBegun = mainTrack.from.length > 0
  const waitedMs = hasBegun ? sum(listLengths(mainTrack)) : Math.max(0, ...listLengths(minorTrack))
  return waitedMs > 0 ? `${formatResultDuration(waitedMs, isInMillis(run, measureId))} so far` : UNKNOWN
}

const listLengths = ({ from, to }: Track): number[] => Array.from(from, (startAt, index) => to[index] - startAt)
