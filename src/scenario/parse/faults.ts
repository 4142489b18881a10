// Parses faults and the variants' fault overrides from untrusted input.

import { labOf, labs } from '../../labs/index.ts'
import {
  faultHasDuration,
  faultKindsIn,
  faultKindsWith,
  faultWordingOf,
  hasField,
  losableMessagesIn,
  withApplicableFields,
} from '../faultFields.ts'
import {
  type Fault,
  faultFields,
  linkDirections,
  produceErrors,
  resumeOrders,
  stillServedRequests,
  unreachableBy,
} from '../faults.ts'
import { limits } from '../scenario.ts'
import { faultNodeBoundsOf, fieldBounds } from './fields.ts'
import { enumReader, integerReader, optionalField, readIfValid } from './optional.ts'
import { childPath, type Fields, formatChoices, type Reader } from './reader.ts'

type Lab = string

/** Maps a fault's index in the input to its index in the parsed list. Undefined if the fault was dropped. */
export type FaultIndexMap = readonly (number | undefined)[]

export function readFaults(
  input: unknown,
  path: string,
  lab: Lab,
  reader: Reader,
): { readonly faults: readonly Fault[]; readonly places: FaultIndexMap } {
  const faults: Fault[] = []
  const places = reader.list(input, path, 0, limits.faults, 'faults').map((each, i) => {
    const fault = readFault(each, childPath(path, i), lab, reader)
    return fault && faults.push(fault) - 1
  })
  return { faults, places }
}

/** The fault's node does not have to exist. The fault applies once the node is added. */
function readFault(input: unknown, path: string, lab: Lab, reader: Reader): Fault | undefined {
  return readIfValid(reader, () => {
    const fields = reader.fields(input, path, ['at', 'until', 'kind', 'node', 'address', ...faultFields, 'on'])
    if (!fields) return undefined
    const field = (key: string) => childPath(path, key)
    const at = reader.integer(fields.get('at'), field('at'), fieldBounds.faultAt, 0)
    const until = optionalField(fields, path, 'until', (value, where) => readUntil(value, where, at, reader))
    const kind = readKind(fields.get('kind'), field('kind'), lab, reader)
    if (kind) reportInapplicableFields(fields, path, kind, lab, reader)
    const hasNode = !(kind && faultWordingOf({ lab }, kind)?.target)
    const node = hasNode ? reader.integer(fields.get('node'), field('node'), faultNodeBoundsOf(labOf({ lab })), 0) : 0
    return withApplicableFields(
      { lab },
      {
        at,
        ...until,
        kind: kind ?? 'cut link',
        node,
        ...optionalField(fields, path, 'peer', (value, where) => readPeer(value, where, node, reader)),
        ...optionalField(fields, path, 'address', integerReader(reader, fieldBounds.faultAddress)),
        ...optionalField(fields, path, 'way', enumReader(reader, linkDirections)),
        ...optionalField(fields, path, 'by', enumReader(reader, unreachableBy)),
        ...optionalField(fields, path, 'slower', integerReader(reader, fieldBounds.slower)),
        ...optionalField(fields, path, 'message', enumReader(reader, losableMessagesIn({ lab }))),
        ...optionalField(fields, path, 'nth', integerReader(reader, fieldBounds.nth)),
        ...optionalField(fields, path, 'toldAfter', (value, where) =>
          readToldAfter(value, where, reader.peek(input, path, 'message', losableMessagesIn({ lab })), reader),
        ),
        ...optionalField(fields, path, 'resumes', enumReader(reader, resumeOrders)),
        ...optionalField(fields, path, 'resets', (value, where) => reader.flag(value, where, false)),
        ...optionalField(fields, path, 'answers', enumReader(reader, stillServedRequests)),
        ...optionalField(fields, path, 'partition', integerReader(reader, fieldBounds.faultPartition)),
        ...optionalField(fields, path, 'error', (value, where) => readError(value, where, reader)),
        ...optionalField(fields, path, 'idleFor', integerReader(reader, fieldBounds.idleFor)),
        on: reader.flag(fields.get('on'), field('on'), true),
      },
    )
  })
}

function readUntil(input: unknown, path: string, at: number, reader: Reader): number {
  const until = reader.integer(input, path, fieldBounds.faultUntil, at + 1)
  if (until <= at) {
    const hint = `Use a time after ${at} ms, or omit the end for a permanent fault.`
    reader.add(path, 'The fault must end after it starts.', hint)
  }
  return until
}

