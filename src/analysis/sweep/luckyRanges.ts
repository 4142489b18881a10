// Drops the ranges of a sweep that hold only by luck, so that no answer recommends them.
//
// Each value is first tested with about 20 timings. Suppose that all values up to 1380 ms fail with 1 timing in 20. Then
// some of them pass their sample by chance, and look like small safe ranges below the real one:
//
//   value in ms    1340   1350   1360   1370   1380   1390   1400   ...   1620
//   failed runs       1      0      0      2      1      0      0            0
//                           |- luck -|                 |------- safe -------|
//
// But two ranges can also both be real. What tells these cases apart is how often the values between them fail. If those
// fail seldom, a sample can easily have missed the same failure in the narrower range, so that range is dropped. If they
// fail often, the failure has a cause that can end, such as a request that times out just before an election.
//
// "Seldom" is usually in fewer than half of the runs. A sweep of both sides of a timeout keeps more ranges: there, it is at
// most a tenth. The usual rule still applies to a sliver, which is a range that has room for only a few round values.

import { lengthOf, type Range } from '../../base/core/range.ts'
import type { Tally } from '../trials/tally.ts'
import type { PlacedPoint, SweepPoint } from './points.ts'

/** What a sweep has tested, and which question the ranges answer. */
type Evidence = {
  /** The tested values in ascending order. */
  readonly tested: readonly PlacedPoint[]
  /** The indexes of the requirements that hold in the ranges. */
  readonly requirements: readonly number[]
  readonly isAboutBothSides: boolean
}

/** A value that fails in at most this share of its runs fails rarely. */
const RARE_SHARE = 0.1
/** If the failing values around a range are less than this factor apart, it is a sliver. */
const SLIVER_FACTOR = 1.2

/** Returns the ranges without those that hold only by luck. */
export function withoutLuckyRanges(ranges: readonly Range[], evidence: Evidence): Range[] {
  return ranges.filter((range) => !ranges.some((other) => isLuckNextTo(range, other, evidence)))
}

/** Returns whether `range` is narrower than `other`, and all tested values between the two fail only seldom. */
function isLuckNextTo(range: Range, other: Range, { tested, requirements, isAboutBothSides }: Evidence): boolean {
  if (!isNarrower(range, other)) return false
  const mustBeRare = isAboutBothSides && !isSliver(range, tested)
  const failsSeldom = ({ failed, runs }: Tally): boolean =>
    mustBeRare ? failed <= RARE_SHARE * runs : failed < runs / 2

  function failsOnlyByChance({ rejection, checks }: SweepPoint): boolean {
    // Kafka rejects such a value every time.
    if (rejection !== undefined) return false
    // `checks[index]` has the runs for one requirement, once for each set of faults. A tally counts how many of them
    // failed.
    return requirements.every((index) => checks[index].every((check) => failsSeldom(check.tallyOf(index))))
  }
  // The gap goes from the end of the lower range to the start of the higher one.
  const gapFrom = Math.min(range.to, other.to)
  const gapTo = Math.max(range.from, other.from)
  const valuesInGap = tested.filter(([position]) => gapFrom < position && position < gapTo)
  return valuesInGap.every(([, point]) => failsOnlyByChance(point))
}

/** Of two equally wide ranges, the one with the higher values counts as narrower, so that only one can be dropped. */
function isNarrower(range: Range, other: Range): boolean {
  if (lengthOf(range) === lengthOf(other)) return range.from > other.from
  return lengthOf(range) < lengthOf(other)
}

/** Returns whether a range stays narrow, even if it reaches the failing values on both of its sides. */
function isSliver({ from, to }: Range, tested: readonly PlacedPoint[]): boolean {
  const positions = tested.map(([position]) => position)
  const nextBelow = Math.max(0, ...positions.filter((position) => position < from))
  const nextAbove = Math.min(...positions.filter((position) => position > to))
  return nextAbove < SLIVER_FACTOR * nextBelow
}
