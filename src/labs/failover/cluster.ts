// The cluster of a failover: the producer, the controller, and the brokers with their logs.

import { isReply } from '../../analysis/results/sequence.ts'
import { arrayOf } from '../../base/core/arrays.ts'
import { countUpTo } from '../../base/core/binarySearch.ts'
import { groupBy } from '../../base/core/groupBy.ts'
import { memoize } from '../../base/core/memoize.ts'
import { formatCount } from '../../base/core/text/grammar.ts'
import { formatNumber } from '../../base/core/text/number.ts'
import { indexLastRows, type LastRow } from '../../base/core/trace/lastRows.ts'
import { fieldOf, rowsOfKind, subjectAt, type Trace, timeOfRow, wordAt } from '../../base/core/trace/trace.ts'
import { hostIdOf } from '../../base/scenario/faultSubjects.ts'
import type { Fault } from '../../base/scenario/faults.ts'
import { isLinkFault } from '../../base/scenario/faults.ts'
import { isLive } from '../../base/scenario/findPreset.ts'
import type {
  ClusterBuilder,
  ClusterLink,
  ClusterNode,
  ClusterSource,
  NodeState,
} from '../../drawing/cluster/cluster.ts'
import { type ClusterZone, marked, type NodeItem } from '../../drawing/cluster/cluster.ts'
import { FaultTarget } from '../../drawing/cluster/faults.ts'
import { STATE } from '../../models/client/trace/events.ts'
import { withConsumers } from './consumers/cluster.ts'
import { brokerStatesOf } from './results/brokerStates.ts'
import { controllerStatesOf } from './results/controllerStates.ts'
import type { FailoverRun } from './results/failoverRun.ts'
import { batchesOf, indexLogs, type ReplicaLog } from './results/logs.ts'
import { MANY_PARTITIONS } from './results/readings.ts'
import { totalCountOf } from './results/records.ts'
import { runOf } from './results/variantRun.ts'
import { hasConsumers, zoneNames } from './scenario/types.ts'
import { faultsByBroker, isZoneFault, zoneOf } from './scenario/zones.ts'
import { fromBits, HEARTBEAT, HIGH_WATERMARK, NO_LEADER, PARTITION } from './trace/events.ts'
import { brokerName, roundedCount } from './trace/rows.ts'

const PRODUCER = 'producer'
const CONTROLLER = 'controller'

export const clusterOf: ClusterBuilder = (source) => {
  const { scenario, variant, trace } = source
  const run = runOf(trace, scenario, variant)
  const { brokers, latency } = run.input
  const { zones } = run.input.workload
  const lastRow = indexLastRows(trace, [STATE, HEARTBEAT])
  // The run is about the partition that waits longest. In a running system, a later fault must not change what was shown.
  const followed = isLive(source.scenario) ? { ...run, partition: 0 } : run
  const logs = logViewer(run)
  const nameOf = (subject: number): string =>
    trace.subjects[subject].kind === 'client' ? PRODUCER : trace.subjects[subject].name
  const cluster: ReturnType<ClusterBuilder> = {
    nodes: [producerOf(run), controllerOf(followed), ...brokers.map((broker) => brokerOf(source, run, broker, logs))],
    ...(zones > 1 && { zones: zoneNames.slice(0, zones).map((name) => zoneNamed(source, name)) }),
    links: brokers.flatMap((broker) => linksOf(source, run, broker, lastRow)),
    messages: source.messages.flatMap((message) => {
      const [from, to] = [message.from, message.to].map(nameOf)
      // The picture has no links between brokers. Their logs show what they have fetched.
      if (![from, to].some((name) => name === PRODUCER || name === CONTROLLER)) return []
      const sentAt = isReply(message) ? message.at - Math.max(latency, 1) : message.at
      return { ...message, from, to, sentAt, endsAt: Math.max(message.endsAt ?? 0, sentAt + Math.max(latency, 1)) }
    }),
  }
  return hasConsumers(scenario) ? withConsumers(cluster, source) : cluster
}

function zoneNamed(source: ClusterSource, name: string): ClusterZone {
  const faults = new FaultTarget(source, (fault) => isZoneFault(fault) && (fault.zone ?? 'A') === name)
  return {
    name,
    faultAt(at) {
      const [fault] = faults.at(at)
      return fault && (fault.kind === 'cut zone' ? 'drops all packets' : 'is down')
    },
  }
}

/** Returns a function that finds a partition's latest PARTITION row, or -1. */
function indexPartitionRows({ trace, partition }: FailoverRun): (at: number) => number {
  const rows = rowsOfKind(trace, PARTITION).filter((row) => fieldOf(trace, row, 'partition') === partition)
  return (at) => rows[countUpTo(rows, at, (row) => timeOfRow(trace, row)) - 1] ?? -1
}

