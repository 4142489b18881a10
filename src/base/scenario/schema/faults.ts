// The schema of a lab's faults.

import { faultFieldsOf, faultKindsWith } from '../faultFields.ts'
import { faultLengthField } from '../faults.ts'
import { type Schema, schemaOf } from '../fields/field.ts'
import { mapFields } from '../fields/fieldSet.ts'
import { described, describedChoice, having, listSchema, objectSchema, when } from '../fields/jsonSchema.ts'
import type { Lab } from '../lab.ts'
import { limits } from '../limits.ts'

export function faultsSchema(lab: Lab): Schema {
  const kinds = Object.keys(lab.faults)
  if (kinds.length === 0) return described('This lab has no faults.', listSchema({}, 0, 0))
  const onHost = kinds.filter((kind) => !lab.faults[kind].wording?.target)
  const labels = kinds.map(
    (kind) => [kind, `The ${onHost.includes(kind) ? `${lab.host} ` : ''}${lab.faults[kind].label}.`] as const,
  )
  const fields = {
    ...mapFields(faultFieldsOf(lab), schemaOf),
    kind: describedChoice('What happens.', labels),
    length: schemaOf(faultLengthField),
  }
  const onlyForSome = Object.keys(fields).flatMap((field) => {
    const owners = faultKindsWith(lab, field === 'length' ? 'until' : field)
    return owners.length < kinds.length
      ? when(having('kind', { not: { enum: owners } }), { properties: { [field]: false } })
      : []
  })
  const allOf = [when(having('kind', { enum: onHost }), having('node', {})), ...onlyForSome]
  return described('What fails, and when.', listSchema({ ...objectSchema(fields, ['kind']), allOf }, 0, limits.faults))
}
