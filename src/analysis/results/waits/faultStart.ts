// Suggests when a new fault should start. The playhead rests on the result, and a fault that starts there changes nothing.

import { isFaultEnabledIn } from '../../../base/scenario/variantWorld.ts'
import { chooseMainMeasure } from '../mainMeasure.ts'
import type { Compared } from '../result.ts'
import { type Run, waitsIn } from '../run.ts'
import { partsOf } from './wait.ts'

/** The fault starts in this first share of the run, which leaves the rest for its consequences. */
const LATEST_SHARE = 0.25

/**
 * Returns a round time in ms. It is no later than the first fault of the compared variants, or else than the measured
 * wait. For example, a broker fails at 5 s and writes stop for 31 s. A second fault at 5 s is part of that outage.
 */
export function suggestFaultStart(run: Run, compared: Compared): number {
  const { world, variants } = run.scenario
  const drawn = compared.filter((variant) => variant !== undefined)
  const faultStarts = world.faults
    .filter((fault, index) => drawn.some((variant) => isFaultEnabledIn(variants[variant], index, fault)))
    .map(({ at }) => at)
    .filter((at) => at < run.until)
  if (faultStarts.length > 0) {
    const firstStart = Math.min(...faultStarts)
    // A second fault of the only node would be hidden by its first one, unless it comes earlier.
    return roundDown(world.nodes.length === 1 ? firstStart / 2 : firstStart, 2)
  }

  const measure = chooseMainMeasure(run)
  const waitStarts = drawn.map((variant) => partsOf(waitsIn(run, variant), measure).at(0)?.from ?? Infinity)
  return roundDown(Math.min(LATEST_SHARE * run.until, ...waitStarts), 1)
}

/** Returns the time with only its first digits: 1250 ms is 1200 ms with two digits, and 1000 ms with one. */
function roundDown(ms: number, digits: number): number {
  const wholeMs = Math.floor(ms)
  let step = 1
  for (let place = digits; place < String(wholeMs).length; place++) step *= 10
  return wholeMs - (wholeMs % step)
}
