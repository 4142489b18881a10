// The scenario types specific to a KRaft quorum.

import { type Node, namedNode, numberedNodes } from '../../../base/scenario/declared/nodes.ts'
import { latencyField } from '../../../base/scenario/declared/world.ts'
import {
  type Place,
  placeIn,
  refuse,
  required,
  type ValueOf,
  type ValuesOf,
} from '../../../base/scenario/fields/field.ts'
import { list } from '../../../base/scenario/fields/lists.ts'
import { record, workloads } from '../../../base/scenario/fields/records.ts'
import { choice, duration, flag, index } from '../../../base/scenario/fields/scalars.ts'
import { limits } from '../../../base/scenario/limits.ts'
import type { QuorumBehavior } from '../../../simulation/quorum/input/behavior.ts'
import { zoneLatencyField, zonesField } from '../../shared/zones.ts'

declare module '../../../base/scenario/scenario.ts' {
  interface Workloads {
    readonly quorum: Quorum
  }
  interface Switches extends Partial<QuorumBehavior> {}
}

const nodeFields = { observer: flag({ help: 'Whether the node only fetches and does not vote.', omit: false }) }

declare module '../../../base/scenario/declared/nodes.ts' {
  interface NodeValues extends ValuesOf<typeof nodeFields> {}
}

/** A node is named after its id in controller.quorum.voters, starting with `n1`. */
export const defaultQuorumNode = (id: number): Node => namedNode(`n${id}`)

export const voterCount = (nodes: readonly Node[]): number => nodes.filter(({ observer }) => !observer).length

/** If there are too few or too many voters, the first nodes become the voters. */
function checkVoters(nodes: readonly Node[], place: Place): readonly Node[] {
  const voters = voterCount(nodes)
  if (voters > limits.voters)
    refuse(
      place,
      `The quorum has ${voters} voters. The maximum is ${limits.voters}.`,
      'Make the other nodes observers.',
    )
  else if (nodes.length > 0 && voters === 0)
    refuse(place, 'The quorum has no voters, so it cannot elect a leader.', 'Make at least one node a voter.')
  else return nodes
  return nodes.map((_, n) => ({ ...defaultQuorumNode(n + 1), ...(n >= limits.voters && { observer: true }) }))
}

export const quorumNodes = numberedNodes(
  defaultQuorumNode,
  { of: 'nodes', max: limits.nodes, maxCount: limits.voters, check: checkVoters },
  nodeFields,
)

const linkEnd = index({
  name: 'The node of a link',
  help: 'The index of the node. n1 is 0.',
  max: limits.nodes - 1,
  check(node, place) {
    const { length } = place.nodes ?? []
    return node < length || length === 0
      ? node
      : refuse(place, `There is no node n${node + 1}.`, `Use a node index from 0 to ${length - 1}.`)
  },
})

const { note: _, ...latency } = latencyField
export const linkLatencyField = {
  ...latency,
  help: 'The one-way latency of this link, in place of the common latency and the latency between zones.',
}

const link = record(
  { from: required(linkEnd), to: required(linkEnd), latency: required(linkLatencyField) },
  {
    help: 'One direction of a link.',
    head: ['from', 'to', 'latency'],
    separator: '-',
    check: (each, place) =>
      each.from !== each.to ? each : refuse(place, 'The link connects a node to itself.', 'Use two different nodes.'),
  },
)

export type Link = ValueOf<typeof link>

/** So that equal sets of links are stored alike. */
export const sortedLinks = (links: readonly Link[]): Link[] => links.toSorted((a, b) => a.from - b.from || a.to - b.to)

const checkLinks = (links: readonly Link[], place: Place): Link[] =>
  sortedLinks(
    links.filter(
      ({ from, to }, n) =>
        links.findIndex((other) => other.from === from && other.to === to) === n ||
        refuse(
          placeIn(place, n),
          `The link from n${from + 1} to n${to + 1} is listed twice.`,
          'List each direction once.',
        ),
    ),
  )

export const quorumStarts = ['steady', 'elected'] as const

const fields = {
  start: choice(quorumStarts, {
    label: 'Initial state',
    help: 'The first voter is the leader in epoch 1, or has just won that election.',
    choices: [
      [
        'steady',
        'stable leader',
        'The first voter is the leader in epoch 1, and all logs are equal. Each follower has just received a response and sends its next Fetch.',
      ],
      [
        'elected',
        'newly elected leader',
        'The first voter has just won the election for epoch 1. The other voters voted for it, but do not know the result yet.',
      ],
    ],
    default: 'steady',
    linkDefault: 'steady',
  }),
  links: list(() => link, {
    of: 'links',
    help: 'The links whose latency differs from world.latency.',
    max: limits.nodes * (limits.nodes - 1),
    check: checkLinks,
  }),
  proposedBound: flag({
    label: 'Check the proposed minimum of 1000 ms',
    help: 'KIP-1236 is a draft, and is not part of any release. With this option, the settings table marks the values that the KIP would reject, and those that it would accept although they are too short. The simulation does not change.',
    omit: false,
    isImplied: true,
  }),
  followerOffset: duration({
    name: 'The follower offset',
    label: 'Follower offset',
    help: 'With a stable leader, the last follower fetches this much later than the first, at the start and after each new record. At 0, they time out together and split the vote. Real followers fetch up to 12 ms apart.',
    range: [0, 50],
    max: 500,
    omit: 0,
  }),
  zones: zonesField(
    'The voters are placed in the zones A, B and C in turn, and so are the observers. The zones decide which links have the latency between zones, and which nodes fail with a zone.',
  ),
  zoneLatency: zoneLatencyField(
    'The time that a message takes from one zone or region to another. Without a value, the common latency applies between zones too. A link that has its own latency keeps it.',
  ),
}

export const quorumWorkload = workloads({ quorum: { help: 'A KRaft quorum. The first voter is the leader.', fields } })

export type Quorum = ValueOf<typeof quorumWorkload>
