// The calls that an application makes.

import { type FieldValues, required } from '../../../../base/scenario/fields/field.ts'
import { record, tagged } from '../../../../base/scenario/fields/records.ts'
import {
  choice,
  count,
  duration,
  flag,
  fractionalInterval,
  interval,
} from '../../../../base/scenario/fields/scalars.ts'
import { limits } from '../../../../base/scenario/limits.ts'
import {
  type ConsumerMethod,
  consumerMethods,
  isLocalMethod,
} from '../../../../simulation/client/input/consumerMethods.ts'

const at = duration({
  name: 'The time of a call',
  isInSeconds: true,
  label: 'Start',
  help: 'When the application makes the call.',
  default: 0,
})

export const timeoutArgument = duration({ name: 'The timeout of a call', label: 'Timeout', isFactor: true })

const sendFields = {
  partition: count({
    name: 'The partition of a record',
    label: 'Partition',
    help: 'The partition to which the records are sent. The first partition is 0.',
    max: limits.partitions - 1,
    whenEmpty: 'round-robin',
  }),
  count: count({
    name: 'The number of records',
    label: 'Records',
    help: 'How many records the application sends.',
    min: 1,
    max: limits.records,
    omit: 1,
  }),
  every: fractionalInterval({
    name: 'The time between records',
    label: 'Time between records',
    help: 'The time between two records. With 0, all records are sent at once.',
    omit: 0,
  }),
  afterIdle: flag({
    label: 'Start after the idle limit',
    help: 'Whether the time of the call counts from the idle limit of the faults, and not from 0 s. The connection then stays idle for long enough, even if you change that limit.',
    omit: false,
    isImplied: true,
  }),
}

export const producerMethods = {
  send: { help: 'Passes records to the producer. Each record has a future and a callback.', fields: sendFields },
  flush: {
    help: 'Blocks until all earlier records have succeeded or failed. Batches do not wait for linger.ms.',
    fields: {},
  },
  partitionsFor: {
    help: 'Returns the partitions of the topic. If the producer does not know them yet, the call blocks until metadata arrives.',
    fields: {},
  },
  close: {
    help: 'Closes the producer, which then rejects new records. Unfinished records fail when the timeout of close() expires, or immediately if that timeout is 0.',
    fields: {
      timeout: {
        ...timeoutArgument,
        help: 'The timeout that the application passes to close().',
        whenEmpty: 'no timeout',
      },
    },
  },
}

const head = ['what', 'at']

export const produceCall = tagged('what', producerMethods, {
  help: 'The method of the producer that the application calls.',
  first: { at },
  head,
  refusesOthers: true,
})

const appliesTo = ({ what }: FieldValues): boolean => !isLocalMethod(what as ConsumerMethod)

export const consumerCall = record(
  {
    at: {
      ...at,
      help: 'When the application makes the call, or later if the previous call has not returned yet.',
      mayBeMissing: true,
    },
    what: required(
      choice(consumerMethods, {
        help: 'The method of the consumer that the application calls. If it does not call subscribe, the consumer already has its partition assigned.',
      }),
    ),
    timeout: {
      ...timeoutArgument,
      help: 'The timeout that the application passes to the call. Without it, poll() waits 1 s, and other calls use the consumer’s settings.',
      whenEmpty: 'default',
      appliesTo,
    },
    count: count({
      name: 'The number of calls',
      label: 'Count',
      help: 'How many times the application makes the call.',
      min: 1,
      max: limits.records,
      omit: 1,
      appliesTo,
    }),
    every: interval({
      name: 'The time between calls',
      label: 'Interval',
      help: 'The time between two calls. With 0, each call follows the previous one immediately.',
      omit: 0,
      appliesTo,
    }),
  },
  { help: 'A call of the consumer.', head },
)
