import { expect, test } from 'vitest'
import { hasKind, hasRule, type Trace, wordAt } from '../../../src/base/core/trace/trace.ts'
import { withDetail } from '../../../src/base/scenario/detail.ts'
import { REMOVED_BY_REPLACED, WAIT_EXPIRED } from '../../../src/labs/failover/consumers/events.ts'
import { NO_HEARTBEAT_RESPONSE } from '../../../src/labs/failover/consumers/rules.ts'
import { PARTITION, SESSION } from '../../../src/labs/failover/trace/events.ts'
import { REGISTRATION_TIMEOUT } from '../../../src/labs/failover/trace/rules.ts'
import { CLOSE } from '../../../src/models/client/trace/events.ts'
import { isGroupExpiry } from '../../support/groupExpiry.ts'
import { expectTimerLaws, timerCases } from '../../support/timerLaws.ts'

function isExpiry(trace: Trace, row: number): boolean {
  if (hasKind(trace, row, SESSION) && wordAt(trace, row, 'state') === 'refused') return false
  if ([NO_HEARTBEAT_RESPONSE, REGISTRATION_TIMEOUT].some((rule) => hasRule(trace, row, rule))) return true
  return isGroupExpiry(trace, row, [SESSION, PARTITION, CLOSE, WAIT_EXPIRED, REMOVED_BY_REPLACED])
}

const cases = timerCases('failover')

test.each(cases)('the laws of timers hold in %s', (_, scenario) => {
  const { groups } = expectTimerLaws(scenario, isExpiry)
  for (const { periods } of groups) expect(periods.length).toBeLessThan(8000)
})

test.each(cases.filter(([name]) => /^(broker-dies|zone-fails|broker-roll) /.test(name)))(
  'they hold in a reduced run of %s',
  (_, scenario) => {
    expectTimerLaws(withDetail(scenario, 'reduced'), isExpiry)
  },
)
