// Writes the story of a result: a few of its milestones (important events) in order of time, from the fault to the outcome.
//
// For a frozen leader, that is the freeze at 5 s, the end of its session and the election at 14 s, the producer's request
// timeout at 36 s, and the acknowledgment. A timeout that repeats is one step with a count, except for the expiry that
// ends the wait. If there are still too many steps, those that end the longest parts of the wait stay.
//
// A story is built in three stages. `resultMilestonesOf` selects the milestones, and marks the `needed` ones, which
// must stay. `foldRepeats` turns them into steps. This file then keeps the best steps, and `tell` gives each its
// sentence.

import { memoize } from '../../../base/core/memoize.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import { drawnRunOf } from '../explanations/written.ts'
import { stateMeasure } from '../headline/statements.ts'
import { chooseMainMeasure } from '../mainMeasure.ts'
import { isProblem } from '../measures.ts'
import type { Run } from '../run.ts'
import type { ShownRun } from '../view.ts'
import { type FoldedStep, foldRepeats } from './foldRepeats.ts'
import { inOrder, type Milestone, milestonesIn } from './milestones.ts'
import { type ResultMilestones, resultMilestonesOf } from './resultMilestones.ts'
import { describeRepeats, type ToldMilestone, tell } from './sentences.ts'

/** A milestone with its sentence. In `alike`, it comes first, and its repeats follow. */
export type StoryStep = ToldMilestone &
  FoldedStep & {
    /** The words for the repeats, such as `4 times`. */
    readonly repeats: string | undefined
    /** The number of faults and expiries that had no room between the previous step and this one. */
    readonly omitted: number
  }

export type Story = {
  /** In order of time. Empty if only routine events happen. */
  readonly steps: readonly StoryStep[]
  readonly outcome: ResultMilestones['outcome']
  /** A sentence after the steps, if they are not the whole result. */
  readonly remark: string | undefined
}

/** A change that ends less of the wait than this does not explain its length. */
const SMALL_SHARE = 0.1

/**
 * The base rank of a step, by the role of its milestone. A fault ranks high, because the user may have just added it. An
 * expiry beats it only by ending more than half of the wait: 2 + 10 × 0.5 = 7.
 */
const RANK_BY_ROLE: { readonly [role in Milestone['role']]?: number } = {
  fault: 7,
  expiry: 2,
  repair: 2,
  election: 2,
  harm: 1,
}
/** A step that ends the whole wait gains this much rank. */
const RANK_OF_WHOLE_WAIT = 10
/** These are above all other ranks. If the needed steps alone fill a story, it still has its outcome and its last fault. */
const TOP_RANKS = { outcome: 400, needed: 300, lastFault: 200, neededChange: 100 }

/** Returns the story of the headline's result in a variant. */
export const storyIn = (run: ShownRun, variant: number): Story => storyOf(run, variant, chooseMainMeasure(run))

/** Returns the story of a measure in a variant. It is computed once for a run. */
export function storyOf(run: ShownRun, variant: number, measureId: string): Story {
  const cache = getStoryCache(run)
  const key = `${variant} ${measureId}`
  const story = cache.get(key) ?? buildStory(run, variant, measureId)
  cache.set(key, story)
  return story
}

const getStoryCache = memoize((_: Run) => new Map<string, Story>())

/** Returns how many steps a story has room for. The only variant of a run has the whole panel. */
export const maxStepsIn = ({ traces }: Run): number => (traces.length === 1 ? 8 : 6)

function buildStory(run: ShownRun, variant: number, measureId: string): Story {
  const selected = resultMilestonesOf(run, variant, measureId)
  const { outcome, parts } = selected
  const measure = labOf(run.scenario).measures[measureId]
  const reading = run.readings[variant][measureId]
  const isWait = measure.unit !== 'count' && parts.length > 0
  // The outcome is harm if it is the error that ends a wait, or a counted problem. The end of a long wait is good news.
  const isOutcomeHarm = reading?.fails || (!isWait && isProblem(measure, reading))

  const foldedSteps = foldRepeats(milestonesIn(run, variant), selected)
  // Compared stories share the panel, so they are shorter.
  const isComparedWait = isWait && run.traces.length > 1
  const candidates = isComparedWait ? withoutSmallChanges(foldedSteps, selected) : foldedSteps
  const keptSteps = keepMostTelling(candidates, selected, maxStepsIn(run))
  const dropped = candidates.filter((step) => !keptSteps.includes(step)).map(getToldMilestone)

  const steps = keptSteps.map((folded, index): StoryStep => {
    const milestone = getToldMilestone(folded)
    const previous = index > 0 ? getToldMilestone(keptSteps[index - 1]) : undefined
    const omitted = countOmitted(dropped, previous, milestone)
    const step = { ...tell(run, variant, milestone), ...folded, repeats: describeRepeats(folded.alike), omitted }
    if (milestone !== outcome) return step
    // The color of the outcome says whether the story ends badly or well.
    if (isOutcomeHarm) return { ...step, tone: 'failed' }
    if (isWait && step.tone === 'plain') return { ...step, tone: 'working' }
    return step
  })
  // A `miss` is a timer that comes close to its limit, but does not expire.
  const hasOtherEnding = steps.some((step) => step.role === 'miss' || getToldMilestone(step).isFailure)
  const hasEnding = outcome !== undefined || hasOtherEnding
  return { steps, outcome, remark: writeRemark(run, variant, measureId, hasEnding) }
}

