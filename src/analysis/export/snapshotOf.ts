import { clipRange } from '../../base/core/range.ts'
import { timeOfRow } from '../../base/core/trace/trace.ts'
import { statedMeasures } from '../results/headline/topics.ts'
import { comparedOf } from '../results/measures.ts'
import { extraTimersOf } from '../results/picture/extraTimers.ts'
import { questionOf, readQuestion } from '../results/picture/pictureQuestion.ts'
import { withRealRuns } from '../results/picture/realRun.ts'
import { drawnVariants, withRevealed } from '../results/picture/shownLanes.ts'
import { timelineLanesOf } from '../results/picture/timelineLanes.ts'
import { storyMomentOf } from '../results/shownMachine.ts'
import { selectsOtherStory } from '../results/story/defaultSelection.ts'
import { isStepBased } from '../results/text/instantText.ts'
import { detailsOf, initialEvent, initialRange, leavesRangeOpen, type ShownRun, showsRealRun } from '../results/view.ts'
import type { Snapshot } from './snapshot.ts'

/** The run with the question of its view, or else with the one that the page chooses for it. */
export function withViewQuestion(run: ShownRun): ShownRun {
  const groups = run.variants.map(({ group }) => group)
  return { ...run, question: questionOf({ ...run, question: readQuestion(run.scenario.view) }, groups) }
}

/** A run as the page shows it after opening the scenario, which must have passed `parse`. `was` is the run that its view names. */
export function snapshotOf(
  given: ShownRun,
  { was, ...stamp }: Pick<Snapshot, 'url' | 'date'> & Partial<Pick<Snapshot, 'was'>>,
): Snapshot {
  const run = withViewQuestion(given)
  const { scenario, traces, until } = run
  const { view = {} } = scenario
  const groups = run.variants.map(({ group }) => group)
  const compared = comparedOf(run)

  const [variant, row] = view.selected ?? [0, Infinity]
  const chosen = row < traces[variant].rows ? { variant, row } : undefined
  const indexes = compared.filter((each) => each !== undefined)
  const atStep =
    view.playhead === undefined
      ? undefined
      : run.model.events.eventAt?.(
          indexes.map((each) => traces[each]),
          view.playhead,
        )
  const event =
    chosen ?? (atStep && { variant: indexes[atStep.variant], row: atStep.row }) ?? initialEvent(run, compared)
  const selected = event.row < traces[event.variant].rows ? event : undefined

  const open = drawnVariants(traces.length, compared, chosen?.variant, view.allVariants)
  const choice = {
    open,
    measures: statedMeasures(run, compared),
    ...detailsOf(view),
    revealed: [],
  }
  // A selection that only follows the playhead opens nothing.
  const revealed = chosen && view.playhead === undefined ? withRevealed(groups, choice, chosen) : []
  const { groups: shown, faults } = timelineLanesOf(run, groups, {
    ...choice,
    revealed,
    was,
    extraTimers: extraTimersOf(run, compared),
  })

  // A lab with steps stays at its outcome.
  const followsStory = (!chosen || selectsOtherStory(run, compared, chosen)) && selected && !isStepBased(scenario)
  const atCursor = (followsStory && storyMomentOf(run, compared, selected.variant)?.event) || selected
  const selectedAt = atCursor ? timeOfRow(traces[atCursor.variant], atCursor.row) : 0
  const kept = view.range && { from: view.range[0], to: view.range[1] }
  const stored = view.from === undefined || view.to === undefined ? kept : { from: view.from, to: view.to }
  const range = leavesRangeOpen(scenario.view) ? initialRange(run, compared) : stored
  // An edit that shortens the run keeps the axis.
  const axisEnd = Math.max(until, kept?.to ?? 0)
  return {
    ...run,
    groups,
    shown: showsRealRun(scenario) ? withRealRuns(shown, run, was) : shown,
    faults,
    drawn: open,
    was,
    compared,
    overlay: view.overlay,
    range: (range && clipRange(range, axisEnd)) ?? { from: 0, to: axisEnd },
    axis: view.axis ?? 'linear',
    cursor: view.playhead ?? selectedAt,
    selected,
    allMessages: view.allMessages ?? false,
    ...stamp,
  }
}
