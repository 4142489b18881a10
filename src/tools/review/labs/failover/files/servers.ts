// What the settings of servers and topics tell about the cluster: its mode, its size and its controllers.

import { INCLUDED } from '../../../../../analysis/configFiles/includedValues.ts'
import { mayHaveRole } from '../../../../../analysis/configFiles/serverRoles.ts'
import { formatCount } from '../../../../../base/core/text/grammar.ts'
import {
  CONTROLLER_ADDRESSES,
  suggestsSmallQuorum,
  ZOOKEEPER_ADDRESSES,
} from '../../../../../base/kafka/settings/effects.ts'
import type { Settings } from '../../../../../base/kafka/verdicts/types.ts'
import { setNodeCount } from '../../../../../base/scenario/edit/edit.ts'
import type { Open } from '../../../../../base/scenario/edit/openSettings.ts'
import { storedValues } from '../../../../../base/scenario/fields/fieldSet.ts'
import { readClusterLayout } from '../../../../../base/scenario/file/accounts.ts'
import { type Input, parseInput } from '../../../../../base/scenario/inputs/input.ts'
import { inputOf, setInput } from '../../../../../base/scenario/inputs/inputs.ts'
import { type Scenario, withWorld } from '../../../../../base/scenario/scenario.ts'
import { modeOf, modesOf } from '../../../../../labs/failover/behavior/releases.ts'
import { withMode } from '../../../../../labs/failover/scenario/inputs.ts'
import {
  type Failover,
  failoverFields,
  failoverOf,
  MAX_CONTROLLERS,
} from '../../../../../labs/failover/scenario/types.ts'
import type { Mode } from '../../../../../simulation/cluster/input/behavior.ts'
import { showsKRaft } from '../../../../doctor/cluster.ts'
import { modeIn } from '../../../../doctor/labs/failover/timers.ts'
import { assumeAutoCreatedSizes, type TopicSize } from './createdTopic.ts'
import { isExpress } from './express.ts'
import type { Remarks } from './remarks.ts'
import type { Source } from './sources.ts'

export const VOTERS = 'controller.quorum.voters'
export const RACK = 'broker.rack'
export const ROLES = 'process.roles'

/** The keys that this file reads, by component. */
export const clusterKeys: { readonly [component: string]: readonly string[] | undefined } = {
  topic: ['replication.factor'],
  broker: [
    'default.replication.factor',
    'num.partitions',
    ROLES,
    VOTERS,
    RACK,
    ZOOKEEPER_ADDRESSES,
    CONTROLLER_ADDRESSES,
  ],
}

const LAST_RELEASE_WITH_BOTH_MODES = '3.9'

/** The key of each size in a topic's file, and that of the servers' default for new topics. */
const SIZE_KEYS = {
  replicas: { topic: 'replication.factor', broker: 'default.replication.factor' },
  partitions: { topic: 'partitions', broker: 'num.partitions' },
} as const

type StatedNumber = { readonly source: Source; readonly key: string; readonly value: number }

/** Returns the system with the mode, the size and the controllers that the files state. */
export function withCluster(
  system: Scenario,
  sources: readonly Source[],
  omitted: readonly string[],
  remarks: Remarks,
  isSingleNode = false,
): Scenario {
  const servers = sources.filter(({ config }) => config.component === 'broker')
  const systemInMode = withStatedMode(system, servers, remarks)
  const sizedSystem = withSize(systemInMode, sources, omitted, remarks)
  if (!isSingleNode) remarks.open.push(...listSmallQuorums(servers))
  return withLayout(sizedSystem, servers, remarks)
}

/** Returns the mode that the settings of a server show, or undefined if they fit both modes. */
export function statedMode(given: Settings): Mode | undefined {
  const config = { component: 'broker', kafka: LAST_RELEASE_WITH_BOTH_MODES, given } as const
  if (modeIn(config) === 'ZooKeeper') return 'ZooKeeper'
  return showsKRaft(config) ? 'KRaft' : undefined
}

function withStatedMode(system: Scenario, servers: readonly Source[], remarks: Remarks): Scenario {
  const server = servers.find(({ config }) => statedMode(config.given))
  const mode = server && statedMode(server.config.given)
  if (!mode) return system
  remarks.applied.push({ file: server.file, component: 'cluster', key: 'mode', value: mode })
  const variants = system.variants.map((variant) => {
    if (modesOf(variant.kafka).includes(mode)) return withMode(variant, mode)
    remarks.note(server.file, `This file is for ${mode}, but Kafka ${variant.kafka} runs with ${modeOf(variant)}.`)
    return variant
  })
  return { ...system, variants }
}

