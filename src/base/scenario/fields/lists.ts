// The types of field that hold a list.

import { listFromCount } from '../link/text.ts'
import { readIfValid } from '../parse/reader.ts'
import {
  declareField,
  type Field,
  type FieldOptions,
  placeIn,
  putField,
  readField,
  schemaOf,
  takeField,
} from './field.ts'
import { listSchema } from './jsonSchema.ts'

export type ListOptions<Item, Default = never> = FieldOptions<readonly Item[], Default> & {
  /** What the items are, in the plural. */
  readonly of: string
  readonly min?: number
  readonly max: number
  /** With `c`, a link has `calls=2`, `c1` and `c2`. Otherwise, it separates the items with commas. */
  readonly letter?: string
}

/** `itemAt` gets the number of an item, counted from 1. An item of which nothing usable remains is dropped. */
export const list = <Item, Default extends readonly Item[] = never>(
  itemAt: (n: number) => Field<Item>,
  { of, min = 0, max, letter, ...options }: ListOptions<Item, Default>,
) =>
  declareField<readonly Item[], Default>(
    {
      read: (input, place) =>
        place.reader
          .list(input, place.path, min, max, of)
          .map((item, n) => readField(itemAt(n + 1), item, placeIn(place, n)))
          .filter((item) => item !== undefined),
      toText: (items) => items.map((item, n) => itemAt(n + 1).toText(item)).join(),
      fromText: (text) => text.split(',').map((part, n) => itemAt(n + 1).fromText(part)),
      ...(letter && {
        put(items, key, put) {
          put(key, items.length)
          items.forEach((item, n) => putField(itemAt(n + 1), item, `${letter}${n + 1}`, put))
        },
        take: (key, take) => listFromCount(take(key), max, (n) => takeField(itemAt(n), `${letter}${n}`, take) ?? {}),
      }),
      schema: () => listSchema(schemaOf(itemAt(1)), min, max),
    },
    options,
  )

/** 2 values that are valid only together. In a link, only the first may contain the separator. */
export const pair = <First, Second>(
  first: Field<First>,
  second: Field<Second>,
  {
    of,
    separator = ',',
    ...options
  }: FieldOptions<readonly [First, Second]> & { readonly of: string; readonly separator?: string },
): Field<readonly [First, Second]> =>
  declareField<readonly [First, Second]>(
    {
      read: (input, place) =>
        readIfValid(place.reader, () => {
          const [a, b] = place.reader.list(input, place.path, 2, 2, of)
          return [readField(first, a, placeIn(place, 0)), readField(second, b, placeIn(place, 1))] as [First, Second]
        }),
      toText: ([a, b]) => first.toText(a) + separator + second.toText(b),
      fromText(text) {
        const at = text.lastIndexOf(separator)
        return at < 0
          ? [first.fromText(text), undefined]
          : [first.fromText(text.slice(0, at)), second.fromText(text.slice(at + 1))]
      },
      schema: () => listSchema([schemaOf(first), schemaOf(second)], 2, 2),
    },
    options,
  )
