// Writes the remarks that stand under the faults of a failover, if a fault has no effect, or not the one that its label
// suggests. For example, a fault of broker 5 in a cluster of three gets "This fault has no effect, because broker 5
// does not exist." These remarks need only the scenario. results/unmetFaults.ts has those that need a run.

import { formatPreciseDuration } from '../../../base/core/text/duration.ts'
import { formatCount } from '../../../base/core/text/grammar.ts'
import {
  type FaultRemark,
  lateFaultRemark,
  noEffect,
  noTarget,
  type RemarkText,
  remarksOn,
} from '../../../base/scenario/faultRemarks.ts'
import type { Fault } from '../../../base/scenario/faults.ts'
import { endOf, type Scenario } from '../../../base/scenario/scenario.ts'
import { effectOnBroker } from '../../../simulation/cluster/input/faultEffects.ts'
import { remarkOnConsumerFault } from '../../shared/group/scenario/faultRemarks.ts'
import { zoneNames } from '../../shared/zones.ts'
import { modeOf } from '../behavior/releases.ts'
import { groupKinds, isConsumerFault } from '../consumerFaults.ts'
import { assignmentsIn } from './placement.ts'
import { failoverOf } from './types.ts'
import { brokerFaultsOf, controllersOf, faultsOfBroker, isControllerFault, isZoneFault } from './zones.ts'

/** Returns at most one remark for each fault, whether it is enabled or not. */
export function faultRemarks(scenario: Scenario): FaultRemark[] {
  const { faults } = scenario.world
  const { consumers } = failoverOf(scenario)
  const groupFaults = faults.map(asGroupFault)
  return remarksOn(faults, (fault, index) => {
    const runEndsAt = endOf(scenario)
    if (isConsumerFault(fault.kind)) return remarkOnConsumerFault(groupFaults[index], groupFaults, consumers, runEndsAt)

    const remark = remarkOnTarget(index, scenario)
    // A reason why the fault has no effect comes first. Next is a start after the end of the run, and then any other
    // remark.
    if (remark?.noEffect) return remark
    return lateFaultRemark(fault.at, runEndsAt) ?? remark
  })
}

/**
 * Returns a fault as the shared code for groups reads it, where `node` is a consumer's index. Other faults match no
 * consumer.
 */
function asGroupFault(fault: Fault): Fault {
  const kind = groupKinds.get(fault.kind)
  if (!kind) return { ...fault, kind: '', node: -1 }
  const consumerNumber = fault.consumer ?? 1
  return { ...fault, kind, node: consumerNumber - 1 }
}

/** Returns a remark on the controller, the zone or the broker that a fault hits. */
function remarkOnTarget(faultIndex: number, scenario: Scenario): RemarkText | undefined {
  const fault = scenario.world.faults[faultIndex]
  if (isControllerFault(fault)) return remarkOnController(faultIndex, scenario)
  if (isZoneFault(fault)) return remarkOnZone(fault, scenario)
  return remarkOnBroker(fault, scenario)
}

function remarkOnZone({ zone = 'A' }: Fault, scenario: Scenario): RemarkText | undefined {
  const { zones } = failoverOf(scenario)
  if (zoneNames.indexOf(zone) >= zones) return noTarget(`zone ${zone}`, formatCount(zones, 'zone'))
  return zones === 1 ? { text: 'The cluster has only one zone, so all brokers fail.' } : undefined
}

function remarkOnController(faultIndex: number, scenario: Scenario): RemarkText | undefined {
  const modes = scenario.variants.map(modeOf)
  if (!modes.includes('KRaft'))
    return noEffect('a cluster with ZooKeeper has no KRaft controllers', 'Use KRaft, or remove the fault.')

  const { controller = 1, at } = scenario.world.faults[faultIndex]
  const controllerCount = failoverOf(scenario).controllers
  if (controller > controllerCount)
    return noTarget(`controller ${controller}`, formatCount(controllerCount, 'controller'))
  if (isControllerDownThroughout(faultIndex, scenario)) return alreadyDown('the controller', at)
  if (modes.includes('ZooKeeper')) return { text: 'This fault has no effect in a variant with ZooKeeper.' }
  return undefined
}

