// The consumers of a failover on real Kafka. The measures are those of labs/failover/consumers/results.

import { groupBy } from '../../../base/core/groupBy.ts'
import { groupSettingsIn } from '../../../base/kafka/settings/form.ts'
import { withDetail } from '../../../base/scenario/detail.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { compileWithGroup } from '../../../labs/failover/consumers/compile.ts'
import { unreadOf } from '../../../labs/failover/consumers/results/readRun.ts'
import { POLL_TIMEOUT_MS } from '../../../labs/failover/consumers/simulation/coordinatorClient.ts'
import { eventsOfKind, numbersIn, type RealEvent } from './events.ts'
import { groupPlanOf, processedTwice } from './groups.ts'
import { givenSettings, type RealPlan, type RealResult } from './plan.ts'
import { longestGap, spansOfGaps } from './spans.ts'

export function planWithConsumers(plan: RealPlan, scenario: Scenario, variant: number): RealPlan {
  const { world, offsetsReplicas } = compileWithGroup(withDetail(scenario, 'exact'), variant).group
  const group = groupPlanOf(
    world,
    groupSettingsIn({ cluster: givenSettings(scenario, variant, () => true) }),
    plan.until,
  )
  return {
    ...plan,
    server: { ...plan.server, ...group.server },
    consumer: group.consumer,
    workload: {
      ...plan.workload,
      ...group.workload,
      offsetsReplicas: offsetsReplicas.join(),
      pollTimeout: POLL_TIMEOUT_MS,
    },
    period: Math.max(plan.period, world.config.heartbeatInterval),
    steps: [...plan.steps, ...group.steps].sort((a, b) => a.at - b.at),
  }
}

/** A replaced coordinator can start a rebalance of its own copy of the group, which never ends. That does not count. */
function rebalancesOf(events: readonly RealEvent[]): number {
  const loads = events.filter(({ kind }) => kind === 'coordinator')
  return eventsOfKind(events, 'rebalance').filter(
    ({ at, process }) => process === (loads.findLast((load) => load.at <= at)?.process ?? process),
  ).length
}

export function resultWithConsumers(
  { measures }: RealResult,
  events: readonly RealEvent[],
  plan: RealPlan,
): RealResult {
  const { workload, until, consumer } = plan
  const batches = groupBy(eventsOfKind(events, 'batch'), (event) => numbersIn(event)[0])
  const acknowledgedAt = new Map(eventsOfKind(events, 'acknowledged').map((event) => [numbersIn(event)[0], event.at]))
  // There is 1 such event for each partition, in their order.
  const logs = eventsOfKind(events, 'stored').map(numbersIn)
  const gaps = logs.flatMap((_, partition) => {
    const times = (batches.get(partition) ?? []).map(({ at }) => at)
    return [0, ...times].map((from, n) => ({ from, to: times[n] ?? until }))
  })
  const unread = logs.flatMap((ids, partition) => {
    const readAt: number[] = Array(workload.backlog + ids.length).fill(until)
    for (const batch of batches.get(partition)?.toReversed() ?? []) {
      const [, first, count] = numbersIn(batch)
      readAt.fill(batch.at, first, first + count)
    }
    return unreadOf(ids.map((id, n) => ({ from: acknowledgedAt.get(id) ?? until, to: readAt[workload.backlog + n] })))
  })
  const notable = gaps.filter(({ from, to }) => to - from > workload.recordEvery + POLL_TIMEOUT_MS)
  // The application does not see a failed auto-commit.
  const comparesCommits = /false/i.test(String(consumer?.['enable.auto.commit']))
  return {
    measures: {
      readGap: longestGap(gaps),
      ...measures,
      unread: longestGap(unread),
      processedTwice: processedTwice(events, plan),
      rebalances: rebalancesOf(events),
      ...(comparesCommits && { failedCommits: eventsOfKind(events, 'commit-failed').length }),
    },
    lane: { measure: 'readGap', spans: spansOfGaps(notable, until, 'read', 'no records') },
  }
}
