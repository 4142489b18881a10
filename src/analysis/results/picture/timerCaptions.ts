// The captions on a timer's lane: its limit, its node, and what ends it. A caption is a list of alternative texts, from
// long to short, so that the timeline can choose one that fits. Each says what its number is: "Times out after 30 s"
// for time that has passed, and "Limit of 60 s not reached" for time that has not.

import { formatTimes } from '../../../base/core/text/grammar.ts'
import { periodKnownAt } from '../../../base/core/timers.ts'
import { type CaptionContext, type CaptionOptions, type CaptionSlots, NO_LIMIT, slotsOf } from './captionSlots.ts'
import { expiryCaptionsOf } from './expiryCaptions.ts'
import { idleCaptionsOf } from './idleCaptions.ts'
import { hasExpired, type ShownTimer } from './shownPeriods.ts'
import { unreachedCaptionsOf } from './unreachedCaptions.ts'

/** Returns the alternative captions of a lane. They use only what is known at the time of the context. */
export function timerCaptionsOf(shown: ShownTimer, context: CaptionContext, options: CaptionOptions = {}): string[] {
  if (shown.periods.length === 0) return captionsWithoutPeriod(shown, context)
  const slots = slotsOf(shown, context, options)
  return [...new Set(captionsWith(slots, shown, context))]
}

function captionsWith(slots: CaptionSlots, shown: ShownTimer, context: CaptionContext): string[] {
  const { timer, periods } = shown
  const last = periods[periods.length - 1]
  if (slots.limit === NO_LIMIT) return ['No limit']
  if (timer.isInterval) return intervalCaptionsOf(slots, shown)
  if (hasExpired(last)) return expiryCaptionsOf(slots, shown)
  const isUndecided = context.at < Infinity && last.end === 'running'
  if (isUndecided) return limitCaptionsOf(slots)
  return unreachedCaptionsOf(slots, shown, context)
}

/** During playback, a timer that is reset all the time has its limit before it has a period to draw. */
function captionsWithoutPeriod(shown: ShownTimer, context: CaptionContext): string[] {
  const { timer, all } = shown
  const { at } = context
  if (timer.absence || at === Infinity) return idleCaptionsOf(shown, context)

  const used = all.find(({ routine, armedAt }) => Math.max(routine?.from ?? armedAt, 0) <= at)
  const known = used?.knownDeadlines ? periodKnownAt(used, at) : used
  if (!known) return idleCaptionsOf(shown, context)

  const running: ShownTimer = { timer, all: [], periods: [{ ...known, end: 'running' }] }
  return timerCaptionsOf(running, context)
}

/** For a timer whose end is not known yet. */
const limitCaptionsOf = ({ limit, formula, where }: CaptionSlots): string[] => [
  `Limit of ${limit}${formula}${where}`,
  `Limit of ${limit}${where}`,
  `${limit} limit`,
]

/** For a backoff or an interval, whose expiry is no failure. */
function intervalCaptionsOf({ limit, formula, where }: CaptionSlots, { timer, periods }: ShownTimer): string[] {
  if (timer.sends) return [`A ${timer.sends} every ${limit}${formula}${where}`, `Every ${limit}`]
  if (!periods.every(hasExpired)) return [`Waits up to ${limit}${formula}${where}`, `Up to ${limit}`]
  if (periods.length === 1) return [`Waits ${limit}${formula}${where}`, `Waits ${limit}`, limit]
  const times = formatTimes(periods.length)
  return [
    `Waits ${times}${where}, for ${limit} each${formula}`,
    `Waits ${times}, for ${limit} each`,
    `${limit} each`,
    `Waits ${times}`,
  ]
}