/** Returns whether an earlier fault keeps a controller down for as long as the one with this index lasts. */
function isControllerDownThroughout(faultIndex: number, scenario: Scenario): boolean {
  const { faults, nodes } = scenario.world
  // Only an enabled fault causes an outage, but a disabled one gets its remark too.
  const withFaultEnabled = faults.with(faultIndex, { ...faults[faultIndex], on: true })
  const outages = controllersOf(failoverOf(scenario), withFaultEnabled, nodes.length)?.outages ?? []
  const outage = outages.find(({ index }) => index === faultIndex)
  // A controller that runs in a broker has no outages of its own. Its fault acts as one of that broker.
  if (!outage) return isBrokerDownThroughout(brokerFaultsOf(scenario)[faultIndex], scenario)

  // `endsProcess` marks a kill. A controller that only hangs can still be hit by another fault.
  const kills = outages.filter(({ controller, endsProcess }) => controller === outage.controller && endsProcess)
  return kills.some(({ at, until }) => at < outage.at && outage.until <= until)
}

function remarkOnBroker(fault: Fault, scenario: Scenario): RemarkText | undefined {
  const { nodes } = scenario.world
  const { kind, node } = fault
  if (node >= nodes.length) return noTarget(`broker ${node + 1}`, formatCount(nodes.length, 'broker'))
  const { ends, hitsAllBrokers } = effectOnBroker(kind)
  // A rolling restart hits all brokers, so the state of this one does not matter.
  if (hitsAllBrokers) return undefined

  const { name } = nodes[node]
  if (isBrokerDownThroughout(fault, scenario)) return alreadyDown(name, fault.at)
  // A controlled shutdown needs a process that runs and reaches its controller.
  if (ends === 'shutDown' && isBrokerSilentForGood(fault, scenario))
    return noEffect(
      `${name} is already frozen or offline, and does not come back`,
      'Set an end time for the other fault.',
    )

  const hasReplica = scenario.variants.some((_, variant) => assignmentsIn(scenario, variant).flat().includes(node))
  if (hasReplica) return undefined
  const { combinedNodes, consumers } = failoverOf(scenario)
  // It can still be a controller, or have the offsets of the group.
  if (combinedNodes || consumers > 0) return { text: 'This broker has no replica of the topic.' }
  return noEffect(`${name} has no replica of the topic`, 'Choose another broker, or add partitions.')
}

/** Returns whether an earlier fault keeps the broker down for as long as this one lasts. */
function isBrokerDownThroughout({ kind, node, at, until = Infinity }: Fault, scenario: Scenario): boolean {
  // A restart starts a broker that is down, so it has an effect then too.
  if (kind === 'restart') return false
  // The host of a broker that is down still refuses connections. Once it is offline, clients wait for a timeout instead.
  if (kind === 'black hole') return false
  const faults = faultsOfBroker(scenario, node)
  const restarts = faults.filter((fault) => fault.kind === 'restart')
  return faults.some((other) => {
    // An earlier shutdown only counts against another shutdown, because a kill also ends a broker that is still
    // shutting down.
    const { state, ends } = effectOnBroker(other.kind)
    const takesBrokerDown = state === 'down' && (ends === 'kill' || effectOnBroker(kind).ends === 'shutDown')
    const coversFault = other.at < at && until <= (other.until ?? Infinity)
    const isUndoneByRestart = restarts.some((restart) => other.at <= restart.at && restart.at <= until)
    return takesBrokerDown && coversFault && !isUndoneByRestart
  })
}

/** Returns whether a fault without an end has already frozen the broker, or cut it off, when this one starts. */
function isBrokerSilentForGood({ node, at }: Fault, scenario: Scenario): boolean {
  const silences = faultsOfBroker(scenario, node).filter(({ kind }) => effectOnBroker(kind).state === 'silent')
  return silences.some((silence) => silence.at <= at && silence.until === undefined)
}

function alreadyDown(name: string, at: number): RemarkText {
  return noEffect(`${name} is already down at ${formatPreciseDuration(at)}`, 'Move or remove one of the faults.')
}
