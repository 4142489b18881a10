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

/** The distance between the values that people would set, which is 1% to 5%: 710 ms, 1350 ms, 13.5 s, 27 s. */
function stepNear(value: number): number {
  const magnitude = magnitudeOf(value)
  return Math.max(1, magnitude / (value < 2 * magnitude ? 20 : 10))
}

export const floorToStep = (value: number): number => Math.floor(value / stepNear(value)) * stepNear(value)
export const ceilToStep = (value: number): number => Math.ceil(value / stepNear(value)) * stepNear(value)

/** Such a value about half way between 2 others. Undefined if there is none between them. */
export const roundValueBetween = (low: number, high: number): number | undefined =>
  [floorToStep, ceilToStep].map((round) => round((low + high) / 2)).find((value) => low < value && value < high)
