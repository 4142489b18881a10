// What the settings of servers and topics tell about the cluster: its mode, its size and its controllers.

import { mayHaveRole, showsKRaft } from '../../../../analysis/doctor/cluster.ts'
import { formatCount } from '../../../../base/core/text/grammar.ts'
import type { Settings } from '../../../../base/kafka/verdicts/types.ts'
import { setNodeCount } from '../../../../base/scenario/edit/edit.ts'
import { storedValues } from '../../../../base/scenario/fields/fieldSet.ts'
import { type Input, parseInput } from '../../../../base/scenario/inputs/input.ts'
import { inputOf, setInput } from '../../../../base/scenario/inputs/inputs.ts'
import { type Scenario, withWorld } from '../../../../base/scenario/scenario.ts'
import type { Mode } from '../../behavior/behavior.ts'
import { modeOf, modesOf } from '../../behavior/releases.ts'
import { electionOf, modeIn } from '../../doctor/timers.ts'
import { withMode } from '../../scenario/inputs.ts'
import { CONTROLLERS, type Failover, failoverFields, failoverOf } from '../../scenario/types.ts'
import type { Remarks } from './remarks.ts'
import type { Source } from './sources.ts'

const FETCH = 'controller.quorum.fetch.timeout.ms'
const ELECTION = 'controller.quorum.election.timeout.ms'
const VOTERS = 'controller.quorum.voters'
const ROLES = 'process.roles'

/** The keys that this file reads, by component. */
export const clusterKeys: { readonly [component: string]: readonly string[] | undefined } = {
  topic: ['replication.factor'],
  broker: ['default.replication.factor', 'num.partitions', ROLES, VOTERS, FETCH, ELECTION],
}

/** The last release with both modes. */
const EITHER = '3.9'

/** Undefined if the settings of a server fit both modes. */
export function statedMode(given: Settings): Mode | undefined {
  const config = { component: 'broker', kafka: EITHER, given } as const
  return modeIn(config) === 'ZooKeeper' ? 'ZooKeeper' : showsKRaft(config) ? 'KRaft' : undefined
}

function withStatedMode(system: Scenario, servers: readonly Source[], remarks: Remarks): Scenario {
  const server = servers.find(({ config }) => statedMode(config.given))
  const mode = server && statedMode(server.config.given)
  if (!mode) return system
  remarks.applied.push({ file: server.file, component: 'cluster', key: 'mode', value: mode })
  const variants = system.variants.map((variant) => {
    if (modesOf(variant.kafka).includes(mode)) return withMode(variant, mode)
    remarks.note(server.file, `It is for ${mode}, but Kafka ${variant.kafka} runs with ${modeOf(variant)}.`)
    return variant
  })
  return { ...system, variants }
}

function withControllers(system: Scenario, servers: readonly Source[], remarks: Remarks): Scenario {
  const controllers = servers.filter(({ config }) => mayHaveRole(config, 'controller'))
  const isCombined = ({ config }: Source): boolean => mayHaveRole(config, 'broker') && mayHaveRole(config, 'controller')
  // The roles that an operator sets are a stand-in.
  const withRoles = servers.filter(({ section }) => section.entries.some(({ key, value }) => key === ROLES && value))
  const roles = withRoles.find(isCombined) ?? withRoles.at(0)
  let changed = system
  const take = (source: Source, key: string, change: Partial<Failover>): void => {
    changed = withWorkload(changed, change)
    remarks.applied.push({ file: source.file, component: source.owner, key, value: source.config.given[key] })
  }
  if (roles) take(roles, ROLES, { combinedNodes: isCombined(roles) })
  for (const [key, field] of [
    [FETCH, 'electionTime'],
    [ELECTION, 'electionSpread'],
  ] as const)
    for (const source of servers.filter(({ config }) => key in config.given).toReversed()) {
      const value = electionOf(source.config)[field]
      if (!controllers.includes(source))
        remarks.note(source.file, `${key} has no effect on an election, because this server is no controller.`)
      else if (value <= (failoverFields[field].bounds?.max ?? 0) && value > 0) take(source, key, { [field]: value })
      else remarks.unused.push(key)
    }
  const simulated = failoverOf(changed).combinedNodes && changed.world.nodes.length < CONTROLLERS ? 1 : CONTROLLERS
  for (const { file, config } of servers) {
    const voters = config.given[VOTERS]?.match(/@/g)?.length ?? simulated
    if (voters === simulated) continue
    remarks.note(
      file,
      `${VOTERS} has ${formatCount(voters, 'voter')}, but the review has ${formatCount(simulated, 'controller')}.`,
    )
    remarks.unused.push(VOTERS)
  }
  return changed
}

/** Fields with their usual value are left out, as the parser does. */
export function withWorkload(system: Scenario, change: Partial<Failover>): Scenario {
  const workload = { kind: 'failover', ...storedValues(failoverFields, { ...failoverOf(system), ...change }) } as const
  return withWorld(system, { workload })
}

type Stated = { readonly source: Source; readonly key: string; readonly value: number }

/** Without a value for the topic, the broker's default for new topics counts. */
function statedNumber(
  sources: readonly Source[],
  keys: readonly [string, string],
  remarks: Remarks,
): Stated | undefined {
  const [first, ...others] = (['topic', 'broker'] as const).flatMap((component, n) =>
    sources.flatMap((source) => {
      const { section, config } = source
      const value = Number(keys[n] === 'partitions' ? section.partitions : config.given[keys[n]])
      return config.component === component && Number.isInteger(value) && value > 0
        ? { source, key: keys[n], value }
        : []
    }),
  )
  if (first?.key === keys[1])
    remarks.note(first.source.file, `The topic is assumed to have ${first.key}=${first.value}.`)
  for (const { source, key, value } of others)
    if (value !== first.value) remarks.note(source.file, `${key}=${value} is not used. The topic has ${first.value}.`)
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
      remarks.note(source.file, `It suggests ${formatCount(value, 'broker')}, which is not used. ${evidence}`)
  return first
}

function withSize(system: Scenario, sources: readonly Source[], remarks: Remarks): Scenario {
  const nodes = statedBrokers(sources, remarks)
  const replicas = statedNumber(sources, ['replication.factor', 'default.replication.factor'], remarks)
  const partitions = statedNumber(sources, ['partitions', 'num.partitions'], remarks)
  let changed = system
  for (const [id, stated] of Object.entries({ nodes, replicas, partitions }))
    if (stated) changed = withStated(changed, id, stated, remarks)
  const workload = failoverOf(changed)
  const brokers = changed.world.nodes.length
  if (workload.replicas > brokers && replicas && !nodes) {
    remarks.note(replicas.source.file, `The system now has ${workload.replicas} brokers, 1 for each replica.`)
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
    remarks.note(nodes.source.file, `The topic now has ${formatCount(brokers, 'replica')}, 1 on each broker.`)
  const limited = (['replicas', 'zones', 'coordinator'] as const).filter((id) => workload[id] > brokers)
  return withWorkload(changed, Object.fromEntries(limited.map((id) => [id, brokers])))
}

/** The system with the mode, the size and the controllers that the files state. */
export function withCluster(system: Scenario, sources: readonly Source[], remarks: Remarks): Scenario {
  const servers = sources.filter(({ config }) => config.component === 'broker')
  return withControllers(withSize(withStatedMode(system, servers, remarks), sources, remarks), servers, remarks)
}
