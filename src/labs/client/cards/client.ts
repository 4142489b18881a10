// Finds what a client waits for at an instant, `at`, and the timers that can end that wait. The cards of the Cluster view
// show that. Times are in ms. For example, 3 records wait for broker 1, whose connection has a request in flight. The
// delivery timeout, the request timeout and the kernel's retransmissions could each end this wait.
//
// A producer that keeps sending always has a request in flight. Its card would flicker, so a wait counts only once it is
// overdue. With a latency of 50 ms, a request of 6 s and its timer appear at 6.3 s. A client with only a few calls
// shows each wait from its start, because it is played slowly.

import type { Diagram } from '../../../analysis/results/machine.ts'
import { partOf } from '../../../base/scenario/labs.ts'
import type { World } from '../../../base/scenario/scenario.ts'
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

/** The name of the client among the nodes. A broker has a name such as `broker 1`. */
export const CLIENT = 'client'

/** An application with more calls than this keeps sending. */
const FEW_CALLS = 10
/** A connection still counts as failing for this long after its backoff, because the next attempt waits for a poll. */
export const RETRY_WITHIN_MS = 1000
/** These faults drop packets. When they have ended, the next retransmission arrives. */
const DROPPING_FAULTS = ['black hole', 'cut link', 'unreachable', 'backlog full', 'lose message']

/** All that a client waits for at one instant. */
export type ClientWait = {
  /** The application's call that blocks, such as send(). */
  readonly call: BlockedCall | undefined
  /** One queue for each partition whose records wait, the longest wait first. */
  readonly queues: readonly Queue[]
  /** The connection that matters most, if one waits or fails. */
  readonly connection: Connection | undefined
  /** The next timer to expire in each layer. */
  readonly timers: {
    readonly call?: RunningTimer | undefined
    readonly records?: RunningTimer | undefined
    /** A timer of the Kafka client for its connections and requests, such as the request timeout or a backoff. */
    readonly network?: RunningTimer | undefined
    readonly kernel?: RunningTimer | undefined
    /** A timer of a broker's kernel. */
    readonly remote?: RunningTimer | undefined
  }
}

/** The client of one variant's run. A `History` has a value for each instant of that run. */
export class Client {
  /** The input of the simulation. It has `producer` for a producer, and `apiCall` for a consumer or an admin client. */
  readonly world: ClientWorld
  readonly role: 'producer' | 'consumer' | 'admin client'
  /** It is a producer with more than a few calls. */
  readonly keepsSending: boolean
  /** A response is overdue after this long, which is a little more than twice the usual time. */
  readonly overdueAfter: number
  /** The age from which a card shows a request, and from which it shows a record or a call. */
  readonly shownAfter: { readonly request: number; readonly record: number }
  readonly calls: History<Calls>
  readonly queues: readonly History<Queue>[]
  readonly connections: readonly History<Connection>[]
  /** The states of a connection in this release. */
  readonly diagram: Diagram
  private readonly droppingFaults: FaultTarget

  constructor(readonly source: ClusterSource) {
    const { scenario, variant, trace } = source
    const model = partOf(scenario.lab, 'model')
    const { world } = model.compile(scenario, variant) as ClientInput
    const { workload } = worldOf(scenario, variant)
    this.world = world
    this.role = nameRole(workload)
    this.keepsSending = world.producer !== undefined && countCalls(workload) > FEW_CALLS
    this.overdueAfter = overdueAfterIn(world)
    // A record first lingers, and can then need a new connection before its request.
    const recordOverdueAfter = 2 * this.overdueAfter + (world.producer?.config.linger ?? 0)
    this.shownAfter = this.keepsSending
      ? { request: this.overdueAfter, record: recordOverdueAfter }
      : { request: 0, record: 0 }
    this.calls = callHistory(trace)
    this.queues = queueHistories(trace, world)
    this.connections = connectionHistories(trace, world)
    this.diagram = model.machines(trace, scenario, variant)[0].diagram
    this.droppingFaults = new FaultTarget(source, ({ kind }) => DROPPING_FAULTS.includes(kind))
  }

