// The card of one or several brokers: their replicas, and a timer that runs down there.

import { sum } from '../../../base/core/sum.ts'
import { formatResultDuration } from '../../../base/core/text/duration.ts'
import { capitalize, formatCount } from '../../../base/core/text/grammar.ts'
import { formatNumber } from '../../../base/core/text/number.ts'
import { FETCH_WAIT_MAX } from '../../../base/kafka/settings/settings.ts'
import { type FaultSite, hostIdOf } from '../../../base/scenario/faultSubjects.ts'
import type { Card, CardRow, Chip, RunningTimer, TimerRow, Words } from '../../../drawing/cluster/card.ts'
import type { ClusterNode } from '../../../drawing/cluster/cluster.ts'
import { firstToExpire } from '../../../drawing/cluster/timers.ts'
import { longest } from '../../../drawing/cluster/words.ts'
import { effectiveMinIsr } from '../../../simulation/cluster/input/world.ts'
import { longestLatencyOf } from '../../../simulation/network/zones.ts'
import { zoneOf } from '../../shared/zones.ts'
import type { BrokerGroup } from './brokerGroups.ts'
import { lagCheckOf, removalOf } from './causes.ts'
import type { Members } from './members.ts'
import { hasNames } from './partitionNames.ts'
import type { Servers } from './servers.ts'

type Replica = { readonly broker: number; readonly partition: number }

/** The controller keeps the roles of a failed broker until its session expires. */
const roles = {
  leader: { text: 'leader', tone: 'leads' },
  blocked: { text: ['leader, too few in sync', 'leads, no writes', 'no writes', 'blocked'], tone: 'collateral' },
  failedLeader: { text: ['still the leader', 'leader'], tone: 'leads', isOutdated: true },
  replaced: { text: ['thinks it leads', 'old leader', 'replaced'], tone: 'leads', isOutdated: true },
  inSync: { text: 'in sync', tone: 'healthy' },
  failedFollower: { text: ['still in the ISR', 'in ISR'], tone: 'healthy', isOutdated: true },
  out: { text: ['out of the ISR', 'out of ISR', 'out'], tone: 'plain' },
} satisfies Record<string, Omit<Chip, 'name'>>
type Role = keyof typeof roles

export function brokerNode(servers: Servers, members: Members | undefined, group: BrokerGroup): ClusterNode {
  const { name, brokers } = group
  const {
    assignments,
    workload: { zones },
  } = servers.run.input
  const replicas = assignments.flatMap((all, partition) =>
    all.flatMap((broker) => (brokers.includes(broker) ? { broker, partition } : [])),
  )
  const ownZones = [...new Set(brokers.map((broker) => zoneOf(broker, zones)))].sort()
  const siteOf = (broker: number): FaultSite => ({
    subjects: [hostIdOf(servers.source.scenario, broker), ...(zones > 1 ? [`zone ${zoneOf(broker, zones)}`] : [])],
  })
  const isNamed = brokers.length === 1 && hasNames(servers, replicas)
  return {
    name,
    note: zones > 1 && ownZones.length === 1 ? `Zone ${ownZones[0]}` : undefined,
    place: 'middle',
    ...(brokers.length > 1
      ? { members: brokers.map((broker) => ({ name: servers.names[broker], site: siteOf(broker) })) }
      : { site: siteOf(brokers[0]) }),
    cardAt: (at) => ({
      ...headOf(servers, group, replicas, at),
      isReachable: brokers.every((broker) => servers.serves(broker, at)),
      ...(brokers.length === 1 && summaryOf(servers, replicas, at)),
      sections: [{ rows: [replicasRow(servers, replicas, isNamed, at), timerRow(servers, members, group, at)] }],
      facts: isNamed ? replicas.map(({ partition }) => isrOf(servers, partition, at)) : undefined,
    }),
    eventAt: (at) => Math.max(...brokers.map((broker) => servers.brokers[broker].at(at).event)),
  }
}

