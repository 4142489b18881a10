// The explanation of a call of partitionsFor().

import { expect, test } from 'vitest'
import { writtenExplanationOf } from '../../../../src/analysis/results/explanations/written.ts'
import { fromValue } from '../../../../src/base/scenario/file.ts'
import { runOf } from '../../../support/run.ts'

const noTopic = [{ kind: 'no topic', node: 0, at: 0 }]

function explainCall(world) {
  const workload = { newProducer: true, calls: [{ what: 'partitionsFor' }] }
  const variants = [{ kafka: '4.4', config: { 'max.block.ms': 300 } }]
  const { scenario } = fromValue({ lab: 'requests', until: 2000, world: { nodes: 1, workload, ...world }, variants })
  return writtenExplanationOf(runOf(scenario), 0, 'blocked')
}

test('a producer gives up on a missing topic after max.block.ms', () => {
  expect(explainCall({ faults: noTopic })).toMatchObject({
    text: 'The topic does not exist, and the brokers do not create it (auto.create.topics.enable=false). partitionsFor() gives up after max.block.ms=300.',
    timers: ['max-block'],
  })
})

test.each([
  ['returns', 1],
  ['fails without a fault', 200],
])('a call that %s is not said to give up', (_, latency) => {
  expect(explainCall({ latency, faults: [] })?.text ?? '').not.toContain('gives up')
})
