// Models      how a broker registers in ZooKeeper, keeps its session and shuts down.
// Kafka       KafkaZkClient.registerBroker; KafkaServer.controlledShutdown. ZooKeeper: ClientCnxn.SendThread.
// Leaves out  the time that a request takes. A process that exits during its startup is started again at once.

import { uniform } from '../../base/core/random.ts'
import { nextTick } from './input/phases.ts'
import type { BrokerProcess, Lifecycle } from './process.ts'
import * as rule from './trace/rules.ts'

/** The defaults of controlled.shutdown.max.retries and controlled.shutdown.retry.backoff.ms. */
const SHUTDOWN_ATTEMPTS = 3
const SHUTDOWN_BACKOFF_MS = 5000
/** Before it reconnects, a client sleeps this long (StaticHostProvider.next), and up to as long again (startConnect). */
const RECONNECT_SLEEP_MS = 1000

export class ZooKeeperLifecycle implements Lifecycle {
  private reconnects = 0
  /** What waits for the connection (KafkaZkClient.retryRequestsUntilConnected). */
  private waiting: (() => void)[] = []

  constructor(private readonly process: BrokerProcess) {}

  begin(): void {
    const { process } = this
    const {
      phases,
      input: { config },
    } = process.context
    process.connectedAt(nextTick(-1, phases[process.id].heartbeat, config.heartbeatInterval), () => this.ping())
  }

  register(asksAt: number): void {
    const { process } = this
    process.connectedAt(asksAt, () => {
      if (!process.controller.register(process.id, process.wasClean, process.event))
        return process.exit(false, rule.OLD_NODE, process.context.lastChange)
      process.admittedEvent = process.context.lastChange
      process.openPort(process.controller.metadata)
      this.schedulePing()
    })
  }

  shutDown(attempt = 1): void {
    const { process } = this
    const { id, controller, context } = process
    if (process.isIsolated) return process.afterIsolation(() => this.shutDown(attempt))
    const canTry = attempt <= SHUTDOWN_ATTEMPTS && !controller.isFenced(id)
    if (canTry) controller.startShutdown(id, process.event)
    if (canTry && controller.stillLeads(id))
      return process.connectedAt(context.now + SHUTDOWN_BACKOFF_MS, () => this.shutDown(attempt + 1))
    process.connectedAt(context.now + context.timing.metadataDelay(id, false), () => {
      process.closePort()
      process.connectedAt(context.timing.shutdownEndsAt ?? context.now, () => {
        controller.endShutdown(id, process.event)
        process.exit(true, rule.CONTROLLED_SHUTDOWN, process.event)
      })
    })
  }

  end(): void {
    this.waiting = []
  }

  afterReconnect(action: () => void): void {
    this.process.afterIsolation(() => {
      if (this.isConnected) action()
      else this.waiting.push(action)
    })
  }

  /** A client that has heard nothing for two thirds of the session timeout drops its connection. */
  private get isConnected(): boolean {
    const { id, controller, context } = this.process
    return controller.silenceOf(id) < (2 * context.input.config.sessionTimeout) / 3
  }

  private schedulePing(): void {
    const { context } = this.process
    this.process.connectedAt(context.now + context.input.config.heartbeatInterval, () => this.ping())
  }

  private ping(): void {
    const { id, context } = this.process
    const { seed, jitter } = context.input
    if (this.isConnected) return this.renew()
    const roll = jitter ? uniform(seed, String(id), 'reconnect', this.reconnects++) : 0.5
    this.process.connectedAt(context.now + Math.floor((1 + roll) * RECONNECT_SLEEP_MS), () => this.renew())
  }

  private renew(): void {
    const { id, controller, faultEvent, state } = this.process
    for (const action of this.waiting.splice(0)) action()
    if (!controller.isFenced(id)) controller.touch(id)
    else if (state !== 'stopping') controller.register(id, true, faultEvent)
    this.schedulePing()
  }
}
