// The periods of the timers of one connection: its attempts, its requests, its idle time and its backoffs.

import { armedByOf, fieldOf, kindOf, timeOfRow, wordAt } from '../../../../base/core/trace/trace.ts'
import type { ClientWorld, Host, IdleLimit } from '../../../../simulation/client/input/world.ts'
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
  /** The latest row that was read, the number of requests until then, and the row that ends the last of those. */
  private readonly read = { row: -1, requests: 0, endRow: -1 }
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
    return this.isConnecting || this.read.row < this.read.endRow
  }

  row(row: number, at: number, what: number, why: number): void {
    const { list } = this
    const { trace } = list
    this.read.row = row
    this.kernel.row(row, at, what, why)
    switch (what) {
      case kind.DRAW:
        this.nominals.set(wordAt(trace, row, 'name'), fieldOf(trace, row, 'argument'))
        break
      case kind.STATE:
        this.onState(row)
        break
      case kind.CONNECT:
        this.onConnect(row, at)
        break
      case kind.CONNECTED:
      case kind.CHANNEL_READY:
      case kind.SEND:
      case kind.RECEIVE:
        if (what === kind.SEND) this.addRequest(why)
        this.onTraffic(row, at)
        break
      case kind.LOST:
        // A connection with retransmissions is not idle for a load balancer.
        list.end(this.idleLimit, row)
        break
      default:
        if (endOf(trace, row, what)) this.onClose(row, why)
    }
  }

  /** KafkaAdminClient gives its NetworkClient a timeout of 1 hour. Only the requests of its calls have their own. */
  private timerOfRequest(why: number): ClientTimerId {
    if (why === API_VERSIONS_LIMITED) return 'api-versions'
    return this.world.apiCall?.client === 'admin' && why !== rule.USER_SENT ? 'api-versions' : 'request'
  }

  private onState(row: number): void {
    const { list } = this
    const state = wordAt(list.trace, row, 'to')
    this.isConnecting = state === 'CONNECTING' || state === 'CHECKING_API_VERSIONS'
    // The setup timeout of librdkafka also covers ApiVersions. That state then has a deadline.
    if (state !== 'CHECKING_API_VERSIONS' || fieldOf(list.trace, row, 'until') === Infinity) list.end(this.setup, row)
    list.end(this.backoff, row)
    if (state !== 'DISCONNECTED' && state !== 'AUTHENTICATION_FAILED') return
    this.onClose(row, rule.NO_RULE)
    const more = this.drawn('reconnect', this.world.config.reconnectBackoffMax, 'reconnect.backoff.max.ms')
    this.backoff = list.arm('reconnect-backoff', row, fieldOf(list.trace, row, 'until'), 'the next attempt', more)
  }

  private onConnect(row: number, at: number): void {
    const { list, world } = this
    const more = this.drawn('setup', world.config.setupTimeoutMax, 'socket.connection.setup.timeout.max.ms')
    this.setup = list.arm('setup', row, at + fieldOf(list.trace, row, 'setupTimeout'), 'a connection', {
      ...more,
      losses: this.kernel.lostSyns,
    })
    this.address = fieldOf(list.trace, row, 'address')
    this.idle = list.arm('idle', row, at + (world.config.maxIdle ?? Infinity), 'traffic')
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
    const { row, end, endRow } = this.history.requests[read.requests++]
    const expiresAt = fieldOf(trace, row, 'expiresAt')
    // A Produce request of librdkafka ends with its oldest record, if that is sooner.
    const isShortened = why === PRODUCE_SENT && expiresAt - timeOfRow(trace, row) < this.world.config.requestTimeout
    const more = isShortened ? { input: 'delivery.timeout.ms', shortenedBy: 'ends with its record' } : undefined
    const period = list.arm(this.timerOfRequest(why), row, expiresAt, 'a response', more)
    read.endRow = Math.max(read.endRow, endRow)
    if (!period || end === 'open') return
    const isDue = period.deadline < timeOfRow(trace, endRow) || row === armedByOf(trace, endRow)
    list.end(
      period,
      endRow,
      end === 'expired' || (isDue && kindOf(trace, endRow) === kind.CLOSE) ? 'expired' : 'stopped',
    )
  }

  private onTraffic(row: number, at: number): void {
    const { list, host, world } = this
    list.end(this.idle, row, 'reset')
    this.idle = list.arm('idle', row, at + (world.config.maxIdle ?? Infinity), 'traffic')
    // Keepalive probes are traffic for a load balancer, but not for a broker.
    const limits = host.idleLimits?.filter(({ idleFor }) => idleFor <= world.kernel.keepalive.idle)
    if (limits) this.idleLimit = this.resetLimit('idle-limit', this.idleLimit, limits, row)
    if (host.ownIdleLimits) this.brokerIdle = this.resetLimit('broker-idle', this.brokerIdle, host.ownIdleLimits, row)
  }

  /** Restarts the idle timer at the broker's end, unless it has already ended the connection. */
  private resetLimit(
    timer: 'idle-limit' | 'broker-idle',
    last: OpenPeriod | undefined,
    limits: readonly IdleLimit[],
    row: number,
  ): OpenPeriod | undefined {
    const { list, host, address } = this
    list.end(last, row, 'reset')
    if (last?.end === 'expired') return last
    const now = timeOfRow(list.trace, row)
    const deadlineOf = ({ at, idleFor }: IdleLimit): number => Math.max(now + idleFor, at)
    const candidates = limits
      .filter((each) => now < each.until && (each.address ?? address) === address)
      .sort((a, b) => deadlineOf(a) - deadlineOf(b))
    const limit = candidates.find((each) => deadlineOf(each) < each.until) ?? candidates.at(0)
    if (!limit) return undefined
    const period = list.arm(timer, row, deadlineOf(limit), 'traffic', {
      node: host.name,
      peer: list.client,
      armedAt: deadlineOf(limit) - limit.idleFor,
      outcome: timer === 'idle-limit' ? 'the connection is dropped' : 'the connection is closed',
      ...(now < limit.at && { knownDeadlines: [{ at: limit.at, deadline: deadlineOf(limit) }] }),
    })
    if (period && limit.until <= period.deadline) list.stopAt(period, limit.until)
    return period
  }

  private onClose(row: number, why: number): void {
    const { list } = this
    const isSetup = why === rule.SETUP_TIMED_OUT || why === rule.SETUP_TIMED_OUT_LAZY
    this.kernel.onClose(row, why)
    list.end(this.setup, row, isSetup ? 'expired' : 'stopped')
    list.end(this.idle, row, why === rule.IDLE_EXPIRED ? 'expired' : 'stopped')
    list.end(this.idleLimit, row)
    list.end(this.brokerIdle, row)
  }
}
