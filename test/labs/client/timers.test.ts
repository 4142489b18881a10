// The timers, their periods and the lane of state in Connections and Requests.

import { test } from 'vitest'
import { kindOf, ruleOf, type Trace } from '../../../src/base/core/trace/trace.ts'
import { POLL } from '../../../src/models/client/trace/events.ts'
import { expectTimerLaws, timerCases } from '../../support/timerLaws.ts'

/** Polls and requests also have the rules of timeouts, but they start a wait. */
const isExpiry = (trace: Trace, row: number): boolean =>
  kindOf(trace, row) !== POLL && /timed-out|expired|gave-up|never-ready|arp-failed/.test(ruleOf(trace, row).id)

test.each([...timerCases('client'), ...timerCases('requests')])('the laws of timers hold for %s', (_, scenario) => {
  expectTimerLaws(scenario, isExpiry)
})
