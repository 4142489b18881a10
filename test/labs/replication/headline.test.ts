// The headline, its reason, the short results and the first event.

import fc from 'fast-check'
import { expect, test } from 'vitest'
import { shortResultsOf } from '../../../src/analysis/results/headline/shortResults.ts'
import { lab } from '../../../src/labs/replication/lab.ts'
import { lostRecords } from '../../../src/labs/replication/results/recordOutcomes.ts'
import { setReplication } from '../../../src/labs/replication/scenario/edit.ts'
import { reasonsIn } from '../../support/reasons.ts'
import { expectCompleteTexts, firstEventOf, headFiguresIn, headlineTextsOf } from '../../support/results.ts'
import { presetScenario, runOf } from '../../support/run.ts'
import { sampledRuns } from '../../support/sample.ts'

const texts = (...request: Parameters<typeof headlineTextsOf>) => Object.values(headlineTextsOf(...request))

const first = presetScenario('kafka-1555-case-1')

test('each band has a short result', () => {
  expect(shortResultsOf(runOf(first)).map(({ figure, tone }) => `${figure} (${tone})`)).toEqual([
    '1 sent record lost (bad)',
    '1 acknowledged record lost (bad)',
    'no acknowledged records lost (plain)',
    'no acknowledged records lost (good)',
  ])
})

test('a single variant is the only subject', () => {
  expect(texts({ ...first, variants: [first.variants[3]] })[0]).toBe('The partition keeps 1 acknowledged record')
})

test('an empty schedule acknowledges nothing', () => {
  expect(texts(setReplication(first, { schedule: '' }))).toEqual([
    'In “Kafka 0.8.1, acks=0” and in “Kafka 0.8.1, acks=1”, no write succeeds',
    'The producer does not send a record in these steps, so there is nothing to reject or to lose.',
  ])
})

test('a smaller difference does not hide a loss in both variants', () => {
  const scenario = presetScenario('acks-three-two-crashes')
  expect(texts(scenario, [0, 1])[0]).toMatch(/acks=3.* and .*acks=all.*, the partition loses 1 acknowledged record$/)
  expect(headFiguresIn(runOf(scenario), 0)).toContain('writes blocked')
})

test('no setting is blamed when all brokers are down', () => {
  expect(texts(setReplication(first, { schedule: 'c A; c B; c C' }), [1, 3])[1]).toBe(
    'All three brokers are down, so the partition has no leader that could accept a write. The schedule cannot lose anything, because it does not send a record. Add the step "produce a record".',
  )
})

test.each([
  ['3.6', 'asks for more than the 3 replicas'],
  ['3.7', 'The set of in-sync replicas (ISR) has only 2 replicas'],
])('with min.insync.replicas=4, Kafka %s rejects writes with the reason "%s"', (kafka, reason) => {
  const variants = [{ name: kafka, kafka, config: { topic: { 'min.insync.replicas': 4 } } }]
  const scenario = setReplication({ ...first, variants }, { schedule: 'c C; d C; p; r C; f C' })
  expect(reasonsIn(runOf(scenario), 'rejected')[0].text).toContain(reason)
})

test('a run that stops at its event limit claims no result', () => {
  expect(texts(first, [1, 3], 5)[0]).toBe('Kafka 0.8.1, acks=1: The run stops at step 2, before there is a result')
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
      const run = runOf(scenario)
      const { traces, model } = run
      expectCompleteTexts(run)
      const [headline] = texts({ ...scenario, title: 'Mine' })
      // If the second variant ends the loss at a price, the headline is about that variant alone.
      const isTrade = /, no (acknowledged|sent) records are lost, but /.test(headline)
      const stated = isTrade ? traces.slice(1) : traces
      expect(/loses? \d (acknowledged|sent)/.test(headline), headline).toBe(
        stated.some((trace) => lostRecords(trace).length > 0),
      )
      const event = firstEventOf(run)
      if (event) expect(model.events.causes(traces[event.variant], event.event)[0]).toBe(event.event)
    },
  )
  fc.assert(property, { numRuns: sampledRuns(150) })
})
