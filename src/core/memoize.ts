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
