import { expect, test } from 'vitest'
import { intendedValue, unitOutcomeOf } from '../../../src/tools/doctor/units.ts'
import { configOf } from '../../support/doctor.ts'

test.each(['30s', '3e4', '30,000', '30_000L', '"30000"', '30000 # comment', '30000 …', '30000;', '0.5m'])(
  '%s means 30000 ms',
  (text) => expect(intendedValue('request.timeout.ms', text)).toBe('30000'),
)

test.each([
  ['batch.size', '32KB', '32768'],
  ['acks', '"ALL"', 'all'],
  ['linger.ms', 'thirty', undefined],
  ['linger.ms', '1e99', undefined],
  ['linger.ms', '', undefined],
])('%s=%s means %s', (key, text, meant) => expect(intendedValue(key, text)).toBe(meant))

test('a timeout of a broker below 100 ms is taken for seconds', () => {
  const key = 'controller.quorum.election.timeout.ms'
  expect(unitOutcomeOf(configOf('broker', '4.4', { [key]: 99 }))?.fix?.changes).toEqual([{ key, value: '99000' }])
  expect(unitOutcomeOf(configOf('broker', '4.4', { [key]: 100 }))?.severity).toBe('fine')
})
