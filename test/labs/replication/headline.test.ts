// The headline, its reason, the short results and the first event.

import fc from 'fast-check'
import { expect, test } from 'vitest'
import { toPlainText } from '../../../src/core/text/richText.ts'
import { detailsOf } from '../../../src/labs/lab.ts'
import { lab } from '../../../src/labs/replication/lab.ts'
import { lostRecords } from '../../../src/labs/replication/results/recordOutcomes.ts'
import { setReplication } from '../../../src/labs/replication/scenario/edit.ts'
import { chooseCompared, headlineOf, headlineText } from '../../../src/results/answer.ts'
import type { Compared } from '../../../src/results/result.ts'
import type { Scenario } from '../../../src/scenario/scenario.ts'
import { presetScenario, run, tracesOf } from '../../support/run.ts'

function texts(scenario: Scenario, compared?: Compared, traces = tracesOf(scenario)): string[] {
  const headline = headlineOf(scenario, traces, compared ?? chooseCompared(scenario, traces))
  return [headlineText(headline), toPlainText(headline.reason)]
}

// biome-ignore format: a case is one line.
const expected: Record<string, [headline: string, reason: string]> = {
  'kafka-1555-case-1': ['acks=1 loses 1 acknowledged record, acks=all does not', 'With request.required.acks=1, the leader acknowledges without waiting for followers. The new leader B never received m0.'],
  'kafka-1555-case-2': ['Kafka 0.8.1: acks=2 loses 1 acknowledged record, acks=all does not', 'With request.required.acks=2, the leader waits until 2 in-sync replicas have a record. The new leader B never received m0.'],
  'kafka-1555-case-3-1': ['Kafka 0.8.1 (max lag 2) and Kafka 2.1 both keep all acknowledged records', 'C cannot join the ISR because its offset 0 is below the high watermark 2.'],
  'kafka-1555-case-3-2': ['Kafka 0.8.2: Unclean election loses 2 acknowledged records, clean election blocks writes', 'With unclean.leader.election.enable=true, B becomes the leader although it is out of sync and lacks m0.'],
  'one-message-behind': ['Kafka 0.8.1 (max lag 1) loses 3 acknowledged records, Kafka 0.9 (no max lag) does not', 'With replica.lag.max.messages=1, the ISR shrinks to 1 replica before m0 is acknowledged. The new leader B lacks it.'],
  'kafka-1555-two-failures': ['Kafka 0.8.2: Min ISR 1 loses 2 acknowledged records, min ISR 2 blocks writes', 'With min.insync.replicas=1, m0 is acknowledged with only 1 replica in the ISR. The new leader B lacks it.'],
  'acks-three-two-crashes': ['Kafka 0.8.1 (acks=3) loses 1 acknowledged record, Kafka 0.11 (min ISR 2) does not', 'C truncates to its high watermark and is elected without m0. With KIP-101, followers truncate by leader epoch instead.'],
  'min-isr-rejects': ['Kafka 0.8.2: Min ISR 1 loses 1 acknowledged record, min ISR 2 blocks writes', 'With min.insync.replicas=1, m0 is acknowledged with only 1 replica in the ISR. The new leader B lacks it.'],
  'min-isr-is-not-enough': ['Kafka 2.1: Unclean election loses 1 acknowledged record, clean election blocks writes', 'With unclean.leader.election.enable=true, B becomes the leader although it is out of sync and lacks m0.'],
  'not-enough-after-append': ['Kafka 2.1 fails 1 write after the append, Kafka 3.7 does not', 'The ISR shrinks below min.insync.replicas. Since KAFKA-15583, the write waits for a follower to rejoin instead of failing.'],
  'unclean-election': ['Kafka 2.1: Unclean election loses 1 acknowledged record, clean election blocks writes temporarily', 'With unclean.leader.election.enable=true, B becomes the leader although it is out of sync and lacks m0.'],
  'kip-101-two-crashes': ['Min ISR 2: Kafka 0.9 loses 1 acknowledged record, Kafka 0.11 does not', 'C truncates to its high watermark and is elected without m0. With KIP-101, followers truncate by leader epoch instead.'],
  'preferred-leader-move': ['Min ISR 2: Kafka 0.9 loses 1 acknowledged record, Kafka 0.11 does not', 'C truncates to its high watermark and is elected without m0. With KIP-101, followers truncate by leader epoch instead.'],
  'rejoins-below-commit': ['Min ISR 2: Kafka 0.9 loses 1 acknowledged record, Kafka 0.11 does not', 'A truncates to its high watermark and is elected without m0. With KIP-101, followers truncate by leader epoch instead.'],
  'kip-279-fast-failover': ['Kafka 0.11 loses 1 acknowledged record, Kafka 2.1 does not', 'B truncates m0 after a single epoch lookup, then becomes the leader. With KIP-279, followers truncate only where logs diverge.'],
  'stale-watermark-join': ['Kafka 0.11 loses 1 acknowledged record, Kafka 2.1 does not', 'C is in the ISR without m0 and is elected. Since KAFKA-7128, a follower must first reach the leader epoch’s start.'],
  'last-replica-standing': ['Kafka 4.0 (no ELR) loses 1 acknowledged record, Kafka 4.1 (ELR) does not', 'With eligible.leader.replicas.version=1, B stays eligible after it leaves the ISR, and becomes the leader.'],
  'eligible-leader-replicas': ['Kafka 3.9 (no ELR) blocks writes, Kafka 4.1 (ELR) does not', 'With eligible.leader.replicas.version=1, C stays eligible after it leaves the ISR, and becomes the leader.'],
  'rolling-crashes': ['Kafka 2.1 (no ELR) and Kafka 4.1 (ELR) both block writes', 'With unclean.leader.election.enable=false, no running replica can be elected. All in-sync replicas are down at step 7.'],
  'elr-tolerance': ['Kafka 4.1, ELR: Min ISR 2 loses 1 acknowledged record, min ISR 3 does not', 'With min.insync.replicas=2, m0 is acknowledged with only 2 replicas in the ISR. The new leader B lacks it.'],
  'unclean-two-failures': ['Kafka 2.1: Unclean election loses 1 acknowledged record, clean election does not', 'With unclean.leader.election.enable=true, C becomes the leader although it is out of sync and lacks m0.'],
  'zombie-leader': ['Kafka 2.1: acks=1 loses 1 acknowledged record, acks=all does not', 'With acks=1, the leader acknowledges without waiting for followers. The new leader B never received m1.'],
}

