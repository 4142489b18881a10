// The story of a result: a few of its milestones in order of time, from the fault to the outcome.
//
// For a frozen leader, that is the freeze at 5 s, the end of its session and the election at 14 s, the producer's request
// timeout at 36 s, and the acknowledgment. A timeout that repeats is 1 step with a count, except for the expiry that ends the wait. If there are still too many
// steps, those that end the longest parts of the wait stay.

import { groupBy } from '../../../base/core/groupBy.ts'
import { memoize } from '../../../base/core/memoize.ts'
import { totalLengthOf } from '../../../base/core/range.ts'
import { joinWords } from '../../../base/core/wording.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import { variantAlone } from '../../../base/scenario/variantWorld.ts'
import { clauseOf } from '../headline/clauses.ts'
import { topicsOf } from '../headline/topics.ts'
import { isProblem, measureOf } from '../measures.ts'
import type { Compared } from '../result.ts'
import type { Run } from '../run.ts'
import type { ShownRun } from '../view.ts'
import { inOrder, type Milestone, type Milestones, milestonesIn } from './milestones.ts'
import { type ResultMilestones, resultMilestonesOf } from './resultMilestones.ts'
import { describeRepeats, type ToldMilestone, tell } from './sentences.ts'

type Fold = {
  /** The milestone that is told, and then its repeats. */
  readonly alike: readonly Milestone[]
  /** The share of the measured wait that ends with them, from 0 to 1. */
  readonly share: number
}

