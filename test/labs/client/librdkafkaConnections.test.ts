// Laws of librdkafka's connections and metadata requests, over generated faults and settings.

import fc from 'fast-check'
import { expect, test } from 'vitest'
import {
  armedByOf,
  type EventIndex,
  eventsOfKind,
  fieldOf,
  hasKind,
  restFieldsOf,
  subjectAt,
  type Trace,
  timeOf,
  wordAt,
} from '../../../src/base/core/trace/trace.ts'
import { CLOSE, CONNECT, METADATA, SEND, STATE } from '../../../src/simulation/client/trace/events.ts'
import { failover, integer, librdkafkaCases, scenarioWith, seeds } from '../../support/client/librdkafkaCases.ts'
import { traceOf } from '../../support/run.ts'
import { sampledRuns } from '../../support/sample.ts'

const SCAN_MS = 1000

const traceWith = (...args: Parameters<typeof scenarioWith>): Trace => traceOf(scenarioWith(...args))

/** Calls `check` for each state change, close, request and metadata event, with the latest STATE event of each node. */
function eachStep(trace: Trace, check: (event: EventIndex, node: number, states: Map<number, number>) => void): void {
  const states = new Map<number, number>()
  const events = [...eventsOfKind(trace, STATE, SEND, METADATA), ...eventsOfKind(trace, CLOSE)].sort((a, b) => a - b)
  for (const event of events) {
    const { node = 0 } = subjectAt(trace, event)
    check(event, node, states)
    if (hasKind(trace, event, STATE)) states.set(node, event)
  }
}

const law = (name: string, check: (trace: Trace, limits) => void): void =>
  test(name, () =>
    fc.assert(
      fc.property(librdkafkaCases, ({ scenarioUntil, ...limits }) => check(traceOf(scenarioUntil(50_000)), limits)),
      { numRuns: sampledRuns(60), endOnFailure: true },
    ),
  )

const isMetadata = (trace: Trace, event: EventIndex, what: string): boolean =>
  hasKind(trace, event, METADATA) && wordAt(trace, event, 'what') === what

test('attempts overlap: each silent bootstrap server delays the metadata by 1 interval, and by a second at most', () => {
  const silent = fc.array(fc.constantFrom('black hole', 'pause', 'refuse'), { minLength: 1, maxLength: 6 })
  fc.assert(
    fc.property(seeds, silent, (seed, kinds) => {
      const nodes = [...kinds, 'healthy'].map((_, n) => ({ name: `B${n}` }))
      const faults = kinds.map((kind, node) => ({ kind, node }))
      const trace = traceWith('client', seed, 20_000, { nodes, faults, latency: 1 })
      const updated = eventsOfKind(trace, METADATA).find((event) => isMetadata(trace, event, 'updated'))
      // The first 3 attempts are half of reconnect.backoff.ms apart. The exchange with a healthy server takes a few ms.
      const interval = kinds.length <= 2 ? 51 : SCAN_MS
      expect(updated && timeOf(trace, updated)).toBeLessThanOrEqual(kinds.length * interval + 30)
    }),
    { numRuns: sampledRuns(100), endOnFailure: true },
  )
})

law('a metadata request goes to a ready connection, and none has sent in a later second', (trace) => {
  const sentAt = new Map<number, number>()
  eachStep(trace, (event, node, states) => {
    if (!hasKind(trace, event, SEND)) return
    const now = timeOf(trace, event)
    const idleOf = (each: number): number => Math.floor((now - (sentAt.get(each) ?? 0)) / 1000)
    if (wordAt(trace, event, 'api') === 'METADATA') {
      const ready = [...states].flatMap(([each, state]) => (wordAt(trace, state, 'to') === 'READY' ? each : []))
      expect(ready).toContain(node)
      expect(idleOf(node)).toBe(Math.min(...ready.map(idleOf)))
    }
    sentAt.set(node, now)
  })
})

law('ApiVersions waits until its own limit or the socket timeout, and for 1 scan more at most', (trace, limits) => {
  const limit = Math.min(limits.versions, limits.socket)
  eachStep(trace, (event, node, states) => {
    if (hasKind(trace, event, SEND) && wordAt(trace, event, 'api') === 'API_VERSIONS')
      expect(fieldOf(trace, event, 'expiresAt') - timeOf(trace, event)).toBe(limit)
    if (hasKind(trace, event, STATE) && wordAt(trace, event, 'from') === 'CHECKING_API_VERSIONS')
      expect(timeOf(trace, event) - timeOf(trace, states.get(node))).toBeLessThanOrEqual(limit + SCAN_MS + 1)
  })
})

