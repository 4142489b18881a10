// The captions of a result's lane, from long to short: its figure, and where the time of a wait goes. For example,
// "254 s, spent on 2 kernel timeouts", or "Fails after 30 s". Each time in them has passed, so none is a mere limit.

import { failureWords } from '../../../base/core/measure.ts'
import { joinRanges, totalLengthOf } from '../../../base/core/range.ts'
import { sum } from '../../../base/core/sum.ts'
import { formatResultDuration, roundResultDuration } from '../../../base/core/text/duration.ts'
import { capitalize, formatCount } from '../../../base/core/text/grammar.ts'
import { type Timer, termOf, termWithArticle, timerWithKey } from '../../../base/core/timers.ts'
import { highlightOf, neverEnds } from '../headline/readingWords.ts'
import { amountOf, figureOf, isInMillis } from '../measures.ts'
import type { Run } from '../run.ts'
import { endingPartOf } from '../waits/endingPart.ts'
import { measuredWaitOf } from '../waits/measuredParts.ts'
import { waitContextOf } from '../waits/waitContext.ts'
import { endedSharesOf, isTimed, timerOfPart } from '../waits/waitEnds.ts'
import { nameOfShare } from '../waits/waitSummary.ts'
import type { ResultMarks } from './resultMarks.ts'

type Parts = ResultMarks['parts']

/** Returns the captions of a variant's result. `id` is that of the measure. */
export const resultCaptionsOf = (run: Run, variant: number, id: string, result: ResultMarks): string[] => [
  ...new Set(captionsOf(run, variant, id, result).map(capitalize)),
]

function captionsOf(run: Run, variant: number, id: string, result: ResultMarks): string[] {
  const reading = run.readings[variant][id]
  if (!reading) return ['does not apply']
  const amount = amountOf(run, id, variant)
  if (result.marks.length === 0) return [figureOf(run, id, variant) || amount, 'none']
  if (result.form !== 'wait') return [figureOf(run, id, variant) || amount, amount]
  if (neverEnds(reading)) return [highlightOf(run.scenario, reading, amount), amount]
  if (result.isInstant) return instantCaptionsOf(run, variant, id, result.parts)

  const failure = reading.fails ? `${failureWords(reading)} after ${amount}` : undefined
  const gaps = joinRanges(result.marks).length
  if (gaps > 1) return [`${failure ?? amount} in ${gaps} gaps`, `${amount} total`]

  const causes = causesOf(run, variant, id, result.parts)
  if (!failure) return [...waitCaptionsOf(amount, causes), amount]
  // If one timeout takes the whole time, its own lane says so right below.
  return [...causes.details.map((detail) => failure + detail), failure, amount]
}

/** Returns the captions of a wait that is not the longest one of its measure, and lasts `lengthMs`. */
export function shorterWaitCaptionsOf(run: Run, variant: number, id: string, parts: Parts, lengthMs: number): string[] {
  const length = formatResultDuration(lengthMs, isInMillis(run, id))
  const awaited = endedSharesOf(parts).filter(({ total }) => total >= MAIN_SHARE * lengthMs)
  return [
    ...waitCaptionsOf(length, causesOf(run, variant, id, parts)).slice(-1),
    ...awaited.map(({ label }) => `${length} for ${label}`),
    length,
  ]
}

/** `at 19 s, after a wait of 14 s`, with the causes of that wait if there is room. */
function instantCaptionsOf(run: Run, variant: number, id: string, parts: Parts): string[] {
  const length = formatResultDuration(totalLengthOf(parts), isInMillis(run, id))
  const instant = `at ${amountOf(run, id, variant)}`
  const [long, short] = run.readings[variant][id]?.atLeast
    ? [`still waits after ${length}`, 'still waits']
    : [`${instant}, after a wait of ${length}`, instant]
  return [...waitCaptionsOf(long, causesOf(run, variant, id, parts)), long, short]
}

type Causes = {
  /** The words after the figure, from long to short: `, spent on 2 kernel timeouts`, `: 9 s session timeout + 3 s backoff`. */
  readonly details: readonly string[]
  /** The timeout whose only expiry ends the wait. */
  readonly timeout?: Timer | undefined
  /** Other parts take a noticeable time too, so the wait is longer than that timeout. */
  readonly hasRest?: true
}

