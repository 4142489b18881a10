// The 2 sides of the timeouts in a cluster: those of the brokers, of the producer and of the consumers.

import { wrapperIn } from '../../analysis/results/applied.ts'
import { faultOfEntry, type TradeOff, temporaryFaults, usualFailure } from '../../analysis/sweep/sides/tradeOff.ts'
import { recordRateOf } from '../../base/scenario/declared/recordRate.ts'
import type { Scenario, World } from '../../base/scenario/scenario.ts'
import { blocksHeartbeats, clusterFaultKinds, isAbrupt } from '../../simulation/cluster/input/faultEffects.ts'
import { brokerPause, deadlineTradeOff, SILENT_FAULTS } from '../shared/client/tradeOffs.ts'
import { consumerTradeOffs } from '../shared/group/tradeOffs.ts'
import { compoundFaults } from './faults.ts'
import { failoverOf, hasConsumers } from './scenario/types.ts'
import { isZoneFault } from './scenario/zones.ts'
import { brokerSessionWords, frozenLeaderWords, replicaLagWords } from './tradeOffWords.ts'

const ZONE_FAILURES = [...compoundFaults.keys()].filter((kind) => isZoneFault({ kind }))
const BROKER_FAILURES = [...clusterFaultKinds.filter(isAbrupt), ...ZONE_FAILURES]

/** In ms. A cluster has heartbeats, fetches and records all the time. */
const LONGEST_DELAY = 30 * 60_000
/** In records per second. */
const BUSY_RATE = 100
const STALL = 'cut replication'

export function tradeOffs(system: Scenario): TradeOff[] {
  const kill = faultOfEntry(system, 'leader-killed')
  const { at } = kill
  const brokerSession: TradeOff = {
    timer: 'broker-session',
    failure: { ...usualFailure(kill, 'outage', BROKER_FAILURES), hasRareRace: true },
    delay: { ...brokerPause(at), kinds: clusterFaultKinds.filter(blocksHeartbeats), measure: 'expired' },
    related: { timer: 'request', world: { faults: [faultOfEntry(system, 'leader-offline')] } },
    longestDelay: LONGEST_DELAY,
    exampleLimit: 25_000,
    words: brokerSessionWords,
  }
  const pause = brokerPause(at, withBusyProducer(system))
  const frozenLeader = usualFailure(faultOfEntry(system, 'leader-freezes', { at }), 'outage', [
    ...SILENT_FAULTS,
    'cut zone',
  ])
  const request: TradeOff = {
    timer: 'request',
    failure: { ...frozenLeader, world: { ...frozenLeader.world, ...withBusyProducer(system) }, hasRareRace: true },
    // With acks=all, a response also waits for a stalled follower (ProducerConfig.REQUEST_TIMEOUT_MS_DOC).
    delay: { ...pause, kinds: [...pause.kinds, STALL] },
    longestDelay: LONGEST_DELAY,
    exampleLimit: 45_000,
    words: frozenLeaderWords,
  }
  const deadline = { timer: 'delivery', wait: 'firstError', failures: 'failed', at } as const
  const delivery = {
    ...deadlineTradeOff(system, deadline, [...BROKER_FAILURES, STALL]),
    longestDelay: LONGEST_DELAY,
  }
  const all = [brokerSession, request, delivery]
  if (failoverOf(system).replicas > 1) all.push(replicaLagTradeOff(system))
  if (!hasConsumers(system)) return all
  const ofConsumers = consumerTradeOffs(system, { cut: 'cut consumer', removals: 'rebalances' })
  const withReserves = wrapperIn(system, 'consumers') ? ofConsumers.map(withCachedRecords) : ofConsumers
  return [...all, ...withReserves.map((each) => ({ ...each, longestDelay: LONGEST_DELAY }))]
}

function replicaLagTradeOff(system: Scenario): TradeOff {
  const stall = faultOfEntry(system, 'follower-stops', { node: 1 })
  return {
    timer: 'replica-lag',
    failure: usualFailure(stall, 'outage', [STALL]),
    delay: { length: 10_000, kinds: [STALL], worldFor: temporaryFaults([stall]), measure: 'isrShrinks' },
    longestDelay: LONGEST_DELAY,
    exampleLimit: 60_000,
    words: replicaLagWords,
  }
}

/**
 * Gives a slow record only half of the poll interval, as the JavaScript client does (librdkafka/wrappers.ts). Its cache
 * is not simulated, so one batch of twice the length stands for the record and those before it.
 */
function withCachedRecords(tradeOff: TradeOff): TradeOff {
  const { timer, delay, words } = tradeOff
  if (timer !== 'poll') return tradeOff
  const condition = (length: string): string =>
    `a record can take ${length} after the earlier records in the client’s cache have taken as long`
  return {
    ...tradeOff,
    delay: { ...delay, worldFor: (length) => delay.worldFor(2 * length) },
    words: { ...words, delay: { ...words.delay, condition } },
  }
}

/**
 * The requests that queue up during a pause are answered one by one after it, and a busy producer notices an expired
 * request sooner. It also waits a little longer for a frozen leader. So both are tested with at least `BUSY_RATE`, and
 * the range also holds in a burst of records.
 */
function withBusyProducer(system: Scenario): Partial<World> {
  const workload = failoverOf(system)
  return recordRateOf(workload) < BUSY_RATE ? { workload: { ...workload, rate: BUSY_RATE } } : {}
}
