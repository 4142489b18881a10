// The types of field that hold one value.

import { limits } from '../limits.ts'
import { numberOrText, toZeroBased } from '../link/text.ts'
import type { Bounds } from '../parse/bounds.ts'
import { readIfValid } from '../parse/reader.ts'
import { declareField, type FieldOptions, type Schema } from './field.ts'

/** `name` starts the sentences about an invalid value: `The number of partitions`. `min` defaults to 0. */
type NumberOptions<Default> = FieldOptions<number, Default> & {
  readonly name: string
  readonly min?: number
  readonly max?: number
}

/** A number in a string, such as `30 s`. Only the parser checks its unit and range. */
export const typedNumber: Schema = { type: ['integer', 'string'], pattern: '^[+-]?\\.?[0-9]' }

const numberField =
  (units: Pick<Bounds, 'unit' | 'isInterval' | 'allowsFraction'>, inLink?: FieldOptions<number>) =>
  <Default extends number = never>({ name, min = 0, max = limits.untilMs, ...options }: NumberOptions<Default>) => {
    const bounds: Bounds = { name, min, max, ...units }
    const field = declareField<number, Default>(
      {
        help: `${name}.`,
        read: (input, { reader, path }) => readIfValid(reader, () => reader.integer(input, path, bounds, min)),
        fromText: numberOrText,
        schema: () => ({
          ...typedNumber,
          ...(units.allowsFraction && { type: ['number', 'string'] }),
          minimum: min,
          maximum: max,
        }),
        ...inLink,
      },
      options,
    )
    return Object.assign(field, { bounds })
  }

export const count = numberField({ unit: '' })
export const bytes = numberField({ unit: 'bytes' })
/** In ms, and by default at most the longest run. */
export const duration = numberField({ unit: 'ms' })
/** The time between 2 events in ms. People can also type a rate: `40/s`. */
export const interval = numberField({ unit: 'ms', isInterval: true })
/** Like `duration` and `interval`, for what can be shorter than 1 ms. */
export const fractionalDuration = numberField({ unit: 'ms', allowsFraction: true })
export const fractionalInterval = numberField({ unit: 'ms', isInterval: true, allowsFraction: true })

/** Per second. */
export const rate = numberField({ unit: '/s', allowsFraction: true })

/** It counts from 0 in a scenario, and from 1 in a link. */
export const index = numberField(
  { unit: '' },
  { toText: (n) => String(n + 1), fromText: (text) => toZeroBased(numberOrText(text)) },
)

/** `words` stand for true and false in a link. */
export const flag = <Default extends boolean = never>(options: FieldOptions<boolean, Default>, words = ['yes', 'no']) =>
  declareField<boolean, Default>(
    {
      choices: [
        [true, 'yes'],
        [false, 'no'],
      ],
      isCheckbox: !options.choices,
      read: (input, { reader, path }) => readIfValid(reader, () => reader.flag(input, path, options.default ?? false)),
      toText: (isTrue) => words[Number(!isTrue)],
      fromText: (text) => (words.includes(text) ? text === words[0] : text),
      schema: () => ({ type: 'boolean' }),
    },
    options,
  )

/** `labelOf` gives the text of a value in the form. */
export const choice = <const Value extends string | number | boolean, Default extends Value = never>(
  values: readonly Value[],
  { labelOf = String, ...options }: FieldOptions<NoInfer<Value>, Default> & { labelOf?(value: Value): string } = {},
) =>
  declareField<Value, Default>(
    {
      choices: [
        ...(options.whenEmpty ? [[undefined, options.whenEmpty] as const] : []),
        ...values.map((value) => [value, labelOf(value)] as const),
      ],
      read: (input, { reader, path }) => reader.oneOf(input, path, values),
      fromText: (text) => values.find((value) => String(value) === text) ?? text,
      schema: () => ({ enum: values }),
    },
    options,
  )

/** For words that a link writes with dashes: `to-broker`. */
export const withDashes = {
  toText: (words: string): string => words.replaceAll(' ', '-'),
  fromText: (text: string): string => text.replaceAll('-', ' '),
}

/** A text for display, of at most `maxLength` characters. */
export const text = <Default extends string = never>(maxLength: number, options: FieldOptions<string, Default>) =>
  declareField<string, Default>(
    {
      read: (input, { reader, path }) => reader.text(input, path, maxLength, options.default ?? ''),
      schema: () => ({ type: 'string', maxLength }),
    },
    options,
  )
