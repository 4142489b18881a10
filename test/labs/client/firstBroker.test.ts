import { describe, expect, test } from 'vitest'
import { kindOf, subjectOf, type Trace } from '../../../src/base/core/trace/trace.ts'
import { clientReleases } from '../../../src/base/kafka/releases.ts'
import { missingClientProblem } from '../../../src/base/kafka/settings/settings.ts'
import { removeNode, setNode, setNodeCount, setSeed, setSetting } from '../../../src/base/scenario/edit/edit.ts'
import { fromValue, toFile } from '../../../src/base/scenario/file.ts'
import { parseInput } from '../../../src/base/scenario/inputs/input.ts'
import { inputOf } from '../../../src/base/scenario/inputs/inputs.ts'
import { componentOf, labOf } from '../../../src/base/scenario/labs.ts'
import { decode, encode } from '../../../src/base/scenario/link/link.ts'
import { parse } from '../../../src/base/scenario/parse/parse.ts'
import { type Scenario, type Workload, withWorld } from '../../../src/base/scenario/scenario.ts'
import { digestOf } from '../../../src/entry/cli/engines/digest.ts'
import { firstBrokerInput } from '../../../src/labs/shared/client/scenario/firstBroker.ts'
import { CONNECT } from '../../../src/simulation/client/trace/events.ts'
import { clientScenario, fault } from '../../support/client/scenario.ts'
import { labs } from '../../support/labs.ts'
import { modelOf, run, runInputOf, traceOf } from '../../support/run.ts'

const seeds = Array.from({ length: 16 }, (_, i) => i + 1)
const send = { kind: 'produce', partitions: 1, topicKnown: false, calls: [{ at: 0, what: 'send' }] } as const

/** 4 brokers that refuse connections, so that a client makes many choices. */
const refusing = (kafka: string, workload: Workload): Scenario =>
  clientScenario(4, 250, [[kafka]], { workload, faults: [1, 2, 3, 4].map((broker) => fault(broker, 'refuse')) })

const startingWith = (scenario: Scenario, firstBroker: number): Scenario => withWorld(scenario, { firstBroker })

/** The indexes of the brokers that the client tries, in order. */
const tried = (trace: Trace): number[] =>
  Array.from({ length: trace.eventCount }, (_, event) => event)
    .filter((event) => kindOf(trace, event) === CONNECT)
    .map((event) => Number(/broker (\d)/.exec(trace.subjects[subjectOf(trace, event)].name)?.[1]) - 1)

const choosing: readonly Workload[] = [
  { kind: 'send' },
  { kind: 'send', newProducer: true },
  { kind: 'refresh' },
  send,
  { ...send, newProducer: true },
  { kind: 'consumer', known: false },
  { kind: 'consumer', known: true },
  { kind: 'admin', known: false },
  { kind: 'admin', known: true },
]

describe.each(clientReleases.map(({ id }) => id))('Kafka %s', (kafka) => {
  const scenarios = choosing
    .filter((workload) => !missingClientProblem(kafka, componentOf(workload)))
    .map((workload) => refusing(kafka, workload))
    .map((each) => ('newProducer' in each.world.workload ? setSetting(each, 0, 'enable.idempotence', 'true') : each))

  test('tries the first broker first, with any seed', () => {
    for (const scenario of scenarios)
      for (const seed of seeds) {
        const input = runInputOf(startingWith(scenario, seed % 4), 0)
        expect(tried(run({ ...input, seed }).trace)[0], JSON.stringify([scenario.world.workload, seed])).toBe(seed % 4)
      }
  })

  test('has the same run if the seed makes the same choice', () => {
    for (const scenario of scenarios)
      for (const seeded of seeds.slice(0, 4).map((seed) => setSeed(scenario, seed))) {
        const random = traceOf(seeded)
        expect(digestOf([traceOf(startingWith(seeded, tried(random)[0]))])).toBe(digestOf([random]))
      }
  })
})

const triedWithSeeds = (scenario: Scenario): number[][] => seeds.map((seed) => tried(traceOf(setSeed(scenario, seed))))

test.each(['0.9', '2.6', '4.4'])('the second choice of Kafka %s stays random', (kafka) => {
  const orders = triedWithSeeds(startingWith(refusing(kafka, { kind: 'send' }), 2))
  expect(new Set(orders.map(([, second]) => second)).size).toBeGreaterThanOrEqual(3)
})