const isrOf = ({ partitions, names }: Servers, partition: number, at: number): string =>
  `ISR of p${partition}: ${
    partitions[partition]
      .at(at)
      .isr.map((broker) => names[broker])
      .join(', ') || 'empty'
  }`

function headOf(
  servers: Servers,
  { brokers }: BrokerGroup,
  replicas: readonly Replica[],
  at: number,
): Pick<Card, 'status' | 'fault'> {
  const faults = brokers
    .map(
      (broker): Words | undefined =>
        servers.outageOf(broker, at) ?? servers.faultAmong(broker, ['isolated', 'cut'], at),
    )
    .filter((fault) => fault !== undefined)
  if (faults.length === brokers.length) return { fault: new Set(faults.map(String)).size === 1 ? faults[0] : 'failed' }
  if (faults.length > 0) return { status: `${faults.length} failed` }
  const changing = brokers.find((broker) => servers.brokers[broker].at(at).process !== 'running')
  if (changing !== undefined) {
    const { process } = servers.brokers[changing].at(at)
    return { status: brokers.length > 1 ? [`${servers.names[changing]} is ${process}`, process] : process }
  }
  const limit = isrLimitWords(servers, replicas, at)
  if (!brokers.includes(servers.coordinator.at(at))) return limit ? { status: limit } : {}
  if (limit) return { status: [`coordinator · ${limit[0]}`, ...limit] }
  return { status: brokers.length > 1 ? ['with the coordinator', ''] : ['group coordinator', 'coordinator', ''] }
}

/** The size of a partition's ISR, and the size that a write needs. That is 0 unless the producer has acks=all. */
function isrSizesOf(
  { run: { input }, partitions }: Servers,
  partition: number,
  at: number,
): [has: number, needs: number] {
  const needs = input.config.waitsForIsr ? effectiveMinIsr(input, partition, input.assignments[partition].length) : 0
  return [partitions[partition].at(at).isr.length, needs]
}

/** `2 in sync, needs 2`, for the led partition with the smallest ISR. Undefined while all replicas are in sync, and 1 can fail. */
function isrLimitWords(servers: Servers, replicas: readonly Replica[], at: number): string[] | undefined {
  const [has, needs] =
    replicas
      .filter(({ broker, partition }) => servers.partitions[partition].at(at).leader === broker)
      .map(({ partition }) => isrSizesOf(servers, partition, at))
      .sort(([a], [b]) => a - b)
      .at(0) ?? []
  if (has === undefined || !needs || (has > needs && has === servers.run.input.assignments[0].length)) return undefined
  return [`${has} in sync, needs ${needs}`, `ISR ${has}, needs ${needs}`, `needs ${needs}`, '']
}

function roleOf(servers: Servers, { broker, partition }: Replica, at: number): Role {
  const { leader, isr } = servers.partitions[partition].at(at)
  if (leader === broker) {
    if (!servers.works(broker, at)) return 'failedLeader'
    const [isrSize, minIsr] = isrSizesOf(servers, partition, at)
    return isrSize < minIsr ? 'blocked' : 'leader'
  }
  if (servers.brokers[broker].at(at).leads.includes(partition)) return 'replaced'
  if (!isr.includes(broker)) return 'out'
  return servers.fetches(broker, at) ? 'inSync' : 'failedFollower'
}

/** The main role of a running broker. */
function summaryOf(servers: Servers, replicas: readonly Replica[], at: number): Pick<Card, 'summary' | 'tone'> {
  if (replicas.length === 0 || servers.brokers[replicas[0].broker].at(at).process !== 'running') return {}
  const present = replicas.map((replica) => roleOf(servers, replica, at))
  const led = sum(
    replicas.map(({ partition }, n) =>
      ['leader', 'blocked'].includes(present[n]) ? servers.run.input.scale.partitions[partition] : 0,
    ),
  )
  if (led > 0)
    return { summary: servers.realPartitions > 1 ? `leads ${formatCount(led, 'partition')}` : 'leader', tone: 'leads' }
  return present.includes('inSync')
    ? { summary: 'follower', tone: 'healthy' }
    : { summary: longest(roles[present[0]].text) }
}

