// What a run shows before the user chooses: the selected event, its causes and the visible range.

import type { LaneGroup } from '../../base/core/lanes/lane.ts'
import { clipRange, lengthOf, type Range, spanning } from '../../base/core/range.ts'
import { timeOfRow } from '../../base/core/trace/trace.ts'
import type { InitialView } from '../../base/runs/labEngine.ts'
import type { View } from '../../base/scenario/declared/view.ts'
import { sourcePresetOf } from '../../base/scenario/findPreset.ts'
import { labOf } from '../../base/scenario/labs.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { isFaultEnabledIn } from '../../base/scenario/variantWorld.ts'
import { topicsOf } from './headline/topics.ts'
import { differenceOf, isBad, measureOf, rankOf } from './measures.ts'
import type { ExpandedLane } from './picture/shownLanes.ts'

import type { Compared, EventRef } from './result.ts'
import { type Run, waitsIn } from './run.ts'
import { explainedIn } from './table.ts'
import { extentOf } from './waits/extent.ts'
import { partsOf, sharesOf } from './waits/wait.ts'

/** The lanes of one variant, and what to show first. */
export type ShownVariant = { readonly group: LaneGroup; readonly opens?: InitialView | undefined }

export type ShownRun = Run & { readonly variants: readonly ShownVariant[] }

/** The event that explains a measure: the lab's choice, the end of the longest part of its wait, or its own event. */
export function keyRowOf(run: Run, variant: number, id: string): number {
  const { row = -1, fails } = run.readings[variant][id] ?? {}
  const longest = fails ? undefined : sharesOf(partsOf(waitsIn(run, variant), id)).at(0)
  return Math.max(0, run.model.keyRow?.(run.traces[variant], run.scenario, variant, id) ?? longest?.row ?? row)
}

/** The event that the user should see first: that of the headline's problem, in the compared variant that has more of it. */
export function initialEvent(run: Run, [first, second = first]: Compared): EventRef {
  const { main = measureOf(run), contrasted: differing = main } = topicsOf(run, [first, second]) ?? {}
  const isAsked = run.question && [first, second].some((each) => rankOf(run.readings[each][main]) > 0)
  const contrasted = isAsked ? main : differing
  const [a, b] = [first, second].map((each) => run.readings[each][contrasted])
  const variant =
    (rankOf(b) - rankOf(a) || differenceOf(a, b) * ((b?.value ?? 0) - (a?.value ?? 0))) > 0 ? second : first
  const explained = explainedIn(run, variant)
  const id = isBad(run.readings[variant][main]) ? main : contrasted
  const row = keyRowOf(run, variant, explained.includes(id) ? id : explained[0])
  // A kept question can have no event any more. Another result then says more than the start of the run.
  return row === 0 && run.question ? initialEvent({ ...run, question: undefined }, [first, second]) : { variant, row }
}

type RankedVariant = { readonly variant: number; readonly opens: InitialView }

/** The compared variants whose suggested view has the highest rank, earliest first. Empty if the lab suggests none. */
function topRankedVariants({ variants }: ShownRun, compared: Compared): RankedVariant[] {
  const all = variants.flatMap(({ opens }, variant) =>
    opens && compared.includes(variant) ? [{ variant, opens }] : [],
  )
  const rank = Math.max(...all.map(({ opens }) => opens.rank))
  return all.filter(({ opens }) => opens.rank === rank).sort((a, b) => a.opens.at - b.opens.at)
}

/**
 * The initial visible range: the starts of the faults, the initial event and all that the headline counts. If the event
 * that a duration is about would be too small in it, only that event. Undefined means the whole run.
 */
