// Builds the lanes of a run incrementally, in one pass over its trace. For the longest runs this takes about as long as
// the simulation, and a newer scenario must not wait for it.

import type { Trace } from '../trace/trace.ts'
import type { LaneGroup } from './lane.ts'

/** Converts trace rows to lanes. It receives every row once, in order. */
export type RowPass = {
  row(row: number, at: number, subject: number, kind: number, rule: number): void
  finish(): LaneGroup
}

export type LaneBuilder = {
  /** Processes up to `rows` more rows. Returns true when all rows are processed. */
  advance(rows: number): boolean
  /** Returns the lanes. The builder cannot be used afterward. */
  finish(): LaneGroup
}

/** Creates a builder that passes the rows of a trace to `pass`. */
export function createLaneBuilder(pass: RowPass, { chunks }: Trace): LaneBuilder {
  let [chunk, slot, row] = [0, 0, 0]
  return {
    advance(rows) {
      const end = row + rows
      for (; row < end; chunk++, slot = 0) {
        const columns = chunks[chunk]
        if (!columns) return true
        const { at, subject, kind, rule } = columns
        const last = Math.min(kind.length, slot + end - row)
        for (; slot < last; slot++, row++) pass.row(row, at[slot], subject[slot], kind[slot], rule[slot])
        if (slot < kind.length) return false
      }
      return chunk >= chunks.length
    },
    finish: () => pass.finish(),
  }
}

/** A builder for lanes that need no pass over the trace. */
export const builderAtOnce = (finish: () => LaneGroup): LaneBuilder => ({ advance: () => true, finish })

/** Runs a builder to completion and returns the lanes. */
export function buildLanes(builder: LaneBuilder): LaneGroup {
  while (!builder.advance(Number.POSITIVE_INFINITY));
  return builder.finish()
}
