// The measured cost of a fix as a sentence. A report has no table whose columns it could name.

import { hasAmount, stateReading } from '../../analysis/results/headline/readingWords.ts'
import { formatMeasureAmount } from '../../analysis/results/measures.ts'
import { formatRunLength } from '../../analysis/results/notes/runLength.ts'
import type { MeasuredCost } from '../../analysis/trials/fix.ts'
import { capitalize, formatList } from '../../base/core/text/grammar.ts'

/** `If the leader stops, the quorum has no leader for 6 s instead of 2 s.` */
export function describeTradeOff({ condition, moves, countedUntil, scenario }: MeasuredCost): string {
  const clauses = moves.map(({ id, was, is }) => {
    const [before, after] = [0, 1].map((n) =>
      formatMeasureAmount({ scenario, readings: [{ [id]: was }, { [id]: is }] }, id, n),
    )
    const isLike = was.value > 0 && was.fails === is.fails && hasAmount(scenario, is)
    return `${stateReading(scenario, is, after)}${isLike ? ` instead of ${is.noun ? was.value : before}` : ''}`
  })
  const length = countedUntil && `in a run of ${formatRunLength(countedUntil)}`
  return `${capitalize([condition, formatList(clauses), length].filter(Boolean).join(', '))}.`
}
