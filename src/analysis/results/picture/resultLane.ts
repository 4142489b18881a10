// The lane of a variant's result: its marks, its figure with the main cause, and what it was before the user's edits.

import { Labels, TrackColumns } from '../../../base/core/lanes/columns.ts'
import type { Lane } from '../../../base/core/lanes/lane.ts'
import { failureWords } from '../../../base/core/measure.ts'
import { joinRanges, totalLengthOf } from '../../../base/core/range.ts'
import { sum } from '../../../base/core/sum.ts'
import { formatResultDuration, roundResultDuration } from '../../../base/core/text/duration.ts'
import { termOf, timerWithKey } from '../../../base/core/timers.ts'
import { timeOfRow } from '../../../base/core/trace/trace.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import { toneOfWait } from '../headline/resultTone.ts'
import { amountOf, figureOf, formatCounted, isInMillis } from '../measures.ts'
import { highlightOf, neverEnds } from '../readingWords.ts'
import type { Run } from '../run.ts'
import { endingPartOf } from '../waits/endingPart.ts'
import { measuredWaitOf } from '../waits/measuredParts.ts'
import { waitContextOf } from '../waits/waitContext.ts'
import { endedSharesOf, isTimed, timerOfPart } from '../waits/waitEnds.ts'
import { nameOfShare } from '../waits/waitSummary.ts'
import { type ResultMarks, resultMarksOf } from './resultMarks.ts'
import { shorterWaitsOf } from './shorterWaits.ts'

/** `id` is that of the measure. */
export function resultLaneOf(run: Run, variant: number, id: string, result: ResultMarks, was: Run | undefined): Lane {
  const { form, marks } = result
  const reading = run.readings[variant][id]
  const labels = new Labels()
  const track = new TrackColumns(form === 'count' ? 'dot' : 'span', labels, undefined, { refers: true })
  const captions = captionsOf(run, variant, id, result)
  for (const { from, to, tone, row } of marks) track.push(from, to, tone, captions[0], row)
  const shorter = shorterMarksOf(run, variant, id, result)
  const beside = form === 'count' ? preventedOf(run, variant, id, labels) : shorterTrackOf(shorter, labels)
  const tracks = [track, beside].map((each) => each.finish(Infinity))
  return {
    id: 'result',
    kind: 'result',
    name: labOf(run.scenario).measures[id].column,
    about: '',
    measures: [id],
    labels: labels.texts,
    tracks,
    captions,
    result: {
      form,
      dividers: dividersOf(result),
      minorCaptions: shorter.map((each) => each.captions),
      hasMarkForEach: marks.length === reading?.value && !reading.isRough,
      fails: reading?.fails === true,
      was: was && earlierOf(run, was, variant, id),
    },
  }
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
    const figure = formatResultDuration(to - from, isInMillis(run, id))
    const awaited = endedSharesOf(parts).flatMap(({ total, label }) =>
      total >= MAIN_SHARE * (to - from) ? ` for ${label}` : [],
    )
    const captions = [...causesOf(run, variant, id, parts).slice(-1), ...awaited, ''].map((cause) => figure + cause)
    return { from, to, row, captions, tone: toneOfWait(run, variant, wait) ?? 'pending' }
  })
  return marks.sort((a, b) => a.from - b.from)
}

function shorterTrackOf(marks: readonly ShorterMark[], labels: Labels): TrackColumns {
  const track = new TrackColumns('span', labels, undefined, { refers: true, within: true })
  for (const { from, to, tone, captions, row } of marks) track.push(from, to, tone, captions[0], row)
  return track
}

function captionsOf(run: Run, variant: number, id: string, result: ResultMarks): string[] {
  const reading = run.readings[variant][id]
  if (!reading) return ['does not apply']
  const amount = amountOf(run, id, variant)
  if (result.form !== 'wait' || result.marks.length === 0) {
    const figure = figureOf(run, id, variant) || amount
    if (result.marks.length === 0) return [figure, 'none']
    return [figure, amount]
  }
  if (neverEnds(reading)) return [highlightOf(run.scenario, reading, amount), amount]
  if (result.isInstant) return instantCaptionsOf(run, variant, id, result)
  const ending = reading.fails ? `, then ${failureWords(reading)}` : ''
  const bars = joinRanges(result.marks).length
  if (bars > 1) return [`${amount} in ${bars} gaps${ending}`, `${amount} total`]
  const causes = causesOf(run, variant, id, result.parts)
  return [...new Set([...causes.map((cause) => amount + cause + ending), amount + ending, amount])]
}

