// The schema of a lab's faults.

import type { Lab } from '../../labs/lab.ts'
import {
  faultHasDuration,
  faultKindsIn,
  faultKindsWith,
  faultLabel,
  faultWordingOf,
  losableMessagesIn,
} from '../faultFields.ts'
import type { FaultFieldName } from '../faults.ts'
import {
  DEFAULT_EXTRA_LATENCY,
  DEFAULT_IDLE_LIMIT,
  faultFields,
  linkDirections,
  produceErrors,
  resumeOrders,
  stillServedRequests,
  unreachableBy,
} from '../faults.ts'
import { faultNodeBoundsOf, fieldBounds } from '../parse/fields.ts'
import { limits } from '../scenario.ts'
import { choice, describedChoice, flag, having, integer, list, object, type Schema, when } from './parts.ts'

const specificFields = ({ name, host }: Lab): { readonly [field in FaultFieldName]: Schema } => ({
  peer: integer(fieldBounds.peer, 'The index of the node at the other end. Default: all other nodes.'),
  way: choice(`The direction, relative to the ${host}. Default: both.`, linkDirections),
  by: choice(
    'How the client finds that the host is unreachable. Default: ICMP host. A wrong address refuses connections by default.',
    unreachableBy,
  ),
  slower: { ...integer(fieldBounds.slower, 'The extra one-way latency.'), default: DEFAULT_EXTRA_LATENCY },
  message: choice('The type of the lost message. An "answer" is a response.', losableMessagesIn({ lab: name })),
  nth: integer(fieldBounds.nth, 'Which message of this type is lost, counted from "at". Default: the first.'),
  toldAfter: integer(
    fieldBounds.toldAfter,
    'The time until the sender detects a lost request. Default: it gets no error.',
  ),
  resumes: choice('What the node handles first after the pause. Default: timers.', resumeOrders),
  resets: flag('Whether the next segment gets an RST. By default, it is dropped, but a wrong address sends an RST.'),
  answers: choice('The requests that still get a response. Default: none.', stillServedRequests),
  partition: integer(fieldBounds.faultPartition, 'The partition that the broker leads. Default: all.'),
  error: choice('The error in responses to PRODUCE. Default: NOT_ENOUGH_REPLICAS.', produceErrors),
  idleFor: { ...integer(fieldBounds.idleFor), default: DEFAULT_IDLE_LIMIT },
})

const onlyFor = (field: string, kinds: readonly string[]): Schema =>
  when(having('kind', { not: { enum: kinds } }), { properties: { [field]: false } })

export function faultsSchema(lab: Lab): Schema {
  const inLab = { lab: lab.name }
  const kinds = faultKindsIn(inLab)
  if (kinds.length === 0) return list('This lab has no faults.', {}, 0, 0)
  const { host } = lab
  const used = faultFields.filter((field) => faultKindsWith(inLab, field).length > 0)
  const onHost = kinds.filter((kind) => !faultWordingOf(inLab, kind)?.target)
  const labels = kinds.map(
    (kind) => [kind, `The ${onHost.includes(kind) ? `${host} ` : ''}${faultLabel(kind)}.`] as const,
  )
  const fields = {
    kind: describedChoice('What happens.', labels),
    node: integer(faultNodeBoundsOf(lab), `The index of the ${host}. The first is 0.`),
    at: { ...integer(fieldBounds.faultAt), default: 0 },
    until: integer(fieldBounds.faultUntil, 'The end of the fault. Default: it is permanent.'),
    on: { ...flag('Whether the fault is enabled. A variant can override this.'), default: true },
    ...(host === 'broker' && {
      address: integer(fieldBounds.faultAddress, 'The affected address of the broker. The first is 1. Default: all.'),
    }),
    ...Object.fromEntries(used.map((field) => [field, specificFields(lab)[field]])),
  }
  const lasting = kinds.filter((kind) => faultHasDuration(inLab, kind))
  const allOf = [
    when(having('kind', { enum: onHost }), having('node', {})),
    onlyFor('until', lasting),
    ...used.map((field) => onlyFor(field, faultKindsWith(inLab, field))),
  ]
  return list('What fails, and when.', { ...object('A fault.', fields, ['kind']), allOf }, 0, limits.faults)
}
