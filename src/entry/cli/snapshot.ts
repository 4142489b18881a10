// Prepares a run so that the command can export the same picture as the page. The result is a snapshot, which is the input
// of such exports.
//
// A plain run has only traces and readings. The page's worker adds three things, so the command must add them too:
// - The lanes of each variant.
// - The run of the baseline, which is drawn as a dashed outline. The scenario's view stores the baseline as `was`.
// - The rest of the time axis. If the run ends at 19 s and the view shows 38 s, a longer run fills the lane of state.
//   That lane shows how the system is doing at each time, so it should not stop in the middle of the picture.

import { clickedIndexOf, drawChoice, drawSituation } from '../../analysis/answer/drawChoice.ts'
import type { DrawnChoice } from '../../analysis/answer/drawnRun.ts'
import { checkedLink } from '../../analysis/export/resultCheck.ts'
import type { Snapshot } from '../../analysis/export/snapshot.ts'
import { snapshotOf, withViewQuestion } from '../../analysis/export/snapshotOf.ts'
import { comparedOf } from '../../analysis/results/mainMeasure.ts'
import { ownRunOf } from '../../analysis/results/outcomes/tableRuns.ts'
import { chooseQuestionOfOutcome } from '../../analysis/results/picture/comparisonQuestion.ts'
import type { Run } from '../../analysis/results/run.ts'
import { runScenario } from '../../analysis/results/runScenario.ts'
import { hasChosenMoment } from '../../analysis/results/story/defaultSelection.ts'
import type { ShownRun } from '../../analysis/results/view.ts'
import { extendStateLanes } from '../../analysis/workers/runRequest.ts'
import { buildLanes } from '../../base/core/lanes/laneBuilder.ts'
import { finish } from '../../base/runs/outcome.ts'
import { compilePlan, planToTime } from '../../base/runs/plan.ts'
import { asSimulated } from '../../base/scenario/detail.ts'
import { partOf } from '../../base/scenario/labs.ts'
import { differsInValues, isComparable, readLinkedBaseline, writeBaselineText } from '../../base/scenario/link/was.ts'
import type { PictureQuestion } from '../../base/scenario/pictureQuestion.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { shareableUrlOf } from './pageAddress.ts'

/** Returns the snapshot of a run. Its link points to the page at `pageAddress`. */
export function takeSnapshot(run: Run, pageAddress: string | undefined): Snapshot {
  const { scenario } = ownRunOf(run)
  // The baseline has the user's faults, so it does not belong into the picture of another situation.
  const baselineRun = scenario.view?.situation ? undefined : runBaseline(scenario)
  // The link has a short code for the result, so that whoever opens it can tell whether they get the same.
  const url = shareableUrlOf(checkedLink(ownRunOf(run)), pageAddress)
  const drawnRun = fillToAxisEnd(addLanes(drawSituation(run)))
  return snapshotOf(drawnRun, { url, date: today(), was: baselineRun && addLanes(baselineRun) })
}

/** Returns the run of the scenario before the user's edits, or undefined if the view names none that differs. */
function runBaseline(scenario: Scenario): Run | undefined {
  const baselineScenario = readLinkedBaseline(scenario)
  if (!baselineScenario || !differsInValues(baselineScenario, scenario)) return undefined
  return runScenario(baselineScenario)
}

/**
 * Returns the run with the lanes of each variant (`group`), and the range of time that its lab suggests to show first
 * (`opens`).
 */
function addLanes(run: Run): ShownRun {
  const { scenario, model, traces } = run
  // The lanes need the input that the trace was made from. A large run can have been simulated in less detail than the
  // scenario asks for, and `asSimulated` accounts for that.
  const runs = traces.map((trace, variant) => ({ trace, input: model.compile(asSimulated(scenario, trace), variant) }))
  const variants = runs.map(({ trace, input }) => {
    const { builder, opens: initialView } = partOf(scenario.lab, 'engine').lanes(trace, input, runs)
    return { group: buildLanes(builder), opens: initialView }
  })
  return { ...run, variants }
}

/** Returns the run with lanes of state that last to the end of the view's range, if the run itself ends before that. */
function fillToAxisEnd(run: ShownRun): ShownRun {
  const { scenario, model } = run
  const axisEndMs = scenario.view?.range?.[1] ?? 0
  // This is undefined if the run is sure to be long enough.
  const planToAxisEnd = planToTime(model, scenario, compilePlan(model, scenario), axisEndMs)
  const variantLanes = run.variants.map(({ group, opens }) => (opens ? { group, opens } : { group }))
  // This is the worker's code, which is a generator so that it can pause. `finish` runs it to its end.
  const work = extendStateLanes(partOf(scenario.lab, 'engine'), { outcome: run, variants: variantLanes }, planToAxisEnd)
  const { variants, drawnUntil } = finish(work)
  return { ...run, variants, drawnUntil }
}

/**
 * Returns the run with the page's question, which is the measure and the timers that the page would draw. The command then
 * tests the cause for the same measure as the page.
 */
export function withPageQuestion(run: Run): Run {
  const { question } = withViewQuestion(addLanes(run))
  return { ...run, question }
}

/**
 * Returns the run that the page would draw for a scenario's own run. `choice` is that of its table, if there is one.
 * Without `hasPicture`, the events that the view selects do not matter.
 */
export function drawAsPage(ownRun: Run, choice?: DrawnChoice, hasPicture = false): Run {
  const { scenario } = ownRun
  const { selected, playhead } = scenario.view ?? {}
  const drawnRun = clickedIndexOf(scenario)
  if (!hasPicture) return drawChoice(ownRun, choice)

  const selection = selected && { variant: selected[0], event: selected[1] }
  const holdsFirstRun = hasChosenMoment(ownRun, comparedOf(ownRun), { selected: selection, playhead })
  function ask(run: Run, measure: string): PictureQuestion {
    const groups = addLanes(run).variants.map(({ group }) => group)
    return chooseQuestionOfOutcome({ ...run, question: ownRun.question }, groups, comparedOf(ownRun), measure)
  }
  return drawChoice(ownRun, choice, { clickedIndex: drawnRun ?? (holdsFirstRun ? 0 : undefined), ask })
}

/**
 * Returns `edited` with `opened` as its baseline, because an option such as --set counts as an edit. A scenario that has a
 * baseline already keeps it.
 */
export function asEditOf(opened: Scenario, edited: Scenario): Scenario {
  if (edited.view?.was) return edited
  if (!isComparable(opened, edited) || !differsInValues(opened, edited)) return edited
  const storedBaseline = writeBaselineText(opened, edited)
  if (!storedBaseline) return edited
  return { ...edited, view: { ...edited.view, was: storedBaseline } }
}

/** Returns the date in UTC, such as 2025-03-31. */
export const today = (): string => new Date().toISOString().slice(0, 'YYYY-MM-DD'.length)
