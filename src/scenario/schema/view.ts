// The schema of a scenario's view state.

import { limits, type View, viewTabs } from '../scenario.ts'
import { choice, flag, object, pair, type Schema, text } from './parts.ts'

const instant: Schema = { type: 'number', minimum: 0, maximum: limits.untilMs }
const upTo = (maximum: number): Schema => ({ type: 'integer', minimum: 0, maximum })
const variant = upTo(limits.variants - 1)

const fields: { readonly [field in keyof View]-?: Schema } = {
  from: { description: 'The start of the visible range, in ms.', ...instant },
  to: { description: 'The end of the visible range, in ms.', ...instant },
  playhead: { description: 'The position of the playhead, in ms.', ...instant },
  selected: pair('The selected event: the indexes of its variant and its row.', variant, upTo(limits.rowsHeadless)),
  axis: choice('The scale of the time axis.', ['elastic', 'linear']),
  brush: pair('The start and end of the marked range, in ms.', instant),
  compared: pair('The indexes of the 2 variants that the headline compares.', variant),
  overlay: pair('The indexes of 2 variants that are drawn in the same lanes.', variant),
  allLanes: flag('Whether the timeline shows the detail lanes.'),
  allMessages: flag('Whether the timeline shows all messages.'),
  realRun: flag('Whether the timeline shows the recording of a real cluster, for each variant that has one.'),
  tab: choice('Shows the cluster or the sweep instead of the timeline.', viewTabs),
  node: text('The name of the node that is selected in the cluster.', limits.nameLength),
  hideRoutine: flag('Whether the cluster leaves out routine heartbeats and fetches.'),
  only: choice('Limits the event list to the differences between the compared variants.', ['differences']),
  opened: pair(
    'The expanded lane and the index of its first visible batch.',
    text('A lane.', limits.nameLength),
    upTo(limits.records - 1),
  ),
}

export const viewSchema: Schema = object('What the page shows. It does not affect the run.', fields)
