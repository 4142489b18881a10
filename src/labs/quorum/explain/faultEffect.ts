// Whether a fault changed anything in a quorum.

import { FAULT, HEALED } from '../../../core/trace/eventKinds.ts'
import { armedByOf, causeOf, fieldOf, kindOf, type Trace } from '../../../core/trace/trace.ts'
import { words } from '../../../core/trace/words.ts'

/**
 * Only events that the fault caused count, since nodes are always active. A slow link writes no events, so it is
 * assumed to have an effect.
 */
export function faultHadEffect(trace: Trace, began: number): boolean {
  if (words[fieldOf(trace, began, 1)] === 'slow link') return true
  for (let row = began + 1; row < trace.rows; row++)
    if (
      (causeOf(trace, row) === began || armedByOf(trace, row) === began) &&
      kindOf(trace, row) !== FAULT &&
      kindOf(trace, row) !== HEALED
    )
      return true
  return false
}
