// The texts about duplicates that idempotence does not prevent name the event that makes them.

import { expect, test } from 'vitest'
import { writtenExplanationOf } from '../../../src/analysis/results/explanations/written.ts'
import { parse } from '../../../src/entry/library/index.ts'
import { runOf } from '../../support/run.ts'
import { sampledRuns } from '../../support/sample.ts'
import { dice, seeds } from './random.ts'

const REJECTION = 'rejects a batch with OUT_OF_ORDER_SEQUENCE_NUMBER'

/** A zone drops all packets while an idempotent producer of librdkafka writes. */
function outcomeOf(seed, at, settings, placement = 'kafka') {
  const workload = { partitions: 4, rate: 40, zones: 3, controllers: 3, placement }
  const world = { nodes: 6, faults: [{ kind: 'cut zone', node: 0, at }], workload }
  const config = { 'enable.idempotence': true, 'linger.ms': 20, 'socket.timeout.ms': 10_000, ...settings }
  const variants = [{ kafka: '4.4', client: 'librdkafka', config }]
  const run = runOf(parse({ lab: 'failover', seed, until: at + 15_000, world, variants }, { onWarning() {} }))
  const [{ duplicates, failed }] = run.readings
  return {
    duplicates: duplicates.value,
    failed: failed.value,
    explanation: writtenExplanationOf(run, 0, 'duplicates')?.text,
    notes: JSON.stringify(run.model.notes(run.traces[0], run.scenario, 0)),
  }
}

test('a rejected batch and a request timeout in another partition make duplicates, although no record fails', () => {
  expect(outcomeOf(57, 13_178)).toEqual({
    duplicates: 2,
    failed: 0,
    explanation: expect.stringContaining(`Broker 2 ${REJECTION}`),
    notes: expect.stringContaining(`after broker 2 ${REJECTION}`),
  })
  expect(outcomeOf(57, 13_178, { 'socket.timeout.ms': 20_000 }).duplicates).toBe(0)
})

test('an expired batch makes duplicates too', () => {
  const { explanation, notes } = outcomeOf(1, 3401, { 'message.timeout.ms': 10_500 }, 'kafka without racks')
  expect(explanation).toContain('gives up on a batch (message.timeout.ms=10500)')
  expect(notes).toContain('after a batch fails')
})

test.each(seeds(sampledRuns(60)))('run %i speaks of a failed batch only if a record fails', (seed) => {
  const { below, pick } = dice(seed)
  const settings = { 'message.timeout.ms': pick([10_500, 60_000]) }
  const { failed, explanation, notes } = outcomeOf(pick([57, seed]), 13_160 + below(40), settings)
  if (failed === 0) expect(`${explanation} ${notes}`).not.toMatch(/gives up on a batch|after a batch fails/)
})
