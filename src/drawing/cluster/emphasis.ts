// The cluster view draws each node as a card, which can have several running timers. This file chooses the one that
// the card emphasizes. Times are in ms.
//
// It is the timeout that expires next. But a healthy system restarts most of its timers long before they expire, and
// those stay calm. For example, a controller has a session of 9 s for each broker, and a heartbeat restarts it every
// 2 s. A session stands out only once its broker has failed, a user waits for it, or half of it is used.

import type { Card, RunningTimer, TimerRow } from './card.ts'

/** What is wrong at an instant, as far as it concerns a card. */
export type Trouble = {
  /** The timers that would end the present waits of users, such as a wait for a leader. */
  readonly awaited: readonly RunningTimer[]
  /** Whether the card's node cannot reach the node of this name. */
  isUnreachable(peer: string): boolean
}

/** In a healthy system, a timer is stopped or restarted before it has used this share of its limit. */
const ROUTINE_SHARE = 0.5
/** While a user waits, a timer is also late after this time, which allows for the time between two heartbeats. */
const MAX_ROUTINE_MS = 5500

/** Returns the timer that a card emphasizes at an instant. The list is empty if all its timers are calm. */
export function chooseEmphasizedTimer(card: Card, at: number, trouble: Trouble): RunningTimer[] {
  // A card can draw a state machine. A timer that `leadsTo` a state is then drawn on the arrow to that state. Such timers are
  // what the card is about, so while one runs, any other timer is emphasized only once half of it is used.
  const arrowTimers = listTimerRows(card)
    .filter((row) => row.leadsTo && row.running)
    .map((row) => row.running)

  for (const timer of listTimersByDeadline(card)) {
    if (!matters(timer, card, at, trouble)) continue
    const canCompete = arrowTimers.length === 0 || arrowTimers.includes(timer) || isPastRoutineShare(timer, at)
    if (canCompete) return [timer]
  }
  return []
}

/** Returns the timers with the ids that a lesson has chosen. If several have the same id, it is the next to expire. */
export function findChosenTimers(card: Card, ids: readonly string[]): RunningTimer[] {
  const timers = listTimersByDeadline(card)
  return ids.map((id) => timers.find((timer) => timer.id === id)).filter((timer) => timer !== undefined)
}

/** Returns whether there is a reason to watch a timer. */
function matters(timer: RunningTimer, card: Card, at: number, { awaited, isUnreachable }: Trouble): boolean {
  // A timer's `peer` is the node that it waits for. Its own node is not compared, so the same timer counts on other nodes
  // too. For example, two candidates both run the election timeout, and either can end the wait.
  const isAwaited = awaited.some(({ id, peer }) => id === timer.id && peer === timer.peer)
  if (isAwaited) return true
  // An interval, such as a backoff, is meant to run out.
  if (timer.isInterval) return false

  if (isPastRoutineShare(timer, at)) return true
  const isUserWaiting = awaited.length > 0
  if (isUserWaiting && at - timer.armedAt > MAX_ROUTINE_MS) return true
  // The timer is not late yet. But if its own node has a fault, or cannot reach its peer, it is likely to expire.
  if (card.fault !== undefined) return true
  return timer.peer !== undefined && isUnreachable(timer.peer)
}

function isPastRoutineShare({ armedAt, deadline }: RunningTimer, at: number): boolean {
  return at - armedAt > ROUTINE_SHARE * (deadline - armedAt)
}

function listTimerRows(card: Card): TimerRow[] {
  return card.sections.flatMap((section) => section.rows).filter((row) => row.kind === 'timer')
}

/** Returns the running timers of a card, the next to expire first. */
function listTimersByDeadline(card: Card): RunningTimer[] {
  return listTimerRows(card)
    .map((row) => row.running)
    .filter((timer) => timer !== undefined)
    .sort((a, b) => a.deadline - b.deadline)
}
