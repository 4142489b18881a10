// Selects the milestones (important events) that explain one measure of a variant. story.ts shortens the list. Times are
// in ms.
//
// The causes of the outcome are not enough: after 2 failed attempts, they include only the second. So the event that ends
// each part of the measured wait is selected too. If the measure shows no problem, the list says what happens instead: a
// failure that another measure reports, or else the timer that comes closest to expiring.

import { lengthOf, totalLengthOf } from '../../../base/core/range.ts'
import { timerWithKey } from '../../../base/core/timers.ts'
import { fieldOf, firstRowFrom, kindOf, type Trace, timeOfRow } from '../../../base/core/trace/trace.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import { addedLossOf } from '../headline/losses.ts'
import type { OutlineStep } from '../labModel.ts'
import { isBad, isProblem, measuresBySeverity } from '../measures.ts'
import { isIdleIn } from '../notes/untested.ts'
import { checksIn } from '../picture/checkLanes.ts'
import { questionOf } from '../picture/pictureQuestion.ts'
import { nearestToExpiryOf } from '../picture/shownPeriods.ts'
import { waitEndingOf } from '../picture/waitEnding.ts'
import { waitsIn } from '../run.ts'
import { chainOf, keyRowOf, type ShownRun } from '../view.ts'
import { partsOf, type WaitPart } from '../waits/wait.ts'
import { eventAt, inOrder, type Milestone, type Milestones, milestonesIn } from './milestones.ts'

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

type Subject = {
  readonly run: ShownRun
  readonly variant: number
  readonly measure: string
  readonly trace: Trace
  readonly list: Milestones
  readonly parts: readonly WaitPart[]
}

/** The causes of this many of the longest parts are followed. */
const FOLLOWED_PARTS = 4
/** Of a counted event that repeats, the causes of this many repeats are followed, and those of the last one. */
const FOLLOWED_REPEATS = 8
/** The end of a backoff or another interval is a milestone if the interval takes at least this share of the wait. */
const LARGE_SHARE = 0.3
/** A result that links to no event is explained by the first milestones of the run, up to this many. */
const MAX_UNLINKED = 12

export function resultMilestonesOf(run: ShownRun, variant: number, measure: string): ResultMilestones {
  const result = milestonesOfMeasure(run, variant, measure)
  const action = firstActionOf(run, variant)
  const isNew = action && result.all.every(({ row }) => row !== action.row)
  if (!isNew || action.at > (result.outcome?.at ?? Infinity)) return result
  return { ...result, all: [...result.all, action].sort(inOrder) }
}

/** Returns the first expiry at which a timer that checks something acts, if the question has a lane for that timer. */
function firstActionOf(run: ShownRun, variant: number): Milestone | undefined {
  const timer = run.model.timers?.(run.scenario, variant).find(({ checks }) => checks)
  const groups = run.variants.map(({ group }) => group)
  if (!timer || !questionOf(run, groups).timers.includes(timer.id)) return undefined
  const action = checksIn(run, variant, timer)?.firstAction
  return action && { ...eventAt(run.traces[variant], action.row), role: 'change', text: action.text, isAside: true }
}

function milestonesOfMeasure(run: ShownRun, variant: number, measure: string): ResultMilestones {
  const parts = waitsIn(run, variant).find((wait) => wait.measure === measure)?.parts ?? []
  const subject = { run, variant, measure, trace: run.traces[variant], list: milestonesIn(run, variant), parts }
  const outline = run.model.outlineOf?.(subject.trace, run.scenario, variant, measure)
  if (outline) return outlinedMilestonesOf(subject, outline)
  const outcome = outcomeOf(subject)
  const isFine = !isProblem(labOf(run.scenario).measures[measure], run.readings[variant][measure])
  const addsLoss = !outcome?.isFailure && addedLossOf(run, [variant]) !== undefined
  const harm = isFine || addsLoss ? otherHarmOf(subject) : undefined
  const repeats = laterDisruptionsOf(subject, outcome)
  const lastRepeat = repeats.slice(-1)
  const explained = (isFine && harm) || lastRepeat.at(0) || outcome
  const earlier = milestonesLeadingTo(subject, outcome).filter(
    (each) => isBefore(each, outcome) && (!each.timed || isBefore(each, explained)),
  )
  const instead = harm ? [harm] : isFine ? [...counterpartOf(subject, outcome), ...missOf(subject)] : []
  const ends = outcome ? [outcome, ...instead] : instead
  const main = [...ends, ...endingExpiryOf(subject)]
  const errors = ends.some(({ isFailure }) => isFailure) ? [] : errorDuringWait(subject)
  const needed = [...main, ...companionsOf(subject, main), ...errors, ...lastRepeat]
  const delays = instead.flatMap((each) => expiriesDuring(subject, each)).filter((each) => isBefore(each, explained))
  const triggers = [...triggersOf(subject, repeats), ...scheduledFaultsOf(subject, outcome)]
  const causes = [
    ...earlier,
    ...delays,
    ...triggers,
    ...(harm ? causesOf(subject, harm.row).filter(({ timed }) => timed) : []),
  ]
  const last = outcome ? Math.max(...needed.map(({ at }) => at)) : Infinity
  const all = [...causes, ...companionsOf(subject, causes), ...relevantFaultsOf(subject, causes, last), ...needed]
  const distinct = new Map(all.map((each) => [each.row < 0 || each.role === 'miss' ? each : each.row, each]))
  return { all: [...distinct.values()].sort(inOrder), outcome, explained, needed: new Set(needed), parts }
}

