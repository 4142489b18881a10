// The interface for random numbers. A run draws them from a seed. A replay returns the recorded values.

import { scaleToInt, streamOf, uniformIn } from '../random.ts'
import { words } from '../trace/words.ts'

/** Computes the value of a draw from a random number in [0, 1), an argument and a cap. */
export type ComputeDraw = (roll: number, argument: number, cap: number) => number

export type RandomSource = {
  /**
   * @param name the name of the draw, as an index in `words`
   * @param node the node id that the draw is for, or 0 for the client as a whole
   * @param k for a backoff, the failures so far (the exponent); for an offset, the choices made so far
   * @param argument a number of nodes, or a nominal duration in ms before jitter
   */
  draw(at: number, name: number, node: number, k: number, argument: number, compute: ComputeDraw, cap: number): number
  /** Returns the keys in random order. */
  order(at: number, name: number, keys: readonly number[]): number[]
}

/** A uniformly distributed integer in [0, argument). */
export const uniformIntBelow: ComputeDraw = (roll, bound) => scaleToInt(roll, bound)

/** The nominal duration with ±20% jitter, truncated and then capped. */
export const jittered: ComputeDraw = (roll, nominal, cap) => Math.min(Math.trunc((0.8 + 0.4 * roll) * nominal), cap)

/**
 * A random source whose values depend only on the seed, the name, the node and the index of the draw. Without jitter,
 * every jitter factor is 1.
 */
export function seededRandomSource(seed: number, jitter: boolean): RandomSource {
  const streams = new Map<number, { readonly id: number; draws: number }>()
  /** Without `nth`, it is the next number of the stream. */
  const roll = (name: number, node: number, nth?: number): number => {
    const key = name * 0x1_0000 + node
    let stream = streams.get(key)
    if (!stream) {
      stream = { id: streamOf(seed, String(node), words[name]), draws: 0 }
      streams.set(key, stream)
    }
    return uniformIn(stream.id, nth ?? stream.draws++)
  }
  return {
    draw(_at, name, node, k, argument, compute, cap) {
      // The scan for a node repeats on every poll until it succeeds, and only the successful scan counts. Use one
      // random number per choice, so that a small change to a timeout does not change the next choice.
      if (compute === uniformIntBelow) return uniformIntBelow(roll(name, node, k), argument, cap)
      // 0.5 gives a jitter factor of 1.
      return compute(jitter ? roll(name, node) : 0.5, argument, cap)
    },
    order(_at, name, keys) {
      const order = [...keys]
      for (let left = order.length - 1; left > 0; left--) {
        const other = scaleToInt(roll(name, 0), left + 1)
        const key = order[left]
        order[left] = order[other]
        order[other] = key
      }
      return order
    },
  }
}
