// Chooses the timers that a card draws strongest. Times are in ms.
//
// It is the timeout that expires next. But a healthy system restarts most of its timers long before they expire, and
// those stay calm. For example, a controller has a session of 9 s for each broker, and a heartbeat restarts it every
// 2 s. A session stands out only once its broker has failed, a user waits for it, or half of it is used.

import type { Card, RunningTimer } from './card.ts'

/** What is wrong at an instant, as far as it concerns a card. */
export type Trouble = {
  /** The timers that would end the present waits. */
  readonly awaited: readonly RunningTimer[]
  isUnreachable(peer: string): boolean
}

/** A routine period ends before this share of its limit. While a user waits, it must also end within the time between 2 heartbeats. */
const ROUTINE = { share: 0.5, time: 5500 }

/** The next to expire comes first. */
const timersOn = ({ sections }: Card): RunningTimer[] =>
  sections
    .flatMap(({ rows }) => rows.flatMap((row) => (row.kind === 'timer' && row.running) || []))
    .sort((a, b) => a.deadline - b.deadline)

/** At most 1 timer. */
export function nextTimeout(card: Card, at: number, { awaited, isUnreachable }: Trouble): RunningTimer[] {
  const matters = ({ id, peer, armedAt, deadline, isInterval }: RunningTimer): boolean => {
    // Other nodes race with the awaited one if they run the same timer for the same peer, as 2 candidates do.
    if (awaited.some((each) => each.id === id && each.peer === peer)) return true
    const isLate =
      at - armedAt > Math.min(ROUTINE.share * (deadline - armedAt), awaited.length > 0 ? ROUTINE.time : Infinity)
    return !isInterval && (isLate || card.fault !== undefined || (peer !== undefined && isUnreachable(peer)))
  }
  // The timers on the arrow of a state machine are the subject of their card. Another one competes only when it is late.
  const onArrows = card.sections.flatMap(({ rows }) =>
    rows.map((row) => row.kind === 'timer' && row.leadsTo && row.running),
  )
  const canCompete = (timer: RunningTimer): boolean =>
    !onArrows.some(Boolean) ||
    onArrows.includes(timer) ||
    at - timer.armedAt > ROUTINE.share * (timer.deadline - timer.armedAt)
  return timersOn(card).filter(matters).filter(canCompete).slice(0, 1)
}

/** The next to expire of each of these timers. */
export const chosenTimers = (card: Card, ids: readonly string[]): RunningTimer[] =>
  ids.flatMap((id) => timersOn(card).find((timer) => timer.id === id) ?? [])