/** Returns the steps that the lab has chosen, with the faults. Timeouts are not needed, so their repeats are counted. */
function outlinedMilestonesOf(subject: Subject, outline: readonly OutlineStep[]): ResultMilestones {
  const { run, variant, measure, trace, list, parts } = subject
  const steps = outline.map(({ row, text }): Milestone => {
    const own = list.ofRow(row)
    if (own && text === undefined) return own
    return { ...eventAt(trace, row), role: own?.role === 'election' ? 'election' : 'change', text }
  })
  const { value = 0, atLeast } = run.readings[variant][measure] ?? {}
  const isOpenWait = atLeast && labOf(run.scenario).measures[measure].unit !== 'count'
  const outcome = value > 0 && !isOpenWait ? steps.at(-1) : undefined
  const all = [...new Set([...relevantFaultsOf(subject, [], outcome?.at ?? Infinity), ...steps])].sort(inOrder)
  const needed = new Set(steps.filter((step, n) => step === outcome || !(step.timed || outline[n].isMinor)))
  const explained = steps.find(({ role }) => role === 'election') ?? outcome
  return { all, outcome, explained, needed, parts }
}

/** Returns the counted events after the first one, if the measure counts disruptions such as rebalances. */
function laterDisruptionsOf({ run, variant, measure, list }: Subject, outcome: Milestone | undefined): Milestone[] {
  if (!outcome || !labOf(run.scenario).measures[measure].isDisruption) return []
  const laterRows = run.readings[variant][measure]?.rows?.filter((row) => row > outcome.row) ?? []
  const followedRows = new Set([...laterRows.slice(0, FOLLOWED_REPEATS), ...laterRows.slice(-1)])
  return [...followedRows].map((row) => list.ofRow(row)).filter((each) => each !== undefined)
}

const isTrigger = ({ role }: Milestone): boolean => role === 'fault' || role === 'expiry'

/** Returns the faults and timeouts that cause these events. */
const triggersOf = (subject: Subject, events: readonly Milestone[]): Milestone[] =>
  events.flatMap(({ row }) => causesOf(subject, row)).filter(isTrigger)

/** Returns the faults and timeouts of a schedule up to the outcome. They are steps, so the run has no list of them. */
function scheduledFaultsOf({ run, list }: Subject, outcome: Milestone | undefined): Milestone[] {
  if (!outcome || !labOf(run.scenario).steps) return []
  return [...list.between(0, outcome.at)].filter((each) => isTrigger(each) && isBefore(each, outcome))
}

/** The expiry that ends the wait has its own line, even if it repeats an earlier one. */
function endingExpiryOf({ run, variant, measure, list }: Subject): Milestone[] {
  const { timer, period } = waitEndingOf(run, variant, run.variants[variant].group.periods ?? [], measure) ?? {}
  if (!timer || period?.end !== 'expired') return []
  const { endedAt: at, endRow: row, node, peer } = period
  if (timer.owner === 'kernel' && timer.isInterval)
    return [{ role: 'change', key: timer.id, at, row, text: `The kernel sends its packet to ${peer} again.` }]
  return list.expiries
    .filter((each) => each.at === at && each.timed.timer.id === timer.id && each.timed.period.node === node)
    .slice(0, 1)
}

/** The first timeout that gives the application an error while the wait goes on, such as max.block.ms in a wait for metadata. */
const errorDuringWait = ({ list, parts }: Subject): Milestone[] =>
  list.expiries
    .filter(({ at, isFailure }) => isFailure && parts.some(({ from, to }) => from < at && at < to))
    .slice(0, 1)

