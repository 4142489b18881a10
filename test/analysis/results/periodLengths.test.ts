// The law of lengths must apply to the main timers of each lab, and must refuse a wrong length.

import { expect } from 'vitest'
import { conditionalLaws } from '../../support/conditionalLaws.ts'
import { hasDeclaredLength } from '../../support/periodLengths.ts'
import { expectTimerLaws } from '../../support/timerLaws.ts'

/** By lab and timer. None of these timers grows, so half of a length is never right. */
const minimums = {
  'client request': 1,
  'requests request': 1,
  'quorum request': 2,
  'quorum fetch': 2,
  'quorum check-quorum': 2,
  'groups session': 2,
  'failover broker-session': 2,
  'failover delivery': 2,
}

conditionalLaws('a halved deadline breaks the law of lengths', { cases: 10, minimums }, (scenario, applies) => {
  const { run, groups } = expectTimerLaws(scenario)
  for (const timer of run.model.timers(scenario, 0)) {
    const name = `${scenario.lab} ${timer.id}`
    const period = groups[0].periods.find((each) => each.timer === timer.id)
    if (!period || !(name in minimums)) continue
    applies(name)
    const halved = { ...period, deadline: (period.armedAt + period.deadline) / 2 }
    expect(
      [period, halved].map((each) => hasDeclaredLength(run, 0, timer, each)),
      name,
    ).toEqual([true, false])
  }
})
