import { expect, test } from 'vitest'
import { isGroupExpiry } from '../../support/groupExpiry.ts'
import { expectTimerLaws, timerCases } from '../../support/timerLaws.ts'

test.each(timerCases('groups'))('the laws of timers hold in %s', (_, scenario) => {
  const { groups } = expectTimerLaws(scenario, isGroupExpiry)
  for (const { periods } of groups) expect(periods.length).toBeLessThan(5000)
})
