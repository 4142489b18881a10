// Chooses the seed of the laws before any worker starts, so that all workers inherit the same one.

import { randomInt } from 'node:crypto'

/** Replaces LAWS_SEED=any by a random number, and prints it. Throws for any other value that is not a seed. */
export function setup() {
  const asked = process.env.LAWS_SEED
  if (!asked || /^\d{1,9}$/.test(asked)) return
  if (asked !== 'any') throw new Error(`LAWS_SEED is "${asked}". Use "any", or a whole number of up to 9 digits.`)
  process.env.LAWS_SEED = String(randomInt(1e9))
  console.log(`To repeat this run, set LAWS_SEED=${process.env.LAWS_SEED}`)
}
