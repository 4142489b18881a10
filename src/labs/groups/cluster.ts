// The cluster of a consumer group: its coordinator, and its consumers with the partitions that they read.

import type { SequenceMessage } from '../../analysis/results/sequence.ts'
import { groupBy } from '../../base/core/groupBy.ts'
import { formatCount } from '../../base/core/text/grammar.ts'
import { formatNumber } from '../../base/core/text/number.ts'
import type { LastRow } from '../../base/core/trace/lastRows.ts'
import { indexLastRows } from '../../base/core/trace/lastRows.ts'
import type { Trace } from '../../base/core/trace/trace.ts'
import { fieldOf, kindOf, restFieldsOf, rowsOfKind, subjectOf, timeOfRow, wordAt } from '../../base/core/trace/trace.ts'
import { hostIdOf } from '../../base/scenario/faultSubjects.ts'
import { isLinkFault } from '../../base/scenario/faults.ts'
import type {
  ClusterBuilder,
  ClusterLink,
  ClusterMessage,
  ClusterNode,
  ClusterSource,
  NodeState,
} from '../../drawing/cluster/cluster.ts'
import { marked, type NodeItem } from '../../drawing/cluster/cluster.ts'
import { FaultTarget } from '../../drawing/cluster/faults.ts'
import type { GroupWorld } from '../../models/group/scenario/world.ts'
import * as kind from '../../models/group/trace/events.ts'
import { removesOldMember } from '../../models/group/trace/oldMembers.ts'
import { activityStyles } from './lanes/consumer.ts'
import { involvedConsumers } from './lanes/group.ts'
import { analyzeRun } from './results/analysis.ts'
import { groupWorldOf } from './scenario/compile.ts'

const COORDINATOR = 'coordinator'
const MOVE = 'move coordinator'
/** The picture of a large group has room for this many. Those with a timeout come first. */
const MAX_MAIN_CONSUMERS = 4

export const clusterOf: ClusterBuilder = (source) => {
  const { scenario, variant, trace } = source
  const world = groupWorldOf(scenario, variant)
  const lastRow = indexLastRows(trace, [kind.STATE, kind.ACTIVITY, kind.READING, kind.ADDED, kind.REMOVED])
  const changes = [kind.READING, kind.ASSIGNED, kind.REVOKED, kind.LOST, kind.REMOVED, kind.REPEATED]
  const rows = groupBy(
    changes.flatMap((each) => rowsOfKind(trace, each)).sort((a, b) => a - b),
    (row) => subjectOf(trace, row),
  )
  const involved = involvedConsumers(trace, world).slice(0, MAX_MAIN_CONSUMERS)
  const consumers = world.consumers.map((_, index) =>
    consumerOf(source, index, lastRow, rows.get(kind.FIRST_CONSUMER_SUBJECT + index) ?? []),
  )
  return {
    nodes: [
      coordinatorOf(source, world, lastRow),
      ...consumers.map(({ node }, index) => ({ ...node, isMinor: !involved.includes(index) })),
    ],
    links: consumers.map(({ link }) => link),
    messages: source.messages.map((message) => messageOf(trace, world, message)),
  }
}

function coordinatorOf(source: ClusterSource, world: GroupWorld, lastRow: LastRow): ClusterNode {
  const { trace } = source
  const stateIn = (row = -1): string => (row < 0 ? 'Empty' : wordAt(trace, row, 'state'))
  const stateAt = (at: number): NodeState => {
    const row = lastRow(kind.STATE, kind.COORDINATOR_SUBJECT, at)
    if (stateIn(row) === 'Loading') return { state: 'moves', tone: 'fault', row }
    const [members, generation] = ['members', 'generation'].map((field) => (row < 0 ? 0 : fieldOf(trace, row, field)))
    const facts = [`${world.config.protocol === 'consumer' ? 'epoch' : 'generation'} ${generation}`]
    const unread = analyzeRun(trace, world).gaps.flatMap(({ from, to, partitions }) =>
      from <= at && at < to ? partitions : [],
    )
    return {
      items: marked(unread.length, `${formatCount(unread.length, 'partition')} not read`),
      state: formatCount(members, 'member'),
      tone: ['Stable', 'Empty'].includes(stateIn(row)) ? 'plain' : 'changing',
      row,
      facts,
    }
  }
  return { name: COORDINATOR, isHub: true, stateAt, site: { subjects: ['coordinator', 'group'] } }
}

