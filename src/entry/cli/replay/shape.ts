// Checks that the input of a recorded case has the shape that its replay expects. A recording is JSON from a file, so a wrong
// field should give a clear message, and not a crash in the simulation.
//
// A shape is a function, and larger shapes are built from smaller ones. For example:
//
//   const input = object({ hosts: listOf(object({ ips: number })) })
//   input({ hosts: [{ ips: 'two' }] }, 'input')     // 'input.hosts[0].ips: expected a number, got "two".'
//
// A shape reports only its first error. Extra fields are allowed, but each field that a replay reads must have its type.

/** Returns an error message for the value, or undefined if it is valid. `path` says where the value is, for that message. */
export type ShapeCheck = (actual: unknown, path: string) => string | undefined

/** A wrong value is cut to this many characters in a message. */
const MAX_PRINTED_LENGTH = 60

/** Accepts a value for which `isValid` is true. `expected` describes such a value, as in "a number". */
export function satisfying(isValid: (actual: unknown) => boolean, expected: string): ShapeCheck {
  return (actual, path) => (isValid(actual) ? undefined : describeMismatch(path, expected, actual))
}

export const text = satisfying((actual) => typeof actual === 'string', 'a text')

export const flag = satisfying((actual) => typeof actual === 'boolean', 'true or false')

export const number = satisfying(Number.isFinite, 'a number')

/** Accepts a number, a string, a boolean or null. */
export const value = satisfying(
  (actual) => actual === null || ['number', 'string', 'boolean'].includes(typeof actual),
  'a value',
)

export function integerAtLeast(min: number): ShapeCheck {
  return satisfying((actual) => Number.isInteger(actual) && Number(actual) >= min, `a whole number of at least ${min}`)
}

/** Accepts one of the given strings or numbers. The error message lists them all. */
export function oneOf(choices: readonly (string | number)[]): ShapeCheck {
  return satisfying((actual) => choices.some((choice) => choice === actual), `one of ${choices.join(', ')}`)
}

/** Accepts the given shape, or null. */
export function orNull(shape: ShapeCheck): ShapeCheck {
  return (actual, path) => (actual === null ? undefined : shape(actual, path))
}

/** Accepts the given shape, null or undefined. */
export function optional(shape: ShapeCheck): ShapeCheck {
  return (actual, path) => {
    const isAbsent = actual === undefined || actual === null
    return isAbsent ? undefined : shape(actual, path)
  }
}

/** Accepts a list whose entries all have the given shape. */
export function listOf(entryShape: ShapeCheck): ShapeCheck {
  return (actual, path) => {
    if (!Array.isArray(actual)) return describeMismatch(path, 'a list', actual)
    for (const [index, entry] of actual.entries()) {
      const error = entryShape(entry, `${path}[${index}]`)
      if (error !== undefined) return error
    }
    return undefined
  }
}

/** Accepts a list with one shape for each position. Extra entries are allowed. */
export function tuple(...entryShapes: readonly ShapeCheck[]): ShapeCheck {
  return (actual, path) => {
    if (!Array.isArray(actual)) return describeMismatch(path, 'a list', actual)
    for (const [index, entryShape] of entryShapes.entries()) {
      const error = entryShape(actual[index], `${path}[${index}]`)
      if (error !== undefined) return error
    }
    return undefined
  }
}

/** Accepts an object with the given fields. Extra fields are allowed. */
export function object(fieldShapes: { readonly [key: string]: ShapeCheck }): ShapeCheck {
  return (actual, path) => {
    if (!isObject(actual)) return describeMismatch(path, 'an object', actual)
    for (const [key, fieldShape] of Object.entries(fieldShapes)) {
      const error = fieldShape(actual[key], appendKey(path, key))
      if (error !== undefined) return error
    }
    return undefined
  }
}

/** Accepts an object whose values all have the given shape. Without `allowedKeys`, it can have any keys. */
export function fieldsOf(fieldShape: ShapeCheck, allowedKeys?: readonly string[]): ShapeCheck {
  return (actual, path) => {
    if (!isObject(actual)) return describeMismatch(path, 'an object', actual)
    for (const [key, field] of Object.entries(actual)) {
      const keyError = allowedKeys && oneOf(allowedKeys)(key, `${path}: a field`)
      if (keyError !== undefined) return keyError
      const fieldError = fieldShape(field, appendKey(path, key))
      if (fieldError !== undefined) return fieldError
    }
    return undefined
  }
}

export function isObject(actual: unknown): actual is { readonly [key: string]: unknown } {
  return typeof actual === 'object' && actual !== null && !Array.isArray(actual)
}

const appendKey = (path: string, key: string): string => (path === '' ? key : `${path}.${key}`)

function describeMismatch(path: string, expected: string, actual: unknown): string {
  let printed = actual === undefined ? 'nothing' : JSON.stringify(actual)
  if (printed.length > MAX_PRINTED_LENGTH) printed = `${printed.slice(0, MAX_PRINTED_LENGTH)}…`
  return `${path}: expected ${expected}, got ${printed}.`
}
