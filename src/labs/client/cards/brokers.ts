// Builds a broker's card for the Cluster view, and the line that links the client to it. Both show one instant, `at`, in ms.
//
// For example, the card says "Leads p0, p1" and has 12 written records, and its link turns red with "no response" while the
// broker is frozen. In a large cluster, several brokers share one card, such as "5 more brokers".

import { countUpTo } from '../../../base/core/binarySearch.ts'
import { groupBy } from '../../../base/core/groupBy.ts'
import { memoize } from '../../../base/core/memoize.ts'
import { formatCount } from '../../../base/core/text/grammar.ts'
import { NO_EVENT, subjectOf, timeOf } from '../../../base/core/trace/trace.ts'
import { isReadyState } from '../../../base/core/trace/words.ts'
import { stateNameFor } from '../../../base/kafka/vocabulary.ts'
import { hostIdOf } from '../../../base/scenario/faultSubjects.ts'
import { isLinkFault } from '../../../base/scenario/faults.ts'
import type { Card, CardLogRow, CardRow, RecordsRow, TimerRow, Words } from '../../../drawing/cluster/card.ts'
import type { ClusterLink, ClusterNode, LinkState } from '../../../drawing/cluster/cluster.ts'
import { FaultTarget, faultWords } from '../../../drawing/cluster/faults.ts'
import type { History } from '../../../drawing/cluster/history.ts'
import { firstToExpire } from '../../../drawing/cluster/timers.ts'
import type { Leaders } from '../../../simulation/client/input/world.ts'
import { faultTargetOf } from '../../shared/client/faults.ts'
import { logsOf, writesOf } from './brokerLogs.ts'
import { CLIENT, type Client, RETRY_WITHIN_MS } from './client.ts'
import type { Connection } from './connectionHistory.ts'
import { lastExpiry } from './expiries.ts'

/** A card names up to this many partitions, and only counts more. */
const MAX_NAMED_PARTITIONS = 3
/** The number of lines in which a card shows the batches of a log. */
const LOG_LINES = 3
/** With these faults, a link has no responses even before a request is overdue. */
const SILENCING_FAULTS = ['black hole', 'unreachable', 'pause']

/** The brokers that share one card. Usually that is a single broker. */
export class Brokers {
  readonly node: ClusterNode
  readonly link: ClusterLink
  /** The faults of these hosts, and those that are not about any single host. */
  private readonly faults: FaultTarget
  /** The client's connections to these hosts, over time. */
  private readonly connections: readonly History<Connection>[]

  constructor(
    private readonly client: Client,
    readonly hosts: readonly number[],
  ) {
    const { source, world } = client
    this.faults = new FaultTarget(source, ({ node, kind }) => hosts.includes(node) || faultTargetOf(kind) !== undefined)
    this.connections = client.connections.filter(({ latest }) => hosts.includes(latest.host))

    // A site says which faults the user can add from the menu of a card or a link.
    const members = hosts.map((host) => ({
      name: world.hosts[host].name,
      site: { subjects: [hostIdOf(source.scenario, host)] },
    }))
    const identity = hosts.length > 1 ? { name: `${hosts.length} more brokers`, members } : members[0]
    this.node = {
      ...identity,
      place: 'middle',
      cardAt: (at) => this.buildCard(at),
      // A click on the card selects the latest change of a connection's state.
      eventAt: (at) => Math.max(NO_EVENT, ...this.connectionsAt(at).map(({ event }) => event)),
    }

    const { name, site } = this.node
    const link: ClusterLink = { ends: [CLIENT, name], stateAt: (at) => this.describeLink(at) }
    // A shared card has no site, and then its link has none either. `link: {}` marks a site as that of a link.
    this.link = site ? { ...link, site: { ...site, link: {} } } : link
  }

  private connectionsAt(at: number): Connection[] {
    return this.connections.map((history) => history.at(at))
  }

  private buildCard(at: number): Card {
    // A fault of the link, or one that has no words for a card, leaves the broker itself healthy.
    const faults = this.faults.at(at).filter((fault) => !isLinkFault(fault) && faultWords([fault]))
    const failedCount = new Set(faults.map(({ node }) => node)).size
    const countsFailures = this.hosts.length > 1 && failedCount > 0
    // A broker's name can have several addresses, and a fault can be limited to one of them.
    const faultsOfOneAddress = faults.filter(({ address }) => address)
    return {
      fault: countsFailures ? `${failedCount} failed` : faultWords(faults),
      status: this.faults.hasEnded('new address', at) ? ['has a new address', 'new IP'] : undefined,
      sections: [{ rows: this.buildRows(at) }],
      facts: faultsOfOneAddress.map(({ address }) => `Only address ${address} has the fault`),
    }
  }

