// The kind-specific fields of faults, as each lab declares them. Used by the parser, edits, links and forms.

import { labOf, labs } from '../labs/index.ts'
import type { FaultKindRecord, FaultWording } from './faultKind.ts'
import type { Fault, FaultFieldName } from './faults.ts'
import { faultFields } from './faults.ts'
import type { Node } from './scenario.ts'

type InLab = { readonly lab: string }

/** The kinds of faults that a lab has. */
export const faultKindsIn = (inLab: InLab): readonly string[] => Object.keys(labOf(inLab).faults)

/** The declaration of a kind, which the lab must have. */
export const faultKindOf = (inLab: InLab, kind: string): FaultKindRecord => labOf(inLab).faults[kind]

/** What a kind does, in the words of any lab that has it. Other words are returned as they are. */
export const faultLabel = (kind: string): string =>
  labs.find(({ faults }) => Object.hasOwn(faults, kind))?.faults[kind].label ?? kind

/** The message types that a `lose message` fault can drop in a lab. */
export const losableMessagesIn = (inLab: InLab): readonly string[] =>
  Object.values(labOf(inLab).faults)
    .flatMap(({ fields = [] }) => fields)
    .flatMap((field) => (field.name === 'message' && 'choices' in field ? field.choices : []))
    .map(([message]) => String(message))

/** The kinds that have a field. */
export const faultKindsWith = (inLab: InLab, field: FaultFieldName): readonly string[] =>
  faultKindsIn(inLab).filter((kind) => hasField(inLab, kind, field))

/** Whether a fault kind has the field. */
export const hasField = (inLab: InLab, kind: string, field: FaultFieldName): boolean =>
  labOf(inLab).faults[kind]?.fields?.some(({ name }) => name === field) ?? false

/** False for a kind that is instantaneous and has no end time. */
export const faultHasDuration = (inLab: InLab, kind: string): boolean => !labOf(inLab).faults[kind]?.isMomentary

/** How the lab presents a kind, if it has its own wording for it. */
export const faultWordingOf = (inLab: InLab, kind: string): FaultWording | undefined =>
  labOf(inLab).faults[kind]?.wording

/** The name of a host. One that was removed is identified by its number. */
export const hostName = (node: number, nodes: readonly Node[], lab: string): string =>
  nodes[node]?.name ?? `missing ${labOf({ lab }).host} ${node + 1}`

/** What a fault affects: `broker 1`, `the coordinator`. */
export function faultSubject({ kind, node }: Fault, nodes: readonly Node[], lab: string): string {
  const target = faultWordingOf({ lab }, kind)?.target
  return target ? `the ${target}` : hostName(node, nodes, lab)
}

/** The fault with only the fields of its kind, in canonical order. */
export function withApplicableFields(inLab: InLab, fault: Fault): Fault {
  const { at, until, kind, node, address, on, ...own } = fault
  const kept = faultFields
    .filter((field) => own[field] !== undefined && hasField(inLab, kind, field))
    .map((field) => [field, own[field]])
  return {
    at,
    ...(until !== undefined && faultHasDuration(inLab, kind) && { until }),
    kind,
    node: faultWordingOf(inLab, kind)?.target ? 0 : node,
    ...(address !== undefined && { address }),
    ...(Object.fromEntries(kept) as Pick<Fault, FaultFieldName>),
    on,
  }
}
