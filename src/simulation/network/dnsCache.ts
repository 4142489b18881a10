// Models      the JVM's cache of host names, which all connections to a host share.
// Kafka       ClientUtils.resolve calls InetAddress.getAllByName, whose cache follows networkaddress.cache.ttl.
// Leaves out  the caches of DNS servers and of the operating system, failed lookups, and the time that a lookup takes.
//
// An entry expires a fixed time after the query that made it, however often it is used. Suppose that a broker gets a new
// address at 35 s. With 30 s, a client that keeps reconnecting since 0 s queries DNS at about 0, 30 and 60 s, and tries the
// old address until 60 s. An address is represented by the time of its query, because that decides which one it is.

import type { Engine } from '../../base/core/engine/engine.ts'
import { type Instant, START } from '../../base/core/time.ts'
import type { ClientWorld } from '../client/input/world.ts'

export class DnsCache {
  /** When DNS was last queried for each host, by the host's index. Undefined if it has never been. */
  private readonly queriedAt: (Instant | undefined)[]
  /** When the client last looked up each host, whether the cache answered or DNS did. */
  private readonly lookedUpAt: Instant[] = []

  constructor(
    private readonly world: ClientWorld,
    private readonly engine: Engine,
  ) {
    // A new client resolves its bootstrap servers (ClientUtils.parseAndValidateAddresses).
    const isNewClient = world.metadata.known === 'bootstrap'
    this.queriedAt = world.hosts.map((host) => {
      const isBootstrapServer = host.boot !== undefined
      return isNewClient && isBootstrapServer ? START : undefined
    })
  }

  /** Looks up the name of a host now. Returns its address, as the time at which DNS gave it. */
  lookUp(host: number): Instant {
    const { now } = this.engine
    const queriedAt = this.findCachedAddress(host) ?? now
    this.queriedAt[host] = queriedAt
    this.lookedUpAt[host] = now
    return queriedAt
  }

  /** Returns the time of a host's last query, or undefined if the cache has no entry that is still valid. */
  private findCachedAddress(host: number): Instant | undefined {
    const { dnsTtl } = this.world
    const queriedAt = this.queriedAt[host]
    if (queriedAt === undefined || dnsTtl === undefined) return undefined
    const ageMs = this.engine.now - queriedAt
    return ageMs <= dnsTtl ? queriedAt : undefined
  }

  /** Returns whether the cache has just given the address from `resolvedAt`, although DNS has a newer one. */
  hasGivenOldAddress(host: number, resolvedAt: Instant): boolean {
    const { now } = this.engine
    const hasJustGivenIt = this.lookedUpAt[host] === now && this.queriedAt[host] === resolvedAt
    if (!hasJustGivenIt) return false

    const { formerAddresses } = this.world.hosts[host]
    if (!formerAddresses) return false
    return formerAddresses.some(({ until: changedAt }) => resolvedAt < changedAt && changedAt <= now)
  }
}
