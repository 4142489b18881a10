// Compares the model with real sockets on Linux 6.18 (HZ 250, round trips of 0.1 ms). Each measurement must be within
// the model's range over the timer wheel phases, allowing for the wake-up delay of the measuring process.

import { describe, expect, test } from 'vitest'
import { instant } from '../../src/base/core/time.ts'
import { type EventIndex, fieldOf, kindOf, type Trace, timeOf, wordAt } from '../../src/base/core/trace/trace.ts'
import { dataSchedule, retransmissionTimeout } from '../../src/base/kafka/kernel/dataSchedule.ts'
import { timersOf } from '../../src/base/kafka/kernel/timerWheel.ts'
import type { Kernel } from '../../src/base/kafka/kernel/types.ts'
import type { Fault } from '../../src/base/scenario/faults.ts'
import type { World } from '../../src/base/scenario/scenario.ts'
import {
  CONNECT,
  CONNECTED,
  DROPPED,
  KERNEL_TIMEOUT,
  LOST,
  RECEIVE,
  REFUSED,
  SEND,
  UNREACHABLE,
} from '../../src/simulation/client/trace/events.ts'
import { IcmpLimit, NeighborEntry } from '../../src/simulation/network/unreachable.ts'
import { clientScenario, type VariantSpec } from '../support/client/scenario.ts'
import { readGolden } from '../support/golden.ts'
import { traceOf } from '../support/run.ts'

type Params = { readonly [name: string]: number | string | boolean }
type Repeat = { readonly ms: number; readonly all_ms?: number[]; readonly second?: { readonly ms: number } }
type Measured = {
  readonly scenario: string
  readonly params: Params
  readonly outcome: readonly string[]
  readonly ms: { readonly min: number; readonly max: number }
  readonly repeats: readonly Repeat[]
}
const measured: readonly Measured[] = JSON.parse(readGolden('tcp-syn.json')).faults

/**
 * The tolerance in ms: the worst wake-up delay of the measuring process, plus the round trip that only the model has.
 */
const WITHIN = 15 + 2

/** Timer wheel phases in jiffies. They cover every phase of the third level, spread over 8 ticks of the fourth. */
const PHASES = Array.from({ length: 64 }, (_, i) => (i * 171) % 4096)

/** How to simulate a recorded scenario: the faults, the kernel, what to measure, and how long to run. */
type Case = {
  readonly faults: readonly Partial<Fault>[]
  readonly kernel?: { readonly [sysctl in keyof Extract<Kernel, { release: string }>]?: unknown }
  readonly from: (trace: Trace) => number
  readonly to?: readonly number[]
  readonly outcome?: string
  readonly asked?: VariantSpec
}

const eventOf = (trace: Trace, kinds: readonly number[], from = 0): EventIndex => {
  for (let event = from; event < trace.eventCount; event++) if (kinds.includes(kindOf(trace, event))) return event
  return -1
}

const at = (trace: Trace, event: EventIndex): number => (event < 0 ? Number.NaN : timeOf(trace, event))
/** Measures from the last connect() before the final event. */
const connect = (trace: Trace): number => at(trace, eventOf(trace, [CONNECT]))
/** Measures from the write of the lost data. */
const write = (trace: Trace): number => fieldOf(trace, eventOf(trace, [LOST]), 'sentAt')
const firstSend = (trace: Trace): number => at(trace, eventOf(trace, [SEND]))
/** Measures from the last byte received. */
function heard(trace: Trace): number {
  const end = eventOf(trace, [DROPPED])
  let last = Number.NaN
  for (let event = 0; event < end; event++) if (kindOf(trace, event) === RECEIVE) last = timeOf(trace, event)
  return last
}

const ENDS = [KERNEL_TIMEOUT, UNREACHABLE, REFUSED, DROPPED]
const kernelOf = (retries: unknown, linear: unknown) => ({ synRetries: retries, linearTimeouts: linear })
/** A time at which the request is in flight, so it is never acknowledged. */
const AWAY = 3
/** A time at which the client has its metadata and is idle. */
const IDLE = 100

