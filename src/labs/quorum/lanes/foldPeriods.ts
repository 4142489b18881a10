// Shortens the list of periods of a long run.

import { foldRoutine, periodLengthMs } from '../../../base/core/routinePeriods.ts'
import type { TimerPeriod } from '../../../base/core/timers.ts'
import type { Trace } from '../../../base/core/trace/trace.ts'
import type { QuorumWorld } from '../../../simulation/quorum/input/world.ts'
import { quorumMetric } from '../results/metric.ts'

/** Up to this many periods of fetch timers stay, so that Messages draws each reset exactly at its response. */
const MAX_FETCH_PERIODS = 1000

/** A long poll is routine, although it takes much of its request's time. The period behind the margin always stays. */
export function foldPeriods(periods: readonly TimerPeriod[], trace: Trace, world: QuorumWorld): TimerPeriod[] {
  const metric = quorumMetric(trace, world)
  const marginEvent = metric.of === 'margin' ? metric.reset.event : undefined
  const cycle =
    world.config.maxFetchWait + 2 * Math.max(world.latency, ...world.latencies.map(({ latency }) => latency))
  const isShort = periods.filter(({ timer }) => timer === 'fetch').length <= MAX_FETCH_PERIODS
  return foldRoutine(periods, ['begin-epoch'], (period) => {
    const { timer, end, endEvent } = period
    if (timer === 'fetch' && (isShort || endEvent === marginEvent)) return false
    return (
      timer === 'fetch-wait' ||
      (timer === 'request' && end === 'stopped' && periodLengthMs(period) <= cycle) ||
      undefined
    )
  })
}
