// Finds the instant after which a run adds nothing to its result. For example, both records of a producer have failed
// after 929 s, and the rest of the run has only attempts to reconnect. Playback ends there.

import { memoize } from '../../../base/core/memoize.ts'
import { chooseMainMeasure } from '../mainMeasure.ts'
import { isBad } from '../measures.ts'
import type { Compared } from '../result.ts'
import type { Run } from '../run.ts'
import { isStepBased } from '../text/instantText.ts'
import type { ShownRun } from '../view.ts'
import { extentOf } from '../waits/extent.ts'
import { storyIn } from './story.ts'

/**
 * Returns the time in ms at which the last wait or problem of the compared variants ends. Returns undefined if they have
 * none, if one has no end, or if a fault starts later. A schedule of steps is always of interest up to its last one.
 */
export function findResultEnd(run: ShownRun, compared: Compared): number | undefined {
  const { faults } = run.scenario.world
  if (isStepBased(run.scenario)) return undefined
  const variants = compared.filter((variant) => variant !== undefined)
  const measuredEndAt = Math.max(...variants.map((variant) => resultEndsOf(run)[variant]))
  if (measuredEndAt === 0) return undefined
  // A story can go on after the last counted event, such as from the start of an election to its winner.
  const storyEnds = variants.map((variant) => storyIn(run, variant).steps.at(-1)?.at ?? 0)
  const endAt = Math.max(measuredEndAt, ...storyEnds)
  const hasLaterFault = faults.some(({ at, on }) => on !== false && at >= endAt)
  return endAt < run.until && !hasLaterFault ? endAt : undefined
}

/** The end for each variant, which is 0 without a result. Playback asks for it in each frame. */
const resultEndsOf = memoize((run: Run): number[] =>
  run.readings.map((readings, variant) => {
    let endAt = 0
    for (const [id, reading] of Object.entries(readings)) {
      const isResult = id === chooseMainMeasure(run) || isBad(reading)
      if (!reading || !isResult) continue
      if (reading.atLeast) return Infinity
      endAt = Math.max(endAt, extentOf(run, variant, id)?.to ?? 0)
    }
    return endAt
  }),
)
