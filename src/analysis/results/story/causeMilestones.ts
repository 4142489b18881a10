// Finds the milestones (important events) that lead to a result: its faults, its timeouts, and the changes in between.
//
// Each event in a trace has a chain of causes, and this file follows several of them. For example, a client waits 262 s
// for metadata, and the kernel gives up on two connections. The chain of the response has only the second timeout. The
// first one is found as the end of an earlier part of the wait.

import { lengthOf, totalLengthOf } from '../../../base/core/range.ts'
import { timerWithKey } from '../../../base/core/timers.ts'
import { type EventIndex, fieldOf, NO_EVENT, timeOf } from '../../../base/core/trace/trace.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import { isBad } from '../measures.ts'
import { untestedIn } from '../notes/untested.ts'
import type { Run } from '../run.ts'
import { collectCauseEvents, findKeyEvent } from '../view.ts'
import type { WaitPart } from '../waits/wait.ts'
import { eventAt, type Milestone } from './milestones.ts'
import { isBefore, type StorySubject } from './storySubject.ts'

/** The causes of this many of the largest portions of a result are followed. */
const MAX_FOLLOWED_PORTIONS = 4
/** The end of a backoff or another interval is a milestone if the interval takes at least this share of the wait. */
const MIN_INTERVAL_SHARE = 0.3
/** The harm with which a part of the wait begins is a milestone if the part takes at least this share. */
const MIN_HARM_SHARE = 0.1
/** A result that links to no event is explained by the first milestones of the run, up to this many. */
const MAX_FIRST_MILESTONES = 12

/** Returns the milestones behind the outcome and behind the parts of its wait. They are unsorted, and can repeat. */
export function findMilestonesLeadingTo(subject: StorySubject, outcome: Milestone | undefined): Milestone[] {
  const { run, variant, measureId, trace, parts, makeup } = subject
  // Event 0 is only the start of the run.
  const isRealEvent = (event: EventIndex): boolean => event > 0 && event < trace.eventCount
  // A reading links to the event that shows it, such as the first failed record.
  const readingEvent = run.readings[variant][measureId]?.event ?? NO_EVENT
  if (!isRealEvent(readingEvent) && parts.length === 0) return listFirstMilestones(subject)

  const minIntervalMs = MIN_INTERVAL_SHARE * totalLengthOf(parts)
  const intervalEnds = parts
    .filter((part) => lengthOf(part) >= minIntervalMs)
    .filter((part) => isRealEvent(part.event))
    .map((part) => markEndOfInterval(subject, part))
    .filter((milestone) => milestone !== undefined)

  // Follow the chains of the outcome, the reading, the event that the picture opens with, and the largest portions.
  const keyEvent = findKeyEvent(run, variant, measureId)
  const portionEvents = makeup.slice(0, MAX_FOLLOWED_PORTIONS).map(({ main }) => main.event)
  const followedEvents = new Set([outcome?.event ?? readingEvent, readingEvent, keyEvent, ...portionEvents])
  const causes = [...followedEvents].filter(isRealEvent).flatMap((event) => findCauses(subject, event))

  // The ends of the other parts can be milestones too, but their causes are not followed.
  const partEndEvents = parts.map((part) => part.event)
  return [...intervalEnds, ...causes, ...toCauseMilestones(subject, partEndEvents), ...findHarmsAtPartStarts(subject)]
}

/** Returns the harms with which parts of the wait begin, such as a leader that starts to reject writes. */
function findHarmsAtPartStarts({ milestones, parts }: StorySubject): Milestone[] {
  const longParts = parts.filter((part) => lengthOf(part) >= MIN_HARM_SHARE * totalLengthOf(parts))
  const atStarts = longParts.flatMap(({ from }) => [...milestones.between(from, from)])
  return atStarts.filter(({ role }) => role === 'harm')
}

/**
 * Returns an expiry of each timeout that the explanation names, so that the line and Why agree. It is the last one up to the
 * explained episode, or else the first one. A timeout that is `told` already is left out.
 */
export function findNamedExpiries(
  { milestones, makeup, explanation }: StorySubject,
  told: readonly Milestone[],
  outcome: Milestone | undefined,
): Milestone[] {
  const explainedAt = makeup.at(0)?.episodes[0].to ?? 0
  const named: Milestone[] = []
  for (const timerId of explanation?.timers ?? []) {
    if (told.some(({ timed }) => timed?.timer.id === timerId)) continue
    const expiries = milestones.expiries.filter((each) => each.timed.timer.id === timerId && isBefore(each, outcome))
    const expiry = expiries.findLast(({ at }) => at <= explainedAt) ?? expiries.at(0)
    if (expiry) named.push(expiry)
  }
  return named
}

/** Returns the milestones in the chain of causes of an event, which includes the event itself. */
export function findCauses(subject: StorySubject, event: EventIndex): Milestone[] {
  const chain = collectCauseEvents(subject.run, { variant: subject.variant, event })
  return toCauseMilestones(subject, chain.events)
}

/** Returns the milestones of those events that are not routine, and can be a cause. */
function toCauseMilestones({ milestones }: StorySubject, events: Iterable<EventIndex>): Milestone[] {
  const causes: Milestone[] = []
  for (const event of events) {
    // If an event only repeats an earlier one, as a retransmission does, the story tells the earlier one.
    const originalEvent = milestones.ofEvent(event)?.repeats ?? event
    const milestone = milestones.ofEvent(originalEvent)
    if (milestone && canBeCause(milestone)) causes.push(milestone)
  }
  return causes
}

