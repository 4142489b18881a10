// The client lab's part of the JSON Schema of scenario files.

import { switchTexts } from '../../../models/client/behavior/switchTexts.ts'
import type { connectionWorkloads } from '../../../models/client/scenario/types.ts'
import { fieldBounds } from '../../../scenario/parse/fields.ts'
import { limits } from '../../../scenario/scenario.ts'
import { brokerList, type Cases, flag, integer, type LabSchema, type Schema } from '../../../scenario/schema/parts.ts'

export const newProducer: Schema = flag(
  'Whether the producer starts at time 0. With idempotence, it then requests a producer ID.',
)

const withNode = {
  fields: { node: integer(fieldBounds.faultNode, 'The index of the broker. The first is 0.') },
  required: ['node'],
}

const workloads: Cases<(typeof connectionWorkloads)[number]> = {
  send: {
    description: 'send() waits for metadata. The producer knows only its bootstrap servers.',
    fields: { newProducer },
  },
  refresh: { description: 'send() waits for metadata. The producer already knows the brokers.' },
  leader: { description: 'The producer has fresh metadata and connects to the leader, "node".', ...withNode },
  busy: { description: 'Like "send", but a connection attempt to "node" has just started.', ...withNode },
}

export const schema: LabSchema = {
  nodes: brokerList(limits.nodes),
  workloads,
  switches: switchTexts,
}
