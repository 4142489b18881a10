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
  help: 'Whether the producer is created at the start of the run. Otherwise, it has already been running.',
  choices: [
    [false, 'has been running', 'With idempotence, it already has its producer ID.'],
    [
      true,
      'is new',
      'With idempotence, it requests a producer ID first. Until it has that ID, it does not send records, and the records do not expire.',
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
    const what = `The client cannot connect to ${node.name} before it has metadata, because that broker is not in bootstrap.servers.`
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
    help: 'The producer already has fresh metadata. It keeps trying to connect to the leader of its partition.',
    fields: { node: required(brokerIndex) },
  },
  busy: {
    help: 'The producer calls send() at 0 s. The client is already connecting to a bootstrap server for another request.',
    fields: { node: required(bootstrapServer) },
  },
}

export const connectionWorkload = workloads(connectionForms, { refusesOthers: true })

const calls = { of: 'calls', help: 'The calls that the application makes.', max: limits.calls, letter: 'c' }

const produceFields = {
  partitions: count({
    name: 'The number of partitions',
    label: 'Partitions',
    help: 'The number of partitions of the topic. The first broker leads partition 0, the second broker leads partition 1, and so on. A fault can change the leader of a partition.',
    min: 1,
    max: limits.partitions,
    range: [1, 100],
    default: 3,
  }),
  recordsPerBatch: count({
    name: 'The number of records in a batch',
    label: 'Max records per batch',
    help: 'A batch is full when it has this many records.',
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
    help: 'The size of each record. If you set it, each batch uses batch.size bytes of buffer.memory, and is full when the next record does not fit.',
    min: 1,
    max: limits.recordSize,
    whenEmpty: 'none',
    before: 'topicKnown',
  }),
  metadataLag: duration({
    name: 'The age of metadata',
    label: 'Metadata delay',
    help: 'After a leader changes, metadata responses still name the old leader for this long. The old leader rejects PRODUCE requests immediately.',
    range: [0, 60_000],
    isFactor: true,
    omit: 0,
  }),
  newProducer,
  oneThread: flag({
    label: 'One thread makes all calls',
    help: 'Whether the application makes all calls from one thread. A call then starts only when the previous call has returned.',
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
    help: 'The timeout that the application passes to the call. It applies instead of the client’s settings, in releases in which the call takes a timeout.',
    whenEmpty: 'not set',
    timeoutOf: 'the call',
  },
}

export const requestForms = {
  produce: {
    help: 'A producer sends records to one topic. The run shows what happens to each record, and what the application sees.',
    fields: produceFields,
  },
  consumer: {
    help: 'One thread makes the consumer’s calls in order. If you do not list any calls, it calls partitionsFor() at 0 s. The first broker leads the partition, and the last broker is the group’s coordinator.',
    fields: { ...apiFields, calls: list(() => consumerCall, calls) },
  },
  admin: {
    help: 'An admin client makes the call at 0 s, and sends it to any broker once it has metadata. All attempts and backoffs count toward default.api.timeout.ms.',
    fields: apiFields,
  },
}

export const requestWorkload = workloads(requestForms)
