// Finds the times for which a leader holds a Fetch, because it has no new records for it.

import type { SequenceHold } from '../../../analysis/results/sequence.ts'
import { formatNumber } from '../../../base/core/text/number.ts'
import {
  type EventIndex,
  eventsOfKind,
  fieldOf,
  hasKind,
  hasRule,
  subjectOf,
  type Trace,
  timeOf,
  wordAt,
} from '../../../base/core/trace/trace.ts'
import { HAPPENED, PARKED, UNPARKED } from '../../../simulation/quorum/trace/events.ts'
import * as rule from '../../../simulation/quorum/trace/rules.ts'

type Hold = { -readonly [key in keyof SequenceHold]: SequenceHold[key] }

export function listHeldFetches(trace: Trace): SequenceHold[] {
  const holds: Hold[] = []
  const openHolds = new Map<string, Hold>()
  const keyOf = (event: EventIndex): string =>
    `${subjectOf(trace, event)} ${fieldOf(trace, event, 'from')} ${fieldOf(trace, event, 'nth')}`

  function start(event: EventIndex, at: number): void {
    const deadline = fieldOf(trace, event, 'until')
    const label = `waits up to ${formatNumber(deadline - at)} ms`
    const hold = { over: subjectOf(trace, event), from: at, to: Math.min(deadline, trace.until), label, event }
    holds.push(hold)
    openHolds.set(keyOf(event), hold)
  }

  function complete(event: EventIndex, at: number): void {
    const hold = openHolds.get(keyOf(event))
    if (!hold) return
    openHolds.delete(keyOf(event))
    hold.to = at
    hold.label = describeEarlyEnd(trace, event) ?? hold.label
  }

  function endWithProcess(event: EventIndex, at: number): void {
    for (const [key, hold] of openHolds) {
      if (hold.over !== subjectOf(trace, event)) continue
      hold.to = Math.min(hold.to, at)
      openHolds.delete(key)
    }
  }

  for (const event of eventsOfKind(trace, PARKED, UNPARKED, HAPPENED)) {
    const at = timeOf(trace, event)
    if (hasKind(trace, event, PARKED)) start(event, at)
    else if (hasKind(trace, event, UNPARKED)) complete(event, at)
    else if (['stop', 'left'].includes(wordAt(trace, event, 'what'))) endWithProcess(event, at)
  }
  return holds
}

/** Returns what a Fetch has waited for, if that has come before its time was up. */
function describeEarlyEnd(trace: Trace, event: EventIndex): string | undefined {
  if (hasRule(trace, event, rule.FETCH_WAIT_LOG_GREW)) return 'waits for the next record'
  return hasRule(trace, event, rule.FETCH_WAIT_HIGH_WATERMARK_MOVED) ? 'waits for a new high watermark' : undefined
}
