// Which fields a fault has besides those of every fault: its lab says so, by its kind. For the parser, the edits, the link and the forms.

import { labOf } from '../labs/lab.ts'
import type { Fault, FaultField, FaultKind, LosableMessage } from './faults.ts'
import { faultFields } from './faults.ts'

type InLab = { readonly lab: string }

/** The kinds of faults that a lab has. */
export const faultKindsIn = (asked: InLab): readonly FaultKind[] =>
  Object.keys(labOf(asked).faults.kinds) as FaultKind[]

/** What can be lost one by one in a lab. */
export const losableMessagesIn = (asked: InLab): readonly LosableMessage[] => labOf(asked).faults.messages

/** The kinds that have a field. */
export const faultKindsWith = (asked: InLab, field: FaultField): readonly FaultKind[] =>
  faultKindsIn(asked).filter((kind) => hasField(asked, kind, field))

/** True where a kind has the field. */
export const hasField = (asked: InLab, kind: FaultKind, field: FaultField): boolean =>
  labOf(asked).faults.kinds[kind]?.includes(field) ?? false

/** True where a kind lasts; else it happens in a moment and has no end. */
export const faultHasDuration = (asked: InLab, kind: FaultKind): boolean =>
  !labOf(asked).faults.momentary.includes(kind)

/** The fault without the fields that its kind does not have, in one order. */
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
