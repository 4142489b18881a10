// What the Fit button zooms to. It is needed because an edit rarely shortens the axis and never resets the zoom, and because
// the results of 2 variants can differ by any factor.

import { variantName } from '../../analysis/results/headline/variantNames.ts'
import { chooseMainMeasure } from '../../analysis/results/mainMeasure.ts'
import { formatMeasureAmount } from '../../analysis/results/measures.ts'
import type { Compared } from '../../analysis/results/result.ts'
import type { Run } from '../../analysis/results/run.ts'
import { isStepBased } from '../../analysis/results/text/instantText.ts'
import { fittedRangeOf, resultRangeOf } from '../../analysis/results/text/resultRange.ts'
import { memoize } from '../../base/core/memoize.ts'
import { lengthOf, type Range } from '../../base/core/range.ts'
import { labOf } from '../../base/scenario/labs.ts'

/** With `isWhole`, the range has the results of all compared variants. */
export type FitOffer = {
  readonly range: Range
  readonly label: string
  readonly title: string
  readonly isWhole: boolean
}

/** With less than this share of the axis, the parts of a result have no room for their labels. */
const SMALL_SHARE = 0.25
/** A result beside a longer one is meant to look short, so it counts as small only below this share. */
const SMALL_SHARE_OF_ONE = 0.15

function offerForOne(run: Run, variant: number): FitOffer | undefined {
  const id = chooseMainMeasure(run)
  const range = labOf(run.scenario).measures[id].unit === 'ms' ? fittedRangeOf(run, [variant]) : undefined
  const title = `Fit the axis to the result of ${variantName(run.scenario, variant)}`
  return range && { range, label: `Zoom to ${formatMeasureAmount(run, id, variant)}`, title, isWhole: false }
}

const offersOf = memoize((run: Run) =>
  memoize((compared: Compared) => {
    const range = fittedRangeOf(run, compared)
    const variants = compared.filter((variant) => variant !== undefined)
    return {
      result: resultRangeOf(run, compared),
      whole: range && { range, label: 'Fit', title: 'Fit the axis to the result', isWhole: true },
      ofOne: variants.length > 1 ? variants.flatMap((variant) => offerForOne(run, variant) ?? []) : [],
    }
  }),
)

/** Undefined unless a result is small or out of view. The same offer is the same object. */
export function fitOfferOf(run: Run, compared: Compared, visible: Range): FitOffer | undefined {
  if (isStepBased(run.scenario)) return undefined
  const { result, whole, ofOne } = offersOf(run)(compared)
  if (!result || !whole) return undefined
  const shareOf = ({ range }: FitOffer): number => lengthOf(range) / lengthOf(visible)
  if (result.from < visible.from || result.to > visible.to || shareOf(whole) < SMALL_SHARE) return whole
  return ofOne.find((offer) => shareOf(offer) < SMALL_SHARE_OF_ONE)
}
