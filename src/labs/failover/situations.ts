// The situations in which a change of a cluster is tested besides the user's own: its usual failures, and harmless delays.

import type { Situation } from '../../analysis/results/remedy.ts'
import { lasting } from '../../analysis/results/remedy.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { failoverOf } from './scenario/types.ts'

/** A failure starts at `at` ms. */
export function listSituations(scenario: Scenario, at: number): Situation[] {
  const { replicas, zones, consumers } = failoverOf(scenario)
  const failure = (name: string, label: string, kind: string, fields = {}, measure = 'outage'): Situation => ({
    name,
    label,
    measure,
    fault: { kind, node: 0, at, on: true, ...fields },
  })
  const busy = lasting('if a busy leader responds 500 ms late for', 'slow link', 20_000, 'outage')
  const situations: Situation[] = [
    failure('a killed leader', 'if the leader is killed', 'kill'),
    failure('an offline leader', 'if the leader goes offline', 'black hole'),
    { ...lasting('if the leader pauses for', 'pause', 5000, 'outage'), name: 'a pause of 5 s' },
    { ...busy, name: 'a busy leader', fault: { ...busy.fault, slower: 250 } },
    {
      ...lasting('if all brokers are down for', 'kill', 45_000, 'failed'),
      name: 'a full outage of 45 s',
      hitsAllNodes: true,
    },
    {
      ...failure('a cluster that stays down', 'if all brokers stay down', 'kill', {}, 'firstError'),
      hitsAllNodes: true,
      endsInError: true,
    },
    // Without any broker, a producer can lose its metadata and fail at max.block.ms. Here, the delivery timeout decides.
    {
      ...failure('an unreachable leader', 'if the producer cannot reach the leader', 'cut link', {}, 'firstError'),
      endsInError: true,
    },
  ]
  if (replicas > 1) {
    situations.push(
      { ...lasting('if the leader is isolated for', 'isolate', 20_000, 'lost'), name: 'an isolated leader' },
      failure('a stalled follower', 'if a follower stalls', 'cut replication', { node: 1 }),
    )
  }
  if (zones > 1) situations.push(failure('an offline zone', 'if zone A goes offline', 'cut zone', { zone: 'A' }))
  if (consumers > 0) {
    situations.push(failure('a killed consumer', 'if a consumer is killed', 'crash', {}, 'readGap'), {
      ...lasting('if a batch takes', 'slow batch', 60_000, 'rebalances'),
      name: 'a batch of 60 s',
    })
  }
  return situations
}
