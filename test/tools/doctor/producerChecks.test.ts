import { expect, test } from 'vitest'
import { toPlainText } from '../../../src/base/core/text/richText.ts'
import type { Configuration, FindingSeverity } from '../../../src/tools/doctor/check.ts'
import { gainAndCostOf } from '../../support/advice.ts'
import { applyFix, configOf, examine, formatChanges } from '../../support/doctor.ts'

const DELIVERY = 'delivery.timeout.ms'
const REQUEST = 'request.timeout.ms'
const IDLE = 'connections.max.idle.ms'
const IN_FLIGHT = 'max.in.flight.requests.per.connection'

const producer = configOf.bind(undefined, 'producer')

type Case = readonly [
  id: string,
  name: string,
  config: Configuration,
  severity?: FindingSeverity,
  says?: string,
  fix?: string,
]

// biome-ignore format: one line a case
const cases: readonly Case[] = [
  ['M1-upgrade', 'no room for the new linger', producer('3.9', { [DELIVERY]: 30_000 }), 'notable', 'Kafka 4.0 and newer reject', `${DELIVERY}=30005`],
  ['M1-upgrade', 'just enough room', producer('3.9', { [DELIVERY]: 30_005 }), 'fine'],
  ['M1-upgrade', 'before the setting', producer('2.0', { [DELIVERY]: 30_000 })],
  ['M2', 'a raised default', producer('4.4', { [REQUEST]: 180_000 }), 'notable', `${DELIVERY}=180005`, `-${REQUEST}`],
  ['M2', 'exactly 1 attempt', producer('2.7', { [DELIVERY]: 30_000 }), 'notable', 'NetworkException after 30 s', `-${DELIVERY}`],
  ['M2', '1 s for the retry', producer('4.4', { [REQUEST]: 119_000 }), 'fine'],
  ['M2', 'before the setting', producer('2.0', { [REQUEST]: 180_000 })],
  ['M2', 'another cause', producer('4.4', { 'socket.connection.setup.timeout.ms': 0 })],
  ['M3', '3 retries', producer('4.4', { retries: 3 }), 'risky', '4 attempts', '-retries'],
  ['M3', '20 growing backoffs', producer('4.4', { retries: 20 }), 'fine'],
  ['M3', '20 constant backoffs', producer('3.6', { retries: 20 }), 'risky', '21 attempts', '-retries'],
  ['M3', 'no delivery timeout', producer('1.1', { retries: 3 }), 'risky', '4 attempts', 'retries=200'],
  ['M4', 'early resends', producer('4.4', {}, { resendAfter: 10_000 }), 'risky', '12 copies', `${DELIVERY}=10000 ${REQUEST}=5000`],
  ['M4', '1 early resend', producer('2.7', {}, { resendAfter: 100_000 }), 'risky', '2 copies', `${DELIVERY}=100000`],
  ['M4', 'a resend at the timeout', producer('4.4', {}, { resendAfter: 120_000 }), 'fine'],
  ['M4', 'no resends', producer('4.4', {})],
  ['M5', 'acks=1', producer('4.4', { acks: 1 }), 'risky', 'written twice', 'acks=all'],
  ['M5', 'acks=0', producer('4.4', { acks: 0 }), 'notable', 'lost without an error', 'acks=all'],
  ['M5', 'no retries', producer('4.4', { retries: 0 }), 'notable', 'the broker writes it', '-retries'],
  ['M5', '6 in flight', producer('3.9', { [IN_FLIGHT]: 6 }), 'risky', 'written twice', `${IN_FLIGHT}=5`],
  ['M5', '5 in flight', producer('3.9', { [IN_FLIGHT]: 5 }), 'fine'],
  ['M5', 'an ignored default', producer('3.0.0', {}), 'risky', 'KAFKA-13598', 'enable.idempotence=true'],
  ['M5', 'off by default', producer('2.8', { acks: 1 }), 'notable', 'by default', 'acks=all enable.idempotence=true'],
  ['M5', 'off on purpose', producer('4.4', { 'enable.idempotence': false }), 'notable', 'written twice'],
  ['failover', 'defaults', producer('4.4', {}), 'fine', 'delivered after 30'],
  ['failover', 'fail fast', producer('4.4', { [DELIVERY]: 5000, [REQUEST]: 2000 }), 'risky', `${DELIVERY}=5000`, `-${DELIVERY}`],
  ['failover', 'enough for a single record only', producer('3.9', { [DELIVERY]: 35_000 }), 'notable', 'a stream of one record per second', `-${DELIVERY}`],
  ['failover', 'acks=0', producer('4.4', { acks: 0 }), 'notable', 'lost without an error', 'acks=all'],
  ['failover', 'no retries by default', producer('2.0', {}), 'notable', 'retries=0', 'retries=200'],
  ['failover', 'no request timeout', producer('0.8.2', {}), 'notable', 'still pending', 'Upgrade to Kafka 2.7.'],
  ['failover', 'only the harmful setting is reset', producer('4.4', { 'linger.ms': 20, [IDLE]: 5, 'max.block.ms': 9000 }), 'notable', 'fails', `-${IDLE}`],
  ['M12', 'above the limit', producer('4.4', { [IDLE]: 300_000 }), 'notable', 'delivered after 30', `${IDLE}=180000`],
  ['M12', 'at the limit', producer('4.4', { [IDLE]: 240_000 }), 'fine'],
  ['M12', 'disabled', configOf('consumer', '3.9', { [IDLE]: -1 }), 'risky', 'delivered after 30', `${IDLE}=180000`],
  ['M12', 'no retries', producer('0.9', { [IDLE]: 600_000 }), 'risky', 'NetworkException', `${IDLE}=180000`],
  ['M12', 'the default and a stated limit', producer('4.4', {}, { idleLimit: 60_000 }), 'notable', '540000', `${IDLE}=45000`],
  ['M12', 'the limit of the broker', producer('4.4', { [IDLE]: 600_000 }, { idleLimit: 900_000 }), 'notable', 'with 2 attempts', `-${IDLE}`],
  ['M12', 'before the setting', producer('0.8.2', { [IDLE]: 600_000 })],
  ['M17', 'defaults', configOf('admin', '4.4', {}), 'fine', 'times out after 60'],
  ['M17', 'no limit', configOf('admin', '4.4', { [REQUEST]: 2_147_483_647 }), 'notable', 'still blocks', `-${REQUEST}`],
  ['M17', 'before the API timeout', configOf('admin', '2.4', {}), 'fine', `${REQUEST}=120000`],
]

