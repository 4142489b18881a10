// Records the request and setup timeouts of a consumer's process, whose network client writes no events.

import type { PeriodStop } from '../../../base/core/timers.ts'
import type { PeriodLog, Stopwatch } from '../../../base/core/trace/periodLog.ts'
import type { EventIndex } from '../../../base/core/trace/trace.ts'
import { type Backoff, createBackoff, nominalBackoff } from '../../client/backoff.ts'
import { deadlineOf, type InFlightRequest } from '../../client/inFlightRequests.ts'
import type { NetworkClient } from '../../client/networkClient.ts'
import { stopByEvent } from '../../client/trace/connectionEnds.ts'
import { usualWaitOf } from '../input/world.ts'
import type { ClusterGroupContext } from './context.ts'
import { limitOf, REQUEST, requestTimersOf } from './requestLimits.ts'

/** `requests` is by the id of the timer. */
type OfConnection = { readonly requests: ReadonlyMap<string, Stopwatch>; readonly setup: Stopwatch }

export class ConnectionStopwatches {
  private readonly byNode = new Map<number, OfConnection>()
  private readonly setupBackoff: Backoff

  constructor(
    private readonly log: PeriodLog,
    private readonly group: ClusterGroupContext,
    private readonly client: NetworkClient,
    private readonly name: string,
  ) {
    const { config, behavior } = client
    this.setupBackoff = createBackoff(config.setupTimeout, config.setupTimeoutMax, behavior.backoff)
  }

  /** Follows a change of a connection. Each request timer is that of the oldest request that it limits. */
  update(node: number): void {
    const {
      client,
      group: { now },
    } = this
    const { requests, setup } = this.of(node)
    const { state, attemptAt, setupTimeout, failedConnectAttempts } = client.connection(node)
    if (state === 'CONNECTING') setup.start(setupTimeout, now - attemptAt)
    else setup.stop(-1, state === 'CHECKING_API_VERSIONS' ? 'connection' : undefined)
    if (setup.isRunning) setup.nominal = Math.round(nominalBackoff(this.setupBackoff, failedConnectAttempts))
    for (const [timer, stopwatch] of requests) {
      const oldest = client.inFlight.get(node)?.find((each) => limitOf(this.group.input, node, each).timer === timer)
      if (oldest) stopwatch.start(oldest.timeout, now - oldest.sentAt)
      else stopwatch.stop()
    }
  }

  /** Call it after the client has handled the results of a select. */
  afterSelect(): void {
    const { received, connected, disconnected } = this.client.network
    for (const { channel, request } of received) {
      this.ofRequest(channel.node, request)?.stop(-1, 'response')
      this.update(channel.node)
    }
    for (const { node } of connected) this.update(node)
    for (const { node, kind, why } of disconnected) {
      this.stop(node, stopByEvent(kind, why))
      this.update(node)
    }
  }

  /** A timeout closes a connection with `event`. */
  expire(node: number, event: EventIndex): void {
    const { now } = this.group
    const late = this.client.inFlight.get(node)?.find((each) => deadlineOf(each) <= now)
    if (late) this.ofRequest(node, late)?.expireAfter(late.timeout, now - late.sentAt, event)
    else this.of(node).setup.expire(event)
  }

  stop(node: number, by?: PeriodStop): void {
    for (const stopwatch of this.byNode.get(node)?.requests.values() ?? []) stopwatch.stop(-1, by)
    this.byNode.get(node)?.setup.stop(-1, by)
  }

  private ofRequest(node: number, request: InFlightRequest): Stopwatch | undefined {
    const { rule, timer } = limitOf(this.group.input, node, request)
    return this.of(node).requests.get(rule === REQUEST.rule ? REQUEST.timer : (timer ?? ''))
  }

  private of(node: number): OfConnection {
    const known = this.byNode.get(node)
    if (known) return known
    const {
      cluster: { context },
      input,
      world,
    } = this.group
    const usual = input.fetchMaxWait + usualWaitOf(context.input)
    const peer = context.nameOf(this.client.network.hosts.hostOf(node))
    const shared = { node: this.name, peer, usual, longestPause: 2 * world.config.heartbeatInterval }
    const stopwatches = {
      requests: new Map(
        requestTimersOf(input).map((timer) => [timer, this.log.watch({ timer, waitsFor: 'a response', ...shared })]),
      ),
      setup: this.log.watch({ timer: 'consumer-setup', waitsFor: 'a connection', ...shared }),
    }
    this.byNode.set(node, stopwatches)
    return stopwatches
  }
}
