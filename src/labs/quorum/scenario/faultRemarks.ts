// Warnings about faults that cannot have an effect.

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
import { quorumBehaviorOf } from './compile.ts'

export const quorumFaultRemarks = (scenario: Scenario): readonly FaultRemark[] =>
  remarksOn(scenario.world.faults, (fault) => remarkOn(fault, scenario))

const leaderOnlyFaults: readonly Fault['kind'][] = ['resign', 'append']

/** Undefined if the fault may have an effect. */
function remarkOn({ at, node, peer, kind, message }: Fault, scenario: Scenario): RemarkText | undefined {
  const { nodes, faults } = scenario.world
  const gone = [node, peer].find((each) => each !== undefined && !nodes[each])
  if (gone !== undefined) return noTarget(`n${gone + 1}`, formatCount(nodes.length, 'node'))
  if (leaderOnlyFaults.includes(kind) && nodes[node].observer)
    return noEffect('an observer is never the leader', 'Choose a voter.')
  if (kind === 'lose message' && nodes.length === 1) return noEffect('there is no other node', 'Add one.')
  const pausesIt = (other: Fault): boolean =>
    other.on && other.kind === 'pause' && other.node === node && other.at < at && at <= (other.until ?? Infinity)
  if (leaderOnlyFaults.includes(kind) && faults.some(pausesIt))
    return noEffect(`n${node + 1} is frozen then`, 'Move it after the freeze.')
  return lateFaultRemark(at, endOf(scenario)) ?? (message ? neverSentRemark(message, scenario) : undefined)
}

/** Undefined if a variant may send this kind of message. */
function neverSentRemark(message: NonNullable<Fault['message']>, { variants }: Scenario): RemarkText | undefined {
  const behaviors = variants.map(quorumBehaviorOf)
  const since = (release: string): RemarkText =>
    noEffect('this release does not send that message', `Use Kafka ${release} or later.`)
  if (message.startsWith('PreVote') && behaviors.every(({ preVote }) => preVote === 'none')) return since('4.0')
  if (message.startsWith('UpdateRaftVoter') && behaviors.every(({ updateVoter }) => !updateVoter.startsWith('sent')))
    return since('4.1')
  return undefined
}
