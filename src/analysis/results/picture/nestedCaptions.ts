// The captions of a timer in a nested picture. They also say what a period is for, and which other timer ends it:
// `30 s for the record`, `927 s; the request timeout comes first`. Each caption has its forms from long to short.

import { formatDuration } from '../../../base/core/text/duration.ts'
import { type Timer, type TimerPeriod, termOf } from '../../../base/core/timers.ts'
import { isExactIn } from '../measures.ts'
import type { Run } from '../run.ts'
import { hasExpired, type ShownTimer } from './shownPeriods.ts'
import { limitOf, timerCaptionsOf } from './timerCaptions.ts'

type Context = {
  readonly run: Run
  /** All timers of the variant, and their periods. */
  readonly declared: readonly Timer[]
  readonly periods: readonly TimerPeriod[]
  /** The timer's length in ms, if a setting gives it. */
  readonly value: number | undefined
  /** Its only period takes no time. */
  readonly isAtOnce: boolean
  /** Its node has been killed. */
  readonly isKilled: boolean
  /** The time in ms up to which the lane is drawn. */
  readonly at: number
}

type Captions = { readonly captions: readonly string[]; readonly periodCaptions?: readonly (readonly string[])[] }

/** More periods have no room for a caption each. */
const MAX_CAPTIONED = 8

export function nestedCaptionsOf(shown: ShownTimer, context: Context): Captions {
  const { timer, periods } = shown
  if (periods.length === 0) return { captions: idleCaptionsOf(timer, context) }
  const captions = captionsOf(shown, context)
  if (timer.isInterval || timer.isPerNode || timer.owner === 'kernel' || periods.length > MAX_CAPTIONED)
    return { captions }
  const each = periods.map((period) => periodCaptionsOf(shown, period, context))
  return new Set(each.map(([longest]) => longest)).size > 1 ? { captions, periodCaptions: each } : { captions }
}

function idleCaptionsOf({ absence, count, withoutPeriod }: Timer, { value, at }: Context): string[] {
  const state = at < Infinity ? 'not started' : (withoutPeriod ?? 'not running')
  if (absence) return [absence, 'not running']
  if (count) return [count.text]
  return value === undefined ? [state] : [`${formatDuration(value)}; ${state}`, state]
}

/** The caption of the whole lane. */
function captionsOf(shown: ShownTimer, context: Context): string[] {
  const { timer, periods } = shown
  const { run, declared, at } = context
  const expired = periods.filter(hasExpired)
  const described = expired.length > 0 ? expired : periods
  const limit = limitOf(timer, timer.count ? described : periods)
  if (context.isKilled) return [`${limit}; ${timer.whenKilled}`, limit]
  if (context.isAtOnce) return [`${limit}; ${timer.withoutWait}`, limit]
  if (timer.count) {
    const { text } = timer.count
    const unsent = isNeverRetried(described[0], context) ? [`${text}; the first, after ${limit}, is never sent`] : []
    return [...unsent, `${text}; backoff of ${limit}`, text, limit]
  }
  const rival = rivalOf(described, context)
  if (rival)
    return [
      `${limit}; the ${termOf(rival)} comes first`,
      `${limit}; ${termOf(rival)} first`,
      `${limit}; not reached`,
      limit,
    ]
  const formsFor = (purpose = ''): string[] =>
    timerCaptionsOf({ ...shown, periods: described }, isExactIn(run.scenario), at, {
      separator: '; ',
      purpose,
      drawn: periods,
    })
  const purpose = declared.some(({ within }) => within === timer.id) ? 'all attempts' : purposeOf(described)
  return [...new Set([formsFor(purpose)[0], ...formsFor()])]
}

/** Whether a backoff expires, but its retry is never sent. A retry has the same `purpose` as its backoff. */
const isNeverRetried = (backoff: TimerPeriod, { periods, at }: Context): boolean =>
  at === Infinity &&
  hasExpired(backoff) &&
  periods.some(({ timer, purpose }) => timer !== backoff.timer && purpose === backoff.purpose) &&
  !periods.some(({ purpose, armedAt }) => purpose === backoff.purpose && armedAt >= backoff.deadline)

const purposeOf = ([{ purpose }, ...others]: readonly TimerPeriod[]): string | undefined =>
  others.every((other) => other.purpose === purpose) ? purpose : undefined

/** The timer whose expiry ends the first of these periods, if one does. */
function rivalOf(periods: readonly TimerPeriod[], { declared, periods: all }: Context): Timer | undefined {
  const [{ stoppedBy, endedAt, node, peer }] = periods
  if (stoppedBy !== 'other timeout') return undefined
  return all
    .filter((other) => hasExpired(other) && other.endedAt === endedAt && other.node === node && other.peer === peer)
    .flatMap((other) => declared.find(({ id, isInterval }) => id === other.timer && !isInterval) ?? [])
    .at(0)
}

/** The caption of one of several periods. */
function periodCaptionsOf(shown: ShownTimer, period: TimerPeriod, context: Context): string[] {
  const { timer } = shown
  const limit = limitOf(timer, [period])
  const short = limitOf({ ...timer, jitter: undefined }, [{ ...period, deadline: nominalEndOf(period) }])
  if (period.input !== undefined && period.input === timer.maximum?.key)
    return [`${limit}, the maximum`, `${short}, the maximum`, short]
  if (period.outcome || period.stoppedBy) return [...captionsOf({ ...shown, periods: [period] }, context), short]
  return period.purpose ? [`${limit} for ${period.purpose}`, short] : [limit, short]
}

const nominalEndOf = ({ armedAt, nominal, deadline }: TimerPeriod): number => (nominal ? armedAt + nominal : deadline)