  /** Returns what the client waits for at an instant. */
  waitAt(at: number): ClientWait {
    const isOldEnough = ({ since }: BlockedCall | Queue): boolean => at >= since + this.shownAfter.record
    const { blocked } = this.calls.at(at)
    const call = blocked && isOldEnough(blocked) ? blocked : undefined
    const allQueues = this.queues.map((history) => history.at(at))
    const queues = allQueues.filter(isOldEnough).sort((a, b) => a.since - b.since)
    // A consumer or an admin client checks its connections only during a call.
    if (this.world.apiCall && !call) return { call, queues, connection: undefined, timers: {} }

    const oldestQueue = queues.at(0)
    const connections = this.listWaitingConnections(at, oldestQueue)
    const isWaiting = call !== undefined || queues.length > 0 || connections.length > 0
    const kernel = firstToExpire(connections.map((connection) => this.findKernelTimer(connection, at, CLIENT)))
    const remote = firstToExpire(
      connections.map((connection) => this.findKernelTimer(connection, at, connection.broker)),
    )
    const network = this.findNetworkTimer(at, connections, oldestQueue, isWaiting)
    // connections.max.idle.ms can end a wait too. It is shown only if it expires before the kernel gives up.
    const isIdleTimeoutTooLate = network?.id === 'idle' && firstToExpire([network, kernel]) === kernel
    const timers = {
      call: call ? this.runningTimers(at, ['max-block', 'api', 'close']).at(0) : undefined,
      records: oldestQueue ? this.runningTimers(at, ['delivery']).at(0) : undefined,
      network: isIdleTimeoutTooLate ? undefined : network,
      kernel,
      remote,
    }
    return { call, queues, connection: connections.at(0), timers }
  }

  /** Returns the connections that wait or fail, the most important first. */
  private listWaitingConnections(at: number, oldestQueue: Queue | undefined): Connection[] {
    const isToLeader = ({ host }: Connection): boolean => host === oldestQueue?.host
    const brokersWithUnackedData = this.runningTimers(at, ['tcp-retries']).map(({ peer }) => peer)

    const waitsOrFails = (connection: Connection): boolean => {
      // If a record's wait is on the card already, so is the wait for its leader.
      const minAgeMs = isToLeader(connection) ? 0 : this.shownAfter.request
      if (at >= connection.since + minAgeMs) return true
      if (this.isFailing(connection, at)) return true
      // With acks=0, the client expects no response. But if a fault has dropped a packet (`lostBy`), the kernel still waits
      // for its acknowledgment.
      return connection.lostBy !== undefined && brokersWithUnackedData.includes(connection.broker)
    }

    // The leader of the oldest record comes first, and a connection that waits comes before one that fails. Of those
    // that wait, the one whose state has changed last comes first.
    const compareImportance = (a: Connection, b: Connection): number => {
      if (isToLeader(a) !== isToLeader(b)) return isToLeader(a) ? -1 : 1
      const isAFailing = this.isFailing(a, at)
      if (isAFailing !== this.isFailing(b, at)) return isAFailing ? 1 : -1
      return isAFailing ? 0 : b.event - a.event
    }

    const connections = this.connections.map((history) => history.at(at))
    return connections.filter(waitsOrFails).sort(compareImportance)
  }

  /** Returns the Kafka client's next timer that is about its connections or requests. */
  private findNetworkTimer(
    at: number,
    waitingConnections: readonly Connection[],
    oldestQueue: Queue | undefined,
    isWaiting: boolean,
  ): RunningTimer | undefined {
    const awaitedBrokers = waitingConnections
      .filter((connection) => !this.isFailing(connection, at))
      .map(({ broker }) => broker)
    const timeouts = this.runningTimers(at, ['request', 'api-versions', 'setup', 'idle', 'rebootstrap'])
    const candidates = timeouts.filter(({ peer, armedAt }) => {
      if (peer) return awaitedBrokers.includes(peer)
      // A timer that is not about one broker, such as that for a rebootstrap, counts once a response is overdue.
      return at >= armedAt + this.overdueAfter
    })

    // Records for a former leader can wait until the next refresh of the metadata.
    const needsNewMetadata = oldestQueue !== undefined && this.hasOldLeader(oldestQueue, at)
    if (needsNewMetadata) candidates.push(...this.runningTimers(at, ['metadata-age']))
    // If the application waits although no broker owes an answer, the client itself is holding back.
    const waitsForNoBroker = isWaiting && awaitedBrokers.length === 0
    if (waitsForNoBroker) candidates.push(...this.runningTimers(at, ['reconnect-backoff', 'retry-backoff', 'linger']))
    return firstToExpire(candidates)
  }

