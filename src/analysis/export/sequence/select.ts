// Chooses what a sequence diagram shows if a range has too many messages or notes.

import { kindOf, ruleOf, type Trace, timeOf } from '../../../base/core/trace/trace.ts'
import { type SequenceMessage, type SequenceNote, seriesKeyOf } from '../../results/sequence.ts'

/** Divides `limit` among one or two sections of these sizes. Each gets what the other leaves of its half. */
export function shareLimit(limit: number, [first, second = 0]: readonly number[]): readonly number[] {
  const ofFirst = Math.min(first, Math.max(Math.floor(limit / 2), limit - second))
  return [ofFirst, limit - ofFirst]
}

/** Takes the first item of each kind, then the second of each, and so on. Frequent kinds cannot displace rare ones. */
function takeInRounds<Item>(items: readonly Item[], limit: number, kindOfItem: (item: Item) => string): Item[] {
  const counts = new Map<string, number>()
  const rounds = Array.from({ length: limit }, (): Item[] => [])
  for (const item of items) {
    const kind = kindOfItem(item)
    const round = counts.get(kind) ?? 0
    counts.set(kind, round + 1)
    rounds[round]?.push(item)
  }
  return rounds.flat().slice(0, limit)
}

/** Prefers those near `focus` (ms), and keeps their order. Half of `limit` is reserved for lost messages. */
export function selectMessages(
  messages: readonly SequenceMessage[],
  limit: number,
  focus: number,
): readonly SequenceMessage[] {
  if (messages.length <= limit) return messages
  const nearest = messages
    .filter(({ isRoutine }) => !isRoutine)
    .sort((a, b) => Math.abs(a.at - focus) - Math.abs(b.at - focus))
  const parts = [nearest.filter(({ isLost }) => isLost), nearest.filter(({ isLost }) => !isLost)]
  const limits = shareLimit(
    limit,
    parts.map(({ length }) => length),
  )
  const chosen = new Set(parts.flatMap((part, i) => takeInRounds(part, limits[i], seriesKeyOf)))
  return messages.filter((message) => chosen.has(message))
}

/** Prefers those near `focus` (ms). */
export function selectNotes(
  trace: Trace,
  notes: readonly SequenceNote[],
  limit: number,
  focus: number,
): SequenceNote[] {
  const distance = ({ event }: SequenceNote): number => Math.abs(timeOf(trace, event) - focus)
  const nearest = notes.toSorted((a, b) => distance(a) - distance(b))
  return takeInRounds(nearest, limit, ({ event }) => `${kindOf(trace, event)} ${ruleOf(trace, event).id}`)
}
