// Runs a quorum: its nodes, its network and the injected faults.
//
// Kafka       one raft/KafkaRaftClient per node, each with its own thread. Here they share one clock.
// Leaves out  processing time.

import type { RandomSource } from '../../base/core/engine/randomSource.ts'
import type { Simulation } from '../../base/core/engine/simulation.ts'
import { type Instant, type Ms, START } from '../../base/core/time.ts'
import { FAULT, HEALED, LIMIT, NONE, RUN } from '../../base/core/trace/eventKinds.ts'
import * as rule from '../../base/core/trace/rules.ts'
import { type EventIndex, RUN_SUBJECT, type RunEndReason, type Trace } from '../../base/core/trace/trace.ts'
import { type Word, word } from '../../base/core/trace/words.ts'
import { TraceWriter } from '../../base/core/trace/writer.ts'
import { nameQuorumNode } from '../../base/kafka/quorumNames.ts'
import { MAX_EVENTS_PER_INSTANT } from '../../base/scenario/limits.ts'
import { Clock } from './clock.ts'
import { ABSENT, LEADER, RESPONSE, roles, UNSET } from './codes.ts'
import type { QuorumContext } from './context.ts'
import type { NodeEvent, QuorumFaultEvent, QuorumWorld } from './input/world.ts'
import { type Message, MessagePool } from './messages.ts'
import { Network } from './network.ts'
import { expireWaitingFetch } from './node/fetches.ts'
import { RaftNetworkClient } from './node/networkClient.ts'
import { RaftNode } from './node/raftNode.ts'
import { drainInbox, failAwaitedRequest, failRequest, receiveMessage, stopProcess, wake } from './node/raftThread.ts'
import { beginElected, beginRecorded, beginSteady, initialize } from './node/start.ts'
import { PeriodicRecords } from './periodicRecords.ts'
import { HAPPENED } from './trace/events.ts'
import { linkDirections } from './trace/faultTarget.ts'
import { LOST_NOT_RUNNING, LOST_REQUESTER_RESTARTED, WAIT_MESSAGE } from './trace/rules.ts'

/** Undefined if the node is not running at the end of the run. */
export type FinalNodeState =
  | {
      readonly role: string
      readonly epoch: number
      readonly leader: number | undefined
      readonly logEnd: number
      readonly mark: number | undefined
    }
  | undefined

export type QuorumRun = { readonly trace: Trace; readonly end: ReadonlyMap<number, FinalNodeState> }

/** The graceful shutdown timeout in ms, as in KafkaRaftManager and the recordings. */
const SHUTDOWN_TIMEOUT = 5000

class Quorum {
  readonly clock: Clock
  readonly writer: TraceWriter
  readonly nodes: readonly RaftNode[]
  readonly context: QuorumContext
  isFull = false
  private readonly faultEvents: EventIndex[] = []
  private readonly ids: readonly number[]
  private readonly messages = new MessagePool()

