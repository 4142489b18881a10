// Parses a scenario's world from untrusted input. Each lab declares its own fields.

import { networkFields, optionalClientFields, overrideFields } from '../declared/world.ts'
import { type FieldValues, type Place, placeIn, readField } from '../fields/field.ts'
import { readFields } from '../fields/fieldSet.ts'
import type { Lab } from '../lab.ts'
import { noClientDefaults, type Variant, type World } from '../scenario.ts'
import { overridableFieldsOf } from '../variantWorld.ts'
import { type FaultIndexMap, readFaultOverrides, readFaults } from './faults.ts'
import { childPath, Reader } from './reader.ts'

const worldKeys = ['nodes', ...Object.keys(networkFields), 'faults', 'workload']

/** A parsed world, and the new index of each input fault. */
export type WorldRead = { readonly world: World; readonly places: FaultIndexMap }

export function readWorld(input: unknown, path: string, lab: Lab, reader: Reader): WorldRead {
  const hasClient = lab.world === 'all'
  const fields = reader.fields(
    input,
    path,
    hasClient ? [...worldKeys, ...Object.keys(optionalClientFields)] : worldKeys,
  )
  if (!fields) return readWorld({}, path, lab, new Reader())
  // The fields that the lab does not use may be missing.
  const unused: FieldValues = hasClient
    ? {}
    : { ...noClientDefaults, ...(lab.world === 'none' && { latency: 0, faults: [] }) }
  const get = (key: string): unknown => (fields.get(key) === undefined ? unused[key] : fields.get(key))
  const nodes = readField(lab.nodes, get('nodes'), placeIn({ reader, path }, 'nodes')) ?? []
  const place = { reader, path, nodes }
  const network = readFields(networkFields, { has: fields.has, get }, place)
  const workload = readField(lab.workload, get('workload'), placeIn(place, 'workload')) ?? lab.blank.world.workload
  const { faults, places } = readFaults(get('faults'), childPath(path, 'faults'), { lab, workload }, reader)
  const first = hasClient && readFields(optionalClientFields, fields, place)
  return { world: { nodes, ...network, faults, workload, ...first }, places }
}

/** Reads a variant's overrides, or returns undefined if there are none. */
export function readVariantWorld(input: unknown, place: Place, indexes: FaultIndexMap, lab: Lab): Variant['world'] {
  const given = place.reader.fields(input, place.path, overridableFieldsOf(lab))
  const faults = {
    ...overrideFields.faults,
    read: (pairs: unknown, at: Place) => readFaultOverrides(pairs, at, indexes),
  }
  const world = given ? readFields({ ...overrideFields, faults }, given, place) : {}
  return Object.keys(world).length > 0 ? world : undefined
}
