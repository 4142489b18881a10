// The cluster of a consumer group: its coordinator, and its consumers with the partitions that they read.

import type { SequenceMessage } from '../../analysis/results/sequence.ts'
import { kindOf, subjectOf, type Trace } from '../../base/core/trace/trace.ts'
import { type FaultSite, hostIdOf } from '../../base/scenario/faultSubjects.ts'
import { isLinkFault } from '../../base/scenario/faults.ts'
import { worldOf } from '../../base/scenario/variantWorld.ts'
import type {
  Activity,
  ClusterBuilder,
  ClusterLink,
  ClusterMessage,
  ClusterNode,
  LinkState,
} from '../../drawing/cluster/cluster.ts'
import { FaultTarget } from '../../drawing/cluster/faults.ts'
import { ownCards } from '../../drawing/cluster/ownCards.ts'
import type { GroupFaultKind, GroupWorld } from '../../simulation/group/input/world.ts'
import * as kind from '../../simulation/group/trace/events.ts'
import { groupFaults } from '../shared/group/faults.ts'
import { coordinatorCard, type Members } from './cards/coordinator.ts'
import { GroupHistory } from './cards/history.ts'
import { memberCard } from './cards/member.ts'
import { readsOf } from './cards/reads.ts'
import { COORDINATOR, findFirstExpiringSession, type GroupSource } from './cards/source.ts'
import { groupWorldOf } from './scenario/compile.ts'

export const clusterOf: ClusterBuilder = (ofRun) => {
  const { scenario, variant, trace, messages } = ofRun
  const world = groupWorldOf(scenario, variant)
  const names = trace.subjects.slice(kind.FIRST_CONSUMER_SUBJECT).map(({ name }) => name)
  const source = { ...ofRun, world, names, history: new GroupHistory(trace, world) }
  const cards = cardsOf(source)
  const reads = readsOf(source)
  const coordinator: ClusterNode = {
    name: COORDINATOR,
    place: 'left',
    cardAt: (at) => coordinatorCard(source, cards, at),
    eventAt: (at) => source.history.coordinator.at(at).event,
    site: { subjects: ['coordinator', 'group'] },
  }
  const nodes = [coordinator, ...cards.map((card) => nodeOf(source, card, reads))]
  const hasCard = trace.subjects.map(({ name }) => nodes.some((node) => node.name === name))
  return {
    nodes,
    links: cards.map((card) => linkOf(source, card)),
    messages: messages
      .filter(({ from, to }) => hasCard[from] && hasCard[to])
      .map((each) => messageOf(trace, world, each)),
    activities: [reads],
  }
}

function cardsOf({ scenario, variant, names }: GroupSource): Members[] {
  const faults = worldOf(scenario, variant).faults.filter(
    (fault) => fault.on && !groupFaults[fault.kind as GroupFaultKind].wording?.target,
  )
  const { own, rest } = ownCards([...names.keys()], (consumer) => faults.some(({ node }) => node === consumer))
  const cards = own.map((consumer) => ({ name: names[consumer], consumers: [consumer] }))
  return rest.length > 0 ? [...cards, { name: `${rest.length} more consumers`, consumers: rest }] : cards
}

const siteOf = ({ scenario }: GroupSource, consumer: number): FaultSite => ({
  subjects: [hostIdOf(scenario, consumer)],
})

function nodeOf(source: GroupSource, { name, consumers }: Members, reads: Activity): ClusterNode {
  const members = consumers.map((each) => ({ name: source.names[each], site: siteOf(source, each) }))
  return {
    name,
    place: 'middle',
    ...(members.length > 1 ? { members } : members[0]),
    cardAt: (at) => memberCard(source, consumers, at, reads.stateAt(at).wait?.timer),
    eventAt: (at) => Math.max(...consumers.map((each) => source.history.consumers[each].at(at).event)),
  }
}

function linkOf(source: GroupSource, { name, consumers }: Members): ClusterLink {
  const { history, world } = source
  const isOwn = consumers.length === 1
  const faults = new FaultTarget(source, (fault) => isOwn && fault.node === consumers[0] && isLinkFault(fault))
  const silent = ['down', 'paused', ...(world.behavior.heartbeatThread ? [] : ['processing'])]
  const stateAt = (at: number): LinkState | undefined => {
    const activities = consumers.map((each) => history.consumers[each].at(at).activity)
    if (activities.every((each) => each === 'down') && !findFirstExpiringSession(source, consumers, at))
      return undefined
    if (activities.every((each) => silent.includes(each)))
      return { state: 'no heartbeats', tone: 'failed', isDashed: true }
    if (history.coordinator.at(at).state === 'Loading') return { state: 'no responses', tone: 'failed', isDashed: true }
    return faults.linkStateAt(at) ?? { state: 'working', tone: 'healthy' }
  }
  return { ends: [COORDINATOR, name], stateAt, ...(isOwn && { site: { ...siteOf(source, consumers[0]), link: {} } }) }
}

/** A request has an event when it is sent. A response and a periodic heartbeat have one when they are handled. */
function messageOf(trace: Trace, { latency, faults }: GroupWorld, message: SequenceMessage): ClusterMessage {
  const { at, event, from, to } = message
  const consumer = subjectOf(trace, event) - kind.FIRST_CONSUMER_SUBJECT
  const active = faults.filter((fault) => fault.consumer === consumer && fault.at <= at && at < fault.until)
  const takes = Math.max(latency + Math.max(0, ...active.map(({ slower }) => slower)), 1)
  const isRequest = kindOf(trace, event) === kind.REQUEST
  // On a cut link, a request is lost, and is retransmitted after the fault.
  const isLost = isRequest && active.some((fault) => fault.kind === 'cut link')
  const sentAt = isRequest ? at : at - takes
  return {
    ...message,
    from: trace.subjects[from].name,
    to: trace.subjects[to].name,
    sentAt,
    endsAt: sentAt + takes,
    isLost,
  }
}
