// Chooses the visible time range after an edit. It is the range from before all edits if it can be, so that the user sees
// only the result move. The edits in between play no part.
//
// That range grows to hold the result, the timers that come nearest to expiry, and the faults that have moved. It shrinks
// only if another kind of fault has made the result too small to see. For example, the axis for offline brokers is 300 s
// long. The user then kills the brokers instead, which costs only 312 ms.

import { chooseMainMeasure } from '../../../analysis/results/mainMeasure.ts'
import { changesFaults } from '../../../analysis/results/picture/comparisonQuestion.ts'
import type { Compared } from '../../../analysis/results/result.ts'
import type { Run } from '../../../analysis/results/run.ts'
import { storyIn } from '../../../analysis/results/story/story.ts'
import { isStepBased } from '../../../analysis/results/text/instantText.ts'
import { resultRangeOf } from '../../../analysis/results/text/resultRange.ts'
import { initialRange } from '../../../analysis/results/view.ts'
import { lengthOf, type Range, sameRange } from '../../../base/core/range.ts'
import { enabledFaultsOf, sourcePresetOf } from '../../../base/scenario/findPreset.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import { differsInValues } from '../../../base/scenario/link/was.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { type AppState, isDrag, type StoredRun } from '../state.ts'
import type { ViewAction } from './changeView.ts'
import { hidesFuture } from './hiddenFuture.ts'
import { axisEnd, isZoomed, rangeWithin, visibleRange } from './view.ts'
import type { PreferredAxis, ViewState } from './viewState.ts'

/** A range that grows or shrinks gets this share of its length as a margin. */
const MARGIN_SHARE = 0.08
/** A wait that takes less than this share of the axis is too small to read. */
const SMALLEST_READABLE_SHARE = 0.05
/** The shorter axis is this many times as long as the wait, which leaves room for its labels. */
const AXIS_TO_WAIT_RATIO = 2.5

/** Returns the axis that an edit starts from. Before the first edit, that is the present one, without a zoom. */
export function preferredAxisIn({ view }: AppState, lastRun: StoredRun): PreferredAxis {
  const { preferredAxis, opens } = view.fitted
  if (preferredAxis) return preferredAxis
  const range = hasUsersRange(view) ? opens : view.chosen.range
  const visible = rangeWithin(range, axisEnd({ run: lastRun, view }))
  return { subject: describeSubject(lastRun), range, opens, visible }
}

const describeSubject = (run: StoredRun): string =>
  [chooseMainMeasure(run), run.chosenCase?.situation, run.variants.length].join()

/** Returns whether the user has zoomed in, or out to the whole run. */
const hasUsersRange = (view: ViewState): boolean =>
  isZoomed(view) || (view.chosen.range === undefined && view.fitted.opens !== undefined)

/**
 * Returns whether the visible range must stay. It does not move under the pointer or during playback. Nor does it move
 * while the Cluster tab hides what comes after the cursor, because that would give the outcome away.
 */
export const isAxisHeld = (state: AppState): boolean => isDrag(state.gesture) || state.playing || hidesFuture(state)

/**
 * Returns the change of the view for a new run. `state` still has the previous run. `compared` has the indexes of the
 * variants in the picture. In the result, `range` is the visible range. Setting `opens` to the same object says that the
 * page has chosen it, and not the user.
 */
export function rangeAfterEdit(state: AppState, run: StoredRun, compared: Compared): ViewAction {
  const { view, run: lastRun = run } = state
  // A lab that counts steps has no time axis.
  if (isStepBased(run.scenario)) return {}
  if (isAxisHeld(state)) {
    // Without a stored range, the whole run is visible. So another length needs a range, just to keep the axis as it is.
    const range = visibleRange(state)
    return view.chosen.range || run.until === range.to ? {} : { range, opens: range }
  }

  const preferred = preferredAxisIn(state, lastRun)
  const range = chooseRange(run, compared, preferred, view.fitted.openedRun ?? lastRun)
  const isWholeRun = sameRange(range, { from: 0, to: run.until })
  const isUnchanged = sameRange(range, preferred.visible) && (preferred.range !== undefined || isWholeRun)
  const automatic = isUnchanged ? { range: preferred.range, opens: preferred.opens } : { range, opens: range }
  return hasUsersRange(view) ? { opens: automatic.opens } : automatic
}

function chooseRange(run: StoredRun, compared: Compared, preferred: PreferredAxis, openedRun: Run): Range {
  const isSameSubject = describeSubject(run) === preferred.subject
  const hasOtherFaults = changesFaults(openedRun.scenario, run.scenario)
  const findOwnRange = (): Range => rangeWithin(initialRange(run, compared), run.until)
  // The trouble after a new fault can repeat. Its own range then has a few cycles, which are large enough to follow.
  const hasCycles = run.variants.some(({ opens }, variant) => compared.includes(variant) && opens?.cycles)
  if (hasCycles && hasOtherFaults) return findOwnRange()

  const start = isSameSubject ? preferred.visible : findOwnRange()
  const mayRefit = isSameSubject && hasOtherFaults
  const shorterRange = mayRefit ? findShorterRange(run, compared, lengthOf(start)) : undefined
  if (shorterRange) return shorterRange

  const faultEnds = mayRefit ? listEndsOfOwnFaults(run, compared) : []
  const instants = [...listResultInstants(run, compared), ...faultEnds, ...listMovedFaultInstants(run, openedRun)]
  return differsInValues(openedRun.scenario, run.scenario) ? widenRange(start, instants, run.until) : start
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

/** Returns the starts and ends of faults that the edits have set, as far as they are within the run. */
function listMovedFaultInstants(run: StoredRun, openedRun: Run): number[] {
  const instantsBefore = listFaultInstants(openedRun.scenario)
  return listFaultInstants(run.scenario).filter((at) => at <= run.until && !instantsBefore.includes(at))
}

const listFaultInstants = ({ world }: Scenario): number[] => world.faults.flatMap(({ at, until }) => [at, until ?? at])
