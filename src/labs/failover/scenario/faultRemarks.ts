// Remarks on the faults of a failover that have no effect, or not the one that their label suggests.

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
import { remarkOnConsumerFault } from '../../shared/group/scenario/faultRemarks.ts'
import { modeOf } from '../behavior/releases.ts'
import { groupKinds, isConsumerFault } from '../consumerFaults.ts'
import { assignmentsIn } from './placement.ts'
import { failoverOf, zoneNames } from './types.ts'
import { brokerFaultsOf, controllersOf, faultsOfBroker, isControllerFault, isZoneFault } from './zones.ts'

export function faultRemarks(scenario: Scenario): FaultRemark[] {
  const { faults } = scenario.world
  const { consumers } = failoverOf(scenario)
  const ofConsumers = faults.map((fault) => ({
    ...fault,
    kind: groupKinds.get(fault.kind) ?? '',
    node: isConsumerFault(fault.kind) ? (fault.consumer ?? 1) - 1 : -1,
  }))
  return remarksOn(faults, (fault, index) => {
    if (isConsumerFault(fault.kind))
      return remarkOnConsumerFault(ofConsumers[index], ofConsumers, consumers, endOf(scenario))
    const remarkOn = isZoneFault(fault) ? remarkOnZone : remarkOnBroker
    const own = isControllerFault(fault) ? remarkOnController(index, scenario) : remarkOn(fault, scenario)
    return own?.noEffect ? own : (lateFaultRemark(fault.at, endOf(scenario)) ?? own)
  })
}

function remarkOnZone({ zone = 'A' }: Fault, scenario: Scenario): RemarkText | undefined {
  const { zones } = failoverOf(scenario)
  if (zoneNames.indexOf(zone) >= zones) return noTarget(`zone ${zone}`, formatCount(zones, 'zone'))
  return zones === 1 ? { text: 'The cluster has 1 zone, so all brokers fail.' } : undefined
}

function remarkOnController(index: number, scenario: Scenario): RemarkText | undefined {
  const { faults, nodes } = scenario.world
  const modes = scenario.variants.map(modeOf)
  if (!modes.includes('KRaft'))
    return noEffect('a cluster with ZooKeeper has no KRaft controllers', 'Use KRaft, or remove the fault.')
  const workload = failoverOf(scenario)
  const ofBroker = brokerFaultsOf(scenario)[index]
  const [{ controller = 1 }, count] = [faults[index], workload.controllers]
  if (controller > count) return noTarget(`controller ${controller}`, formatCount(count, 'controller'))
  const enabled = faults.map((fault, n) => (n === index ? { ...fault, on: true } : fault))
  const outages = controllersOf(workload, enabled, nodes.length)?.outages ?? []
  const own = outages.find((each) => each.index === index)
  const isDown = own
    ? outages.some(
        ({ controller, endsProcess, at, until }) =>
          controller === own.controller && endsProcess && at < own.at && own.until <= until,
      )
    : staysDown(ofBroker, scenario)
  if (isDown) return alreadyDown('the controller', ofBroker.at)
  return modes.includes('ZooKeeper') ? { text: 'This fault has no effect in a variant with ZooKeeper.' } : undefined
}

const alreadyDown = (name: string, at: number): RemarkText =>
  noEffect(`${name} is already down at ${formatPreciseDuration(at)}`, 'Move or remove one of the faults.')

function remarkOnBroker(fault: Fault, scenario: Scenario): RemarkText | undefined {
  const { nodes } = scenario.world
  const { kind, node } = fault
  if (node >= nodes.length) return noTarget(`broker ${node + 1}`, formatCount(nodes.length, 'broker'))
  if (kind === 'rolling restart') return undefined
  const { name } = nodes[node]
  if (staysDown(fault, scenario)) return alreadyDown(name, fault.at)
  if ((kind === 'shut down' || kind === 'restart') && staysSilent(fault, scenario))
    return noEffect(`${name} is already frozen or offline, and stays so`, 'Give the other fault an end.')
  const workload = failoverOf(scenario)
  if (scenario.variants.some((_, n) => assignmentsIn(scenario, n).flat().includes(node))) return undefined
  // It can still be a controller, or have the offsets of the group.
  return workload.combinedNodes || workload.consumers > 0
    ? { text: 'This broker has no replica of the topic.' }
    : noEffect(`${name} has no replica of the topic`, 'Choose another broker, or add partitions.')
}

/** Whether an earlier fault keeps the broker down for as long as this one lasts. */
function staysDown(fault: Fault, scenario: Scenario): boolean {
  const { kind, node, at, until = Infinity } = fault
  if (kind === 'restart') return false
  const own = faultsOfBroker(scenario, node)
  // A kill also ends a broker that is still shutting down.
  const ends = (other: Fault): boolean => other.kind === 'kill' || (other.kind === 'shut down' && kind === 'shut down')
  const isRestarted = (since: number): boolean =>
    own.some((other) => other.kind === 'restart' && other.at >= since && other.at <= until)
  return own.some(
    (other) => ends(other) && other.at < at && until <= (other.until ?? Infinity) && !isRestarted(other.at),
  )
}

/** A controlled shutdown needs a process that runs and reaches its controller. */
const staysSilent = ({ node, at }: Fault, scenario: Scenario): boolean =>
  faultsOfBroker(scenario, node).some(
    (other) => (other.kind === 'pause' || other.kind === 'black hole') && other.at <= at && other.until === undefined,
  )
