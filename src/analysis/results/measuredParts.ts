// The parts of a measured wait, as each output shows them.

import { inputsOf } from '../../base/scenario/inputs/inputs.ts'
import { worldOf } from '../../base/scenario/variantWorld.ts'
import { type Run, waitsIn } from './run.ts'
import { type EndedPart, endedPartsOf, endedSharesOf } from './waitEnds.ts'
import { nameOfShare } from './waitSummary.ts'

/** In order of time. Their lengths add up to the value of the measure. Empty for a count. */
export function measuredPartsOf(run: Run, variant: number, id: string): readonly EndedPart[] {
  const wait = waitsIn(run, variant).find(({ measure, isOfCount }) => measure === id && !isOfCount)
  return wait ? endedPartsOf(wait, worldOf(run.scenario, variant).faults, run.traces[variant].until) : []
}

/** `label` follows the time. `input` is the id of the setting that ends the part. */
type NamedPart = { readonly ms: number; readonly label: string; readonly input?: string }

/** The parts with their words, in order of time. Those that have the same end are added up. */
export function namedPartsOf(run: Run, variant: number, id: string): NamedPart[] {
  const { scenario } = run
  return endedSharesOf(measuredPartsOf(run, variant, id))
    .sort((a, b) => a.from - b.from)
    .map((share) => {
      const key = ['setting', 'kernel'].includes(share.end) && share.rule.setting
      const input = key && inputsOf(scenario).find((each) => each.id === key || each.keyIn?.(scenario, variant) === key)
      return { ms: share.total, label: nameOfShare(share, scenario, variant), ...(input && { input: input.id }) }
    })
}
