// The captions of a timer that expires, from long to short: "Times out after 10 s for broker 1, and again for broker 2".

import { formatDuration, formatResultDuration } from '../../../base/core/text/duration.ts'
import { capitalize, formatTimes } from '../../../base/core/text/grammar.ts'
import type { TimerPeriod } from '../../../base/core/timers.ts'
import { type CaptionSlots, countNodes } from './captionSlots.ts'
import type { ShownTimer } from './shownPeriods.ts'

/** An expiry that is noticed later than this share of its limit says so in its caption. A smaller delay is in the tooltip. */
const NOTABLE_LATE_SHARE = 0.25

/** Returns the captions for the expiries of a lane, with their consequence or with the attempt that follows them. */
export function expiryCaptionsOf(slots: CaptionSlots, shown: ShownTimer): string[] {
  const { periods, hidden = [], next, resultError } = shown
  const { outcome, error } = periods[periods.length - 1]
  // The requests of one connection time out together.
  const count = new Set([...periods, ...hidden].map((each) => `${each.node} ${each.peer} ${each.endedAt}`)).size
  const isOnce = periods.length === 1 || count === 1
  const forms = isOnce ? captionsOfOne(slots, periods[0]) : captionsOfSeveral(slots, count, hidden.length > 0)
  const [longest] = forms
  const brief = isOnce ? `Times out after ${slots.limit}` : `Times out ${formatTimes(count)}`

  const briefForms = isOnce ? [brief] : [`${brief}, after ${slots.limit} each`, brief]
  if (next?.end === 'stopped') return [...captionsWithNext(longest, briefForms, next, slots), ...forms]
  // The result's lane already has this exception.
  if (!outcome || (error !== undefined && error === resultError)) return forms
  return [`${longest}: ${outcome}`, `${brief}: ${error ?? outcome}`, ...forms]
}

const isNoticedLate = ({ armedAt, deadline, endedAt }: TimerPeriod): boolean =>
  endedAt - deadline > NOTABLE_LATE_SHARE * (deadline - armedAt)

function captionsOfOne(slots: CaptionSlots, period: TimerPeriod): string[] {
  const { armedAt, deadline, endedAt } = period
  const { limit, formula, nodes, runsOnNodes, where, isExact } = slots
  if (isNoticedLate(period)) {
    const late = formatResultDuration(endedAt - deadline, isExact)
    return [
      `Times out after ${limit}${formula}${where}, but Kafka notices that only ${late} later`,
      `Limit of ${limit}, noticed ${late} late`,
      `${limit} limit`,
    ]
  }

  const shortest = [`Times out after ${limit}`, `${limit}${where}`, limit]
  // Otherwise a limit of 9 s would seem to expire too early at 8 s.
  if (armedAt < 0)
    return [
      `Times out after ${limit}${formula}${where}, counted from ${formatResultDuration(-armedAt, isExact)} before the run`,
      ...shortest,
    ]
  if (!runsOnNodes || nodes.length !== 1)
    return [`Times out after ${limit}${formula}${where}`, `Times out after ${limit}${where}`, ...shortest]
  const node = capitalize(nodes[0])
  return [`${node} times out after ${limit}${formula}`, `${node} times out after ${limit}`, ...shortest]
}

function captionsOfSeveral(
  { limit, formula, nodes, runsOnNodes, where }: CaptionSlots,
  count: number,
  hasHidden: boolean,
): string[] {
  const times = formatTimes(count)
  // A bare count would contradict a lane that draws fewer bars.
  const counted = hasHidden
    ? [`Times out after ${limit}`, `Expires after ${limit}`]
    : [`Times out ${times}, after ${limit} each`, `${count} timeouts of ${limit}`]
  const shorter = [...counted, `${limit} each`, limit]
  const isOnceEachOfTwo = count === 2 && nodes.length === 2
  if (isOnceEachOfTwo && runsOnNodes)
    return [`Times out after ${limit}${formula} on ${nodes[0]}, and again on ${nodes[1]}`, ...shorter]
  if (isOnceEachOfTwo)
    return [`Times out after ${limit}${formula} for ${nodes[0]}, and again for ${nodes[1]}`, ...shorter]
  if (count === nodes.length) return [`Times out after ${limit}${formula} on each of ${countNodes(nodes)}`, ...shorter]
  if (nodes.length > 1) return [`Times out ${times} in all${where}, after ${limit} each${formula}`, ...shorter]
  return [
    `Times out ${times}${where}, after ${limit} each${formula}`,
    `Times out ${times}${where}, after ${limit} each`,
    ...shorter,
  ]
}

/** `longest` and `briefForms` describe the expiries, and `next` is the period after them, which ends in time. */
function captionsWithNext(
  longest: string,
  briefForms: readonly string[],
  next: TimerPeriod,
  { isExact }: CaptionSlots,
): string[] {
  const { armedAt, endedAt, deadline, nominal = deadline - armedAt, stoppedBy } = next
  const used = formatResultDuration(endedAt - armedAt, isExact)
  if (stoppedBy === 'connection' || stoppedBy === 'TCP connection')
    return [
      `${longest}. The next attempt has a limit of ${formatDuration(nominal)}, and connects after ${used}`,
      `${longest}. The next attempt connects after ${used}`,
      ...briefForms.map((brief) => `${brief}, and then connects`),
    ]
  if (stoppedBy === 'response')
    return [
      `${longest}. The next request gets its response after ${used}`,
      ...briefForms.map((brief) => `${brief}, and then gets a response`),
    ]
  return [`${longest}. The next wait ends after ${used}, before its limit`]
}
