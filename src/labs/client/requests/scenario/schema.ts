// The requests lab's part of the JSON Schema of scenario files.

import type {
  ApiWorkload,
  ProduceCall,
  ProduceWorkload,
  requestWorkloads,
} from '../../../../models/client/scenario/types.ts'
import { consumerMethods } from '../../../../models/client/scenario/types.ts'
import { fieldBounds } from '../../../../scenario/parse/fields.ts'
import { limits } from '../../../../scenario/scenario.ts'
import {
  type Cases,
  choice,
  flag,
  integer,
  type LabSchema,
  list,
  object,
  type Schema,
  tagged,
} from '../../../../scenario/schema/parts.ts'
import { schema as client, newProducer } from '../../scenario/schema.ts'

const at = { ...integer(fieldBounds.callAt), default: 0 }

const calls: Cases<ProduceCall['what']> = {
  send: {
    description: 'Sends records.',
    fields: {
      at,
      count: { ...integer(fieldBounds.callCount), default: 1 },
      every: { ...integer(fieldBounds.callEvery), default: 0 },
      partition: integer(fieldBounds.callPartition, 'The partition of the records. Default: round-robin.'),
    },
  },
  flush: { description: 'Waits until all records have completed.', fields: { at } },
  partitionsFor: { description: 'Waits for the metadata of the topic.', fields: { at } },
  close: {
    description: 'Closes the producer.',
    fields: { at, timeout: integer(fieldBounds.closeTimeout, 'The timeout of close(). Default: none.') },
  },
}

const produce: { readonly [field in Exclude<keyof ProduceWorkload, 'kind'>]: Schema } = {
  partitions: integer(fieldBounds.partitions, 'The number of partitions. Their leaders are assigned round-robin.'),
  topicKnown: flag('Whether the producer already has the metadata of the topic.'),
  recordsPerBatch: integer(fieldBounds.recordsPerBatch, 'The number of records that fill a batch. Default: no limit.'),
  recordSize: integer(fieldBounds.recordSize, 'The size of a record, counted against batch.size and buffer.memory.'),
  metadataLag: integer(fieldBounds.metadataLag, 'How stale the leaders in metadata responses are.'),
  newProducer,
  oneThread: flag(
    'Whether a call starts only when the previous one has returned. By default, each has its own thread.',
  ),
  calls: list('The calls of the application.', tagged('A call of the producer.', 'what', calls), 0, limits.calls),
}

const apiCall: { readonly [field in Exclude<keyof ApiWorkload, 'kind' | 'calls'>]: Schema } = {
  known: flag('Whether the client already knows the brokers, not only its bootstrap servers.'),
  timeout: integer(fieldBounds.closeTimeout, 'The timeout of the call. By default, the settings apply.'),
}

const consumerCall = object(
  'A call of the consumer.',
  {
    what: choice('The method. Without subscribe, the consumer has its partition assigned.', consumerMethods),
    at,
    timeout: integer(
      fieldBounds.callTimeout,
      'The timeout argument. By default, the settings apply, and poll() waits 1 s.',
    ),
    count: { ...integer(fieldBounds.callRepeats), default: 1 },
    every: { ...integer(fieldBounds.callInterval), default: 0 },
  },
  ['what'],
)

const workloads: Cases<(typeof requestWorkloads)[number]> = {
  produce: { description: 'A producer sends records to one topic.', fields: produce },
  consumer: {
    description: 'A consumer of one partition makes calls.',
    fields: {
      ...apiCall,
      calls: list(
        'The calls of one thread, in order. Default: partitionsFor() at time 0.',
        consumerCall,
        0,
        limits.calls,
      ),
    },
  },
  admin: { description: 'An admin client calls listTopics() at time 0.', fields: apiCall },
}

export const schema: LabSchema = { ...client, workloads }
