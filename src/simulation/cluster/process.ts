// Models      a broker's process: whether it runs, its timers, and the metadata that it has applied.
// Kafka       BrokerServer, KafkaServer; BrokerMetadataPublisher; ReplicaManager.becomeLeaderOrFollower.
// Leaves out  the recovery of logs. A kill loses nothing that was appended, because the page cache survives.
//
// An isolated broker still serves clients, and nothing makes it resign. A running broker does not fence itself when its
// heartbeats fail (BrokerLifecycleManager). It cannot shrink an ISR either, because the old ISR counts until the controller
// confirms the change (PendingShrinkIsr.maximalIsr). So it acknowledges each write with acks=1, and none with acks=all. Its
// metadata still names it as the leader, so a client learns of the election only from another broker.
// Up to Kafka 2.6, its attempt to shrink the ISR ends those acknowledgments (`lockForShrink` in replica.ts).

import { INJECTED_FAULT } from '../../base/core/trace/rules.ts'
import type { EventIndex } from '../../base/core/trace/trace.ts'
import { word } from '../../base/core/trace/words.ts'
import type { Selector } from '../network/selector.ts'
import type { Context } from './context.ts'
import type { ClusterMetadata, Controller } from './controller.ts'
import type { FaultState } from './input/faultEffects.ts'
import { PROCESS, type ProcessState } from './trace/events.ts'
import * as rule from './trace/rules.ts'

/** How a process keeps its session. Its timers end with the process. */
export type Lifecycle = {
  /** Continues the heartbeats of a process that runs at the start. */
  begin(): void
  /** Registers a new process, from `asksAt` on. */
  register(asksAt: number, unfenceDelay: number): void
  shutDown(): void
  /** Called after the process has ended by the rule `why`. */
  end?(why: number): void
  /** Runs an action when an isolated broker is connected to ZooKeeper again, unless the process has ended. */
  afterReconnect?(action: () => void): void
  /** The latest event of a heartbeat without a response, until one arrives. */
  readonly failureEvent?: EventIndex | undefined
}

export type ReplicaListener = {
  apply(metadata: ClusterMetadata): void
  stop(): void
}

export class BrokerProcess {
  state: ProcessState = 'running'
  /** It has loaded its logs, and it accepts connections. */
  isReady = true
  isListening = true
  /** Its last end was a controlled shutdown. */
  wasClean = false
  metadata: ClusterMetadata
  /** Its latest PROCESS event. */
  event = 0
  /** The event at which the controller last unfenced it. With KRaft, a new process opens its port when it learns of that. */
  admittedEvent = -1
  /** The index of its latest fault, or -1. */
  fault = -1
  /** The number of active faults, by the state in which they keep the broker. */
  readonly faults: Record<FaultState, number> = { down: 0, silent: 0, cut: 0, isolated: 0 }
  readonly replicas: ReplicaListener[] = []
  readonly lifecycle: Lifecycle
  /** The selectors of all clients. */
  readonly clients = new Set<Selector>()
  private incarnation = 0
  private overdue: (() => void)[] = []

  constructor(
    readonly id: number,
    readonly context: Context,
    readonly controller: Controller,
    private readonly network: Selector,
    createLifecycle: (process: BrokerProcess) => Lifecycle,
  ) {
    this.metadata = controller.metadata
    this.clients.add(network)
    this.lifecycle = createLifecycle(this)
    this.lifecycle.begin()
  }

  /** Whether it exchanges messages with the other brokers. */
  get isWorking(): boolean {
    return this.isReady && this.reachesCluster
  }

  /** Whether no fault keeps its messages from the other brokers and the controller. */
  get reachesCluster(): boolean {
    return this.faults.silent === 0 && !this.isIsolated
  }

  get isIsolated(): boolean {
    return this.faults.isolated > 0
  }

  /** Whether it runs, and would have to wait for ZooKeeper to shrink an ISR. */
  get blocksOnShrink(): boolean {
    if (!this.isIsolated || !this.isReady || this.faults.silent > 0) return false
    const { mode, shrinkBlocksAppends } = this.context.input.behavior
    return mode === 'ZooKeeper' && shrinkBlocksAppends
  }

  get faultEvent(): EventIndex {
    return this.network.hosts.faultEvent(this.fault, 0)
  }

  /** The event that keeps its heartbeats from arriving. */
  get silenceEvent(): EventIndex {
    return (this.isWorking ? this.lifecycle.failureEvent : undefined) ?? this.faultEvent
  }

