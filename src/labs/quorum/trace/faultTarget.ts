// What a fault of a quorum hits besides a node: links, or one message. Its FAULT row tells it after the declared fields.

import { NONE } from '../../../core/trace/eventKinds.ts'
import { restFieldsOf, type Trace } from '../../../core/trace/trace.ts'
import { type Word, words } from '../../../core/trace/words.ts'

/** Ways of a link, by their number in a row, as its node has them. */
export const linkDirections = ['both', 'out', 'in'] as const
export type LinkDirection = (typeof linkDirections)[number]

/** The links between a node and another one, and which message on them. */
export type FaultTarget = {
  /** The number of the other node, NONE: every other one. */
  readonly peer: number
  readonly way: LinkDirection
  /** The message that is lost, and the how-manieth of its kind; undefined where all of the link is hit. */
  readonly message: Word | undefined
  readonly nth: number
}

/** What a FAULT row hits, undefined: the node itself. */
export function faultTargetOf(trace: Trace, fault: number): FaultTarget | undefined {
  const [peer, way = 0, message = NONE, nth = 1] = restFieldsOf(trace, fault)
  if (peer === undefined) return undefined
  return { peer, way: linkDirections[way] ?? 'both', message: message === NONE ? undefined : words[message], nth }
}
