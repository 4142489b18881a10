// Parses producer, consumer and admin client workloads from untrusted input.

import {
  type ApiWorkload,
  type ConsumerCall,
  consumerMethods,
  type ProduceCall,
  type ProduceWorkload,
} from '../../../../models/client/scenario/types.ts'
import { type Bounds, type FieldName, fieldBounds } from '../../../../scenario/parse/fields.ts'
import { childPath, type Fields, type Reader } from '../../../../scenario/parse/reader.ts'
import { limits } from '../../../../scenario/scenario.ts'
import type { LabFormat } from '../../../lab.ts'
import { normalizeCall, normalizeConsumerCall } from './editCalls.ts'

const produceFields = [
  'kind',
  'partitions',
  'recordsPerBatch',
  'recordSize',
  'topicKnown',
  'metadataLag',
  'newProducer',
  'oneThread',
  'calls',
]

/** The fields of each kind of call, besides `at` and `what`. */
const callFields = {
  send: { partition: 'callPartition', count: 'callCount', every: 'callEvery' },
  flush: {},
  partitionsFor: {},
  close: { timeout: 'closeTimeout' },
} as const satisfies { readonly [what in ProduceCall['what']]: { readonly [field: string]: FieldName } }

const kinds = Object.keys(callFields) as ProduceCall['what'][]
const everyCallField = ['at', 'what', ...Object.values(callFields).flatMap((fields) => Object.keys(fields))]

/**
 * Returns undefined if the input is not an object. Invalid fields are reported, and omitted or given a fallback value.
 */
function readProduce(input: unknown, path: string, reader: Reader): ProduceWorkload | undefined {
  const fields = reader.fields(input, path, produceFields)
  if (!fields) return undefined
  const number = optionalNumberReader(fields, path, reader)
  const { recordsPerBatch } = number('recordsPerBatch', fieldBounds.recordsPerBatch)
  const { recordSize } = number('recordSize', fieldBounds.recordSize)
  const { metadataLag = 0 } = number('metadataLag', fieldBounds.metadataLag)
  const newProducer =
    fields.has('newProducer') && reader.flag(fields.get('newProducer'), childPath(path, 'newProducer'), false)
  const oneThread = fields.has('oneThread') && reader.flag(fields.get('oneThread'), childPath(path, 'oneThread'), false)
  const calls = childPath(path, 'calls')
  return {
    kind: 'produce',
    partitions: reader.integer(fields.get('partitions'), childPath(path, 'partitions'), fieldBounds.partitions, 1),
    ...(recordsPerBatch !== undefined && { recordsPerBatch }),
    topicKnown: reader.flag(fields.get('topicKnown'), childPath(path, 'topicKnown'), true),
    ...(recordSize !== undefined && { recordSize }),
    ...(metadataLag > 0 && { metadataLag }),
    ...(newProducer && { newProducer }),
    ...(oneThread && { oneThread }),
    calls: reader
      .list(fields.get('calls'), calls, 0, limits.calls, 'calls')
      .flatMap((call, i) => readCall(call, childPath(calls, i), reader) ?? []),
  }
}

/** Returns undefined if the input is not an object. */
function readApiCall(input: unknown, path: string, reader: Reader): ApiWorkload | undefined {
  const kind = reader.peek(input, path, 'kind', ['admin']) === 'admin' ? 'admin' : 'consumer'
  const fields = reader.fields(input, path, ['kind', 'known', 'timeout', ...(kind === 'consumer' ? ['calls'] : [])])
  if (!fields) return undefined
  const where = childPath(path, 'calls')
  const listed =
    kind === 'consumer' && fields.has('calls') ? reader.list(fields.get('calls'), where, 0, limits.calls, 'calls') : []
  const calls = listed.flatMap((call, i) => readConsumerCall(call, childPath(where, i), reader) ?? [])
  return {
    kind,
    known: reader.flag(fields.get('known'), childPath(path, 'known'), false),
    ...optionalNumberReader(fields, path, reader)('timeout', fieldBounds.closeTimeout),
    ...(calls.length > 0 && { calls }),
  }
}

function readConsumerCall(input: unknown, path: string, reader: Reader): ConsumerCall | undefined {
  const fields = reader.fields(input, path, ['at', 'what', 'timeout', 'count', 'every'])
  const what = fields && reader.oneOf(fields.get('what'), childPath(path, 'what'), consumerMethods)
  if (!fields || !what) return undefined
  const number = optionalNumberReader(fields, path, reader)
  return normalizeConsumerCall({
    at: 0,
    what,
    ...number('at', fieldBounds.callAt),
    ...number('timeout', fieldBounds.callTimeout),
    ...number('count', fieldBounds.callRepeats),
    ...number('every', fieldBounds.callInterval),
  })
}

/** Returns a function that reads an optional number. */
const optionalNumberReader =
  (fields: Fields, path: string, reader: Reader) =>
  <K extends string>(key: K, bounds: Bounds): { readonly [key in K]?: number } => {
    if (!fields.has(key)) return {}
    let value: number | undefined
    const sound = reader.succeeds(() => {
      value = reader.integer(fields.get(key), childPath(path, key), bounds, bounds.min)
    })
    return (sound ? { [key]: value } : {}) as { readonly [key in K]?: number }
  }

/** Returns undefined if the kind of call cannot be determined. */
function readCall(input: unknown, path: string, reader: Reader): ProduceCall | undefined {
  const fields = reader.fields(input, path, everyCallField)
  if (!fields) return undefined
  const at = reader.integer(fields.get('at'), childPath(path, 'at'), fieldBounds.callAt, 0)
  const what = reader.oneOf(fields.get('what'), childPath(path, 'what'), kinds)
  if (what === undefined) return undefined
  const own: { readonly [field: string]: FieldName } = callFields[what]
  const strange = everyCallField.slice(2).filter((field) => fields.has(field) && own[field] === undefined)
  for (const field of strange) reader.add(childPath(path, field), `${what}() does not have this field.`, 'Remove it.')
  const number = optionalNumberReader(fields, path, reader)
  const parts = Object.entries(own).map(([field, bounds]) => number(field, fieldBounds[bounds]))
  return normalizeCall({ at, what, ...Object.assign({}, ...parts) })
}

export const readRequestWorkload: LabFormat['readWorkload'] = (input, path, _, reader) =>
  reader.peek(input, path, 'kind', ['produce']) === 'produce'
    ? readProduce(input, path, reader)
    : readApiCall(input, path, reader)
