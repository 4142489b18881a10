// The timers, their periods and the lane of state in Connections and Requests.

import { test } from 'vitest'
import { expectTimerLaws, timerCases } from '../../support/timerLaws.ts'

test.each([...timerCases('client'), ...timerCases('requests')])('the laws of timers hold for %s', (_, scenario) => {
  expectTimerLaws(scenario)
})