function replicasRow(servers: Servers, replicas: readonly Replica[], isNamed: boolean, at: number): CardRow {
  if (replicas.length === 0) return { kind: 'text', text: ['No replica of the topic', 'No replica'] }
  const present = replicas.map((replica) => roleOf(servers, replica, at))
  if (isNamed)
    return {
      kind: 'chips',
      chips: replicas.map(({ partition }, n) => ({ name: `p${partition}`, ...roles[present[n]] })),
    }
  const weights = servers.run.input.scale.partitions
  const chipOf = (...counted: Role[]): Chip => {
    const count = sum(replicas.map(({ partition }, n) => (counted.includes(present[n]) ? weights[partition] : 0)))
    const role = counted.find((each) => present.includes(each))
    return { name: formatNumber(count), ...(role ? roles[role] : { text: roles[counted[0]].text, tone: 'plain' }) }
  }
  const leads = present.some((role) => ['leader', 'blocked', 'failedLeader'].includes(role))
  const [first, last] = leads
    ? [chipOf('blocked', 'leader', 'failedLeader'), chipOf('out', 'replaced')]
    : [chipOf('leader', 'replaced'), chipOf('out')]
  return { kind: 'chips', chips: [first, chipOf('inSync', 'failedFollower'), last] }
}

/** A broker has 1 place for a timer. The timers of healthy followers and members are left out. */
function timerRow(servers: Servers, members: Members | undefined, { brokers }: BrokerGroup, at: number): TimerRow {
  const working = brokers.filter((broker) => !servers.outageOf(broker, at))
  const nodes = working.map((broker) => servers.names[broker])
  const usualLagMs = 2 * FETCH_WAIT_MAX + 4 * longestLatencyOf(servers.run.input.network)
  const lags = servers.lateAt(at, usualLagMs, { ids: ['replica-lag'], nodes })
  const awaited = firstToExpire([
    ...lags.filter((lag) => removalOf(servers, servers.names.indexOf(lag.peer ?? ''), lag, at) === lag),
    ...servers.source
      .runningAt(at, { ids: ['registration', 'controlled-shutdown', 'fetch-backoff'], nodes })
      .filter(({ id, node }) => id !== 'fetch-backoff' || holdsWrites(servers, node, at)),
    ...(members && working.includes(servers.coordinator.at(at)) ? members.coordinatorTimersAt(at) : []),
  ])
  // No write or read waits for a heartbeat, so its timer gives way to the others.
  const running = awaited ?? firstToExpire(servers.source.runningAt(at, { ids: ['broker-heartbeat'], nodes }))
  const follower = lags.at(0)?.peer
  const instead = follower && [`Waits for ${follower} to fetch`, `Waits for ${follower}`, 'Waits']
  return { kind: 'timer', running, label: running && labelOf(servers, running), instead }
}

const holdsWrites = (servers: Servers, name: string, at: number): boolean =>
  servers.run.periods.some((_, partition) => {
    const { state, broker } = servers.writesAt(partition, at)
    return state === 'follower backs off' && servers.names[broker] === name
  })

function labelOf(servers: Servers, timer: RunningTimer): Words {
  const { id, name, peer = '' } = timer
  if (id === 'replica-lag') {
    const when = formatResultDuration(lagCheckOf(servers, timer))
    const removal = `then removes ${peer} at ${when}`
    return [`${name}, ${removal}`, `Lag time, ${removal}`, `Lag, ${removal}`, `Lag, removal at ${when}`, 'Lag time']
  }
  if (id === 'broker-heartbeat') return [name, 'Heartbeat']
  if (id === 'controlled-shutdown') return [name, 'Shutdown']
  if (id === 'session') return [`${capitalize(peer)} session`, capitalize(peer), 'Session']
  return id === 'fetch-backoff' ? [name, 'Fetch backoff'] : name
}
