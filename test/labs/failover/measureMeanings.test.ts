// Each measure counts what its name says, and its explanation states a rule that Kafka has.

import { describe, expect, test } from 'vitest'
import { timeOf } from '../../../src/base/core/trace/trace.ts'
import { failoverOutcomes } from '../../../src/labs/failover/measures.ts'
import { command } from '../../support/smallBudgetEntries.ts'
import { fault, run } from './run.ts'

async function answerOf(measure: string, world: object, config = {}, until: number | string = 60_000) {
  const file = { lab: 'failover', until, measure: measure || undefined, world, variants: [{ config }] }
  const { stdout } = await command('run - --quick', JSON.stringify(file))
  return stdout.replace(/\s+/g, ' ')
}

const slow = { rate: 1 }

describe('fenced brokers', () => {
  test('the row is named after the brokers that it counts', () => {
    expect(failoverOutcomes.find(({ id }) => id === 'fenced').name).toBe('Running brokers fenced')
  })

  test.each([
    ['killed for 25 s', fault('kill', 0, 5000, 30_000)],
    ['killed for 1 s', fault('kill', 0, 5000, 6000)],
    ['frozen for good', fault('pause', 0, 5000)],
  ])('the answer does not deny the fencing of a broker that is %s', async (_, failure) => {
    const answer = await answerOf('fenced', { workload: slow, faults: [failure] })
    expect(answer).toContain('No running broker is fenced for a while')
    expect(answer).toContain('The session of broker 1 does expire')
    expect(answer).not.toContain('keeps its session if it is back')
  })

  test('a session counts from the last heartbeat', async () => {
    const answer = await answerOf('fenced', { workload: slow, faults: [fault('pause', 0, 5000, 8000)] })
    expect(answer).toContain('broker.session.timeout.ms=9000 after its last heartbeat')
  })

  test.each([
    ['4.4', 'kill'],
    ['4.4', 'shut down'],
    ['2.8', 'kill'],
  ])('in %s, a freeze counts even if the broker had the fault "%s" before', (kafka, kind) => {
    const faults = [fault(kind, 0, 5000, 15_000), fault('pause', 0, 60_000, 90_000)]
    expect(run({ kafka, until: 100_000, workload: slow, faults }).values.fenced).toBe(1)
  })
})

test('idempotence keeps the order only from the first batch that a leader has', async () => {
  const answer = await answerOf('reordered', { workload: slow, faults: [fault('kill', 0, 5000)] })
  expect(answer).toContain('once it has a batch of that producer')
})

describe('the first error', () => {
  const allDown = [0, 1, 2].map((node) => fault('kill', node, 5000))
  const config = { 'max.block.ms': 0 }

  test('it is that of the record that fails first, even if an older record still waits', () => {
    const { trace, readings } = run({ until: 140_000, config, workload: { rate: 10 }, faults: allDown })
    const failureTimes = readings.failed.events.map((event) => timeOf(trace, event))
    expect(readings.firstError.value).toBe(Math.min(...failureTimes) - 5000)
    expect(readings.firstError.value).toBeLessThan(120_000)
  })

  test('its explanation names the limit that ends that record', async () => {
    const setup = { 'max.block.ms': 0, 'buffer.memory': 2_000_000 }
    const answer = await answerOf('firstError', { workload: { rate: 10 }, faults: allDown }, setup, 140_000)
    expect(answer).toContain('after max.block.ms=0')
  })

  test('if it comes before any fault, it counts from the start of the run', () => {
    const setup = { config: { acks: 'all', 'min.insync.replicas': 3, retries: 0 }, until: 30_000 }
    const { trace, readings } = run({
      ...setup,
      kafka: '3.6',
      workload: { rate: 0.5, replicas: 2 },
      faults: [fault('kill', 1, 20_000)],
    })
    expect(readings.firstError.value).toBe(timeOf(trace, readings.firstError.event))
  })
})

test.each(['auto', 20_000])('consumers that are all gone do not keep up, in a run until %s', async (until) => {
  const world = { workload: { ...slow, consumers: 1 }, faults: [{ kind: 'crash', consumer: 1, at: 5000 }] }
  const answer = await answerOf('', world, {}, until)
  expect(answer).not.toContain('the consumers keep up')
  expect(answer).toMatch(/^Reads /)
})
