// Kafka's client chooses its first broker at random, and that choice can decide the result. If one of three brokers is
// silent, only a client that tries it first has to wait for a timeout. So a scenario can fix the choice:
// `world.firstBroker` is the index of the broker to try first, and with `world.inOrder` the others follow as listed.
//
// This file reads those two fields, and declares the inputs with which the user edits them.

import type { ForcedChoice } from '../../../../analysis/results/labModel.ts'
import { firstBrokerField, inOrderField } from '../../../../base/scenario/declared/world.ts'
import type { Choice, Input } from '../../../../base/scenario/inputs/input.ts'
import { type Scenario, type Workload, type World, withWorld } from '../../../../base/scenario/scenario.ts'

const RANDOM = 'random'

/** Returns the indexes of the brokers that the client tries first, in order, as far as the scenario fixes them. */
export function firstBrokersOf(world: World): number[] {
  if (!choosesFirstBroker(world.workload)) return []
  const first = firstBrokerOf(world)
  const others = world.inOrder ? initialBrokers(world).filter((index) => index !== first) : []
  return first === undefined ? others : [first, ...others]
}

/** Returns what the scenario forces. Undefined if the client chooses at random, or has only one broker to choose. */
export function forcedChoiceIn({ world }: Scenario): ForcedChoice | undefined {
  const firstBrokers = firstBrokersOf(world)
  if (firstBrokers.length === 0 || initialBrokers(world).length <= 1) return undefined
  if (firstBrokers.length === 1) {
    const { name } = world.nodes[firstBrokers[0]]
    const text = `This scenario forces the client to try ${name} first.`
    return { text, qualifier: `that try ${name} first`, release: withRandomOrder }
  }
  const text = 'This scenario forces the order of the brokers.'
  return { text, qualifier: 'that try the brokers in order', release: withRandomOrder }
}

function withRandomOrder(scenario: Scenario): Scenario {
  const { firstBroker: _first, inOrder: _order, ...world } = scenario.world
  return { ...scenario, world }
}

/** Returns whether the first connection goes to any broker, and not to a leader or to one that the workload names. */
export function choosesFirstBroker(workload: Workload): boolean {
  // A new producer can ask any broker for its producer ID, even if it knows the leaders of its topic.
  if (workload.kind === 'produce') return !workload.topicKnown || workload.newProducer === true
  // These workloads name a broker to connect to, or the replicas of a partition.
  const namesBroker = 'node' in workload || 'replicas' in workload
  return !namesBroker
}

/** Returns `world.firstBroker`, unless the client does not know that broker at the start. */
export function firstBrokerOf(world: World): number | undefined {
  return initialBrokers(world).find((index) => index === world.firstBroker)
}

/** Returns the indexes of the brokers that the client knows at the start. */
export function initialBrokers({ nodes, workload }: World): number[] {
  const indexes = [...nodes.keys()]
  // A broker that has joined the cluster since the client's last metadata response is still unknown.
  if (knowsBrokers(workload)) return indexes.filter((index) => nodes[index].membership !== 'joined')
  return indexes.filter((index) => nodes[index].bootstrap)
}

/** Returns whether the client starts with the brokers of an earlier metadata response, and not its bootstrap servers. */
export function knowsBrokers(workload: Workload): boolean {
  // With `leader`, the client only reconnects to a leader. With `refresh`, it asks known brokers for new metadata.
  if (workload.kind === 'leader' || workload.kind === 'refresh') return true
  // A producer can start with its topic's metadata, and a consumer or an admin client with `known` brokers.
  if ('topicKnown' in workload && workload.topicKnown) return true
  return 'known' in workload && workload.known
}

/** Returns the inputs for the choice of brokers. With only one broker, there is no order and no list to choose. */
export function brokerInputs(scenario: Scenario): Input[] {
  const brokerCount = scenario.world.nodes.length
  if (brokerCount <= 1) return [firstBrokerInput]
  return [firstBrokerInput, inOrderInput, createBootstrapServersInput(brokerCount)]
}

/** Its values count from 1, like the default names of brokers. So the value '1' stands for the index 0. */
export const firstBrokerInput: Input = {
  id: 'firstBroker',
  label: firstBrokerField.label,
  help: firstBrokerField.help,
  isShared: true,
  path: () => 'world.firstBroker',
  choices({ world }) {
    const brokerChoices = initialBrokers(world).map((index): Choice => [String(index + 1), world.nodes[index].name])
    return [...brokerChoices, [RANDOM, RANDOM]]
  },
  get({ world }) {
    const index = firstBrokerOf(world)
    return index === undefined ? RANDOM : String(index + 1)
  },
  set(scenario, _variant, value) {
    const { firstBroker: _removed, ...world } = scenario.world
    if (value === RANDOM) return { ...scenario, world }
    return { ...scenario, world: { ...world, firstBroker: Number(value) - 1 } }
  },
}

const inOrderInput: Input = {
  id: 'inOrder',
  label: inOrderField.label ?? '',
  help: inOrderField.help ?? '',
  isShared: true,
  path: () => 'world.inOrder',
  choices: () => [
    ['yes', 'as listed'],
    ['no', RANDOM],
  ],
  get: ({ world }) => (world.inOrder ? 'yes' : 'no'),
  set(scenario, _variant, value) {
    const { inOrder: _removed, ...world } = scenario.world
    if (value !== 'yes') return { ...scenario, world }
    return { ...scenario, world: { ...world, inOrder: true } }
  },
}

function createBootstrapServersInput(brokerCount: number): Input {
  return {
    id: 'bootstrapServers',
    label: 'Bootstrap servers',
    help: 'The number of brokers in bootstrap.servers. With a value of 2, for example, the list has the first two brokers.',
    isShared: true,
    isImplied: true,
    bounds: { name: 'The number of bootstrap servers', min: 1, max: brokerCount, unit: '' },
    path: () => 'world.nodes.0.bootstrap',
    get: ({ world }) => world.nodes.filter((node) => node.bootstrap).length,
    set(scenario, _variant, count) {
      const nodes = scenario.world.nodes.map((node, index) => ({ ...node, bootstrap: index < Number(count) }))
      return withWorld(scenario, { nodes })
    },
  }
}
