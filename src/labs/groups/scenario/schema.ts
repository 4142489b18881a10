// The consumer group lab's part of the JSON Schema of scenario files.

import { fixedNodeFields, flag, integer, type LabSchema, nodeList, object } from '../../../scenario/schema/parts.ts'
import { switchTexts } from '../behavior/switchTexts.ts'
import { groupBounds } from './read.ts'
import { defaultConsumerNode, MAX_CONSUMERS } from './types.ts'

const names = Array.from({ length: MAX_CONSUMERS }, (_, i) => defaultConsumerNode(i + 1).name)

const fields = {
  partitions: integer(groupBounds.partitions),
  recordEvery: integer(groupBounds.recordEvery, 'The time between 2 records of a partition.'),
  timePerRecord: integer(groupBounds.timePerRecord, 'How long the application processes a record.'),
  backlog: integer(groupBounds.backlog, 'The records that wait in each partition at the start.'),
  rebalanceListener: flag('Whether the application subscribes with a ConsumerRebalanceListener.'),
}

export const schema: LabSchema = {
  nodes: nodeList('The consumers, or their number.', object('A consumer.', fixedNodeFields(names)), 1, MAX_CONSUMERS),
  workloads: { group: { description: 'A consumer group that reads one topic.', fields } },
  switches: switchTexts,
}
