// Works out what the page would show for a run, so that the command can draw the same picture without a page.
//
// A scenario can store a `view`: the visible range, the selected event, the playhead, and what is unfolded. For example, a
// link that was shared while zoomed to 5 s to 40 s must be drawn with that range. For all that the view leaves open, this
// file makes the same choice as the page does when it opens the link. The result is a `Snapshot`. All times are in ms.

import { clipRange, type Range } from '../../base/core/range.ts'
import { timeOf } from '../../base/core/trace/trace.ts'
import { comparedOf } from '../results/mainMeasure.ts'
import { questionOnOpening } from '../results/picture/comparisonQuestion.ts'
import { drawnVariants } from '../results/picture/drawnVariants.ts'
import { extraTimersOf } from '../results/picture/extraTimers.ts'
import { listUnneededLanes, withoutLanes } from '../results/picture/laneNeeds.ts'
import { questionOf, readQuestion } from '../results/picture/pictureQuestion.ts'
import { withRealRuns } from '../results/picture/realRun.ts'
import { timelineLanesOf } from '../results/picture/timelineLanes.ts'
import type { Compared, EventRef } from '../results/result.ts'
import { storyMomentOf } from '../results/shownMachine.ts'
import { selectsOtherStory } from '../results/story/defaultSelection.ts'
import { isStepBased } from '../results/text/instantText.ts'
import {
  initialEvent,
  initialRange,
  leavesRangeOpen,
  readUnfoldedLanes,
  type ShownRun,
  showsRealRun,
} from '../results/view.ts'
import type { Snapshot } from './snapshot.ts'

/**
 * Returns a run as the page shows it after opening the scenario, which must have passed `parse`. `was` is the baseline
 * run, if the view names one.
 */
export function snapshotOf(
  givenRun: ShownRun,
  { was: baselineRun, ...urlAndDate }: Pick<Snapshot, 'url' | 'date'> & { readonly was?: ShownRun | undefined },
): Snapshot {
  const run = givenRun.question ? givenRun : withViewQuestion(givenRun)
  const { view = {} } = run.scenario
  const compared = comparedOf(run)
  const storedEvent = findStoredEvent(run)
  const selectedEvent = storedEvent ?? chooseDefaultEvent(run, compared)
  return {
    ...run,
    ...chooseLanes(run, compared, storedEvent, baselineRun),
    was: baselineRun,
    compared,
    overlay: view.overlay,
    range: chooseRange(run, compared),
    axis: view.axis ?? 'linear',
    cursor: view.playhead ?? chooseCursorTime(run, compared, selectedEvent, storedEvent),
    selected: selectedEvent,
    allMessages: view.allMessages ?? false,
    ...urlAndDate,
  }
}

/** Returns the run with its question, which is the measure and the timers to draw: that of its view, or else the page's choice. */
export function withViewQuestion(run: ShownRun): ShownRun {
  const groups = run.variants.map(({ group }) => group)
  const storedQuestion = readQuestion(run.scenario.view)
  const askedRun = { ...run, question: questionOf({ ...run, question: storedQuestion }, groups) }
  return { ...run, question: questionOnOpening(askedRun, groups, comparedOf(askedRun), storedQuestion) }
}

/** Returns the event that the view selects, if the run has it. */
function findStoredEvent(run: ShownRun): EventRef | undefined {
  const selected = run.scenario.view?.selected
  if (!selected) return undefined
  const event = { variant: selected[0], event: selected[1] }
  return hasEvent(run, event) ? event : undefined
}

/** Returns the event at the playhead, or else the one that the page selects first. */
function chooseDefaultEvent(run: ShownRun, compared: Compared): EventRef | undefined {
  const event = findEventAtPlayhead(run, compared) ?? initialEvent(run, compared)
  return hasEvent(run, event) ? event : undefined
}

/** Returns the most relevant event of the step at the playhead. Only a lab that counts steps instead of time has one. */
function findEventAtPlayhead(run: ShownRun, compared: Compared): EventRef | undefined {
  const playheadAt = run.scenario.view?.playhead
  if (playheadAt === undefined) return undefined
  const variants = compared.filter((variant) => variant !== undefined)
  const comparedTraces = variants.map((variant) => run.traces[variant])
  const found = run.model.events.eventAt?.(comparedTraces, playheadAt)
  if (!found) return undefined
  // The lab knows only the compared traces, so its `variant` is a position among those.
  return { variant: variants[found.variant], event: found.event }
}

