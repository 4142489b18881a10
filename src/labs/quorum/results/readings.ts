// Reads the measures of a quorum's run, and whether its outcome is known.

import { countReading, type Progress, type Reading, type Readings } from '../../../base/core/measure.ts'
import type { Trace } from '../../../base/core/trace/trace.ts'
import type { QuorumWorld } from '../../../simulation/quorum/input/world.ts'
import type { quorumMeasures } from '../measures.ts'
import type { QuorumWordingId } from '../wordings.ts'
import { type Election, electionsOf, fetchTimeouts } from './elections.ts'
import { observerRecovery, outageAt, quorumHistory } from './history.ts'
import { busyLoopDuration, quorumMetric } from './metric.ts'
import { healthyTicksOf, isRepeat } from './repeats.ts'
import { endsWithoutLeader, leaderlessTime, withoutWorkingLeader } from './workingLeader.ts'

export function readingsOf(trace: Trace, world: QuorumWorld): Readings<typeof quorumMeasures, QuorumWordingId> {
  const all = electionsOf(trace, world)
  const noun =
    all.length > 0 && all.every(({ need }) => need === 'unnecessary')
      ? 'unnecessary election'
      : all.length > 0 && all.every(({ won }) => !won)
        ? 'failed election'
        : 'election'
  // If the leader is gone, an election is the remedy, and only its duration matters.
  // Next to a change of the leader, the elections of an isolated voter hardly matter.
  const hasNewLeader = all.some(({ won }) => won)
  const isShortPause = ({ need, old, at }: Election): boolean =>
    need === 'paused' &&
    old !== undefined &&
    outageAt(quorumHistory(trace), old.node, at + quietTimeOf(world)) === undefined
  const isAvoidable = all.some((each) =>
    each.need === 'unnecessary' ? each.isHeard || !hasNewLeader : each.isHeard && isShortPause(each),
  )
  // In a long outage, the elections are only its symptom.
  const isLongOutage = withoutWorkingLeader(trace, world).some(({ from, to }) => to - from > 2 * quietTimeOf(world))
  const timeouts = fetchTimeouts(trace).map(({ row }) => row)
  const ticks = healthyTicksOf(trace)
  const busyLoop = busyLoopDuration(trace)
  const observer = observerRecovery(trace, world.observers)
  return {
    elections: countReading(
      all.map(({ row }) => row),
      isAvoidable && !isLongOutage ? 'problem' : 'ordinary',
      'elections',
      noun,
    ),
    leaderless: leaderlessReading(trace, world),
    timeouts: countReading(
      timeouts,
      hasNewLeader || isLongOutage ? 'ordinary' : 'problem',
      'fetch timeouts',
      'expired fetch timer',
    ),
    busyLoop: {
      value: busyLoop,
      row: quorumHistory(trace).busyLoopRow,
      severity: busyLoop > 0 ? 'ordinary' : 'none',
      wording: busyLoop > 0 ? 'busy loop' : 'no busy loop',
    },
    margin: marginReading(trace, world),
    ...(ticks.length > 0 && {
      repeats: countReading(
        ticks.filter((row) => isRepeat(trace, row)),
        'ordinary',
        'repeats',
        'repeat',
      ),
    }),
    observer: observer && {
      value: observer.at,
      row: observer.row,
      severity: 'ordinary',
      tone: 'setting',
      wording: 'observer follows',
    },
  }
}

function leaderlessReading(trace: Trace, world: QuorumWorld): Reading<QuorumWordingId> {
  const gaps = withoutWorkingLeader(trace, world)
  const elections = electionsOf(trace, world)
  const common = { value: leaderlessTime(trace, world), row: gaps[0]?.row ?? -1 }
  const last = gaps.at(-1)
  if (!last) return { severity: 'none', wording: 'always a leader', ...common }
  const atLeast = last.to === trace.until
  if (!atLeast && elections.length === 0)
    return {
      severity: 'ordinary',
      outcome: 'leader kept',
      wording: 'leader unavailable',
      ...common,
    }
  // A quorum that changes its leader again and again can end between 2 leaders by chance.
  const isLost = atLeast && (gaps.length === 1 || last.to - last.from > quietTimeOf(world))
  return {
    atLeast,
    severity: isLost ? 'failure' : 'problem',
    wording: 'no leader',
    endlessWording: isLost ? 'never a leader' : undefined,
    ...common,
  }
}

/** The margin is 0 once a fetch timer has expired or the leader is gone. Without any Fetch, there is none. */
function marginReading(trace: Trace, world: QuorumWorld): Reading<QuorumWordingId> | undefined {
  const metric = quorumMetric(trace, world)
  if (metric.of === 'margin')
    return {
      value: metric.ms,
      row: metric.reset.row,
      severity: 'ordinary',
      wording: leaderlessTime(trace, world) > 0 ? 'margin' : 'stable margin',
    }
  const isUsedUp = metric.ms > 0 || fetchTimeouts(trace).length > 0 || electionsOf(trace, world).length > 0
  return isUsedUp ? { value: 0, row: -1, severity: 'none', tone: 'plain', wording: 'no margin' } : undefined
}

/** In ms. Within this time, every timer that a change starts has expired: check-quorum takes 1.5 fetch timeouts. */
function quietTimeOf({ config, latency, latencies }: QuorumWorld): number {
  const roundTrip = 2 * Math.max(latency, ...latencies.map((each) => each.latency))
  return (
    Math.max(1.5 * config.fetchTimeout, 2 * config.electionTimeout, config.requestTimeout) +
    config.maxFetchWait +
    roundTrip
  )
}

/** A quorum that has not settled after this many quiet times is not followed further. */
const QUIET_TIMES = 8

/** A quorum has settled when it has a working leader, and no node has changed its state or timed out for a while. */
export function progressOf(trace: Trace, world: QuorumWorld, faultsEndAt: number): Progress {
  const quietTime = quietTimeOf(world)
  // A message is lost only when it is sent, which can be many Fetch cycles after the start of its fault.
  const lossesEndAt = Math.max(
    0,
    ...world.losses.map(({ since, until, nth }) =>
      Math.min(until, since + nth * (world.config.maxFetchWait + 2 * world.latency)),
    ),
  )
  const start = Math.max(faultsEndAt, lossesEndAt)
  const changedAt = quorumHistory(trace).states.reduce((latest, { at }) => Math.max(latest, at), 0)
  const settledAt = Math.max(start, changedAt) + quietTime
  const isLeaderless = endsWithoutLeader(trace, world)
  if (!isLeaderless && settledAt <= trace.until) return { settledAt }
  const isRepeating =
    changedAt > start + 2 * quietTime ||
    (changedAt > trace.until - quietTime && fetchTimeouts(trace).length > 2 * world.voters.length)
  const recent = electionsOf(trace, world).filter(({ at }) => at > trace.until - quietTime)
  const ongoing =
    (isLeaderless && leaderlessReading(trace, world).severity === 'failure' && 'the quorum has no leader') ||
    ((isLeaderless || isRepeating) && recent.some(({ isHeard }) => isHeard) && 'the elections continue') ||
    (isLeaderless && 'the quorum has no leader') ||
    (isRepeating && 'a node keeps timing out') ||
    undefined
  return { ongoing, tryUntil: start + QUIET_TIMES * quietTime }
}
