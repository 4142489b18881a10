// Finds the requirements that tested changes meet with too little to spare.

import type { Experiment } from '../../base/runs/trial.ts'
import { configRejectionsOf } from '../../base/scenario/configRejections.ts'
import type { Need } from '../causes/probes.ts'
import { AIMED_SHARE, type Chosen, stepOf, type ValueSearch, withoutMargin } from '../causes/valueSearch.ts'
import { isSameCase } from '../trials/compare.ts'
import { labReviewOf } from './rows.ts'
import type { RowTest } from './rowTest.ts'

/** Whether a wait stays within its required limit, but not within the share of it that the search aims for. */
export function isBarelyMet(
  { index, requirement: { measure, operator, limit } }: Need,
  test: RowTest | undefined,
): boolean {
  const isLimit = measure.unit === 'ms' && operator.startsWith('<')
  return isLimit && test?.statusAt(index) === 'holds' && test.tallyOf(index).most > AIMED_SHARE * limit
}

/**
 * Returns the requirements of each row that are met, but would fail if the chosen deadlines were a fifth shorter. `tests` are by row.
 *
 * A count of failed records is 0 in each run that holds, so it does not tell which run came closest. The run with the
 * longest outage is used instead. Its case is added to the probes of the search, and a case that they already have is not reported again.
 */
export function* probeDeadlines(search: ValueSearch, tests: readonly (RowTest | undefined)[]): Experiment<Need[]> {
  const { probes, chosen, system } = search
  const deadlines = chosen.filter(
    ({ candidate }) => candidate.remedy.isDeadline && stepOf(candidate).input.bounds?.unit === 'ms',
  )
  const [outage] = labReviewOf(system).waits
  const suspects = probes.needs.flatMap((need) => {
    const worst = tests[need.row]?.worst.get(outage)
    if (!worst || tests[need.row]?.statusAt(need.index) === 'fails') return []
    // A record also waits for the backlog before it, so an outage of half the deadline can be too long.
    const isNear = ({ candidate, change }: Chosen): boolean =>
      Boolean(candidate.remedy.avoids?.includes(need.requirement.id)) &&
      2 * worst.reading.value > Number(change.settings[0].to)
    const isNew = !probes.cases[need.row].some((each) => isSameCase(each, worst.where))
    return isNew && deadlines.some(isNear) ? { need, where: worst.where } : []
  })
  for (const { need, where } of suspects) probes.add(need.row, where)
  const needs = suspects.map(({ need }) => need)
  const shorter = search.systemWith(chosen.map((each) => (deadlines.includes(each) ? withoutMargin(each) : each)))
  if (configRejectionsOf(shorter).length > 0) return []
  const probed = yield* probes.probe(shorter, needs)
  return needs.filter((_, n) => !probed[n].isMet)
}
