// What holds for any failover whose consumers are librdkafka's, with the classic protocol.

import { expect, test } from 'vitest'
import { runToEnd } from '../../../src/base/core/engine/simulation.ts'
import { memoize } from '../../../src/base/core/memoize.ts'
import { eventsOfKind } from '../../../src/base/core/trace/trace.ts'
import { fromValue } from '../../../src/base/scenario/file.ts'
import { groupKinds } from '../../../src/labs/failover/consumerFaults.ts'
import { compileWithGroup } from '../../../src/labs/failover/consumers/compile.ts'
import { simulateWithGroup } from '../../../src/simulation/cluster/consumers/group.ts'
import { LOST, REMOVED } from '../../../src/simulation/group/trace/events.ts'
import { brokenPartLaws } from '../../support/partLaws.ts'
import { sampledRuns } from '../../support/sample.ts'
import { expectTimerLaws } from '../../support/timerLaws.ts'
import { dice, randomSetup, seeds } from './random.ts'

const UNTIL = 150_000
/** The main thread wakes this often, and a broker's thread looks for expired requests this often. */
const [CHECK_MS, SCAN_MS] = [500, 1000]

function scenarioOf(seed, { hasFaults = true } = {}) {
  const { kafka, knobs = {}, nodes, latency, workload, faults } = randomSetup(seed)
  const { below, pick } = dice(-seed)
  const consumers = 1 + below(3)
  const coordinator = 1 + below(nodes)
  const all = [
    ...faults,
    { kind: pick(['pause', 'black hole', 'kill']), node: coordinator - 1, at: below(30_000) },
    ...seeds(below(3)).map(() => ({ kind: pick([...groupKinds.keys()]), at: below(30_000), node: below(consumers) })),
  ].map((each) => (each.kind.includes('start') ? each : { until: each.at + 1 + below(70_000), ...each }))
  const consumer = {
    'enable.auto.commit': pick([true, false]),
    'socket.timeout.ms': pick([4000, 20_000, 60_000]),
    'session.timeout.ms': pick([6000, 10_000, 45_000]),
    'heartbeat.interval.ms': pick([1000, 3000]),
    'group.instance.id': pick(['none', 'none', 'per-consumer']),
    'partition.assignment.strategy': pick(['range', 'cooperative-sticky']),
  }
  const { scenario, problems } = fromValue({
    lab: 'failover',
    until: UNTIL,
    seed,
    targets: { consumers: 'librdkafka' },
    world: {
      nodes,
      latency,
      faults: hasFaults ? all : [],
      workload: { ...workload, consumers, coordinator, timePerRecord: pick([0, 20]), loadTime: pick([0, 100, 8000]) },
    },
    variants: [{ kafka, knobs, config: { consumer } }],
  })
  if (!scenario) throw new Error(JSON.stringify(problems))
  return { scenario, session: consumer['session.timeout.ms'], socket: consumer['socket.timeout.ms'] }
}

/** Calls `note` before each call of a method. */
function watch(object, method, note) {
  const original = object[method].bind(object)
  object[method] = (...values) => {
    note(...values)
    return original(...values)
  }
}

/** Runs a scenario, and notes each read and each heartbeat as its consumer sees them. */
function observe(scenario) {
  const input = compileWithGroup(scenario, 0)
  const [reads, heartbeats] = [[], new Map()]
  const prepare = (group) =>
    watch(group.clients, 'set', (_, client) => {
      const { self } = client
      let confirmedAt = group.now
      watch(client, 'send', (request) => {
        if (request.api === 'Heartbeat') heartbeats.set(request, { self, from: group.now })
      })
      watch(self.inbox, 'push', ({ request, error }) => {
        const confirms = ['Heartbeat', 'SyncGroup'].includes(request.api)
        if (confirms && ['NONE', 'REBALANCE_IN_PROGRESS'].includes(error)) confirmedAt = group.now
        if (heartbeats.has(request)) heartbeats.get(request).to = group.now
      })
      watch(client, 'delivered', () => reads.push({ at: group.now, confirmedAt, state: self.state }))
    })
  const { trace } = runToEnd(simulateWithGroup(input, scenario.until, prepare))
  return { trace, reads, heartbeats: [...heartbeats.values()], faults: input.group.world.faults }
}

const cases = seeds(sampledRuns(40)).map((seed) => [seed, scenarioOf(seed)])
const observed = memoize(observe)

test.each(cases)(
  'a consumer reads for at most a session after its last successful heartbeat: %d',
  (_, { scenario, session }) => {
    // A cooperative member reads on while it joins again, and nothing checks its session then.
    const reads = observed(scenario).reads.filter(({ state }) => state === 'STABLE')
    expect(reads.find(({ at, confirmedAt }) => at - confirmedAt > session + CHECK_MS)).toBeUndefined()
  },
)

test.each(cases)(
  'a heartbeat waits for at most the session or the socket timeout: %d',
  (_, { scenario, session, socket }) => {
    const { heartbeats, faults } = observed(scenario)
    const isPaused = ({ self, from, to = UNTIL }) =>
      faults.some(
        ({ kind, consumer, at, until }) =>
          kind === 'pause' && consumer === self.host.index && at <= to && until >= from,
      )
    const waits = heartbeats
      .filter((each) => !isPaused(each) && (each.to !== undefined || each.self.running))
      .map(({ from, to = UNTIL }) => to - from)
    expect(Math.max(0, ...waits)).toBeLessThanOrEqual(Math.min(session, socket) + SCAN_MS)
  },
)

test.each(seeds(sampledRuns(12)))('a group without faults loses no session: %d', (seed) => {
  const { trace } = observe(scenarioOf(seed, { hasFaults: false }).scenario)
  expect(eventsOfKind(trace, LOST, REMOVED)).toEqual([])
})

test.each(cases.slice(0, sampledRuns(8)))(
  'its periods and the parts of its waits follow the laws: %d',
  (_, { scenario }) => {
    expectTimerLaws(scenario)
    expect(brokenPartLaws(scenario)).toEqual([])
  },
)

test('no wait ends with the restart of a broker that another fault keeps down', () => {
  const faults = [
    { kind: 'kill', node: 1, at: 15_474, until: 18_528 },
    { kind: 'rolling restart', at: 8307 },
    { kind: 'kill', node: 1, at: 9741, until: 46_021 },
  ]
  const workload = {
    partitions: 3,
    replicas: 2,
    recordEvery: 150,
    metadataDelay: 900,
    consumers: 1,
    coordinator: 2,
    loadTime: 0,
  }
  const config = { 'session.timeout.ms': 6000, 'enable.auto.commit': false }
  const variants = [{ kafka: '3.9', clients: { consumers: 'librdkafka' }, config }]
  const { scenario } = fromValue({ lab: 'failover', seed: 7, until: 150_000, world: { faults, workload }, variants })
  expect(brokenPartLaws(scenario)).toEqual([])
})