const getToldMilestone = (step: FoldedStep): Milestone => step.alike[0]

/** If a timeout explains a wait, removes the small changes around it. The first step always stays. */
function withoutSmallChanges(steps: readonly FoldedStep[], { needed }: ResultMilestones): readonly FoldedStep[] {
  const hasTimeout = steps.some((step) => getToldMilestone(step).role === 'expiry')
  if (!hasTimeout) return steps
  return steps.filter((step, index) => {
    const milestone = getToldMilestone(step)
    const isSmallChange = milestone.role === 'change' && step.share < SMALL_SHARE
    return index === 0 || !isSmallChange || needed.has(milestone)
  })
}

/** Returns the steps with the highest ranks, in order of time. The first fault and the needed milestones rank highest. */
function keepMostTelling(steps: readonly FoldedStep[], selected: ResultMilestones, maxSteps: number): FoldedStep[] {
  const origin = selected.all.find(({ role }) => role === 'fault') ?? selected.all[0]
  const isNeeded = (milestone: Milestone): boolean => milestone === origin || selected.needed.has(milestone)
  const milestones = steps.map(getToldMilestone)
  const isCrowded = milestones.filter(isNeeded).length >= maxSteps
  const lastFault = milestones.findLast(({ role }) => role === 'fault')
  function rank(step: FoldedStep): number {
    const milestone = getToldMilestone(step)
    if (milestone === selected.outcome) return TOP_RANKS.outcome
    if (milestone === origin) return TOP_RANKS.needed
    if (isNeeded(milestone)) return milestone.role === 'change' ? TOP_RANKS.neededChange : TOP_RANKS.needed
    if (isCrowded && milestone === lastFault) return TOP_RANKS.lastFault
    return (RANK_BY_ROLE[milestone.role] ?? 0) + RANK_OF_WHOLE_WAIT * step.share
  }
  const bestSteps = steps.toSorted((a, b) => rank(b) - rank(a)).slice(0, maxSteps)
  return bestSteps.sort((a, b) => inTellingOrder(getToldMilestone(a), getToldMilestone(b)))
}

/** A timer that stops in time comes before the other steps of its instant, so that the story ends with its outcome. */
function inTellingOrder(a: Milestone, b: Milestone): number {
  if (a.at !== b.at) return a.at - b.at
  if (a.role === 'miss' && b.role !== 'miss') return -1
  if (b.role === 'miss' && a.role !== 'miss') return 1
  return inOrder(a, b)
}

/** Returns how many of the dropped faults and expiries lie between two steps. `previous` is undefined for the first step. */
function countOmitted(dropped: readonly Milestone[], previous: Milestone | undefined, current: Milestone): number {
  const omitted = dropped.filter((milestone) => {
    if (milestone.role !== 'fault' && milestone.role !== 'expiry') return false
    const isAfterPrevious = !previous || inOrder(previous, milestone) < 0
    return isAfterPrevious && inOrder(milestone, current) < 0
  })
  return omitted.length
}

/** Returns the sentence after the steps, if the wait does not end, or if no step says how the story ends. */
function writeRemark(run: Run, variant: number, measureId: string, hasEnding: boolean): string | undefined {
  const isCount = labOf(run.scenario).measures[measureId].unit === 'count'
  const isOpenWait = !isCount && run.readings[variant][measureId]?.atLeast
  if (isOpenWait) return remarkOnOpenWait(run, variant, measureId)
  return hasEnding ? undefined : remarkOnWholeRun(run, variant, measureId)
}

/** Returns a sentence with the value of a measure, or undefined if the variant has none. */
export function remarkOnWholeRun(run: Run, variant: number, measureId: string): string | undefined {
  if (!run.readings[variant][measureId]) return undefined
  return `In the whole run, ${stateMeasure(run, measureId, [variant])}.`
}

function remarkOnOpenWait(run: Run, variant: number, measureId: string): string {
  const remark = run.model.remarkOnOpenWait?.(drawnRunOf(run, variant, measureId))
  return remark ?? 'This wait has not ended when the simulation stops.'
}
