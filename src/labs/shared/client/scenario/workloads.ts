// What the application of a client does.

import { brokerIndex } from '../../../../base/scenario/declared/nodes.ts'
import { type Field, refuse, required } from '../../../../base/scenario/fields/field.ts'
import { list } from '../../../../base/scenario/fields/lists.ts'
import { workloads } from '../../../../base/scenario/fields/records.ts'
import { bytes, count, duration, flag } from '../../../../base/scenario/fields/scalars.ts'
import { limits } from '../../../../base/scenario/limits.ts'
import { consumerCall, produceCall, timeoutArgument } from './calls.ts'

const newProducer = flag({
  label: 'Producer',
  help: 'Whether the producer starts at time 0.',
  choices: [
    [false, 'has been running', 'With idempotence, it already has its producer ID.'],
    [
      true,
      'is new',
      'With idempotence, it requests a producer ID first. Until it has one, no record is sent or expires.',
    ],
  ],
  omit: false,
  isImplied: true,
})

const bootstrapServer: Field<number> = {
  ...brokerIndex,
  check(index, place) {
    const node = place.nodes?.[index]
    if (node?.bootstrap !== false) return brokerIndex.check?.(index, place)
    const what = `The client cannot connect to ${node.name} before it has metadata, because that is not a bootstrap server.`
    return refuse(place, what, 'Choose a broker that is in bootstrap.servers.')
  },
}

export const connectionForms = {
  send: {
    help: 'The producer calls send() at 0 s. It waits up to max.block.ms for the metadata of its topic.',
    fields: { newProducer },
  },
  refresh: {
    help: 'The producer calls send() at 0 s. It requests metadata from the brokers that it already knows, not from bootstrap.servers.',
    fields: {},
  },
  leader: {
    help: 'Metadata is fresh. The producer keeps trying to connect to the leader of its partition.',
    fields: { node: required(brokerIndex) },
  },
  busy: {
    help: 'The producer calls send() at 0 s. The client is already connecting to a bootstrap server for another request.',
    fields: { node: required(bootstrapServer) },
  },
}

export const connectionWorkload = workloads(connectionForms, { refusesOthers: true })

const calls = { of: 'calls', help: 'The calls of the application.', max: limits.calls, letter: 'c' }

const produceFields = {
  partitions: count({
    name: 'The number of partitions',
    label: 'Partitions',
    help: 'Leaders are assigned round-robin. The first broker leads partition 0, the second partition 1, and so on. A fault can move a partition.',
    min: 1,
    max: limits.partitions,
    range: [1, 100],
    default: 3,
  }),
  recordsPerBatch: count({
    name: 'The number of records in a batch',
    label: 'Max records per batch',
    help: 'A batch is full with this many records.',
    min: 1,
    max: limits.recordsPerBatch,
    whenEmpty: 'no limit',
  }),
  topicKnown: flag({
    label: 'The client knows the topic',
    help: 'Whether the producer starts with the metadata of its topic. Otherwise, the first send() waits for metadata before it adds its record to a batch.',
    default: false,
    linkDefault: true,
    isImplied: true,
  }),
  recordSize: bytes({
    name: 'The size of a record',
    label: 'Record size',
    help: 'With a size, each batch uses batch.size bytes of buffer.memory, and is full when the next record does not fit.',
    min: 1,
    max: limits.recordSize,
    whenEmpty: 'none',
    before: 'topicKnown',
  }),
  metadataLag: duration({
    name: 'The age of metadata',
    label: 'Metadata delay',
    help: 'Metadata responses name the old leader for this long after a change. The old leader rejects PRODUCE requests immediately.',
    range: [0, 60_000],
    isFactor: true,
    omit: 0,
  }),
  newProducer,
  oneThread: flag({
    label: 'One thread makes all calls',
    help: 'With one thread, a call starts only when the previous one has returned.',
    omit: false,
    isImplied: true,
  }),
  calls: list(() => produceCall, { ...calls, default: [{ at: 0, what: 'send', count: 3 }] }),
}

const apiFields = {
  known: flag({
    label: 'The client already knows the brokers',
    help: 'Whether the client knows the brokers at the start. Otherwise, it knows only its bootstrap servers.',
    default: false,
    linkDefault: false,
    isImplied: true,
  }),
  timeout: {
    ...timeoutArgument,
    id: 'call.timeout',
    label: 'Timeout argument of the call',
    help: 'It overrides the settings in the releases that have it.',
    whenEmpty: 'not set',
    timeoutOf: 'the call',
  },
}

export const requestForms = {
  produce: {
    help: 'A producer sends records to 1 topic. The run shows the outcome of each record and what the caller sees.',
    fields: produceFields,
  },
  consumer: {
    help: 'One thread makes the calls in order. Without a list, it calls partitionsFor() at 0 s. The first broker leads the partition, and the last is the coordinator.',
    fields: { ...apiFields, calls: list(() => consumerCall, calls) },
  },
  admin: {
    help: 'An admin client makes the call at 0 s, and sends it to any broker once it has metadata. All attempts and backoffs count toward default.api.timeout.ms.',
    fields: apiFields,
  },
}

export const requestWorkload = workloads(requestForms)
