// Broker failover on real Kafka. The measures are those of labs/failover/results.

import { declaredSetting } from '../../../base/kafka/settings/form.ts'
import { recordIntervalOf } from '../../../base/scenario/declared/recordRate.ts'
import { withDetail } from '../../../base/scenario/detail.ts'
import { groupKinds } from '../../../labs/failover/consumerFaults.ts'
import { compile } from '../../../labs/failover/scenario/compile.ts'
import { failingZoneWithoutRacks } from '../../../labs/failover/scenario/sharedZone.ts'
import { failoverOf, hasConsumers } from '../../../labs/failover/scenario/types.ts'
import { zoneOf } from '../../../labs/shared/zones.ts'
import { effectOnBroker } from '../../../simulation/cluster/input/faultEffects.ts'
import { keys } from '../../../simulation/cluster/input/settingKeys.ts'
import type { ClusterFault } from '../../../simulation/cluster/input/world.ts'
import { planWithConsumers, resultWithConsumers } from './consumers.ts'
import { eventsOfKind, numbersIn, type RealEvent } from './events.ts'
import { realGroups } from './groups.ts'
import {
  brokerProcess,
  controllerProcess,
  endsEffect,
  givenSettings,
  type PlanStep,
  type RealLab,
  type RealPlan,
  type RealResult,
} from './plan.ts'
import { expiredSessions } from './sessions.ts'
import { longestGap, type RealGap, spansOfGaps } from './spans.ts'

const CLUSTER_KEYS: readonly string[] = Object.values(keys)
const TOPIC_KEYS: readonly string[] = [keys.minIsr, keys.unclean]
const SERVER_KEYS: readonly string[] = [
  keys.session,
  keys.heartbeat,
  keys.lagTime,
  keys.fetchBackoff,
  keys.quorumFetch,
  keys.quorumElection,
]

function stepsOf(given: readonly ClusterFault[], processOf: (index: number) => string): PlanStep[] {
  const faults = given.map((fault) => (effectOnBroker(fault.kind).state ? fault : { ...fault, until: fault.at }))
  return faults.flatMap((fault): PlanStep[] => {
    const { kind, broker, at, until } = fault
    const process = processOf(broker)
    if (kind === 'rolling restart') return [{ at, process, does: 'roll', brokers: fault.brokers }]
    const isPause = kind === 'pause'
    const same = faults.filter((other) => other.broker === broker && (other.kind === 'pause') === isPause)
    const stopSignal = effectOnBroker(kind).ends === 'kill' ? 'SIGKILL' : 'SIGTERM'
    const first: PlanStep = { at, process, does: isPause ? 'SIGSTOP' : stopSignal }
    return endsEffect(fault, same) ? [first, { at: until, process, does: isPause ? 'SIGCONT' : 'start' }] : [first]
  })
}

/** The times in which a partition of a producer has records without an acknowledgment, and gets none. */
function waitsOf(
  events: readonly RealEvent[],
  { workload: { partitions, producers, withoutKeys }, until }: RealPlan,
): RealGap[] {
  const states = Array.from({ length: (partitions + 1) * producers }, () => ({ open: 0, since: Infinity }))
  const waits: RealGap[] = []
  // Only the outcome of a record without a key tells its partition.
  const chosen = new Map(
    eventsOfKind(events, 'partition')
      .map(numbersIn)
      .map(([id, partition]) => [id, partition]),
  )
  for (const event of events.filter(({ kind }) => ['sent', 'acknowledged', 'failed'].includes(kind))) {
    const [id] = numbersIn(event)
    const partition = withoutKeys ? (chosen.get(id) ?? partitions) : id % partitions
    const state = states[partition * producers + (Math.floor(id / partitions) % producers)]
    state.open += event.kind === 'sent' ? 1 : -1
    state.since = Math.min(state.since, event.at)
    if (event.kind !== 'acknowledged') continue
    waits.push({ from: state.since, to: event.at })
    state.since = state.open > 0 ? event.at : Infinity
  }
  return [...waits, ...states.flatMap(({ since }) => (since < until ? { from: since, to: until } : []))]
}

