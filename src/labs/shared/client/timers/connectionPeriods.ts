// The periods of the timers of one connection: its attempts, its requests, its idle time and its backoffs.

import { armedByOf, type EventIndex, fieldOf, kindOf, timeOf, wordAt } from '../../../../base/core/trace/trace.ts'
import {
  type ClientWorld,
  type Host,
  type IdleLimit,
  socketTimersOf,
} from '../../../../simulation/client/input/world.ts'
import * as kind from '../../../../simulation/client/trace/events.ts'
import { PRODUCE_SENT } from '../../../../simulation/client/trace/producerRules.ts'
import * as rule from '../../../../simulation/client/trace/rules.ts'
import { API_VERSIONS_LIMITED } from '../../../../simulation/client/trace/sparseRules.ts'
import { endOf } from '../results/connectionAttempts.ts'
import type { ConnectionHistory } from '../results/connectionHistory.ts'
import { KernelPeriods } from './kernelPeriods.ts'
import type { ClientTimerId, OpenPeriod, PeriodList } from './periodList.ts'

export class ConnectionPeriods {
  private readonly kernel: KernelPeriods
  private setup: OpenPeriod | undefined
  private backoff: OpenPeriod | undefined
  private idle: OpenPeriod | undefined
  private idleLimit: OpenPeriod | undefined
  private brokerIdle: OpenPeriod | undefined
  private readonly host: Host
  /** The latest event that was read, the number of requests until then, and the event that ends the last of those. */
  private readonly read = { event: -1, requests: 0, endEvent: -1 }
  /** The latest length in ms before jitter, by the name of its draw. */
  private readonly nominals = new Map<string, number>()
  private address = 0
  private isConnecting = false

  constructor(
    private readonly list: PeriodList,
    private readonly world: ClientWorld,
    private readonly history: ConnectionHistory,
  ) {
    this.host = world.hosts[history.subject.host ?? 0]
    this.kernel = new KernelPeriods(list, world.kernel, this.host.name)
  }

  /** Whether an attempt or a request is in progress. */
  get isBusy(): boolean {
    return this.isConnecting || this.read.event < this.read.endEvent
  }

  readEvent(event: EventIndex, at: number, what: number, why: number): void {
    const { list } = this
    const { trace } = list
    this.read.event = event
    this.kernel.readEvent(event, at, what, why)
    switch (what) {
      case kind.DRAW:
        this.nominals.set(wordAt(trace, event, 'name'), fieldOf(trace, event, 'argument'))
        break
      case kind.STATE:
        this.onState(event)
        break
      case kind.CONNECT:
        this.onConnect(event, at)
        break
      case kind.CONNECTED:
      case kind.CHANNEL_READY:
      case kind.SEND:
      case kind.RECEIVE:
        if (what === kind.SEND) this.addRequest(why)
        this.onTraffic(event, at)
        break
      case kind.LOST:
        // A connection with retransmissions is not idle for a load balancer.
        list.end(this.idleLimit, event)
        break
      default:
        if (endOf(trace, event, what)) this.onClose(event, why)
    }
  }

  /** KafkaAdminClient gives its NetworkClient a timeout of 1 hour. Only the requests of its calls have their own. */
  private timerOfRequest(why: number): ClientTimerId {
    if (why === API_VERSIONS_LIMITED) return 'api-versions'
    return this.world.apiCall?.client === 'admin' && why !== rule.USER_SENT ? 'api-versions' : 'request'
  }

  private onState(event: EventIndex): void {
    const { list } = this
    const state = wordAt(list.trace, event, 'to')
    this.isConnecting = state === 'CONNECTING' || state === 'CHECKING_API_VERSIONS'
    // The setup timeout of librdkafka also covers ApiVersions. That state then has a deadline.
    if (state !== 'CHECKING_API_VERSIONS' || fieldOf(list.trace, event, 'until') === Infinity)
      list.end(this.setup, event)
    list.end(this.backoff, event)
    if (state !== 'DISCONNECTED' && state !== 'AUTHENTICATION_FAILED') return
    this.onClose(event, rule.NO_RULE)
    const more = this.drawn('reconnect', this.world.config.reconnectBackoffMax, 'reconnect.backoff.max.ms')
    this.backoff = list.arm('reconnect-backoff', event, fieldOf(list.trace, event, 'until'), 'the next attempt', more)
  }

