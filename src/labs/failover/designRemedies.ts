// Lists the changes to a cluster's design that can help in a failover. No timeout makes up for a missing replica or
// controller. For example, a cluster with 3 brokers and 2 replicas gets the proposal `{ replicas: 3 }`. This file only
// proposes, and runs decide what is offered.

import type { Present, Remedy, RemedyValues } from '../../analysis/results/remedy.ts'
import { faultsOf } from '../../analysis/trials/faults.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { keys } from '../../simulation/cluster/input/settingKeys.ts'
import { modeOf } from './behavior/releases.ts'
import { doRacksMatter, failingZoneWithoutRacks } from './scenario/sharedZone.ts'
import { failoverOf, hasConsumers } from './scenario/types.ts'
import { tooShortQuorumTimeoutOf } from './scenario/unstableQuorum.ts'
import { brokerFaultsOf, controllersOf } from './scenario/zones.ts'

/** What the remedies of this file have in common. `isDesign` marks a change that no configuration file can make. */
const DESIGN_CHANGE = { avoids: ['failed'], reduces: ['outage'], isDesign: true } as const

/** With broker.rack, Kafka spreads the replicas of a partition across the zones. */
const WITH_RACKS = { placement: 'kafka' }

export function listDesignRemedies(scenario: Scenario, now: Present): Remedy[] {
  // The small changes need no further broker, so they are `options`. The balanced cluster can need more, so only a
  // search tries it.
  const smallChanges = listSmallChanges(scenario, now(keys.minIsr))
  return [
    enlargeQuorum(scenario),
    addRacks(scenario, now),
    ...smallChanges.map((change) => ({ options: [change], ...DESIGN_CHANGE })),
    { options: [], range: [designBalancedCluster(scenario, smallChanges)], ...DESIGN_CHANGE },
  ]
}

/** Proposes the smallest quorum that survives the faults of the controllers, if this one can lose its majority. */
function enlargeQuorum(scenario: Scenario): Remedy {
  const failedCount = countFailedControllers(scenario)
  const neededCount = 2 * failedCount + 1
  const isTooSmall = failoverOf(scenario).controllers < neededCount
  // For a single failure, `listSmallChanges` already proposes a quorum of 3.
  const isProposed = failedCount > 1 && isTooSmall && modeOf(scenario.variants[0]) === 'KRaft'
  return {
    options: isProposed ? [{ controllers: neededCount }] : [],
    range: [],
    noteFor: () =>
      `No leader can move until a majority of the controllers is back, so bring them back first. A quorum of ${neededCount} keeps its majority when ${failedCount} controllers fail.`,
    ...DESIGN_CHANGE,
  }
}

/** Returns how many different controllers the faults hit, also together with their brokers. */
function countFailedControllers(scenario: Scenario): number {
  const { faults, nodes } = scenario.world
  const controllers = controllersOf(failoverOf(scenario), faults, nodes.length)
  const failedControllers = new Set(controllers?.outages.map(({ controller }) => controller))
  // `outages` has only the controllers on hosts of their own. The first `combined` controllers run in the brokers with
  // the same indexes.
  const combinedCount = controllers?.combined ?? 0
  for (const { on, node } of brokerFaultsOf(scenario)) {
    if (on && node < combinedCount) failedControllers.add(node)
  }
  return failedControllers.size
}

/** Proposes to spread the replicas across the zones, if the brokers have no racks. */
function addRacks(scenario: Scenario, now: Present): Remedy {
  const remedy: Remedy = {
    options: lacksRacks(scenario) ? [WITH_RACKS] : [],
    ...DESIGN_CHANGE,
    reduces: ['outage', 'readGap'],
  }
  // No timeout helps if a zone takes too many replicas with it. `movesReplicas` then makes a search start with this
  // change.
  return canZoneTakeTooManyReplicas(scenario, now) ? { ...remedy, movesReplicas: true } : remedy
}

function lacksRacks(scenario: Scenario): boolean {
  const { placement, zones } = failoverOf(scenario)
  return placement === 'kafka without racks' && zones > 1
}

/** Returns whether, for lack of racks, the failing zone can leave the topic or the offsets topic below its minimum ISR. */
function canZoneTakeTooManyReplicas(scenario: Scenario, now: Present): boolean {
  const failingZone = failingZoneWithoutRacks(scenario, 0)
  if (!failingZone) return false
  const leavesTooFew = (replicas: number, minIsr: number): boolean =>
    doRacksMatter(scenario, replicas) && replicas - failingZone.brokers.length < minIsr
  if (leavesTooFew(now('replicas'), now(keys.minIsr))) return true
  return hasConsumers(scenario) && leavesTooFew(now(keys.offsetsReplicas), now(keys.offsetsMinIsr))
}

/** Returns the changes that are possible with the present brokers. Each is tried on its own. */
function listSmallChanges(scenario: Scenario, minIsr: number): RemedyValues[] {
  const { zones, replicas, restartWaitsFor, controllers } = failoverOf(scenario)
  const brokerCount = scenario.world.nodes.length
  const changes: RemedyValues[] = []
  // A rolling restart should wait until each broker is back in its ISRs, and not only until its port is open.
  if (restartWaitsFor === 'port') changes.push({ restartWaitsFor: 'ISR' })
  // With a timeout that is too short, several controllers would keep holding elections. The 0 is the first variant.
  if (controllers < 3 && !tooShortQuorumTimeoutOf(scenario, 0)) changes.push({ controllers: 3 })
  if (zones === 2 && brokerCount >= 3) changes.push({ zones: 3 })
  if (replicas < 3 && brokerCount >= 3) changes.push({ replicas: 3 })

  // With 2 more replicas than writes need, a broker can fail while another is down.
  const neededReplicas = minIsr + 2
  const hasSeveralFaults = faultsOf(scenario).length > 1
  const canAddReplicas = replicas >= 3 && replicas < neededReplicas && neededReplicas <= brokerCount
  if (hasSeveralFaults && canAddReplicas) changes.push({ replicas: neededReplicas })
  return changes
}

/** Returns the textbook design: each zone has a third of the brokers and 1 replica, and writes need 2 of those. */
function designBalancedCluster(scenario: Scenario, smallChanges: readonly RemedyValues[]): RemedyValues {
  const design: { [id: string]: RemedyValues[string] } = { nodes: 3 * Math.ceil(scenario.world.nodes.length / 3) }
  if (lacksRacks(scenario)) Object.assign(design, WITH_RACKS)
  Object.assign(design, ...smallChanges)
  design.replicas = 3
  if (failoverOf(scenario).zones > 1) design.zones = 3
  design[keys.minIsr] = 2
  return design
}