const namePartitions = (partitions: readonly number[]): string =>
  partitions.length > 3 ? `${partitions.length} partitions` : partitions.map((each) => `p${each}`).join(' ')

/** The partitions that a member owns after some of its rows. It keeps them while it is slow, paused or down. */
function ownedAfter(trace: Trace, rows: readonly number[]): number[] {
  const owned = new Set<number>()
  for (const row of rows) {
    const what = kindOf(trace, row)
    if (what === kind.REMOVED) owned.clear()
    else if (what === kind.REVOKED || what === kind.LOST)
      for (const each of restFieldsOf(trace, row)) owned.delete(each)
    else if (what !== kind.REPEATED) for (const each of restFieldsOf(trace, row)) owned.add(each)
  }
  return [...owned].sort((a, b) => a - b)
}

/** `rows` are those of the consumer that change its partitions or repeat records. */
function consumerOf(
  source: ClusterSource,
  index: number,
  lastRow: LastRow,
  rows: readonly number[],
): { node: ClusterNode; link: ClusterLink } {
  const { trace } = source
  const subject = kind.FIRST_CONSUMER_SUBJECT + index
  const { name } = trace.subjects[subject]
  const faults = new FaultTarget(source, (fault) => fault.node === index && fault.kind !== MOVE)
  const linkFaults = new FaultTarget(source, (fault) => fault.node === index && isLinkFault(fault))
  const repeats = rows.filter((row) => kindOf(trace, row) === kind.REPEATED)
  const ownedAt = (at: number): number[] =>
    ownedAfter(
      trace,
      rows.filter((row) => timeOfRow(trace, row) <= at),
    )
  const stateAt = (at: number): NodeState => {
    const [row, reading] = [kind.ACTIVITY, kind.READING].map((each) => lastRow(each, subject, at))
    const [tone, label] =
      row < 0 ? (['plain', 'not started'] as const) : activityStyles[wordAt(trace, row, 'activity') as kind.Activity]
    const read = reading < 0 ? [] : restFieldsOf(trace, reading)
    const unread = ownedAt(at).filter((partition) => !read.includes(partition))
    const repeated = repeats.reduce(
      (sum, each) => sum + (timeOfRow(trace, each) <= at ? fieldOf(trace, each, 'records') : 0),
      0,
    )
    const items: NodeItem[] = [
      ...(read.length > 0 ? [{ label: namePartitions(read), tone: 'plain' as const }] : []),
      ...marked(unread.length, `${namePartitions(unread)} not read`),
      ...marked(repeated, `${formatNumber(repeated)} processed twice`),
    ]
    const [added, removed] = [kind.ADDED, kind.REMOVED].map((each) => lastRow(each, subject, at))
    if (removed > added && !removesOldMember(trace, removed)) items.push({ label: 'not in the group', tone: 'failed' })
    const isUnder = (fault: string): boolean => faults.at(at).some((each) => each.kind === fault)
    if (tone !== 'failed' && isUnder('cut link')) return { state: 'cut off', tone: 'fault', row, items }
    if (label === 'processing' && isUnder('slow batch')) return { state: 'in a slow batch', tone: 'fault', row, items }
    return { state: label.split(' · ')[0], tone, row, items }
  }
  return {
    node: { name, stateAt, site: { subjects: [hostIdOf(source.scenario, index)] } },
    link: {
      ends: [COORDINATOR, name],
      stateAt: (at) => linkFaults.linkStateAt(at) ?? { state: 'working', tone: 'plain' },
      site: { subjects: [hostIdOf(source.scenario, index)], link: {} },
    },
  }
}

/** A request has a row when it is sent. A response and a periodic heartbeat have one when they are handled. */
function messageOf(trace: Trace, { latency, faults }: GroupWorld, message: SequenceMessage): ClusterMessage {
  const { at, row, from, to } = message
  const consumer = subjectOf(trace, row) - kind.FIRST_CONSUMER_SUBJECT
  const active = faults.filter((fault) => fault.consumer === consumer && fault.at <= at && at < fault.until)
  const takes = Math.max(latency + Math.max(0, ...active.map(({ slower }) => slower)), 1)
  const isRequest = kindOf(trace, row) === kind.REQUEST
  // On a cut link, a request is retransmitted until the fault ends.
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