  private onConnect(event: EventIndex, at: number): void {
    const { list, world } = this
    const more = this.drawn('setup', world.config.setupTimeoutMax, 'socket.connection.setup.timeout.max.ms')
    this.setup = list.arm('setup', event, at + fieldOf(list.trace, event, 'setupTimeout'), 'a connection', {
      ...more,
      losses: this.kernel.lostSyns,
    })
    this.address = fieldOf(list.trace, event, 'address')
    this.idle = list.arm('idle', event, at + (world.config.maxIdle ?? Infinity), 'traffic')
    this.idleLimit = undefined
    this.brokerIdle = undefined
  }

  /** A length doubles with each failure, until its maximum decides it. Kafka's formula can miss that by 1 ms. */
  private drawn(name: string, maximum: number, maximumKey: string): Partial<OpenPeriod> | undefined {
    const nominal = this.nominals.get(name)
    this.nominals.delete(name)
    if (nominal === undefined) return undefined
    return nominal >= maximum - 1 ? { nominal: maximum, input: maximumKey } : { nominal }
  }

  private addRequest(why: number): void {
    const { list, read } = this
    const { trace } = list
    const { event, end, endEvent } = this.history.requests[read.requests++]
    const expiresAt = fieldOf(trace, event, 'expiresAt')
    // A Produce request of librdkafka ends with its oldest record, if that is sooner.
    const isShortened = why === PRODUCE_SENT && expiresAt - timeOf(trace, event) < this.world.config.requestTimeout
    const more = isShortened ? { input: 'delivery.timeout.ms', shortenedBy: 'ends with its record' } : undefined
    const period = list.arm(this.timerOfRequest(why), event, expiresAt, 'a response', more)
    read.endEvent = Math.max(read.endEvent, endEvent)
    if (!period || end === 'open') return
    const isDue = period.deadline < timeOf(trace, endEvent) || event === armedByOf(trace, endEvent)
    list.end(
      period,
      endEvent,
      end === 'expired' || (isDue && kindOf(trace, endEvent) === kind.CLOSE) ? 'expired' : 'stopped',
    )
  }

  private onTraffic(event: EventIndex, at: number): void {
    const { list, host, world } = this
    list.end(this.idle, event, 'reset')
    this.idle = list.arm('idle', event, at + (world.config.maxIdle ?? Infinity), 'traffic')
    // Keepalive probes are traffic for a load balancer, but not for a broker.
    const limits = host.idleLimits?.filter(({ idleFor }) => idleFor <= socketTimersOf(world).keepalive.idle)
    if (limits) this.idleLimit = this.resetLimit('idle-limit', this.idleLimit, limits, event)
    if (host.ownIdleLimits) this.brokerIdle = this.resetLimit('broker-idle', this.brokerIdle, host.ownIdleLimits, event)
  }

  /** Restarts the idle timer at the broker's end, unless it has already ended the connection. */
  private resetLimit(
    timer: 'idle-limit' | 'broker-idle',
    last: OpenPeriod | undefined,
    limits: readonly IdleLimit[],
    event: EventIndex,
  ): OpenPeriod | undefined {
    const { list, host, address } = this
    list.end(last, event, 'reset')
    if (last?.end === 'expired') return last
    const now = timeOf(list.trace, event)
    const deadlineOf = ({ at, idleFor }: IdleLimit): number => Math.max(now + idleFor, at)
    const candidates = limits
      .filter((each) => now < each.until && (each.address ?? address) === address)
      .sort((a, b) => deadlineOf(a) - deadlineOf(b))
    const limit = candidates.find((each) => deadlineOf(each) < each.until) ?? candidates.at(0)
    if (!limit) return undefined
    const period = list.arm(timer, event, deadlineOf(limit), 'traffic', {
      node: host.name,
      peer: list.client,
      armedAt: deadlineOf(limit) - limit.idleFor,
      outcome: timer === 'idle-limit' ? 'the connection is dropped' : 'the connection is closed',
      ...(now < limit.at && { knownDeadlines: [{ at: limit.at, deadline: deadlineOf(limit) }] }),
    })
    if (period && limit.until <= period.deadline) list.stopAt(period, limit.until)
    return period
  }

  private onClose(event: EventIndex, why: number): void {
    const { list } = this
    const isSetup = why === rule.SETUP_TIMED_OUT || why === rule.SETUP_TIMED_OUT_LAZY
    this.kernel.onClose(event, why)
    list.end(this.setup, event, isSetup ? 'expired' : 'stopped')
    list.end(this.idle, event, why === rule.IDLE_EXPIRED ? 'expired' : 'stopped')
    list.end(this.idleLimit, event)
    list.end(this.brokerIdle, event)
  }
}