export type StoryStep = ToldMilestone &
  Fold & {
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

/** The only variant of a run has the whole panel. */
export const maxStepsIn = ({ traces }: Run): number => (traces.length === 1 ? 8 : 6)

/** The id of the measure that the headline about these variants starts with. */
export const storyMeasureOf = (run: Run, compared: Compared): string =>
  topicsOf(run, [compared[0], compared[1] ?? compared[0]])?.main ?? measureOf(run)

const storiesOf = memoize((_: Run) => new Map<string, Story>())

/** The story of a measure in a variant. It is computed once for a run. */
export function storyOf(run: ShownRun, variant: number, measure: string): Story {
  const key = `${variant} ${measure}`
  const story = storiesOf(run).get(key) ?? buildStory(run, variant, measure)
  storiesOf(run).set(key, story)
  return story
}

const storyMeasuresOf = memoize((run: Run) => memoize((compared: Compared) => storyMeasureOf(run, compared)))

/** The story of the headline's result in a variant. */
export const storyIn = (run: ShownRun, compared: Compared, variant: number): Story =>
  storyOf(run, variant, storyMeasuresOf(run)(compared))

/** A change that ends less of the wait than this does not explain its length. */
const SMALL_SHARE = 0.1

function buildStory(run: ShownRun, variant: number, measure: string): Story {
  const result = resultMilestonesOf(run, variant, measure)
  const { outcome, parts } = result
  const [declared, reading] = [labOf(run.scenario).measures[measure], run.readings[variant][measure]]
  const isWait = declared.unit !== 'count' && parts.length > 0
  const isHarm = reading?.fails || (!isWait && isProblem(declared, reading))
  const folds = foldsOf(milestonesIn(run, variant), result)
  // Compared stories share the panel. If a timeout explains a wait, they leave out the small changes around it.
  const isBrief = run.traces.length > 1 && isWait && folds.some(({ alike }) => alike[0].role === 'expiry')
  const isSmall = ({ alike: [first], share }: Fold, n: number): boolean =>
    n > 0 && first.role === 'change' && share < SMALL_SHARE && !result.needed.has(first)
  const told = isBrief ? folds.filter((fold, n) => !isSmall(fold, n)) : folds
  const kept = mostTelling(told, result, maxStepsIn(run))
  const dropped = told.filter((fold) => !kept.includes(fold)).map(({ alike }) => alike[0])
  const steps = kept.map((fold, n): StoryStep => {
    const omitted = countOmitted(dropped, kept[n - 1]?.alike[0], fold.alike[0])
    const step = { ...tell(run, variant, fold.alike[0]), ...fold, repeats: describeRepeats(fold.alike), omitted }
    if (fold.alike[0] !== outcome) return step
    return { ...step, tone: isHarm ? 'failed' : isWait && step.tone === 'plain' ? 'working' : step.tone }
  })
  const hasEnding = outcome !== undefined || steps.some(({ role, alike }) => role === 'miss' || alike[0].isFailure)
  return { steps, outcome, remark: remarkOn(run, variant, measure, hasEnding) }
}

/** Returns how many of the dropped faults and expiries lie between two steps. `previous` is undefined for the first step. */
function countOmitted(dropped: readonly Milestone[], previous: Milestone | undefined, step: Milestone): number {
  const isBetween = (each: Milestone): boolean => (!previous || inOrder(previous, each) < 0) && inOrder(each, step) < 0
  return dropped.filter((each) => (each.role === 'fault' || each.role === 'expiry') && isBetween(each)).length
}

function remarkOn(run: Run, variant: number, measure: string, hasEnding: boolean): string | undefined {
  const { atLeast } = run.readings[variant][measure] ?? {}
  const isCount = labOf(run.scenario).measures[measure].unit === 'count'
  if (!isCount && atLeast) return remarkOnOpenWait(run, variant, measure)
  return hasEnding ? undefined : remarkOnWholeRun(run, variant, measure)
}

/** Returns a sentence with the value of a measure. Undefined if the variant has none. */
export function remarkOnWholeRun(run: Run, variant: number, measure: string): string | undefined {
  if (!run.readings[variant][measure]) return undefined
  return `In the whole run, ${joinWords(clauseOf(run, measure, variant))}.`
}

function remarkOnOpenWait(run: Run, variant: number, measure: string): string {
  const scenario = variantAlone(run.scenario, variant)
  const drawn = { trace: run.traces[variant], scenario, measure, readings: run.readings[variant] }
  return run.model.remarkOnOpenWait?.(drawn) ?? 'This wait has not ended when the simulation stops.'
}

function foldsOf(list: Milestones, { all, needed, explained, parts }: ResultMilestones): Fold[] {
  const partsByRow = groupBy(parts, ({ row }) => row)
  const total = totalLengthOf(parts) || 1
  const isOnTheWay = (each: Milestone): boolean =>
    !needed.has(each) && each.at > (parts.at(0)?.from ?? 0) && (!explained || inOrder(each, explained) < 0)
  const expiries = groupBy(list.expiries.filter(isOnTheWay), ({ key }) => key)
  // Each election has another leader, and each step of a schedule is an event of its own.
  const isFolded = (each: Milestone): boolean =>
    !needed.has(each) && (each.timed !== undefined || each.role === 'change' || list.faults.includes(each))
  return [...groupBy(all, (each) => (isFolded(each) ? each.key : each)).values()].map((group) => {
    const [first] = group
    const ended = group.flatMap(({ row }) => (row >= 0 && partsByRow.get(row)) || [])
    const alike = first.timed && isFolded(first) ? withRepeats(group, expiries.get(first.key) ?? []) : group
    return { alike: first.timed || first.role === 'repair' ? alike : [first], share: totalLengthOf(ended) / total }
  })
}

/**
 * Adds the expiries that a chain of causes skips. Like the timer's lane, it leaves out periods that overlap, because
 * the delivery timeout of another batch is no repeat.
 */
function withRepeats(told: readonly Milestone[], others: readonly Milestone[]): Milestone[] {
  const isTold = new Set(told)
  const kept: Milestone[] = []
  const overlaps = ({ timed }: Milestone): boolean => (timed?.period.armedAt ?? 0) < (kept.at(-1)?.at ?? -Infinity)
  for (const each of [...new Set([...told, ...others])].sort(inOrder)) {
    while (isTold.has(each) && overlaps(each) && !isTold.has(kept[kept.length - 1])) kept.pop()
    if (isTold.has(each) || !overlaps(each)) kept.push(each)
  }
  return kept
}

/** A fault outranks the other steps, unless those end more than half of the wait. The user may have just added it. */
const ranks: { readonly [role in Milestone['role']]?: number } = {
  fault: 7,
  expiry: 2,
  repair: 2,
  election: 2,
  harm: 1,
}
/** A step that ends the whole wait gains this much rank. */
const RANK_OF_WAIT = 10

/** The steps that stay, in order of time. The first fault always does. */
function mostTelling(folds: readonly Fold[], { all, needed }: ResultMilestones, limit: number): Fold[] {
  const origin = all.find(({ role }) => role === 'fault') ?? all[0]
  const rankOf = ({ alike: [first], share }: Fold): number =>
    first === origin || needed.has(first) ? Number.MAX_VALUE : (ranks[first.role] ?? 0) + RANK_OF_WAIT * share
  return folds
    .toSorted((a, b) => rankOf(b) - rankOf(a))
    .slice(0, limit)
    .sort((a, b) => inTellingOrder(a.alike[0], b.alike[0]))
}

/** A timer that stops in time comes before the other steps of its instant, so that the story ends with its outcome. */
function inTellingOrder(a: Milestone, b: Milestone): number {
  const isMissFirst = Number(b.role === 'miss') - Number(a.role === 'miss')
  return a.at - b.at || isMissFirst || inOrder(a, b)
}
