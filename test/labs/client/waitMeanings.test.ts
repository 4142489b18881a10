// A wait is named after what the client really waits for, and a failure belongs to the call that fails.

import { describe, expect, test } from 'vitest'
import { timeOf } from '../../../src/base/core/trace/trace.ts'
import { parse, run } from '../../../src/entry/library/index.ts'
import { runOf } from '../../support/run.ts'
import { command } from '../../support/smallBudgetEntries.ts'

async function answerOf(file: object) {
  const { stdout } = await command('run - --quick', JSON.stringify(file))
  return stdout.replace(/\s+/g, ' ')
}

describe('the first record of a librdkafka producer', () => {
  const firstRecord = (at: number, faults: object[] = []) => ({
    lab: 'requests',
    until: 'auto',
    world: { latency: 40, faults, workload: { partitions: 3, newProducer: true, calls: [{ what: 'send', at }] } },
    variants: [{ client: 'librdkafka' }],
  })

  test.each([0, 5000])('it waits for metadata if it is sent at %i ms', async (at) => {
    const answer = await answerOf(firstRecord(at))
    expect(answer).toMatch(/\d ms for metadata/)
    expect(answer).not.toMatch(/has no leader|for a leader/)
  })

  test('it waits for a leader if its partition has none', async () => {
    const answer = await answerOf(firstRecord(0, [{ kind: 'no leader', node: 0, at: 0, until: 5000 }]))
    expect(answer).toContain('The partition has no leader')
    expect(answer).not.toContain('for metadata')
  })

  test('it waits for metadata if no broker is reachable', async () => {
    const faults = [0, 1, 2].map((node) => ({ kind: 'black hole', node, at: 0, until: 5000 }))
    expect(await answerOf(firstRecord(0, faults))).not.toMatch(/has no leader|for a leader/)
  })
})

describe.each([
  ['java', 'max.block.ms', 'blocked'],
  ['librdkafka', 'message.timeout.ms', 'queued'],
])('%s gives up on a record before the metadata arrives', (client, key, measure) => {
  const file = {
    lab: 'client',
    until: 'auto',
    world: { nodes: 1, faults: [{ kind: 'pause', node: 0, at: 0, until: 20_000 }] },
    variants: [{ client, config: { [key]: 9000 } }],
  }

  test('only the reading of the record is a failure', () => {
    const [readings] = runOf(parse(file)).readings
    expect(Object.keys(readings).filter((id) => readings[id]?.severity === 'failure')).toEqual([measure])
  })

  test('the answer and the JSON have the failure', async () => {
    expect(await answerOf(file)).toMatch(/fails after 9(\.\d)? s/)
    expect(JSON.stringify(run(file).outcomes)).toContain('fails after 9')
  })
})

test('a count of failed records points to the first failure, and not to the oldest record', () => {
  const calls = [0, 499, 2000].map((at) => ({ what: 'send', at }))
  const world = { nodes: 1, faults: [{ kind: 'stop', node: 0, at: 500 }], workload: { topicKnown: true, calls } }
  const { traces, readings } = runOf(
    parse({ lab: 'requests', until: 'auto', world, variants: [{ config: { 'max.block.ms': 0 } }] }),
  )
  expect(readings[0].failed.value).toBe(2)
  expect(timeOf(traces[0], readings[0].failed.event)).toBe(2000)
})
