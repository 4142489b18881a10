// The positions of an axis that a sweep starts with.

import { magnitudeOf } from '../trials/round.ts'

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
