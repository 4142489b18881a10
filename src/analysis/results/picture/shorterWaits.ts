// The other waits that a result's lane draws. The measure is the longest wait, and a rolling restart has several.

import { joinRanges, type Range, totalLengthOf } from '../../../base/core/range.ts'
import type { EventIndex } from '../../../base/core/trace/trace.ts'
import { type Run, waitsIn } from '../run.ts'
import { shownPartsOf } from '../waits/faultTime.ts'
import type { Wait } from '../waits/wait.ts'
import { waitContextOf } from '../waits/waitContext.ts'
import type { EndedPart } from '../waits/waitEnds.ts'

/** Another wait is drawn if it has at least this share of the longest one. */
const SHORTER_SHARE = 0.1

/** `event` is the one that ends it. */
type ShorterWait = Range & { readonly event: EventIndex; readonly wait: Wait; readonly parts: readonly EndedPart[] }

/** The waits of a measure that overlap neither the parts of its longest one nor each other. */
export function shorterWaitsOf(run: Run, variant: number, id: string, longest: readonly Range[]): ShorterWait[] {
  if (longest.length === 0) return []
  const taken = joinRanges(longest)
  const least = SHORTER_SHARE * totalLengthOf(longest)
  const shorter: ShorterWait[] = []
  for (const wait of waitsIn(run, variant).filter((each) => each.measure === id && each.parts.length > 0)) {
    const [{ from }, { to, event }] = [wait.parts[0], wait.parts[wait.parts.length - 1]]
    if (to - from < least || taken.some((other) => other.from < to && from < other.to)) continue
    taken.push({ from, to })
    shorter.push({ from, to, event, wait, parts: shownPartsOf(wait, waitContextOf(run, variant)) })
  }
  return shorter
}