test('Kafka 0.8.2 keeps the offset that found the first broker', () =>
  expect(new Set(triedWithSeeds(startingWith(refusing('0.8.2', { kind: 'send' }), 2)).flat())).toEqual(new Set([2])))

test('a new producer that knows its topic asks the first broker for its ID', () => {
  const scenario = startingWith(refusing('4.4', { ...send, topicKnown: true, newProducer: true }), 2)
  expect(new Set(triedWithSeeds(scenario).map(([first]) => first))).toEqual(new Set([2]))
})

test('the index counts all brokers, not only the bootstrap servers', () => {
  const scenario = startingWith(setNode(refusing('4.4', { kind: 'send' }), 0, { bootstrap: false }), 2)
  expect(new Set(triedWithSeeds(scenario).map(([first]) => first))).toEqual(new Set([2]))
})

test.each([
  ['a client that connects to its leader', refusing('2.6', { kind: 'leader', node: 0 })],
  ['a client that is already connecting', refusing('2.6', { kind: 'busy', node: 0 })],
  ['a producer that knows its topic', refusing('2.6', { ...send, topicKnown: true })],
  ['a broker that is no bootstrap server', setNode(refusing('2.6', { kind: 'send' }), 2, { bootstrap: false })],
  [
    'a broker that the client does not know',
    setNode(refusing('2.6', { kind: 'refresh' }), 2, { membership: 'joined' }),
  ],
])('it has no effect on %s, and the description leaves it out', (_, scenario) => {
  expect(triedWithSeeds(startingWith(scenario, 2))).toEqual(triedWithSeeds(scenario))
  expect(modelOf(scenario).describe(startingWith(scenario, 2))).toEqual(modelOf(scenario).describe(scenario))
})

describe.each(['client', 'requests'])('in the lab %s', (lab) => {
  const { blank } = labOf({ lab })
  const second = startingWith(blank, 1)

  test('a link and a file keep it', () => {
    expect(encode(second)).toContain('firstBroker=2')
    for (const scenario of [blank, second]) {
      expect(decode(encode(scenario))).toEqual({ scenario })
      expect(fromValue(JSON.parse(toFile(scenario)))).toMatchObject({ scenario })
    }
  })

  test('a file without it keeps the random choice', () =>
    expect(fromValue({ lab, world: {} })).not.toHaveProperty('scenario.world.firstBroker'))

  test('a broker that does not exist is a problem', () =>
    expect(parse(startingWith(blank, 3))).toEqual({
      problems: [
        { path: 'world.firstBroker', what: 'Broker 4 (index 3) does not exist.', hint: 'Use an index from 0 to 2.' },
      ],
    }))

  test('its input takes a number from 1, a name or "random"', () => {
    expect(inputOf(blank, 'firstBroker')).toBe(firstBrokerInput)
    const set = (scenario: Scenario, text: string) => {
      const parsed = parseInput(firstBrokerInput, scenario, 0, text, '')
      return 'problem' in parsed ? parsed.problem.hint : firstBrokerInput.set(scenario, [0], parsed.value)
    }
    expect([set(blank, '2'), set(blank, 'Broker 2'), set(second, 'random')]).toStrictEqual([second, second, blank])
    expect(set(setNode(blank, 1, { bootstrap: false }), '2')).toBe('Use "1", "3" or "random".')
  })

  test('the description names it', () =>
    expect(modelOf(second).describe(second).join(' ')).toContain('The client’s first choice is broker 2.'))

  test('it follows the removal of brokers', () => {
    expect([0, 1, 2].map((node) => removeNode(second, node).world.firstBroker)).toEqual([0, 0, 1])
    expect(removeNode(setNode(second, 0, { bootstrap: false }), 1).world.firstBroker).toBe(1)
    expect(setNodeCount(startingWith(blank, 2), 1).world.firstBroker).toBe(0)
    expect(removeNode(blank, 0).world).not.toHaveProperty('firstBroker')
  })
})

test.each(labs.filter(({ world }) => world !== 'all'))('the lab $name has no first broker', ({ blank }) => {
  expect(inputOf(blank, 'firstBroker')).toBeUndefined()
  expect(parse(startingWith(blank, 0))).toMatchObject({ problems: [{ path: 'world.firstBroker' }] })
})
