// One question under many seeds: what is luck in a headline, and what is not. Done in slices, so that a newer question need not wait.

import type { Simulation } from '../core/engine/simulation.ts'
import type { LabEngine, RunInput } from '../labs/lab.ts'

/** Headlines by variant and seed, in ms; undefined where it never came. */
export type Headlines = readonly (readonly (number | undefined)[])[]

export type SeedSweep = {
  /** Handles up to `entries` more of the event queue; true when every seed has run. */
  advance(entries: number): boolean
  /** Runs done, of how many. */
  readonly done: number
  readonly of: number
  /** What is known so far: headlines[variant][seed - 1]. */
  headlines(): Headlines
}

/** The variants of a question under the seeds 1 to `seeds`; their own seeds give way. */
export function createSeedSweep(orders: readonly RunInput[], seeds: number, engine: LabEngine): SeedSweep {
  return new IncrementalSeedSweep(orders, seeds, engine)
}

class IncrementalSeedSweep implements SeedSweep {
  done = 0
  readonly of: number
  private readonly found: (number | undefined)[][]
  private running: Simulation | undefined

  constructor(
    private readonly orders: readonly RunInput[],
    seeds: number,
    private readonly engine: LabEngine,
  ) {
    this.of = seeds * orders.length
    this.found = orders.map(() => [])
  }

  advance(entries: number): boolean {
    if (this.done === this.of) return true
    const variant = this.done % this.orders.length
    const order = this.orders[variant] as RunInput
    this.running ??= this.engine.begin({ ...order, seed: Math.floor(this.done / this.orders.length) + 1 })
    if (!this.running.advance(entries)) return false
    const { trace } = this.running.finish()
    this.found[variant]?.push(this.engine.headline(trace, order))
    this.running = undefined
    this.done++
    return this.done === this.of
  }

  headlines(): Headlines {
    return this.found.map((column) => [...column])
  }
}