test.each(lab.presets)('the headline of $id', ({ id, scenario, compare }) => {
  expect(chooseCompared(scenario, tracesOf(scenario))).toEqual(compare)
  expect(texts(scenario)).toEqual(expected[id])
})

const first = presetScenario('kafka-1555-case-1')

test('each band has a short result', () => {
  expect(lab.results.shortResults(first, tracesOf(first)).map(({ figure, tone }) => `${figure} (${tone})`)).toEqual([
    '1 sent record lost (bad)',
    '1 acknowledged record lost (bad)',
    'writes blocked (bad)',
    'no acknowledged record lost (good)',
  ])
})

test('a single variant is the only subject', () => {
  expect(texts({ ...first, variants: [first.variants[3]] })[0]).toBe(
    'Kafka 0.8.1 (acks=all) keeps all acknowledged records',
  )
})

test('an empty schedule acknowledges nothing', () => {
  expect(texts(setReplication(first, { schedule: '' }))).toEqual([
    'acks=1 and acks=all both acknowledge no records',
    'The schedule produces no record.',
  ])
})

test('a smaller difference does not hide a loss in both variants', () => {
  expect(texts(presetScenario('acks-three-two-crashes'), [0, 1])[0]).toMatch(
    /oth variants lose 1 acknowledged record, and acks=3 also blocks writes$/,
  )
})

test('no setting is blamed when all brokers are down', () => {
  expect(texts(setReplication(first, { schedule: 'c A; c B; c C' }), [1, 3])[1]).toBe(
    'All 3 brokers are down at step 3.',
  )
})

test('a run that stops at its event limit claims no result', () => {
  const traces = first.variants.map((_, i) => run(lab.form.compile(first, i, 5)).trace)
  expect(texts(first, [1, 3], traces)[0]).toBe('acks=1 stops at the event limit')
})

test('any two variants and any schedule have well-formed texts that report a loss', () => {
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
  const property = fc.property(
    variant,
    variant,
    fc.array(step, { maxLength: 14, size: 'max' }),
    fc.constantFrom(...lab.presets),
    (a, b, schedule, preset) => {
      const scenario = setReplication({ ...preset.scenario, variants: [a, b] }, { schedule: schedule.join('; ') })
      const traces = tracesOf(scenario)
      const [headline, reason] = texts(scenario, [0, 1], traces)
      const paragraphs = detailsOf(scenario).answer(preset.id, scenario, traces).map(toPlainText)
      for (const text of [`${headline}.`, reason, ...paragraphs]) {
        expect(text).toMatch(/[^ .]\.$/)
        expect(text).not.toMatch(/undefined|NaN| {2}|\b1 (records|writes|replicas)/)
      }
      expect(/loses? \d (acknowledged|sent)/.test(headline), headline).toBe(
        traces.some((trace) => lostRecords(trace).length > 0),
      )
      const event = lab.results.firstEvent(scenario, traces, [0, 1])
      if (event)
        expect(lab.events.causes(traces[event.variant], event.row, scenario, event.variant)[0].row).toBe(event.row)
    },
  )
  fc.assert(property, { seed: 13, numRuns: 400 })
})