const connects = (fault: Partial<Fault>, kernel: NonNullable<Case['kernel']> = {}): Case => ({
  faults: [fault],
  kernel,
  from: connect,
})
const data = (fault: Partial<Fault>, kernel: NonNullable<Case['kernel']>): Case => ({
  faults: [{ at: AWAY, ...fault }],
  kernel,
  from: write,
  to: [DROPPED],
})
const idles = (fault: Partial<Fault>, kernel: NonNullable<Case['kernel']>): Case => ({
  faults: [{ at: IDLE, ...fault }],
  kernel,
  from: heard,
  to: [DROPPED],
})

const arp = { kind: 'unreachable', by: 'ARP' } as const
const seconds = (value: Params[string] | undefined): number => Number(value) * 1000
const PROBES = { idle: 2000, interval: 1000, probes: 3 }

/** The fault for each router reply. */
const replies: { readonly [reply: string]: Partial<Fault> } = {
  'icmp type net-unreachable': { kind: 'unreachable', by: 'ICMP net' },
  'icmp type host-unreachable': { kind: 'unreachable', by: 'ICMP host' },
  'icmp type port-unreachable': { kind: 'unreachable', by: 'ICMP port' },
  'icmp type net-prohibited': { kind: 'unreachable', by: 'ICMP net' },
  'icmp type host-prohibited': { kind: 'unreachable', by: 'ICMP host' },
  'icmp type admin-prohibited': { kind: 'unreachable', by: 'ICMP host' },
  'tcp reset': { kind: 'refuse' },
  unreachable: { kind: 'unreachable', by: 'ICMP host' },
  prohibit: { kind: 'unreachable', by: 'ICMP host' },
  none: { kind: 'unreachable', by: 'ICMP net' },
  blackhole: { kind: 'black hole' },
}

/** No Kafka timeout is shorter than the kernel's. */
const patient: VariantSpec = ['2.6', { 'request.timeout.ms': 86_400_000, 'metadata.max.age.ms': 86_400_000 }]
/** The same, but it requests metadata every 300 ms. The second request uses an open connection that was idle. */
const often: VariantSpec = ['2.6', { 'request.timeout.ms': 86_400_000, 'metadata.max.age.ms': 300 }]

