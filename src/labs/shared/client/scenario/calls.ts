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
  label: 'Start',
  help: 'When the application makes the call.',
  default: 0,
})

export const timeoutArgument = duration({ name: 'The timeout of a call', label: 'Timeout', isFactor: true })

const sendFields = {
  partition: count({
    name: 'The partition of a record',
    label: 'Partition',
    help: 'The partition of the records. The first is 0.',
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
    help: 'With 0, all records are sent at once.',
    omit: 0,
  }),
  afterIdle: flag({
    label: 'Start after the idle limit',
    help: 'The start counts from the idle limit of the faults, so the connection stays idle for long enough if that changes.',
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
    help: 'Returns the partitions of the topic. Blocks until metadata arrives if they are not known.',
    fields: {},
  },
  close: {
    help: 'Rejects new records. Unfinished records are aborted when the timeout expires, or immediately if it is 0.',
    fields: { timeout: { ...timeoutArgument, help: 'The argument of close().', whenEmpty: 'no timeout' } },
  },
}

const head = ['what', 'at']

export const produceCall = tagged('what', producerMethods, {
  help: 'A call of the producer.',
  first: { at },
  head,
  refusesOthers: true,
})

const appliesTo = ({ what }: FieldValues): boolean => !isLocalMethod(what as ConsumerMethod)

export const consumerCall = record(
  {
    at: { ...at, help: 'The earliest time of the call.', mayBeMissing: true },
    what: required(
      choice(consumerMethods, { help: 'The method. Without subscribe, the consumer has its partition assigned.' }),
    ),
    timeout: {
      ...timeoutArgument,
      help: 'The timeout argument. Without it, the settings apply, and poll() waits 1 s.',
      whenEmpty: 'default',
      appliesTo,
    },
    count: count({
      name: 'The number of calls',
      label: 'Count',
      help: 'How often the call is made.',
      min: 1,
      max: limits.records,
      omit: 1,
      appliesTo,
    }),
    every: interval({
      name: 'The time between calls',
      label: 'Interval',
      help: 'With 0, each call follows the previous one immediately.',
      omit: 0,
      appliesTo,
    }),
  },
  { help: 'A call of the consumer.', head },
)
