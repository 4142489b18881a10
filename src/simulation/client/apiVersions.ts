// Models      the API_VERSIONS exchange that makes a new connection ready.
// Kafka       clients/NetworkClient.handleInitiateApiVersionRequests and handleApiVersionsResponse.

import { JavaHashMap } from '../../base/core/javaHashMap.ts'
import { FOREVER, type Ms, ms } from '../../base/core/time.ts'
import type { EventIndex } from '../../base/core/trace/trace.ts'
import type { BrokerResponse } from '../network/channel.ts'
import type { Connection, ConnectionEvent } from './connection.ts'
import { type Api, canSendMore, type InFlightRequest } from './inFlightRequests.ts'
import type { ClientBehavior } from './input/behavior.ts'
import type { PollingClient } from './pollingClient.ts'
import * as rule from './trace/rules.ts'
import { API_VERSIONS_LIMITED } from './trace/sparseRules.ts'

/** What the exchange needs from its network client. */
interface NegotiatingClient extends PollingClient {
  readonly behavior: ClientBehavior
  readonly cause: EventIndex
  connection(node: number): Connection
  applyEvent(c: Connection, event: ConnectionEvent, why: number, cause: EventIndex): void
  send(node: number, api: Api, request: undefined, timeout: Ms, why: number, cause: EventIndex, version: number): number
}

export class ApiVersions {
  /** Nodes that still need an API_VERSIONS request, with the newest request version to use. */
  private readonly versionsToFetch = new JavaHashMap<number>()
  /** API_VERSIONS version learned from a node. */
  private readonly versions = new Map<number, number>()

  constructor(private readonly client: NegotiatingClient) {}

  /** The client's newest API_VERSIONS version. A scripted broker with a lower maximum rejects it. */
  private newestVersion(): number {
    return this.client.behavior.negotiatesApiVersions ? 3 : 2
  }

  queueRequest(node: number): void {
    this.versionsToFetch.set(node, this.newestVersion())
  }

  /** Clears the node's pending request and its learned version. */
  remove(node: number): void {
    this.versionsToFetch.delete(node)
    this.versions.delete(node)
  }

  handleInitiateApiVersionRequests(): void {
    if (this.versionsToFetch.size === 0) return
    for (const node of this.versionsToFetch.keys()) {
      if (
        !this.client.network.isChannelReady(node) ||
        !canSendMore(this.client.inFlight.get(node), this.client.config.maxInFlight)
      )
        continue
      const cause = this.client.network.channelTo(node)?.event ?? this.client.cause
      const c = this.client.connection(node)
      this.client.applyEvent(c, 'versionsQueued', rule.API_VERSIONS_QUEUED, cause)
      const newest = this.versionsToFetch.get(node) ?? this.newestVersion()
      const version = Math.min(newest, this.versions.get(node) ?? newest)
      const { requestTimeout, apiVersionsTimeout = FOREVER } = this.client.config
      const timeout = ms(Math.min(requestTimeout, apiVersionsTimeout))
      const why = timeout < FOREVER && timeout === apiVersionsTimeout ? API_VERSIONS_LIMITED : rule.API_VERSIONS_QUEUED
      this.client.send(node, 'API_VERSIONS', undefined, timeout, why, c.event, version)
      this.versionsToFetch.delete(node)
    }
  }

  handleApiVersions(answer: BrokerResponse, request: InFlightRequest): void {
    const { node } = answer.channel
    if (answer.unsupported && request.version > 0) {
      this.versionsToFetch.set(node, this.client.behavior.negotiatesApiVersions ? answer.newestVersion : 0)
      return
    }
    this.versions.set(node, Math.min(answer.newestVersion, this.newestVersion()))
    this.client.applyEvent(this.client.connection(node), 'ready', rule.NOW_READY, answer.event)
  }
}
