// The cluster of a client: its application, its brokers, and its connection to each.

import type { MessageType, SequenceMessage } from '../../analysis/results/sequence.ts'
import { isReply } from '../../analysis/results/sequence.ts'
import type { Lane, Mark, Tone } from '../../base/core/lanes/lane.ts'
import { tones } from '../../base/core/lanes/lane.ts'
import type { LastRow } from '../../base/core/trace/lastRows.ts'
import { indexLastRows } from '../../base/core/trace/lastRows.ts'
import { kindOf, restFieldsOf, type Trace, wordAt } from '../../base/core/trace/trace.ts'
import { isReadyState } from '../../base/core/trace/words.ts'
import { faultKindOf } from '../../base/scenario/faultFields.ts'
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
import { faultTargetOf } from '../../models/client/faults.ts'
import * as kind from '../../models/client/trace/events.ts'
import { logViewer, sequencesOf } from './clusterLog.ts'

const CLIENT = 'client'

/** For faults whose label is too long for a node. */
const shortStates: { readonly [kind: string]: string } = {
  'wrong address': 'wrong advertised address',
  'drop idle': 'drops idle connections',
  'close idle': 'closes idle connections',
  'new address': 'restarts',
  'tls mismatch': 'TLS mismatch',
  'no coordinator': 'no coordinator',
}

export const clusterOf: ClusterBuilder = (source) => {
  const { trace, group } = source
  const lastRow = indexLastRows(trace, [kind.STATE])
  const brokers = trace.subjects.flatMap(({ kind: what, name, host }) =>
    what === 'broker' && host !== undefined ? brokerOf(source, name, host, lastRow) : [],
  )
  const [application] = group.lanes
  return {
    nodes: [
      { name: CLIENT, isHub: true, stateAt: (at) => applicationState(application, at, trace.until) },
      ...brokers.map(({ node }) => node),
    ],
    links: brokers.map(({ link }) => link),
    messages: messagesOf(source),
  }
}

type LaneMark = { readonly from: number; readonly label: string; readonly tone: Tone; readonly row: number }

/** The marks of a track that start by an instant and that `isKept` accepts by their end. */
function marksOf(
  { tracks, labels }: Lane,
  marks: readonly Mark[],
  at: number,
  isKept: (end: number) => boolean,
): LaneMark[] {
  return tracks.flatMap(({ mark, from, to, label, tone, row }) => {
    const found: LaneMark[] = []
    for (let i = 0; marks.includes(mark) && from[i] <= at; i++)
      if (isKept(to[i]))
        found.push({ from: from[i], label: labels[label[i]].split(' · ')[0], tone: tones[tone[i]], row: row[i] })
    return found
  })
}

/** What the application waits for, or else how its last call has ended. */
function applicationState(lane: Lane, at: number, until: number): NodeState {
  // A wait that the run cuts off has not ended.
  const waits = marksOf(lane, ['span', 'density'], at, (end) => end > at || end === until)
  const wait = waits.toSorted((a, b) => b.from - a.from).at(0)
  if (wait)
    return {
      state: wait.label,
      tone: wait.tone === 'setting' || wait.tone === 'kernel' ? wait.tone : 'pending',
      row: wait.row,
    }
  const { label = 'idle', tone = 'plain', row = -1 } = marksOf(lane, ['dot'], at, () => true).at(-1) ?? {}
  return { state: label.replace('metadata received', 'has metadata'), tone, row }
}

const isOpen = (state: string): boolean => !['none', 'DISCONNECTED'].includes(state)

function brokerOf(
  source: ClusterSource,
  name: string,
  host: number,
  lastRow: LastRow,
): { node: ClusterNode; link: ClusterLink } {
  const { scenario, trace, group } = source
  const faults = new FaultTarget(source, ({ node, kind }) => node === host || faultTargetOf(kind) !== undefined)
  const linkFaults = new FaultTarget(source, (fault) => fault.node === host && isLinkFault(fault))
  const lane = group.lanes.find(({ id }) => id === `broker ${host + 1}`) as Lane
  const connections = trace.subjects.flatMap((subject, n) =>
    subject.kind === 'connection' && subject.host === host ? n : [],
  )
  // The connection with the broker's own id takes the place of the bootstrap connection, until a rebootstrap.
  const stateRowAt = (at: number): number => {
    const rows = connections.map((each) => lastRow(kind.STATE, each, at))
    const own = rows.at(-1) ?? -1
    return isOpen(stateIn(own)) ? own : Math.max(-1, ...rows)
  }
  const stateIn = (row: number): string => (row < 0 ? 'none' : wordAt(trace, row, 'to').replace('ABSENT', 'none'))

  const logAt = logViewer(source, host)
  const stateAt = (at: number): NodeState => {
    const row = stateRowAt(at)
    const fault = faults.at(at).find((each) => !isLinkFault(each))
    if (fault)
      return {
        state: shortStates[fault.kind] ?? faultKindOf(scenario, fault.kind).label,
        tone: 'fault',
        row,
        facts: fault.address ? [`address ${fault.address}`] : [],
      }
    if (faults.hasEnded('new address', at)) return { state: 'has a new address', tone: 'plain', row }
    return { state: row < 0 ? 'not tried' : 'running', tone: 'plain', row }
  }
  const linkStateAt: ClusterLink['stateAt'] = (at) => {
    const row = stateRowAt(at)
    const state = stateIn(row)
    const { tone = 'plain' } = marksOf(lane, ['span'], at, (end) => end > at).at(-1) ?? {}
    const own = isOpen(state) ? { state, tone, isDashed: !isReadyState(wordAt(trace, row, 'to')) } : undefined
    return linkFaults.linkStateAt(at) ?? own
  }
  return {
    node: {
      name,
      isMinor: faults.isFaultless && stateRowAt(trace.until) < 0,
      stateAt: (at) => ({ ...stateAt(at), ...logAt(at) }),
      site: { subjects: [lane.id] },
    },
    link: { ends: [CLIENT, name], stateAt: linkStateAt, site: { subjects: [lane.id], link: {} } },
  }
}

/** The type by which a fault counts a message. Undefined if none can lose it. A trace has a lost SYN-ACK as a lost SYN. */
const lossTypeOf = (trace: Trace, message: SequenceMessage): string | undefined =>
  kindOf(trace, message.row) === kind.RETRANSMIT ? undefined : lossTypes[message.kind]

const lossTypes: { readonly [kind in MessageType['kind']]?: string } = {
  request: 'request',
  response: 'answer',
  tcp: 'SYN',
}

function messagesOf({ trace, messages }: ClusterSource): ClusterMessage[] {
  return messages.map((each) => {
    const { at, endsAt = at, from, to, isLost, row } = each
    const message = lossTypeOf(trace, each)
    const { host: node = 0 } = trace.subjects[isReply(each) ? from : to]
    const isAhead = (other: SequenceMessage): boolean =>
      other.at === at &&
      other.row < row &&
      other.from === from &&
      other.to === to &&
      lossTypeOf(trace, other) === message
    const isProduce = kindOf(trace, row) === kind.SEND && wordAt(trace, row, 'api') === 'PRODUCE'
    const sequence = isProduce ? sequencesOf(trace).at(restFieldsOf(trace, row)[0]) : undefined
    return {
      label: sequence === undefined ? undefined : `Produce, seq ${sequence}`,
      ...each,
      from: trace.subjects[from].name,
      to: trace.subjects[to].name,
      sentAt: at,
      endsAt: Math.max(endsAt, at + 1),
      lose:
        message && !isLost ? () => lossAction({ node, message }, at, messages.filter(isAhead).length + 1) : undefined,
    }
  })
}
