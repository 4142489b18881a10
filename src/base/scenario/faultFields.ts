// The kind-specific fields of faults, as each lab declares them. Used by the parser, edits, links and forms.

import { memoize } from '../core/memoize.ts'
import type { Node } from './declared/nodes.ts'
import type { FaultKindRecord, FaultWording } from './faultKind.ts'
import { type Fault, faultAddressField, faultTimes } from './faults.ts'
import { type FieldSet, type FieldValues, required } from './fields/field.ts'
import { mapFields, storedValues } from './fields/fieldSet.ts'
import { choice, flag, index } from './fields/scalars.ts'
import type { Lab } from './lab.ts'
import { labOf } from './labs.ts'
import { limits } from './limits.ts'
import { Reader } from './parse/reader.ts'
import type { Scenario } from './scenario.ts'

type InLab = { readonly lab: string }

/** The kinds of faults that a lab has. */
export const faultKindsIn = (inLab: InLab): readonly string[] => Object.keys(labOf(inLab).faults)

/** The declaration of a kind, which the lab must have. */
export const faultKindOf = (inLab: InLab, kind: string): FaultKindRecord => labOf(inLab).faults[kind]

/** The faults of single nodes that a fault consists of, or else the fault itself. */
export const faultPartsOf = (scenario: Scenario, fault: Fault): readonly Fault[] =>
  faultKindOf(scenario, fault.kind).parts?.(fault, scenario.world.nodes.length) ?? [fault]

/** How many nodes a fault can name. A lab with fewer nodes keeps the faults of the others. */
export const nodeLimitOf = ({ nodes }: Lab): number => Math.max(nodes.max, limits.nodes)

const fieldSetsOf = memoize((lab: Lab): Map<unknown, FieldSet> => {
  const kinds = Object.keys(lab.faults)
  const help = `The index of the ${lab.host}. The first is 0.`
  const node = required(index({ name: 'The node of a fault', help, max: nodeLimitOf(lab) - 1 }))
  const setOf = ({ isMomentary, wording, fields }: Partial<FaultKindRecord>): FieldSet => ({
    ...(isMomentary ? { at: faultTimes.at } : faultTimes),
    kind: required(choice(kinds)),
    node: wording?.target ? { ...node, read: () => 0 } : node,
    ...(lab.host === 'broker' && { address: faultAddressField }),
    ...fields,
    on: flag({ help: 'Whether the fault is enabled. A variant can override this.', default: true }),
  })
  const all = setOf({ fields: Object.assign({}, ...kinds.map((kind) => lab.faults[kind].fields)) })
  return new Map<unknown, FieldSet>(kinds.map((kind) => [kind, setOf(lab.faults[kind])])).set(undefined, all)
})

/** All fields of a fault of this kind. Without a known kind, those of all kinds in the lab. */
export const faultFieldsOf = (lab: Lab, kind?: unknown): FieldSet => fieldSetsOf(lab).get(kind) ?? faultFieldsOf(lab)

/** A lab's fields are known only at run time, so the type checker cannot see that they make a `Fault`. */
export const storedFault = (fields: FieldSet, values: FieldValues): Fault =>
  storedValues(fields, values) as unknown as Fault

/** The kinds that have a field. */
export const faultKindsWith = (lab: Lab, field: string): readonly string[] =>
  Object.keys(lab.faults).filter((kind) => field in faultFieldsOf(lab, kind))

/** False for a kind that is instantaneous and has no end time. */
export const faultHasDuration = (inLab: InLab, kind: string): boolean => !labOf(inLab).faults[kind]?.isMomentary

/** How the lab presents a kind, if it has its own wording for it. */
export const faultWordingOf = (inLab: InLab, kind: string): FaultWording | undefined =>
  labOf(inLab).faults[kind]?.wording

/** The name of a host. One that was removed is identified by its number. */
export const hostName = (node: number, nodes: readonly Node[], lab: string): string =>
  nodes[node]?.name ?? `missing ${labOf({ lab }).host} ${node + 1}`

/** What a fault affects instead of a host, which is also the id of its lane: `cluster`, `consumer 2`. */
export function targetNameOf(inLab: InLab, fault: Fault): string | undefined {
  const { target, numberedBy, unnumbered } = faultWordingOf(inLab, fault.kind) ?? {}
  if (!numberedBy) return target
  return unnumbered && fault[numberedBy] === undefined ? unnumbered : `${target} ${fault[numberedBy] ?? 1}`
}

/** What a fault affects: `broker 1`, `the coordinator`. */
export function faultSubject(fault: Fault, nodes: readonly Node[], lab: string): string {
  const target = targetNameOf({ lab }, fault)
  if (!target) return hostName(fault.node, nodes, lab)
  return faultWordingOf({ lab }, fault.kind)?.numberedBy ? target : `the ${target}`
}

/**
 * Makes a fault valid, for example after a drag: integers within bounds, the end after the start, and only the fields
 * of its kind that fit the others.
 */
export function normalizeFault(lab: Lab, fault: Fault): Fault {
  const whole = (n: number, least: number, most: number): number => Math.max(least, Math.min(most, Math.round(n) || 0))
  const at = whole(fault.at, 0, limits.untilMs - 1)
  const siblings: FieldValues = { ...fault, at, node: lab.faults[fault.kind]?.wording?.target ? 0 : fault.node }
  const place = { reader: new Reader(), path: '', siblings }
  const fields = faultFieldsOf(lab, fault.kind)
  const values = mapFields(fields, ({ bounds, check }, name) => {
    const given = siblings[name]
    if (given === undefined) return undefined
    const value = bounds ? whole(Number(given), name === 'until' ? at + 1 : bounds.min, bounds.max) : given
    return check ? check(value, place) : value
  })
  return storedFault(fields, values)
}
