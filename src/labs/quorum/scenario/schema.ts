// The quorum lab's part of the JSON Schema of scenario files.

import { fieldBounds } from '../../../scenario/parse/fields.ts'
import { limits } from '../../../scenario/scenario.ts'
import {
  choice,
  fixedNodeFields,
  flag,
  integer,
  type LabSchema,
  list,
  nodeList,
  object,
  type Schema,
} from '../../../scenario/schema/parts.ts'
import { switchTexts } from '../behavior/switchTexts.ts'
import { defaultQuorumNode, type Quorum, quorumStarts } from './types.ts'

const node = object('A voter or an observer.', {
  observer: flag('Whether the node only fetches and does not vote.'),
  ...fixedNodeFields(Array.from({ length: limits.nodes }, (_, i) => defaultQuorumNode(i + 1).name)),
})

const link = {
  from: integer(fieldBounds.linkNode, 'The index of the sender. n1 is 0.'),
  to: integer(fieldBounds.linkNode, 'The index of the receiver. n1 is 0.'),
  latency: integer(fieldBounds.latency),
}

const fields: { readonly [field in Exclude<keyof Quorum, 'kind'>]: Schema } = {
  start: choice('The initial state: a stable leader, or a newly elected leader.', quorumStarts),
  links: list(
    'The links whose latency differs from world.latency.',
    object('One direction of a link.', link, Object.keys(link)),
    0,
    limits.nodes * (limits.nodes - 1),
  ),
  proposedBound: flag('Marks the fetch timeouts that KIP-1236 would reject. It does not affect the run.'),
}

export const schema: LabSchema = {
  nodes: nodeList('The nodes, or the number of voters.', node, 1, limits.nodes, limits.voters),
  workloads: { quorum: { description: 'A KRaft quorum. The first voter is the leader.', fields } },
  switches: switchTexts,
}
