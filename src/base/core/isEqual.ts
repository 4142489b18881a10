/** Compares plain data. The order of keys does not matter. */
export function isEqual(a: unknown, b: unknown): boolean {
  if (typeof a !== 'object' || typeof b !== 'object' || !a || !b) return a === b
  const keys = Object.keys(b)
  return keys.length === Object.keys(a).length && keys.every((key) => isEqual(Reflect.get(a, key), Reflect.get(b, key)))
}
