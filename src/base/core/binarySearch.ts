// Binary search in sorted arrays.

/**
 * The first index in [from, to) whose value is >= limit, or `to` if there is none. The values must be in ascending
 * order.
 */
export function lowerBound(values: ArrayLike<number>, limit: number, from = 0, to = values.length): number {
  let low = from
  let high = to
  while (low < high) {
    const middle = (low + high) >>> 1
    if (values[middle] < limit) low = middle + 1
    else high = middle
  }
  return low
}

/**
 * The first index in [from, to) whose value is > limit, or `to` if there is none. The values must be in ascending
 * order.
 */
export function upperBound(values: ArrayLike<number>, limit: number, from = 0, to = values.length): number {
  let low = from
  let high = to
  while (low < high) {
    const middle = (low + high) >>> 1
    if (values[middle] <= limit) low = middle + 1
    else high = middle
  }
  return low
}

/** The number of items whose `numberOf` is <= limit. The items must be in ascending order of that number. */
export function countUpTo<Thing>(things: readonly Thing[], limit: number, numberOf: (thing: Thing) => number): number {
  let low = 0
  let high = things.length
  while (low < high) {
    const middle = (low + high) >>> 1
    if (numberOf(things[middle]) <= limit) low = middle + 1
    else high = middle
  }
  return low
}
