// The headline of a running system at an instant, and the sentence below it. Times are in ms.

import type { Headline } from '../../../analysis/results/result.ts'
import { formatResultDuration } from '../../../base/core/text/duration.ts'
import { lowerFirst } from '../../../base/core/text/grammar.ts'
import { formatNumber } from '../../../base/core/text/number.ts'
import { termOf } from '../../../base/core/timers.ts'
import type { Activity, PresentWait } from '../cluster.ts'
import { formatTimeLeft } from '../describe.ts'
import { recoveriesUpTo } from './phases.ts'
import { announcedAt, keepsExpiring, type RunningVariant, recentExpiryOf } from './timeouts.ts'

export type LiveVariant = RunningVariant & { readonly name: string }

export type LiveHeadline = Headline & { readonly details: string }

type Waiting = PresentWait & { readonly variant: LiveVariant; readonly says: string }

/** A figure that counts keeps its unit and its decimal, so that the text around it stays still. */
const formatCounting = (ms: number): string => `${formatNumber(Math.max(ms, 0) / 1000, Number(ms < 9950))} s`

/** `variants` are the 1 or 2 that are compared. An `invitation` is the headline while nothing waits. */
export function liveHeadlineOf(variants: readonly LiveVariant[], at: number, invitation?: string): LiveHeadline {
  const waits = variants.flatMap((variant) => waitOf(variant, at) ?? [])
  if (waits.length > 0)
    return { sentence: describeWaits(waits, variants.length, at), details: explainWaits(waits, variants, at) }
  const [first, second = first] = variants.map((variant) => describeWork(variant, at))
  const state = first === second ? first : `${first} with ${variants[0].name}`
  const other = first === second ? '' : `${second} with ${variants[1].name}. `
  if (variants.some((variant) => fails(variant, at))) return { sentence: [state], details: other.trim() }
  if (invitation) return { sentence: [invitation], details: `${state}. Which timeout will notice a failure first?` }
  return { sentence: [state], details: other + describeLastWaits(variants, at) }
}

/** `Writes work, and reads work`. */
const describeWork = ({ activities }: LiveVariant, at: number): string =>
  activities.map((activity) => activity.stateAt(at).says).reduce((all, says) => `${all}, and ${lowerFirst(says)}`)

const fails = ({ activities }: LiveVariant, at: number): boolean =>
  activities.some((activity) => activity.stateAt(at).tone === 'failed')

function waitOf(variant: LiveVariant, at: number): Waiting | undefined {
  const state = variant.activities.map((activity) => activity.stateAt(at)).find(({ wait }) => wait)
  return state?.wait && { ...state.wait, variant, says: state.says }
}

function describeWaits(waits: readonly Waiting[], variants: number, at: number): Headline['sentence'] {
  const [first, second = first] = waits
  const [a, b] = [first, second].map(
    ({ since, timer }) => ({ text: formatCounting(at - since), tone: timer?.owner ?? 'plain' }) as const,
  )
  const start = `${first.says} ${waits.some(({ isLongest }) => isLongest) ? 'up to ' : ''}`
  if (waits.length < variants || first.says !== second.says) return [start, a, ` so far with ${first.variant.name}`]
  // Equal figures are no criterion, because those of 2 waits that began 300 ms apart would differ once in each second.
  if (first.since === second.since) return [start, a.tone === b.tone ? a : { ...a, tone: 'plain' }, ' so far']
  return [start, a, ` with ${first.variant.name}, and `, b, ` with ${second.variant.name}`]
}

function explainWaits(waits: readonly Waiting[], variants: readonly LiveVariant[], at: number): string {
  const [{ reason, variant: waiting }] = waits
  const other = variants.find((variant) => variant !== waiting)
  if (!other) return reason
  if (waits.length === 1) {
    if (fails(other, at)) return `${reason} With ${other.name}, ${lowerFirst(describeWork(other, at))}.`
    const last = lastWaitOf(other.activities, at)
    return `${reason} With ${other.name}, ${last ? `the last wait took ${last}` : 'nothing waits'}.`
  }
  const expired = variants.map((variant) => describeExpiries(variant, at))
  if (expired.some(Boolean))
    return waits.map((wait, n) => `${wait.variant.name}: ${expired[n] ?? wait.reason}`).join(' ')
  const timeouts = announcedAt(variants, at).flatMap((timer, n) =>
    timer ? `in ${formatTimeLeft(timer.deadline - at)} with ${variants[n].name}` : [],
  )
  const unlimited = waits.find(({ timer }) => !timer)
  const remark = unlimited ? ` With ${unlimited.variant.name}, none ends this wait.` : ''
  if (timeouts.length > 0) return `The next timeout is ${timeouts.join(', and ')}.${remark}`
  return reason === waits[1].reason ? reason : waits.map((wait) => `${wait.variant.name}: ${wait.reason}`).join(' ')
}

function describeExpiries(variant: LiveVariant, at: number): string | undefined {
  if (keepsExpiring(variant, at)) return 'The same timeout keeps expiring.'
  const expiry = recentExpiryOf(variant, at)
  return expiry && `The ${termOf(expiry.timed.timer)} has just expired.`
}

function lastWaitOf(activities: readonly Activity[], at: number): string | undefined {
  const last = recoveriesUpTo(activities, at).at(-1)
  return last && formatResultDuration(last.waited)
}

function describeLastWaits(variants: readonly LiveVariant[], at: number): string {
  const parts =
    variants.length > 1
      ? variants.map(({ name, activities }) => ({ words: `with ${name}`, activities }))
      : variants[0].activities.map((each) => ({ words: `for ${lowerFirst(each.name)}`, activities: [each] }))
  const lengths = parts.map(({ activities }) => lastWaitOf(activities, at))
  if (new Set(lengths).size === 1)
    return lengths[0] ? `The last wait took ${lengths[0]}.` : 'Nothing has had to wait so far.'
  const named = lengths.flatMap((length, n) => (length ? `${length} ${parts[n].words}` : []))
  return `The last wait took ${named.join(', and ')}.`
}
