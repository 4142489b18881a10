// The list behind "Choose a timeout", and the systems that it opens.

import { expect, test } from 'vitest'
import { choiceGroups, choiceWithKey, clientsOfChoice, timeoutChoices } from '../../../src/analysis/choose/choices.ts'
import { isListedSystem, scenarioOfChoice } from '../../../src/analysis/choose/listedSystem.ts'
import { perform } from '../../../src/analysis/results/runScenario.ts'
import { readSweepQuestion } from '../../../src/analysis/sweep/question.ts'
import { sidesAnswersOf } from '../../../src/analysis/sweep/sides/answer/answer.ts'
import { readSides, twoSidedTimersOf } from '../../../src/analysis/sweep/sides/sides.ts'
import { describeTestedSystem } from '../../../src/analysis/sweep/sides/system.ts'
import { sweepOf } from '../../../src/analysis/sweep/sweep.ts'
import { setClient } from '../../../src/base/scenario/edit/clients.ts'
import { allPresets, basePresetOf } from '../../../src/base/scenario/findPreset.ts'
import { labOf, partOf } from '../../../src/base/scenario/labs.ts'
import { decode, encode } from '../../../src/base/scenario/link/link.ts'
import { withOptions } from '../../../src/entry/cli/scenarioOptions.ts'
import { isSampled } from '../../support/sample.ts'
import '../../support/labParts.ts'

const SESSION = 'session.timeout.ms'
const FETCH = 'controller.quorum.fetch.timeout.ms'
const forms = timeoutChoices().flatMap((choice) =>
  clientsOfChoice(choice).map((client) => [choice.key, client, choice]),
)
const edited = (key, ...set) => withOptions(scenarioOfChoice(choiceWithKey(key)), { set }).scenario

test('the list has each timeout that has a safe range in any example', () => {
  const keys = allPresets().flatMap(({ scenario }) => twoSidedTimersOf(scenario).map(({ timer }) => timer.input))
  expect([...new Set(keys)].filter((key) => !choiceWithKey(key))).toEqual([])
  expect(choiceGroups().map(({ owner, choices }) => [owner, choices.length])).toEqual([
    ['Producer', 4],
    ['Consumer', 4],
    ['Admin client', 1],
    ['Broker', 3],
    ['Controller', 1],
  ])
})

test.each(forms)('%s with %s opens without faults, with defaults, and has a readable link', (key, client, choice) => {
  const scenario = scenarioOfChoice(choice, client)
  expect(choiceWithKey(key, scenario)).toBe(choice)
  const newest = labOf(scenario).releases.findLast(({ draft }) => !draft).id
  expect(scenario.variants.map(({ kafka }) => kafka)).toEqual([key.startsWith('zookeeper') ? '3.9' : newest])
  expect(scenario.world.faults).toEqual([])
  expect(basePresetOf(scenario)).toBeUndefined()
  expect(describeTestedSystem(scenario, readSides(scenario, scenario.bothSides))).toMatch(/ and default settings\.$/)
  const link = encode(scenario)
  expect(link).toMatch(/^c1\.e\..{1,295}$/)
  expect(decode(link).scenario).toEqual(scenario)
  expect(isListedSystem(decode(link).scenario, choice)).toBe(true)
})

const quickForms = forms.filter(([key]) => key === SESSION)

test.each(isSampled ? quickForms : forms)('%s with %s opens with a range around its default', (_, client, choice) => {
  const scenario = scenarioOfChoice(choice, client)
  const [answer] = sidesAnswersOf(perform(sweepOf(readSweepQuestion(partOf(scenario.lab, 'model'), scenario))))
  const { defaultValue, variant } = answer
  expect(variant.safe.filter(({ from, to }) => from < defaultValue && defaultValue < to)).toHaveLength(1)
})

test('a system stays that of the list with another client or value of its timeout, but not after another edit', () => {
  const choice = choiceWithKey('socket.timeout.ms')
  const shorter = edited(choice.key, 'request.timeout.ms=10000')
  expect(isListedSystem(shorter, choice)).toBe(true)
  expect(isListedSystem(setClient(shorter, 0, 'producer', 'librdkafka'), choice)).toBe(true)
  expect(isListedSystem(edited(choice.key, 'acks=1'), choice)).toBe(false)
  expect(isListedSystem(edited(choice.key, 'nodes=5'), choice)).toBe(false)
})

// biome-ignore format: one line a case.
test.each([
  [SESSION, [], 'Kafka 4.4, 3 Java consumers, the classic protocol and default settings'],
  [SESSION, ['session.timeout.ms=20000', 'heartbeat.interval.ms=3000'], 'Kafka 4.4, 3 Java consumers, the classic protocol and default settings'],
  [SESSION, ['nodes=1', 'consumerClient=librdkafka', 'heartbeat.interval.ms=1000'], 'Kafka 4.4, 1 librdkafka consumer, the classic protocol and heartbeat.interval.ms=1000'],
  [SESSION, ['enable.auto.commit=false'], 'Kafka 4.4, 3 Java consumers, the classic protocol, commitSync() instead of auto-commit and otherwise default settings'],
  ['group.consumer.session.timeout.ms', [], 'Kafka 4.4, 3 Java consumers, the consumer protocol and default settings'],
  ['max.block.ms', ['jitter=off'], 'Kafka 4.4, 3 brokers, a Java producer and default settings'],
  ['zookeeper.session.timeout.ms', ['replicas=2'], 'Kafka 3.9 on ZooKeeper, 3 brokers, 3 partitions with 2 replicas, a Java producer and default settings'],
  ['request.timeout.ms', ['producerClient=librdkafka', 'message.timeout.ms=90000'], 'Kafka 4.4, 3 brokers, 1 partition, a librdkafka producer and message.timeout.ms=90000'],
  ['request.timeout.ms', ['acks=1', 'retries=3', 'linger.ms=50', 'batch.size=1000', 'min.insync.replicas=2'], 'Kafka 4.4, 3 brokers, 1 partition, a Java producer, retries=3, linger.ms=50, acks=1 and 2 more changed settings'],
  [FETCH, ['latency=50', 'followerOffset=100'], 'Kafka 4.4, 3 controllers, a latency of 50 ms, followers that fetch 100 ms apart and otherwise default settings'],
])('the system of %s with %j is named', (timeout, set, expected) => {
  const system = edited(timeout, ...set)
  expect(describeTestedSystem(system, readSides(system, { timeout }))).toBe(`Tested with ${expected}.`)
})
