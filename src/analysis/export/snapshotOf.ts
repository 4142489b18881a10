import { clipRange } from '../../base/core/range.ts'
import { timeOfRow } from '../../base/core/trace/trace.ts'
import { statedMeasures } from '../results/headline/headline.ts'
import { comparedOf } from '../results/measures.ts'
import { extraTimerOf } from '../results/picture/pictureQuestion.ts'
import { withRealRuns } from '../results/picture/realRun.ts'
import { drawnVariants, withRevealed } from '../results/picture/shownLanes.ts'
import { timelineLanesOf } from '../results/picture/timelineLanes.ts'
import { storyMomentOf } from '../results/shownMachine.ts'
import { isStepBased } from '../results/text/instantText.ts'
import type { ShownRun } from '../results/view.ts'
import { initialEvent, initialRangeOf, leavesRangeOpen, showsEachNode, showsRealRun } from '../results/view.ts'
import type { Snapshot } from './snapshot.ts'

/** A run as the page shows it after opening the scenario, which must have passed `parse`. */
export function snapshotOf(run: ShownRun, stamp: Pick<Snapshot, 'url' | 'date'>): Snapshot {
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

  const opened = view.opened && { lane: view.opened[0], first: view.opened[1] }
  const open = drawnVariants(traces.length, compared, chosen?.variant, view.allVariants)
  const choice = {
    open,
    measures: statedMeasures(run, compared),
    allLanes: view.allLanes ?? false,
    opened,
    revealed: [],
  }
  // A selection that only follows the playhead opens nothing.
  const revealed = chosen && view.playhead === undefined ? withRevealed(groups, choice, chosen) : []
  const { groups: shown } = timelineLanesOf(run, groups, {
    ...choice,
    revealed,
    eachNode: showsEachNode(view),
    extraTimer: extraTimerOf(run, groups, compared),
  })

  // A lab with steps stays at its outcome.
  const followsStory = !chosen && selected && !isStepBased(scenario)
  const atCursor = (followsStory && storyMomentOf(run, compared, selected.variant)?.event) || selected
  const selectedAt = atCursor ? timeOfRow(traces[atCursor.variant], atCursor.row) : 0
  const kept = view.range && { from: view.range[0], to: view.range[1] }
  const stored = view.from === undefined || view.to === undefined ? kept : { from: view.from, to: view.to }
  const range = leavesRangeOpen(scenario.view) ? initialRangeOf(view.tab, run, compared) : stored
  return {
    ...run,
    groups,
    shown: showsRealRun(scenario) ? withRealRuns(shown, run) : shown,
    compared,
    overlay: view.overlay,
    range: (range && clipRange(range, until)) ?? { from: 0, to: until },
    axis: view.axis ?? 'linear',
    cursor: view.playhead ?? selectedAt,
    selected,
    allMessages: view.allMessages ?? false,
    ...stamp,
  }
}