function waitCaptionsOf(figure: string, { details, timeout, hasRest }: Causes): string[] {
  const captions = details.map((detail) => figure + detail)
  if (!timeout) return captions
  const term = termWithArticle(timeout)
  if (hasRest) return [...captions, `${figure}, ended by ${term}`]
  return [...captions, `${figure}, until ${term} expires`, `${figure}, until ${term}`]
}

/** A part with this share of a wait is the only one that is named. */
const MAIN_SHARE = 0.85
/** The 2 largest parts are both named if they have this share together. */
const PAIR_SHARE = 0.75
/** A shorter wait is only a few round trips, unless a timer fills it. */
const NOTABLE_MS = 100

function causesOf(run: Run, variant: number, id: string, parts: Parts): Causes {
  const context = waitContextOf(run, variant)
  const { timers } = context
  // A limit ends the wait, whatever its parts are.
  const limitKey = measuredWaitOf(run, variant, id)?.deadline
  if (limitKey !== undefined) return { details: [], timeout: onlyTimerWithKey(timers, limitKey) }

  const shares = endedSharesOf(parts)
  const [main] = shares
  if (!main) return { details: [] }
  const wholeMs = totalLengthOf(parts)
  const isOnlyPart = main.total >= MAIN_SHARE * wholeMs
  if (wholeMs < NOTABLE_MS && !(isTimed(main) && isOnlyPart)) return { details: [] }

  const isExact = isInMillis(run, id)
  const rounded = (ms: number): number => roundResultDuration(ms, isExact)
  const hasRest = (named: typeof shares): boolean => sum(named.map(({ total }) => rounded(total))) !== rounded(wholeMs)
  if (isOnlyPart && !hasRest([main])) {
    const timer = isTimed(main) ? timerOfPart(timers, main) : undefined
    if (timer && !timer.isInterval) return causesOfExpiries(timer, main.count)
    // The name of a backoff has no preposition.
    const isBackoff = timer !== undefined && !timer.sends && timer.owner !== 'kernel'
    return { details: [isBackoff ? spentOn(timer, main.count) : ` ${nameOfShare(main, context)}`] }
  }

  const timeOf = (share: typeof main): string =>
    `${formatResultDuration(share.total, isExact)} ${nameOfShare(share, context)}`
  const two = shares.slice(0, 2).sort((a, b) => a.from - b.from)
  const both = hasRest(two) ? `, including ${two.map(timeOf).join(' and ')}` : `: ${two.map(timeOf).join(' + ')}`
  const ofPair = !isOnlyPart && two[1].total + two[0].total >= PAIR_SHARE * wholeMs ? [both] : []
  const ending = run.readings[variant][id]?.atLeast ? undefined : endingPartOf(parts, timers)
  const timeout = ending && isTimed(ending) ? timerOfPart(timers, ending) : undefined
  if (!timeout || timeout.isInterval) return { details: [...ofPair, `, including ${timeOf(main)}`] }

  // Each form names the timeout that ends the wait.
  const isEnding = (share: typeof main): boolean => isTimed(share) && share.timerId === timeout.id
  if (isEnding(main) && main.count > 1)
    return { details: [...ofPair, `, including ${formatCount(main.count, termOf(timeout))}`] }
  if (isEnding(main)) return { details: ofPair, timeout, hasRest: true }
  const inOrder = `: ${timeOf(main)}, then ${termWithArticle(timeout)}`
  return { details: two.some(isEnding) ? [...ofPair, inOrder] : [inOrder], timeout, hasRest: true }
}

const causesOfExpiries = (timeout: Timer, count: number): Causes =>
  count > 1 ? { details: [spentOn(timeout, count)] } : { details: [], timeout }

const spentOn = (timer: Timer, count: number): string =>
  `, spent on ${count > 1 ? formatCount(count, termOf(timer)) : termWithArticle(timer)}`

/** A key of several timers does not say which has expired: request.timeout.ms can also be the batch expiry. */
function onlyTimerWithKey(timers: readonly Timer[], key: string): Timer | undefined {
  const isShared = timers.filter(({ input, absence }) => input === key && !absence).length > 1
  return isShared ? undefined : timerWithKey(timers, key)
}
