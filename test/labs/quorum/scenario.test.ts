// How a quorum scenario is parsed, edited and written as a link.

import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import type { Problem } from '../../../src/base/core/problem.ts'
import { settingKeysIn } from '../../../src/base/kafka/settings/form.ts'
import * as edit from '../../../src/base/scenario/edit/edit.ts'
import { presetOf } from '../../../src/base/scenario/findPreset.ts'
import { limits } from '../../../src/base/scenario/limits.ts'
import { decode, encode } from '../../../src/base/scenario/link/link.ts'
import { parse, salvage } from '../../../src/base/scenario/parse/parse.ts'
import { parseSetting } from '../../../src/base/scenario/parse/settingValues.ts'
import type { Scenario } from '../../../src/base/scenario/scenario.ts'
import { convertToLab } from '../../../src/labs/client/scenario/convert.ts'
import {
  addNode,
  removeQuorumNode,
  setLinkLatency,
  setObserver,
  setQuorum,
  setVoters,
} from '../../../src/labs/quorum/scenario/edit.ts'
import { quorumFaultRemarks } from '../../../src/labs/quorum/scenario/faultRemarks.ts'
import { anyQuorumScenario } from '../../support/quorum/anyScenario.ts'
import { presetScenario, run, runInputOf } from '../../support/run.ts'
import { sampledRuns } from '../../support/sample.ts'

// biome-ignore lint/suspicious/noExplicitAny: the input of parse is anything, and tests bend it in any way.
type Any = any

const FETCH = 'controller.quorum.fetch.timeout.ms'
const REQUEST = 'controller.quorum.request.timeout.ms'
const ELECTION = 'controller.quorum.election.timeout.ms'

const start = presetScenario('one-lost-answer')

function bent(bend: (input: Any) => void): unknown {
  const input: Any = structuredClone(start)
  bend(input)
  return input
}

function problemsOf(input: unknown): readonly Problem[] {
  const parsed = parse(input)
  return 'problems' in parsed ? parsed.problems : []
}

const lossOf = (more: Any) => ({ at: 0, kind: 'lose message', node: 0, peer: 1, on: true, ...more })

