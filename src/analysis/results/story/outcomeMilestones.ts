// Finds the milestones (important events) with which the story of a result ends.
//
// The outcome of a count is its first event, such as the first of 12 rebalances. The outcome of a wait is the event
// that ends it, such as the acknowledgment of a record after 31 s.

import { occurs } from '../../../base/core/measure.ts'
import { type EventIndex, firstEventFrom, NO_EVENT, timeOf } from '../../../base/core/trace/trace.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import { waitEndingOf } from '../picture/waitEnding.ts'
import { findKeyEvent } from '../view.ts'
import type { WaitPart } from '../waits/wait.ts'
import { eventAt, type Milestone } from './milestones.ts'
import type { StorySubject } from './storySubject.ts'

/** If a counted event repeats, the story follows the causes of this many repeats, and those of the last one. */
const MAX_FOLLOWED_REPEATS = 8

/** Returns the outcome, or undefined if the count is 0 or the wait has not ended. */
export function findOutcome(subject: StorySubject): Milestone | undefined {
  const { run, measureId, trace, milestones, explanation } = subject
  if (explanation?.ending)
    return { ...eventAt(trace, explanation.ending.event), role: 'harm', text: explanation.ending.text }
  const isCount = labOf(run.scenario).measures[measureId].unit === 'count'
  const event = isCount ? findEventOfCount(subject) : findEndOfWait(subject)
  if (event === undefined || isRoutineEnd(subject, event)) return undefined
  return milestones.ofEvent(event) ?? { ...eventAt(trace, event), role: 'end' }
}

/** The longest of many ordinary waits can be the first one of a run. If no fault precedes it, it says nothing. */
function isRoutineEnd({ run, variant, measureId, trace, milestones }: StorySubject, event: EventIndex): boolean {
  const firstFaultAt = milestones.faults.at(0)?.at ?? Infinity
  return !occurs(run.readings[variant][measureId]) && timeOf(trace, event) < firstFaultAt
}

/** Returns the event that the measure's reading links to, if it has one. Event 0 is only the start of the run. */
function findLinkedEvent({ run, variant, measureId, trace }: StorySubject): EventIndex | undefined {
  const event = run.readings[variant][measureId]?.event ?? NO_EVENT
  return event > 0 && event < trace.eventCount ? event : undefined
}

/**
 * Returns the event that a story tells for a count. That is usually the one that the reading links to. If that is no harm,
 * but the key event is, which best explains the measure, it is the key event.
 */
function findEventOfCount(subject: StorySubject): EventIndex | undefined {
  const { run, variant, measureId, milestones } = subject
  const linkedEvent = findLinkedEvent(subject)
  if (linkedEvent === undefined) return undefined
  if (milestones.ofEvent(linkedEvent)?.role === 'harm') return linkedEvent
  const keyEvent = findKeyEvent(run, variant, measureId)
  return milestones.ofEvent(keyEvent)?.role === 'harm' ? keyEvent : linkedEvent
}

function findEndOfWait(subject: StorySubject): EventIndex | undefined {
  const { run, variant, measureId, parts } = subject
  const isStillWaiting = run.readings[variant][measureId]?.atLeast
  if (isStillWaiting) return undefined

  const linkedEvent = findLinkedEvent(subject)
  const lastPart = parts.at(-1)
  if (!lastPart) return linkedEvent
  if (linkedEvent !== undefined && canEndWait(subject, linkedEvent, lastPart.to)) return linkedEvent
  // Some readings link to the cause of the wait, and not to its end.
  return searchEndOfPart(subject, lastPart)
}

/**
 * Returns whether the reading's event can be told as the end of the wait. It must not come before that end. Nor may it be a
 * step on the way, such as a fault or an election, unless it gives the application an error.
 */
function canEndWait({ trace, milestones }: StorySubject, event: EventIndex, waitEndAt: number): boolean {
  if (timeOf(trace, event) < waitEndAt) return false
  const milestone = milestones.ofEvent(event)
  if (!milestone || milestone.isFailure) return true
  return milestone.role === 'end' || milestone.role === 'symptom'
}

/** Returns the most telling event of the instant at which a part of a wait ends. */
function searchEndOfPart({ trace, milestones }: StorySubject, part: WaitPart): EventIndex | undefined {
  const milestonesAtEnd = [...milestones.between(part.to, part.to)].filter(({ event }) => event >= 0)
  const mostTelling =
    milestonesAtEnd.find(({ role }) => role === 'election') ??
    milestonesAtEnd.findLast(({ role }) => role === 'expiry' || role === 'change' || role === 'end') ??
    milestonesAtEnd.find(({ role }) => role === 'repair')
  if (mostTelling) return mostTelling.event

  // Without a milestone, the part's own event will do, or else the first event of that instant.
  const routineEvents = [part.event, firstEventFrom(trace, part.to)]
  return routineEvents.find((event) => event >= 0 && event < trace.eventCount && timeOf(trace, event) === part.to)
}

/** Returns the counted events after the first one, if the measure counts disruptions such as rebalances. */
export function findLaterDisruptions(subject: StorySubject, outcome: Milestone | undefined): Milestone[] {
  const { run, variant, measureId, milestones } = subject
  if (!outcome || !labOf(run.scenario).measures[measureId].isDisruption) return []
  const countedEvents = run.readings[variant][measureId]?.events ?? []
  const laterEvents = countedEvents.filter((event) => event > outcome.event)
  const followedEvents = new Set([...laterEvents.slice(0, MAX_FOLLOWED_REPEATS), ...laterEvents.slice(-1)])
  return [...followedEvents].map((event) => milestones.ofEvent(event)).filter((milestone) => milestone !== undefined)
}

/** Returns the expiry that ends the wait. It gets its own line in the story, even if it repeats an earlier one. */
export function findEndingExpiry({ run, variant, measureId, milestones }: StorySubject): Milestone | undefined {
  const { periods = [] } = run.variants[variant].group
  const { timer, period } = waitEndingOf(run, variant, periods, measureId) ?? {}
  if (!timer || period?.end !== 'expired') return undefined

  // An interval of the kernel is the time until it sends a packet again. That is no timeout, so `milestones.expiries` lacks
  // it, and its milestone is made here.
  const isRetransmission = timer.owner === 'kernel' && timer.isInterval
  if (isRetransmission) {
    const text = `The kernel sends its packet to ${period.peer} again.`
    return { role: 'change', key: timer.id, at: period.endedAt, event: period.endEvent, text }
  }
  return milestones.expiries.find(
    ({ at, timed }) => at === period.endedAt && timed.timer.id === timer.id && timed.period.node === period.node,
  )
}

/**
 * Returns the first timeout that gives the application an error while the wait goes on, such as max.block.ms in a wait
 * for metadata.
 */
export function findErrorDuringWait({ milestones, parts }: StorySubject): Milestone | undefined {
  const isDuringWait = (at: number): boolean => parts.some(({ from, to }) => from < at && at < to)
  return milestones.expiries.find((expiry) => expiry.isFailure && isDuringWait(expiry.at))
}