/** Returns whether the user has set a key, in the file or in its env_file. */
export function isKeySetByUser({ entries, defaults }: Source['section'], key: string): boolean {
  const includedEntries = defaults.filter(({ source }) => source === INCLUDED)
  return [...entries, ...includedEntries].some((entry) => entry.key === key)
}

/** Returns whether a broker's controllers are other processes, with a configuration of their own. */
export const isOnlyBroker = ({ config, section }: Source): boolean =>
  !mayHaveRole(config, 'controller') && isKeySetByUser(section, ROLES)

/** Returns the system with the roles of its nodes and the number of its controllers. */
function withLayout(system: Scenario, servers: readonly Source[], remarks: Remarks): Scenario {
  const layouts = servers.map((source) => {
    // The roles that an operator sets are a stand-in.
    const readUserValue = (key: string) => (isKeySetByUser(source.section, key) ? source.config.given[key] : undefined)
    return { source, ...source.section.layout, ...readClusterLayout(readUserValue) }
  })
  let changed = system
  const apply = ({ file, owner }: Source, key: string, value: string, change: Partial<Failover>): void => {
    changed = withWorkload(changed, change)
    remarks.applied.push({ file, component: owner, key, value })
  }

  const layoutsWithRoles = layouts.filter(({ combinedNodes }) => combinedNodes !== undefined)
  const roles = layoutsWithRoles.find(({ combinedNodes }) => combinedNodes) ?? layoutsWithRoles.at(0)
  if (roles) {
    const { source, combinedNodes = false } = roles
    const rolesInDeployment = combinedNodes ? 'broker,controller' : 'broker'
    const rolesText = source.section.layout ? rolesInDeployment : source.config.given[ROLES]
    apply(source, ROLES, rolesText, { combinedNodes })
  }

  const quorum = layouts.find(({ controllers }) => controllers)
  if (quorum?.controllers) {
    const { source, controllers } = quorum
    if (controllers <= MAX_CONTROLLERS) apply(source, 'controllers', String(controllers), { controllers })
    if (controllers !== failoverOf(changed).controllers) remarks.open.push({ key: VOTERS, reason: 'ignored' })
  }
  return changed
}

/** The address that a chart or an operator sets is a stand-in, so only entries count. */
function listSmallQuorums(servers: readonly Source[]): Open[] {
  const entries = servers.flatMap(({ section }) => section.entries)
  return entries
    .filter(({ key, value }) => suggestsSmallQuorum(key, value))
    .map(({ key }) => ({ key, reason: 'ignored' }))
}

/** Returns the system with a changed workload. Fields with their usual value are left out, as the parser does. */
export function withWorkload(system: Scenario, change: Partial<Failover>): Scenario {
  const values = storedValues(failoverFields, { ...system.world.workload, ...change })
  return withWorld(system, { workload: { kind: 'failover', ...values } })
}

/** Returns the system with its numbers of brokers, replicas and partitions. `omitted` has the sizes that the user has not given. */
function withSize(
  system: Scenario,
  sources: readonly Source[],
  omitted: readonly string[],
  remarks: Remarks,
): Scenario {
  const workload = failoverOf(system)
  const hasOwnReplicas = !omitted.includes('replicas') && !sources.some(isExpress)
  const ownReplicas = hasOwnReplicas ? workload.replicas : undefined
  const ownPartitions = omitted.includes('partitions') ? undefined : workload.partitions

  const nodes = findBrokerCount(system, sources, remarks)
  const replicas = findTopicSize(sources, 'replicas', ownReplicas, remarks)
  if (replicas && replicas.value > 1 && isOnlyBroker(replicas.source))
    remarks.open.push({ key: replicas.key, reason: 'controller' })
  const partitions = findTopicSize(sources, 'partitions', ownPartitions, remarks)

  const stated = { nodes, replicas, partitions }
  const unstatedSizes = (['replicas', 'partitions'] as const).filter((size) => omitted.includes(size) && !stated[size])
  const assumedSizes = assumeAutoCreatedSizes(sources, unstatedSizes, system.world.nodes.length, remarks)
  let changed = Object.keys(assumedSizes).length > 0 ? withWorkload(system, assumedSizes) : system
  for (const [id, number] of Object.entries(stated)) if (number) changed = withStated(changed, id, number, remarks)

  if (nodes) return fitToBrokers(changed, nodes, replicas, remarks)
  return replicas ? addBrokersForReplicas(changed, replicas, remarks) : changed
}