export const realFailover: RealLab = {
  faults: [
    'kill',
    'shut down',
    'restart',
    'pause',
    'rolling restart',
    'stop zone',
    'kill controller',
    ...[...groupKinds].flatMap(([kind, ofGroups]) => (realGroups.faults.includes(ofGroups) ? kind : [])),
  ],
  recordCounts: ['lost', 'failed', 'processedTwice'],
  inFlightCounts: ['duplicates', 'failedButWritten'],

  planOf(scenario, variant, until) {
    const { workload, brokers, assignments, config, faults, controllers, heartbeatTimeout } = compile(
      withDetail(scenario, 'exact'),
      variant,
    )
    const { count = 1, active = 0, outages = [] } = controllers ?? {}
    const kills = outages.map((outage): ClusterFault => ({ ...outage, kind: 'kill', broker: outage.controller }))
    const { partitions, recordSize, producers, oneThread, startupTime } = workload
    // Real Kafka would draw another placement than the worst one for the zone that fails.
    const hasGivenReplicas =
      workload.placement === 'in order' || failingZoneWithoutRacks(scenario, variant) !== undefined
    const plan: RealPlan = {
      until,
      controllers: { count, active, areCombined: workload.combinedNodes },
      features: givenSettings(scenario, variant, (key) => key === keys.elr),
      server: {
        ...givenSettings(scenario, variant, (key) => SERVER_KEYS.includes(key)),
        [keys.minIsr]: config.offsetsMinIsr,
      },
      ...(heartbeatTimeout.decidedBy === keys.ownSession && {
        brokerOnly: { [keys.session]: heartbeatTimeout.ownSession },
      }),
      ...(workload.placement === 'kafka' && { racks: brokers.map((broker) => zoneOf(broker, workload.zones)) }),
      ...(workload.restartWaitsFor === 'port' && { rollsByPort: true }),
      topic: { [keys.minIsr]: config.minIsr, ...givenSettings(scenario, variant, (key) => TOPIC_KEYS.includes(key)) },
      producer: givenSettings(
        scenario,
        variant,
        (key) => !CLUSTER_KEYS.includes(key) && !declaredSetting(key).isOfGroup,
      ),
      // The first record connects the producer. It has no id, so it does not count.
      workload: {
        brokers: brokers.length,
        ...(hasGivenReplicas ? { assignments: assignments.join(' ') } : { replicas: workload.replicas }),
        ...(!workload.keys && { withoutKeys: 1 }),
        partitions,
        recordEvery: recordIntervalOf(failoverOf(scenario)),
        producers,
        oneThread: Number(oneThread),
        recordSize,
        backlog: 1,
        reportsRecords: 1,
      },
      period: config.heartbeatInterval,
      startupTime,
      steps: [...stepsOf(faults, brokerProcess), ...stepsOf(kills, controllerProcess)]
        .filter(({ at }) => at < until)
        .sort((a, b) => a.at - b.at),
    }
    return hasConsumers(scenario) ? planWithConsumers(plan, scenario, variant) : plan
  },

  resultOf(events, plan) {
    const [acknowledged, failed, stored, blocked] = ['acknowledged', 'failed', 'stored', 'blocked'].map((kind) =>
      eventsOfKind(events, kind).flatMap(numbersIn),
    )
    const inLog = new Set(stored)
    const waits = waitsOf(events, plan)
    const result: RealResult = {
      measures: {
        outage: longestGap(waits),
        failed: failed.length,
        lost: acknowledged.filter((id) => !inLog.has(id)).length,
        duplicates: stored.length - inLog.size,
        failedButWritten: failed.filter((id) => inLog.has(id)).length,
        expired: expiredSessions(events).length,
        ...(plan.workload.recordSize > 0 && { blocked: blocked.reduce((most, each) => Math.max(most, each), 0) }),
      },
      lane: { measure: 'outage', spans: spansOfGaps(waits, plan.until, 'acknowledged', 'blocked') },
    }
    return plan.consumer ? resultWithConsumers(result, events, plan) : result
  },
}
