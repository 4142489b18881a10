// The 2 sides of the timeouts in a cluster: those of the brokers, of the producer and of the consumers.

import { type TradeOff, temporaryFaults, usualFailure, usualFaultsOf } from '../../analysis/sweep/sides/tradeOff.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { brokerPause, deadlineTradeOff, SILENT_FAULTS } from '../shared/client/tradeOffs.ts'
import { consumerTradeOffs } from '../shared/group/tradeOffs.ts'
import { failoverOf, hasConsumers } from './scenario/types.ts'
import { brokerSessionWords, frozenLeaderWords, replicaLagWords } from './tradeOffWords.ts'

const BROKER_FAILURES = ['kill', 'pause', 'black hole', 'isolate', 'stop zone', 'cut zone']

export function tradeOffs(system: Scenario): TradeOff[] {
  const [kill] = usualFaultsOf(system)
  const { at } = kill.fault
  const stall = { ...kill.fault, kind: 'cut replication', node: 1 }
  const freeze = { fault: { ...kill.fault, kind: 'pause' }, measure: 'outage' }
  const replicaLag: TradeOff = {
    timer: 'replica-lag',
    failure: usualFailure({ fault: stall, measure: 'outage' }, [stall.kind]),
    delay: {
      length: 10_000,
      kinds: [stall.kind],
      worldFor: temporaryFaults([stall]),
      measure: 'isrShrinks',
    },
    exampleLimit: 60_000,
    words: replicaLagWords,
  }
  const crash = { ...kill.fault, kind: 'crash', consumer: 0 }
  return [
    {
      timer: 'broker-session',
      failure: usualFailure(kill, BROKER_FAILURES),
      delay: {
        ...brokerPause(at),
        kinds: ['pause', 'black hole', 'isolate'],
        measure: 'expired',
      },
      exampleLimit: 25_000,
      words: brokerSessionWords,
    },
    {
      timer: 'request',
      failure: usualFailure(freeze, [...SILENT_FAULTS, 'cut zone']),
      delay: brokerPause(at),
      exampleLimit: 45_000,
      words: frozenLeaderWords,
    },
    deadlineTradeOff(system, { timer: 'delivery', wait: 'firstError', failures: 'failed', at }, [
      ...BROKER_FAILURES,
      stall.kind,
    ]),
    ...(failoverOf(system).replicas > 1 ? [replicaLag] : []),
    ...(hasConsumers(system)
      ? consumerTradeOffs(crash, { pause: 'pause consumer', cut: 'cut consumer', removals: 'rebalances' })
      : []),
  ]
}
