// Looks up what a lab has declared about a kind of fault: its fields, and what it affects. The parser, edits, links and
// forms all use this.
//
// Every fault has a `kind`, a `node`, a start (`at`) and the flag `on`, and most can have an end (`until`). A kind adds
// fields of its own. For example, `{ at: 3000, until: 9000, kind: 'slow link', node: 1, slower: 100, on: true }` adds 100 ms
// to the links of the second node. Most faults affect a host, which is a broker or a node of a quorum. A kind can instead
// declare a `target`, such as the coordinator or a consumer. Its `node` is then always 0.

import { memoize } from '../core/memoize.ts'
import { nameQuorumNode } from '../kafka/quorumNames.ts'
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

/** A scenario, or anything else that names a lab. */
type InLab = { readonly lab: string }

/** Returns the kinds of fault that a lab has. */
export const faultKindsIn = (inLab: InLab): readonly string[] => Object.keys(labOf(inLab).faults)

/** Returns the declaration of a kind, which the lab must have. */
export const faultKindOf = (inLab: InLab, kind: string): FaultKindRecord => labOf(inLab).faults[kind]

/** Returns false for a kind that is instantaneous and has no end time. */
export const faultHasDuration = (inLab: InLab, kind: string): boolean => !labOf(inLab).faults[kind]?.isMomentary

/** Returns how the lab describes a kind, if it has its own wording for it. */
export const faultWordingOf = (inLab: InLab, kind: string): FaultWording | undefined =>
  labOf(inLab).faults[kind]?.wording

/** Returns the faults of single nodes that a fault such as a rolling restart consists of, or else the fault itself. */
export function faultPartsOf(scenario: Scenario, fault: Fault): readonly Fault[] {
  const kind = faultKindOf(scenario, fault.kind)
  return kind.parts ? kind.parts(fault, scenario.world.nodes.length) : [fault]
}

/**
 * Returns how many nodes a fault can name. That is at least the general limit, even in a lab that allows fewer nodes,
 * because a fault of a missing node is kept. It just has no effect.
 */
export const nodeLimitOf = ({ nodes }: Lab): number => Math.max(nodes.max, limits.nodes)

/** Returns all fields of a fault of this kind. Without a known kind, it returns those of all kinds in the lab. */
export function faultFieldsOf(lab: Lab, kind?: unknown): FieldSet {
  const { byKind, ofAllKinds } = buildFieldSets(lab)
  return byKind.get(kind) ?? ofAllKinds
}

/** Returns the fields of each kind in a lab, and one set that has the fields of all kinds together. */
const buildFieldSets = memoize((lab: Lab): { byKind: Map<unknown, FieldSet>; ofAllKinds: FieldSet } => {
  const byKind = new Map<unknown, FieldSet>()
  const addedByAnyKind: FieldSet = {}
  for (const [kind, declaration] of Object.entries(lab.faults)) {
    byKind.set(kind, buildFieldSet(lab, declaration))
    Object.assign(addedByAnyKind, declaration.fields)
  }
  return { byKind, ofAllKinds: buildFieldSet(lab, { fields: addedByAnyKind }) }
})

/** Returns the common fields and those of one kind, in the order in which they are stored. */
function buildFieldSet(lab: Lab, { isMomentary, wording, fields }: Partial<FaultKindRecord>): FieldSet {
  const timeFields = isMomentary ? { at: faultTimes.at } : faultTimes
  const help = `The index of the ${lab.host}. The first ${lab.host} is 0.`
  const nodeField = required(index({ name: 'The node of a fault', help, max: nodeLimitOf(lab) - 1 }))
  return {
    ...timeFields,
    kind: required(choice(Object.keys(lab.faults))),
    // A kind with a target has no host, so any value of `node` is read as 0.
    node: wording?.target ? { ...nodeField, read: () => 0 } : nodeField,
    ...(lab.host === 'broker' && { address: faultAddressField }),
    ...fields,
    on: flag({ help: 'Whether the fault is enabled. A variant can override this.', default: true }),
  }
}