law('the setup timeout never grows, and covers ApiVersions', (trace, { setup }) => {
  for (const event of eventsOfKind(trace, CONNECT)) expect(fieldOf(trace, event, 'setupTimeout')).toBe(setup)
  const startedAt = new Map<number, number>()
  for (const event of eventsOfKind(trace, STATE)) {
    const [{ node }, now] = [subjectAt(trace, event), timeOf(trace, event)]
    if (wordAt(trace, event, 'to') === 'CONNECTING') startedAt.set(node, now)
    else if (/^C/.test(wordAt(trace, event, 'from')))
      expect(now - startedAt.get(node)).toBeLessThanOrEqual(setup + SCAN_MS)
  }
})

law('a request times out in the second after its deadline', (trace) => {
  for (const event of eventsOfKind(trace, CLOSE)) {
    const sent = armedByOf(trace, event)
    if (!hasKind(trace, sent, SEND)) continue
    const late = timeOf(trace, event) - fieldOf(trace, sent, 'expiresAt')
    expect(late).toBeGreaterThanOrEqual(0)
    expect(late).toBeLessThanOrEqual(SCAN_MS + 1)
  }
})

law('after an update or a rebootstrap, it has connections only to the listed brokers', (trace) => {
  let listed: number[] | undefined
  let listedAt = 0
  eachStep(trace, (event, _, states) => {
    if (listed && timeOf(trace, event) > listedAt)
      for (const [node, state] of states) if (wordAt(trace, state, 'to') !== 'ABSENT') expect(listed).toContain(node)
    if (!isMetadata(trace, event, 'updated') && !isMetadata(trace, event, 'rebootstrap')) return
    listed = restFieldsOf(trace, event)
    listedAt = timeOf(trace, event)
  })
})

test('while all brokers are down, it starts afresh and tries each second, whatever the backoff', () => {
  fc.assert(
    fc.property(seeds, integer(1000, 60_000), (seed, most) => {
      const faults = [0, 1, 2].map((node) => ({ kind: 'kill', node, at: 2000 }))
      const trace = traceWith('failover', seed, 30_000, failover(faults), { 'reconnect.backoff.max.ms': most })
      const times = eventsOfKind(trace, CONNECT).flatMap((event) =>
        timeOf(trace, event) > 2000 ? timeOf(trace, event) : [],
      )
      const gaps = [...times.slice(1), 30_000].map((at, n) => at - times[n])
      expect(Math.max(...gaps)).toBeLessThanOrEqual(SCAN_MS + 1)
      expect(
        eventsOfKind(trace, METADATA).filter((event) => isMetadata(trace, event, 'rebootstrap')).length,
      ).toBeGreaterThan(8)
    }),
    { numRuns: sampledRuns(10), endOnFailure: true },
  )
})

test('a refused attempt doubles the backoff twice, up to its maximum, with a jitter of -25% to +50%', () => {
  fc.assert(
    fc.property(seeds, integer(20, 500), integer(500, 10_000), (seed, first, most) => {
      const world = { faults: [{ kind: 'refuse', node: 0 }], workload: { kind: 'leader', node: 0 }, jitter: true }
      const config = {
        'reconnect.backoff.ms': first,
        'reconnect.backoff.max.ms': most,
        'metadata.recovery.strategy': 'none',
      }
      const trace = traceWith('client', seed, 40_000, world, config)
      const failures = eventsOfKind(trace, STATE).filter((event) => wordAt(trace, event, 'to') === 'DISCONNECTED')
      expect(failures.length).toBeGreaterThan(3)
      for (const [n, event] of failures.entries()) {
        const [length, nominal] = [
          fieldOf(trace, event, 'until') - timeOf(trace, event),
          Math.min(2 * first * 4 ** n, most),
        ]
        expect(length).toBeGreaterThanOrEqual(Math.floor(0.75 * nominal))
        expect(length).toBeLessThanOrEqual(Math.min(1.5 * nominal, most))
      }
    }),
    { numRuns: sampledRuns(20), endOnFailure: true },
  )
})

test('a lost connection causes a metadata request if, and only if, another one is ready', () => {
  const outcomes = Array.from({ length: 20 }, (_, n) => {
    const world = failover([{ kind: 'pause', node: 0, at: 2000 }])
    const trace = traceWith('failover', n + 1, 30_000, world, { 'socket.timeout.ms': 5000 })
    const closed = eventsOfKind(trace, CLOSE)[0]
    const hasSecond = eventsOfKind(trace, CONNECT).filter((event) => event < closed).length > 1
    const asked = eventsOfKind(trace, SEND).find(
      (event) => event > closed && wordAt(trace, event, 'api') === 'METADATA',
    )
    expect(timeOf(trace, asked) === timeOf(trace, closed)).toBe(hasSecond)
    return hasSecond
  })
  expect(new Set(outcomes).size).toBe(2)
})

test('the timers that run each second write no events while all is well', () => {
  const world = { workload: { partitions: 1, topicKnown: true, calls: [{ what: 'send' }] } }
  const trace = traceWith('requests', 1, 250_000, world)
  const later = Array.from({ length: trace.eventCount }, (_, event) => event).filter(
    (event) => timeOf(trace, event) > 2000,
  )
  expect(later.length).toBeLessThan(10)
})
