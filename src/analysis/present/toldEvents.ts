// Chooses the events of a variant that a presentation tells, one in each step. It takes them from the milestones of the
// run.
//
// It starts with the story, which is the few milestones that lead to the result. A presentation has more room than that. So
// it adds each fault and repair, and after each of those the first new leader and the first expiry of each drawn timer.
//
// Of many repeats, it tells the first and the last, and folds the others into the last step. A rolling restart of 6
// consumers has the shutdown and the return of the first, and 1 step for the other 5. All times are in ms.

import { groupBy } from '../../base/core/groupBy.ts'
import { formatOrdinal } from '../../base/core/text/grammar.ts'
import { questionOf } from '../results/picture/pictureQuestion.ts'
import { inOrder, type Milestone, type Milestones, milestonesIn } from '../results/story/milestones.ts'
import { tell } from '../results/story/sentences.ts'
import { storyOf } from '../results/story/story.ts'
import type { ShownRun } from '../results/view.ts'

export type ToldEvent = Pick<Milestone, 'event' | 'at'> & {
  readonly text: string
  /** The milestone, after the earlier repeats that are folded into it. */
  readonly milestones: readonly Milestone[]
}

/** The milestones of one step, in order. The step tells the last of them. */
type Step = readonly Milestone[]

/** More repeats than this are folded. */
const MAX_REPEATS = 3
/** This many changes are told after the first repair of a fault that repeats. */
const MAX_CHANGES_AFTER_REPAIR = 2

/** Returns the events in order. A timeout after `axisEndAt` is left out, unless the story or the faults go on that long. */
export function toldEventsOf(run: ShownRun, variant: number, measureId: string, axisEndAt: number): ToldEvent[] {
  // Each step of the story is a list of milestones that repeat each other.
  const storySteps = storyOf(run, variant, measureId).steps.map(({ alike }) => alike)
  const milestones = chooseMilestones(run, variant, storySteps.flat(), axisEndAt)

  // The first milestone of each step of the story is told in any case. Repeats have the same key.
  const mustBeTold = new Set(storySteps.map((repeats) => repeats[0]))
  const repeatsByKey = groupBy(milestones, ({ key }) => key)
  const foldedSteps = [...repeatsByKey.values()].flatMap((repeats) => foldRepeats(repeats, mustBeTold))
  const steps = joinRepeatedFault(foldedSteps, mustBeTold).sort((a, b) => inOrder(getLast(a), getLast(b)))

  const repeatNumbers = new Map<Milestone, number>()
  for (const repeats of storySteps) {
    for (const [index, milestone] of repeats.entries()) repeatNumbers.set(milestone, index + 1)
  }
  return steps.map((step) => {
    const { event, at, text } = tell(run, variant, getLast(step))
    const repeatNumber = repeatNumbers.get(getLast(step)) ?? 1
    return { event, at, milestones: step, text: describeStep(step, text, repeatNumber) }
  })
}

const getLast = (step: Step): Milestone => step[step.length - 1]

/** Returns the milestones of the story and those that a presentation adds, in order. */
function chooseMilestones(run: ShownRun, variant: number, story: readonly Milestone[], axisEndAt: number): Milestone[] {
  const all = milestonesIn(run, variant)
  const chosen = [...story, ...all.faults, ...findNewLeaders(all, story), ...findChangesAfterFirstRepair(all)]
  let endAt = axisEndAt
  for (const { at } of chosen) endAt = Math.max(endAt, at)

  const laneGroups = run.variants.map(({ group }) => group)
  const drawnTimerIds = questionOf(run, laneGroups).timers
  // After each fault or repair, a timer is told only once. So an expiry is identified by its timer and by the time of
  // the last fault or repair (`lastChangeAt`). `newExpiries` has only the first one of each such pair.
  const getExpiryKey = ({ at, timed }: Milestone): string => `${timed?.timer.id} ${all.lastChangeAt(at)}`
  const keysInStory = new Set(story.filter(({ role }) => role === 'expiry').map(getExpiryKey))
  for (const expiry of all.newExpiries()) {
    if (expiry.at > endAt || keysInStory.has(getExpiryKey(expiry))) continue
    // An expiry that gives the application an exception is told even if its timer is not drawn.
    if (expiry.isFailure || drawnTimerIds.includes(expiry.timed.timer.id)) chosen.push(expiry)
  }
  return [...new Set(chosen)].sort(inOrder)
}

