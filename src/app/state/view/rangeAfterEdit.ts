// After an edit, the axis grows to hold the result, the periods nearest to expiry, and the faults that have moved.
// It shrinks only if another fault has made the result too small to see. For example, killed brokers cost 312 ms, and the
// axis for offline brokers was 300 s long.

import { measureOf } from '../../../analysis/results/measures.ts'
import type { Compared } from '../../../analysis/results/result.ts'
import { resultRangeOf } from '../../../analysis/results/resultRange.ts'
import { storyIn } from '../../../analysis/results/story/story.ts'
import { isStepBased } from '../../../analysis/results/text/instantText.ts'
import { isEqual } from '../../../base/core/isEqual.ts'
import { lengthOf, type Range } from '../../../base/core/range.ts'
import { enabledFaultsOf } from '../../../base/scenario/findPreset.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { type AppState, isDrag, type StoredRun } from '../state.ts'
import type { ViewAction } from './changeView.ts'
import { hidesFuture } from './hiddenFuture.ts'
import { isZoomed, visibleRange } from './view.ts'

/** A widened range has this share of its length as a margin. */
const MARGIN = 0.08

/** The starts and ends of faults that the edit has set. */
function instantsOfFaults({ scenario, until: end }: StoredRun, before: StoredRun): number[] {
  const edgesOf = ({ world }: Scenario): number[] => world.faults.flatMap(({ at, until = at }) => [at, until])
  const known = edgesOf(before.scenario)
  return edgesOf(scenario).filter((at) => at <= end && !known.includes(at))
}

/** The start and end of the result, and the periods nearest to expiry that Why tells. */
function instantsOfResult(run: StoredRun, compared: Compared): number[] {
  const result = resultRangeOf(run, compared)
  const steps = compared.flatMap((variant) => (variant === undefined ? [] : storyIn(run, compared, variant).steps))
  return [...(result ? [result.from, result.to] : []), ...steps.flatMap(({ role, at }) => (role === 'miss' ? at : []))]
}

const faultKindsIn = ({ scenario }: StoredRun): string[] => enabledFaultsOf(scenario).map(({ kind }) => kind)

/** A wait that ends within this share of the axis is too small to read. */
const SMALLEST_SHARE = 0.05
/** The shorter axis is this many times as long as the wait, which leaves room for its labels. */
const LABEL_ROOM = 2.5

/** Returns a range that fits the measured waits, if those that end are too small on an axis of `axisMs`. */
function shorterRangeOf(run: StoredRun, compared: Compared, axisMs: number): Range | undefined {
  const isWait = labOf(run.scenario).measures[measureOf(run)].unit === 'ms'
  const result = isWait ? resultRangeOf(run, compared) : undefined
  if (!result || lengthOf(result) === 0) return undefined
  const faultStarts = enabledFaultsOf(run.scenario).map(({ at }) => at)
  const start = Math.min(result.from, ...faultStarts)
  const end = Math.max(...instantsOfResult(run, compared), ...faultStarts)
  const neededMs = end - start
  if (neededMs >= SMALLEST_SHARE * axisMs) return undefined
  const from = start < neededMs ? 0 : Math.floor(start - MARGIN * neededMs)
  return { from, to: Math.ceil(start + LABEL_ROOM * neededMs) }
}

/** `state` still has the previous run. `before` is the run before the edit or the gesture. */
export function rangeAfterEdit(state: AppState, run: StoredRun, compared: Compared, before: StoredRun): ViewAction {
  const { from, to } = visibleRange(state)
  const isShown = (at: number): boolean => from <= at && at <= to
  if (isStepBased(run.scenario)) return {}
  // The axis does not move under the pointer or during playback, and does not point to an outcome that is hidden.
  const isAxisFixed = isDrag(state.gesture) || state.playing || hidesFuture(state)
  const mayShrink = !isAxisFixed && !isZoomed(state.view) && !isEqual(faultKindsIn(run), faultKindsIn(before))
  const shorter = mayShrink ? shorterRangeOf(run, compared, to - from) : undefined
  if (shorter) return { range: shorter, opens: shorter }
  const instantsToShow = (): number[] => [
    ...(isZoomed(state.view) ? [] : instantsOfResult(run, compared)),
    ...instantsOfFaults(run, before),
  ]
  const missing = isAxisFixed ? [] : instantsToShow().filter((at) => !isShown(at))
  const [first, last] = [Math.min(from, ...missing), Math.max(to, ...missing)]
  const margin = Math.ceil(MARGIN * (last - first))
  const wanted = {
    from: first < from ? Math.max(first - margin, 0) : from,
    to: last > to ? Math.min(last + margin, run.until) : to,
  }
  if (missing.length === 0 && (state.view.chosen.range ? state.view.chosen.range.to <= to : run.until <= to)) return {}
  return { range: wanted, ...(!isZoomed(state.view) && { opens: wanted }) }
}