test.for(cases)('%s: %s', async ([id, , config, severity, says = '', fix = '']) => {
  const outcome = await examine(id, config)
  expect([outcome?.severity, formatChanges(outcome?.fix)]).toEqual([severity, fix])
  expect(toPlainText(outcome?.sentence ?? [])).toContain(says)
  if (!outcome?.fix) return
  expect(outcome).toMatchObject({ scenario: { variants: { length: 2 } }, fix: { verifiedBy: 'run' } })
  const fixed = await examine(id, applyFix(config, outcome.fix))
  expect(fixed?.severity ?? 'fine').toBe('fine')
})

test('a longer delivery timeout costs a later error', async () => {
  const outcome = await examine('failover', producer('4.4', { [DELIVERY]: 5000, [REQUEST]: 2000 }))
  expect(toPlainText(outcome.withFix)).toMatch(/^The record is delivered after \S+ s\.$/)
  expect(gainAndCostOf(outcome)[1]).toMatch(/fails after 5 s → fails after 120 s/)
})

test('a shorter delivery timeout costs failed sends', async () => {
  const outcome = await examine('M4', producer('4.4', {}, { resendAfter: 10_000 }))
  expect(gainAndCostOf(outcome)[1]).toMatch(/^Failed sends: 0 → \d/)
})
