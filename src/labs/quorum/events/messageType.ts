// What a message between the nodes of a quorum is.

import type { MessageType } from '../../../analysis/results/sequence.ts'
import { type Trace, wordAt } from '../../../base/core/trace/trace.ts'
import { isResponse } from '../../../simulation/quorum/input/world.ts'

/** `row` is a SENT row. */
export function messageOf(trace: Trace, row: number): MessageType {
  const [message, error] = [wordAt(trace, row, 'message'), wordAt(trace, row, 'error')]
  const [api] = message.split(' ')
  return { api, kind: isResponse(message) ? 'response' : 'request', error: error === 'NONE' ? undefined : error }
}
