// The text of a tooltip: the event, its time, and the time since the previous event and the last fault.

import type { Run } from '../../analysis/results/run.ts'
import { lastEvent } from '../../analysis/results/story/notableEvents.ts'
import { formatExactInstant, isStepBased } from '../../analysis/results/text/instantText.ts'
import { memoize } from '../../base/core/memoize.ts'
import { formatNumber } from '../../base/core/text/number.ts'
import { FAULT } from '../../base/core/trace/eventKinds.ts'
import { type EventIndex, eventsOfKind, type Trace, timeOf } from '../../base/core/trace/trace.ts'
import type { TooltipContent } from '../../drawing/timeline/overlay/overlay.ts'

/** The variant is drawn `delay` ms earlier than it has run. */
export function tooltipOf(run: Run, variant: number, event: EventIndex, delay = 0): TooltipContent {
  const trace = run.traces[variant]
  if (trace === undefined || event < 0 || event >= trace.eventCount) return { title: '', lines: [] }
  const at = timeOf(trace, event)
  const before = at > 0 ? lastEvent(trace, at - 1) : undefined
  const fault = lastFault(trace, event)
  if (isStepBased(run.scenario))
    return { title: run.model.events.sentence(trace, event), lines: [formatExactInstant(run.scenario, at)] }
  const lines = [
    `At ${formatNumber(at - delay)} ms`,
    ...(before === undefined ? [] : [`${formatNumber(at - timeOf(trace, before))} ms after the previous event`]),
    ...(fault === undefined || fault === event
      ? []
      : [`${formatNumber(at - timeOf(trace, fault))} ms after the fault`]),
  ]
  return { title: run.model.events.sentence(trace, event), lines }
}

const faultEventsOf = memoize((trace: Trace): readonly number[] => eventsOfKind(trace, FAULT))

const lastFault = (trace: Trace, event: EventIndex): number | undefined =>
  faultEventsOf(trace).findLast((fault) => fault <= event)