/** For each scenario, returns its test case or the reason why these params have none. */
const cases: { readonly [scenario: string]: (params: Params) => Case | string } = {
  user_timeout_connect: ({ user_ms, linear }) => connects({}, { ...kernelOf(6, linear), userTimeout: user_ms }),
  user_timeout_above_retry_limit: ({ retries, linear, user_ms }) =>
    connects({}, { ...kernelOf(retries, linear), userTimeout: user_ms }),
  tcp_syncnt: ({ syncnt, linear }) => connects({}, kernelOf(syncnt, linear)),
  closed_port_rst: () => connects({ kind: 'refuse' }),
  arp_silent: ({ mcast_solicit }) =>
    mcast_solicit === 3 ? connects(arp) : 'mcast_solicit is as it comes in the model',
  arp_silent_retrans_time: () => 'retrans_time_ms is as it comes in the model',
  arp_silent_second_connect_joins: () => 'a test of its own, below',
  // The host existed: it refuses the first attempt, and is gone by the next one.
  arp_entry_stale_then_host_gone: ({ linear }) => ({
    faults: [
      { kind: 'refuse', until: 20 },
      { ...arp, at: 20 },
    ],
    kernel: kernelOf(6, linear),
    from: (trace) => at(trace, eventOf(trace, [CONNECT], eventOf(trace, [REFUSED]))),
    to: [UNREACHABLE],
  }),
  router_rejects: ({ reply }) =>
    replies[String(reply)] ? connects(replies[String(reply)] ?? {}) : 'protocol unreachable is no fault of the lab',
  router_route: ({ route }) => connects(replies[String(route)] ?? {}, kernelOf(1, 0)),
  router_cannot_arp_server: () => connects(arp),
  local_fault: () => 'routes and firewall of the own host are no fault of a broker',
  backlog_full: ({ retries, linear }) => connects({ kind: 'backlog full' }, kernelOf(retries, linear)),
  backlog_full_then_accept: ({ linear, free_at_s }) => ({
    ...connects({ kind: 'backlog full', until: seconds(free_at_s) }, kernelOf(6, linear)),
    to: [CONNECTED],
    outcome: 'OK',
  }),
  blackhole_heals: ({ linear, heal_at_s }) => ({
    ...connects({ until: seconds(heal_at_s) }, kernelOf(6, linear)),
    to: [CONNECTED],
    outcome: 'OK',
  }),
  synack_lost_server_side: () => connects({ kind: 'cut link', way: 'from broker' }, kernelOf(2, 0)),
  overflow_after_synack: () => 'an accept queue that fills between SYN-ACK and ACK is not modelled',
  blocking_connect_timeout: () => 'Kafka connects without blocking',
  icmp_while_socket_is_locked: () => 'an effect of a lab without latency',
  server_closes: () => 'a broker that stops is told of by RST in the model, not by FIN',
  server_process_hung: () => ({ ...connects({ kind: 'pause' }), to: [CONNECTED], outcome: 'OK' }),
  idle_established_blackhole_no_keepalive: () => 'a test of its own, below',
  router_icmp_rate_limit_burst: () => 'a test of its own, below',
  unacked_blackhole: ({ retries2 }) => data({}, { dataRetries: retries2 }),
  unacked_user_timeout: ({ user_ms }) => data({}, { userTimeout: user_ms }),
  unacked_icmp_host_unreachable: ({ retries2 }) => ({
    ...data({ kind: 'unreachable', at: 500 }, { dataRetries: retries2 }),
    asked: often,
  }),
  unacked_rto_max: ({ retries2, rto_max_ms }) => data({}, { dataRetries: retries2, rtoMax: rto_max_ms }),
  unacked_rto_max_4s: ({ retries2, rto_max_ms }) => data({}, { dataRetries: retries2, rtoMax: rto_max_ms }),
  unacked_host_gone_arp_too: ({ retries2, neighbour }) =>
    neighbour === 'stale'
      ? data(arp, { dataRetries: retries2 })
      : 'how long an entry stays reachable is a matter of chance',
  keepalive_blackhole: () => idles({}, { keepalive: PROBES }),
  keepalive_with_user_timeout: ({ user_ms }) => idles({}, { keepalive: PROBES, userTimeout: user_ms }),
  peer_lost_state: ({ how }) =>
    how === 'write'
      ? { faults: [{ at: AWAY, kind: 'forget connections', resets: true }], from: firstSend, to: [DROPPED] }
      : idles({ kind: 'forget connections', resets: true }, { keepalive: { ...PROBES, idle: 1000 } }),
}

function traceAt({ faults, kernel = {}, asked = patient }: Case, phase: number, until: number): Trace {
  const world: Partial<World> = {
    latency: 1,
    faults: faults.map((fault): Fault => ({ at: 0, kind: 'black hole', node: 0, on: true, ...fault })),
    kernel: { release: '6.15', synRetries: 6, linearTimeouts: 4, ...kernel, wheel: { hz: 250, phase } } as Kernel,
  }
  return traceOf(clientScenario(1, until, [asked], world))
}

/** Simulates a case with one timer wheel phase. Returns the outcome and its time in ms. */
function modeled(each: Case, phase: number, until: number): { readonly outcome: string; readonly ms: number } {
  const trace = traceAt(each, phase, until)
  const from = each.from(trace)
  let end = eventOf(trace, each.to ?? ENDS)
  while (end >= 0 && timeOf(trace, end) < from) end = eventOf(trace, each.to ?? ENDS, end + 1)
  return { outcome: each.outcome ?? errnoOf(trace, end), ms: at(trace, end) - from }
}