export function initialRange(run: ShownRun, compared: Compared): Range | undefined {
  const { until, scenario, variants, progress } = run
  const { steps, measures } = labOf(scenario)
  if (steps) return undefined
  const starts = scenario.world.faults.flatMap((fault, index) =>
    fault.at <= until && scenario.variants.some((variant) => isFaultEnabledIn(variant, index, fault)) ? fault.at : [],
  )
  const focus = topRankedVariants(run, compared).map(({ opens }) => opens)
  const isCount = measures[measureOf(run)]?.unit === 'count'
  const parts = variants.flatMap(({ opens }, variant): Range[] => {
    if (opens) return isCount && opens.counted ? [opens.counted] : []
    const own = progress[variant]
    return focus.length > 0 || !compared.includes(variant)
      ? []
      : [{ from: 0, to: 'settledAt' in own ? LABEL_ROOM * own.settledAt : until }]
  })
  const all = spanning([...focus, ...parts, ...starts.map((at) => ({ from: at, to: at }))])
  const least = MIN_FOCUS_FRACTION * lengthOf(all)
  const wanted = isCount || focus.length === 0 || lengthOf(spanning(focus)) >= least ? all : focus[0]
  const { from, to } = withInitialEvent(run, compared, spanning([wanted, ...askedExtents(run, compared)]))
  const margin = Math.ceil(MARGIN * (to - from))
  const range = clipRange({ from: from - margin, to: Math.ceil(to) + margin }, until)
  return range && lengthOf(range) < MAX_INITIAL_FRACTION * until ? range : undefined
}

/** Whether a link gets the initial range: its view has no more than the Messages tab, a question and a "was". */
export function leavesRangeOpen({ tab = 'messages', ...others }: View = {}): boolean {
  return (
    tab === 'messages' &&
    Object.keys(others).every((key) => ['question', 'moments', 'provisional', 'was'].includes(key))
  )
}

/** The result's lane has the whole answer to the question, also where a lab suggests only a part of it. */
function askedExtents(run: Run, compared: Compared): Range[] {
  const id = measureOf(run)
  return run.readings.flatMap((readings, variant) =>
    run.question && compared.includes(variant) && rankOf(readings[id]) > 0 ? (extentOf(run, variant, id) ?? []) : [],
  )
}

/** The playhead starts on the initial event. If that is outside the range, its variant's own view is added, or its time. */
function withInitialEvent(run: ShownRun, compared: Compared, range: Range): Range {
  const { variant, row } = initialEvent(run, compared)
  const at = row < run.traces[variant].rows ? timeOfRow(run.traces[variant], row) : 0
  const hasEvent = ({ from, to }: Range): boolean => from <= at && at <= to
  const { opens } = run.variants[variant]
  return hasEvent(range) ? range : spanning([range, opens && hasEvent(opens) ? opens : { from: at, to: at }])
}

/** Fractions of the range: its margins, the least for the event in focus, and the most of the run. */
const MARGIN = 0.02
const MIN_FOCUS_FRACTION = 0.02
const MAX_INITIAL_FRACTION = 0.75
/** The last result has a label to its right. */
const LABEL_ROOM = 1.25

/** Whether the timeline has the lanes of each node: as the view says, or else if it has an option that needs them. */
export const showsEachNode = ({ eachNode, allLanes, allMessages, opened, overlay, node, tab }: View = {}): boolean =>
  eachNode ?? Boolean(allLanes || allMessages || opened || overlay || (node && !tab))

/** What a stored view unfolds below the picture, as a part of `TimelineChoice`. */
export const detailsOf = (
  view: View = {},
): { allTimers: boolean; eachNode: boolean; allLanes: boolean; opened: ExpandedLane | undefined } => ({
  allTimers: view.allTimers ?? false,
  eachNode: showsEachNode(view),
  allLanes: view.allLanes ?? false,
  opened: view.opened && { lane: view.opened[0], first: view.opened[1] },
})

/** Whether the timeline has the recording of a real cluster: as the link says, or else as its preset does. */
export const showsRealRun = (scenario: Scenario): boolean =>
  scenario.view?.realRun ?? sourcePresetOf(scenario)?.showsRealRun ?? false

/** The rows of an event and its causes. The run must have the event. */
export function chainOf(
  { model, scenario, traces }: Run,
  { variant, row }: EventRef,
): { readonly group: number; readonly rows: ReadonlySet<number> } {
  const causes = model.events.causes(traces[variant], row, scenario, variant)
  return { group: variant, rows: new Set([row, ...causes.map((cause) => cause.row)]) }
}
