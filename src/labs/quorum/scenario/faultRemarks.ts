// Warnings about faults that cannot have an effect.

import { type FaultRemark, lateFaultRemark } from '../../../base/scenario/faultRemarks.ts'
import type { Fault } from '../../../base/scenario/faults.ts'
import { endOf, type Scenario } from '../../../base/scenario/scenario.ts'
import { quorumBehaviorOf } from './compile.ts'

export function quorumFaultRemarks(scenario: Scenario): readonly FaultRemark[] {
  return scenario.world.faults.flatMap((fault, index) => {
    const text = noEffectReason(fault, scenario)
    return text === undefined ? [] : [{ fault: index, text }]
  })
}

const leaderOnlyFaults: readonly Fault['kind'][] = ['resign', 'append']

/** Undefined if the fault may have an effect. */
function noEffectReason({ at, node, peer, kind, message }: Fault, scenario: Scenario): string | undefined {
  const { nodes } = scenario.world
  const gone = [node, peer].find((each) => each !== undefined && !nodes[each])
  if (gone !== undefined) return `There is no node n${gone + 1}. The fault applies when you add that node.`
  if (leaderOnlyFaults.includes(kind) && nodes[node]?.observer)
    return 'The fault has no effect, because an observer is never the leader.'
  if (kind === 'lose message' && nodes.length === 1) return 'The fault has no effect, because there is no other node.'
  const pausesIt = (other: Fault): boolean =>
    other.on && other.kind === 'pause' && other.node === node && other.at < at && at <= (other.until ?? Infinity)
  if ([...leaderOnlyFaults, 'shut down'].includes(kind) && scenario.world.faults.some(pausesIt))
    return 'The simulation ignores this fault while the node is paused. Move it after the pause.'
  return lateFaultRemark(at, endOf(scenario)) ?? (message && neverSentReason(message, scenario))
}

/** Explains that no variant sends this kind of message. Undefined if one may. */
function neverSentReason(message: NonNullable<Fault['message']>, { variants }: Scenario): string | undefined {
  const behaviors = variants.map(quorumBehaviorOf)
  if (message.startsWith('PreVote') && behaviors.every(({ preVote }) => preVote === 'none'))
    return 'No variant sends this message. Pre-vote was added in Kafka 4.0.'
  if (message.startsWith('UpdateRaftVoter') && behaviors.every(({ updateVoter }) => !updateVoter.startsWith('sent')))
    return 'No variant sends this message. Followers send UpdateRaftVoter since Kafka 4.1.'
  return undefined
}
