// Models      how a broker registers with a KRaft controller, sends heartbeats and shuts down.
// Kafka       BrokerLifecycleManager; BrokerHeartbeatManager.calculateNextBrokerState.
// Leaves out  the 2% jitter of the backoff, and the timeout of a single registration request.
//             A broker is assumed to lead partitions of other topics too.

import type { Stopwatch } from '../../base/core/trace/periodLog.ts'
import type { EventIndex } from '../../base/core/trace/trace.ts'
import { HeartbeatChannel } from './heartbeatChannel.ts'
import { nextTick } from './input/phases.ts'
import { SHUTDOWN_TIMEOUT_MS } from './input/world.ts'
import type { BrokerProcess, Lifecycle } from './process.ts'
import * as rule from './trace/rules.ts'

const FIRST_BACKOFF_MS = 100

export class KRaftLifecycle implements Lifecycle {
  /** Only the latest heartbeat timer counts. */
  private timer = 0
  private readonly channel: HeartbeatChannel
  private readonly registration: Stopwatch | undefined
  private readonly shutdown: Stopwatch | undefined

  constructor(private readonly process: BrokerProcess) {
    const { context, id } = process
    const watch = (timer: string, waitsFor: string): Stopwatch | undefined =>
      context.periods?.watch({
        timer,
        node: context.nameOf(id),
        peer: 'controller',
        waitsFor,
        outcome: 'the broker exits',
      })
    this.channel = new HeartbeatChannel(process)
    this.registration = watch('registration', 'its registration')
    this.shutdown = watch('controlled-shutdown', 'approval')
  }

  get failureEvent(): EventIndex | undefined {
    return this.channel.failureEvent
  }

  begin(): void {
    const {
      phases,
      input: { config },
    } = this.process.context
    this.scheduleHeartbeat(nextTick(-1, phases[this.process.id].heartbeat, config.heartbeatInterval))
  }

  register(asksAt: number, unfenceDelay: number): void {
    const { process } = this
    const { context, controller } = process
    let isRegistered = false
    const watch = (): void => this.registration?.start(context.input.config.registrationTimeout, context.now - asksAt)
    const request = (backoff: number): void => {
      isRegistered = controller.register(process.id, process.wasClean, process.event)
      if (!isRegistered) return attempt(context.now + this.retryDelay(backoff), 2 * backoff)
      this.registration?.stop()
      this.scheduleHeartbeat(context.now + unfenceDelay)
    }
    const attempt = (at: number, backoff: number): void =>
      process.at(at, () => {
        watch()
        process.withController(() => request(backoff))
      })
    attempt(asksAt, FIRST_BACKOFF_MS)
    // RegistrationTimeoutEvent. The process has written nothing, so its logs are as clean as at its start.
    process.at(asksAt + context.input.config.registrationTimeout, () => {
      if (!isRegistered) process.exit(process.wasClean, rule.REGISTRATION_TIMEOUT, process.event)
    })
  }

  shutDown(): void {
    const { process } = this
    this.shutdown?.start(SHUTDOWN_TIMEOUT_MS, 0, process.event)
    process.at(process.context.now + SHUTDOWN_TIMEOUT_MS, () =>
      process.exit(true, rule.SHUTDOWN_TIMEOUT, process.event),
    )
    this.sendHeartbeat(FIRST_BACKOFF_MS)
  }

  end(why: number): void {
    const { event } = this.process
    if (why === rule.REGISTRATION_TIMEOUT) this.registration?.expire(event)
    if (why === rule.SHUTDOWN_TIMEOUT) this.shutdown?.expire(event)
    this.registration?.stop(event)
    this.shutdown?.stop(event)
    this.channel.close(event)
  }

  private sendHeartbeat(backoff: number): void {
    this.channel.send({
      onResponse: () => this.heartbeat(),
      onTimeout: () => this.scheduleHeartbeat(this.process.context.now + this.retryDelay(backoff), 2 * backoff),
    })
  }

  private retryDelay(backoff: number): number {
    const { config, behavior, heartbeatTimeout } = this.process.context.input
    if (behavior.registrationRetry === 'heartbeat interval') return config.heartbeatInterval
    const share = behavior.registrationRetry === 'up to the session' ? 1 : 0.5
    return Math.min(backoff, Math.ceil(heartbeatTimeout.ownSession * share))
  }

  private scheduleHeartbeat(at: number, backoff = FIRST_BACKOFF_MS): void {
    const timer = ++this.timer
    this.process.at(at, () => timer === this.timer && this.sendHeartbeat(backoff))
  }

  private scheduleNextHeartbeat(): void {
    const { context, state } = this.process
    const endsAt = state === 'stopping' ? context.timing.shutdownEndsAt : undefined
    this.scheduleHeartbeat(Math.min(context.now + context.input.config.heartbeatInterval, endsAt ?? Infinity))
  }

  private heartbeat(): void {
    const { process } = this
    const { id, controller, context } = process
    controller.touch(id)
    if (process.state === 'stopping' && controller.isActive(id)) controller.startShutdown(id, process.event)
    else if (process.state === 'stopping' && this.mayExit()) return this.exit()
    if (controller.isFenced(id)) {
      controller.unfence(id, process.state === 'starting' ? process.event : process.silenceEvent)
      process.admittedEvent = context.lastChange
    }
    this.scheduleNextHeartbeat()
  }

  private mayExit(): boolean {
    const { id, controller, context } = this.process
    const { shutdownEndsAt } = context.timing
    if (controller.isFenced(id)) return true
    return shutdownEndsAt === undefined ? controller.isShutdownKnown(id) : context.now >= shutdownEndsAt
  }

  private exit(): void {
    const { process } = this
    process.controller.endShutdown(process.id, process.event)
    process.exit(true, rule.CONTROLLED_SHUTDOWN, process.event)
  }
}
