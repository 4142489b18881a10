// Selects the milestones (important events) that explain one measure of a variant. story.ts then shortens the list.
//
// For a frozen leader, the outcome is the acknowledgment of the record, and its causes are the freeze, an election and a
// request timeout. Those causes are not enough: after two failed attempts, they include only the second. So the event
// that ends each part of the measured wait is selected too. If the measure shows no problem, the list says what happens
// instead: a failure that another measure reports, or else the timer that comes closest to expiring.

import { NO_EVENT } from '../../../base/core/trace/trace.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import { makeupOf } from '../explanations/reasons.ts'
import type { OutlineStep } from '../explanations/table.ts'
import { drawnRunOf, writtenExplanationOf } from '../explanations/written.ts'
import { isBad, isProblem } from '../measures.ts'
import { checksIn } from '../picture/checkLanes.ts'
import { questionOf } from '../picture/pictureQuestion.ts'
import { isStopped, waitsIn } from '../run.ts'
import type { ShownRun } from '../view.ts'
import type { WaitPart } from '../waits/wait.ts'
import {
  findCauses,
  findMilestonesLeadingTo,
  findNamedExpiries,
  findRelevantFaults,
  findTriggers,
} from './causeMilestones.ts'
import { findAvoidedProblem, findExpiriesDuringNearMiss, findOtherHarm } from './harmlessMilestones.ts'
import { eventAt, inOrder, type Milestone, milestonesIn } from './milestones.ts'
import { findEndingExpiry, findErrorDuringWait, findLaterDisruptions, findOutcome } from './outcomeMilestones.ts'
import { isBefore, type StorySubject } from './storySubject.ts'

export type ResultMilestones = {
  /** In order of time. */
  readonly all: readonly Milestone[]
  /** The first counted event, or the end of the wait. Undefined if the count is 0 or the wait has not ended. */
  readonly outcome: Milestone | undefined
  /** The outcome, or the failure that happens instead of it. Later timeouts are not part of the story. */
  readonly explained: Milestone | undefined
  /** The milestones that must remain when the story is shortened. */
  readonly needed: ReadonlySet<Milestone>
  readonly parts: readonly WaitPart[]
}

/** How a story ends. */
type Ending = Pick<ResultMilestones, 'outcome' | 'explained'> & {
  /** A failure or a loss that another measure reports, if the story should tell it. */
  readonly otherHarm: Milestone | undefined
  /** What the story tells besides the outcome: that harm, or else how a problem is avoided. */
  readonly otherEndings: readonly Milestone[]
  /** The counted events after the first one, such as further rebalances. */
  readonly laterDisruptions: readonly Milestone[]
}

/** Returns the milestones that explain a measure in a variant. */
export function resultMilestonesOf(run: ShownRun, variant: number, measureId: string): ResultMilestones {
  const trace = run.traces[variant]
  const parts = waitsIn(run, variant).find((wait) => wait.measure === measureId)?.parts ?? []
  const drawn = drawnRunOf(run, variant, measureId)
  const makeup = isStopped(run, variant) ? [] : makeupOf(run.model, drawn)
  const explanation = writtenExplanationOf(run, variant, measureId)
  const portions = explanation?.portions ?? []
  const explainedEvents = portions.map(({ episodes }) => episodes[0].event).filter((event) => event > 0)
  const milestones = milestonesIn(run, variant)
  const subject = { run, variant, measureId, trace, milestones, parts, makeup, explanation }

  // A lab can choose the steps of a story itself.
  const outline = run.model.outlineOf?.(drawn, explainedEvents)
  const selected = outline ? followOutline(subject, outline) : selectFromRun(subject)
  return withFirstCheckAction(subject, withExplainedSteps(subject, selected))
}

