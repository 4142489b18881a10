// A latency between zones gives the same result as the same latency on each such link, and changes nothing else.

import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { runScenario } from '../../src/analysis/results/runScenario.ts'
import { findInputs } from '../../src/app/scenario/drawer/search.ts'
import { eventsOfKind, timeOf } from '../../src/base/core/trace/trace.ts'
import { changedValuesOf } from '../../src/base/scenario/inputs/changedValues.ts'
import { inputOf, inputsOf, setInput } from '../../src/base/scenario/inputs/inputs.ts'
import { fromLink, parse, toLink } from '../../src/entry/library/index.ts'
import { describe as describeFailover } from '../../src/labs/failover/scenario/remarks.ts'
import { unstableQuorumOf } from '../../src/labs/failover/scenario/unstableQuorum.ts'
import { convert } from '../../src/labs/quorum/convert.ts'
import { describe as describeQuorum } from '../../src/labs/quorum/results/describe.ts'
import { timeoutAdviceFor } from '../../src/labs/quorum/scenario/advice.ts'
import { verification } from '../../src/labs/quorum/scenario/verification.ts'
import { APPENDED } from '../../src/simulation/client/trace/producerEvents.ts'
import { DELIVERED } from '../../src/simulation/cluster/trace/consumerEvents.ts'
import { COPIED, QUORUM } from '../../src/simulation/cluster/trace/events.ts'
import { sampledInputs, sampledRuns } from '../support/sample.ts'
import { dice, randomSetup, randomSetupWithConsumers, seeds } from './failover/random.ts'
import { compareWithExact } from './failover/referee.ts'
import { run as runFailover } from './failover/run.ts'

const withWorkload = (setup, change) => ({ ...setup, workload: { ...setup.workload, ...change } })
const scenarioOf = (lab, world, config = {}) => parse({ lab, until: 8000, world, variants: [{ kafka: '4.4', config }] })