  constructor(
    private readonly world: QuorumWorld,
    random: RandomSource,
  ) {
    const ids = [...world.voters, ...world.observers].sort((a, b) => a - b)
    this.ids = ids
    this.clock = new Clock(world.until, MAX_EVENTS_PER_INSTANT, {
      endPark: (node, message) => this.expireFetch(node, message),
      wake: (node) => this.wake(node),
      arrive: (message) => this.arrive(message),
    })
    this.writer = new TraceWriter(
      'quorum',
      [
        { kind: 'run', name: 'run' },
        ...ids.map((node, host) => ({
          kind: 'node' as const,
          name: nameQuorumNode(node, world.observers.includes(node)),
          storedName: `n${node}`,
          node,
          host,
        })),
      ],
      world.eventLimit,
      () => {
        this.isFull = true
        this.clock.stop()
      },
    )
    const { clock, writer, messages } = this
    const firstEvent = writer.startEvent(START, RUN_SUBJECT, RUN, rule.NO_RULE, -1, -1)
    this.scheduleFaultEvents(firstEvent)
    const network = new Network(world, ids, clock, writer, messages, (fault) => this.faultEvents[fault] ?? -1)
    this.context = {
      firstEvent,
      clock,
      writer,
      random,
      messages,
      network,
      config: world.config,
      behavior: world.behavior,
      ids,
      voters: world.voters.map((voter) => ids.indexOf(voter)).sort((a, b) => a - b),
      offsetsMs: ids.map((id) => findOffsetMs(world, id)),
      checkQuorum: Math.trunc(1.5 * world.config.fetchTimeout),
    }
    this.nodes = ids.map((_, index) => new RaftNode(this.context, index))
    clock.setNodes(this.nodes)
    if (world.hasNetworkClients) {
      for (const node of this.nodes)
        node.networkClient = new RaftNetworkClient(
          node,
          (to, event) => failAwaitedRequest(node, to, event),
          (event) => wake(node, event),
        )
    }
    if (world.config.idleInterval > 0) {
      for (const node of this.nodes)
        node.periodicRecords = new PeriodicRecords(node, (event) => this.append(node, event))
    }
    this.scheduleEvents()
    this.begin()
  }

  private begin(): void {
    const { world, nodes, ids } = this
    const first = ids.indexOf(world.voters[0] ?? UNSET)
    if (world.start === 'steady') beginSteady(nodes, first)
    else if (world.start === 'elected') beginElected(nodes, first)
    else beginRecorded(nodes, world.start, ids)
    for (const node of nodes) {
      if (node.role === ABSENT) continue
      node.wakesAt = node.firstWake
      node.waitEvent = node.cause
      this.clock.scheduleWake(node)
    }
  }

  // Clock handlers.

  private wake(index: number): void {
    const node = this.nodes[index]
    if (node.isStarting) this.finishStart(node)
    wake(node, node.waitArmedBy())
  }

  /** A node loads its state in its own turn: after the faults, the expired Fetches and the nodes with lower ids. */
  private finishStart(node: RaftNode): void {
    initialize(node)
    node.waitEvent = node.cause
  }

  private expireFetch(index: number, message: Message): void {
    const node = this.nodes[index]
    if (node.pausedUntil === UNSET && message.until === this.clock.now) expireWaitingFetch(node, message)
  }

  private arrive(message: Message): void {
    const { messages, nodes, context } = this
    if (message.isReturned) {
      const asker = nodes[message.from]
      if (asker.role !== ABSENT && asker.incarnation === message.incarnation) failRequest(asker, message)
      else messages.release(message)
      return
    }
    const node = nodes[message.to]
    const isGone = message.kind >= RESPONSE && node.incarnation !== message.incarnation
    if (node.role !== ABSENT && !isGone) return receiveMessage(node, message)
    context.network.traceLost(message, node.role === ABSENT ? LOST_NOT_RUNNING : LOST_REQUESTER_RESTARTED, UNSET)
    // The host refuses the connection, so the request does not stay in flight.
    if (message.kind < RESPONSE) nodes[message.from].networkClient?.complete(message.to, message.correlation)
    messages.release(message)
  }

  // Faults and node events.

  private scheduleFaultEvents(cause: EventIndex): void {
    const { clock, writer, world, faultEvents } = this
    const begin = clock.registerEvent((n) => {
      const fault = world.faults[n]
      if (fault === undefined) return
      faultEvents[fault.index] = writer.startEvent(
        clock.now,
        this.ids.indexOf(fault.node) + 1,
        FAULT,
        rule.INJECTED_FAULT,
        cause,
        -1,
      )
      writer.field(fault.index)
      writer.field(word(fault.what))
      writer.field(fault.until)
      this.traceFaultTarget(fault)
    })
    const heal = clock.registerEvent((n) => {
      const fault = world.faults[n]
      if (fault === undefined) return
      const event = faultEvents[fault.index] ?? -1
      writer.startEvent(clock.now, this.ids.indexOf(fault.node) + 1, HEALED, rule.INJECTED_FAULT, event, event)
      writer.field(fault.index)
      writer.field(word(fault.what))
    })
    world.faults.forEach(({ at, until }, n) => {
      clock.scheduleEvent(at, begin, n, 0)
      if (until > at) clock.scheduleEvent(until, heal, n, 0)
    })
  }

