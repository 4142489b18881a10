// What a client waits for at an instant, and the timers that can end that wait. Times are in ms.
//
// A producer that keeps sending always has a request in flight. Its card would flicker, so a wait counts only once it is
// overdue. With a latency of 50 ms, a request of 6 s and its timer appear at 6.3 s. A client with only a few calls
// shows each wait from its start, because it is played slowly.

import type { Diagram } from '../../../analysis/results/machine.ts'
import { partOf } from '../../../base/scenario/labs.ts'
import { worldOf } from '../../../base/scenario/variantWorld.ts'
import type { RunningTimer } from '../../../drawing/cluster/card.ts'
import type { ClusterSource } from '../../../drawing/cluster/cluster.ts'
import { FaultTarget } from '../../../drawing/cluster/faults.ts'
import type { History } from '../../../drawing/cluster/history.ts'
import { firstToExpire } from '../../../drawing/cluster/timers.ts'
import type { ClientInput, ClientWorld, Leaders } from '../../../simulation/client/input/world.ts'
import type { ClientTimerId } from '../../shared/client/timers/periodList.ts'
import { overdueAfterIn } from '../lanes/connectionPhases.ts'
import { type BlockedCall, type Calls, callHistory, type Queue, queueHistories } from './applicationHistory.ts'
import { type Connection, connectionHistories } from './connectionHistory.ts'

export const CLIENT = 'client'

/** An application with more calls than this keeps sending. */
const FEW_CALLS = 10
/** A connection still counts as failing for this long after its backoff, because the next attempt waits for a poll. */
export const RETRY_WITHIN_MS = 1000
/** When these faults have ended, the next retransmission arrives. */
const DROPPING = ['black hole', 'cut link', 'unreachable', 'backlog full', 'lose message']

export type ClientWait = {
  readonly call: BlockedCall | undefined
  /** The partitions whose records wait, the longest first. */
  readonly queues: readonly Queue[]
  /** The connection that matters most, if one waits or fails. */
  readonly connection: Connection | undefined
  /** The next to expire of each kind. `remote` is that of a broker's kernel. */
  readonly timers: { readonly [of in 'call' | 'records' | 'network' | 'kernel' | 'remote']?: RunningTimer | undefined }
}

export class Client {
  readonly world: ClientWorld
  readonly role: 'producer' | 'consumer' | 'admin client'
  readonly keepsSending: boolean
  readonly overdueAfter: number
  /** The age from which a card shows a request, and from which it shows a record or a call. */
  readonly shownAfter: { readonly request: number; readonly record: number }
  readonly calls: History<Calls>
  readonly queues: readonly History<Queue>[]
  readonly connections: readonly History<Connection>[]
  /** The states of a connection in this release. */
  readonly diagram: Diagram
  private readonly drops: FaultTarget

  constructor(readonly source: ClusterSource) {
    const { scenario, variant, trace } = source
    const model = partOf(scenario.lab, 'model')
    const { world } = model.compile(scenario, variant) as ClientInput
    const { workload } = worldOf(scenario, variant)
    const calls: readonly { what: string; count?: number }[] = ('calls' in workload && workload.calls) || []
    this.world = world
    this.role = workload.kind === 'admin' ? 'admin client' : workload.kind === 'consumer' ? 'consumer' : 'producer'
    this.keepsSending = !!world.producer && calls.reduce((all, { count = 1 }) => all + count, 0) > FEW_CALLS
    this.overdueAfter = overdueAfterIn(world)
    // A record can also need a new connection.
    this.shownAfter = this.keepsSending
      ? { request: this.overdueAfter, record: 2 * this.overdueAfter + (world.producer?.config.linger ?? 0) }
      : { request: 0, record: 0 }
    this.calls = callHistory(trace)
    this.queues = queueHistories(trace, world)
    this.connections = connectionHistories(trace, world)
    this.diagram = model.machines(trace, scenario, variant)[0].diagram
    this.drops = new FaultTarget(source, ({ kind }) => DROPPING.includes(kind))
  }

  /** The true leaders. Undefined without a topic. */
  leadersAt(at: number): Leaders | undefined {
    return (this.world.producer ?? this.world.apiCall?.consumer)?.leaders.findLast((each) => each.at <= at)
  }

  /** Whether records wait for a broker that no longer leads their partition. */
  hasOldLeader({ host, partition }: Queue, at: number): boolean {
    return host >= 0 && this.leadersAt(at)?.leaders[partition] !== this.world.hosts[host].broker
  }

