// Which fault dropped a message, and whether a fault changed anything in a quorum.

import { memoize } from '../../../base/core/memoize.ts'
import { FAULT, HEALED, NONE } from '../../../base/core/trace/eventKinds.ts'
import {
  armedByOf,
  causeOf,
  fieldOf,
  kindOf,
  rowsOfKind,
  type Trace,
  timeOfRow,
  wordAt,
} from '../../../base/core/trace/trace.ts'
import { MISSED } from '../../../simulation/quorum/trace/events.ts'
import { faultTargetOf } from '../../../simulation/quorum/trace/faultTarget.ts'
import { isLostOnCutLink, nodeOf } from '../trace/rows.ts'

/**
 * The FAULT row that caused a lost message, or -1. The trace names the cut that began last on the link. If that cut has
 * ended, an earlier one is still active.
 */
export function faultOfLoss(trace: Trace, row: number): number {
  const named = kindOf(trace, row) === MISSED ? armedByOf(trace, row) : -1
  if (named < 0 || kindOf(trace, named) !== FAULT) return -1
  if (!isLostOnCutLink(trace, row) || timeOfRow(trace, row) < fieldOf(trace, named, 'until')) return named
  return cutRows(trace).findLast((cut) => cut < row && dropsMessage(trace, cut, row)) ?? named
}

/** Returns whether a fault drops just this one message, and not all on its link. */
export function isSingleLoss(trace: Trace, row: number): boolean {
  const fault = faultOfLoss(trace, row)
  return fault >= 0 && wordAt(trace, fault, 'what') === 'lose message'
}

const cutRows = memoize((trace: Trace): readonly number[] =>
  rowsOfKind(trace, FAULT).filter((row) => wordAt(trace, row, 'what') === 'cut link'),
)

function dropsMessage(trace: Trace, cut: number, lost: number): boolean {
  if (fieldOf(trace, cut, 'until') <= timeOfRow(trace, lost)) return false
  const { peer, way } = faultTargetOf(trace, cut) ?? {}
  const [from, to] = [nodeOf(trace, lost), fieldOf(trace, lost, 'to')]
  const connects = (own: number, other: number): boolean =>
    own === nodeOf(trace, cut) && (peer === NONE || peer === other)
  return (way !== 'in' && connects(from, to)) || (way !== 'out' && connects(to, from))
}

/**
 * Only events that the fault caused count, since nodes are always active. A slow link writes no events, so it is
 * assumed to have an effect.
 */
export function faultHadEffect(trace: Trace, began: number): boolean {
  if (wordAt(trace, began, 'what') === 'slow link') return true
  // A message that 2 cuts would drop names only one of them.
  const alsoDrops = (row: number): boolean =>
    row > began && isLostOnCutLink(trace, row) && dropsMessage(trace, began, row)
  if (wordAt(trace, began, 'what') === 'cut link' && rowsOfKind(trace, MISSED).some(alsoDrops)) return true
  for (let row = began + 1; row < trace.rows; row++)
    if (
      (causeOf(trace, row) === began ||
        (kindOf(trace, row) === MISSED ? faultOfLoss(trace, row) : armedByOf(trace, row)) === began) &&
      kindOf(trace, row) !== FAULT &&
      kindOf(trace, row) !== HEALED
    )
      return true
  return false
}
