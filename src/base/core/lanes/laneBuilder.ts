// Builds the lanes of a run incrementally, in one pass over its trace. For the longest runs this takes about as long as
// the simulation, and a newer scenario must not wait for it.

import type { EventIndex, Trace } from '../trace/trace.ts'
import type { LaneGroup } from './lane.ts'

/** Converts events to lanes. It receives every event once, in order. */
export type EventPass = {
  readEvent(event: EventIndex, at: number, subject: number, kind: number, rule: number): void
  finish(): LaneGroup
}

export type LaneBuilder = {
  /** Processes up to `eventCount` more events. Returns true when all events are processed. */
  advance(eventCount: number): boolean
  /** Returns the lanes. The builder cannot be used afterward. */
  finish(): LaneGroup
}

/** Creates a builder that passes the events of a trace to `pass`. */
export function createLaneBuilder(pass: EventPass, { chunks }: Trace): LaneBuilder {
  let [chunk, slot, event] = [0, 0, 0]
  return {
    advance(eventCount) {
      const end = event + eventCount
      for (; event < end; chunk++, slot = 0) {
        const columns = chunks[chunk]
        if (!columns) return true
        const { at, subject, kind, rule } = columns
        const last = Math.min(kind.length, slot + end - event)
        for (; slot < last; slot++, event++) pass.readEvent(event, at[slot], subject[slot], kind[slot], rule[slot])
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