  /** Runs an action at an instant, unless the process has ended. It waits while the broker is paused or cut off. */
  at(at: number, action: () => void, isRoutine = false): void {
    const { incarnation } = this
    const run = (): void => {
      if (incarnation !== this.incarnation) return
      if (this.faults.silent > 0) this.overdue.push(run)
      else action()
    }
    this.context.at(at, run, isRoutine)
  }

  /** Runs an action when the broker is no longer isolated, unless the process has ended. */
  afterIsolation(action: () => void): void {
    const { incarnation } = this
    const run = (): void => {
      if (incarnation !== this.incarnation) return
      if (this.reachesCluster) action()
      else this.overdue.push(run)
    }
    run()
  }

  /** Like `at`, for an action that needs the controller or ZooKeeper. It also waits while the broker is isolated. */
  connectedAt(at: number, action: () => void): void {
    this.at(at, () => this.afterIsolation(action))
  }

  /** Runs a request now, or else when it reaches an active controller. */
  withController(request: () => void): void {
    if (this.isIsolated) return this.afterIsolation(() => this.withController(request))
    if (this.controller.isAvailable) return request()
    this.afterQuorumChange(() => this.withController(request))
  }

  /** Runs an action after the next change among the controllers, unless the process has ended. */
  afterQuorumChange(action: () => void): void {
    const { incarnation } = this
    this.controller.waiting.push(() => {
      if (incarnation === this.incarnation) this.at(this.context.now, action)
    })
  }

  /** Called when a pause, an isolation or a loss of all packets ends. Until it has new metadata, the broker keeps its old roles. */
  resume(): void {
    const { overdue, context } = this
    this.overdue = []
    for (const run of overdue) run()
    this.learn(this.controller.metadata, context.timing.metadataDelay(this.id, true))
  }

  /** Applies metadata after a delay. A ZooKeeper controller sends it only to brokers that have a session. */
  learn(metadata: ClusterMetadata, delay = this.context.timing.metadataDelay(this.id, false)): void {
    if (this.context.input.behavior.mode === 'ZooKeeper' && this.controller.isFenced(this.id)) return
    if (!this.isWorking) return
    this.context.at(this.context.now + delay, () => {
      if (this.isWorking && metadata.version > this.metadata.version) this.apply(metadata)
    })
  }

  shutDown(): void {
    if (this.state === 'starting') this.kill()
    else if (this.state === 'running') this.at(this.context.now, () => this.beginShutdown())
  }

  kill(): void {
    if (this.state !== 'down') this.exit(false, INJECTED_FAULT, this.faultEvent)
  }

  /** Ends the process. It starts again unless a fault keeps it down. */
  exit(isClean: boolean, why: number, cause: EventIndex): void {
    this.closePort()
    this.wasClean = isClean
    this.incarnation++
    this.enter('down', why, cause)
    this.lifecycle.end?.(why)
    this.start(this.event)
  }

  /** Lets a starting process accept clients. It gives them this metadata until it has applied its own. */
  openPort(metadata: ClusterMetadata): void {
    if (this.state !== 'starting') return
    this.metadata = metadata
    this.isListening = true
    for (const { hosts } of this.clients) hosts.setClosedBy(this.id, undefined)
    this.enter('running', rule.STARTUP, this.admittedEvent)
  }

  /** Stops serving clients and replicas. */
  closePort(): void {
    if (this.isListening) for (const client of this.clients) client.closePort(this.id, this.fault)
    this.isListening = false
    this.isReady = false
    for (const replica of this.replicas) replica.stop()
  }

  /** Does nothing unless it is down and no fault keeps it so. */
  start(cause: EventIndex): void {
    if (this.state !== 'down' || this.faults.down > 0) return
    const { asksAt, readyAt, unfenceDelay } = this.context.timing.startup(this.id, this.context.now)
    this.enter('starting', rule.STARTUP, cause)
    this.lifecycle.register(asksAt, unfenceDelay)
    this.connectedAt(readyAt, () => {
      this.isReady = true
      this.apply(this.controller.metadata)
    })
  }

  private beginShutdown(): void {
    if (this.state !== 'running') return
    this.enter('stopping', rule.CONTROLLED_SHUTDOWN, this.faultEvent)
    this.lifecycle.shutDown()
  }

  private apply(metadata: ClusterMetadata): void {
    this.metadata = metadata
    if (this.admittedEvent > this.event) this.openPort(metadata)
    for (const replica of this.replicas) replica.apply(metadata)
  }

  private enter(state: ProcessState, why: number, cause: EventIndex): void {
    const { context } = this
    this.state = state
    this.event = context.recordChange(context.tracing.broker(this.id), PROCESS, why, cause, [word(state)])
  }
}
