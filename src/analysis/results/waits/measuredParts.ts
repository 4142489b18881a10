// The parts of a measured wait, as each output shows them.

import { inputsOf } from '../../../base/scenario/inputs/inputs.ts'
import { type Run, waitsIn } from '../run.ts'
import { shownPartsOf } from './faultTime.ts'
import { endsAtLimit, type Wait } from './wait.ts'
import { waitContextOf } from './waitContext.ts'
import { type EndedPart, endedSharesOf, isTimed } from './waitEnds.ts'
import { nameOfShare } from './waitSummary.ts'

export const measuredWaitOf = (run: Run, variant: number, id: string): Wait | undefined =>
  waitsIn(run, variant).find(({ measure, isOfCount }) => measure === id && !isOfCount)

/** In order of time. With `countedBeforeOf`, their lengths add up to the value of the measure. Empty for a count. */
export function measuredPartsOf(run: Run, variant: number, id: string): readonly EndedPart[] {
  const wait = measuredWaitOf(run, variant, id)
  return wait ? shownPartsOf(wait, waitContextOf(run, variant)) : []
}

/**
 * The ms that a measure counts before its wait starts. This is 0 unless its value is an instant: a client that loses
 * its connection at 5 s and reconnects at 19 s has the value 19 s, but waits only 14 s.
 */
export const countedBeforeOf = (run: Run, variant: number, id: string, parts: readonly EndedPart[]): number =>
  parts.length > 0 && run.readings[variant][id]?.value === parts.at(-1)?.to ? parts[0].from : 0

/** `label` follows the time. `input` is the id of the setting that ends the part, unless a limit ends the whole wait. */
type NamedPart = { readonly ms: number; readonly label: string; readonly input?: string }

/** The parts with their words, in order of time. Those that have the same end are added up. */
export function namedPartsOf(run: Run, variant: number, id: string): NamedPart[] {
  const { scenario } = run
  const wait = measuredWaitOf(run, variant, id)
  if (!wait) return []
  const parts = measuredPartsOf(run, variant, id)
  const before = countedBeforeOf(run, variant, id, parts)
  const named = endedSharesOf(parts)
    .sort((a, b) => a.from - b.from)
    .map((share) => {
      const key = isTimed(share) && !endsAtLimit(wait) && share.rule.setting
      const input = key && inputsOf(scenario).find((each) => each.id === key || each.keyIn?.(scenario, variant) === key)
      return {
        ms: share.total,
        label: nameOfShare(share, waitContextOf(run, variant)),
        ...(input && { input: input.id }),
      }
    })
  return before > 0 ? [{ ms: before, label: 'for the earlier connection' }, ...named] : named
}
