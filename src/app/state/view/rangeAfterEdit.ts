// Chooses the visible time range after an edit. It stays if it can, so that the user sees only the result move.
//
// The range grows to hold the result, the timers that come nearest to expiry, and the faults that have moved. It shrinks
// only if another kind of fault has made the result too small to see. For example, the axis for offline brokers is 300 s
// long. The user then kills the brokers instead, which costs only 312 ms.

import { chooseMainMeasure } from '../../../analysis/results/mainMeasure.ts'
import type { Compared } from '../../../analysis/results/result.ts'
import { storyIn } from '../../../analysis/results/story/story.ts'
import { isStepBased } from '../../../analysis/results/text/instantText.ts'
import { resultRangeOf } from '../../../analysis/results/text/resultRange.ts'
import { isEqual } from '../../../base/core/isEqual.ts'
import { lengthOf, type Range } from '../../../base/core/range.ts'
import { enabledFaultsOf, sourcePresetOf } from '../../../base/scenario/findPreset.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { type AppState, isDrag, type StoredRun } from '../state.ts'
import type { ViewAction } from './changeView.ts'
import { hidesFuture } from './hiddenFuture.ts'
import { isZoomed, visibleRange } from './view.ts'

/** A range that grows or shrinks gets this share of its length as a margin. */
const MARGIN_SHARE = 0.08
/** A wait that takes less than this share of the axis is too small to read. */
const SMALLEST_READABLE_SHARE = 0.05
/** The shorter axis is this many times as long as the wait, which leaves room for its labels. */
const AXIS_TO_WAIT_RATIO = 2.5

/**
 * Returns the change of the view for a new run. `state` still has the previous run, and `runBefore` is the one before
 * the edit or the whole drag. `compared` has the indexes of the variants in the picture. In the result, `range` is the
 * visible range. Setting `opens` to the same object says that the page has chosen it, and not the user.
 */
export function rangeAfterEdit(state: AppState, run: StoredRun, compared: Compared, runBefore: StoredRun): ViewAction {
  // A lab that counts steps has no time axis.
  if (isStepBased(run.scenario)) return {}
  const visible = visibleRange(state)
  const hasUserZoomed = isZoomed(state.view)
  // The axis does not move under the pointer or during playback. Nor does it move while the Cluster tab hides what
  // comes after the cursor, because that would give the outcome away.
  const isAxisFixed = isDrag(state.gesture) || state.playing || hidesFuture(state)

  const mayRefit = !isAxisFixed && !hasUserZoomed && !isEqual(listFaultKinds(run), listFaultKinds(runBefore))
  const shorterRange = mayRefit ? findShorterRange(run, compared, lengthOf(visible)) : undefined
  if (shorterRange) return { range: shorterRange, opens: shorterRange }

  let instantsToShow: number[] = []
  if (!isAxisFixed) {
    // A user who has zoomed in is not taken to the result. But they still see a fault that they have just moved.
    const resultInstants = hasUserZoomed ? [] : listResultInstants(run, compared)
    const faultEnds = mayRefit ? listEndsOfOwnFaults(run, compared) : []
    instantsToShow = [...resultInstants, ...faultEnds, ...listMovedFaultInstants(run, runBefore)]
  }
  const hiddenInstants = instantsToShow.filter((at) => at < visible.from || at > visible.to)

  // Without a stored range, the whole run is visible. So a longer run needs a range, just to keep the axis as it is.
  const endWithoutChange = state.view.chosen.range?.to ?? run.until
  if (hiddenInstants.length === 0 && endWithoutChange <= visible.to) return {}
  const range = widenRange(visible, hiddenInstants, run.until)
  return hasUserZoomed ? { range } : { range, opens: range }
}

/** A user who builds a system wants to see all of a new fault, such as each step of a rolling restart. The lab knows its extent. */
function listEndsOfOwnFaults(run: StoredRun, compared: Compared): number[] {
  if (sourcePresetOf(run.scenario)) return []
  return run.variants.flatMap(({ opens }, variant) => (compared.includes(variant) && opens?.faultsEndAt) || [])
}

/** Returns a range that also holds the instants. A side that moves gets a margin, within a run that ends at `runEndAt`. */
function widenRange({ from, to }: Range, instants: readonly number[], runEndAt: number): Range {
  const firstAt = Math.min(from, ...instants)
  const lastAt = Math.max(to, ...instants)
  const marginMs = Math.ceil(MARGIN_SHARE * (lastAt - firstAt))
  return {
    from: firstAt < from ? Math.max(firstAt - marginMs, 0) : from,
    to: lastAt > to ? Math.min(lastAt + marginMs, runEndAt) : to,
  }
}

/** Returns a range that fits the faults and the measured waits, if they are too small on an axis of `axisMs`. */
function findShorterRange(run: StoredRun, compared: Compared, axisMs: number): Range | undefined {
  // The main measure is the one in the headline. Only a duration has a length on the axis, unlike a count of records.
  const measuresWait = labOf(run.scenario).measures[chooseMainMeasure(run)].unit === 'ms'
  if (!measuresWait) return undefined
  const resultRange = resultRangeOf(run, compared)
  if (!resultRange || lengthOf(resultRange) === 0) return undefined

  const faultStarts = enabledFaultsOf(run.scenario).map(({ at }) => at)
  const startAt = Math.min(resultRange.from, ...faultStarts)
  const endAt = Math.max(...listResultInstants(run, compared), ...faultStarts)
  const neededMs = endAt - startAt
  if (neededMs >= SMALLEST_READABLE_SHARE * axisMs) return undefined

  // If the time before the first fault is shorter than what has to be shown, the axis may as well start at 0.
  const startsNearZero = startAt < neededMs
  const from = startsNearZero ? 0 : Math.floor(startAt - MARGIN_SHARE * neededMs)
  return { from, to: Math.ceil(startAt + AXIS_TO_WAIT_RATIO * neededMs) }
}

/**
 * Returns the start and the end of the result, and the instants at which a timer nearly expired. Those are the steps
 * with the role `miss` in a variant's story, which is the few events that lead to its result.
 */
function listResultInstants(run: StoredRun, compared: Compared): number[] {
  const resultRange = resultRangeOf(run, compared)
  const instants = resultRange ? [resultRange.from, resultRange.to] : []
  for (const variant of compared) {
    if (variant === undefined) continue
    const nearMisses = storyIn(run, variant).steps.filter(({ role }) => role === 'miss')
    instants.push(...nearMisses.map(({ at }) => at))
  }
  return instants
}

/** Returns the starts and ends of faults that the edit has set, as far as they are within the run. */
function listMovedFaultInstants(run: StoredRun, runBefore: StoredRun): number[] {
  const instantsBefore = listFaultInstants(runBefore.scenario)
  return listFaultInstants(run.scenario).filter((at) => at <= run.until && !instantsBefore.includes(at))
}

const listFaultInstants = ({ world }: Scenario): number[] => world.faults.flatMap(({ at, until }) => [at, until ?? at])

const listFaultKinds = ({ scenario }: StoredRun): string[] => enabledFaultsOf(scenario).map(({ kind }) => kind)
