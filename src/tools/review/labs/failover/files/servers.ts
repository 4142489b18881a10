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
import { assumeAutoCreatedSizes } from './createdTopic.ts'
import { isExpress } from './express.ts'
import type { Remarks } from './remarks.ts'
import type { Source } from './sources.ts'

const VOTERS = 'controller.quorum.voters'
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

/** The last release with both modes. */
const EITHER = '3.9'

/** Undefined if the settings of a server fit both modes. */
export function statedMode(given: Settings): Mode | undefined {
  const config = { component: 'broker', kafka: EITHER, given } as const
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

/** Whether the user has set a key, in the file or in its env_file. */
export const isKeySetByUser = ({ entries, defaults }: Source['section'], key: string): boolean =>
  [...entries, ...defaults.filter(({ source }) => source === INCLUDED)].some((each) => each.key === key)

/** A broker whose controllers are other processes, with a configuration of their own. */
export const isOnlyBroker = ({ config, section }: Source): boolean =>
  !mayHaveRole(config, 'controller') && isKeySetByUser(section, ROLES)

function withLayout(system: Scenario, servers: readonly Source[], remarks: Remarks): Scenario {
  // The roles that an operator sets are a stand-in.
  const layouts = servers.map((source) => ({
    source,
    ...source.section.layout,
    ...readClusterLayout((key) => (isKeySetByUser(source.section, key) ? source.config.given[key] : undefined)),
  }))
  let changed = system
  const take = ({ file, owner }: Source, key: string, value: string, change: Partial<Failover>): void => {
    changed = withWorkload(changed, change)
    remarks.applied.push({ file, component: owner, key, value })
  }
  const roles = layouts.find(({ combinedNodes }) => combinedNodes) ?? layouts.find((each) => 'combinedNodes' in each)
  if (roles) {
    const combinedNodes = roles.combinedNodes === true
    const rolesInDeployment = combinedNodes ? 'broker,controller' : 'broker'
    const rolesText = roles.source.section.layout ? rolesInDeployment : roles.source.config.given[ROLES]
    take(roles.source, ROLES, rolesText, { combinedNodes })
  }
  const { source, controllers = 0 } = layouts.find((each) => each.controllers) ?? {}
  if (source && controllers <= MAX_CONTROLLERS) take(source, 'controllers', String(controllers), { controllers })
  if (source && controllers !== failoverOf(changed).controllers) remarks.open.push({ key: VOTERS, reason: 'ignored' })
  // The address that a chart or an operator sets is a stand-in, so only entries count.
  for (const { key, value } of servers.flatMap(({ section }) => section.entries))
    if (suggestsSmallQuorum(key, value)) remarks.open.push({ key, reason: 'ignored' })
  return changed
}

/** Fields with their usual value are left out, as the parser does. */
export function withWorkload(system: Scenario, change: Partial<Failover>): Scenario {
  const workload = {
    kind: 'failover',
    ...storedValues(failoverFields, { ...system.world.workload, ...change }),
  } as const
  return withWorld(system, { workload })
}

type Stated = { readonly source: Source; readonly key: string; readonly value: number }

/** A server's default for new topics counts only if the size is stated nowhere. That of a controller comes first (ControllerServer). */
function statedNumber(
  sources: readonly Source[],
  keys: readonly [string, string],
  stated: number | undefined,
  remarks: Remarks,
): Stated | undefined {
  const [first, ...others] = (['topic', 'broker'] as const).flatMap((component, n) =>
    sources
      .toSorted((a, b) => Number(isOnlyBroker(a)) - Number(isOnlyBroker(b)))
      .flatMap((source) => {
        const { section, config } = source
        const value = Number(keys[n] === 'partitions' ? section.partitions : config.given[keys[n]])
        return config.component === component && Number.isInteger(value) && value > 0
          ? { source, key: keys[n], value }
          : []
      }),
  )
  if (first?.key === keys[1] && stated !== undefined) {
    if (first.value !== stated)
      remarks.note(
        first.source.file,
        `${first.key}=${first.value} is only a default for new topics. The review uses the topic’s own value of ${stated}.`,
      )
    return undefined
  }
  if (first?.key === keys[1] && isExpress(first.source) && keys[0] !== 'partitions')
    remarks.note(first.source.file, `With Express brokers of MSK, each topic has ${first.value} replicas.`)
  else if (first?.key === keys[1])
    remarks.note(first.source.file, `The review assumes that the topic was created with ${first.key}=${first.value}.`)
  for (const { source, key, value } of others)
    if (value !== first.value)
      remarks.note(source.file, `${key}=${value} is not used, because the topic has the value ${first.value}.`)
  return first
}

/** Sets an input, unless the lab cannot simulate the value. */
function withStated(system: Scenario, id: string, { source, key, value }: Stated, remarks: Remarks): Scenario {
  const input = inputOf(system, id) as Input
  const parsed = parseInput(input, system, 0, String(value), key)
  if ('problem' in parsed) {
    remarks.problem(source.file, `${key}=${value} cannot be simulated.`, parsed.problem.hint)
    return system
  }
  remarks.applied.push({
    file: source.file,
    component: id === 'nodes' ? 'cluster' : source.owner,
    key,
    value: String(value),
  })
  return setInput(system, input, [...system.variants.keys()], value)
}

function statedBrokers(sources: readonly Source[], remarks: Remarks): Stated | undefined {
  const counts = sources.flatMap((source) => {
    const { brokers } = source.section.context
    return brokers ? { source, key: 'brokers', ...brokers } : []
  })
  const first = counts.find(({ basis, value }) => basis !== 'guess' && value > 0)
  for (const { source, value, evidence } of counts)
    if (value !== first?.value)
      remarks.note(
        source.file,
        `This file suggests ${formatCount(value, 'broker')}, but the review does not use that number. ${evidence}`,
      )
  return first
}

function withSize(
  system: Scenario,
  sources: readonly Source[],
  omitted: readonly string[],
  remarks: Remarks,
): Scenario {
  const own = (id: 'replicas' | 'partitions'): number | undefined =>
    omitted.includes(id) || (id === 'replicas' && sources.some(isExpress)) ? undefined : failoverOf(system)[id]
  const nodes = statedBrokers(sources, remarks)
  const replicas = statedNumber(sources, ['replication.factor', 'default.replication.factor'], own('replicas'), remarks)
  if (replicas && replicas.value > 1 && isOnlyBroker(replicas.source))
    remarks.open.push({ key: replicas.key, reason: 'controller' })
  const partitions = statedNumber(sources, ['partitions', 'num.partitions'], own('partitions'), remarks)
  const unstated = (['replicas', 'partitions'] as const).filter(
    (id) => omitted.includes(id) && !{ replicas, partitions }[id],
  )
  const created = assumeAutoCreatedSizes(sources, unstated, remarks)
  let changed = Object.keys(created).length > 0 ? withWorkload(system, created) : system
  for (const [id, stated] of Object.entries({ nodes, replicas, partitions }))
    if (stated) changed = withStated(changed, id, stated, remarks)
  const workload = failoverOf(changed)
  const brokers = changed.world.nodes.length
  if (workload.replicas > brokers && replicas && !nodes) {
    remarks.note(replicas.source.file, `The system now has ${workload.replicas} brokers, one for each replica.`)
    return setNodeCount(changed, workload.replicas)
  }
  if (!nodes) return changed
  if (workload.replicas > brokers && replicas)
    remarks.problem(
      replicas.source.file,
      `${replicas.key}=${replicas.value} needs more than ${formatCount(brokers, 'broker')}.`,
      'Add brokers, or use fewer replicas.',
    )
  else if (workload.replicas > brokers)
    remarks.note(nodes.source.file, `The topic now has ${formatCount(brokers, 'replica')}, one on each broker.`)
  const limited = (['replicas', 'zones', 'coordinator'] as const).filter((id) => workload[id] > brokers)
  return withWorkload(changed, Object.fromEntries(limited.map((id) => [id, brokers])))
}

/** The system with the mode, the size and the controllers that the files state. */
export function withCluster(
  system: Scenario,
  sources: readonly Source[],
  omitted: readonly string[],
  remarks: Remarks,
): Scenario {
  const servers = sources.filter(({ config }) => config.component === 'broker')
  return withLayout(withSize(withStatedMode(system, servers, remarks), sources, omitted, remarks), servers, remarks)
}
