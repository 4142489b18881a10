// The kind-specific fields of faults, as each lab declares them. Used by the parser, edits, links and forms.

import { labOf } from '../labs/lab.ts'
import type { Fault, FaultField, FaultKind, FaultWording, LosableMessage } from './faults.ts'
import { faultFields } from './faults.ts'
import type { Node } from './scenario.ts'

type InLab = { readonly lab: string }

/** The kinds of faults that a lab has. */
export const faultKindsIn = (asked: InLab): readonly FaultKind[] =>
  Object.keys(labOf(asked).faults.kinds) as FaultKind[]

/** The message types that a `lose message` fault can drop in a lab. */
export const losableMessagesIn = (asked: InLab): readonly LosableMessage[] => labOf(asked).faults.messages

/** The kinds that have a field. */
export const faultKindsWith = (asked: InLab, field: FaultField): readonly FaultKind[] =>
  faultKindsIn(asked).filter((kind) => hasField(asked, kind, field))

/** Whether a fault kind has the field. */
export const hasField = (asked: InLab, kind: FaultKind, field: FaultField): boolean =>
  labOf(asked).faults.kinds[kind]?.includes(field) ?? false

/** False for a kind that is instantaneous and has no end time. */
export const faultHasDuration = (asked: InLab, kind: FaultKind): boolean =>
  !labOf(asked).faults.momentary.includes(kind)

/** How the lab presents a kind, if it has its own wording for it. */
export const faultWordingOf = (asked: InLab, kind: FaultKind): FaultWording | undefined =>
  labOf(asked).faults.wording?.[kind]

/** The name of a host. One that was removed is identified by its number. */
export const hostName = (node: number, nodes: readonly Node[], lab: string): string =>
  nodes[node]?.name ?? `missing ${labOf({ lab }).faults.host} ${node + 1}`

/** What a fault affects: `broker 1`, `the coordinator`. */
export function faultSubject({ kind, node }: Fault, nodes: readonly Node[], lab: string): string {
  const target = faultWordingOf({ lab }, kind)?.target
  return target ? `the ${target}` : hostName(node, nodes, lab)
}

/** The fault with only the fields of its kind, in canonical order. */
export function withApplicableFields(asked: InLab, fault: Fault): Fault {
  const { at, until, kind, node, address, on, ...own } = fault
  const kept = faultFields
    .filter((field) => own[field] !== undefined && hasField(asked, kind, field))
    .map((field) => [field, own[field]])
  return {
    at,
    ...(until !== undefined && faultHasDuration(asked, kind) && { until }),
    kind,
    node: faultWordingOf(asked, kind)?.target ? 0 : node,
    ...(address !== undefined && { address }),
    ...(Object.fromEntries(kept) as Pick<Fault, FaultField>),
    on,
  }
}