const hasEvent = ({ traces }: ShownRun, { variant, event }: EventRef): boolean => event < traces[variant].eventCount

/** Returns what the lab has built, the visible lanes, the lane of the faults, and the variants that are drawn. */
function chooseLanes(
  run: ShownRun,
  compared: Compared,
  storedEvent: EventRef | undefined,
  baselineRun: ShownRun | undefined,
): Pick<Snapshot, 'groups' | 'shown' | 'faults' | 'drawn'> {
  const { view = {} } = run.scenario
  const groups = run.variants.map(({ group }) => group)
  const drawn = drawnVariants(run.traces.length, compared, storedEvent?.variant, view.allVariants)
  // These timers decide the result, so they are drawn although the question lacks them.
  const extraTimers = extraTimersOf(run, compared)
  const choice = { open: drawn, ...readUnfoldedLanes(view), extraTimers }
  const timeline = timelineLanesOf(run, groups, { ...choice, was: baselineRun })
  // A real run is a recording of the same scenario on real Kafka.
  const allLanes = showsRealRun(run.scenario) ? withRealRuns(timeline.groups, run, baselineRun) : timeline.groups

  function listLeftOutLanes(): string[] {
    if (!baselineRun) return listUnneededLanes({ run, groups: allLanes })
    const before = { ...baselineRun, question: run.question }
    const sentBefore = before.variants.map(({ group }) => group)
    const groupsBefore = timelineLanesOf(before, sentBefore, choice).groups
    return listUnneededLanes({ run, groups: allLanes }, { run: before, groups: groupsBefore })
  }
  const leftOut = view.moreLanes || view.allTimers ? [] : listLeftOutLanes()
  return { groups, shown: withoutLanes(allLanes, leftOut), faults: timeline.faults, drawn }
}

/** Returns the visible range: the one to which the user has zoomed, else the one that was kept over edits, else the whole run. */
function chooseRange(run: ShownRun, compared: Compared): Range {
  const { view = {} } = run.scenario
  // An edit that shortens the run keeps the axis.
  const axisEndAt = Math.max(run.until, view.range?.[1] ?? 0)
  const wholeAxis = { from: 0, to: axisEndAt }
  // A view with hardly any options, as in a plain link, gets the range that the page would open with.
  // So does one whose axis was chosen for another measure.
  const storedMeasure = readQuestion(view)?.measure ?? run.question?.measure
  const hasOutdatedAxis = storedMeasure !== run.question?.measure && view.from === undefined
  const range = leavesRangeOpen(view) || hasOutdatedAxis ? initialRange(run, compared) : findStoredRange(run)
  if (!range) return wholeAxis
  return clipRange(range, axisEndAt) ?? wholeAxis
}

function findStoredRange({ scenario }: ShownRun): Range | undefined {
  const { from, to, range: keptRange } = scenario.view ?? {}
  if (from !== undefined && to !== undefined) return { from, to }
  return keptRange && { from: keptRange[0], to: keptRange[1] }
}

/**
 * Returns the time of the cursor in a view without a playhead. That is the moment at which the page opens the story of the
 * result, unless the user has selected an event to look at.
 */
function chooseCursorTime(
  run: ShownRun,
  compared: Compared,
  selectedEvent: EventRef | undefined,
  storedEvent: EventRef | undefined,
): number {
  if (!selectedEvent) return 0
  // A story is the few events that lead to the result of one variant. The page also stores a selection just to remember
  // whose story it tells (`selectsOtherStory`), and the user has not picked that event.
  const isUsersEvent = storedEvent !== undefined && !selectsOtherStory(run, compared, storedEvent)
  // In a lab that counts steps instead of time, the cursor stays at the selected event.
  const followsStory = !isUsersEvent && !isStepBased(run.scenario)
  const storyEvent = followsStory ? storyMomentOf(run, selectedEvent.variant)?.event : undefined
  const { variant, event } = storyEvent ?? selectedEvent
  return timeOf(run.traces[variant], event)
}