  private buildRows(at: number): CardRow[] {
    const { world, keepsSending } = this.client
    const rows: CardRow[] = [{ kind: 'text', text: this.describeRole(at) }]
    if (world.producer) {
      rows.push(this.buildRecordsRow(at))
      // If there is only one broker, its card is as tall as that of the client. It then has room to list the batches in its
      // log, unless the producer keeps sending and there are too many.
      if (world.hosts.length === 1 && !keepsSending) rows.push(this.buildBatchesRow(at))
    }
    // `idleLimits` are those of a load balancer in front of the host, and `ownIdleLimits` those of the broker itself.
    const hasIdleLimit = this.hosts.some(
      (host) => world.hosts[host].idleLimits?.length || world.hosts[host].ownIdleLimits?.length,
    )
    if (hasIdleLimit) rows.push(this.buildIdleTimerRow(at))
    return rows
  }

  /** Returns what these brokers are to the client, such as "Leads p0" or "Bootstrap server". */
  private describeRole(at: number): Words {
    const topic = this.client.leadersAt(at)
    if (topic?.isMissing) return ['The topic does not exist', 'No such topic']
    // A scenario without a topic can still name one broker as the leader that the client needs.
    if (this.hasBroker(this.client.world.caller.leader)) return 'Leader'
    return topic ? this.describeRoleForTopic(topic, at) : this.describeHowClientKnowsThem()
  }

  private describeRoleForTopic({ leaders }: Leaders, at: number): Words {
    const ledPartitions = [...leaders.keys()].filter((partition) => this.hasBroker(leaders[partition]))
    const partitionsText = formatPartitions(ledPartitions)
    const leadsText = this.hosts.length > 1 ? `Lead ${partitionsText}` : `Leads ${partitionsText}`

    const isCoordinator = this.hasBroker(this.client.world.apiCall?.consumer?.coordinator)
    if (!isCoordinator) return [leadsText, partitionsText]
    if (this.faults.at(at).some(({ kind }) => kind === 'no coordinator')) return 'No coordinator'
    return ledPartitions.length > 0 ? [`${leadsText}, coordinator`, leadsText] : 'Coordinator'
  }

  /**
   * Says whether the client knows these brokers from bootstrap.servers, or from metadata that it already has at the
   * start.
   */
  private describeHowClientKnowsThem(): Words {
    const { world } = this.client
    const bootstrapCount = this.hosts.filter((host) => world.hosts[host].boot !== undefined).length
    if (world.metadata.known === 'brokers' || bootstrapCount === 0) return 'In the metadata'
    if (this.hosts.length === 1) return 'Bootstrap server'
    return [formatCount(bootstrapCount, 'bootstrap server'), `${bootstrapCount} for bootstrap`]
  }

  private hasBroker(brokerId: number | undefined): boolean {
    if (brokerId === undefined) return false
    return this.hosts.some((host) => this.client.world.hosts[host].broker === brokerId)
  }

  /** Returns the row with the number of records that these brokers have written. */
  private buildRecordsRow(at: number): RecordsRow {
    let records = 0
    let duplicates = 0
    // Idempotence keeps these retries out of the log.
    let ignoredRetries = 0
    for (const host of this.hosts) {
      const log = logsOf(this.client)[host].at(at)
      records += log.records
      duplicates += log.duplicates
      ignoredRetries += log.ignored
    }

    let remark: string | undefined
    if (duplicates > 0) remark = formatCount(duplicates, 'duplicate')
    else if (ignoredRetries > 0) remark = `${formatCount(ignoredRetries, 'retry', 'retries')} ignored`
    const label = remark ? [`written, ${remark}`, `(${remark})`, 'written'] : 'written'
    return { kind: 'records', count: records, tone: duplicates > 0 ? 'failed' : 'healthy', label }
  }

  private buildBatchesRow(at: number): CardLogRow {
    const writes = writesOf(this.client)
    const writtenCount = countUpTo(writes, at, (write) => write.at)
    return { kind: 'log', cells: writes.slice(0, writtenCount), lines: LOG_LINES }
  }

  /** Returns the row with the timer after which a load balancer or the broker closes an idle connection. */
  private buildIdleTimerRow(at: number): TimerRow {
    const { client } = this
    const idleTimers = this.hosts.flatMap((host) =>
      client.runningTimers(at, ['idle-limit', 'broker-idle'], { node: client.world.hosts[host].name }),
    )
    const running = firstToExpire(idleTimers)
    const isDropped = this.connectionsAt(at).some((connection) => this.isDropped(connection, at))
    return {
      kind: 'timer',
      running,
      label: running?.id === 'idle-limit' ? ['Load balancer’s idle limit', running.name] : undefined,
      instead: isDropped ? ['Idle connection was dropped', 'Dropped when idle'] : undefined,
    }
  }

