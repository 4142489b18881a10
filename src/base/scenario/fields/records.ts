// The types of field that hold an object.

import { formatChoices } from '../parse/reader.ts'
import {
  declareField,
  type Field,
  type FieldOptions,
  type FieldSet,
  type FieldValues,
  type Place,
  placeIn,
  putField,
  readField,
  refuse,
  required,
  schemaOf,
  takeField,
  type ValuesOf,
} from './field.ts'
import { mapFields, putFields, readFields, storedValues, takeFields, withoutFields } from './fieldSet.ts'
import { describedChoice, having, objectSchema, when } from './jsonSchema.ts'
import { choice } from './scalars.ts'

/** By default, each field has its own link parameter: `n2.name=far`. */
type LinkLayout = {
  /** The fields that share the object's own parameter: `c1=send,0`. */
  readonly head?: readonly string[]
  readonly separator?: string
  /** The other keys do not start with that of the object. */
  readonly isFlat?: true
}

export type RecordField<Value> = Field<Value> & { fieldsOf(value: Value): FieldSet }

export function record<Set extends FieldSet>(
  fields: Set,
  { head = [], separator = ',', isFlat, ...options }: FieldOptions<ValuesOf<Set>> & LinkLayout,
): RecordField<ValuesOf<Set>> {
  const names = Object.keys(fields)
  const needed = names.filter((name) => fields[name].isRequired && fields[name].default === undefined)
  const [joined, others] = [head.filter((name) => name in fields), withoutFields(fields, head)]
  const prefixOf = (key: string): string => (isFlat ? key.replace(/[^.]*$/, '') : `${key}.`)
  const toText = (values: FieldValues): string =>
    joined.map((name) => fields[name].toText(values[name])).join(separator)
  function fromText(text: string): FieldValues {
    const parts = joined.length > 1 ? text.split(separator, joined.length) : [text]
    return Object.fromEntries(parts.map((part, n) => [joined[n], fields[joined[n]].fromText(part)]))
  }
  const field = declareField<ValuesOf<Set>>(
    {
      read(input, place) {
        const given = place.reader.fields(input, place.path, names)
        const values = given && readFields(fields, given, place)
        return values && needed.every((name) => name in values) ? values : undefined
      },
      toText,
      fromText,
      put(values, key, put) {
        put(key, toText(values))
        putFields(others, values, prefixOf(key), put)
      },
      take(key, take) {
        const text = joined.length > 0 && take(key)
        const values = { ...(text && fromText(text)), ...takeFields(others, prefixOf(key), take) }
        return Object.keys(values).length > 0 ? values : undefined
      },
      schema: () => objectSchema(mapFields(fields, schemaOf), needed),
    },
    options,
  )
  return { fieldsOf: () => fields, ...field }
}

/** One form of an object. */
type Form = { readonly help: string; readonly fields: FieldSet }

type Tagged<Tag extends string, Forms extends { readonly [tag: string]: Form }> = {
  [name in keyof Forms]: { readonly [tag in Tag]: name } & ValuesOf<Forms[name]['fields']>
}[keyof Forms]

type TaggedOptions<First> = LinkLayout & {
  readonly help: string
  /** The fields that all forms have before the tag. */
  readonly first?: First
  /** The tag of a file that names none. */
  readonly fallback?: string
  /** A field of another form is an error. By default, it is an unknown key, which a file may have. */
  readonly refusesOthers?: true
}

/** An object whose fields depend on its field `tag`. In a link, the tag comes first. */
export function tagged<
  Tag extends string,
  Forms extends { readonly [tag: string]: Form },
  First extends FieldSet = Record<never, never>,
>(
  tag: Tag,
  forms: Forms,
  { first, fallback, refusesOthers, help, ...layout }: TaggedOptions<First>,
): RecordField<Tagged<Tag, Forms> & ValuesOf<First>> {
  const tags = Object.keys(forms)
  const common: FieldSet = { ...first, [tag]: required(choice(tags)) }
  const all: FieldSet = Object.assign({}, common, ...tags.map((name) => forms[name].fields))
  const recordOf = (fields: FieldSet): RecordField<FieldValues> => record({ ...common, ...fields }, layout)
  const records = new Map<unknown, RecordField<FieldValues>>(tags.map((name) => [name, recordOf(forms[name].fields)]))
  const formOf = (name: unknown): RecordField<FieldValues> => records.get(name) ?? recordOf({})

  function read(input: unknown, place: Place): FieldValues | undefined {
    const { reader, path } = place
    const name = reader.peek(input, path, tag, tags)
    const own = formOf(name).fieldsOf({})
    const given = reader.fields(input, path, Object.keys(refusesOthers || !records.has(name) ? all : own))
    if (!given) return undefined
    const values = readFields(own, given, place)
    const others = Object.keys(all).filter((key) => refusesOthers && tag in values && given.has(key) && !(key in own))
    for (const key of others.filter((each) => readField(all[each], given.get(each), placeIn(place, each)) !== false)) {
      const owners = formatChoices(tags.filter((each) => key in forms[each].fields))
      refuse(placeIn(place, key), `This field applies only to ${owners}.`, 'Remove this field.')
    }
    return Object.keys(own).every((key) => key in values || !own[key].isRequired) ? values : undefined
  }

  const field = declareField<FieldValues>({
    help,
    read,
    put: (values, key, put) => putField(formOf(values[tag]), values, key, put),
    take(key, take) {
      const text = take(key)
      return takeField(formOf(text?.split(',')[0]), key, (each) => (each === key ? text : take(each))) ?? {}
    },
    schema: () => ({
      type: 'object',
      properties: {
        [tag]: {
          ...describedChoice(
            help,
            tags.map((name) => [name, forms[name].help]),
          ),
          default: fallback,
        },
      },
      ...(!fallback && { required: [tag] }),
      allOf: tags.map((name) =>
        when(
          name === fallback ? { properties: { [tag]: { const: name } } } : having(tag, { const: name }),
          recordOf({ [tag]: choice([name], { help: forms[name].help }), ...forms[name].fields }).schema(),
        ),
      ),
    }),
  })
  return { fieldsOf: (values: FieldValues) => formOf(values[tag]).fieldsOf(values), ...field } as never
}

/** A lab's workloads by their kind. A file that names none has the first. In a link: `workload=leader,2`. */
export const workloads = <Forms extends { readonly [kind: string]: Form }>(
  forms: Forms,
  options?: { refusesOthers: true },
) =>
  tagged('kind', forms, {
    help: 'What is simulated.',
    head: ['kind', 'node'],
    isFlat: true,
    fallback: Object.keys(forms)[0],
    ...options,
  })

/** A changed copy as a scenario stores it. Undefined removes a field. The result is not validated. */
export function withFields<Value extends object>(
  field: RecordField<Value>,
  value: NoInfer<Value>,
  change?: object,
): Value {
  const changed = { ...value, ...change }
  return storedValues(field.fieldsOf(changed), changed as FieldValues) as Value
}
