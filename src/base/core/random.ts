// Seeded random numbers in named streams. The nth draw depends only on the seed, the subject, the name and n, so an
// extra draw in one stream does not affect the others.

import { FNV_START, fnvText } from './fnv.ts'

/** Mixes the bits of a 32-bit value (the MurmurHash3 finalizer). */
function mix(value: number): number {
  let h = value
  h = Math.imul(h ^ (h >>> 16), 0x85ebca6b)
  h = Math.imul(h ^ (h >>> 13), 0xc2b2ae35)
  return (h ^ (h >>> 16)) >>> 0
}

/** The number that stands for a named stream. */
export const streamOf = (seed: number, subject: string, name: string): number =>
  fnvText(fnvText(FNV_START ^ (seed | 0), subject), name) | 0

/** A uniform number in [0, 1), in steps of 2^-32. */
export const uniformIn = (stream: number, nth: number): number =>
  mix(stream + Math.imul(nth + 1, 0x9e3779b9)) / 0x1_0000_0000

/** The same for one named draw. */
export const uniform = (seed: number, subject: string, name: string, nth: number): number =>
  uniformIn(streamOf(seed, subject, name), nth)

/** Converts a uniform number in [0, 1) to a uniform integer in [0, bound). */
export const scaleToInt = (roll: number, bound: number): number => Math.floor(roll * bound)