describe('an invalid value is reported at its path', () => {
  // biome-ignore format: a case is one line.
  test.each<[string, (input: Any) => void, string, RegExp]>([
    ['no nodes', (s) => (s.world.nodes = []), 'world.nodes', /too few nodes/],
    ['no voters', (s) => s.world.nodes.forEach((node: Any) => (node.observer = true)), 'world.nodes', /has no voters/],
    ['ten voters', (s) => (s.world.nodes = Array.from({ length: 10 }, () => ({}))), 'world.nodes', /10 voters. The maximum is 9/],
    ['more nodes than there may be', (s) => (s.world.nodes = Array.from({ length: 21 }, () => ({ observer: true }))), 'world.nodes', /too many nodes \(21\)/],
    ['a node that is half an observer', (s) => (s.world.nodes[2].observer = 'both'), 'world.nodes.2.observer', /true or false/],
    ['a node of another name', (s) => (s.world.nodes[2].name = 'controller 3'), 'world.nodes.2.name', /not known/],
    ['a node with two addresses', (s) => (s.world.nodes[2].addresses = 2), 'world.nodes.2.addresses', /cannot be 2/],
    ['a latency beyond a minute', (s) => (s.world.latency = 60_001), 'world.latency', /at most 60000 ms/],
    ['a negative latency', (s) => (s.world.latency = -1), 'world.latency', /negative/],
    ['a start of no meaning', (s) => (s.world.workload.start = 'chaos'), 'world.workload.start', /not known/],
    ['a link to a missing node', (s) => (s.world.workload.links = [{ from: 0, to: 3, latency: 5 }]), 'world.workload.links.0.to', /no node n4/],
    ['a link of a node to itself', (s) => (s.world.workload.links = [{ from: 1, to: 1, latency: 5 }]), 'world.workload.links.0', /to itself/],
    ['a way that is listed twice', (s) => (s.world.workload.links = [{ from: 0, to: 1, latency: 5 }, { from: 0, to: 1, latency: 6 }]), 'world.workload.links.1', /listed twice/],
    ['a link without a length', (s) => (s.world.workload.links = [{ from: 0, to: 1 }]), 'world.workload.links.0.latency', /missing/],
    ['a bound that is neither shown nor not', (s) => (s.world.workload.proposedBound = 1000), 'world.workload.proposedBound', /true or false/],
    ['a fault of a client', (s) => (s.world.faults[0] = { at: 0, kind: 'black hole', node: 0, on: true }), 'world.faults.0.kind', /has no fault "black hole"/],
    ['a segment of TCP to lose', (s) => (s.world.faults[0].message = 'SYN'), 'world.faults.0.message', /"SYN" is not known/],
    ['a link to itself that fails', (s) => (s.world.faults[0].peer = 0), 'world.faults.0.peer', /no link to itself/],
    ['the other node beyond the limit', (s) => (s.world.faults[0].peer = 20), 'world.faults.0.peer', /at most 19/],
    ['a reset for a lost response', (s) => (s.world.faults[0] = lossOf({ message: 'Vote answer', toldAfter: 20 })), 'world.faults.0.toldAfter', /for a lost request, but not for a lost response/],
    ['an address of a node', (s) => (s.world.faults[0].address = 1), 'world.faults.0.address', /no field "address"/],
    ['an end of what happens in a moment', (s) => (s.world.faults[0] = { at: 0, until: 5, kind: 'resign', node: 0, on: true }), 'world.faults.0.until', /has no duration/],
    ['a way of a pause', (s) => (s.world.faults[0] = { at: 0, kind: 'pause', node: 0, way: 'to broker', on: true }), 'world.faults.0.way', /"cut link" or "slow link"/],
    ['a pause that ends in no order', (s) => (s.world.faults[0] = { at: 0, kind: 'pause', node: 0, resumes: 'at random', on: true }), 'world.faults.0.resumes', /not known/],
    ['a release without its quorum', (s) => (s.variants[0].kafka = '3.5'), 'variants.0.kafka', /not supported. We have not recorded these releases/],
    ['a release from before KRaft', (s) => (s.variants[0].kafka = '2.7'), 'variants.0.kafka', /too old/],
    ['a setting of a producer', (s) => (s.variants[0].config = { producer: {} }), 'variants.0.config.producer', /field is not known/],
    ['a producer’s key among the controller’s', (s) => (s.variants[0].config = { controller: { 'linger.ms': 5 } }), 'variants.0.config.controller.linger.ms', /setting is not supported/],
    ['a knob of a client', (s) => (s.variants[0].knobs = { nodeChoice: 'last visited' }), 'variants.0.knobs.nodeChoice', /field is not known/],
    ['a kernel of a variant', (s) => (s.variants[0].world = { kernel: { giveUpAfter: 5 } }), 'variants.0.world.kernel', /field is not known/],
    ['a negative timeout in 4.1', (s) => (s.variants[3].config = { controller: { [FETCH]: -1 } }), `variants.3.config.controller.${FETCH}`, /rejects values below 0/],
    ['a negative timeout in 3.9.0, which takes it', (s) => (s.variants[1].config = { controller: { [FETCH]: -1 } }), `variants.1.config.controller.${FETCH}`, /Kafka accepts this value, .*IllegalArgumentException/],
    ['an int beyond its type', (s) => (s.variants[1].config = { controller: { [FETCH]: 2 ** 31 } }), `variants.1.config.controller.${FETCH}`, /out of range for Kafka’s type int/],
    ['a quorum in the lab of connections', (s) => (s.lab = 'client'), 'world.workload.kind', /"client" lab has no workload of kind "quorum"/],
  ])('%s', (_, bend, path, what) => {
    const problems = problemsOf(bent(bend))
    expect(problems.map((problem) => problem.path)).toContain(path)
    const problem = problems.find((each) => each.path === path)
    expect(problem?.what).toMatch(what)
    expect(problem?.what).toMatch(/[.!?]$/)
    expect(problem?.hint).toMatch(/[.!?]$/)
  })

  test('a scenario without voters gets a valid fallback', () => {
    const kept = salvage(bent((s) => s.world.nodes.forEach((node: Any) => (node.observer = true))))
    expect(kept?.world.nodes.map(({ observer }) => observer)).toEqual([undefined, undefined, undefined])
  })

  test('client fields are optional', () => {
    const input = bent((s) => {
      for (const key of ['kernel', 'service', 'jitter', 'selectOvershootMs']) delete s.world[key]
      s.world.nodes = [{}, {}, {}]
    })
    expect(parse(input)).toEqual({ scenario: start })
  })
})