  /**
   * Returns the timer after which a kernel gives up on a connection, or that of its next retransmission if that will
   * arrive. `node` is the name of the client or of the broker, and says whose kernel is meant.
   */
  findKernelTimer(connection: Connection, at: number, node: string): RunningTimer | undefined {
    const { broker, host, lostBy: faultOfLastLoss = '', phase } = connection
    if (phase === 'closed' || this.isFailing(connection, at)) return undefined
    const hasLostPacket = DROPPING_FAULTS.includes(faultOfLastLoss)
    const isRepaired = hasLostPacket && !this.droppingFaults.at(at).some((fault) => fault.node === host)
    // `syn-retries` and `tcp-retries` end when the kernel gives up on a SYN or on data, and `arp` when it finds no host.
    // The next retransmission counts only after the repair, because before that it is lost too.
    const ids: ClientTimerId[] = ['syn-retries', 'tcp-retries', isRepaired ? 'retransmission' : 'arp']
    const peer = node === CLIENT ? broker : CLIENT
    return this.runningTimers(at, ids, { node, peer }).at(0)
  }

  /**
   * Returns the timers with these ids that run on a node, the next to expire first. By default, the node is the client.
   * With `peer`, only the timers that wait for that other node are returned.
   */
  runningTimers(
    at: number,
    ids: readonly ClientTimerId[],
    { node = CLIENT, peer }: { readonly node?: string; readonly peer?: string } = {},
  ): RunningTimer[] {
    const filter = peer === undefined ? { ids, nodes: [node] } : { ids, nodes: [node], peers: [peer] }
    return this.source.runningAt(at, filter).filter(({ isInterval, armedAt, deadline }) => {
      if (!isInterval) return true
      // An interval, such as a backoff, is left out once it has passed, or if it is too short to be seen.
      return at < deadline && deadline - armedAt > this.shownAfter.request
    })
  }

  /** Returns whether a connection's attempts fail at once, as when they are refused. They and their backoffs are then one state. */
  isFailing({ error, phase, since, backoffEndsAt }: Connection, at: number): boolean {
    if (!error) return false
    if (phase === 'closed') return at < backoffEndsAt + RETRY_WITHIN_MS
    // The error is that of the previous attempt. It counts until the new one is overdue.
    return at < since + this.overdueAfter
  }

  /** Returns the true leader of each partition, whatever the client believes. Returns undefined if there is no topic. */
  leadersAt(at: number): Leaders | undefined {
    // `leaders` lists each change of the leaders during the run. An entry has the broker id of each partition's leader.
    const topicUser = this.world.producer ?? this.world.apiCall?.consumer
    return topicUser?.leaders.findLast((change) => change.at <= at)
  }

  /** Returns whether records wait for a broker that no longer leads their partition. */
  hasOldLeader({ host, partition }: Queue, at: number): boolean {
    const knowsLeader = host >= 0
    return knowsLeader && this.leadersAt(at)?.leaders[partition] !== this.world.hosts[host].broker
  }

  /** Returns whether the client's release does not have a timer. */
  lacks(timer: ClientTimerId): boolean {
    // The list has the timers of all releases. One that this release lacks has the field `absence`.
    return this.source.timers.some(({ id, absence }) => id === timer && absence)
  }
}

function nameRole({ kind }: World['workload']): Client['role'] {
  if (kind === 'admin') return 'admin client'
  return kind === 'consumer' ? 'consumer' : 'producer'
}

/** Returns how many calls the application makes. One entry of the workload can stand for many. */
function countCalls(workload: World['workload']): number {
  const calls: readonly { what: string; count?: number }[] | undefined =
    'calls' in workload ? workload.calls : undefined
  let total = 0
  for (const { count = 1 } of calls ?? []) total += count
  return total
}
