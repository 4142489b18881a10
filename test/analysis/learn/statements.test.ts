// Statements of lessons that hold only under a condition. Each test runs both sides of it, and finds it in the text.

import { expect, test } from 'vitest'
import { placeOf } from '../../../src/analysis/learn/course.ts'
import { instantOf, scenarioOfScene } from '../../../src/analysis/learn/lesson.ts'
import { withTyped } from '../../../src/analysis/learn/task.ts'
import { verdictOf } from '../../../src/base/kafka/verdicts/verdict.ts'
import { hasConsumerProtocol } from '../../../src/base/scenario/edit/replacedSettings.ts'
import { inputOf } from '../../../src/base/scenario/inputs/inputs.ts'
import { presetScenario, runOf } from '../../support/run.ts'

function stepAt(address: string) {
  const { lesson, step } = placeOf(`learn/${address}`)
  return lesson.steps[step]
}
const textAt = (address: string): string => JSON.stringify({ ...stepAt(address), scene: undefined })
const scenarioAt = (address: string) => scenarioOfScene(stepAt(address).scene)

test('min.insync.replicas=2 survives the power loss only with eligible leader replicas', () => {
  const scenario = scenarioAt('acknowledgment/11')
  const { readings } = runOf(scenario)
  expect(
    scenario.variants.map(({ kafka }, n) => [
      kafka,
      inputOf(scenario, 'min.insync.replicas').get(scenario, n),
      readings[n].lost.value,
    ]),
  ).toEqual([
    ['4.4', 2, 0],
    ['3.9', 2, 1],
  ])
  expect(textAt('acknowledgment/10')).not.toMatch(/eligible/i)
  expect(textAt('acknowledgment/11')).toMatch(/KIP-966.*4\.1/)
})

test('after max.block.ms, send() returns with a failed future', () => {
  const { scene, prediction } = stepAt('connecting/10')
  const source = { run: runOf(scenarioOfScene(scene)), moments: scene.moments }
  expect(instantOf('failed', source)).toBe(instantOf('v1.max.block.ms', source))
  expect(prediction.choices[0].why).toMatch(/returns.*future/)
  expect(textAt('connecting/10')).not.toMatch(/send\(\)`? (does |has long )?fail/)
})

test('only a consumer with the classic protocol sets its session timeout', () => {
  const deserializer = 'org.apache.kafka.common.serialization.StringDeserializer'
  const given = {
    'bootstrap.servers': 'localhost:9092',
    'group.id': 'g',
    'key.deserializer': deserializer,
    'value.deserializer': deserializer,
  }
  expect(hasConsumerProtocol(scenarioAt('consumers/12'), 0)).toBe(false)
  for (const key of ['session.timeout.ms', 'heartbeat.interval.ms']) {
    const verdictWith = (protocol: string): string =>
      verdictOf({
        component: 'consumer',
        kafka: '4.4',
        given: { ...given, 'group.protocol': protocol, [key]: '10000' },
      }).verdict
    expect(['classic', 'consumer'].map(verdictWith)).toEqual([expect.stringMatching(/^accepted/), 'rejected'])
  }
  for (const step of [1, 6, 12]) expect(textAt(`consumers/${step}`)).toContain('classic protocol')
  expect(textAt('consumers/5')).not.toContain('reassigns')
  expect(textAt('consumers/11')).toContain('group.protocol=consumer')
})

test('dropped packets cause no error, but a host without an ARP response does', () => {
  const [, , arp, dropped] = runOf(presetScenario('refused-unreachable-black-hole')).readings
  expect(arp.metadata.value).toBeLessThan(4000)
  expect(dropped.metadata.value).toBeGreaterThanOrEqual(8000)
  expect(textAt('connecting/7') + textAt('connecting/14')).not.toMatch(/without power|unreachable host/)
})

test('the request timeout of a producer does not end a connection attempt', () => {
  const { scene } = stepAt('connecting/8')
  const nextWith = (typed) =>
    instantOf('next', { run: runOf(withTyped(scenarioOfScene(scene), typed).scenario), moments: scene.moments })
  expect(nextWith({ 'request.timeout.ms': '2 s' })).toBe(nextWith({}))
  expect(textAt('connecting/14')).toContain('A producer’s request timeout')
})

test.each([3000, 8000, 10_000, 30_000])(
  'with a frozen leader, the first request timeout of %i ms after the election ends the wait',
  (timeout) => {
    const { scene, text } = stepAt('failover/8')
    const { scenario } = withTyped(scenarioOfScene(scene), { 'request.timeout.ms': String(timeout) })
    const source = { run: runOf(scenario), moments: scene.moments }
    const [elected, expired, resumed] = ['elected', 'timeout', 'resumed'].map((each) => instantOf(each, source))
    expect(expired).toBeGreaterThan(elected)
    expect(resumed).toBeGreaterThan(expired)
    expect(resumed).toBeLessThan(expired + 1500)
    expect(text).toContain('first expires after the election')
  },
)
