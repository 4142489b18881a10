// Reads the world of a scenario from untrusted input: its nodes, network, workload and faults. It also reads what a variant
// overrides in that world, such as `{ "latency": 200 }`.
//
// Each lab declares its own nodes and workload. Its `world` says which of the other fields it uses: `all` if it simulates
// a client, `nodes` if it needs only the latency and the faults, or `none`. The input may leave out the unused ones.
//
// A `Place` is a path in the input, such as `world.nodes`, together with the reader that collects the problems.

import { networkFields, optionalClientFields, overrideFields, sizeField } from '../declared/world.ts'
import { type FieldValues, type Place, placeIn, readField } from '../fields/field.ts'
import { readFields } from '../fields/fieldSet.ts'
import type { Lab } from '../lab.ts'
import { noClientDefaults, type Variant, type World } from '../scenario.ts'
import { overridableFieldsOf } from '../variantWorld.ts'
import { type FaultIndexMap, readFaultOverrides, readFaults } from './faults.ts'
import { childPath, type Fields, Reader } from './reader.ts'

const commonKeys = ['nodes', ...Object.keys(networkFields), 'faults', 'workload']

type ParsedWorld = {
  readonly world: World
  /** The index that each fault of the input has in `world`, since a fault that is not valid is dropped. */
  readonly places: FaultIndexMap
}

/** Reads a world, and reports its problems to `reader`. Even then it returns a world, with defaults in place of the errors. */
export function readWorld(input: unknown, path: string, lab: Lab, reader: Reader): ParsedWorld {
  const hasClient = lab.world === 'all'
  const allowedKeys = hasClient ? [...commonKeys, ...Object.keys(optionalClientFields)] : commonKeys
  const given = reader.fields(input, path, allowedKeys)
  // The input is not an object, and that has been reported. The problems of the new reader are thrown away.
  if (!given) return readWorld({}, path, lab, new Reader())
  const fields = withDefaultsForUnusedFields(given, lab)

  const nodes = readField(lab.nodes, fields.get('nodes'), placeIn({ reader, path }, 'nodes')) ?? []
  // The other fields can refer to nodes, so they are read with the nodes at hand.
  const place = { reader, path, nodes }
  const network = readFields(networkFields, fields, place)
  const validWorkload = readField(lab.workload, fields.get('workload'), placeIn(place, 'workload'))
  // The faults need some workload to be read against, so an invalid one is replaced by that of the lab's blank scenario.
  const workload = validWorkload ?? lab.blank.world.workload
  const { faults, newIndexes } = readFaults(
    fields.get('faults'),
    childPath(path, 'faults'),
    { lab, nodes, workload },
    reader,
  )
  const clientOptions = hasClient ? readFields(optionalClientFields, given, place) : {}
  return { world: { nodes, ...network, faults, workload, ...clientOptions }, places: newIndexes }
}

/** Returns the given fields, with a default for each missing one that the lab does not use, such as the kernel. */
function withDefaultsForUnusedFields(given: Fields, lab: Lab): Fields {
  if (lab.world === 'all') return given
  const defaults: FieldValues =
    lab.world === 'none' ? { ...noClientDefaults, latency: 0, faults: [] } : noClientDefaults
  return { has: given.has, get: (key) => (given.get(key) === undefined ? defaults[key] : given.get(key)) }
}

/** Reads a variant's overrides of the world, or returns undefined if there are none. */
export function readVariantWorld(
  input: unknown,
  place: Place,
  newFaultIndexes: FaultIndexMap,
  lab: Lab,
): Variant['world'] {
  const given = place.reader.fields(input, place.path, overridableFieldsOf(lab))
  if (!given) return undefined
  // An override names a fault by its index in the input, so this field needs a reader that renumbers it.
  const faultsField = {
    ...overrideFields.faults,
    read: (pairs: unknown, faultsPlace: Place) => readFaultOverrides(pairs, faultsPlace, newFaultIndexes),
  }
  const nodes = sizeField('nodes', 1, lab.nodes.max)
  const overrides = readFields({ ...overrideFields, faults: faultsField, nodes }, given, place)
  return Object.keys(overrides).length > 0 ? overrides : undefined
}
