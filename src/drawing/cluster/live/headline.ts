// Writes the headline of a system that the user watches while it runs, and the sentence below it. For example:
//
//   The quorum has had no working leader for 1.5 s so far
//   The next timeout is in 0.5 s with Kafka 3.9, and in 1.2 s with Kafka 4.0.
//
// A variant has "activities", which are what it does for its users, such as writes and reads. At each instant, an
// activity works, waits or fails, and `says` so in a sentence. If it waits, the length of the wait completes that
// sentence. For example, it says "The quorum has had no working leader for", and "1.5 s" follows.
//
// `at` is the present instant of the playback, and times are in ms.

import type { Headline } from '../../../analysis/results/result.ts'
import { formatResultDuration } from '../../../base/core/text/duration.ts'
import { lowerFirst } from '../../../base/core/text/grammar.ts'
import { formatNumber } from '../../../base/core/text/number.ts'
import { termOf } from '../../../base/core/timers.ts'
import type { Activity, PresentWait } from '../cluster.ts'
import { formatTimeLeft } from '../describe.ts'
import { recoveriesUpTo } from './phases.ts'
import { findRecentExpiry, keepsExpiring, listAnnouncedTimeouts, type RunningVariant } from './timeouts.ts'

export type LiveVariant = RunningVariant & { readonly name: string }

export type LiveHeadline = Headline & { readonly details: string }

/** The wait of a variant's first activity that waits. */
type VariantWait = PresentWait & { readonly variant: LiveVariant; readonly says: string }

/** The length of a wait so far, which the headline highlights in the color of whoever owns the wait's timer. */
type WaitFigure = Exclude<Headline['sentence'][number], string>

/** A shorter wait is written with tenths of a second. From here on, it would be rounded to 10.0 s. */
const WHOLE_SECONDS_FROM_MS = 9950

/**
 * Returns the headline for the one or two variants that are compared. While all is well, an `invitation` to the user
 * replaces it.
 */
export function writeLiveHeadline(variants: readonly LiveVariant[], at: number, invitation?: string): LiveHeadline {
  const waits = variants.map((variant) => findWait(variant, at)).filter((wait) => wait !== undefined)
  if (waits.length === 0) return writeHeadlineWithoutWait(variants, at, invitation)
  return { sentence: describeWaits(waits, variants.length, at), details: explainWaits(waits, variants, at) }
}

function findWait(variant: LiveVariant, at: number): VariantWait | undefined {
  for (const activity of variant.activities) {
    const { wait, says } = activity.stateAt(at)
    if (wait) return { ...wait, variant, says }
  }
  return undefined
}

/** Returns the headline while no variant waits. It says what works or fails, and names the variants only if they differ. */
function writeHeadlineWithoutWait(
  variants: readonly LiveVariant[],
  at: number,
  invitation: string | undefined,
): LiveHeadline {
  const [firstState, secondState = firstState] = variants.map((variant) => describeActivities(variant, at))
  const differ = firstState !== secondState
  const mainSentence = differ ? `${firstState} with ${variants[0].name}` : firstState
  const otherSentence = differ ? `${secondState} with ${variants[1].name}. ` : ''

  if (variants.some((variant) => isFailing(variant, at)))
    return { sentence: [mainSentence], details: otherSentence.trim() }
  if (invitation)
    return { sentence: [invitation], details: `${mainSentence}. Which timeout will notice a failure first?` }
  return { sentence: [mainSentence], details: otherSentence + describeLastWaits(variants, at) }
}

/** Returns a sentence without its period, such as `Writes work, and reads work`. */
function describeActivities({ activities }: LiveVariant, at: number): string {
  const [first, ...others] = activities.map((activity) => activity.stateAt(at).says)
  return [first, ...others.map((sentence) => lowerFirst(sentence))].join(', and ')
}

function isFailing({ activities }: LiveVariant, at: number): boolean {
  return activities.some((activity) => activity.stateAt(at).tone === 'failed')
}

/** Returns the headline while at least one variant waits. */
function describeWaits(waits: readonly VariantWait[], variantCount: number, at: number): Headline['sentence'] {
  const [first, second = first] = waits
  // A wait `isLongest` if partitions have stopped at different times, and it is that of the first. The headline then says
  // "up to".
  const isUpperBound = waits.some((wait) => wait.isLongest)
  const opening = isUpperBound ? `${first.says} up to ` : `${first.says} `
  const firstFigure = toWaitFigure(first, at)
  const secondFigure = toWaitFigure(second, at)

  const allWaitForSameThing = waits.length === variantCount && first.says === second.says
  if (!allWaitForSameThing) return [opening, firstFigure, ` so far with ${first.variant.name}`]

  // One figure serves both variants if their waits began together. We compare the starts, and not the rounded figures.
  // Those of two waits that began 300 ms apart are equal for only a part of each second, so the headline would keep
  // changing its form.
  if (first.since === second.since) {
    const tone = firstFigure.tone === secondFigure.tone ? firstFigure.tone : 'plain'
    return [opening, { ...firstFigure, tone }, ' so far']
  }
  return [opening, firstFigure, ` with ${first.variant.name}, and `, secondFigure, ` with ${second.variant.name}`]
}

