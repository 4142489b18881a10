// Models      who has an address on the client's link (ARP), and how often a router says that it cannot be reached (ICMP).
// Kafka       nothing of it. Linux: neigh_event_send, neigh_timer_handler (arp(7)); inet_peer_xrlim_allow (icmp_ratelimit).
// Leaves out  garbage collection of entries, gc_stale_time; limits other than by destination; that a SYN which waits for ARP goes out by
//             itself when somebody answers: the next one does.

import { type Instant, instant, ms, plus } from '../../../../core/time.ts'
import { word } from '../../../../core/trace/words.ts'
import type { Timers } from '../../../../kafka/kernel/timerWheel.ts'
import type { HostCondition } from '../../compile/world.ts'
import type { HostAddress } from './hosts.ts'

/** mcast_solicit probes, and as many unicast ones, each for retrans_time_ms. */
const PROBES = 3
const PROBE_INTERVAL_MS = 1000
/** delay_first_probe_time: so long an entry that was good once passes for valid before it is probed. */
const FIRST_PROBE_DELAY_MS = 5000

/** What becomes of a packet to an address that nobody has: it waits for ARP until an instant, or it goes to where somebody once was. */
export type ArpOutcome = { readonly waits: true; readonly failsAt: Instant } | { readonly waits: false }

/** The client's neighbour entry for one address. */
export class NeighborEntry {
  /** Somebody has had it. */
  private known = false
  /** Until when it passes for valid though packets go there unanswered; undefined: none has gone. */
  private validUntil: number | undefined
  private failsAt: Instant | undefined

  constructor(private readonly timers: Timers) {}

  /** A packet sets out while nobody has the address. */
  send(now: Instant): ArpOutcome {
    if (this.failsAt !== undefined && now < this.failsAt) return { waits: true, failsAt: this.failsAt }
    if (this.known && this.failsAt === undefined) {
      this.validUntil ??= this.probesEndAt(this.timers(now, FIRST_PROBE_DELAY_MS))
      if (now < this.validUntil) return { waits: false }
    }
    this.failsAt = instant(Math.round(this.probesEndAt(now)))
    return { waits: true, failsAt: this.failsAt }
  }

  /** When the last probe has gone unanswered, the first being sent at an instant. */
  private probesEndAt(at: number): number {
    let over = at
    for (let probe = 0; probe < PROBES; probe++) over = this.timers(over, PROBE_INTERVAL_MS)
    return over
  }

  /** Somebody answered from there. */
  confirm(): void {
    this.known = true
    this.validUntil = undefined
    this.failsAt = undefined
  }
}

/** icmp_ratelimit by destination: XRLIM_BURST_FACTOR answers at once, then one a second. */
const BURST = 6
const ICMP_INTERVAL_MS = 1000

export class IcmpLimit {
  private tokens = BURST * ICMP_INTERVAL_MS
  private lastAt = 0

  /** Whether an ICMP error is sent for a packet that arrives at an instant. */
  allows(now: Instant): boolean {
    this.tokens = Math.min(this.tokens + now - this.lastAt, BURST * ICMP_INTERVAL_MS)
    this.lastAt = now
    if (this.tokens < ICMP_INTERVAL_MS) return false
    this.tokens -= ICMP_INTERVAL_MS
    return true
  }
}

/** What connect() or a read fails with: ARP, ICMP 3/0, 3/1, 3/3. */
const errnos: { readonly [by in NonNullable<HostCondition['unreachable']>]: number } = {
  ARP: word('EHOSTUNREACH'),
  'ICMP net': word('ENETUNREACH'),
  'ICMP host': word('EHOSTUNREACH'),
  'ICMP port': word('ECONNREFUSED'),
}

/** An error that the client's kernel is told of, and when. */
export type UnreachableError = { readonly errno: number; readonly at: Instant }

/** What the client's kernel is told of packets that set out to where nobody is. */
export class Reachability {
  private readonly neighbors = new Map<string, NeighborEntry>()
  private readonly icmp = new IcmpLimit()

  constructor(private readonly timers: Timers) {}

  /** The error for a packet that sets out now; undefined: nobody says a word. */
  errorFor(
    place: HostAddress,
    { unreachable, latencyOut, latencyBack }: HostCondition,
    now: Instant,
  ): UnreachableError | undefined {
    if (unreachable === undefined) return undefined
    const errno = errnos[unreachable]
    if (unreachable !== 'ARP')
      return this.icmp.allows(now) ? { errno, at: plus(now, ms(latencyOut + latencyBack)) } : undefined
    const fate = this.neighbor(place).send(now)
    return fate.waits ? { errno, at: fate.failsAt } : undefined
  }

  /** A packet got through to a place. */
  confirm(place: HostAddress): void {
    this.neighbor(place).confirm()
  }

  private neighbor({ host, address }: HostAddress): NeighborEntry {
    const key = `${host} ${address}`
    const known = this.neighbors.get(key)
    if (known) return known
    const fresh = new NeighborEntry(this.timers)
    this.neighbors.set(key, fresh)
    return fresh
  }
}
