// Runs a scenario with many seeds to show how much a headline depends on randomness. The work is done in slices, so
// that a newer request does not have to wait.

import type { Simulation } from '../core/engine/simulation.ts'
import type { LabEngine, RunInput } from '../labs/lab.ts'

/** Headlines by variant and seed, in ms. Undefined if a run never reached its headline. */
export type Headlines = readonly (readonly (number | undefined)[])[]

export type SeedSweep = {
  /** Processes up to `entries` more entries of the event queue. Returns true when all seeds have run. */
  advance(entries: number): boolean
  /** The number of completed runs. `of` is the total. */
  readonly done: number
  readonly of: number
  /** The results so far, indexed as headlines[variant][seed - 1]. */
  headlines(): Headlines
}

/** Creates a sweep that runs each variant with the seeds 1 to `seeds` in place of its own seed. */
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
    const input = this.orders[variant] as RunInput
    this.running ??= this.engine.begin({ ...input, seed: Math.floor(this.done / this.orders.length) + 1 })
    if (!this.running.advance(entries)) return false
    const { trace } = this.running.finish()
    this.found[variant]?.push(this.engine.headline(trace, input))
    this.running = undefined
    this.done++
    return this.done === this.of
  }

  headlines(): Headlines {
    return this.found.map((column) => [...column])
  }
}