/** Returns the first election after each fault or repair, unless the story already has one from that time. */
function findNewLeaders(all: Milestones, story: readonly Milestone[]): Milestone[] {
  const elections: Milestone[] = []
  for (const [index, fault] of all.faults.entries()) {
    const isInStory = story.some(({ role, at }) => role === 'election' && all.lastChangeAt(at) === fault.at)
    if (isInStory) continue
    const nextFaultAt = all.faults[index + 1]?.at ?? Infinity
    for (const milestone of all.between(fault.at, nextFaultAt - 1)) {
      if (milestone.role !== 'election') continue
      elections.push(milestone)
      break
    }
  }
  return elections
}

/** Returns what follows the first repair of a fault that repeats, such as a join and its rebalance. */
function findChangesAfterFirstRepair(all: Milestones): Milestone[] {
  const repairs = all.faults.filter(({ role }) => role === 'repair')
  if (repairs.length <= MAX_REPEATS) return []
  const untilSecondRepair = [...all.between(repairs[0].at, repairs[1].at)]
  return untilSecondRepair.filter(({ role }) => role === 'change').slice(0, MAX_CHANGES_AFTER_REPAIR)
}

/** Divides repeats into steps. The first, the last and each that must be told ends one. */
function foldRepeats(repeats: readonly Milestone[], mustBeTold: ReadonlySet<Milestone>): Step[] {
  if (repeats.length <= MAX_REPEATS) return repeats.map((milestone) => [milestone])
  const steps: Step[] = []
  let stepStart = 0
  for (const [index, milestone] of repeats.entries()) {
    const endsStep = index === 0 || index === repeats.length - 1 || mustBeTold.has(milestone)
    if (!endsStep) continue
    steps.push(repeats.slice(stepStart, index + 1))
    stepStart = index + 1
  }
  return steps
}

/** Joins the folded starts of a fault that repeats with its folded ends, unless that would hide a milestone that must be told. */
function joinRepeatedFault(steps: Step[], mustBeTold: ReadonlySet<Milestone>): Step[] {
  const joinableSteps = steps.filter((step) => step.length > 1 && !step.some((milestone) => mustBeTold.has(milestone)))
  const faultSteps = joinableSteps.filter((step) => step[0].role === 'fault')
  const repairSteps = joinableSteps.filter((step) => step[0].role === 'repair')
  if (faultSteps.length !== 1 || repairSteps.length !== 1) return steps

  const [faults] = faultSteps
  const [repairs] = repairSteps
  if (faults.length !== repairs.length) return steps
  const otherSteps = steps.filter((step) => step !== faults && step !== repairs)
  return [...otherSteps, [...faults, ...repairs].sort(inOrder)]
}

/** Returns the text of a step. `sentence` is about its last milestone, and `repeatNumber` counts that one from 1. */
function describeStep(step: Step, sentence: string, repeatNumber: number): string {
  const [first] = step
  const repairCount = step.filter(({ role }) => role === 'repair').length
  // Only `joinRepeatedFault` makes a step that has both faults and repairs.
  if (first.role === 'fault' && repairCount > 0) return `The fault repeats ${repairCount} more times.`
  if (first.timed && repeatNumber > 1) return `${sentence} This is the ${formatOrdinal(repeatNumber)} time.`
  if (step.length > 1) return `${sentence} This step includes ${step.length - 1} more of the same kind.`
  return sentence
}
