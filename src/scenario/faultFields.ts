// The kind-specific fields of faults, as each lab declares them. Used by the parser, edits, links and forms.

import { labOf } from '../labs/lab.ts'
import type { Fault, FaultField, FaultKind, LosableMessage } from './faults.ts'
import { faultFields } from './faults.ts'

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
    node,
    ...(address !== undefined && { address }),
    ...(Object.fromEntries(kept) as Pick<Fault, FaultField>),
    on,
  }
}