/** The end of a wait is told only as the outcome, and a symptom only during playback. */
const canBeCause = ({ role }: Milestone): boolean => role !== 'end' && role !== 'symptom'

/** Returns a milestone for the end of a long backoff or another interval, which would otherwise be a routine event. */
function markEndOfInterval({ run, variant, trace }: StorySubject, part: WaitPart): Milestone | undefined {
  // A part's rule is what ends it, such as the backoff of `retry.backoff.ms`.
  const settingKey = part.rule.setting
  const endsWithItsEvent = part.to === timeOf(trace, part.event)
  if (!settingKey || !endsWithItsEvent) return undefined
  // A timeout already has a milestone.
  const timer = timerWithKey(run.model.timers?.(run.scenario, variant) ?? [], settingKey)
  if (timer && !timer.isInterval) return undefined
  return { ...eventAt(trace, part.event), role: 'change', text: `The wait for ${part.label} ends.` }
}

/** Returns the first milestones of the run, without its faults, minor events, and most changes before the first timeout. */
function listFirstMilestones({ run, variant, measureId, milestones }: StorySubject): Milestone[] {
  // A problem without an event of its own, such as a growing lag, is not explained by the harms of other measures.
  const skipsHarms = isBad(run.readings[variant][measureId])
  const firstFaultAt = milestones.faults.at(0)?.at ?? Infinity
  const firstTimeoutAt = milestones.expiries.at(0)?.at ?? Infinity
  // A lab that counts steps has no timeouts, so all its changes stay.
  const changesCountFromMs = labOf(run.scenario).steps ? 0 : firstTimeoutAt

  const firstMilestones: Milestone[] = []
  for (const milestone of milestones.between(Math.min(changesCountFromMs, firstFaultAt), Infinity)) {
    if (!canBeCause(milestone) || milestone.isMinor || milestones.faults.includes(milestone)) continue
    if (skipsHarms && milestone.role === 'harm') continue
    const isEarlyChange = milestone.role === 'change' && milestone.at < changesCountFromMs
    // A companion is another event that is told with this one, such as the first write of a duplicate.
    if (isEarlyChange && !milestone.companion) continue
    firstMilestones.push(milestone)
    if (firstMilestones.length === MAX_FIRST_MILESTONES) break
  }
  return firstMilestones
}

/** Returns the faults and timeouts that cause the later counted events, and those in a schedule up to the outcome. */
export function findTriggers(
  subject: StorySubject,
  outcome: Milestone | undefined,
  laterDisruptions: readonly Milestone[],
): Milestone[] {
  const triggers = laterDisruptions.flatMap(({ event }) => findCauses(subject, event)).filter(isTrigger)
  if (!outcome || !labOf(subject.run.scenario).steps) return triggers
  // In a lab with a schedule, faults and timeouts are steps, so the run has no list of them.
  const earlierSteps = [...subject.milestones.between(0, outcome.at)].filter((step) => isBefore(step, outcome))
  return [...triggers, ...earlierSteps.filter(isTrigger)]
}

const isTrigger = ({ role }: Milestone): boolean => role === 'fault' || role === 'expiry'

/**
 * Returns the faults that a story tells, each with its repair, up to `storyEndAt` ms. Those are the faults among `causes`,
 * and those that have an effect and are not over before the wait starts. `causes` can lack any fault, as when a client
 * waits for a response that never comes. Then every fault that has an effect is returned.
 */
export function findRelevantFaults(
  { run, variant, trace, milestones, parts }: StorySubject,
  causes: readonly Milestone[],
  storyEndAt: number,
): Milestone[] {
  const readFaultIndex = (milestone: Milestone): number => fieldOf(trace, milestone.event, 'fault')
  const startsAndRepairs = milestones.faults.filter(({ at }) => at <= storyEndAt)
  const starts = startsAndRepairs.filter(({ role }) => role === 'fault')
  const repairs = startsAndRepairs.filter(({ role }) => role === 'repair')
  const isAnyFaultACause = starts.some((start) => causes.includes(start))
  // A count has no wait, so its first cause takes that place.
  const waitStartAt = parts.at(0)?.from ?? Math.min(...causes.map(({ at }) => at))

  const relevant: Milestone[] = []
  for (const start of starts) {
    const faultIndex = readFaultIndex(start)
    const repair = repairs.find(
      (candidate) => candidate.event > start.event && readFaultIndex(candidate) === faultIndex,
    )
    if (!causes.includes(start)) {
      const endsBeforeWait = repair !== undefined && repair.at <= waitStartAt
      if (isAnyFaultACause && endsBeforeWait) continue
      if (hasNoEffectOnResult(run, variant, faultIndex)) continue
    }
    relevant.push(start)
    if (repair) relevant.push(repair)
  }
  return relevant
}

/** Returns whether a fault does nothing in this run, or nothing that the application could notice. */
function hasNoEffectOnResult(run: Run, variant: number, faultIndex: number): boolean {
  return untestedIn(run, variant).faults.some(({ fault, isIncomplete }) => fault === faultIndex && !isIncomplete)
}
