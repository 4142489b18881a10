// The effects and the measured costs of a change, each as a before and an after from the same case.

import { failureWords } from '../../base/core/measure.ts'
import { formatNumber } from '../../base/core/text/number.ts'
import { labOf } from '../../base/scenario/labs.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import type { Cost } from '../results/analysis.ts'
import { formatMeasureAmount } from '../results/measures.ts'
import { formatRunLength } from '../results/notes/runLength.ts'
import type { Move } from '../trials/compare.ts'
import type { MeasuredCost } from '../trials/fix.ts'

/** `Failed: 801 → 0`. The values are written as in the answer's table. */
export function describeMove(scenario: Scenario, { id, was, is }: Pick<Move, 'id' | 'was' | 'is'>): string {
  const { column, unit, isFlag } = labOf(scenario).measures[id]
  const results = { scenario, readings: [{ [id]: was }, { [id]: is }] }
  const values = [was, is].map((reading, side) => {
    const { value, fails, isEndless } = reading
    if (unit === 'count' && isFlag) return value > 0 ? 'yes' : 'no'
    if (unit === 'count') return formatNumber(value)
    if (isEndless) return 'never ends'
    if (fails) return `${failureWords(reading)} after ${formatMeasureAmount(results, id, side)}`
    if (value === 0) return '0'
    const noLongerFails = side === 1 && was.fails
    const amount = formatMeasureAmount(results, id, side)
    return noLongerFails ? `succeeds after ${amount}` : amount
  })
  return `${column}: ${values.join(' → ')}`
}

/** `Expired sessions: 0 → 1 if the leader pauses for 6 s.` */
export function costOf({ condition, moves, countedUntil, scenario }: MeasuredCost): Cost {
  const values = moves.map((move) => move.measure.drawback ?? describeMove(scenario, move)).join(', ')
  const length = countedUntil && `in a run of ${formatRunLength(countedUntil)}`
  const scope = [condition, length].filter(Boolean).join(', ')
  return { text: `${values}${scope && ` ${scope}`}.`, measures: moves.map(({ id }) => id), scenario }
}
