// Array operations for the code that runs in every trial. The built-in ones are slow for short arrays.

/** Setting the length would also free the array's memory. */
export function clear(items: unknown[]): void {
  while (items.length > 0) items.pop()
}

/** As `Array.from({ length }, ...)`. */
export function arrayOf<Item>(length: number, itemAt: (index: number) => Item): Item[] {
  const items: Item[] = []
  for (let index = 0; index < length; index++) items.push(itemAt(index))
  return items
}
