// Says in a few words where the time of a wait went: `10 s request timeout + 1 s backoff`.
//
// A wait can have thousands of parts. Those that end for the same reason, such as all request timeouts, are added up
// to a share. The summary names the largest shares, and the limit at which the wait fails, if it does.

import { totalLengthOf } from '../../../base/core/range.ts'
import { formatResultDuration } from '../../../base/core/text/duration.ts'
import { formatCount } from '../../../base/core/text/grammar.ts'
import { joinRichText, linkedNumber, type RichText, strong } from '../../../base/core/text/richText.ts'
import { type Timer, termOf } from '../../../base/core/timers.ts'
import type { EventIndex } from '../../../base/core/trace/trace.ts'
import { withoutPrefix } from '../../../base/kafka/settings/consumerKeys.ts'
import { inputOf } from '../../../base/scenario/inputs/inputs.ts'
import { amountsDiffer, thresholds } from '../compare.ts'
import { isExactIn } from '../measures.ts'
import { type Run, waitsIn } from '../run.ts'
import { settingValue } from '../settingValue.ts'
import { shownPartsOf } from './faultTime.ts'
import type { Share, Wait } from './wait.ts'
import { type WaitContext, waitContextOf } from './waitContext.ts'
import { type EndedPart, isTimed, sumPartsByEnd, timerOfPart } from './waitEnds.ts'

export type WaitSummary = {
  /** The largest comes first. */
  readonly parts: readonly SummaryPart[]
  /** A clause about the limit at which the wait fails, such as `the limit is 60 s`. */
  readonly limit: string | undefined
}

type SummaryPart = {
  /** The length and the words after it, such as `10 s` and `request timeout`. */
  readonly time: string
  readonly name: string
  /** Its start in ms, which gives its place in a sentence. */
  readonly from: number
  /** The event that its time links to. */
  readonly event: EventIndex
}

const MAX_PARTS = 3
/** A part with a smaller share of the wait is left out. */
const MIN_SHARE = 0.02
/** A part that lacks at most this share of a timeout, such as a round trip, counts as all of it. */
const MAX_MISSING_SHARE = 0.05

/** Returns the summary of a measure's wait. Returns undefined if the measure is no wait, or if nothing has to wait. */
export function waitSummaryOf(run: Run, variant: number, measureId: string): WaitSummary | undefined {
  const wait = waitsIn(run, variant).find(({ measure }) => measure === measureId)
  if (!wait || wait.parts.length === 0) return undefined
  const reading = run.readings[variant][measureId]
  // The severity `none` means that nothing has to wait. A count of failures (`isOfCount`) can have that severity, and still
  // has the wait of its first failure.
  if (reading?.severity === 'none' && !wait.isOfCount) return undefined
  return summarizeWait(wait, waitContextOf(run, variant), reading?.isEndless)
}

/** Returns the summary of a wait. `isEndless` says that no longer run would end it. */
export function summarizeWait(wait: Wait, context: WaitContext, isEndless = false): WaitSummary {
  const parts = shownPartsOf(wait, context)
  const waitedMs = totalLengthOf(parts)
  const largestShares = sumPartsByEnd(parts)
    .slice(0, MAX_PARTS)
    .filter((share, index) => index === 0 || share.total >= MIN_SHARE * waitedMs)
  const summaryParts = largestShares.map((share) => ({
    time: formatResultDuration(share.total, isExactIn(context.scenario)),
    name: nameOfShare(share, context),
    event: share.event,
    // The time until an expired timeout is checked comes last.
    from: share.isLate ? Infinity : share.from,
  }))

  const limit = findLimit(wait, context)
  if (limit) return { parts: summaryParts, limit: describeLimit(limit.key, Number(limit.value), waitedMs) }
  // A lab gives this rule to a part that no timer would end.
  const hasNoTimeout = isEndless && parts.at(-1)?.rule.id === 'nothing-ends'
  return { parts: summaryParts, limit: hasNoTimeout ? 'no timeout limits this wait' : undefined }
}

