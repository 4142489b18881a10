// The cluster of a quorum: its nodes, with a link between each 2 of them.

import type { SequenceMessage } from '../../analysis/results/sequence.ts'
import { NONE } from '../../base/core/trace/eventKinds.ts'
import type { LastRow } from '../../base/core/trace/lastRows.ts'
import { indexLastRows } from '../../base/core/trace/lastRows.ts'
import { fieldOf, wordAt } from '../../base/core/trace/trace.ts'
import { hostIdOf } from '../../base/scenario/faultSubjects.ts'
import type { Fault } from '../../base/scenario/faults.ts'
import { isLinkFault } from '../../base/scenario/faults.ts'
import type {
  ClusterBuilder,
  ClusterLink,
  ClusterMessage,
  ClusterNode,
  ClusterSource,
  NodeState,
} from '../../drawing/cluster/cluster.ts'
import { FaultTarget, lossAction } from '../../drawing/cluster/faults.ts'
import { roleTones } from './lanes/node.ts'
import { outageAt, quorumHistory } from './results/history.ts'
import { quorumWorldOf } from './results/variantWorlds.ts'
import type { QuorumWorld } from './scenario/world.ts'
import * as kind from './trace/events.ts'
import { raftNodeName } from './trace/rows.ts'

type Member = { readonly name: string; readonly node: number; readonly host: number; readonly subject: number }

export const clusterOf: ClusterBuilder = (source) => {
  const { scenario, variant, trace } = source
  const world = quorumWorldOf(scenario, variant)
  const members = trace.subjects.flatMap(({ name, node, host }, subject): Member[] =>
    node === undefined || host === undefined ? [] : [{ name, node, host, subject }],
  )
  const lastRow = indexLastRows(trace, [kind.ROLE, kind.LOG, kind.HIGH_WATERMARK])
  return {
    nodes: members.map((member) => nodeOf(source, world, member, lastRow)),
    links: members.flatMap((a, n) => members.slice(n + 1).map((b) => linkOf(source, a, b))),
    messages: messagesOf(source),
  }
}

function nodeOf(source: ClusterSource, world: QuorumWorld, member: Member, lastRow: LastRow): ClusterNode {
  const { trace } = source
  const { name, node, host, subject } = member
  const history = quorumHistory(trace)
  const fact = (label: string, row: number, field: string): string[] =>
    row < 0 || fieldOf(trace, row, field) === NONE ? [] : [`${label} ${fieldOf(trace, row, field)}`]
  const isRunning = (at: number): boolean =>
    lastRow(kind.ROLE, subject, at) >= 0 && outageAt(history, node, at) !== 'stopped'

  const stateAt = (at: number): NodeState => {
    const row = lastRow(kind.ROLE, subject, at)
    if (!isRunning(at)) return { state: 'stopped', tone: 'fault', row }
    const role = wordAt(trace, row, 'to')
    const leader = fieldOf(trace, row, 'leader')
    const isPaused = outageAt(history, node, at) === 'paused'
    const facts = [
      ...fact('epoch', row, 'epoch'),
      ...(isPaused ? [role] : []),
      ...(role === 'Follower' && leader !== NONE ? [`leader ${raftNodeName(trace, leader)}`] : []),
      ...fact('log end offset', lastRow(kind.LOG, subject, at), 'end'),
      ...fact('high watermark', lastRow(kind.HIGH_WATERMARK, subject, at), 'mark'),
    ]
    const state = role === 'Follower' && world.observers.includes(node) ? 'observer' : role
    return isPaused
      ? { state: 'paused', tone: 'fault', row, facts }
      : { state, tone: roleTones.get(role) ?? 'plain', row, facts }
  }
  return { name, stateAt, site: { subjects: [hostIdOf(source.scenario, host)] } }
}

function linkOf(source: ClusterSource, a: Member, b: Member): ClusterLink {
  const leads = ({ node, peer }: Fault, from: Member, to: Member): boolean =>
    node === from.host && (peer ?? to.host) === to.host

  const faults = new FaultTarget(source, (fault) => isLinkFault(fault) && (leads(fault, a, b) || leads(fault, b, a)))
  return {
    ends: [a.name, b.name],
    stateAt: (at) => faults.linkStateAt(at) ?? { state: 'working', tone: 'plain' },
    site: { subjects: [hostIdOf(source.scenario, a.host)], link: { peer: b.host } },
  }
}

function messagesOf({ trace, messages }: ClusterSource): ClusterMessage[] {
  return messages.map((each) => {
    const { at, endsAt = at, row, isLost } = each
    const [from, to] = [trace.subjects[each.from], trace.subjects[each.to]]
    const message = wordAt(trace, row, 'message')
    const isAhead = (other: SequenceMessage): boolean =>
      other.at === at &&
      other.row < row &&
      other.from === each.from &&
      other.to === each.to &&
      wordAt(trace, other.row, 'message') === message
    const fault = { node: from.host ?? 0, peer: to.host ?? 0, message }
    return {
      ...each,
      from: from.name,
      to: to.name,
      sentAt: at,
      endsAt: Math.max(endsAt, at + 1),
      isRoutine: !isLost && each.api === 'Fetch' && !each.error,
      lose: isLost ? undefined : () => lossAction(fault, at, messages.filter(isAhead).length + 1),
    }
  })
}