function errnoOf(trace: Trace, event: EventIndex): string {
  const what = event < 0 ? -1 : kindOf(trace, event)
  if (what === KERNEL_TIMEOUT) return 'ETIMEDOUT'
  if (what === REFUSED) return 'ECONNREFUSED'
  return what === UNREACHABLE || what === DROPPED ? (wordAt(trace, event, 'error') ?? '') : 'PENDING'
}

const named = measured.map((each) => [`${each.scenario} ${JSON.stringify(each.params)}`, each] as const)
const caseOf = ({ scenario, params }: Measured): Case | string => cases[scenario]?.(params) ?? 'unknown'

test('every scenario is tested or excluded with a reason', () =>
  expect(measured.filter((each) => caseOf(each) === 'unknown')).toEqual([]))

test('few scenarios are excluded', () =>
  expect(measured.filter((each) => typeof caseOf(each) !== 'string').length).toBeGreaterThanOrEqual(55))

describe('measured Linux behavior', () => {
  test.each(named.filter(([, each]) => typeof caseOf(each) !== 'string'))('%s', (_, each) => {
    const ends = PHASES.map((phase) => modeled(caseOf(each) as Case, phase, Math.ceil(each.ms.max) + 2000))
    const took = ends.map(({ ms }) => ms)
    expect(new Set(ends.map(({ outcome }) => outcome))).toEqual(new Set(each.outcome))
    expect(each.ms.min).toBeGreaterThanOrEqual(Math.min(...took) - WITHIN)
    expect(each.ms.max).toBeLessThanOrEqual(Math.max(...took) + WITHIN)
  })

  test.each(named.filter(([, { scenario }]) => /^unacked_(blackhole|rto_max)/.test(scenario)))(
    'without the timer wheel, the time is within 5 percent in %s',
    (_, { params, ms }) => {
      const data = { retries: Number(params.retries2), rtoMax: Number(params.rto_max_ms ?? 120_000), userTimeout: 0 }
      const { givesUpAfter } = dataSchedule(data, retransmissionTimeout(2))
      expect(Math.abs(givesUpAfter / ms.min - 1)).toBeLessThan(0.05)
    },
  )

  const repeatsOf = (scenario: string): readonly Repeat[] =>
    measured.filter((each) => each.scenario === scenario).flatMap(({ repeats }) => repeats)

  test('a connect() 2 s after another shares its ARP resolution and fails with it', () => {
    const entry = new NeighborEntry(timersOf({ hz: 250, phase: 0 }))
    const first = entry.send(instant(0))
    expect(entry.send(instant(2000))).toEqual(first)
    for (const { ms, second } of repeatsOf('arp_silent_second_connect_joins')) {
      expect(ms - (second?.ms ?? 0)).toBeGreaterThan(2000 - WITHIN)
      expect(ms - (second?.ms ?? 0)).toBeLessThan(2060)
    }
  })

  test('an idle connection stays open when all packets are dropped', () =>
    expect(eventOf(traceAt({ faults: [{ at: IDLE }], from: connect }, 0, 20_000), ENDS)).toBe(-1))

  test('a router rejects 12 simultaneous attempts: 6 at 0 s, 1 at 1 s, 2 at 3 s and 3 at 7 s', () => {
    const limit = new IcmpLimit()
    let waiting = 12
    const told = [0, 1000, 3000, 7000].flatMap((when) => {
      const heard = Array.from({ length: waiting }, () => limit.allows(instant(when))).filter(Boolean)
      waiting -= heard.length
      return heard.map(() => Math.round(when / 1000))
    })
    for (const { all_ms = [] } of repeatsOf('router_icmp_rate_limit_burst'))
      expect(all_ms.map((ms) => Math.floor(ms / 1000))).toEqual(told)
  })
})
