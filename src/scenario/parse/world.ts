// Parses a scenario's world from untrusted input. Each lab parses its own fields.

import { defaultKernel, type Kernel } from '../../kafka/kernel/types.ts'
import { labOf } from '../../labs/index.ts'
import { noClientDefaults, type Variant, type Workload, type World } from '../scenario.ts'
import { overridableFieldsOf } from '../variantWorld.ts'
import { type FaultIndexMap, readFaultOverrides, readFaults } from './faults.ts'
import { fieldBounds } from './fields.ts'
import { readKernel } from './kernel.ts'
import { readNodeIndex } from './nodes.ts'
import { enumReader, optionalField, type Read, readIfValid } from './optional.ts'
import { childPath, type Fields, isObject, Reader } from './reader.ts'

const worldFields = ['nodes', 'kernel', 'latency', 'service', 'jitter', 'selectOvershootMs', 'faults', 'workload']

/** A parsed world, and the new index of each input fault. */
export type WorldRead = { readonly world: World; readonly places: FaultIndexMap }

export function readWorld(input: unknown, path: string, lab: string, reader: Reader): WorldRead {
  const { format, world: used, workloads } = labOf({ lab })
  const fields = reader.fields(input, path, used === 'all' ? [...worldFields, 'firstBroker'] : worldFields)
  if (!fields) return readWorld({}, path, lab, new Reader())
  const { get } = fields
  const at = (key: string) => childPath(path, key)
  const nodes = format.readNodes(get('nodes'), at('nodes'), reader)
  const hasWorld = used !== 'none'
  const latency =
    hasWorld || fields.has('latency') ? reader.integer(get('latency'), at('latency'), fieldBounds.latency, 1) : 0
  const { kernel, ...client } = readClient(fields, path, used === 'all', reader)
  const { faults, places } = readFaults(hasWorld ? get('faults') : (get('faults') ?? []), at('faults'), lab, reader)
  const read =
    hasKindOf(Object.keys(workloads), get('workload'), at('workload'), reader) &&
    format.readWorkload(get('workload'), at('workload'), nodes, reader)
  const workload = read || fallbackWorkload(lab)
  const first = optionalField(fields, path, 'firstBroker', (value, where) =>
    readIfValid(reader, () => readNodeIndex(value, where, nodes.length, reader)),
  )
  return { world: { nodes, kernel, latency, ...client, faults, workload, ...(used === 'all' && first) }, places }
}

/** Reports a workload whose kind the lab does not have. Input that is no object is left to the lab's parser. */
function hasKindOf(kinds: readonly string[], input: unknown, path: string, reader: Reader): boolean {
  if (!isObject(input)) return true
  return reader.oneOf(reader.peek(input, path, 'kind'), childPath(path, 'kind'), kinds) !== undefined
}

/** Replaces a workload that cannot be parsed. */
const fallbackWorkload = (lab: string): Workload => labOf({ lab }).blank.world.workload

/** Reads the client-only fields. They are optional in a world without a client. */
function readClient(
  fields: Fields,
  path: string,
  hasClient: boolean,
  reader: Reader,
): Pick<World, 'kernel' | 'service' | 'jitter' | 'selectOvershootMs'> {
  const read = <T>(key: keyof typeof noClientDefaults, usual: T, of: Read<T>): T =>
    !hasClient && fields.get(key) === undefined ? usual : (of(fields.get(key), childPath(path, key)) ?? usual)
  return {
    kernel: read<Kernel>('kernel', defaultKernel, (value, where) => readKernel(value, where, reader)),
    service: read('service', 0, (value, where) => reader.integer(value, where, fieldBounds.service, 0)),
    jitter: read('jitter', noClientDefaults.jitter, (value, where) => reader.flag(value, where, true)),
    selectOvershootMs: read('selectOvershootMs', hasClient ? 1 : 0, enumReader(reader, [0, 1] as const)),
  }
}

/**
 * Reads a variant's overrides, or returns undefined if there are none. `places` maps input fault indexes to parsed
 * ones.
 */
export function readVariantWorld(
  input: unknown,
  path: string,
  places: FaultIndexMap,
  lab: string,
  reader: Reader,
): Variant['world'] {
  const fields = reader.fields(input, path, overridableFieldsOf(labOf({ lab })))
  if (!fields) return undefined
  const world = {
    ...optionalField(fields, path, 'kernel', (value, where) => readKernel(value, where, reader)),
    ...optionalField(fields, path, 'latency', (value, where) => reader.integer(value, where, fieldBounds.latency, 1)),
    ...optionalField(fields, path, 'jitter', (value, where) => reader.flag(value, where, true)),
    ...optionalField(fields, path, 'seed', (value, where) => reader.integer(value, where, fieldBounds.seed, 1)),
    ...optionalField(fields, path, 'faults', (value, where) => readFaultOverrides(value, where, places, reader)),
  }
  return Object.keys(world).length > 0 ? world : undefined
}