describe('extreme values run to the end', () => {
  // biome-ignore format: a case is one line.
  test.each<[string, (scenario: Scenario) => Scenario]>([
    ['one voter', (s) => setVoters(s, 1)],
    ['two voters', (s) => setVoters(s, 2)],
    ['nine voters', (s) => setVoters(s, 9)],
    ['eleven observers beside nine voters', (s) => Array.from({ length: 11 }).reduce<Scenario>((all) => addNode(all, true), setVoters(s, 9))],
    ['no latency', (s) => edit.setWorld(s, { latency: 0 })],
    ['more latency than any timeout', (s) => edit.setWorld(s, { latency: limits.latencyMs })],
    ['a fetch timeout of 0', (s) => inAll(s, FETCH, 0)],
    ['a fetch timeout of 1', (s) => inAll(s, FETCH, 1)],
    ['the longest fetch timeout', (s) => inAll(s, FETCH, 2 ** 31 - 1)],
    ['an election timeout of 0', (s) => inAll(s, ELECTION, 0)],
    ['a request timeout of 0', (s) => inAll(s, REQUEST, 0)],
    ['nothing but zeros', (s) => settingKeysIn({ lab: 'quorum' }).reduce((all, key) => inAll(all, key, 0), edit.setWorld(s, { latency: 0 }))],
  ])('%s', (_, change) => {
    for (const begins of ['steady', 'elected'] as const) {
      const scenario = setQuorum(change(every), { start: begins })
      expect(problemsOf(scenario)).toEqual([])
      scenario.variants.forEach((_variant, i) => {
        const { trace } = run(runInputOf(scenario, i, 20_000))
        expect(trace.eventCount).toBeGreaterThan(0)
      })
    }
  })

  const inAll = (scenario: Scenario, key: string, value: number): Scenario =>
    scenario.variants.reduce((edited, _, variant) => edit.setSetting(edited, variant, key, value), scenario)

  /** A scenario with variants from 4 generations of KRaft behavior. */
  const every: Scenario = {
    ...start,
    variants: ['3.7', '3.9.1', '4.1', '4.4'].map((kafka) => ({ name: kafka, kafka, config: {} })),
  }
})

describe('edits', () => {
  test('removing voters keeps their faults', () => {
    const fewer = setVoters(edit.addFault(start, { at: 5, kind: 'stop', node: 2, on: true }), 2)
    expect(fewer.world.nodes.map(({ name }) => name)).toEqual(['n1', 'n2'])
    expect(quorumFaultRemarks(fewer).map(({ text: description }) => description)).toEqual([
      'This fault has no effect, because controller 3 does not exist. The scenario has 2 nodes. Choose one of them, or add more.',
    ])
    expect(quorumFaultRemarks(setVoters(fewer, 3))).toEqual([])
  })

  test('removing a node renumbers later nodes, links and faults', () => {
    const scenario = setLinkLatency(setLinkLatency(start, 2, 0, 50), 1, 0, 70)
    const less = removeQuorumNode(edit.addFault(scenario, { at: 5, kind: 'cut link', node: 2, peer: 0, on: true }), 1)
    expect(less.world.workload).toEqual({ kind: 'quorum', start: 'steady', links: [{ from: 1, to: 0, latency: 50 }] })
    expect(less.world.faults.map(({ node, peer }) => [node, peer])).toEqual([
      [0, 2],
      [1, 0],
    ])
    expect(problemsOf(less)).toEqual([])
  })

  test('a quorum has 1 to 9 voters', () => {
    const one = setVoters(start, 1)
    expect(setObserver(one, 0, true)).toBe(one)
    expect(removeQuorumNode(one, 0)).toBe(one)
    const full = addNode(setVoters(start, 9), true)
    expect(setObserver(full, 9, false)).toBe(full)
    expect(addNode(full, false)).toBe(full)
    expect(setVoters(start, 99).world.nodes).toHaveLength(9)
  })

  test('at the node limit, observers become voters', () => {
    const full = Array.from({ length: 19 }).reduce<Scenario>((all) => addNode(all, true), setVoters(start, 1))
    const nine = setVoters(full, 9)
    expect(nine.world.nodes.map(({ observer }) => observer ?? false)).toEqual([
      ...Array(9).fill(false),
      ...Array(11).fill(true),
    ])
    expect(problemsOf(nine)).toEqual([])
  })

  test('editing a fault drops the fields that no longer apply', () => {
    const moved = edit.updateFault(start, 0, { node: 1 })
    expect(moved.world.faults[0]?.peer).toBeUndefined()
    const scenario = edit.addFault(start, {
      at: 0,
      kind: 'lose message',
      node: 1,
      message: 'Vote',
      toldAfter: 5,
      on: true,
    })
    const answer = edit.updateFault(scenario, 1, { message: 'Vote answer' })
    expect(answer.world.faults[1]?.toldAfter).toBeUndefined()
    expect(problemsOf(answer)).toEqual([])
  })

  test('changing the release keeps the switches and settings', () => {
    const scenario = edit.setSwitchOverrides(edit.setSetting(start, 1, FETCH, 900), 1, { preVote: 'asked' })
    const { variants } = edit.setKafkaRelease(scenario, 1, '4.2')
    expect(variants[1]).toEqual({
      name: 'Kafka 3.9.0, 2 s request timeout',
      kafka: '4.2',
      knobs: { preVote: 'asked' },
      config: { controller: { [FETCH]: 900 } },
    })
  })

  test('a quorum does not convert to another lab', () => {
    expect(convertToLab(start, 'client')).toBe(start)
    expect(convertToLab(presetScenario('two-dead-of-three'), 'quorum').lab).toBe('client')
  })
})