/**
 * Returns the length of a wait so far. It is always in seconds, so that the text around it stays still while it counts
 * up.
 */
function toWaitFigure({ since, timer }: VariantWait, at: number): WaitFigure {
  const waitedMs = Math.max(at - since, 0)
  const decimals = waitedMs < WHOLE_SECONDS_FROM_MS ? 1 : 0
  return { text: `${formatNumber(waitedMs / 1000, decimals)} s`, tone: timer?.owner ?? 'plain' }
}

/** Returns the text below the headline while at least one variant waits. */
function explainWaits(waits: readonly VariantWait[], variants: readonly LiveVariant[], at: number): string {
  const [firstWait] = waits
  const otherVariant = variants.find((variant) => variant !== firstWait.variant)
  if (!otherVariant) return firstWait.reason
  if (waits.length === 1) return `${firstWait.reason} ${describeVariantWithoutWait(otherVariant, at)}`

  // Both variants wait, so `waits` is in the order of `variants`. The text has the first of these that there is:
  // a timeout that has expired, the times until the next timeouts, or the reasons for the waits.
  const expiryTexts = variants.map((variant) => describeExpiries(variant, at))
  if (expiryTexts.some((text) => text !== undefined))
    return waits.map((wait, index) => `${wait.variant.name}: ${expiryTexts[index] ?? wait.reason}`).join(' ')

  const announcement = announceNextTimeouts(waits, variants, at)
  if (announcement) return announcement
  if (firstWait.reason === waits[1].reason) return firstWait.reason
  return waits.map((wait) => `${wait.variant.name}: ${wait.reason}`).join(' ')
}

function describeVariantWithoutWait(variant: LiveVariant, at: number): string {
  if (isFailing(variant, at)) return `With ${variant.name}, ${lowerFirst(describeActivities(variant, at))}.`
  const lastWait = formatLastWait(variant.activities, at)
  if (lastWait) return `With ${variant.name}, the last wait took ${lastWait}.`
  return `With ${variant.name}, nothing is waiting.`
}

/** Says that a variant's timeout keeps expiring, or that one has just expired. Returns undefined if neither is true. */
function describeExpiries(variant: LiveVariant, at: number): string | undefined {
  if (keepsExpiring(variant, at)) return 'The same timeout keeps expiring.'
  const expiry = findRecentExpiry(variant, at)
  return expiry && `The ${termOf(expiry.timed.timer)} has just expired.`
}

/** Says when the next timeout of each variant expires. Returns undefined if that is known for none of them. */
function announceNextTimeouts(
  waits: readonly VariantWait[],
  variants: readonly LiveVariant[],
  at: number,
): string | undefined {
  const clauses: string[] = []
  for (const [index, timer] of listAnnouncedTimeouts(variants, at).entries()) {
    if (timer) clauses.push(`in ${formatTimeLeft(timer.deadline - at)} with ${variants[index].name}`)
  }
  if (clauses.length === 0) return undefined

  const sentence = `The next timeout expires ${clauses.join(', and ')}.`
  const unlimitedWait = waits.find((wait) => !wait.timer)
  return unlimitedWait ? `${sentence} With ${unlimitedWait.variant.name}, no timeout limits this wait.` : sentence
}

/** Says how long the last wait took in each variant. With only one variant, it says so for each activity. */
function describeLastWaits(variants: readonly LiveVariant[], at: number): string {
  const lastWaits =
    variants.length > 1
      ? variants.map(({ name, activities }) => ({ duration: formatLastWait(activities, at), whose: `with ${name}` }))
      : variants[0].activities.map((activity) => ({
          duration: formatLastWait([activity], at),
          whose: `for ${lowerFirst(activity.name)}`,
        }))

  const distinctDurations = new Set(lastWaits.map(({ duration }) => duration))
  if (distinctDurations.size === 1) {
    const [duration] = distinctDurations
    return duration ? `The last wait took ${duration}.` : 'Nothing has had to wait so far.'
  }
  const clauses = lastWaits.filter(({ duration }) => duration).map(({ duration, whose }) => `${duration} ${whose}`)
  return `The last wait took ${clauses.join(', and ')}.`
}

/** Returns the length of the last wait that has ended by `at`, or undefined if there was none. */
function formatLastWait(activities: readonly Activity[], at: number): string | undefined {
  // A recovery is the end of a wait, and `waited` is the length of that wait.
  const lastRecovery = recoveriesUpTo(activities, at).at(-1)
  return lastRecovery && formatResultDuration(lastRecovery.waited)
}
