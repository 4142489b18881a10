import { createHash } from 'node:crypto'

/** Random choices that depend only on a text. */
export class Random {
  #seed
  #draws = 0

  /** @param {string} seed */
  constructor(seed) {
    this.#seed = seed
  }

  /** A number from 0 up to, but not including, 1. */
  #fraction() {
    return (
      createHash('sha256')
        .update(`${this.#seed}/${this.#draws++}`)
        .digest()
        .readUInt32BE() /
      2 ** 32
    )
  }

  /** @type {(min: number, max: number) => number} Both limits are included. */
  int = (min, max) => min + Math.floor(this.#fraction() * (max - min + 1))

  /** @type {(probability: number) => boolean} */
  chance = (probability) => this.#fraction() < probability

  /** @type {<T extends unknown[]>(...values: T) => T[number]} A repeated value is more likely. */
  pick = (...values) => values[this.int(0, values.length - 1)]

  /** @type {(weights: Record<string, number>) => string} The weights are whole numbers. */
  weighted = (weights) => this.pick(...Object.entries(weights).flatMap(([key, weight]) => Array(weight).fill(key)))

  /** @type {(ms: number) => number} A time within 1 ms of a limit, which tells `>` from `>=`. */
  near = (ms) => ms + this.int(-1, 1)

  /** @type {<T>(min: number, max: number, make: (index: number) => T) => T[]} */
  list = (min, max, make) => Array.from({ length: this.int(min, max) }, (_, index) => make(index))

  /** @type {<T>(values: T[]) => T[]} */
  shuffled = (values) => {
    const rest = [...values]
    return values.flatMap(() => rest.splice(this.int(0, rest.length - 1), 1))
  }

  /** @type {(step: number) => (max: number) => number} Times on a grid, so that events often coincide. */
  grid = (step) => (max) => step * this.int(0, Math.floor(max / step))
}

/** @typedef {[at: number, ...rest: unknown[]]} Timed A call or a fault, with its time in ms. */

/** @type {(rows: Timed[]) => Timed[]} */
export const byTime = (rows) => rows.toSorted(([a], [b]) => a - b)
