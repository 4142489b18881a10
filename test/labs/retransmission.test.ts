// After a cut link, a message arrives with TCP's next retransmission, in each lab that has such a cut.

import fc from 'fast-check'
import { expect, test } from 'vitest'
import { dataSchedule, retransmissionTimeout } from '../../src/base/kafka/kernel/dataSchedule.ts'
import { compileKernel } from '../../src/base/kafka/kernel/timers.ts'
import { defaultKernel } from '../../src/base/kafka/kernel/types.ts'
import { run, verify } from '../../src/entry/library/index.ts'
import { sampledRuns } from '../support/sample.ts'

const CUT_AT = 10_000
const LONG_TIMEOUT = 60_000

const eventsOf = (scenario) => run(scenario, { events: true }).variants[0].events
const cutOf = (length) => ({ kind: 'cut link', node: 0, at: CUT_AT, until: CUT_AT + length })

/** Each returns when the first lost message was sent, and when the retransmission that gets through was sent. */
const labs = {
  requests(length, latency) {
    const workload = { kind: 'produce', calls: [0, CUT_AT].map((at) => ({ at, what: 'send' })) }
    const world = { nodes: 1, latency, workload, faults: [cutOf(length)] }
    const events = eventsOf({ lab: 'requests', until: 45_000, world, variants: [{ config: { 'linger.ms': 0 } }] })
    const sentAt = events.find(({ kind, at }) => kind === 'SEND' && at >= CUT_AT).at
    return [sentAt, events.find(({ kind, at }) => kind === 'RETRANSMIT' && at >= CUT_AT + length).at]
  },
  quorum(length, latency) {
    const config = {
      'controller.quorum.fetch.timeout.ms': LONG_TIMEOUT,
      'controller.quorum.request.timeout.ms': LONG_TIMEOUT,
    }
    const world = { nodes: 2, latency, faults: [cutOf(length)] }
    const events = eventsOf({ lab: 'quorum', until: 45_000, world, variants: [{ kafka: '3.8', config }] })
    return [events.find(({ kind }) => kind === 'MISSED').at, events.find(({ text }) => text.startsWith('TCP sends')).at]
  },
  groups(length, latency) {
    const events = eventsOf({ lab: 'groups', until: 45_000, world: { latency, faults: [cutOf(length)] } })
    return [CUT_AT, events.find(({ kind }) => kind === 'FETCHES_AGAIN').at]
  },
}

test.each(Object.entries(labs))('%s delivers at the first retransmission after the cut', (_, findTimes) => {
  const law = fc.property(fc.integer({ min: 700, max: 24_000 }), fc.integer({ min: 1, max: 10 }), (length, latency) => {
    const [sentAt, resentAt] = findTimes(length, latency)
    const { sends } = dataSchedule(compileKernel(defaultKernel).data, retransmissionTimeout(2 * latency))
    expect(resentAt).toBe(sentAt + sends.find((ms) => sentAt + ms >= CUT_AT + length))
  })
  fc.assert(law, { numRuns: sampledRuns(100) })
})

test('a cut of 100 ms causes no election, whenever it begins', () => {
  for (let at = 900; at < 1400; at += 25) {
    const faults = [{ kind: 'cut link', node: 0, at, until: at + 100 }]
    expect(run({ lab: 'quorum', world: { faults } }).variants[0].measures.timeouts.value, `at ${at}`).toBe(0)
  }
})

// biome-ignore format: a case is one line.
test.each([
  [150, 1950],
  [75, 2200],
])('with a latency of %i ms, a cut of the leader from 1000 to %i ms causes no election', (latency, until) => {
  for (let shift = 0; shift < 800; shift += 40) {
    const faults = [{ kind: 'cut link', node: 0, at: 1000 + shift, until: until + shift }]
    const { elections } = run({ lab: 'quorum', until: 8000, world: { latency, faults } }).variants[0].measures
    expect(elections.value, `${shift} ms later`).toBe(0)
  }
})

// biome-ignore format: a case is one line.
test.each([
  ['that has just been opened waits for most of three round trips', 0, 800, 900],
  ['in use waits for the round trip plus 200 ms', 40, 500, 500],
])('a client’s connection %s', (_, earlierRecords, leastMs, mostMs) => {
  const cutAt = 5000 + 500 * earlierRecords
  const times = [0, ...Array.from({ length: earlierRecords }, (_, n) => 4000 + 500 * n), cutAt]
  const workload = { kind: 'produce', topicKnown: true, calls: times.map((at) => ({ at, what: 'send' })) }
  const faults = [{ kind: 'cut link', node: 0, at: cutAt, until: cutAt + 300 }]
  const config = { 'linger.ms': 0, 'enable.idempotence': false }
  const events = eventsOf({ lab: 'requests', until: 40_000, world: { nodes: 1, latency: 150, workload, faults }, variants: [{ config }] })
  const waitMs = events.find(({ kind }) => kind === 'RETRANSMIT').at - cutAt
  expect(waitMs).toBeGreaterThanOrEqual(leastMs)
  expect(waitMs).toBeLessThanOrEqual(mostMs)
})

test('a quorum does not retransmit on a connection that it has closed', () => {
  const config = { 'controller.quorum.fetch.timeout.ms': LONG_TIMEOUT, 'controller.quorum.request.timeout.ms': 1000 }
  const events = eventsOf({
    lab: 'quorum',
    until: 25_000,
    world: { nodes: 2, faults: [cutOf(5000)] },
    variants: [{ kafka: '3.8', config }],
  })
  const resent = events.filter(({ text }) => text.startsWith('TCP sends'))
  expect(events.filter(({ kind }) => kind === 'MISSED').length).toBeGreaterThan(0)
  expect(events.some(({ text }) => text.includes('closes its connection'))).toBe(true)
  expect(resent).toEqual([])
})

test('a cut of 14 s stops a consumer for 26 s', () => {
  const scenario = { lab: 'groups', world: { faults: [cutOf(14_000)] } }
  expect(Math.round(run(scenario).variants[0].measures.unread.value / 1000)).toBe(26)
  expect(verify({ ...scenario, requirements: ['unread <= 20 s'] }).status).toBe('fails')
})

test('a consumer does not wait for a retransmission after its request timeout', () => {
  const { unread } = run({ lab: 'groups', world: { faults: [cutOf(27_000)] } }).variants[0].measures
  // The new connection takes the reconnect backoff and two round trips.
  expect(unread.value).toBe(30_000 + 50 + 4)
})
