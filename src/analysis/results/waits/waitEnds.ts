// What ended each part of a wait. The head of a variant, the colors of its bars and its cause all start from this.
//
// Things can be waited for at the same time. A frozen leader is replaced after 9 s, but the producer's request to it
// times out only after 30 s. The timeout has run from the start, and a faster election would change nothing. So these
// 30 s are 1 part, although the lab lists 9 s for the detection and 21 s for the response. A timer that starts in the
// middle of an earlier part leaves that part as it is.

import { lengthOf, totalLengthOf } from '../../../base/core/range.ts'
import { type Timer, timerOfRule } from '../../../base/core/timers.ts'
import { INJECTED_FAULT, NO_RULE, rules } from '../../../base/core/trace/rules.ts'
import { endsAtLimit, type Share, sharesOf, type Wait, type WaitPart, withoutOverlaps } from './wait.ts'
import type { WaitContext } from './waitContext.ts'

/**
 * `attempts` is a backoff that only fills the time until something else changes. `other` is the network, a step of the
 * protocol, or nothing because the part is cut off.
 */
export type PartEnd = 'setting' | 'kernel' | 'fault' | 'error' | 'backlog' | 'attempts' | 'other'

export type EndedPart = WaitPart & {
  readonly end: PartEnd
  /** The id of the timer that expires at its end. In a wait that is still open, it is the timer that would end it. */
  readonly timerId?: string | undefined
}

/** Whether a timer of Kafka or of the kernel ends a part. */
export const isTimed = ({ end }: EndedPart): boolean => end === 'setting' || end === 'kernel'

export const timerOfPart = (timers: readonly Timer[], { timerId }: EndedPart): Timer | undefined =>
  timers.find(({ id }) => id === timerId)

/** Who owns the timer that ends a part, or that would end it. This is its color. */
export const ownerOfPart = ({ timerId, rule }: EndedPart): Timer['owner'] | undefined =>
  timerId === undefined ? undefined : rule.owner === 'kernel' ? 'kernel' : 'setting'

/** A part ends with a fault if it goes on for at most this share of its length after it. */
const RECOVERY_SHARE = 0.1

/** In order of time. */
export function endedPartsOf(wait: Wait, { faults, until, timers }: WaitContext): EndedPart[] {
  const parts = withoutCoveredParts(withoutOverlaps(wait))
    .flatMap(withLateCheck)
    .map((part, _, all) => withMaximumKey(part, all, timers))
  // A wait that ends at its limit takes the same time with a longer fault.
  const faultEnds = faults.flatMap(({ on, until: end }) => (on && end !== undefined && !endsAtLimit(wait) ? end : []))
  const retriedUntil = faultEnds.find((end) => isRetriedUntil(parts, end)) ?? -1
  return parts.flatMap((part, n): EndedPart[] => {
    const { from, to, rule, error, isBacklog, isLate } = part
    const endedBy = (end: PartEnd): EndedPart[] => [{ ...part, end }]
    if (error) return endedBy('error')
    if (isBacklog) return endedBy('backlog')
    if (isLate || (n === parts.length - 1 && endsAtLimit(wait))) return endedBy('other')
    const timer = timerOfRule(timers, rule)
    if (n === parts.length - 1 && to >= until) return [{ ...part, end: 'other', timerId: timer?.id }]
    if (isBackoff(part) && to <= retriedUntil) return [{ ...part, rule: rules[INJECTED_FAULT], end: 'fault' }]
    if (part.isRoundTrip) return endedBy('other')
    if (part.isCutShort || (timer && part.timer && to < part.timer.deadline)) return endedBy('other')
    if (timer) return [{ ...part, end: timer.owner, timerId: timer.id }]
    const last = faultEnds.find((end) => end <= to && to - end <= RECOVERY_SHARE * (to - from))
    if (last === undefined) return endedBy('other')
    if (rule === rules[INJECTED_FAULT] || part.workFrom !== undefined) return endedBy('fault')
    return [{ ...part, to: last, end: 'fault' }, ...(last < to ? [{ ...part, from: last, end: 'other' } as const] : [])]
  })
}

/**
 * A backoff that has stopped growing depends on its maximum, and no longer on its first length. So does a timeout that
 * has stopped growing before the wait.
 */
function withMaximumKey(part: WaitPart, all: readonly WaitPart[], timers: readonly Timer[]): WaitPart {
  const { maximum, jitter = 0 } = timerOfRule(timers, part.rule) ?? {}
  if (!maximum) return part
  const first = isBackoff(part) ? part : (all.find(({ rule }) => rule.setting === part.rule.setting) ?? part)
  // Kafka's formula can miss the maximum by 1 ms.
  const isAtMaximum = (first.backoff ?? lengthOf(first)) >= (1 - jitter) * maximum.length - 1
  return isAtMaximum ? { ...part, rule: { ...part.rule, setting: maximum.key } } : part
}

