// Repeats the bad timings of one value of a sweep with the values next to it.
//
// Each value gets only a small sample of cases, which are timings: a seed, and a start of the faults. If 1370 ms fails
// in one case, that case is the best candidate to fail with 1380 ms too, even if the sample of 1380 ms has passed.

import type { Job } from '../trials/check.ts'
import { holdsAt, type PlacedPoint, witnessesOf } from './points.ts'
import { FAILURE } from './sides/sides.ts'

/** A wait that differs by this share of the timeout shows in the curve. */
const VISIBLE_SHARE = 0.02

/** Returns jobs for each value at which a requirement has held: the cases in which it fails at a neighbor. */
export function repeatFailingCases(tested: readonly PlacedPoint[], requirements: readonly number[]): Job[] {
  const points = tested.map(([, point]) => point)
  const jobs: Job[] = []
  for (const [index, point] of points.entries()) {
    for (const requirement of requirements) {
      if (!holdsAt(point, requirement)) continue
      const failingCases = listNeighbors(points, index).flatMap((neighbor) => witnessesOf(neighbor, requirement))
      for (const check of point.checks[requirement]) jobs.push(...check.repeat(failingCases))
    }
  }
  return jobs
}

/**
 * Returns jobs for a sweep of both sides of a timeout, whose curve shows how long a failure lasts with each value. A timing
 * that adds much more to that wait with one value is repeated with its neighbors. Otherwise, the curve would dip at each
 * value whose small sample lacks such a timing.
 */
export function repeatLongWaits(tested: readonly PlacedPoint[]): Job[] {
  const accepted = tested.filter(([, point]) => point.rejection === undefined)
  const waits = accepted.map(([timeoutMs, point]) => {
    // `FAILURE` is the index of the requirement about the wait after the failure, which has only one check.
    const [check] = point.checks[FAILURE]
    const { most: longestWaitMs, worst: worstCase } = check.tallyOf(FAILURE)
    return { check, worstCase, timeoutMs, addedMs: longestWaitMs - timeoutMs }
  })
  return waits.flatMap(({ check, timeoutMs, addedMs }, index) => {
    const visiblyLongerMs = addedMs + VISIBLE_SHARE * timeoutMs
    const worseNeighbors = listNeighbors(waits, index).filter((neighbor) => neighbor.addedMs > visiblyLongerMs)
    return check.repeat(worseNeighbors.map(({ worstCase }) => worstCase))
  })
}

function listNeighbors<Item>(items: readonly Item[], index: number): Item[] {
  return [items[index - 1], items[index + 1]].filter((item) => item !== undefined)
}
