// Measures a run from its trace. It has no texts, because the worker uses it too.

import { memoize } from '../../../base/core/memoize.ts'
import { lengthOf, totalLengthOf } from '../../../base/core/range.ts'
import { FAULT } from '../../../base/core/trace/eventKinds.ts'
import {
  type EventIndex,
  eventsOfKind,
  fieldOf,
  hasRule,
  kindOf,
  restFieldsOf,
  subjectOf,
  type Trace,
  timeOf,
  wordAt,
} from '../../../base/core/trace/trace.ts'
import type { GroupWorld } from '../../../simulation/group/input/world.ts'
import * as kind from '../../../simulation/group/trace/events.ts'
import { SLOW_COMMIT } from '../../../simulation/group/trace/rules.ts'
import { GapFinder } from './gaps.ts'
import type { Gap, GroupMetrics, Stop } from './metrics.ts'

/** The measurements of a run, cached by trace. */
export const analyzeRun = memoize(measure)

function measure(trace: Trace, world: GroupWorld): GroupMetrics {
  const eventsOf = (...kinds: [number, number?, number?]): EventIndex[] => eventsOfKind(trace, ...kinds)
  const gaps = gapsOf(trace, world, eventsOf(FAULT, kind.LONG_BATCH, kind.READING))
  const repeats = eventsOf(kind.REPEATED)
  return {
    gaps,
    longestGap: gaps.reduce((best, gap) => (best && lengthOf(best) >= lengthOf(gap) ? best : gap), gaps[0]),
    processedTwice: repeats.reduce((sum, event) => sum + fieldOf(trace, event, 'records'), 0),
    stoodStill: totalLengthOf(stopsOf(trace, world)),
    rebalances: eventsOf(kind.STATE, kind.TARGET).filter((event) => kind.startsRebalance(trace, event)),
    faults: eventsOf(FAULT),
    removals: eventsOf(kind.REMOVED),
    pollTimeouts: eventsOf(kind.POLL_TIMEOUT),
    longBatches: eventsOf(kind.LONG_BATCH),
    failedCommits: eventsOf(kind.COMMIT_FAILED),
    repeats,
    skips: eventsOf(kind.SKIPPED),
  }
}

function gapsOf(trace: Trace, world: GroupWorld, events: readonly EventIndex[]): Gap[] {
  const finder = new GapFinder(world.partitions, trace.until)
  const startLater = new Set(world.faults.filter(({ kind }) => kind === 'start').map(({ consumer }) => consumer))
  if (world.rejectsSession && startLater.size < world.consumers.length) finder.begin(0, 0)
  const batchAt: number[] = []
  for (const event of events) {
    const at = timeOf(trace, event)
    const consumer = subjectOf(trace, event) - kind.FIRST_CONSUMER_SUBJECT
    const what = kindOf(trace, event)
    if (hasRule(trace, event, SLOW_COMMIT)) batchAt[consumer] = at
    if (what === kind.READING) finder.read(at, event, consumer, restFieldsOf(trace, event), batchAt[consumer] === at)
    else if (what === kind.LONG_BATCH) batchAt[consumer] = at
    else if (wordAt(trace, event, 'what') === 'start') finder.begin(at, event)
  }
  return finder.finish()
}

/** The times in which one member waits without its partitions, of the member that waits longest in total. */
export function stopsOf(trace: Trace, world: GroupWorld): Stop[] {
  const stops = world.consumers.map((): Stop[] => [])
  const nextEvents: EventIndex[] = []
  for (const event of eventsOfKind(trace, kind.ACTIVITY).toReversed()) {
    const consumer = subjectOf(trace, event) - kind.FIRST_CONSUMER_SUBJECT
    const endEvent = nextEvents[consumer] ?? -1
    if (wordAt(trace, event, 'activity') === 'waiting') {
      const to = endEvent < 0 ? trace.until : timeOf(trace, endEvent)
      stops[consumer].push({ from: timeOf(trace, event), to, startEvent: event, endEvent })
    }
    nextEvents[consumer] = event
  }
  return stops.reduce((most, own) => (totalLengthOf(own) > totalLengthOf(most) ? own : most), []).toReversed()
}