describe('a failover', () => {
  test.each(sampledInputs(seeds(15)))('keeps its run if no link has another latency: case %i', (seed) => {
    const setup = { ...randomSetupWithConsumers(seed), until: 40_000 }
    const zoneLatency = setup.workload.zones === 1 ? 70 : setup.latency
    const [usual, withKey] = [setup, withWorkload(setup, { zoneLatency })].map(runFailover)
    expect(withKey.trace.digest).toBe(usual.trace.digest)
    expect(withKey.readings).toEqual(usual.readings)
  })

  // The brokers are in the zones A and B, the producer is in zone C, and each zone has one controller.
  test.each(sampledInputs(seeds(30)))('runs as with that latency if each link crosses zones: case %i', (seed) => {
    const { pick, below } = dice(1000 + seed)
    const random = randomSetup(seed)
    const faults = random.faults.map((fault) => (fault.node > 1 ? { ...fault, node: fault.node % 2 } : fault))
    const workload = { zones: 3, replicas: 1 + below(2), controllers: 3, combinedNodes: pick([true, false]) }
    const setup = withWorkload({ ...random, nodes: 2, faults }, workload)
    const zoneLatency = setup.latency + 1 + below(120)
    const apart = runFailover(withWorkload(setup, { zoneLatency }))
    const slow = runFailover({ ...setup, latency: zoneLatency })
    expect(apart.trace.digest).toBe(slow.trace.digest)
    expect(apart.readings).toEqual(slow.readings)
  })

  // With one replica, only clients use links. A fault can make those of the producer slower, and all of a consumer.
  test.each(sampledInputs(seeds(20)))('runs as with slow links to the clients of other zones: case %i', (seed) => {
    const { pick, below } = dice(2000 + seed)
    const [zones, slower, consumers] = [2 + below(2), 1 + below(120), seed % 2 === 0 ? 0 : 2 + below(3)]
    const nodes = consumers > 0 ? 1 : 1 + below(6)
    const setup = {
      seed,
      nodes,
      until: 20_000,
      latency: below(4),
      workload: { zones, consumers, replicas: 1, partitions: 1 + below(6), recordEvery: 700 },
      config: { 'offsets.topic.replication.factor': 1, 'enable.auto.commit': pick([true, false]) },
      faults: [{ kind: 'pause', node: below(nodes), at: 3000, until: 3001 + below(8000) }],
    }
    const farBrokers = [...Array(nodes).keys()].filter((broker) => broker % zones !== zones - 1)
    const farConsumers = [...Array(consumers).keys()].filter((consumer) => consumer % zones !== 0)
    const slowLinks = [
      ...farBrokers.map((node) => ({ kind: 'slow link', node, at: 0, slower })),
      ...farConsumers.map((consumer) => ({ kind: 'slow consumer', consumer: consumer + 1, at: 0, slower })),
    ]
    const apart = runFailover(withWorkload(setup, { zoneLatency: setup.latency + slower }))
    const slow = runFailover({ ...setup, faults: [...setup.faults, ...slowLinks] })
    const timesOf = ({ trace }) =>
      [APPENDED, DELIVERED].map((kind) => eventsOfKind(trace, kind).map((event) => timeOf(trace, event)))
    expect(timesOf(apart)).toEqual(timesOf(slow))
  })

  test.each(sampledInputs(seeds(20)))('copies a record after the latency of the follower’s link: case %i', (seed) => {
    const { pick, below } = dice(3000 + seed)
    const [nodes, zones, latency, zoneLatency] = [2 + below(6), 2 + below(2), below(5), below(100)]
    const placement = pick(['in order', 'kafka', 'kafka without racks'])
    const workload = { zones, zoneLatency, placement, replicas: 2 + below(Math.min(nodes, 5) - 1), recordEvery: 5000 }
    const { trace, input } = runFailover({ seed, nodes, latency, workload, until: 4000 })
    const [[leader, ...followers]] = input.assignments
    const appendedAt = timeOf(trace, eventsOfKind(trace, APPENDED)[0])
    const delays = eventsOfKind(trace, COPIED).map((event) => timeOf(trace, event) - appendedAt)
    const latencies = followers.map((follower) => (follower % zones === leader % zones ? latency : zoneLatency))
    expect(delays).toEqual(latencies.sort((a, b) => a - b))
  })

  // biome-ignore format: one line a case
  test.each([
    ['each voter is in its own zone', { zones: 3 }, 5 * 40],
    ['the two other voters share a zone', { zones: 2, activeController: 2 }, 40 + 4 * 1],
    ['the majority of five needs another zone', { zones: 2, controllers: 5 }, 40 + 4 * 40],
  ])('a controller that shuts down hands over when %s', (_, workload, handoverMs) => {
    const faults = [{ kind: 'shut down', node: (workload.activeController ?? 1) - 1, at: 1000 }]
    const { trace } = runFailover({ nodes: 5, until: 15_000, faults, workload: { ...workload, combinedNodes: true, zoneLatency: 40 } })
    const [resignedAt, electedAt] = eventsOfKind(trace, QUORUM).map((event) => timeOf(trace, event))
    expect(electedAt - resignedAt).toBe(handoverMs)
  })

  // biome-ignore format: one line a case
  test.each(sampledInputs([
    ['a killed leader', { rate: 600 }, { kind: 'kill', node: 0 }, {}],
    ['a producer that the distance slows down', { rate: 300, recordSize: 4000 }, { kind: 'shut down', node: 0 }, {}],
    ['consumers that call commitSync()', { rate: 400, consumers: 3, timePerRecord: 0.5 }, { kind: 'stop zone', zone: 'A' }, { 'enable.auto.commit': false, 'max.poll.records': 50, 'session.timeout.ms': 6000, 'heartbeat.interval.ms': 2000 }],
  ]))('a reduced run agrees with the exact one for %s', (_, workload, fault, config) => {
    const world = { nodes: 3, workload: { partitions: 3, zones: 3, zoneLatency: 40, ...workload }, faults: [{ at: 2000, ...fault }] }
    expect(compareWithExact({ until: 25_000, world, variants: [{ kafka: '4.4', config }] }, 3).differences).toEqual([])
  })

  test('a reduced run counts the time in which a commit waits for that of another consumer', () => {
    const workload = { partitions: 3, zones: 3, zoneLatency: 5, rate: 600, consumers: 3, timePerRecord: 0.5 }
    const world = { nodes: 3, workload, faults: [{ at: 2000, kind: 'stop zone', zone: 'A' }] }
    const config = {
      'enable.auto.commit': false,
      'max.poll.records': 10,
      'session.timeout.ms': 6000,
      'heartbeat.interval.ms': 2000,
    }
    const { values } = compareWithExact({ until: 25_000, world, variants: [{ kafka: '4.4', config }] }, 1)
    expect(Math.abs(values.readGap.reduced[0] - values.readGap.exact[0])).toBeLessThan(1000)
  })

  test('is not tested if its controllers are too far apart for their fetch timeout', () => {
    const config = { 'controller.quorum.fetch.timeout.ms': 700 }
    const premiseAt = (zoneLatency) =>
      unstableQuorumOf(scenarioOf('failover', { workload: { zones: 3, zoneLatency } }, config), 0)
    expect(premiseAt(349)).toBeUndefined()
    expect(premiseAt(350).text).toContain('a controller’s Fetch request can take 700 ms')
  })

  test('says where its clients are', () => {
    const lines = describeFailover(scenarioOf('failover', { workload: { zones: 3, zoneLatency: 40, consumers: 2 } }))
    expect(lines[0]).toBe(
      'The cluster has 3 brokers. The one-way latency is 1 ms within a zone, and 40 ms between zones.',
    )
    expect(lines[2]).toBe(
      'The producer is in zone C, and keeps running if a zone fails. The consumers are placed in the zones in turn. Messages between a broker and the controller take no time.',
    )
  })

  test('passes its zones on to the quorum of its controllers', () => {
    const workload = { zones: 2, zoneLatency: 40 }
    expect(convert(scenarioOf('failover', { workload })).world.workload).toMatchObject(workload)
  })
})

