// Records the request and setup timeouts of a consumer's process, whose network client writes no rows.

import type { PeriodStop } from '../../../../base/core/timers.ts'
import type { PeriodLog, Stopwatch } from '../../../../base/core/trace/periodLog.ts'
import { type Backoff, createBackoff, nominalBackoff } from '../../../../models/client/simulation/client/backoff.ts'
import { deadlineOf } from '../../../../models/client/simulation/client/inFlightRequests.ts'
import type { NetworkClient } from '../../../../models/client/simulation/client/networkClient.ts'
import { stopByEvent } from '../../../../models/client/timers/periodEnds.ts'
import { usualWaitOf } from '../../scenario/world.ts'
import type { ClusterGroupContext } from './context.ts'

type Pair = { readonly request: Stopwatch; readonly setup: Stopwatch }

export class ConnectionStopwatches {
  private readonly byNode = new Map<number, Pair>()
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

  /** Follows a change of a connection. Its request timer is that of the oldest request other than a JoinGroup. */
  update(node: number): void {
    const {
      client,
      group: { now },
    } = this
    const { request, setup } = this.of(node)
    const { state, attemptAt, setupTimeout, failedConnectAttempts } = client.connection(node)
    if (state === 'CONNECTING') setup.start(setupTimeout, now - attemptAt)
    else setup.stop(-1, state === 'CHECKING_API_VERSIONS' ? 'connection' : undefined)
    if (setup.isRunning) setup.nominal = Math.round(nominalBackoff(this.setupBackoff, failedConnectAttempts))
    const oldest = client.inFlight.get(node)?.find(({ timeout }) => timeout === client.config.requestTimeout)
    if (oldest) request.start(oldest.timeout, now - oldest.sentAt)
    else request.stop()
  }

  /** Call it after the client has handled the results of a select. */
  afterSelect(): void {
    const { received, connected, disconnected } = this.client.network
    for (const { channel } of received) {
      this.of(channel.node).request.stop(-1, 'response')
      this.update(channel.node)
    }
    for (const { node } of connected) this.update(node)
    for (const { node, kind, why } of disconnected) {
      this.stop(node, stopByEvent(kind, why))
      this.update(node)
    }
  }

  /** A timeout closes a connection with the event `row`. */
  expire(node: number, row: number): void {
    const { now } = this.group
    const late = this.client.inFlight.get(node)?.find((each) => deadlineOf(each) <= now)
    if (late) this.of(node).request.expireAfter(late.timeout, now - late.sentAt, row)
    else this.of(node).setup.expire(row)
  }

  stop(node: number, by?: PeriodStop): void {
    this.byNode.get(node)?.request.stop(-1, by)
    this.byNode.get(node)?.setup.stop(-1, by)
  }

  private of(node: number): Pair {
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
    const pair = {
      request: this.log.watch({ timer: 'consumer-request', waitsFor: 'a response', ...shared }),
      setup: this.log.watch({ timer: 'consumer-setup', waitsFor: 'a connection', ...shared }),
    }
    this.byNode.set(node, pair)
    return pair
  }
}