/** Adds the events that the explanation describes and the timeouts that it blames, if the story lacks them. */
function withExplainedSteps(subject: StorySubject, selected: ResultMilestones): ResultMilestones {
  const { all, needed, outcome } = selected
  const steps = (subject.explanation?.steps ?? [])
    .filter(({ event }) => event !== NO_EVENT)
    .map((step) => toMilestone(subject, step))
  const expiries = findNamedExpiries(subject, [...all, ...steps], outcome)
  const isNew = (milestone: Milestone): boolean => all.every(({ event }) => event !== milestone.event)
  const added = [...steps, ...expiries].filter(isNew)
  return { ...selected, all: [...all, ...added].sort(inOrder), needed: new Set([...needed, ...added]) }
}

/** Returns the milestones of the ending, together with its causes and the faults that matter. */
function selectFromRun(subject: StorySubject): ResultMilestones {
  const ending = findEnding(subject)
  const { outcome, explained } = ending
  const needed = listNeeded(subject, ending)
  const causes = listCauses(subject, ending)
  // A result that no fault precedes still has to say that there is one.
  const followsFault = outcome !== undefined && subject.milestones.faults.some(({ at }) => at <= outcome.at)
  const endsEarly = followsFault || isBad(subject.run.readings[subject.variant][subject.measureId])
  const storyEndAt = outcome && endsEarly ? Math.max(...needed.map(({ at }) => at)) : Infinity
  const faults = findRelevantFaults(subject, causes, storyEndAt)
  const all = removeDuplicates([...causes, ...listCompanions(subject, causes), ...faults, ...needed])
  return { all: all.sort(inOrder), outcome, explained, needed: new Set(needed), parts: subject.parts }
}

/** Returns how the story ends. If the measure is a problem, that is its outcome. Otherwise, it is what happens instead. */
function findEnding(subject: StorySubject): Ending {
  const { run, variant, measureId } = subject
  const outcome = findOutcome(subject)
  const laterDisruptions = findLaterDisruptions(subject, outcome)
  const lastOutcome = laterDisruptions.at(-1) ?? outcome

  const measure = labOf(run.scenario).measures[measureId]
  const isCounted = measure.unit === 'count' && outcome !== undefined
  if (isCounted || isProblem(measure, run.readings[variant][measureId])) {
    return { outcome, laterDisruptions, explained: lastOutcome, otherHarm: undefined, otherEndings: [] }
  }

  const otherHarm = findOtherHarm(subject)
  const otherEndings = otherHarm ? [otherHarm] : findAvoidedProblem(subject, outcome)
  return { outcome, laterDisruptions, explained: otherHarm ?? lastOutcome, otherHarm, otherEndings }
}

/** Returns the milestones that even a short story has. */
function listNeeded(subject: StorySubject, { outcome, otherEndings, laterDisruptions }: Ending): Milestone[] {
  const needed = outcome ? [outcome, ...otherEndings] : [...otherEndings]
  const endsWithFailure = needed.some(({ isFailure }) => isFailure)

  const endingExpiry = findEndingExpiry(subject)
  if (endingExpiry) needed.push(endingExpiry)
  needed.push(...listCompanions(subject, needed))
  // An error during the wait is told only if the story does not already end with one.
  const error = endsWithFailure ? undefined : findErrorDuringWait(subject)
  if (error) needed.push(error)
  const lastDisruption = laterDisruptions.at(-1)
  if (lastDisruption) needed.push(lastDisruption)
  return needed
}

/** Returns the milestones that lead to the ending. */
function listCauses(subject: StorySubject, ending: Ending): Milestone[] {
  const { outcome, explained, otherHarm, otherEndings, laterDisruptions } = ending
  // A cause must come before the outcome. A timeout must also come before `explained`, which can be an earlier failure.
  const causesOfOutcome = findMilestonesLeadingTo(subject, outcome)
    .filter((cause) => isBefore(cause, outcome))
    .filter((cause) => !cause.timed || isBefore(cause, explained))
  const causesOfNearMiss = otherEndings
    .flatMap((milestone) => findExpiriesDuringNearMiss(subject, milestone))
    .filter((expiry) => isBefore(expiry, explained))
  // These are the faults and timeouts behind the later disruptions.
  const triggers = findTriggers(subject, outcome, laterDisruptions)
  const timeoutsBeforeHarm = otherHarm ? findCauses(subject, otherHarm.event).filter((cause) => cause.timed) : []
  return [...causesOfOutcome, ...causesOfNearMiss, ...triggers, ...timeoutsBeforeHarm]
}

