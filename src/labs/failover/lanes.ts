// Builds the periods of a failover's timers and its lane of state, and chooses the initial view.

import type { LaneGroup } from '../../base/core/lanes/lane.ts'
import { lengthOf, type Range } from '../../base/core/range.ts'
import { eventsOfKind, timeOf } from '../../base/core/trace/trace.ts'
import type { InitialView } from '../../base/runs/labEngine.ts'
import { PROCESS } from '../../simulation/cluster/trace/events.ts'
import { clientPeriods, foldClientPeriods } from '../shared/client/timers/periods.ts'
import type { FailoverRun } from './results/failoverRun.ts'
import { longestOf } from './results/periods.ts'
import { chooseShownPartition } from './results/shownPartition.ts'
import { hasRollingRestart, stateLane } from './stateLane.ts'

/** `variants` are the runs of the whole scenario. */
export function failoverLanes(run: FailoverRun, variants: readonly FailoverRun[]): LaneGroup {
  const { input, trace } = run
  const partition = chooseShownPartition(run, variants)
  const ofProducer = foldClientPeriods(
    clientPeriods(trace, { ...input, world: { ...input.world, producer: input.producer } }, 'producer'),
  )
  const periods = [...(trace.periods ?? []), ...ofProducer].sort((a, b) => a.armedAt - b.armedAt)
  // The lengths of outages are the result, and folds would shrink the longest ones.
  return { lanes: [], toScale: true, periods, state: stateLane({ ...run, partition }), partition }
}

/** The range of all outages, of the `gaps` in reading, of the first loss and of a whole rolling restart. */
export function initialViewOf(
  { trace, lossEvent, input, ...run }: FailoverRun,
  gaps: readonly Range[] = [],
): InitialView | undefined {
  const outages = [...run.outages, ...gaps]
  const longest = longestOf(outages)
  if (!longest) return undefined
  const restarts = hasRollingRestart(input) ? eventsOfKind(trace, PROCESS).slice(-1) : []
  const events = [lossEvent, ...restarts].filter((event) => event >= 0)
  const times = [...outages.flatMap(({ from, to }) => [from, to]), ...events.map((event) => timeOf(trace, event))]
  const [first, last] = [times.reduce((a, b) => Math.min(a, b)), times.reduce((a, b) => Math.max(a, b))]
  const pad = Math.max(Math.round((last - first) * 0.15), input.config.heartbeatInterval)
  const range = { from: Math.max(first - pad, 0), to: Math.min(last + pad, trace.until) }
  const faultsEndAt = restarts.length > 0 ? timeOf(trace, restarts[0]) : undefined
  return { rank: lengthOf(longest), at: longest.from, ...range, counted: range, faultsEndAt }
}
