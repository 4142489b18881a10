// Warns about the faults of a quorum that cannot have an effect, as far as the scenario shows that without a run.
//
// For example, a fault that loses a PreVote request does nothing in Kafka 3.9, which never sends one. Each remark has the
// reason, and what the user can change.

import { formatCount } from '../../../base/core/text/grammar.ts'
import { nameQuorumNode } from '../../../base/kafka/quorumNames.ts'
import { hostName } from '../../../base/scenario/faultFields.ts'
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
import { remarkOnZone } from '../../shared/zoneFaults.ts'
import { quorumBehaviorOf } from './compile.ts'
import { isZoneFault, listNodesInZone } from './zones.ts'

export const quorumFaultRemarks = (scenario: Scenario): readonly FaultRemark[] =>
  remarksOn(scenario.world.faults, (fault) => remarkOnFault(fault, scenario))

/** Returns the remark on a fault, or undefined if the fault may have an effect. */
function remarkOnFault(fault: Fault, scenario: Scenario): RemarkText | undefined {
  if (isZoneFault(fault)) return remarkOnZoneFault(fault, scenario)
  const { nodes, faults } = scenario.world
  const missingNode = [fault.node, fault.peer].find((index) => index !== undefined && !nodes[index])
  if (missingNode !== undefined) return noTarget(nameQuorumNode(missingNode + 1), formatCount(nodes.length, 'node'))

  // Only a leader can resign, or append records to the log.
  const needsLeader = fault.kind === 'resign' || fault.kind === 'append'
  if (needsLeader && nodes[fault.node].observer)
    return noEffect('an observer is never the leader', 'Choose a controller.')
  if (needsLeader && faults.some((other) => startsDuringPause(fault, other)))
    return noEffect(`${hostName(fault.node, nodes, scenario.lab)} is frozen then`, 'Move it after the freeze.')
  if (fault.kind === 'lose message' && nodes.length === 1) return noEffect('there is no other node', 'Add one.')

  // There is a remark if the fault starts at or after the end of the run.
  const lateRemark = lateFaultRemark(fault.at, endOf(scenario))
  if (lateRemark) return lateRemark
  return fault.message ? remarkOnUnsentMessage(fault.message, scenario) : undefined
}

function remarkOnZoneFault(fault: Fault, scenario: Scenario): RemarkText | undefined {
  const remark = remarkOnZone(fault, scenario, 'nodes')
  if (remark?.noEffect) return remark
  const { zone = 'A' } = fault
  if (listNodesInZone(scenario.world, zone).length === 0)
    return noEffect(`zone ${zone} has no nodes`, 'Choose another zone, or add nodes.')
  return lateFaultRemark(fault.at, endOf(scenario)) ?? remark
}

/** Returns whether `other` is a pause that has frozen the node of a fault when that fault starts. */
function startsDuringPause(fault: Fault, other: Fault): boolean {
  const pausesNode = other.on && other.kind === 'pause' && other.node === fault.node
  return pausesNode && other.at < fault.at && fault.at <= (other.until ?? Infinity)
}

/** Returns a remark if no variant ever sends the request or response that a fault is to lose. */
function remarkOnUnsentMessage(message: NonNullable<Fault['message']>, { variants }: Scenario): RemarkText | undefined {
  // A behavior has the switches of a variant's release. `updateVoter` has two values that start with `sent`.
  const behaviors = variants.map(quorumBehaviorOf)
  const sendsPreVote = behaviors.some(({ preVote }) => preVote !== 'none')
  if (message.startsWith('PreVote') && !sendsPreVote) return suggestRelease('4.0')
  const sendsUpdateVoter = behaviors.some(({ updateVoter }) => updateVoter.startsWith('sent'))
  if (message.startsWith('UpdateRaftVoter') && !sendsUpdateVoter) return suggestRelease('4.1')
  return undefined
}

const suggestRelease = (release: string): RemarkText =>
  noEffect('this release does not send that message', `Use Kafka ${release} or later.`)
