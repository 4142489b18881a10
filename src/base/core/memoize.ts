/**
 * Computes a result once for each object, and keeps it as long as the object lives. The object must not change, and
 * further arguments must be the same in each call with it.
 */
export function memoize<Key extends object, Others extends unknown[], Result>(
  compute: (key: Key, ...others: Others) => Result,
): (key: Key, ...others: Others) => Result {
  const shared = new WeakMap<object, unknown>()
  return (key, ...others) => {
    const own = (key as { [RESULTS]?: Map<object, unknown> })[RESULTS]
    const known = own ?? shared
    const id = own ? compute : key
    const found = known.get(id)
    if (found !== undefined || known.has(id)) return found as Result
    const result = compute(key, ...others)
    known.set(id, result)
    return result
  }
}

const RESULTS = Symbol('results')

/**
 * Lets a short-lived object hold its own memoized results. In a WeakMap, they would survive V8's minor collections.
 * A copy or a message does not have them.
 */
export const withOwnResults = <Key extends object>(key: Key): Key =>
  Object.defineProperty(key, RESULTS, { value: new Map() })

const MAX_VALUES = 1000

/** The same for a number or a string. It starts again when it has too many results. */
export function memoizeByValue<Key extends number | string, Result extends {}>(
  compute: (key: Key) => Result,
): (key: Key) => Result {
  const known = new Map<Key, Result>()
  return (key) => {
    const found = known.get(key)
    if (found !== undefined) return found
    if (known.size === MAX_VALUES) known.clear()
    const result = compute(key)
    known.set(key, result)
    return result
  }
}