const isBefore = (milestone: Milestone, end: Milestone | undefined): boolean => !end || inOrder(milestone, end) < 0

function outcomeOf(subject: Subject): Milestone | undefined {
  const row = outcomeRowOf(subject)
  if (row === undefined) return undefined
  return subject.list.ofRow(row) ?? { ...eventAt(subject.trace, row), role: 'end' }
}

function outcomeRowOf({ run, variant, measure, trace, list, parts }: Subject): number | undefined {
  const { row = -1, atLeast } = run.readings[variant][measure] ?? {}
  const own = row > 0 && row < trace.rows ? row : undefined
  if (labOf(run.scenario).measures[measure].unit === 'count')
    return own && ([own, keyRowOf(run, variant, measure)].find((each) => list.ofRow(each)?.role === 'harm') ?? own)
  if (atLeast) return undefined
  const part = parts.at(-1)
  const { role = 'end', isFailure } = list.ofRow(row) ?? {}
  if (!part || (own && timeOfRow(trace, own) >= part.to && (role === 'end' || role === 'symptom' || isFailure)))
    return own
  // Some readings link to the cause of the wait, not to its end. Search the events at the time when the wait ends.
  const last = [...list.between(part.to, part.to)].filter((each) => each.row >= 0)
  const end =
    last.find((each) => each.role === 'election') ??
    last.findLast((each) => ['expiry', 'change', 'end'].includes(each.role)) ??
    last.find((each) => each.role === 'repair')
  const isAtEnd = (each: number): boolean => each >= 0 && each < trace.rows && timeOfRow(trace, each) === part.to
  return end?.row ?? [part.row, firstRowFrom(trace, part.to)].find(isAtEnd)
}

const canBeCause = ({ role }: Milestone): boolean => role !== 'end' && role !== 'symptom'

const milestonesOfRows = ({ list }: Subject, rows: readonly number[]): Milestone[] =>
  rows.flatMap((row) => list.ofRow(list.ofRow(row)?.repeats ?? row) ?? []).filter(canBeCause)

const causesOf = (subject: Subject, row: number): Milestone[] =>
  milestonesOfRows(subject, [...chainOf(subject.run, { variant: subject.variant, row }).rows])

function milestonesLeadingTo(subject: Subject, outcome: Milestone | undefined): Milestone[] {
  const { run, variant, measure, trace, parts } = subject
  const isRecorded = (row: number): boolean => row > 0 && row < trace.rows
  const own = run.readings[variant][measure]?.row ?? -1
  if (!isRecorded(own) && parts.length === 0) return firstMilestonesOf(subject)
  const longest = parts.toSorted((a, b) => lengthOf(b) - lengthOf(a)).slice(0, FOLLOWED_PARTS)
  const events = new Set([outcome?.row ?? own, own, keyRowOf(run, variant, measure), ...longest.map(({ row }) => row)])
  const ends = parts.map(({ row }) => row)
  return [
    ...longest.filter(({ row }) => isRecorded(row)).flatMap((part) => endOfInterval(subject, part) ?? []),
    ...[...events].filter(isRecorded).flatMap((row) => causesOf(subject, row)),
    ...milestonesOfRows(subject, ends),
  ]
}

/** Skips minor events, and most changes before the first timeout. A step-based lab has no timeouts, so its changes stay. */
function firstMilestonesOf({ run, list }: Subject): Milestone[] {
  const changesFrom = labOf(run.scenario).steps ? 0 : (list.expiries.at(0)?.at ?? Infinity)
  const first: Milestone[] = []
  for (const each of list.between(Math.min(changesFrom, list.faults.at(0)?.at ?? Infinity), Infinity)) {
    const isSmall = each.isMinor || (each.role === 'change' && each.at < changesFrom && !each.companion)
    if (canBeCause(each) && !isSmall && !list.faults.includes(each) && first.push(each) === MAX_UNLINKED) break
  }
  return first
}

function endOfInterval({ run, variant, trace, parts }: Subject, part: WaitPart): Milestone | undefined {
  const { row, to, label, rule } = part
  if (!rule.setting || to !== timeOfRow(trace, row) || lengthOf(part) < LARGE_SHARE * totalLengthOf(parts))
    return undefined
  const timer = timerWithKey(run.model.timers?.(run.scenario, variant) ?? [], rule.setting)
  if (timer && !timer.isInterval) return undefined
  return { ...eventAt(trace, row), role: 'change', text: `The wait for ${label} ends.` }
}

