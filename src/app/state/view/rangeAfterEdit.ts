import { measureOf } from '../../../analysis/results/measures.ts'
import type { Compared } from '../../../analysis/results/result.ts'
import { isStepBased } from '../../../analysis/results/text/instantText.ts'
import { extentOf } from '../../../analysis/results/waits/extent.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import type { AppState, Run } from '../state.ts'
import { isDrag } from '../state.ts'
import type { ViewAction } from './changeView.ts'
import { hidesFuture } from './hiddenFuture.ts'
import { visibleRange } from './view.ts'

/** A widened range has this share of its length as a margin. */
const MARGIN = 0.08

/**
 * The instants that must be in view: both ends of a wait that ends, or else the first sign of the problem. With
 * `isWhole`, a count also has its last event.
 */
function instantsOfOutcome(run: Run, compared: Compared, isWhole = false): number[] {
  const id = measureOf(run)
  return compared.flatMap((variant) => {
    const extent = variant === undefined ? undefined : extentOf(run, variant, id)
    const reading = run.readings[variant ?? 0][id]
    if (!extent || !reading || reading.severity === 'none') return []
    const hasEnd = !reading.isEndless && (isWhole || labOf(run.scenario).measures[id].unit === 'ms')
    return hasEnd ? [extent.from, extent.to] : extent.from
  })
}

/** The starts and ends of faults that the edit has set. */
function instantsOfFaults({ scenario, until: end }: Run, before: Run): number[] {
  const edgesOf = ({ world }: Scenario): number[] => world.faults.flatMap(({ at, until = at }) => [at, until])
  const known = edgesOf(before.scenario)
  return edgesOf(scenario).filter((at) => at <= end && !known.includes(at))
}

/** `state` still has the previous run. `before` is the run before the edit or the gesture. */
export function rangeAfterEdit(state: AppState, run: Run, compared: Compared, before: Run): ViewAction {
  const { from, to } = visibleRange(state)
  const isShown = (at: number): boolean => from <= at && at <= to
  if (isStepBased(run.scenario)) return {}
  const instantsToShow = (): number[] => {
    const earlier = instantsOfOutcome(before, compared)
    // A range that showed only a detail of the outcome stays on that detail.
    const showedOutcome =
      earlier.length > 0 ? earlier.every(isShown) : state.view.chosen.range === state.view.fitted.opens
    const isWhole = state.view.chosen.tab !== 'messages' && instantsOfOutcome(before, compared, true).every(isShown)
    return [...(showedOutcome ? instantsOfOutcome(run, compared, isWhole) : []), ...instantsOfFaults(run, before)]
  }
  // The axis does not move under the pointer or during playback, and does not point to an outcome that is hidden.
  const missing =
    isDrag(state.gesture) || state.playing || hidesFuture(state) ? [] : instantsToShow().filter((at) => !isShown(at))
  const [first, last] = [Math.min(from, ...missing), Math.max(to, ...missing)]
  const margin = Math.ceil(MARGIN * (last - first))
  const wanted = {
    from: first < from ? Math.max(first - margin, 0) : from,
    to: last > to ? Math.min(last + margin, run.until) : to,
  }
  if (missing.length === 0 && (state.view.chosen.range ? state.view.chosen.range.to <= to : run.until <= to)) return {}
  return { range: wanted, ...(state.view.chosen.range === state.view.fitted.opens && { opens: wanted }) }
}