  /** Appends the affected links to the FAULT event. trace/faultTarget.ts reads them. */
  private traceFaultTarget({ hits }: QuorumFaultEvent): void {
    if (!hits) return
    const { writer } = this
    writer.field(hits.peer ?? NONE)
    writer.field(linkDirections.indexOf(hits.way))
    writer.field(hits.message ? word(hits.message) : NONE)
    writer.field(hits.nth ?? 1)
  }

  private scheduleEvents(): void {
    const { clock, world } = this
    const happens = clock.registerEvent((n) => {
      const event = world.events[n]
      if (event) this.applyEvent(event)
    })
    const resumes = clock.registerEvent((n) => {
      const event = world.events[n]
      if (event?.what === 'pause') this.resume(event)
    })
    world.events.forEach((event, n) => {
      clock.scheduleEvent(event.at, happens, n, 0)
    })
    // A pause ends after the other faults of that instant. So a node that stops then does not run again.
    world.events.forEach((event, n) => {
      if (event.what === 'pause') clock.scheduleEvent(event.until, resumes, n, 0)
    })
  }

  private applyEvent(event: NodeEvent): void {
    const node = this.nodes[this.ids.indexOf(event.node)]
    if (node === undefined) return
    // A fault that pauses or ends the process at the instant of its start needs a state to act on.
    if (node.isStarting && ['pause', 'shutdown', 'stop'].includes(event.what)) this.finishStart(node)
    const runs = node.role !== ABSENT
    const isActive = runs && node.pausedUntil === UNSET
    switch (event.what) {
      case 'pause':
        if (!isActive || event.until <= event.at) return
        this.traceNodeEvent(node, event, 'pause')
        node.pausedUntil = event.until
        return
      case 'resign':
        if (!isActive || node.role !== LEADER) return
        node.leaderState.resignEvent = this.traceNodeEvent(node, event, 'resign')
        node.leaderState.resignRequested = true
        return this.wakeNow(node, node.leaderState.resignEvent)
      case 'append':
        if (!isActive || node.role !== LEADER) return
        return this.append(node, this.traceNodeEvent(node, event, 'append'))
      case 'shutdown': {
        if (!isActive) return
        const eventIndex = this.traceNodeEvent(node, event, 'shutdown')
        node.isShuttingDown = true
        node.shutdownDeadline = this.clock.now + SHUTDOWN_TIMEOUT
        node.leaderState.resignEvent = eventIndex
        return this.wakeNow(node, eventIndex)
      }
      case 'stop':
        if (!runs) return
        this.traceNodeEvent(node, event, 'stop')
        // The kernel closes the connections of a process that has ended.
        for (const other of this.nodes) other.networkClient?.complete(node.index)
        return stopProcess(node)
      case 'start':
        if (runs || node.isStarting) return
        node.cause = this.traceNodeEvent(node, event, 'start')
        node.armedBy = -1
        node.isStarting = true
        return this.wakeNow(node, node.cause)
    }
  }

  private traceNodeEvent(node: RaftNode, { fault }: NodeEvent, what: Word): EventIndex {
    const event = this.writer.startEvent(
      this.clock.now,
      node.subject,
      HAPPENED,
      rule.INJECTED_FAULT,
      this.faultEvents[fault] ?? this.context.firstEvent,
      -1,
    )
    this.writer.field(word(what))
    this.writer.field(fault < 0 ? NONE : fault)
    return event
  }

  /** Schedules a poll at the current instant. */
  private wakeNow(node: RaftNode, event: EventIndex): void {
    node.wakesAt = this.clock.now
    node.waitRule = WAIT_MESSAGE
    node.waitEvent = event
    this.clock.scheduleWake(node)
  }