/** Returns the kinds that have a field. */
export const faultKindsWith = (lab: Lab, field: string): readonly string[] =>
  Object.keys(lab.faults).filter((kind) => field in faultFieldsOf(lab, kind))

/** Makes a fault of these values. A lab's fields are known only at run time, so the type checker cannot see that they fit. */
export const storedFault = (fields: FieldSet, values: FieldValues): Fault =>
  storedValues(fields, values) as unknown as Fault

/**
 * Makes a fault valid, for example after a drag. Its numbers become integers within their bounds, its end comes after its
 * start, and it keeps only the fields of its kind that fit the others.
 */
export function normalizeFault(lab: Lab, fault: Fault): Fault {
  const at = roundIntoBounds(fault.at, 0, limits.untilMs - 1)
  const hasTarget = lab.faults[fault.kind]?.wording?.target
  const givenValues: FieldValues = { ...fault, at, node: hasTarget ? 0 : fault.node }
  // A field's `check` compares its value with the other values of the fault (`siblings`). For example, `peer` must differ
  // from `node`. A check that fails returns undefined, which drops the value. It also reports to a `Reader`, which we
  // discard.
  const checkContext = { reader: new Reader(), path: '', siblings: givenValues }

  const fields = faultFieldsOf(lab, fault.kind)
  const validValues = mapFields(fields, ({ bounds, check }, name) => {
    let value = givenValues[name]
    if (value === undefined) return undefined
    if (bounds) {
      const min = name === 'until' ? at + 1 : bounds.min
      value = roundIntoBounds(Number(value), min, bounds.max)
    }
    return check ? check(value, checkContext) : value
  })
  return storedFault(fields, validValues)
}

/** Returns the nearest integer from `min` to `max`. NaN counts as 0. */
function roundIntoBounds(value: number, min: number, max: number): number {
  const integer = Math.round(value) || 0
  return Math.max(min, Math.min(max, integer))
}

/** Returns what a fault affects, for use in a sentence: `broker 1`, `consumer 2`, `the coordinator`. */
export function nameFaultSubject(fault: Fault, nodes: readonly Node[], lab: string): string {
  const target = targetNameOf({ lab }, fault)
  if (!target) return hostName(fault.node, nodes, lab)
  const isNumbered = faultWordingOf({ lab }, fault.kind)?.numberedBy
  return isNumbered ? target : `the ${target}`
}

/** Returns the name of a host. One that was removed is identified by its number: `missing broker 4`. */
export function hostName(node: number, nodes: readonly Node[], lab: string): string {
  const { host } = labOf({ lab })
  if (!nodes[node]) return `missing ${host} ${node + 1}`
  return host === 'node' ? nameQuorumNode(node + 1, nodes[node].observer) : nodes[node].name
}

/** Returns the name that users read for the node that a view has stored. Any other name or id stays as it is. */
export function readSelectedNode({ view, world, lab }: Scenario): string | undefined {
  const index = world.nodes.findIndex(({ name }) => name === view?.node)
  return index < 0 ? view?.node : hostName(index, world.nodes, lab)
}

/** Returns what a view stores for a selected node. */
export const writeSelectedNode = ({ world, lab }: Scenario, selected: string): string =>
  world.nodes.find((_, index) => hostName(index, world.nodes, lab) === selected)?.name ?? selected

/** Returns what a fault affects instead of a host, which is also the id of its lane: `cluster`, `consumer 2`. */
export function targetNameOf(inLab: InLab, fault: Fault): string | undefined {
  const wording = faultWordingOf(inLab, fault.kind)
  // `numberedBy` is the field of the fault that says which of several targets it affects.
  if (!wording?.numberedBy) return wording?.target
  const number = fault[wording.numberedBy]
  // Without a number, the fault affects the first target, unless the kind names another one in `unnumbered`.
  if (number === undefined && wording.unnumbered) return wording.unnumbered
  return `${wording.target} ${number ?? 1}`
}