/** Returns the name and the value of the limit at which a wait fails: a setting, or the timeout argument of a call. */
function findLimit(wait: Wait, { scenario, variant }: WaitContext): { key: string; value: unknown } | undefined {
  const key = wait.deadline
  if (key === undefined) return undefined
  const setting = settingValue(scenario, variant, key)
  if (setting) return setting
  const value = inputOf(scenario, key)?.get(scenario, variant)
  return value === undefined ? undefined : { key: 'the timeout of the call', value }
}

/**
 * Returns the clause about the limit. A limit need not count from the start of the wait, and "the limit is 60 s" would
 * puzzle after a wait of 40 s. So if the two differ, the clause names the setting instead.
 */
function describeLimit(key: string, limitMs: number, waitedMs: number): string {
  if (amountsDiffer(thresholds.shown, limitMs, waitedMs)) return `then ${withoutPrefix(key)} expires`
  return `the limit is ${formatResultDuration(limitMs)}`
}

/** Returns the parts as a sum in order of time, and then the limit. `markTime` styles each time. */
export function describeWait(
  { parts, limit }: WaitSummary,
  markTime: (time: string, event: EventIndex) => RichText[number] = strong,
): RichText {
  const partsByTime = parts.toSorted((a, b) => a.from - b.from)
  const terms = partsByTime.map((part): RichText => [markTime(part.time, part.event), ` ${part.name}`])
  const sum = joinRichText(terms, ' + ')
  return limit ? [...sum, `; ${limit}`] : sum
}

/** Returns a sentence such as `The wait consists of 30 s request timeout + 1 s retry backoff.` Each time links to its event. */
export function waitSentenceOf(summary: WaitSummary | undefined): RichText {
  if (!summary || summary.parts.length === 0) return []
  return ['The wait consists of ', ...describeWait(summary, linkedNumber), '.']
}

/** Returns the words that follow the time of a share, such as `request timeout` or `until the fault ends`. */
export function nameOfShare(share: Share<EndedPart>, context: WaitContext): string {
  const { end, label, error, isLate, workFrom } = share
  const timer = timerOfPart(context.timers, share)
  if (timer && isTimed(share)) return nameTimedShare(share, timer, context)
  switch (end) {
    case 'fault':
      return workFrom === undefined ? 'until the fault ends' : `for ${label}`
    case 'attempts':
      return 'between attempts'
    case 'error':
      return `of retries after ${error}`
    case 'backlog':
      return `behind ${label}`
    default:
      return isLate ? 'until the timeout is checked' : `for ${label}`
  }
}

/** Returns the words for a share that a timer ends, such as `request timeout` or `in 3 request timeouts`. */
function nameTimedShare(share: Share<EndedPart>, timer: Timer, context: WaitContext): string {
  // An interval spaces out attempts or messages, like a backoff. It can send a message each time, such as a `heartbeat`.
  const { owner, isInterval, sends: message } = timer
  if (owner === 'kernel' && isInterval) return 'until the kernel tries again'
  if (message) return share.count > 1 ? `for ${message}s` : `until the next ${message}`
  const timerName = termOf(timer)
  if (share.count > 1) return `in ${formatCount(share.count, timerName)}`
  if (owner === 'kernel' || isInterval) return timerName
  // "21 s request timeout" would be misleading for the rest of a timeout of 30 s.
  return isWholePeriod(share, timer, context) ? timerName : `until the ${timerName}`
}

/** Returns whether a share lasts about as long as the setting of its timer says. */
function isWholePeriod(share: Share<EndedPart>, { jitter = 0 }: Timer, { scenario, variant }: WaitContext): boolean {
  // The timer has started before this part, which is only the rest of its period.
  if (share.isRest) return false
  const setting = settingValue(scenario, variant, share.rule.setting ?? '')
  const timeoutMs = Number(setting?.value ?? 0)
  return share.total >= (1 - jitter - MAX_MISSING_SHARE) * timeoutMs
}
