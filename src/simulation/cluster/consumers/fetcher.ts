// Models      a consumer's fetches: one at a time for each leader, and none for a partition with buffered records.
// Kafka       AbstractFetch.prepareFetchRequests and handleFetchSuccess; FetchCollector.
// Leaves out  the OffsetFetch after an assignment. A rejected fetch is repeated after a backoff, not in a busy loop.

import { NO_RULE } from '../../../base/core/trace/rules.ts'
import { write } from '../../group/consumer/output.ts'
import { fetchable, type Process } from '../../group/consumer/process.ts'
import { LEADER_FOUND } from '../trace/consumerEvents.ts'
import { NEW_METADATA } from '../trace/consumerRules.ts'
import type { ClusterGroupContext } from './context.ts'
import type { ConsumerNetworkClient } from './network.ts'
import type { FetchCall } from './requests.ts'

export class Fetcher {
  /** A partition lacks a leader that can take a fetch. */
  isWaiting = false
  /** By partition, the node of the leader. */
  private readonly leaders: (number | undefined)[]
  /** By node: when it can get the next fetch. Infinity while it has one. */
  protected readonly freeAt: number[]

  constructor(
    protected readonly group: ClusterGroupContext,
    protected readonly self: Process,
    protected readonly client: ConsumerNetworkClient,
  ) {
    this.leaders = [...(client.topic.current?.leaders ?? [])]
    this.freeAt = Array(group.cluster.processes.length + 1).fill(0)
  }

  /** When the next backoff of a node ends, in ms. */
  get nextAt(): number {
    return this.freeAt.reduce((first, at) => (at > this.group.now ? Math.min(first, at) : first), Infinity)
  }

  sendFetches(): void {
    const { self, client } = this
    const { position, fetchedTo } = self
    const all = fetchable(self)
    this.isWaiting = false
    for (const partition of all) {
      const node = client.topic.leader(partition)
      if (position[partition] < fetchedTo[partition] || (node !== undefined && this.freeAt[node] === Infinity)) continue
      if (node === undefined) client.askForUpdate(false, NO_RULE, 0)
      if (node === undefined || this.freeAt[node] > this.group.now || client.isUnavailable(node)) this.isWaiting = true
      else this.send(node, all)
    }
  }

  /** Records the new leaders of its partitions. */
  noteLeaders(): void {
    const { self, client, leaders } = this
    for (const [partition, node] of client.topic.current?.leaders.entries() ?? []) {
      if (node === undefined || node === leaders[partition]) continue
      const cause = Math.max(client.expiredEvent, this.group.cluster.controller.metadata.partitions[partition].event)
      if (self.owned.includes(partition))
        write(self, LEADER_FOUND, NEW_METADATA, cause, [partition, client.network.hosts.hostOf(node)])
      leaders[partition] = node
    }
  }

  protected send(node: number, all: readonly number[]): void {
    const partitions = all.filter((each) => this.client.topic.leader(each) === node)
    const { position, fetchedTo } = this.self
    // A long poll without the buffered partitions would delay their next fetch (KAFKA-17182).
    if (partitions.some((partition) => position[partition] < fetchedTo[partition])) return
    const call: FetchCall = { api: 'Fetch', partitions, offsets: partitions.map((partition) => position[partition]) }
    this.freeAt[node] = Infinity
    this.client.enqueue(call, node, (outcome) => {
      this.freeAt[node] = 0
      if (outcome === 'response') this.handleResponse(node, call)
    })
  }

  private handleResponse(node: number, { partitions, offsets, ends = [], leaders }: FetchCall): void {
    const { self, client } = this
    partitions.forEach((partition, n) => {
      const isCurrent = self.position[partition] === offsets[n] && client.topic.leader(partition) === node
      if (isCurrent && ends[n] > self.fetchedTo[partition]) self.fetchedTo[partition] = ends[n]
    })
    if (!ends.includes(-1)) return
    this.freeAt[node] = this.group.now + client.config.retryBackoff
    client.askForUpdate(false, NO_RULE, 0)
    if (leaders) client.topic.applyNewerLeaders(leaders)
    this.noteLeaders()
  }
}