/** Returns the events that are told together with these milestones, such as the first write of a duplicate. */
function listCompanions(subject: StorySubject, milestones: readonly Milestone[]): Milestone[] {
  return milestones
    .map((milestone) => milestone.companion)
    .filter((companion) => companion !== undefined)
    .map((companion) => toMilestone(subject, companion))
}

/** Keeps the last milestone of each event. One without an event, and a timer that just misses its limit, stand alone. */
function removeDuplicates(milestones: readonly Milestone[]): Milestone[] {
  const byEvent = new Map<number | Milestone, Milestone>()
  for (const milestone of milestones) {
    const standsAlone = milestone.event < 0 || milestone.role === 'miss'
    byEvent.set(standsAlone ? milestone : milestone.event, milestone)
  }
  return [...byEvent.values()]
}

/** Returns the steps that the lab has chosen, with the faults. */
function followOutline(subject: StorySubject, outline: readonly OutlineStep[]): ResultMilestones {
  const { run, variant, measureId, parts } = subject
  const steps = outline.map((step) => toMilestone(subject, step))
  const { value = 0, atLeast } = run.readings[variant][measureId] ?? {}
  const isOpenWait = atLeast && labOf(run.scenario).measures[measureId].unit !== 'count'
  // The lab's last step is the outcome, unless nothing has happened, or the run ends during the wait (`atLeast`).
  const outcome = value > 0 && !isOpenWait ? steps.at(-1) : undefined

  // Timeouts are not marked as needed, so that their repeats can be counted in one step.
  const needed = new Set(steps.filter((step, index) => step === outcome || (!step.timed && !outline[index].isMinor)))
  // The exception is the timeout that ends the wait, unless the lab has its own sentence for that event.
  const endingExpiry = findEndingExpiry(subject)
  const isToldByLab = steps.some((step) => step !== endingExpiry && step.event === endingExpiry?.event)
  if (endingExpiry && !isToldByLab) needed.add(endingExpiry)

  const faults = findRelevantFaults(subject, [], outcome?.at ?? Infinity)
  const all = [...new Set([...faults, ...steps, ...needed])].sort(inOrder)
  const explained = steps.find(({ role }) => role === 'election') ?? outcome
  return { all, outcome, explained, needed, parts }
}

/**
 * Returns the milestone for a step of the lab's outline, or for a companion. That is the event's usual one, unless the lab gives it its own
 * text.
 */
function toMilestone({ trace, milestones }: StorySubject, { event, text }: OutlineStep): Milestone {
  const usualMilestone = milestones.ofEvent(event)
  if (usualMilestone && text === undefined) return usualMilestone
  const role = usualMilestone?.role === 'election' ? 'election' : 'change'
  return { ...eventAt(trace, event), role, text }
}

/**
 * Some timers check something at each expiry, and act only if they must. If the picture has a lane for such a timer,
 * this adds the first time that it acts, unless that is after the outcome.
 */
function withFirstCheckAction({ run, variant, trace }: StorySubject, selected: ResultMilestones): ResultMilestones {
  const timer = run.model.timers?.(run.scenario, variant).find(({ checks }) => checks)
  if (!timer) return selected
  const groups = run.variants.map(({ group }) => group)
  const hasLane = questionOf(run, groups).timers.includes(timer.id)
  if (!hasLane) return selected
  const action = checksIn(run, variant, timer)?.firstAction
  if (!action) return selected

  const milestone: Milestone = { ...eventAt(trace, action.event), role: 'change', text: action.text, isAside: true }
  const isAlreadySelected = selected.all.some(({ event }) => event === milestone.event)
  const isAfterOutcome = selected.outcome !== undefined && milestone.at > selected.outcome.at
  if (isAlreadySelected || isAfterOutcome) return selected
  return { ...selected, all: [...selected.all, milestone].sort(inOrder) }
}