const isBackoff = ({ tone }: WaitPart): boolean => tone === 'backoff'

/** From this many on, backoffs only fill the time until something else changes. */
const MANY_BACKOFFS = 3

/** A single backoff with this share of a wait delays its end noticeably. */
const LONG_BACKOFF_SHARE = 0.1

/**
 * Takes the names from backoffs whose setting does not move the wait. A client that tries an old address every second
 * for 2 min waits for its DNS cache. With half the backoff, it makes twice the attempts in the same time.
 */
export function withoutFillingBackoffs(wait: Wait, parts: EndedPart[]): EndedPart[] {
  const isPause = (part: EndedPart): boolean => isBackoff(part) && (part.end === 'setting' || part.end === 'other')
  const pauses = parts.filter(isPause)
  if (wait.exhaustsRetries || pauses.length < MANY_BACKOFFS) return parts
  const least = endsAtLimit(wait) || pauses.at(-1)?.isCutShort ? Infinity : LONG_BACKOFF_SHARE * totalLengthOf(parts)
  return parts.map((part) =>
    isPause(part) && lengthOf(part) < least
      ? { ...part, end: 'attempts', label: 'the next attempt', timerId: undefined, isLate: false }
      : part,
  )
}

/** Whether a client mostly backs off up to an instant in ms, and its wait ends soon after that. */
function isRetriedUntil(parts: readonly WaitPart[], end: number): boolean {
  const backoffs = parts.filter((part) => isBackoff(part) && part.to <= end)
  if (backoffs.length < MANY_BACKOFFS) return false
  const [{ from }, { to }] = [backoffs[0], backoffs[backoffs.length - 1]]
  const rest = parts[parts.length - 1].to - end
  return 2 * totalLengthOf(backoffs) > to - from && rest >= 0 && rest <= RECOVERY_SHARE * (end - from)
}

/** A timer covers an earlier part only if at most this share of its own length is left of that part. */
const LEFT_SHARE = 0.2

/** The timer or the work that ends a part takes the place of the parts that it has run beside. */
function withoutCoveredParts({ parts, deadline }: Wait): WaitPart[] {
  const kept: WaitPart[] = []
  for (const part of parts) {
    const { timer } = part
    // A request that still waits at the end has not waited for the parts that were over in the first half of its time.
    const outlasts = timer && part.to - part.from > part.from - timer.armedAt
    const covers = timer && (timer.to <= part.to || ((deadline !== undefined || outlasts) && part === parts.at(-1)))
    const armedAt = Math.max(covers ? timer.armedAt : (part.workFrom ?? part.from), parts[0].from)
    let { from } = part
    while (kept.length > 0 && kept[kept.length - 1].from >= armedAt) from = kept.splice(-1)[0].from
    const [before, cut] = [kept.at(-2), kept.at(-1)]
    // A short part that only starts the timer of an outlasted part does not move the end of the wait.
    const isOutlasted = covers && cut && cut.to > armedAt
    if (isOutlasted && before && before.to === cut.timer?.armedAt && lengthOf(before) < part.to - cut.to)
      kept[kept.length - 2] = { ...before, rule: rules[NO_RULE] }
    if (cut && cut.to > armedAt && armedAt - cut.from <= LEFT_SHARE * (part.to - armedAt)) {
      kept[kept.length - 1] = {
        ...cut,
        to: armedAt,
        rule: rules[NO_RULE],
        label: covers ? 'the timer to start' : cut.label,
      }
      from = armedAt
    }
    kept.push({ ...part, from })
  }
  return kept
}

/** A smaller share of a timer is not worth a part of its own. */
const LATE_SHARE = 0.02

/** Sets apart the time between the expiry of a timer and its check. */
function withLateCheck(part: WaitPart): WaitPart[] {
  const { from, to, timer } = part
  const length = timer ? timer.deadline - timer.armedAt : Infinity
  if (!timer || timer.deadline <= from || to - from <= (1 + LATE_SHARE) * length) return [part]
  return [
    { ...part, to: timer.deadline },
    { ...part, from: timer.deadline, isLate: true, label: 'the timeout check' },
  ]
}

/** The parts that have the same end are added up. The largest first. */
export const endedSharesOf = (parts: readonly EndedPart[]): Share<EndedPart>[] =>
  sharesOf(
    parts,
    ({ end, error, label, timerId, workFrom }) =>
      `${end} ${end === 'setting' || end === 'kernel' ? timerId : (end === 'fault' && workFrom === undefined) || (error ?? label)}`,
  )