describe('links', () => {
  // biome-ignore format: a case is one line.
  test.each<[string, Scenario, string]>([
    ['a preset', start, 'c1.answer.1'],
    ['a setting', edit.setSetting(start, 1, FETCH, 1000), `c1.e.answer.1&v2.${FETCH}=1000.`],
    ['an observer', addNode(start, true), 'c1.e.answer.1&nodes=4&n4.observer=yes.'],
    ['a slow way', setLinkLatency(start, 1, 0, 300), 'c1.e.answer.1&links=2-1-300.'],
    ['another start', setQuorum(start, { start: 'elected' }), 'c1.e.answer.1&start=elected.'],
    ['the proposed bound', setQuorum(start, { proposedBound: true }), 'c1.e.answer.1&proposedBound=yes.'],
    ['a message', edit.updateFault(start, 0, { message: 'BeginQuorumEpoch', peer: 2, toldAfter: 20 }), 'c1.e.answer.1&f1.peer=3&f1.message=BeginQuorumEpoch&f1.toldAfter=20.'],
    ['a pause', edit.updateFault(start, 0, { kind: 'pause', until: 900, resumes: 'inbox' }), 'c1.e.answer.1&f1=pause,1,0-900&f1.resumes=inbox&f1.peer=&f1.message=.'],
    ['a rule', edit.setSwitchOverrides(start, 0, { preVote: 'asked' }), 'c1.e.answer.1&v1.knob.preVote=asked.'],
  ])('%s', (_, scenario, link) => {
    expect(encode(scenario).startsWith(link)).toBe(true)
    expect(decode(encode(scenario))).toEqual({ scenario })
  })

  test('what is decoded is what was encoded', () => {
    fc.assert(
      fc.property(anyQuorumScenario, (scenario) => {
        const link = encode(scenario)
        expect(link.length).toBeLessThanOrEqual(limits.linkLength)
        expect(decode(link)).toEqual({ scenario })
        expect(parse(JSON.parse(JSON.stringify(scenario)))).toEqual({ scenario })
      }),
      { numRuns: sampledRuns(60) },
    )
  })
})

test('any scenario runs to its end or its event limit', () => {
  fc.assert(
    fc.property(anyQuorumScenario, (scenario) => {
      scenario.variants.forEach((_, variant) => {
        expect(run(runInputOf(scenario, variant, 3000)).trace.eventCount).toBeGreaterThan(0)
      })
    }),
    { numRuns: sampledRuns(80) },
  )
})

test('a number typed for a setting is taken as Kafka takes it', () => {
  const of = (kafka: string) => ({ kafka, config: {} })
  expect(parseSetting(of('3.9.1'), FETCH, '0', FETCH, 'controller')).toEqual({ value: 0 })
  expect(parseSetting(of('3.9.1'), FETCH, '-1', FETCH, 'controller')).toMatchObject({ problem: { kafka: 'accepts' } })
  expect(parseSetting(of('4.1'), FETCH, '-1', FETCH, 'controller')).toMatchObject({ problem: { kafka: 'refuses' } })
  expect(parseSetting(of('4.1'), FETCH, 'soon', FETCH, 'controller')).toMatchObject({ problem: { kafka: 'refuses' } })
})

test('the lab opens with the lost response', () => expect(presetOf('thousand-at-200')?.title).toBe('One lost response'))
