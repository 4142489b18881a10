// The brokers that a scenario makes the client try first, and their inputs.

import { firstBrokerField, inOrderField } from '../../../../base/scenario/declared/world.ts'
import type { Choice, Input } from '../../../../base/scenario/inputs/input.ts'
import { type Scenario, type Workload, type World, withWorld } from '../../../../base/scenario/scenario.ts'

const RANDOM = 'random'

/** Whether the client starts with the brokers of an earlier metadata response instead of its bootstrap servers. */
export const knowsBrokers = (workload: Workload): boolean =>
  workload.kind === 'leader' ||
  workload.kind === 'refresh' ||
  ('topicKnown' in workload && workload.topicKnown) ||
  ('known' in workload && workload.known)

/** Whether the first connection goes to any broker, and not to a leader or to the one that the workload names. */
export const choosesFirstBroker = (workload: Workload): boolean =>
  workload.kind === 'produce'
    ? !workload.topicKnown || workload.newProducer === true
    : !('node' in workload || 'replicas' in workload)

/** The indexes of the brokers that the client knows at the start. */
export const initialBrokers = ({ nodes, workload }: World): number[] =>
  nodes.flatMap(({ bootstrap, membership }, index) =>
    (knowsBrokers(workload) ? membership !== 'joined' : bootstrap) ? index : [],
  )

/** `world.firstBroker`, unless the client does not know that broker at the start. */
export const firstBrokerOf = (world: World): number | undefined =>
  initialBrokers(world).find((index) => index === world.firstBroker)

/** The brokers of the first connection attempts, as far as the scenario fixes them. */
export function firstBrokersOf(world: World): number[] {
  if (!choosesFirstBroker(world.workload)) return []
  const first = firstBrokerOf(world)
  const others = world.inOrder ? initialBrokers(world).filter((index) => index !== first) : []
  return first === undefined ? others : [first, ...others]
}

/** Its values count from 1, like the default names of brokers. */
export const firstBrokerInput: Input = {
  id: 'firstBroker',
  label: firstBrokerField.label,
  help: firstBrokerField.help,
  isShared: true,
  path: () => 'world.firstBroker',
  choices: ({ world }) => [
    ...initialBrokers(world).map((index): Choice => [String(index + 1), world.nodes[index].name]),
    [RANDOM, RANDOM],
  ],
  get({ world }) {
    const index = firstBrokerOf(world)
    return index === undefined ? RANDOM : String(index + 1)
  },
  set(scenario, _, value) {
    const { firstBroker: __, ...world } = scenario.world
    return { ...scenario, world: value === RANDOM ? world : { ...world, firstBroker: Number(value) - 1 } }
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
  set(scenario, _, value) {
    const { inOrder: __, ...world } = scenario.world
    return { ...scenario, world: value === 'yes' ? { ...world, inOrder: true } : world }
  },
}

const bootstrapServersInput = (brokers: number): Input => ({
  id: 'bootstrapServers',
  label: 'Bootstrap servers',
  help: 'The number of brokers in bootstrap.servers. Setting it lists the first ones.',
  isShared: true,
  isImplied: true,
  bounds: { name: 'The number of bootstrap servers', min: 1, max: brokers, unit: '' },
  path: () => 'world.nodes.0.bootstrap',
  get: ({ world }) => world.nodes.filter(({ bootstrap }) => bootstrap).length,
  set: (scenario, _, count) =>
    withWorld(scenario, { nodes: scenario.world.nodes.map((node, n) => ({ ...node, bootstrap: n < Number(count) })) }),
})

export const brokerInputs = ({ world: { nodes } }: Scenario): Input[] =>
  nodes.length > 1 ? [firstBrokerInput, inOrderInput, bootstrapServersInput(nodes.length)] : [firstBrokerInput]