function producerOf(run: FailoverRun): ClusterNode {
  const { trace, records, outages, counts, lossRow } = run
  const ended = records.filter((record) => record.ended >= 0).sort((a, b) => a.ended - b.ended)
  const [sentSums, endedSums] = [records, ended].map((list) => {
    const sums = [0]
    for (const { count } of list) sums.push(sums[sums.length - 1] + count)
    return sums
  })
  const stateAt = (at: number): NodeState => {
    const sent = countUpTo(records, at, (record) => timeOfRow(trace, record.sent))
    const open = sentSums[sent] - endedSums[countUpTo(ended, at, (record) => timeOfRow(trace, record.ended))]
    const facts = [`${formatCount(roundedCount(trace, open), 'record')} open`]
    const waiting = new Set(
      outages.flatMap(({ from, to, next, partition }) => (from <= at && (at < to || !next) ? partition : [])),
    )
    const blocked = waiting.size < run.input.assignments.length ? 'some writes wait' : 'blocked'
    return {
      state: waiting.size > 0 ? blocked : 'sending',
      tone: waiting.size > 0 ? 'failed' : 'healthy',
      row: records[sent - 1]?.sent ?? -1,
      facts,
      items:
        lossRow >= 0 && timeOfRow(trace, lossRow) <= at ? marked(counts.lost, `${formatNumber(counts.lost)} lost`) : [],
    }
  }
  return { name: PRODUCER, isHub: true, stateAt }
}

function controllerOf(run: FailoverRun): ClusterNode {
  const { trace, input, partition } = run
  const rowAt = indexPartitionRows(run)
  const controllers = controllerStatesOf(run)
  const stateAt = (at: number): NodeState => {
    const row = rowAt(at)
    const replicas = input.assignments[partition]
    const leader = row < 0 ? replicas[0] : fieldOf(trace, row, 'leader')
    const isr = (row < 0 ? replicas.toSorted((a, b) => a - b) : fromBits(fieldOf(trace, row, 'isr'))).map(
      (broker) => broker + 1,
    )
    const facts = [`ISR: ${isr.join(', ') || 'empty'}`, `partition ${partition}`]
    const active = controllers.findLast((each) => each.at <= at)
    if (active && active.tone !== 'leads') return { state: active.label, tone: active.tone, row: active.row, facts }
    if (showsAllPartitions(run)) return { state: 'active', tone: 'plain', row, facts }
    if (leader === NO_LEADER) return { state: 'no leader', tone: 'failed', row, facts }
    return { state: `${brokerName(trace, leader)} leads`, tone: 'plain', row, facts }
  }
  return { name: CONTROLLER, isHub: true, stateAt, site: { subjects: ['controller'] } }
}

type LogViewer = (broker: number, at: number) => Pick<NodeState, 'facts' | 'items' | 'log'>

/** The picture has room for this many of the latest batches. */
const SHOWN_BATCHES = 8

/** The end of a broker's log, its length, and the extra copies of records in it. Only a leader has a high watermark. */
function logViewer({ trace, input, partition, records }: FailoverRun): LogViewer {
  const logAt = indexLogs(trace, partition)
  const sizes = groupBy(records, ({ batch }) => batch)
  const marks = rowsOfKind(trace, HIGH_WATERMARK).filter((row) => fieldOf(trace, row, 'partition') === partition)
  const countOf = (batches: Iterable<number>): number =>
    [...batches].reduce((total, batch) => total + totalCountOf(sizes.get(batch) ?? []), 0) /
    input.scale.partitions[partition]
  const totalsOf = memoize((log: NonNullable<ReplicaLog>) => {
    const batches = batchesOf(log)
    const copies = roundedCount(trace, countOf(batches) - countOf(new Set(batches)))
    return {
      facts: [formatCount(roundedCount(trace, countOf(batches)), 'record')],
      items: marked(copies, formatCount(copies, 'duplicate')),
    }
  })
  return (broker, at) => {
    if (!input.assignments[partition].includes(broker)) return {}
    const log = logAt(broker, at)
    const length = log?.length ?? 0
    const mark = marks[countUpTo(marks, at, (row) => timeOfRow(trace, row)) - 1]
    const committed = mark === undefined ? 0 : Math.min(fieldOf(trace, mark, 'offset'), length)
    const first = Math.max(Math.min(length - SHOWN_BATCHES, committed), 0)
    const cells = arrayOf(
      length - first,
      (n): NodeItem => ({ label: '', tone: first + n < committed ? 'healthy' : 'pending' }),
    )
    const leader = mark === undefined ? input.assignments[partition][0] : subjectAt(trace, mark).host
    return {
      ...(log ? totalsOf(log) : { facts: ['0 records'] }),
      log: { cells, highWatermark: leader === broker ? committed - first : undefined, isExcerpt: true },
    }
  }
}