describe('a quorum', () => {
  const quorums = fc.record({
    seed: fc.nat(1000),
    kafka: fc.constantFrom('3.7', '3.9', '4.4'),
    roles: fc.array(fc.constantFrom('voter', 'voter', 'observer'), { minLength: 1, maxLength: 5 }),
    zones: fc.integer({ min: 1, max: 3 }),
    latency: fc.nat(20),
    zoneLatency: fc.nat(400),
    ownLatency: fc.option(fc.nat(300), { nil: undefined }),
    kind: fc.constantFrom('stop', 'pause', 'slow link', 'cut link'),
  })

  test('runs, is checked and is verified as with that latency on each link between zones', () => {
    const law = fc.property(
      quorums,
      ({ seed, kafka, roles: others, zones, latency, zoneLatency, ownLatency, kind }) => {
        const roles = ['voter', ...others]
        const turns = { voter: 0, observer: 0 }
        const zoneByNode = roles.map((role) => turns[role]++ % zones)
        const ownLinks = ownLatency === undefined ? [] : [{ from: 0, to: 1, latency: ownLatency }]
        const links = [...ownLinks]
        for (const from of roles.keys()) {
          for (const to of roles.keys()) {
            const hasOwn = ownLinks.some((link) => link.from === from && link.to === to)
            if (!hasOwn && zoneByNode[from] !== zoneByNode[to]) links.push({ from, to, latency: zoneLatency })
          }
        }
        const nodes = roles.map((role) => ({ observer: role === 'observer' }))
        const faults = [{ kind, node: 0, at: 1000, until: 5000 }]
        const [apart, linked] = [{ zones, zoneLatency, links: ownLinks }, { links }].map((workload) => {
          const scenario = parse({
            lab: 'quorum',
            seed,
            until: 8000,
            world: { nodes, latency, faults, workload },
            variants: [{ kafka }],
          })
          const { traces, readings } = runScenario(scenario)
          const { period, arrangements } = verification(scenario)
          const otherLeaders = arrangements.map(({ apply }) => apply(scenario).world.workload.links)
          return { digest: traces[0].digest, readings, checks: timeoutAdviceFor(scenario, 0), period, otherLeaders }
        })
        expect(apart).toEqual(linked)
      },
    )
    fc.assert(law, { numRuns: sampledRuns(150) })
  })

  test('says which nodes share a zone', () => {
    expect(describeQuorum(scenarioOf('quorum', { latency: 1, workload: { zones: 2, zoneLatency: 40 } }))).toEqual([
      'The quorum has 3 controllers. The one-way latency is 1 to 40 ms.',
      'It starts with a stable leader.',
      'Zone A has controllers 1 and 3. Zone B has controller 2. The zones are 40 ms apart.',
    ])
  })

  // biome-ignore format: one line a case
  test.each([
    ['both directions', [], ['1-2 40', '2-1 40'], ['Latency between controller 1 and controller 2: common → 40 ms']],
    ['a link to a new node', [], ['1-2 40', '2-1 40', '3-4 40', '4-3 40'], ['Latency between controller 1 and controller 2: common → 40 ms', 'Latency between controller 3 and controller 4: common → 40 ms']],
    ['one direction', [], ['4-3 40'], ['Latency from controller 4 to controller 3: common → 40 ms']],
    ['a link that is reset', ['1-2 40', '2-1 40'], [], ['Latency between controller 1 and controller 2: 40 ms → common']],
    ['directions that now differ', ['1-2 40', '2-1 40'], ['1-2 50', '2-1 60'], ['Latency from controller 1 to controller 2: 40 ms → 50 ms', 'Latency from controller 2 to controller 1: 40 ms → 60 ms']],
    ['directions that now agree', ['1-2 40', '2-1 60'], ['1-2 40', '2-1 40'], ['Latency from controller 2 to controller 1: 60 ms → 40 ms']],
  ])('lists the change of %s', (_, before, after, lines) => {
    const withLinks = (nodes, texts) => {
      const numbers = texts.map((text) => text.split(/[- ]/).map(Number))
      const links = numbers.map(([from, to, latency]) => ({ from: from - 1, to: to - 1, latency }))
      return scenarioOf('quorum', { nodes, workload: { links } })
    }
    const changes = changedValuesOf(withLinks(4, after), withLinks(3, before)).filter(({ id }) => id !== 'nodes')
    expect(changes.map(({ label, was, is }) => `${label}: ${was} → ${is}`)).toEqual(lines)
  })
})

describe.each(['failover', 'quorum'])('the input of %s', (lab) => {
  const scenario = scenarioOf(lab, {})
  const input = inputOf(scenario, 'zoneLatency')

  test.each([0, 40])('is empty at first, keeps %i ms in a link, and can be emptied again', (ms) => {
    const edited = setInput(scenario, input, [0], ms)
    expect([input.get(scenario, 0), input.get(fromLink(toLink(edited)), 0)]).toEqual([undefined, ms])
    expect(setInput(edited, input, [0], undefined)).toEqual(scenario)
  })

  test('says that it has no effect with one zone', () => {
    const lines = (lab === 'quorum' ? describeQuorum : describeFailover)(setInput(scenario, input, [0], 40))
    expect(lines).toContain('There is only one zone, so the latency of 40 ms between zones has no effect.')
  })

  test.each(['region', 'cross region', 'data center'])('is found as "%s"', (query) => {
    expect(findInputs(query, inputsOf(scenario), scenario, []).map(({ id }) => id)).toEqual(['zones', 'zoneLatency'])
  })
})
