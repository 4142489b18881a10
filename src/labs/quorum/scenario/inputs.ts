// The inputs of a quorum: its voters, its initial state, and the latency of each link.

import { formatMillis } from '../../../base/core/text/duration.ts'
import { formatNumber } from '../../../base/core/text/number.ts'
import { nameQuorumNode } from '../../../base/kafka/quorumNames.ts'
import type { Node } from '../../../base/scenario/declared/nodes.ts'
import { count } from '../../../base/scenario/fields/scalars.ts'
import { fieldInput, workloadInputs } from '../../../base/scenario/inputs/fieldInputs.ts'
import type { Input } from '../../../base/scenario/inputs/input.ts'
import { limits } from '../../../base/scenario/limits.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { linkLatencyOf, quorumOf, setLinkLatency, setVoters } from './edit.ts'
import { latencyOf } from './latencies.ts'
import { linkLatencyField, quorumWorkload, voterCount } from './types.ts'

const voters = fieldInput(
  count({ name: 'The number of voters', min: 1, max: limits.voters, range: [1, limits.voters] }),
  {
    id: 'nodes',
    label: 'Controllers',
    help: 'The number of nodes in controller.quorum.voters. If you lower it, the last voters are removed, but their faults are kept.',
    path: 'world.nodes',
    get: ({ world }) => voterCount(world.nodes),
    set: setVoters,
  },
)

const ownLatency = (scenario: Scenario, from: number, to: number): number | undefined => {
  const quorum = quorumOf(scenario)
  return quorum && linkLatencyOf(quorum, from, to)
}

const nameOf = (index: number, nodes: readonly Node[]): string => nameQuorumNode(index + 1, nodes[index].observer)

const link = { ...linkLatencyField, whenEmpty: 'common' }

/** `latency.n1-n2` for both directions. It has no value if they differ. Nodes are given by their index. */
export const pairInput = (a: number, b: number, nodes: readonly Node[]): Input =>
  fieldInput(link, {
    id: `latency.n${a + 1}-n${b + 1}`,
    label: `Latency between ${nameOf(a, nodes)} and ${nameOf(b, nodes)}`,
    path: `world.workload.links.${a}-${b}`,
    get: (scenario) =>
      ownLatency(scenario, a, b) === ownLatency(scenario, b, a) ? ownLatency(scenario, a, b) : undefined,
    set: (scenario, ms) => setLinkLatency(setLinkLatency(scenario, a, b, ms), b, a, ms),
  })

/** `latency.n1-to-n2` for one direction. */
export const directionInput = (from: number, to: number, nodes: readonly Node[]): Input =>
  fieldInput(link, {
    id: `latency.n${from + 1}-to-n${to + 1}`,
    label: `Latency from ${nameOf(from, nodes)} to ${nameOf(to, nodes)}`,
    path: `world.workload.links.${from}-${to}`,
    get: (scenario) => ownLatency(scenario, from, to),
    set: (scenario, ms) => setLinkLatency(scenario, from, to, ms),
  })

/** The pairs of nodes, by index. */
export const pairsOf = ({ world: { nodes } }: Scenario): (readonly [number, number])[] =>
  nodes.flatMap((_, a) => nodes.slice(a + 1).map((_, offset) => [a, a + 1 + offset] as const))

export function quorumInputs(scenario: Scenario): Input[] {
  const { nodes } = scenario.world
  const links = pairsOf(scenario).flatMap(([a, b]) => {
    const pair = pairInput(a, b, nodes)
    // The pair already states what both directions have.
    const directions = [directionInput(a, b, nodes), directionInput(b, a, nodes)]
    return [
      { ...pair, parts: directions.map(({ id }) => id) },
      ...directions.map((each): Input => (pair.get(scenario, 0) === undefined ? each : { ...each, isImplied: true })),
    ]
  })
  const linkInputs = links.map((input): Input => ({ ...input, startsEmpty: true }))
  return [voters, ...workloadInputs(quorumWorkload, scenario), ...linkInputs]
}

/** The one-way latencies that the links have: `1 ms`, `40 to 120 ms`. */
export function describeLatency(scenario: Scenario): string {
  const { world } = scenario
  const ofLinks = pairsOf(scenario).flatMap(([a, b]) => [latencyOf(world, a, b), latencyOf(world, b, a)])
  const latencies = ofLinks.length > 0 ? ofLinks : [world.latency]
  const [least, most] = [Math.min(...latencies), Math.max(...latencies)]
  return least === most ? formatMillis(most) : `${formatNumber(least)} to ${formatMillis(most)}`
}