function readError(input: unknown, path: string, reader: Reader): Fault['error'] {
  if (input !== 'UNKNOWN_TOPIC_OR_PARTITION') return reader.oneOf(input, path, produceErrors)
  const hint = 'Use the fault { "kind": "no topic" } in the Requests lab.'
  reader.add(path, 'A missing topic is a fault of its own, because it also affects metadata.', hint)
  return undefined
}

/** Reads the node at the other end of a link. It must differ from `node`. */
function readPeer(input: unknown, path: string, node: number, reader: Reader): number {
  const peer = readIfValid(reader, () => reader.integer(input, path, fieldBounds.peer, node))
  if (peer === node)
    reader.add(path, 'A node has no link to itself.', 'Use another node, or omit this field for all other nodes.')
  return peer ?? node
}

/** Only the sender of a request can be notified of a loss. */
function readToldAfter(input: unknown, path: string, message: unknown, reader: Reader): number {
  if (typeof message === 'string' && message.endsWith(' answer'))
    reader.add(
      path,
      'Only the loss of a request can be reported to its sender.',
      'Remove this field, or choose a request.',
    )
  return reader.integer(input, path, fieldBounds.toldAfter, 0)
}

/** If only other labs have the kind, the problem names them. */
function readKind(input: unknown, path: string, lab: Lab, reader: Reader): string | undefined {
  const kinds = faultKindsIn({ lab })
  const owners = labs.filter(({ faults }) => typeof input === 'string' && Object.hasOwn(faults, input))
  if (owners.length === 0 || kinds.length === 0 || owners.includes(labOf({ lab })))
    return reader.oneOf(input, path, kinds)
  const others = formatChoices(owners.map(({ name }) => name))
  reader.add(path, `This lab has no fault "${input}".`, `Use the lab ${others}, or the fault ${formatChoices(kinds)}.`)
  return undefined
}

/** Reports the fields that the fault's kind does not have. */
function reportInapplicableFields(fields: Fields, path: string, kind: string, lab: Lab, reader: Reader): void {
  if (!faultHasDuration({ lab }, kind) && fields.has('until'))
    reader.add(childPath(path, 'until'), `A fault of kind "${kind}" has no duration.`, 'Remove this field.')
  const { host } = labOf({ lab })
  if (host !== 'broker' && fields.has('address'))
    reader.add(childPath(path, 'address'), `A ${host} has only 1 address.`, 'Remove this field.')
  for (const field of faultFields.filter((each) => fields.has(each) && !hasField({ lab }, kind, each))) {
    const kinds = faultKindsWith({ lab }, field)
    const what =
      kinds.length > 0
        ? `This field applies only to faults of kind ${formatChoices(kinds)}.`
        : `Faults in this lab have no field "${field}".`
    reader.add(childPath(path, field), what, 'Remove this field.')
  }
}

/** Reads a variant's [fault index, enabled] pairs. Each fault may appear once. Undefined if there are none. */
export function readFaultOverrides(
  input: unknown,
  path: string,
  places: FaultIndexMap,
  reader: Reader,
): readonly (readonly [number, boolean])[] | undefined {
  const seen = new Set<number>()
  const pairs = reader.list(input, path, 0, limits.faults, 'pairs').flatMap((each, i) => {
    const where = childPath(path, i)
    const pair = readIfValid(reader, () => readFaultOverride(each, where, places.length, reader))
    if (!pair) return []
    if (seen.has(pair[0])) reader.add(where, `Fault ${pair[0] + 1} is listed twice.`, 'List each fault once.')
    const place = seen.has(pair[0]) ? undefined : places[pair[0]]
    seen.add(pair[0])
    return place === undefined ? [] : [[place, pair[1]] as const]
  })
  return pairs.length > 0 ? pairs.sort(([a], [b]) => a - b) : undefined
}

function readFaultOverride(input: unknown, path: string, faults: number, reader: Reader): readonly [number, boolean] {
  const pair = reader.list(input, path, 2, 2, 'parts')
  const fault = reader.integer(pair[0], childPath(path, 0), fieldBounds.fault, 0)
  if (fault >= faults) {
    const there = faults === 0 ? 'Add a fault, or remove this entry.' : `Use an index from 0 to ${faults - 1}.`
    reader.add(childPath(path, 0), `There is no fault with index ${fault}.`, there)
  }
  return [fault, reader.flag(pair[1], childPath(path, 1), true)]
}