  /** Returns the state of the link, or undefined if there is no connection and nothing has gone wrong. */
  private describeLink(at: number): LinkState | undefined {
    // The most specific trouble comes first: a fault of the link, an error, a timeout, a dropped connection, and then
    // silence.
    const stateByFault = this.faults.linkStateAt(at)
    if (stateByFault) return stateByFault

    const connections = this.connectionsAt(at)
    const failing = connections.find((connection) => this.client.isFailing(connection, at))
    if (failing?.error) return brokenLink(failing.error)

    const active = connections.filter(({ phase }) => phase !== 'closed')
    if (active.length === 0) {
      const hasTimedOut = connections.some((connection) => this.hasJustTimedOut(connection, at))
      return hasTimedOut ? brokenLink('timed out') : undefined
    }
    if (active.some((connection) => this.isDropped(connection, at))) return brokenLink('dropped')
    if (active.some((connection) => this.isSilent(connection, at))) return brokenLink('no response')

    // `stateNameFor` returns the name that the variant's client has for a state, such as READY.
    const { trace } = this.client.source
    const ready = active.find(({ state, phase }) => phase === 'open' && isReadyState(state))
    if (ready) return { state: stateNameFor(trace, ready.state), tone: 'healthy' }
    return { state: stateNameFor(trace, active[0].state), tone: 'pending', isDashed: true }
  }

  /** Returns whether the client or its kernel has given up on this broker a moment ago. */
  private hasJustTimedOut({ broker }: Connection, at: number): boolean {
    const clientExpiry = lastExpiry(this.client, 'network', at, RETRY_WITHIN_MS)
    const kernelExpiry = lastExpiry(this.client, 'kernel', at, RETRY_WITHIN_MS)
    return clientExpiry?.peer === broker || kernelExpiry?.peer === broker
  }

  /** Returns whether a load balancer has dropped a connection that the client still takes for open. */
  private isDropped({ phase, event: stateEvent }: Connection, at: number): boolean {
    if (phase !== 'open') return false
    const { trace } = this.client.source
    // The "subject" of an event is what it happens to, which here is this connection.
    const drops = groupIdleDrops(this.client).get(subjectOf(trace, stateEvent)) ?? []
    const dropCount = countUpTo(drops, at, ({ deadline }) => deadline)
    if (dropCount === 0) return false
    // A drop from before the connection reached its state was that of an earlier connection.
    return drops[dropCount - 1].deadline >= timeOf(trace, stateEvent)
  }

  /** Returns whether a response is overdue, or a fault keeps the whole broker from responding. */
  private isSilent({ host, since: waitingSince, heardAt }: Connection, at: number): boolean {
    const { world, overdueAfter } = this.client
    // `conditions[0]` lists the states of the host's first address over time. `produce` is how long a Produce request takes
    // there, if that is set apart from other requests.
    const [initialCondition] = world.hosts[host].conditions[0]
    const produceMs = initialCondition.produce ?? 0
    // The wait counts from the start of the attempt or the oldest request in flight, or from the last response (`heardAt`) if
    // that is later. `waitingSince` is Infinity while the connection waits for nothing.
    const overdueAt = Math.max(waitingSince, heardAt) + overdueAfter + produceMs
    if (at >= overdueAt) return true
    return this.faults
      .at(at)
      .some(({ kind, node, address }) => node === host && !address && SILENCING_FAULTS.includes(kind))
  }
}

const brokenLink = (state: string): LinkState => ({ state, tone: 'failed', isDashed: true })

/** Returns "no partition", "p0, p2" or "5 partitions". */
function formatPartitions(partitions: readonly number[]): string {
  if (partitions.length === 0) return 'no partition'
  if (partitions.length > MAX_NAMED_PARTITIONS) return formatCount(partitions.length, 'partition')
  return partitions.map((partition) => `p${partition}`).join(', ')
}

/** Returns the periods in which a load balancer's idle limit has expired, by the id of their connection in the trace. */
const groupIdleDrops = memoize(({ source: { timers, trace } }: Client) => {
  const periods = timers.find(({ id }) => id === 'idle-limit')?.periods ?? []
  const expiredPeriods = periods.filter(({ end }) => end === 'expired')
  return groupBy(expiredPeriods, ({ armedEvent }) => subjectOf(trace, armedEvent))
})
