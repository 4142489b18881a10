// The captions of a timer in a nested picture. They also say what a period is for, and how a timer is set that does not
// run: "Times out after 30 s for the record". Each caption has its forms from long to short.

import { formatDuration } from '../../../base/core/text/duration.ts'
import { capitalize } from '../../../base/core/text/grammar.ts'
import type { Timer, TimerPeriod } from '../../../base/core/timers.ts'
import { type CaptionContext, limitOf } from './captionSlots.ts'
import { idleCaptionsOf } from './idleCaptions.ts'
import { hasExpired, type ShownTimer } from './shownPeriods.ts'
import { timerCaptionsOf } from './timerCaptions.ts'

type Context = CaptionContext & {
  /** All timers of the variant, and their periods. */
  readonly declared: readonly Timer[]
  readonly periods: readonly TimerPeriod[]
  /** The timer's length in ms, if a setting gives it. */
  readonly value: number | undefined
  /** Its only period takes no time. */
  readonly isAtOnce: boolean
  /** Its node has been killed. */
  readonly isKilled: boolean
}

type Captions = { readonly captions: readonly string[]; readonly periodCaptions?: readonly (readonly string[])[] }

/** More periods have no room for a caption each. */
const MAX_CAPTIONED = 8

export function nestedCaptionsOf(shown: ShownTimer, context: Context): Captions {
  const { timer, periods } = shown
  if (periods.length === 0) return { captions: captionsWithoutPeriod(shown, context) }
  const captions = captionsOf(shown, context)
  if (timer.isInterval || timer.isPerNode || timer.owner === 'kernel' || periods.length > MAX_CAPTIONED)
    return { captions }
  const each = periods.map((period) => periodCaptionsOf(shown, period, context))
  return new Set(each.map(([longest]) => longest)).size > 1 ? { captions, periodCaptions: each } : { captions }
}

function captionsWithoutPeriod(shown: ShownTimer, context: Context): string[] {
  const { absence, count } = shown.timer
  const idle = idleCaptionsOf(shown, context)
  if (absence) return idle
  if (count) return [capitalize(count.text)]
  if (context.value === undefined) return idle
  const value = formatDuration(context.value)
  if (context.at < Infinity) return [`Set to ${value}, and has not started yet`, ...idle]
  return [`Set to ${value}, but does not run here`, ...idle]
}

/** Returns the caption of the whole lane. */
function captionsOf(shown: ShownTimer, context: Context): string[] {
  const { timer, periods } = shown
  const expired = periods.filter(hasExpired)
  const described = expired.length > 0 ? expired : periods
  if (timer.count) return retryCaptionsOf(timer.count.text, limitOf(timer, described), described[0], context)

  const limit = limitOf(timer, periods)
  if (context.isKilled) return [`Set to ${limit}, but ${timer.whenKilled}`, `Set to ${limit}`]
  if (context.isAtOnce && timer.isInterval) return [`Set to ${limit}, so ${timer.withoutWait}`, `Set to ${limit}`]
  if (context.isAtOnce)
    return [`Limit of ${limit} not reached: ${timer.withoutWait}`, `Limit of ${limit} not reached`, `${limit} limit`]

  const formsFor = (purpose?: string): string[] =>
    timerCaptionsOf({ ...shown, periods: described }, context, { purpose, drawn: periods })
  const boundsOthers = context.declared.some(({ within }) => within === timer.id)
  const purpose = boundsOthers ? 'all attempts' : purposeOf(described)
  return [...new Set([formsFor(purpose)[0], ...formsFor()])]
}

/** `count` is the number of retries in words, and `length` that of the backoff. */
function retryCaptionsOf(count: string, length: string, backoff: TimerPeriod, context: Context): string[] {
  const retries = capitalize(count)
  const forms = [`${retries}, with a backoff of ${length}`, retries, `${length} backoff`]
  if (!isNeverRetried(backoff, context)) return forms
  return [`${retries}, but the first retry waits for ${length} and then cannot be sent`, ...forms]
}

/** Whether a backoff expires, but its retry is never sent. A retry has the same `purpose` as its backoff. */
const isNeverRetried = (backoff: TimerPeriod, { periods, at }: Context): boolean =>
  at === Infinity &&
  hasExpired(backoff) &&
  periods.some(({ timer, purpose }) => timer !== backoff.timer && purpose === backoff.purpose) &&
  !periods.some(({ purpose, armedAt }) => purpose === backoff.purpose && armedAt >= backoff.deadline)

const purposeOf = ([{ purpose }, ...others]: readonly TimerPeriod[]): string | undefined =>
  others.every((other) => other.purpose === purpose) ? purpose : undefined

/** Returns the caption of one of several periods. */
function periodCaptionsOf(shown: ShownTimer, period: TimerPeriod, context: Context): string[] {
  const { timer } = shown
  const nominal = limitOf({ ...timer, jitter: undefined }, [{ ...period, deadline: nominalEndOf(period) }])
  // On a bar that runs out, the limit is also the time that has passed.
  const shortest = hasExpired(period) ? nominal : `${nominal} limit`
  const isAtMaximum = period.input !== undefined && period.input === timer.maximum?.key
  if (isAtMaximum) return [`Limit of ${limitOf(timer, [period])}, the maximum`, `Maximum of ${nominal}`, shortest]

  const [longest, ...shorter] = captionsOf({ ...shown, periods: [period] }, context)
  if (!period.purpose) return [longest, ...shorter, shortest]
  return [longest, `${shortest} for ${period.purpose}`, shortest]
}

const nominalEndOf = ({ armedAt, nominal, deadline }: TimerPeriod): number => (nominal ? armedAt + nominal : deadline)
