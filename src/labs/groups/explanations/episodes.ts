// Divides the results of a group into episodes: the parts of a wait, and the timeouts, rebalances and repeats that are counted.

import { countedEpisode, type Episode } from '../../../analysis/results/explanations/makeup.ts'
import { partsOf } from '../../../analysis/results/waits/wait.ts'
import { LATENCY } from '../../../base/core/trace/rules.ts'
import {
  type EventIndex,
  eventsOfKind,
  fieldOf,
  hasKind,
  hasRule,
  NO_EVENT,
  ruleOf,
  subjectOf,
  timeOf,
} from '../../../base/core/trace/trace.ts'
import { ADDED, ASSIGNED, REMOVED } from '../../../simulation/group/trace/events.ts'
import { NO_COORDINATOR } from '../../../simulation/group/trace/rules.ts'
import { type GroupRun, timeoutOf } from '../results/groupRun.ts'
import { waitsOf } from '../results/waits.ts'

/** For a wait, `label` follows "waits for". For a rebalance after a timeout, `event` is that timeout. */
export type GroupEpisode = Episode & { readonly label?: string }

/** The mechanisms of rebalances that no timeout has caused. */
export const LEAVE = 'leave'
export const START = 'start'

/** Returns the episodes of a measure. The lag has none, and neither has a wait that the run does not see the end of. */
export function listEpisodes(run: GroupRun, measure: string): GroupEpisode[] {
  const { trace, timeouts, repeats, longestGap, longestStop } = run
  const byRule = (event: EventIndex, count = 1): Episode =>
    countedEpisode(ruleOf(trace, event).id, event, timeOf(trace, event), count)
  if (measure === 'removals') return timeouts.map((event) => byRule(event))
  if (measure === 'duplicates') return repeats.map((event) => byRule(event, fieldOf(trace, event, 'records')))
  if (measure === 'rebalances') return listRebalances(run)
  if (measure !== 'unread' && measure !== 'stopped') return []

  const gap = measure === 'unread' ? longestGap : longestStop
  if (!gap || gap.endEvent === NO_EVENT || hasRule(trace, gap.startEvent, NO_COORDINATOR)) return []
  return partsOf(waitsOf(run), measure).map(({ label, from, to, event }) => ({
    mechanism: label,
    from,
    to,
    event,
    // The steps of the protocol have no setting, and are over in a few round trips.
    isOrdinary: hasRule(trace, event, LATENCY) || ruleOf(trace, event).owner === 'client',
    label,
  }))
}

/**
 * Returns the rebalances by the change of members that has last preceded each. A consumer that joins again belongs to the
 * timeout or the leave that has removed it.
 */
function listRebalances({ trace, rebalances }: GroupRun): GroupEpisode[] {
  const changes = eventsOfKind(trace, ADDED, REMOVED)
  const removalByConsumer = new Map<number, EventIndex>()
  const [firstAssignment] = eventsOfKind(trace, ASSIGNED)
  let nextChange = 0
  let removal: EventIndex | undefined
  return rebalances.map((rebalance) => {
    for (; changes[nextChange] < rebalance; nextChange++) {
      const change = changes[nextChange]
      if (hasKind(trace, change, REMOVED)) removalByConsumer.set(subjectOf(trace, change), change)
      removal = removalByConsumer.get(subjectOf(trace, change))
    }
    const at = timeOf(trace, rebalance)
    // Every new group needs the rebalance that forms it.
    if (removal === undefined)
      return { ...countedEpisode(START, rebalance, at), isOrdinary: rebalance < firstAssignment }
    const timeout = timeoutOf(trace, removal)
    if (timeout === undefined) return countedEpisode(LEAVE, rebalance, at)
    return countedEpisode(ruleOf(trace, timeout).id, timeout, at)
  })
}
