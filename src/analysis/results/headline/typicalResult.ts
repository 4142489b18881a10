// Says what usually happens, if the run on the screen is far better than most others:
//
//   Writes do not stop. In a typical run, the wait is about 240 ms
//
// The typical value is the median over other seeds and fault times. If those runs have a problem that the drawn one
// lacks, the odds say so instead (notes/oddsNote.ts).

import type { Measure } from '../../../base/core/measure.ts'
import { formatNumber, toSignificant } from '../../../base/core/text/number.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import { compareReadings, thresholds } from '../compare.ts'
import { formatMeasureAmount } from '../measures.ts'
import type { Odds } from '../notes/oddsNote.ts'
import type { Run } from '../run.ts'
import type { NamedVariant } from './comparedNames.ts'
import { hasAmount, neverEnds } from './readingWords.ts'

/** The median of fewer runs is too much a matter of chance itself. */
const FEWEST_RUNS = 5

/** Returns the sentence about the typical value of a measure, without its period. Undefined if no drawn run is lucky. */
export function describeTypicalResult(
  run: Run,
  id: string,
  variants: readonly NamedVariant[],
  odds: Odds | undefined,
): string | undefined {
  const hasOdds = (variant: number): boolean => odds?.index === variant && odds.id === id
  const values: string[] = []
  for (const { index, phrase } of variants) {
    const amount = hasOdds(index) ? undefined : formatMedianIfWorse(run, id, index)
    if (amount) values.push(variants.length > 1 ? `${amount} ${phrase}` : amount)
  }
  if (values.length === 0) return undefined
  return `In a typical run, ${nameQuantity(labOf(run.scenario).measures[id])} is ${values.join(', and ')}`
}

/** Returns the median, such as `about 240 ms`, if it is far worse than the value of the drawn run. */
function formatMedianIfWorse({ scenario, readings, analysis }: Run, id: string, variant: number): string | undefined {
  const reading = readings[variant][id]
  const spread = analysis?.answers[variant]?.spreads[id]
  if (!reading || !spread || spread.runs < FEWEST_RUNS) return undefined
  // A wait that fails or does not end is not lucky, however short it is.
  if (reading.fails || reading.atLeast || neverEnds(reading)) return undefined
  const measure = labOf(scenario).measures[id]
  // "The group keeps up" has no number to compare another one with.
  if (measure.unit === 'count' && !hasAmount(scenario, reading)) return undefined
  if (compareReadings(measure, reading, { value: spread.median }, thresholds.lucky) !== 'worse') return undefined

  const rounded = toSignificant(spread.median, 2)
  if (measure.unit === 'count') return `about ${formatNumber(rounded)}`
  // If some runs end before their wait does, the median can be a lower bound too.
  const typical = { ...reading, value: spread.isOpen ? spread.median : rounded, atLeast: spread.isOpen }
  const amount = formatMeasureAmount({ scenario, readings: [{ [id]: { ...typical, dependsOnChance: true } }] }, id, 0)
  return spread.isOpen ? amount : `about ${amount}`
}

function nameQuantity({ unit, better }: Measure): string {
  if (unit === 'count') return 'the number'
  return better === 'more' ? 'the margin' : 'the wait'
}
