// Edits of a quorum scenario. Like those in src/base/scenario/edit/edit.ts, they never fail and do not validate the result.

import type { Node } from '../../../base/scenario/declared/nodes.ts'
import { setWorkload } from '../../../base/scenario/inputs/fieldInputs.ts'
import { limits } from '../../../base/scenario/limits.ts'
import { type Patch, type Scenario, type World, withWorld } from '../../../base/scenario/scenario.ts'
import { defaultQuorumNode, type Quorum, quorumWorkload, sortedLinks, voterCount } from './types.ts'

export const quorumOf = ({ world: { workload } }: Scenario): Quorum | undefined =>
  workload.kind === 'quorum' ? workload : undefined

/** Updates the initial state, the link latencies or the display of the proposed bound. */
export const setQuorum = (scenario: Scenario, change: Patch<Omit<Quorum, 'kind'>>): Scenario =>
  quorumOf(scenario) ? setWorkload(quorumWorkload, scenario, change) : scenario

/** The latency override of a directed link, if any. */
export const linkLatencyOf = ({ links = [] }: Quorum, from: number, to: number): number | undefined =>
  links.find((link) => link.from === from && link.to === to)?.latency

/** Sets a one-way latency. Undefined restores the world's default. */
export function setLinkLatency(scenario: Scenario, from: number, to: number, latency: number | undefined): Scenario {
  const others = (quorumOf(scenario)?.links ?? []).filter((link) => link.from !== from || link.to !== to)
  const links = latency === undefined || from === to ? others : [...others, { from, to, latency }]
  return setQuorum(scenario, { links: sortedLinks(links) })
}

/** Appends a voter or observer, unless a limit has been reached. */
export function addNode(scenario: Scenario, observer: boolean): Scenario {
  const { nodes } = scenario.world
  if (nodes.length >= limits.nodes || (!observer && voterCount(nodes) >= limits.voters)) return scenario
  return withWorld(scenario, { nodes: [...nodes, createNode(nodes.length, observer)] })
}

/** Appends voters or removes the last ones. At the node limit, it promotes the first observer instead of appending. */
export function setVoters(scenario: Scenario, count: number): Scenario {
  const wanted = Math.max(1, Math.min(limits.voters, Math.trunc(count) || 1))
  const change = wanted - voterCount(scenario.world.nodes)
  return Array.from({ length: Math.abs(change) }).reduce<Scenario>((edited) => {
    const { nodes } = edited.world
    if (change > 0 && nodes.length < limits.nodes) return addNode(edited, false)
    if (change > 0)
      return setObserver(
        edited,
        nodes.findIndex(({ observer }) => observer),
        false,
      )
    return removeQuorumNode(
      edited,
      nodes.findLastIndex(({ observer }) => !observer),
    )
  }, scenario)
}

/** Does nothing if the change would leave no voters or too many. */
export function setObserver(scenario: Scenario, index: number, observer: boolean): Scenario {
  const { nodes } = scenario.world
  const node = nodes[index]
  if (!node || (node.observer ?? false) === observer) return scenario
  const voters = voterCount(nodes) + (observer ? -1 : 1)
  if (voters < 1 || voters > limits.voters) return scenario
  return withWorld(scenario, { nodes: nodes.with(index, createNode(index, observer)) })
}

const createNode = (index: number, observer: boolean): Node => ({
  ...defaultQuorumNode(index + 1),
  ...(observer && { observer }),
})

/** At least one voter must remain. */
export const canRemoveNode = ({ nodes }: Pick<World, 'nodes'>, index: number): boolean =>
  nodes[index] !== undefined && voterCount(nodes) > (nodes[index].observer ? 0 : 1)

/**
 * Removes a node unless it is the last voter. Later nodes move down by one index, with their links and faults. The
 * removed node's faults move to the freed last index and apply again when a node is added.
 */
export function removeQuorumNode(scenario: Scenario, index: number): Scenario {
  const { nodes, faults } = scenario.world
  const quorum = quorumOf(scenario)
  if (!quorum || !canRemoveNode(scenario.world, index)) return scenario
  const moved = (node: number): number => {
    if (node === index) return nodes.length - 1
    return node > index && node < nodes.length ? node - 1 : node
  }
  const links = (quorum.links ?? [])
    .filter(({ from, to }) => from !== index && to !== index)
    .map(({ from, to, latency }) => ({ from: moved(from), to: moved(to), latency }))
  const rest = nodes.toSpliced(index, 1).map(({ observer }, i) => createNode(i, observer ?? false))
  const edited = withWorld(scenario, {
    nodes: rest,
    faults: faults.map((fault) => ({
      ...fault,
      node: moved(fault.node),
      ...(fault.peer !== undefined && { peer: moved(fault.peer) }),
    })),
  })
  return setQuorum(edited, { links })
}
