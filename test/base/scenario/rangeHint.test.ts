// The range in a setting's help and errors.

import { expect, test } from 'vitest'
import { settingOf } from '../../../src/base/kafka/settings/settings.ts'
import { rangeHint } from '../../../src/base/scenario/parse/settingValues.ts'

test.each([
  ['session.timeout.ms', 1],
  ['heartbeat.interval.ms', 1],
  ['group.initial.rebalance.delay.ms', 0],
])('the range of %s starts at the least value that runs', (key, least) => {
  const row = settingOf('3.9', key, 'group')
  expect(row && rangeHint(row)).toBe(`Use a whole number from ${least} to 2147483647.`)
})
