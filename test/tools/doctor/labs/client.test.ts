import { expect, test } from 'vitest'
import { toPlainText } from '../../../../src/base/core/text/richText.ts'
import { SETUP, SETUP_MAX } from '../../../../src/labs/client/presets/world.ts'
import { withChanges } from '../../../../src/tools/doctor/trial.ts'
import { configOf, examine } from '../../../support/doctor.ts'

const BASE = 'reconnect.backoff.ms'
const MAX = 'reconnect.backoff.max.ms'
const RETRY = 'retry.backoff.ms'
const API = 'default.api.timeout.ms'
const BLOCK = 'max.block.ms'
const REQUEST = 'request.timeout.ms'

test.each([
  ['M6', 'producer', '4.4', { [BASE]: 5000, [MAX]: 5000 }, 'notable', '12 attempts in 60 s'],
  ['M6', 'consumer', '3.7', { [BASE]: 5000, [MAX]: 1000 }, 'notable', 'waits 1 s'],
  ['M6', 'consumer', '3.6', { [BASE]: 5000, [MAX]: 1000 }, 'notable', 'waits 5 s'],
  ['M6', 'admin', '4.4', { [BASE]: 0, [MAX]: 1000 }, 'notable', '501 attempts in 5 s'],
  ['M6-setup', 'producer', '3.7', { [SETUP]: 45_000 }, 'notable', 'attempt after 30 s'],
  ['M6-setup', 'producer', '3.6', { [SETUP]: 45_000 }, 'notable', 'attempt after 45 s'],
  ['M6-setup', 'admin', '4.4', { [SETUP_MAX]: 5000 }, 'notable', 'attempt after 5 s'],
  ['M6-retry', 'producer', '3.7', { [RETRY]: 5000 }, 'notable', 'after 1 s'],
  ['M7', 'consumer', '1.0', { [BASE]: 2000 }, 'notable', 'then uses reconnect.backoff.max.ms=2000'],
  ['M11', 'producer', '4.4', { [SETUP]: 200, [SETUP_MAX]: 200 }, 'risky', 'does not connect within 20 s'],
  ['M11', 'consumer', '3.1.1', { [SETUP]: 100 }, 'notable', '2 attempts time out'],
  ['M18', 'producer', '4.4', { [BLOCK]: 11_500 }, 'risky', 'metadata arrives after 12 s'],
  ['M18', 'producer', '4.4', { [BLOCK]: 0 }, 'risky', 'also fails if all servers are healthy'],
  ['M18', 'producer', '2.6', {}, 'risky', 'metadata arrives after 131.1 s'],
  ['M21', 'producer', '4.4', { [REQUEST]: 30, 'delivery.timeout.ms': 120 }, 'risky', 'a record fails after 60 s'],
  ['M18', 'consumer', '4.4', { [API]: 5000 }, 'risky', 'partitionsFor() throws a TimeoutException after 5001 ms'],
  ['M18', 'admin', '3.9', { [API]: 5000, [REQUEST]: 5000 }, 'risky', 'listTopics() throws'],
  ['M21', 'producer', '4.4', { [SETUP]: 10 }, 'risky', 'a record succeeds only after'],
  ['M21', 'consumer', '3.9', { [REQUEST]: 30 }, 'risky', 'partitionsFor() fails'],
  ['M21', 'admin', '4.4', { [REQUEST]: 30 }, 'risky', 'listTopics() fails'],
] as const)('%s: %s %s with %j is %s, and its fix works', async (id, component, kafka, given, severity, words) => {
  const config = configOf(component, kafka, given)
  const outcome = await examine(id, config)
  expect(toPlainText(outcome?.sentence ?? [])).toContain(words)
  expect(outcome).toMatchObject({ severity, fix: { verifiedBy: 'run' }, scenario: { variants: [{}, {}] } })
  const fixed = await examine(id === 'M7' ? 'M6' : id, withChanges(config, outcome?.fix?.changes ?? []))
  expect(fixed?.severity).toBe('fine')
})

test.each([
  ['M6', '4.4', { [BASE]: 5000, [MAX]: 5001 }, 'fine'],
  ['M6', '4.4', { [BASE]: 5000 }, undefined],
  ['M6-setup', '4.4', { [SETUP]: 29_999 }, 'fine'],
  ['M6-setup', '2.7', { [SETUP]: 45_000 }, 'fine'],
  ['M6-retry', '3.7', { [RETRY]: 1000 }, 'fine'],
  ['M6-retry', '3.6', { [RETRY]: 5000 }, undefined],
  ['M7', '4.4', { [BASE]: 500, [MAX]: 1000 }, undefined],
  ['M7', '0.11', { [BASE]: 2000 }, undefined],
  ['M11', '4.4', { [SETUP]: 300, [SETUP_MAX]: 300 }, 'fine'],
  ['M11', '3.1.0', { [SETUP]: 100 }, 'fine'],
  ['M11', '2.6', { [SETUP]: 100 }, undefined],
  ['M18', '4.4', { [BLOCK]: 12_000 }, 'fine'],
  ['M18', '0.9', { [BLOCK]: 5000 }, 'fine'],
  ['M18', '4.4', { [REQUEST]: 5 }, undefined],
  ['M21', '4.4', { [REQUEST]: 100, 'linger.ms': 5, [RETRY]: 10, [BLOCK]: 0 }, 'fine'],
  ['M21', '2.6', { [SETUP]: 10 }, undefined],
] as const)('%s: producer %s with %j gives %s', async (id, kafka, given, severity) => {
  expect((await examine(id, configOf('producer', kafka, given)))?.severity).toBe(severity)
})

test.each([
  ['producer', '0.8.2'],
  ['consumer', '2.5'],
  ['admin', '2.4'],
] as const)('M18: the %s of %s needs an upgrade, and then waits for the setup timeout', async (component, kafka) => {
  const outcome = await examine('M18', configOf(component, kafka, {}))
  expect(outcome?.fix).toEqual({ action: 'Upgrade to Kafka 2.7.', changes: [], verifiedBy: 'run' })
  expect(toPlainText(outcome?.withFix ?? [])).toMatch(/after \d\d(\.\d)? s/)
})

test.each(['consumer', 'admin'] as const)(
  'M18: the defaults of the %s are enough from Kafka 2.7',
  async (component) => {
    expect((await examine('M18', configOf(component, '2.6', {})))?.severity).toBe('risky')
    expect((await examine('M18', configOf(component, '2.7', {})))?.severity).toBe('fine')
  },
)
