// How send() differs between releases: with a batch that waits for a retry, and with a topic that is new.

import { expect, test } from 'vitest'
import { SEND } from '../../../src/simulation/client/trace/events.ts'
import { THREW } from '../../../src/simulation/client/trace/producerEvents.ts'
import { idealProducerTrace, producerTrace, send } from '../../support/client/producer.ts'
import { fault } from '../../support/client/scenario.ts'
import { eventTexts } from '../../support/run.ts'

test.each([
  ['0.9', 1, 1],
  ['0.9', 5, 1],
  ['0.10.0', 5, 0],
])('in %s with batches of %i, send() during a retry backoff throws %i times', (kafka, recordsPerBatch, expected) => {
  const faults = [{ ...fault(1, 'answer error', 0, 20), error: 'NOT_ENOUGH_REPLICAS' } as const]
  const trace = idealProducerTrace({ kafka, recordsPerBatch, faults, calls: [send(0), send(50)], until: 500 })
  expect(eventTexts(trace, [THREW])).toHaveLength(expected)
})

test.each([
  ['2.4', true],
  ['2.5', false],
])('in %s, a topic added during a metadata request waits for retry.backoff.ms: %s', (kafka, expected) => {
  const settings = { 'retry.backoff.ms': 5_000 }
  const requestTimes = (at: number): number[] => {
    const options = { kafka, settings, topicKnown: false, calls: [send(at)], until: 20_000 }
    return eventTexts(producerTrace(options), [SEND], 1)
      .filter((line) => line.endsWith('METADATA'))
      .map((line) => Number.parseInt(line, 10))
  }
  const [first] = requestTimes(19_000)
  const [, second = Number.NaN] = requestTimes(first + 1)
  expect(second).toBeGreaterThan(first)
  expect(second - first >= 5_000).toBe(expected)
})
