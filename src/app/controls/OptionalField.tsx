import { type FieldName, fieldBounds, type Parsed, parseField } from '../../scenario/parse/fields.ts'
import type { Change } from '../state/edits.ts'
import { applyInput } from '../state/typing.ts'
import { Field } from './Field.tsx'
import { formatFieldValue } from './values.ts'

type Props = {
  readonly field: FieldName
  /** The value's path in the scenario. */
  readonly path: string
  readonly label: string
  /** Describes what applies when the field is empty. */
  readonly placeholder: string
  readonly value: number | undefined
  readonly change: (value: number | undefined) => Change
  /** Extra validation of a number that is within bounds. Returns undefined if it is valid. */
  readonly wrong?: (value: number) => { readonly what: string; readonly hint: string } | undefined
}

/** A number field that may be empty. */
export function OptionalField({ field, path, label, placeholder, value, change, wrong }: Props) {
  const { unit } = fieldBounds[field]
  const parsed = (text: string): Parsed<number | undefined> => {
    if (text.trim() === '') return { value: undefined }
    const read = parseField(field, text, path)
    const problem = 'problem' in read ? undefined : wrong?.(read.value)
    return problem ? { problem: { path, ...problem } } : read
  }
  return (
    <Field
      label={label}
      path={path}
      placeholder={placeholder}
      shown={value === undefined ? '' : formatFieldValue(value)}
      plain={value === undefined ? '' : String(value)}
      {...(unit && { unit })}
      onText={(text) => applyInput(path, text, parsed(text), change)}
    />
  )
}
