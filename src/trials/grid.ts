// Round numbers, and the positions of an axis that a sweep starts with.

/** The largest power of ten that is at most `value`, and at least 1. */
function magnitudeOf(value: number): number {
  let magnitude = 1
  while (magnitude * 10 <= value) magnitude *= 10
  return magnitude
}

/** To 1 significant digit. */
export const roundUp = (value: number): number => Math.ceil(value / magnitudeOf(value)) * magnitudeOf(value)
export const roundDown = (value: number): number => Math.floor(value / magnitudeOf(value)) * magnitudeOf(value)

/** Both ends, and the multiples of a round step between them. They are about `most` at most, unless it is a list. */
export function gridOf(
  { from, to, list }: { readonly from: number; readonly to: number; readonly list?: unknown },
  most: number,
): number[] {
  const least = list ? 1 : (to - from) / (most - 1)
  const magnitude = magnitudeOf(least)
  const step = magnitude * ([1, 2, 5].find((factor) => factor * magnitude >= least) ?? 10)
  const positions = [from]
  for (let at = (Math.floor(from / step) + 1) * step; at < to; at += step) positions.push(at)
  return [...positions, to]
}
