// Round numbers.

/** The largest power of ten that is at most `value`, and at least 1. */
export function magnitudeOf(value: number): number {
  let magnitude = 1
  while (magnitude * 10 <= value) magnitude *= 10
  return magnitude
}

/** To 1 significant digit. */
export const roundUp = (value: number): number => Math.ceil(value / magnitudeOf(value)) * magnitudeOf(value)
export const roundDown = (value: number): number => Math.floor(value / magnitudeOf(value)) * magnitudeOf(value)
