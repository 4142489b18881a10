// Validators for the input of a recorded case. Each reports the first error. Extra fields are allowed, but every field
// that a replay reads must have the expected type.

/** Returns an error message for the value at `path`, or undefined if it is valid. */
export type ShapeCheck = (value: unknown, path: string) => string | undefined

const formatValue = (value: unknown): string => {
  const text = value === undefined ? 'nothing' : JSON.stringify(value)
  return text.length > 60 ? `${text.slice(0, 60)}…` : text
}

const mismatch = (what: string): ShapeCheck => {
  return (value, path) => `${path}: expected ${what}, got ${formatValue(value)}.`
}

/** Accepts a value that satisfies a predicate. */
export const satisfying =
  (holds: (value: unknown) => boolean, what: string): ShapeCheck =>
  (value, path) =>
    holds(value) ? undefined : mismatch(what)(value, path)

const childPath = (path: string, part: string): string => (path === '' ? part : `${path}.${part}`)

/** A string. */
export const text = satisfying((value) => typeof value === 'string', 'a text')

/** A number, a string, a boolean or null. */
export const value = satisfying(
  (each) => each === null || ['number', 'string', 'boolean'].includes(typeof each),
  'a value',
)

/** A boolean. */
export const flag = satisfying((value) => typeof value === 'boolean', 'true or false')

export const integerAtLeast = (least: number): ShapeCheck =>
  satisfying((value) => Number.isInteger(value) && Number(value) >= least, `a whole number of at least ${least}`)

/** A finite number. */
export const number = satisfying((value) => typeof value === 'number' && Number.isFinite(value), 'a number')

/** One of the given strings or numbers. The error message lists them all. */
export const oneOf = <Known extends string | number>(known: readonly Known[]): ShapeCheck =>
  satisfying((value) => known.some((each) => each === value), `one of ${known.join(', ')}`)

/** The given shape, or null. */
export const orNull =
  (shape: ShapeCheck): ShapeCheck =>
  (value, path) =>
    value === null ? undefined : shape(value, path)

/** The given shape, null or undefined. */
export const optional =
  (shape: ShapeCheck): ShapeCheck =>
  (value, path) =>
    value === undefined || value === null ? undefined : shape(value, path)

function firstError<Item>(
  items: readonly Item[],
  errorOf: (item: Item, index: number) => string | undefined,
): string | undefined {
  for (const [index, item] of items.entries()) {
    const error = errorOf(item, index)
    if (error !== undefined) return error
  }
  return undefined
}

/** A list whose entries all have the given shape. */
export const listOf =
  (shape: ShapeCheck): ShapeCheck =>
  (value, path) =>
    Array.isArray(value)
      ? firstError<unknown>(value, (each, n) => shape(each, `${path}[${n}]`))
      : mismatch('a list')(value, path)

/** A list with one shape per position. Extra entries are allowed. */
export const tuple =
  (...shapes: readonly ShapeCheck[]): ShapeCheck =>
  (value, path) =>
    Array.isArray(value)
      ? firstError(shapes, (shape, n) => shape(value[n], `${path}[${n}]`))
      : mismatch('a list')(value, path)

export const isObject = (value: unknown): value is { readonly [key: string]: unknown } =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

/** An object with the given fields. Extra fields are allowed. */
export const object =
  (fields: { readonly [key: string]: ShapeCheck }): ShapeCheck =>
  (value, path) =>
    isObject(value)
      ? firstError(Object.entries(fields), ([key, shape]) => shape(value[key], childPath(path, key)))
      : mismatch('an object')(value, path)

/** An object whose values all have the given shape. If `known` is given, it lists the allowed keys. */
export const fieldsOf =
  (shape: ShapeCheck, known?: readonly string[]): ShapeCheck =>
  (value, path) =>
    isObject(value)
      ? firstError(
          Object.entries(value),
          ([key, each]) => (known && oneOf(known)(key, `${path}: a field`)) ?? shape(each, childPath(path, key)),
        )
      : mismatch('an object')(value, path)
