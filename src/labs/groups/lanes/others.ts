// One lane for the many consumers of a large group that are not shown by default.

import { finishTracks, Labels } from '../../../base/core/lanes/columns.ts'
import type { Lane } from '../../../base/core/lanes/lane.ts'
import { rowsOfKind, subjectOf, type Trace, timeOfRow, wordAt } from '../../../base/core/trace/trace.ts'
import { ACTIVITY, type ConsumerActivity, FIRST_CONSUMER_SUBJECT } from '../../../simulation/group/trace/events.ts'
import { activityStyles } from './consumer.ts'
import { StateColumns } from './states.ts'

/** The lane shows the first of these that applies to any consumer. */
const activities: readonly ConsumerActivity[] = [
  'waiting',
  'down',
  'paused',
  'processing',
  'committing',
  'joining',
  'polling',
]

/** `count` is the size of the group, and the consumers in `shown` are left out. */
export function othersLane(trace: Trace, count: number, shown: readonly number[]): Lane {
  const others = count - new Set(shown).size
  const labels = new Labels()
  const states = new StateColumns(labels)
  const counts = activities.map(() => 0)
  const current = new Map<number, number>()
  let latest = ''
  for (const row of rowsOfKind(trace, ACTIVITY)) {
    const consumer = subjectOf(trace, row) - FIRST_CONSUMER_SUBJECT
    if (shown.includes(consumer)) continue
    const [before, after] = [
      current.get(consumer),
      activities.indexOf(wordAt(trace, row, 'activity') as ConsumerActivity),
    ]
    if (before !== undefined) counts[before]--
    counts[after]++
    current.set(consumer, after)
    const first = counts.findIndex((each) => each > 0)
    const activity = activities[first] === 'paused' ? 'frozen' : activities[first]
    const label = `${counts[first] === others ? 'all' : 'some'} ${activity}`
    if (label !== latest) states.enter(timeOfRow(trace, row), activityStyles[activities[first]][0], label, row)
    latest = label
  }
  const tracks = finishTracks([states], trace.until)
  return { id: 'others', name: `${others} others`, about: '', labels: labels.all, tracks }
}
