// The written explanations that the gallery's edits do not reach, and a law for any schedule.

import fc from 'fast-check'
import { expect, test } from 'vitest'
import { explainResult } from '../../../src/analysis/results/explanations/reasons.ts'
import { lab } from '../../../src/labs/replication/lab.ts'
import { partitionMeasures } from '../../../src/labs/replication/measures.ts'
import { withSchedule } from '../../../src/labs/replication/presets.ts'
import { latestScenario, runOf } from '../../support/run.ts'
import { sampledRuns } from '../../support/sample.ts'

function explain(scenario, measure: string): string | undefined {
  const { model, traces, readings } = runOf(scenario)
  return explainResult(model, { trace: traces[0], scenario, measure, readings: readings[0] })?.text
}

const scenarioOf = (variant, schedule: string, order?) => ({
  ...latestScenario('leader-crash'),
  ...withSchedule(schedule, order),
  variants: [variant],
})

const ALL = { acks: 'all' }
const OLD_ALL = { 'request.required.acks': -1 }

test.each([
  ['4.4', { acks: '0' }, 'p; c A; d A', 'lost', 'treats the record m0 as sent without waiting for any broker'],
  ['4.4', { acks: '0' }, 'c A; p', 'lost', 'does not notice that no leader is running'],
  ['4.4', { acks: '1' }, 'p; f B; c A; d A', 'lost', 'The new leader B happens to have every acknowledged record'],
  ['4.4', { acks: '1' }, 'p; c B; c A; d A', 'acked', 'is itself down'],
  ['4.4', { acks: '1', 'min.insync.replicas': 2 }, 'p', 'rejected', 'But consumers cannot read it'],
  ['3.6', { acks: '1' }, 'p', 'rejected', 'min.insync.replicas applies only to acks=all'],
  ['4.4', {}, 'p; f B; f C; f B; f C', 'rejected', 'The ISR is large enough'],
  ['4.4', {}, 'c A; p', 'leaderless', 'no leader is running when the producer wants to send'],
  ['4.4', {}, 'c A; c B; c C', 'blocked', 'All three brokers are down'],
  ['4.4', {}, 'f B', 'lost', 'does not send a record'],
  ['4.4', { 'min.insync.replicas': 3 }, 'c B', 'blocked', 'a write needs 3 in-sync replicas'],
  [
    '2.1',
    { ...ALL, 'min.insync.replicas': 2, 'unclean.leader.election.enable': 'true' },
    'p; s B; s C; c A; d A',
    'visible',
    'Consumers could already read m0',
  ],
  ['0.8.1', OLD_ALL, 'p; f B; f C; f B; f C', 'rejected', 'This release does not have min.insync.replicas'],
  ['4.4', {}, 'c A; d A; r A; f A; f A; p; pl A', 'lost', 'The leader changes before that'],
  ['0.8.1', { 'request.required.acks': 3 }, 'c B', 'blocked', 'With acks=3, a write needs 3 in-sync replicas'],
  ['0.8.1', { 'request.required.acks': 2 }, 'p', 'lost', 'knows that 2 in-sync replicas have it'],
])('Kafka %s with %o and the steps "%s" explains %s: %s', (kafka, topic, schedule, measure, text) =>
  expect(explain(scenarioOf({ name: kafka, kafka, config: { topic } }, schedule), measure)).toContain(text),
)

test.each([
  ['follower-without-the-record', 0, 'lost', 'when 2 replicas have it'],
  ['kip-101-two-crashes', 2, 'lost', 'Before KIP-101'],
  ['kip-101-two-crashes', 3, 'lost', 'Since KIP-101'],
  ['kip-279-fast-failover', 0, 'lost', 'Before KIP-279'],
  ['kip-279-fast-failover', 1, 'lost', 'Since KIP-279'],
  ['stale-watermark-join', 0, 'lost', 'Before KAFKA-7128'],
  ['stale-watermark-join', 1, 'lost', 'Since KAFKA-7128'],
  ['kafka-1555-case-3-1', 0, 'acked', 'only when it has all committed records'],
  ['not-enough-after-append', 1, 'failed', 'a retry without idempotence stores it twice'],
  ['not-enough-after-append', 2, 'failed', 'waits, instead of failing'],
  ['rolling-crashes', 1, 'blocked', 'must fetch from a leader'],
])('variant %s %i explains %s: %s', (id, variant, measure, text) => {
  const scenario = latestScenario(id)
  expect(explain({ ...scenario, variants: [scenario.variants[variant]] }, measure)).toContain(text)
})

test('any schedule has an explanation in whole sentences for each measure', () => {
  const variant = fc.constantFrom(...lab.presets.flatMap(({ scenario }) => scenario.variants))
  const steps = [
    'p',
    'p; f @; f @',
    'f @',
    'fl @',
    'p; s @',
    'm @',
    'c @',
    'c @; d @',
    'c @[k=0]; d @; r @',
    'r @',
    'pl @',
  ]
  const step = fc.constantFrom(...steps.flatMap((text) => [...'ABC'].map((broker) => text.replaceAll('@', broker))))
  const measure = fc.constantFrom(...Object.keys(partitionMeasures))
  const property = fc.property(
    variant,
    fc.array(step, { maxLength: 12, size: 'max' }),
    measure,
    (each, schedule, id) => {
      const text = explain(scenarioOf(each, schedule.join('; ')), id)
      expect(text).toMatch(/\S\.$/)
      expect(text).not.toMatch(/undefined|NaN/)
    },
  )
  fc.assert(property, { numRuns: sampledRuns(600) })
})
