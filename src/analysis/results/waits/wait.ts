// A measured wait and its parts. A lab divides it once. Its lane, its details and its likely causes follow from that.

import { groupBy } from '../../../base/core/groupBy.ts'
import type { Tone } from '../../../base/core/lanes/lane.ts'
import { type Range, totalLengthOf } from '../../../base/core/range.ts'
import type { Rule } from '../../../base/core/trace/rules.ts'
import type { EventIndex } from '../../../base/core/trace/trace.ts'

/** A running timeout. It starts at `armedAt`, is due at `deadline`, and stops running at `to`. Times are in ms. */
export type WaitTimer = {
  /** Its usual key, if `key` has shortened it. librdkafka ends a request together with its first record. */
  readonly ownKey?: string

  readonly key: string
  readonly armedAt: number
  readonly deadline: number
  readonly to: number
}

/** A stretch of a measured wait with one reason, such as the 30 s until a request times out. Times are in ms. */
export type WaitPart = {
  /** It follows `waits for`: `a response`. */
  readonly label: string
  readonly from: number
  readonly to: number
  /** The event that ends it, or else the one that explains it. */
  readonly event: EventIndex
  /** What ends it, or would. */
  readonly rule: Rule
  /** The timeout that limits it, which can have started earlier. */
  readonly timer?: WaitTimer | undefined
  /** The start of the work that it waits for, such as a batch. Timers that expire during that work decide nothing. */
  readonly workFrom?: number
  /** The whole length of the backoff that ends it, if it can be only a piece of that. */
  readonly backoff?: number
  /** Its timer has started before it, so it is only the rest of that period. */
  readonly isRest?: boolean
  /** It ends before its backoff or timeout does, as when the partition gets another leader. */
  readonly isCutShort?: boolean
  /** It is only the travel time of messages, even if a fault happens to end just before it does. */
  readonly isRoundTrip?: boolean
  /** The error with which a broker rejects the attempts of this time. */
  readonly error?: string | undefined
  /** It waits for work that is ahead of it. */
  readonly isBacklog?: boolean
  /** A timeout has expired, and the process has not checked it yet. */
  readonly isLate?: boolean
  /** Replaces the color that follows from the rule. */
  readonly tone?: Tone | undefined
}

/** The parts are in the order of their starts. */
export type Wait = {
  readonly measure: string
  readonly parts: readonly WaitPart[]
  /** The key of the limit at which the wait fails, if it does. */
  readonly deadline?: string | undefined
  /** The application ends the wait, as with the timeout of close(). */
  readonly isAborted?: boolean
  /** It fails after a number of attempts, so each backoff adds to it. */
  readonly exhaustsRetries?: boolean
  /** The node whose response ends the wait, as faults number it. */
  readonly respondingNode?: number | undefined
  /** The measure counts failures, and this is the wait of the first one. */
  readonly isOfCount?: true
}

/** Whether a limit ends the wait, whatever its parts are. */
export const endsAtLimit = ({ deadline, isAborted = false }: Wait): boolean => deadline !== undefined || isAborted

/** The parts in a range of time, cut to it. */
export const partsWithin = <Part extends Range>(parts: readonly Part[], { from, to }: Range): Part[] =>
  parts
    .map((part) => ({ ...part, from: Math.max(part.from, from), to: Math.min(part.to, to) }))
    .filter((part) => part.to > part.from)

/** The parts with the same label and setting. Its own fields are those of the longest. `total` is in ms. */
export type Share<Part> = Part & { readonly total: number; readonly count: number }

/** The largest first. */
export function sharesOf<Part extends WaitPart>(
  parts: readonly Part[],
  keyOf = ({ label, rule }: Part): string => `${label} ${rule.setting ?? rule.id}`,
): Share<Part>[] {
  const groups = groupBy(parts, keyOf)
  const shares = [...groups.values()].map((group) => ({
    total: totalLengthOf(group),
    // The rest of a period that follows another has run beside it, such as the fetch timeouts of two followers.
    count: group.filter((part, n) => n === 0 || !part.isRest || part.from !== group[n - 1].to).length,
    ...group.reduce((a, b) => (b.to - b.from > a.to - a.from ? b : a)),
  }))
  return shares.sort((a, b) => b.total - a.total)
}

/**
 * A client can wait for several connections at once. That time counts once, for the part that began first, so that the
 * parts add up to the wait.
 */
export function withoutOverlaps({ parts, ...wait }: Wait): Wait {
  const kept: WaitPart[] = []
  let countedUntil = 0
  for (const part of parts) {
    const from = Math.max(part.from, countedUntil)
    countedUntil = Math.max(countedUntil, part.to)
    if (from === part.from) kept.push(part)
    else if (part.to > from) kept.push({ ...part, from })
  }
  return { ...wait, parts: kept }
}

/** The parts of the wait that a measure is about. Empty for a count. */
export const partsOf = (waits: readonly Wait[], id: string): readonly WaitPart[] =>
  waits.find(({ measure, isOfCount }) => measure === id && !isOfCount)?.parts ?? []