function findBrokerCount(system: Scenario, sources: readonly Source[], remarks: Remarks): StatedNumber | undefined {
  const counts = []
  for (const source of sources) {
    const { brokers } = source.section.context
    if (brokers) counts.push({ source, key: 'brokers', ...brokers })
  }
  const used = counts.find(({ basis, value }) => basis !== 'guess' && value > 0)
  for (const { source, value, evidence } of counts)
    if (value !== (used?.value ?? system.world.nodes.length))
      remarks.note(
        source.file,
        `This file suggests ${formatCount(value, 'broker')}, but the review does not use that number. ${evidence}`,
      )
  return used
}

/** Returns a size of the topic from the files. A server's default counts only if the system has no `ownValue`. */
function findTopicSize(
  sources: readonly Source[],
  size: TopicSize,
  ownValue: number | undefined,
  remarks: Remarks,
): StatedNumber | undefined {
  const [first, ...others] = listStatedSizes(sources, size)
  if (!first) return undefined
  if (first.key === SIZE_KEYS[size].broker) {
    const { file } = first.source
    const setting = `${first.key}=${first.value}`
    if (ownValue === first.value) return undefined
    if (ownValue !== undefined) {
      remarks.note(
        file,
        `${setting} is only a default for new topics. The review uses the topic’s own value of ${ownValue}.`,
      )
      return undefined
    }
    if (size === 'replicas' && isExpress(first.source))
      remarks.note(file, `With Express brokers of MSK, each topic has ${first.value} replicas.`)
    else remarks.note(file, `The review assumes that the topic was created with ${setting}.`)
  }
  for (const { source, key, value } of others)
    if (value !== first.value)
      remarks.note(source.file, `${key}=${value} is not used, because the topic has the value ${first.value}.`)
  return first
}

/** Returns the topics' values, and then the servers' defaults. That of a controller comes first (ControllerServer). */
function listStatedSizes(sources: readonly Source[], size: TopicSize): StatedNumber[] {
  const controllersFirst = sources.toSorted((a, b) => Number(isOnlyBroker(a)) - Number(isOnlyBroker(b)))
  const stated: StatedNumber[] = []
  for (const [component, key] of Object.entries(SIZE_KEYS[size])) {
    for (const source of controllersFirst.filter(({ config }) => config.component === component)) {
      const value = Number(key === 'partitions' ? source.section.partitions : source.config.given[key])
      if (Number.isInteger(value) && value > 0) stated.push({ source, key, value })
    }
  }
  return stated
}

/** Sets an input, unless the lab cannot simulate the value. */
function withStated(system: Scenario, id: string, { source, key, value }: StatedNumber, remarks: Remarks): Scenario {
  const input = inputOf(system, id) as Input
  const parsed = parseInput(input, system, 0, String(value), key)
  if ('problem' in parsed) {
    remarks.problem(source.file, `${key}=${value} cannot be simulated.`, parsed.problem.hint)
    return system
  }
  const component = id === 'nodes' ? 'cluster' : source.owner
  remarks.applied.push({ file: source.file, component, key, value: String(value) })
  return setInput(system, input, [...system.variants.keys()], value)
}

/** Lowers the numbers that cannot exceed the stated number of brokers. */
function fitToBrokers(
  system: Scenario,
  nodes: StatedNumber,
  replicas: StatedNumber | undefined,
  remarks: Remarks,
): Scenario {
  const workload = failoverOf(system)
  const brokers = system.world.nodes.length
  const hasTooManyReplicas = workload.replicas > brokers
  if (hasTooManyReplicas && replicas)
    remarks.problem(
      replicas.source.file,
      `${replicas.key}=${replicas.value} needs more than ${formatCount(brokers, 'broker')}.`,
      'Add brokers, or use fewer replicas.',
    )
  else if (hasTooManyReplicas)
    remarks.note(nodes.source.file, `The topic now has ${formatCount(brokers, 'replica')}, one on each broker.`)
  const excessiveFields = (['replicas', 'zones', 'coordinator'] as const).filter((id) => workload[id] > brokers)
  return withWorkload(system, Object.fromEntries(excessiveFields.map((id) => [id, brokers])))
}

function addBrokersForReplicas(system: Scenario, { source }: StatedNumber, remarks: Remarks): Scenario {
  const { replicas } = failoverOf(system)
  if (replicas <= system.world.nodes.length) return system
  remarks.note(source.file, `The system now has ${replicas} brokers, one for each replica.`)
  return setNodeCount(system, replicas)
}
