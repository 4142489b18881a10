// Reads the links or the message that a fault affects from the extra fields of its FAULT event.

import { NONE } from '../../../base/core/trace/eventKinds.ts'
import { restFieldsOf, type Trace } from '../../../base/core/trace/trace.ts'
import { type Word, words } from '../../../base/core/trace/words.ts'

/** Directions relative to the fault's node. An event stores the index. */
export const linkDirections = ['both', 'out', 'in'] as const
export type LinkDirection = (typeof linkDirections)[number]

export type AffectedLinks = {
  /** The id of the other node, or NONE for all other nodes. */
  readonly peer: number
  readonly way: LinkDirection
  /** The kind of the lost message, or undefined if the fault affects all traffic. `nth` selects which one is lost. */
  readonly message: Word | undefined
  readonly nth: number
}

/** Undefined if the fault affects the node itself. */
export function faultTargetOf(trace: Trace, fault: number): AffectedLinks | undefined {
  const [peer, way = 0, message = NONE, nth = 1] = restFieldsOf(trace, fault)
  if (peer === undefined) return undefined
  return { peer, way: linkDirections[way] ?? 'both', message: message === NONE ? undefined : words[message], nth }
}