/**
 * Returns the faults among `causes` or in force during the wait, and their repairs, up to the time `last`. `causes` can lack
 * a fault, as when a client waits for a response that never comes. Then every fault that has an effect is returned.
 */
function relevantFaultsOf(
  { run, variant, trace, list, parts }: Subject,
  causes: readonly Milestone[],
  last: number,
): Milestone[] {
  const indexOf = ({ row }: Milestone): number => fieldOf(trace, row, 'fault')
  const edges = list.faults.filter(({ at }) => at <= last)
  const starts = edges.filter(({ role }) => role === 'fault')
  const hasLinkedFault = starts.some((start) => causes.includes(start))
  const waitStart = hasLinkedFault ? (parts.at(0)?.from ?? Infinity) : -1
  const relevant: Milestone[] = []
  for (const start of starts) {
    const end = edges.find((each) => each.role === 'repair' && each.row > start.row && indexOf(each) === indexOf(start))
    const lastsIntoWait = !end || end.at > waitStart
    const isRelevant = causes.includes(start) || (lastsIntoWait && !isIdleIn(run, variant, indexOf(start)))
    if (!isRelevant) continue
    relevant.push(start)
    if (end) relevant.push(end)
  }
  return relevant
}

const companionsOf = ({ trace }: Subject, milestones: readonly Milestone[]): Milestone[] =>
  milestones.flatMap(({ companion }) =>
    companion ? { ...eventAt(trace, companion.row), role: 'change', text: companion.text } : [],
  )

/** The worst failure or loss that another measure reports. For example, a record is not duplicated, but fails. */
const otherHarmOf = ({ run, variant, list }: Subject): Milestone | undefined =>
  measuresBySeverity(run, [variant])
    .map((id) => run.readings[variant][id])
    .flatMap((reading) => (reading && isBad(reading) && list.ofRow(reading.row)) || [])
    .find(({ role, isFailure }) => role === 'harm' || isFailure)

/**
 * The events to compare with another variant's long wait, if this variant's measured wait ends before that one starts.
 * For example, a later record hangs in the other variant. Here, a short idle timeout prevents that, so the slowest record
 * is the first one. This returns the expiry of the idle timeout and the success of the later record.
 */
function counterpartOf({ run, measure, trace, list }: Subject, outcome: Milestone | undefined): Milestone[] {
  const starts = run.readings.map((readings, each) =>
    isBad(readings[measure]) ? (partsOf(waitsIn(run, each), measure).at(0)?.from ?? 0) : 0,
  )
  const begin = Math.max(...starts)
  if (outcome?.role !== 'end' || outcome.at >= begin) return []
  for (const end of list.between(begin, Infinity))
    if (end.role === 'end' && kindOf(trace, end.row) === kindOf(trace, outcome.row))
      return [...list.expiries.filter(({ at }) => outcome.at < at && at <= end.at).slice(0, 1), end]
  return []
}

/** A timer that starts again within this share of its limit, as with each heartbeat, is not worth a step. */
const ROUTINE_SHARE = 0.1

/** The end of the drawn period that comes closest to its deadline without expiring. */
function missOf({ run, variant, measure, list }: Subject): Milestone[] {
  const groups = run.variants.map(({ group }) => group)
  const timed = nearestToExpiryOf(run, variant, groups[variant].periods ?? [], { ...questionOf(run, groups), measure })
  if (!timed || timed.period.end === 'running') return []
  const { end, armedAt, endedAt, deadline } = timed.period
  const isRoutineReset = end === 'reset' && endedAt - armedAt < ROUTINE_SHARE * (deadline - armedAt)
  if (isRoutineReset && !timed.timer.racesWith) return []
  // What happens before the first fault says nothing about it.
  if (timed.period.endedAt < (list.faults.at(0)?.at ?? 0)) return []
  // A period that another timeout ends has not ended in time.
  if (list.expiries.some(({ at }) => at === timed.period.endedAt)) return []
  return [{ role: 'miss', key: 'miss', at: timed.period.endedAt, row: timed.period.endRow, timed }]
}

/** The timeouts on the same node during a period that nearly expires. For example, a request times out, and its retry is just in time. */
function expiriesDuring({ list }: Subject, { role, timed: miss }: Milestone): Milestone[] {
  if (role !== 'miss' || !miss) return []
  const { node, armedAt, endedAt } = miss.period
  return list.expiries.filter(({ at, timed }) => timed.period.node === node && armedAt < at && at < endedAt)
}
