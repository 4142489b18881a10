// The parts of a measured wait, as each output shows them.

import { NO_RULE, rules } from '../../../base/core/trace/rules.ts'
import { inputsOf } from '../../../base/scenario/inputs/inputs.ts'
import { type Run, waitsIn } from '../run.ts'
import { shownPartsOf } from './faultTime.ts'
import { endsAtLimit, type Wait } from './wait.ts'
import { waitContextOf } from './waitContext.ts'
import { type EndedPart, endedSharesOf, isTimed } from './waitEnds.ts'
import { nameOfShare } from './waitSummary.ts'

export const measuredWaitOf = (run: Run, variant: number, id: string): Wait | undefined =>
  waitsIn(run, variant).find(({ measure, isOfCount }) => measure === id && !isOfCount)

/** In order of time. Their lengths add up to the value of the measure. Empty for a count. */
export function measuredPartsOf(run: Run, variant: number, id: string): readonly EndedPart[] {
  const wait = measuredWaitOf(run, variant, id)
  if (!wait) return []
  const parts = shownPartsOf(wait, waitContextOf(run, variant))
  const [first] = parts
  // The time of a reconnection is an instant. It also counts the time before the connection is lost.
  const isInstant = first?.from > 0 && run.readings[variant][id]?.value === parts.at(-1)?.to
  if (!isInstant) return parts
  return [
    { from: 0, to: first.from, row: first.row, label: 'the earlier connection', rule: rules[NO_RULE], end: 'other' },
    ...parts,
  ]
}

/** `label` follows the time. `input` is the id of the setting that ends the part, unless a limit ends the whole wait. */
type NamedPart = { readonly ms: number; readonly label: string; readonly input?: string }

/** The parts with their words, in order of time. Those that have the same end are added up. */
export function namedPartsOf(run: Run, variant: number, id: string): NamedPart[] {
  const { scenario } = run
  const wait = measuredWaitOf(run, variant, id)
  if (!wait) return []
  return endedSharesOf(measuredPartsOf(run, variant, id))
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
}
