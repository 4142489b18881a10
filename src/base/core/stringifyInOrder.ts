/** Returns JSON with the keys of each object in alphabetical order, so that equal values have the same text. */
export const stringifyInOrder = (value: unknown): string => JSON.stringify(value, withSortedKeys)

function withSortedKeys(_key: string, value: unknown): unknown {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value
  return Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)))
}
