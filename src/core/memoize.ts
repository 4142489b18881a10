/**
 * Computes a result once for each object, and keeps it as long as the object lives. The object must not change, and
 * further arguments must be the same in each call with it.
 */
export function memoize<Key extends object, Others extends unknown[], Result>(
  compute: (key: Key, ...others: Others) => Result,
): (key: Key, ...others: Others) => Result {
  const known = new WeakMap<Key, Result>()
  return (key, ...others) => {
    const found = known.get(key)
    if (found !== undefined || known.has(key)) return found as Result
    const result = compute(key, ...others)
    known.set(key, result)
    return result
  }
}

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
