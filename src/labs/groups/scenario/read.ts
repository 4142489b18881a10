// Parses the consumers and the workload of a group from untrusted input.

import type { Bounds } from '../../../scenario/parse/fields.ts'
import { enumReader, integerReader, optionalField } from '../../../scenario/parse/optional.ts'
import { childPath, type Reader } from '../../../scenario/parse/reader.ts'
import type { Node } from '../../../scenario/scenario.ts'
import { changeGroup } from './edit.ts'
import { defaultConsumerNode, defaultGroup, type Group, MAX_CONSUMERS } from './types.ts'

const HOUR = 3_600_000

export const groupBounds = {
  partitions: { name: 'The number of partitions', min: 1, max: 1000, unit: '' },
  recordEvery: { name: 'The time between records', min: 1, max: HOUR, unit: 'ms' },
  timePerRecord: { name: 'The time per record', min: 0, max: HOUR, unit: 'ms' },
  backlog: { name: 'The backlog', min: 0, max: 100_000_000, unit: '' },
} as const satisfies { readonly [field: string]: Bounds }

/** The numbers that every workload has, in the order in which they are written. */
export const groupFields = ['partitions', 'recordEvery', 'timePerRecord'] as const

/** Consumers differ only by their position. Other values are reported and replaced. */
export const readConsumers = (input: unknown, path: string, reader: Reader): readonly Node[] =>
  reader.list(input, path, 1, MAX_CONSUMERS, 'consumers').map((node, i) => {
    const fresh = defaultConsumerNode(i + 1)
    const where = childPath(path, i)
    const fields = reader.fields(node, where, Object.keys(fresh))
    if (fields)
      for (const [key, value] of Object.entries(fresh)) optionalField(fields, where, key, enumReader(reader, [value]))
    return fresh
  })

/** Returns undefined if the input is not an object. Invalid fields are reported and get their defaults. */
export function readGroup(input: unknown, path: string, reader: Reader): Group | undefined {
  const fields = reader.fields(input, path, ['kind', ...groupFields, 'backlog', 'rebalanceListener'])
  if (!fields) return undefined
  const [partitions, recordEvery, timePerRecord] = groupFields.map((key) =>
    reader.integer(fields.get(key), childPath(path, key), groupBounds[key], defaultGroup[key]),
  )
  const { backlog } = optionalField(fields, path, 'backlog', integerReader(reader, groupBounds.backlog))
  const listens =
    !fields.has('rebalanceListener') ||
    reader.flag(fields.get('rebalanceListener'), childPath(path, 'rebalanceListener'), true)
  return changeGroup({ kind: 'group', partitions, recordEvery, timePerRecord }, { backlog, rebalanceListener: listens })
}