/** `at 19 s, after a wait of 14 s`, with the causes of that wait if there is room. */
function instantCaptionsOf(run: Run, variant: number, id: string, { parts }: ResultMarks): string[] {
  const length = formatResultDuration(totalLengthOf(parts), isInMillis(run, id))
  const instant = `at ${amountOf(run, id, variant)}`
  const [long, short] = run.readings[variant][id]?.atLeast
    ? [`still waits after ${length}`, 'still waits']
    : [`${instant}, after a wait of ${length}`, instant]
  return [...causesOf(run, variant, id, parts).map((cause) => long + cause), long, short]
}

/** A part with this share of a wait is the only one that is named. */
const MAIN_SHARE = 0.85
/** The 2 largest parts are both named if they have this share together. */
const PAIR_SHARE = 0.75
/** A shorter wait is only a few round trips, unless a timer fills it. */
const NOTABLE_MS = 100

/** The words after the figure, from long to short: `: 2 kernel timeouts`, `: 9 s session timeout + 3 s backoff`. */
function causesOf(run: Run, variant: number, id: string, parts: ResultMarks['parts']): string[] {
  const context = waitContextOf(run, variant)
  // A limit ends the wait, whatever its parts are.
  const limit = measuredWaitOf(run, variant, id)?.deadline
  if (limit !== undefined) {
    const { timers } = context
    const timer = timerWithKey(timers, limit)
    // A key of several timers does not say which has expired: request.timeout.ms can also be the batch expiry.
    const isShared = timers.filter(({ input, absence }) => input === limit && !absence).length > 1
    return timer && !isShared ? [`: ${termOf(timer)}`] : []
  }
  const shares = endedSharesOf(parts)
  const [main] = shares
  const whole = totalLengthOf(parts)
  if (!main || (whole < NOTABLE_MS && !(isTimed(main) && main.total >= MAIN_SHARE * whole))) return []
  const isExact = isInMillis(run, id)
  const rounded = (ms: number): number => roundResultDuration(ms, isExact)
  const hasRest = (named: typeof shares): boolean => sum(named.map(({ total }) => rounded(total))) !== rounded(whole)
  const name = nameOfShare(main, context, '')
  const isOnlyPart = main.total >= MAIN_SHARE * whole
  if (isOnlyPart && !hasRest([main])) return [`${isTimed(main) ? ':' : ''} ${name}`]
  const timeOf = (share: typeof main): string =>
    `${formatResultDuration(share.total, isExact)} ${nameOfShare(share, context)}`
  const two = shares.slice(0, 2).sort((a, b) => a.from - b.from)
  const both = hasRest(two) ? `, including ${two.map(timeOf).join(' and ')}` : `: ${two.map(timeOf).join(' + ')}`
  const ofPair = !isOnlyPart && two[1].total + two[0].total >= PAIR_SHARE * whole ? [both] : []
  const ending = run.readings[variant][id]?.atLeast ? undefined : endingPartOf(parts, context.timers)
  const timer = ending && isTimed(ending) ? timerOfPart(context.timers, ending) : undefined
  if (!timer || timer.isInterval) return [...ofPair, `, including ${timeOf(main)}`]
  // Each form names the timeout that ends the wait.
  const isEnding = (share: typeof main): boolean => isTimed(share) && share.timerId === timer.id
  const term = termOf(timer)
  if (isEnding(main)) return [...ofPair, main.count > 1 ? `, after ${name}` : `, ended by the ${term}`]
  return [...(two.some(isEnding) ? ofPair : []), `: ${timeOf(main)}, then the ${term}`, `, ended by the ${term}`]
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
  const time = isInstant && !before.atLeast ? `at ${amount}` : amount
  const figure = marks.length === 0 ? 'none' : before.isEndless ? 'endless' : time
  return {
    bars: form === 'wait' ? joinRanges(marks) : [],
    label: before.fails && !endsAlike ? `was: ${failureWords(before)} after ${amount}` : `was ${figure}`,
  }
}