/** With zones or many partitions, the role and the log of a broker in one partition say little. */
const showsAllPartitions = ({ input: { assignments, workload, scale } }: FailoverRun): boolean =>
  assignments.length > 1 &&
  (workload.zones > 1 || scale.partitions.reduce((sum, each) => sum + each) >= MANY_PARTITIONS)

/** By broker. */
const statesOf = memoize((run: FailoverRun) => run.input.brokers.map((broker) => brokerStatesOf(run, broker)))

function brokerOf(source: ClusterSource, run: FailoverRun, broker: number, logAt: LogViewer): ClusterNode {
  const { brokers, workload, behavior } = run.input
  const isOwn = (fault: Fault): boolean =>
    faultsByBroker([fault], brokers.length, workload, behavior.mode)[0].node === broker
  const faults = new FaultTarget(source, (fault) => !isLinkFault(fault) && !isZoneFault(fault) && isOwn(fault))
  const { zones } = workload
  const states = statesOf(run)[broker]
  const { assignments, scale } = run.input
  const ledAt = (at: number): number =>
    run.periods.reduce(
      (sum, periods, partition) =>
        sum + (periods.findLast(({ from }) => from <= at)?.leader === broker ? scale.partitions[partition] : 0),
      0,
    )
  const stateAt = (at: number): NodeState => {
    const { label, tone, row, isOut } = states[Math.max(countUpTo(states, at, (state) => state.at) - 1, 0)]
    const state = label.replace(' · fenced', ', fenced').split(' · ')[0]
    if (!showsAllPartitions(run)) return { state, tone, row, ...logAt(broker, at) }
    if (isOut || !['leads', 'healthy', 'plain'].includes(tone)) return { state, tone, row }
    const led = ledAt(at)
    return led > 0
      ? { state: `leads ${formatCount(led, 'partition')}`, tone: 'leads', row }
      : { state: 'follower', tone: 'healthy', row }
  }
  return {
    name: brokerName(run.trace, broker),
    zone: zones > 1 ? zoneOf(broker, zones) : undefined,
    isMinor: faults.isFaultless && !assignments[run.partition].includes(broker),
    stateAt,
    site: { subjects: [hostIdOf(source.scenario, broker), `zone ${zoneNames[broker % (zones ?? 1)]}`] },
  }
}

const subjectWith = ({ subjects }: Trace, kind: string, broker: number): number =>
  subjects.findLastIndex((subject) => subject.kind === kind && subject.host === broker)

function linksOf(source: ClusterSource, run: FailoverRun, broker: number, lastRow: LastRow): ClusterLink[] {
  const { trace, input } = run
  const states = statesOf(run)[broker]
  const name = brokerName(trace, broker)
  const faults = new FaultTarget(source, (fault) => fault.node === broker && isLinkFault(fault))
  const connectionAt: ClusterLink['stateAt'] = (at) => {
    const row = lastRow(STATE, subjectWith(trace, 'connection', broker), at)
    const state = row < 0 ? 'DISCONNECTED' : wordAt(trace, row, 'to')
    if (state === 'DISCONNECTED') return undefined
    if (states.findLast((each) => each.at <= at)?.isOut)
      return { state: `${state}, no response`, tone: 'failed', isDashed: true }
    return { state, tone: state === 'READY' ? 'healthy' : 'plain', isDashed: state !== 'READY' }
  }
  const sessionAt: ClusterLink['stateAt'] = (at) => {
    const row = lastRow(HEARTBEAT, subjectWith(trace, 'broker', broker), at)
    const silence = at - (row < 0 ? 0 : timeOfRow(trace, row))
    if (silence > input.config.sessionTimeout) return undefined
    if (silence > input.config.heartbeatInterval) return { state: 'no heartbeat', tone: 'failed', isDashed: true }
    // With zones, the links of all working sessions would hide the others.
    return input.workload.zones > 1 ? undefined : { state: 'session', tone: 'plain' }
  }
  return [
    {
      ends: [PRODUCER, name],
      stateAt: (at) => faults.linkStateAt(at) ?? connectionAt(at),
      site: { subjects: [hostIdOf(source.scenario, broker)], link: {} },
    },
    { ends: [CONTROLLER, name], stateAt: sessionAt },
  ]
}