  /** Whether its release does not have a timer. */
  lacks(timer: ClientTimerId): boolean {
    return this.source.timers.some(({ id, absence }) => id === timer && absence)
  }

  /** Whether its attempts fail at once. They and their backoffs are then one state. */
  isFailing({ error, phase, since, backoffEndsAt }: Connection, at: number): boolean {
    return !!error && at < (phase === 'closed' ? backoffEndsAt + RETRY_WITHIN_MS : since + this.overdueAfter)
  }

  waitAt(at: number): ClientWait {
    const { shownAfter, world } = this
    const { blocked } = this.calls.at(at)
    const call = blocked && at >= blocked.since + shownAfter.record ? blocked : undefined
    const queues = this.queues
      .map((each) => each.at(at))
      .filter(({ since }) => at >= since + shownAfter.record)
      .sort((a, b) => a.since - b.since)
    // A consumer or an admin client checks its connections only during a call.
    if (world.apiCall && !call) return { call, queues, connection: undefined, timers: {} }
    const connections = this.waitingConnections(at, queues.at(0))
    const peers = connections.filter((each) => !this.isFailing(each, at)).map(({ broker }) => broker)
    const kernel = firstToExpire(connections.map((each) => this.kernelTimer(each, at, CLIENT)))
    const network = this.networkTimer(at, peers, !!call || queues.length + connections.length > 0, queues.at(0))
    const timers = {
      call: call && this.running(at, ['max-block', 'api', 'close']).at(0),
      records: queues.length > 0 ? this.running(at, ['delivery']).at(0) : undefined,
      // The idle timeout matters only if it comes before the kernel's.
      network: network?.id === 'idle' && firstToExpire([network, kernel]) === kernel ? undefined : network,
      kernel,
      remote: firstToExpire(connections.map((each) => this.kernelTimer(each, at, each.broker))),
    }
    return { call, queues, connection: connections.at(0), timers }
  }

  /** An interval is left out once it has passed, or if it is too short to be seen. */
  running(at: number, ids: readonly ClientTimerId[], peers?: readonly string[], node = CLIENT): RunningTimer[] {
    return this.source
      .runningAt(at, { ids, nodes: [node], ...(peers && { peers }) })
      .filter(
        ({ isInterval, armedAt, deadline }) =>
          !isInterval || (at < deadline && deadline - armedAt > this.shownAfter.request),
      )
  }

  /** When the kernel of `node` gives up on a connection, or when it retransmits if that will arrive. */
  kernelTimer(connection: Connection, at: number, node: string): RunningTimer | undefined {
    const { broker, host, lostBy = '', phase } = connection
    if (phase === 'closed' || this.isFailing(connection, at)) return undefined
    const isRepaired = DROPPING.includes(lostBy) && !this.drops.at(at).some((fault) => fault.node === host)
    const ids = ['syn-retries', 'tcp-retries', isRepaired ? 'retransmission' : 'arp'] as const
    return this.running(at, ids, [node === CLIENT ? broker : CLIENT], node).at(0)
  }

  /** The leader of the oldest record comes first, and then the latest attempt or request. */
  private waitingConnections(at: number, queue: Queue | undefined): Connection[] {
    // With acks=0, only the kernel waits.
    const unacknowledged = this.running(at, ['tcp-retries']).map(({ peer }) => peer)
    const rankOf = (each: Connection): number => (each.host === queue?.host ? 0 : 2) + Number(this.isFailing(each, at))
    return this.connections
      .map((each) => each.at(at))
      .filter(
        (each) =>
          at >= each.since + (each.host === queue?.host ? 0 : this.shownAfter.request) ||
          this.isFailing(each, at) ||
          (each.lostBy && unacknowledged.includes(each.broker)),
      )
      .sort((a, b) => rankOf(a) - rankOf(b) || (this.isFailing(a, at) ? 0 : b.row - a.row))
  }

  private networkTimer(
    at: number,
    peers: readonly string[],
    isWaiting: boolean,
    queue: Queue | undefined,
  ): RunningTimer | undefined {
    const limits = this.running(at, ['request', 'api-versions', 'setup', 'idle', 'rebootstrap']).filter(
      ({ peer, armedAt }) => (peer ? peers.includes(peer) : at >= armedAt + this.overdueAfter),
    )
    const update = queue && this.hasOldLeader(queue, at) ? this.running(at, ['metadata-age']) : []
    const delays =
      isWaiting && peers.length === 0 ? this.running(at, ['reconnect-backoff', 'retry-backoff', 'linger']) : []
    return firstToExpire([...limits, ...update, ...delays])
  }
}
