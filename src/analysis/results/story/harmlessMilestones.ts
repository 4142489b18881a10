// Finds the milestones (important events) to tell if the measure of a story shows no problem.
//
// The story then says what happens instead. For example, a record is not duplicated, but fails. If nothing goes wrong at
// all, it says how the variant avoids the problem of another one, and which timer comes closest to expiring: "The
// response arrives after 25 s, within the request timeout of 30 s". That is a near miss, with the role `miss`.

import { kindOf } from '../../../base/core/trace/trace.ts'
import { isBad, measuresBySeverity } from '../measures.ts'
import { questionOf } from '../picture/pictureQuestion.ts'
import { nearestToExpiryOf } from '../picture/shownPeriods.ts'
import { waitsIn } from '../run.ts'
import { partsOf } from '../waits/wait.ts'
import type { Milestone } from './milestones.ts'
import type { StorySubject } from './storySubject.ts'

/** A timer that starts again within this share of its limit, as with each heartbeat, is not worth a step. */
const ROUTINE_SHARE = 0.1
/** A timer that uses less of its limit is worth a step only if it explains something. */
const NEAR_SHARE = 0.5

/** Returns the worst failure or loss that any measure of the variant reports. */
export function findOtherHarm({ run, variant, milestones }: StorySubject): Milestone | undefined {
  for (const measureId of measuresBySeverity(run, [variant])) {
    const reading = run.readings[variant][measureId]
    if (!reading || !isBad(reading)) continue
    const milestone = milestones.ofEvent(reading.event)
    if (milestone?.role === 'harm' || milestone?.isFailure) return milestone
  }
  return undefined
}

/** Returns the milestones that show how a variant without any harm avoids the problem. */
export function findAvoidedProblem(subject: StorySubject, outcome: Milestone | undefined): Milestone[] {
  const counterpart = findCounterpartOfLongWait(subject, outcome)
  const nearMiss = findNearMiss(subject)
  return nearMiss ? [...counterpart, nearMiss] : counterpart
}

/**
 * Returns the events to compare with another variant's long wait, if this variant's measured wait ends before that one
 * starts. For example, a later record hangs in the other variant. Here, a short idle timeout prevents that, so the slowest
 * record is the first one. This returns the expiry of the idle timeout and the success of the later record.
 */
function findCounterpartOfLongWait(subject: StorySubject, outcome: Milestone | undefined): Milestone[] {
  const { trace, milestones } = subject
  const longWaitStartAt = findLatestProblemStart(subject)
  if (outcome?.role !== 'end' || outcome.at >= longWaitStartAt) return []

  for (const milestone of milestones.between(longWaitStartAt, Infinity)) {
    const isLikeOutcome = milestone.role === 'end' && kindOf(trace, milestone.event) === kindOf(trace, outcome.event)
    if (!isLikeOutcome) continue
    const expiryInBetween = milestones.expiries.find(({ at }) => outcome.at < at && at <= milestone.at)
    return expiryInBetween ? [expiryInBetween, milestone] : [milestone]
  }
  return []
}

/** Returns the latest time in ms at which the measured wait starts in a variant where it is a problem, or else 0. */
function findLatestProblemStart({ run, measureId }: StorySubject): number {
  let latestStartAt = 0
  for (const [variant, readings] of run.readings.entries()) {
    if (!isBad(readings[measureId])) continue
    const firstPart = partsOf(waitsIn(run, variant), measureId).at(0)
    if (firstPart) latestStartAt = Math.max(latestStartAt, firstPart.from)
  }
  return latestStartAt
}

/** Returns the end of the period in the picture that comes closest to its deadline without expiring, if it is worth telling. */
function findNearMiss({ run, variant, measureId, milestones, explanation }: StorySubject): Milestone | undefined {
  const groups = run.variants.map(({ group }) => group)
  // The question names the measure and the timers that the picture draws. Only those timers are considered.
  const question = { ...questionOf(run, groups), measure: measureId }
  const nearest = nearestToExpiryOf(run, variant, groups[variant].periods ?? [], question)
  if (!nearest || nearest.period.end === 'running') return undefined

  const { end, armedAt, endedAt, deadline, endEvent } = nearest.period
  // An early reset is routine, and not worth a step. The exception is a timer that a response resets (`racesWith`), such as
  // the fetch timeout.
  const isRoutineReset = end === 'reset' && endedAt - armedAt < ROUTINE_SHARE * (deadline - armedAt)
  if (isRoutineReset && !nearest.timer.racesWith) return undefined
  const { id } = nearest.timer
  const isNear = endedAt - armedAt >= NEAR_SHARE * (deadline - armedAt)
  const isNamed = explanation?.timers?.includes(id)
  const expiresElsewhere = groups.some(
    ({ periods = [] }, other) =>
      other !== variant && periods.some((each) => each.timer === id && each.end === 'expired'),
  )
  const isCompared = expiresElsewhere && (end !== 'reset' || nearest.timer.racesWith !== undefined)
  if (!isNear && !isNamed && !isCompared) return undefined

  // What happens before the first fault says nothing about that fault.
  const firstFaultAt = milestones.faults.at(0)?.at ?? 0
  if (endedAt < firstFaultAt) return undefined
  // A period that another timeout ends has not ended in time.
  if (milestones.expiries.some(({ at }) => at === endedAt)) return undefined
  return { role: 'miss', key: 'miss', at: endedAt, event: endEvent, timed: nearest }
}

/**
 * Returns the timeouts on the same node during a near miss. For example, a request times out, and its retry is just in
 * time for the delivery timeout. The list is empty for any other milestone.
 */
export function findExpiriesDuringNearMiss({ milestones }: StorySubject, milestone: Milestone): Milestone[] {
  if (milestone.role !== 'miss' || !milestone.timed) return []
  const { node, armedAt, endedAt } = milestone.timed.period
  return milestones.expiries.filter(({ at, timed }) => timed.period.node === node && armedAt < at && at < endedAt)
}