  /** Gives the leader a record to append. The first pending record starts the linger timer. */
  private append(node: RaftNode, event: EventIndex): void {
    const { leaderState } = node
    const { now } = this.clock
    const isFirst = leaderState.pendingRecords === 0
    if (isFirst) {
      leaderState.lingerUntil = now + this.world.config.appendLinger
      leaderState.appendEvent = event
    }
    leaderState.pendingRecords++
    if (isFirst || now >= leaderState.lingerUntil) this.wakeNow(node, event)
  }

  /**
   * Waiting Fetches complete first: those that expired during the pause, then those of any node that expire now. In
   * Kafka, they expire on the purgatory's timer thread (TimingWheelExpirationService), not on a Raft thread.
   */
  private resume(event: NodeEvent & { readonly what: 'pause' }): void {
    const node = this.nodes[this.ids.indexOf(event.node)]
    if (node === undefined || node.pausedUntil !== event.until) return
    this.traceNodeEvent(node, event, 'resume')
    node.pausedUntil = UNSET
    const { now } = this.clock
    for (const message of [...node.leaderState.waitingFetches])
      if (message.until < now) expireWaitingFetch(node, message)
    this.clock.expireDueFetches()
    if (event.resumes === 'timers' && (node.isSpinning || node.wakesAt <= now)) wake(node, node.waitArmedBy())
    else drainInbox(node)
    if (event.resumes === 'timers') drainInbox(node)
    // These steps do not use up the node's turn at this instant, even in a busy loop.
    const hasWorkLeft = node.isSpinning && node.spunAt === now && node.hasActed
    if (hasWorkLeft || node.wakesAt < now) node.wakesAt = now
    node.spunAt = UNSET
    this.clock.scheduleWake(node)
  }

  finalStates(): ReadonlyMap<number, FinalNodeState> {
    return new Map(
      this.nodes.map(({ id, role, epoch, leader, log, highWatermark }) => [
        id,
        role === ABSENT
          ? undefined
          : {
              role: roles[role],
              epoch,
              leader: leader === UNSET ? undefined : this.ids[leader],
              logEnd: log.end,
              mark: highWatermark === UNSET ? undefined : highWatermark,
            },
      ]),
    )
  }

  traceLimit(what: 'rows' | 'events an instant'): void {
    this.writer.startEvent(this.clock.now, RUN_SUBJECT, LIMIT, rule.LIMIT_REACHED, -1, -1)
    this.writer.field(word(what))
    this.writer.field(what === 'rows' ? this.world.eventLimit : MAX_EVENTS_PER_INSTANT)
  }
}

/** Spreads the followers of the first leader evenly over the world's `followerOffset`. */
function findOffsetMs({ voters, start, followerOffset = 0 as Ms }: QuorumWorld, id: number): number {
  const followers = voters.slice(1).sort((a, b) => a - b)
  const place = followers.indexOf(id)
  return start === 'steady' && place > 0 ? Math.round((followerOffset * place) / (followers.length - 1)) : 0
}

/** Creates a simulation that the caller advances in steps. */
export function simulateQuorum(world: QuorumWorld, random: RandomSource): Simulation<QuorumRun> {
  const quorum = new Quorum(world, random)
  const { clock, writer } = quorum
  let ended: RunEndReason | undefined
  return {
    advance(entries) {
      const progress = ended === undefined ? clock.advance(entries) : 'done'
      if (progress === 'more') return false
      if (progress === 'jammed') ended ??= 'events an instant'
      else ended ??= quorum.isFull ? 'rows' : 'until'
      return true
    },
    now: () => clock.now,
    continueTo(until) {
      if (ended !== 'until') return false
      ended = undefined
      clock.until = until as Instant
      writer.resume()
      return true
    },
    finish() {
      const how = ended ?? 'rows'
      if (how === 'rows' || how === 'events an instant') quorum.traceLimit(how)
      const end: Instant = how === 'until' ? clock.until : clock.now
      return { end: quorum.finalStates(), trace: writer.finish(end, how) }
    },
  }
}
