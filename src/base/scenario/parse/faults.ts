// Parses faults and the variants' fault overrides from untrusted input.

import { faultOverrideField } from '../declared/world.ts'
import { faultFieldsOf, faultKindsWith, storedFault } from '../faultFields.ts'
import { type Fault, faultLengthField } from '../faults.ts'
import { type FieldSet, type Place, placeIn, refuse } from '../fields/field.ts'
import { readFields, withoutFields } from '../fields/fieldSet.ts'
import type { Lab } from '../lab.ts'
import { loadedLabs } from '../labs.ts'
import { limits } from '../limits.ts'
import type { Workload } from '../scenario.ts'
import { childPath, formatChoices, type Reader, readIfValid } from './reader.ts'

/** Maps a fault's index in the input to its index in the parsed list. Undefined if the fault was dropped. */
export type FaultIndexMap = readonly (number | undefined)[]

export function readFaults(
  input: unknown,
  path: string,
  { lab, workload }: { readonly lab: Lab; readonly workload: Workload },
  reader: Reader,
): { readonly faults: readonly Fault[]; readonly places: FaultIndexMap } {
  const faults: Fault[] = []
  const places = reader.list(input, path, 0, limits.faults, 'faults').map((each, i) => {
    const fault = readIfValid(reader, () => readFault(each, childPath(path, i), lab, workload, reader))
    return fault && faults.push(fault) - 1
  })
  return { faults, places }
}

/** The fault's node does not have to exist. The fault applies once the node is added. */
function readFault(input: unknown, path: string, lab: Lab, workload: Workload, reader: Reader): Fault | undefined {
  const place = { reader, path }
  // A file must not lose another lab's field with only a warning.
  const names = [...new Set([lab, ...loadedLabs()].flatMap((each) => Object.keys(faultFieldsOf(each)))), 'length']
  const given = reader.fields(input, path, names)
  if (!given) return undefined
  const kind = readKind(given.get('kind'), placeIn(place, 'kind'), lab)
  const fields = faultFieldsOf(lab, kind)
  const typed = { ...withoutFields(fields, ['kind']), ...('until' in fields && { length: faultLengthField }) }
  for (const name of names.filter((each) => given.has(each) && !(each in typed || each in fields))) {
    const kinds = formatChoices(faultKindsWith(lab, name))
    const elsewhere = kinds
      ? `This field applies only to faults of kind ${kinds}.`
      : `Faults in this lab have no field "${name}".`
    const what = ['until', 'length'].includes(name) ? `A fault of kind "${kind}" has no duration.` : elsewhere
    refuse(placeIn(place, name), what, 'Remove this field.')
  }
  const { length, ...fault } = readFields<FieldSet>(typed, given, place)
  const until = length ? Number(fault.at) + Number(length) : fault.until
  if (fault.until && fault.until !== until)
    refuse(
      placeIn(place, 'length'),
      `With this length, the fault ends at ${until} ms, not at ${fault.until} ms.`,
      'Use either "length" or "until".',
    )
  const numberedBy = kind && lab.faults[kind].wording?.numberedBy
  const node =
    numberedBy && given.has('node') && !given.has(numberedBy)
      ? reader.integer(
          given.get('node'),
          childPath(path, 'node'),
          { name: 'The node of a fault', unit: '', min: 0, max: (fields[numberedBy].bounds?.max ?? 1) - 1 },
          0,
        )
      : 0
  // A complete scenario has a node in each fault. Only in a file that a person wrote can it stand for a zone.
  const byNode =
    reader.ignoresCase &&
    kind &&
    !given.has('zone') &&
    lab.faults[kind].fromNode?.(Number(given.get('node')) || 0, workload)
  return storedFault(fields, {
    kind,
    ...fault,
    ...byNode,
    until,
    ...(numberedBy && node > 0 && { [numberedBy]: node + 1 }),
  })
}

/** If only other labs have the kind, the problem names them. */
function readKind(input: unknown, place: Place, lab: Lab): string | undefined {
  const kinds = Object.keys(lab.faults)
  const owners = loadedLabs().filter(({ faults }) => typeof input === 'string' && Object.hasOwn(faults, input))
  if (owners.length === 0 || kinds.length === 0 || owners.includes(lab))
    return place.reader.oneOf(input, place.path, kinds)
  const others = formatChoices(owners.map(({ name }) => name))
  return refuse(
    place,
    `This lab has no fault "${input}".`,
    `Use the lab ${others}, or the fault ${formatChoices(kinds)}.`,
  )
}

/** Reads a variant's [fault index, enabled] pairs. Each fault may appear once. */
export function readFaultOverrides(
  input: unknown,
  place: Place,
  indexes: FaultIndexMap,
): (readonly [number, boolean])[] {
  const seen = new Set<number>()
  const pairs = place.reader.list(input, place.path, 0, limits.faults, 'pairs').flatMap((each, i) => {
    const [fault, on = true] = faultOverrideField.read(each, placeIn(place, i)) ?? []
    if (fault === undefined) return []
    const hint =
      indexes.length === 0 ? 'Add a fault, or remove this entry.' : `Use an index from 0 to ${indexes.length - 1}.`
    if (fault >= indexes.length) refuse(placeIn(place, `${i}.0`), `There is no fault with index ${fault}.`, hint)
    const index = seen.has(fault)
      ? refuse(placeIn(place, i), `Fault ${fault + 1} is listed twice.`, 'List each fault once.')
      : indexes[fault]
    seen.add(fault)
    return index === undefined ? [] : [[index, on] as const]
  })
  return pairs.sort(([a], [b]) => a - b)
}
