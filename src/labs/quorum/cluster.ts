// The cluster of a quorum: a card for each voter, the observers, and the links and messages between them.

import type { SequenceMessage } from '../../analysis/results/sequence.ts'
import { NONE } from '../../base/core/trace/eventKinds.ts'
import { fieldOf, type Trace, wordAt } from '../../base/core/trace/trace.ts'
import { type FaultSite, hostIdOf } from '../../base/scenario/faultSubjects.ts'
import { type Fault, isLinkFault } from '../../base/scenario/faults.ts'
import type { Words } from '../../drawing/cluster/card.ts'
import type {
  ClusterBuilder,
  ClusterLink,
  ClusterMessage,
  ClusterNode,
  ClusterSource,
} from '../../drawing/cluster/cluster.ts'
import { FaultTarget, lossAction } from '../../drawing/cluster/faults.ts'
import { ownCards } from '../../drawing/cluster/ownCards.ts'
import { HAPPENED, ROLE } from '../../simulation/quorum/trace/events.ts'
import { leaderActivity } from './cards/leaderActivity.ts'
import { nodeCard, observersCard } from './cards/nodeCard.ts'
import { asksForVotes, PresentQuorum } from './cards/present.ts'
import { isGranted } from './explain/votes.ts'

type Member = { readonly name: string; readonly node: number; readonly host: number; readonly site: FaultSite }

/** Up to this many voters have a line between each 2 that run. A larger quorum has only the lines that are in use. */
const MAX_FULLY_LINKED = 3

export const clusterOf: ClusterBuilder = (source) => {
  const quorum = new PresentQuorum(source)
  const { observers, faults } = quorum.world
  const members = source.trace.subjects.flatMap(({ name, node, host }): Member[] =>
    node === undefined || host === undefined
      ? []
      : [{ name, node, host, site: { subjects: [hostIdOf(source.scenario, host)] } }],
  )
  const isObserver = ({ node }: Member): boolean => observers.includes(node)
  const { rest } = ownCards(members.filter(isObserver), ({ node }) =>
    faults.some((fault) => fault.node === node || fault.hits?.peer === node),
  )
  const own = members.filter((member) => !rest.includes(member))
  const names = new Set(own.map(({ name }) => name))
  return {
    nodes: [...own.map((member) => nodeOf(quorum, member)), ...(rest.length > 0 ? [sharedNodeOf(quorum, rest)] : [])],
    links: own.flatMap((a, n) =>
      own.slice(n + 1).flatMap((b) => (isObserver(a) && isObserver(b) ? [] : linkOf(quorum, a, b))),
    ),
    messages: messagesOf(source).filter(({ from, to }) => names.has(from) && names.has(to)),
    activities: [leaderActivity(quorum)],
  }
}

function nodeOf(quorum: PresentQuorum, { name, node, host, site }: Member): ClusterNode {
  const faults = new FaultTarget(
    quorum.source,
    (fault) => isLinkFault(fault) && fault.node === host && fault.peer === undefined,
  )
  return {
    name,
    place: 'around',
    site,
    cardAt: (at, timers = []) => nodeCard(quorum, node, at, faults.at(at), timers),
    rowAt: (at) => quorum.lastRow(quorum.outageOf(node, at) ? HAPPENED : ROLE, node, at),
  }
}

function sharedNodeOf(quorum: PresentQuorum, members: readonly Member[]): ClusterNode {
  const nodes = members.map(({ node }) => node)
  return {
    name: `${members.length} more observers`,
    place: 'around',
    members,
    cardAt: (at) => observersCard(quorum, nodes, at),
    rowAt: () => -1,
  }
}

function linkOf(quorum: PresentQuorum, a: Member, b: Member): ClusterLink {
  const { voters } = quorum.world
  const leads = ({ node, peer }: Fault, from: Member, to: Member): boolean =>
    node === from.host && (peer ?? to.host) === to.host
  const faults = new FaultTarget(
    quorum.source,
    (fault) => isLinkFault(fault) && (leads(fault, a, b) || leads(fault, b, a)),
  )
  const isOfVoters = voters.includes(a.node) && voters.includes(b.node)
  const uses = (from: Member, to: Member, at: number): boolean => {
    if (quorum.outageOf(from.node, at)) return false
    const belief = quorum.beliefOf(from.node, at)
    if (belief.leader === NONE && !voters.includes(from.node)) return true
    return belief.leader === to.node || (isOfVoters && (belief.leader === from.node || asksForVotes(belief)))
  }
  const hasOutage = (at: number): boolean => [a, b].some(({ node }) => quorum.outageOf(node, at))
  const isShown = (at: number): boolean =>
    (isOfVoters && voters.length <= MAX_FULLY_LINKED && !hasOutage(at)) ||
    uses(a, b, at) ||
    uses(b, a, at) ||
    faults.at(at).some(({ peer }) => peer !== undefined)
  return {
    ends: [a.name, b.name],
    stateAt(at) {
      if (!isShown(at)) return undefined
      if (hasOutage(at)) return { state: 'no response', tone: 'failed', isDashed: true }
      return faults.linkStateAt(at) ?? { state: 'working', tone: 'plain' }
    },
    site: { ...a.site, link: { peer: b.host } },
  }
}

/** A request for a vote has its epoch, and its response the result. */
function labelOf(trace: Trace, { api, kind, row, error }: SequenceMessage): Words | undefined {
  if (api !== 'Vote' && api !== 'PreVote') return undefined
  if (kind === 'request') return [`${api}, epoch ${fieldOf(trace, row, 'epoch')}`, api]
  const result = !error && isGranted(trace, row) ? 'granted' : 'rejected'
  return [`${api} ${result}`, result]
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
      label: labelOf(trace, each),
      sentAt: at,
      endsAt: Math.max(endsAt, at + 1),
      isRoutine: !isLost && each.api === 'Fetch' && !each.error,
      lose: isLost ? undefined : () => lossAction(fault, at, messages.filter(isAhead).length + 1),
    }
  })
}
