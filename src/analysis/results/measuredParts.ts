// The parts of a measured wait, as each output shows them.

import { worldOf } from '../../base/scenario/variantWorld.ts'
import { type Run, waitsIn } from './run.ts'
import { type EndedPart, endedPartsOf } from './waitEnds.ts'

/** In order of time. Their lengths add up to the value of the measure. Empty for a count. */
export function measuredPartsOf(run: Run, variant: number, id: string): readonly EndedPart[] {
  const wait = waitsIn(run, variant).find(({ measure, isOfCount }) => measure === id && !isOfCount)
  return wait ? endedPartsOf(wait, worldOf(run.scenario, variant).faults, run.traces[variant].until) : []
}
