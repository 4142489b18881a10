// Measures how long the rebalances in a coordinator's log take, from "Preparing to rebalance group G" to "Stabilized
// group G". No line states that time. The names of the groups stay in this file.

import type { Stamp } from './clock.ts'
import type { Hit } from './hits.ts'

/** A healthy rebalance waits for a heartbeat and the initial delay, which are 3 s each by default. */
const LONG_REBALANCE_MS = 10_000
/** It bounds the memory for a log with very many groups. */
const MAX_OPEN_REBALANCES = 1000

const START = /Preparing to rebalance group (.+?) in state /
const END = /Stabilized group (.+?) generation /

export class RebalanceClock {
  private readonly starts = new Map<string, Stamp>()

  /** Returns the hit, with its length if it ends a long rebalance. The end of any other rebalance is no message. */
  read(hit: Hit, stamp: Stamp | undefined): Hit | undefined {
    if (hit.message.source !== 'GroupMetadataManager') return hit
    const startingGroup = START.exec(hit.text)?.[1]
    if (startingGroup && stamp && this.starts.size < MAX_OPEN_REBALANCES) this.starts.set(startingGroup, stamp)
    if (hit.message.event !== 'long-rebalance') return hit

    const group = END.exec(hit.text)?.[1] ?? ''
    const start = this.starts.get(group)
    this.starts.delete(group)
    if (!start || start.kind !== stamp?.kind) return undefined
    const elapsed = stamp.at - start.at
    return elapsed >= LONG_REBALANCE_MS ? { ...hit, elapsed } : undefined
  }
}
