// The sentence about a cause names what decides the result, and nothing that only happens beside it.

import '../../support/labs.ts'
import { expect, test } from 'vitest'
import { set } from '../../../src/analysis/learn/thingToTry.ts'
import { writtenTextsOf } from '../../../src/analysis/results/explanations/lines.ts'
import { chooseMainMeasure } from '../../../src/analysis/results/mainMeasure.ts'
import { runScenario } from '../../../src/analysis/results/runScenario.ts'
import { toPlainText } from '../../../src/base/core/text/richText.ts'
import { fromFile } from '../../../src/base/scenario/file.ts'
import { withSchedule } from '../../../src/labs/replication/presets.ts'
import { analyzed, withTable } from '../../support/results.ts'
import { latestScenario } from '../../support/run.ts'

const read = (file) => fromFile(JSON.stringify(file)).scenario

function causeIn(scenario) {
  const run = withTable(runScenario(scenario), [0])
  const { explanations } = run.analysis.answers[0]
  return toPlainText((explanations[chooseMainMeasure(run)] ?? Object.values(explanations)[0]).sentence)
}

test('the controllers are not blamed if a partition has 1 replica', () => {
  const scenario = read({
    lab: 'failover',
    title: 'The only broker pauses for 20 s',
    until: '45 s',
    world: {
      nodes: 1,
      workload: { replicas: 1, combinedNodes: true, rate: '1/s' },
      faults: [{ kind: 'pause', node: 0, at: '10 s', length: '20 s' }],
    },
    variants: [{ kafka: '4.4' }],
  })
  expect(causeIn(scenario)).toContain('has the only replica')
})

test('the cause has the error of most failed records', () => {
  const scenario = read({
    lab: 'requests',
    until: 'auto',
    world: {
      faults: [{ kind: 'answer error', node: 0, at: '1 s', length: '15 s' }],
      workload: { partitions: 1, calls: [{ what: 'send', count: 20, every: '1 s' }] },
    },
    variants: [{ kafka: '3.6', config: { retries: 5, 'retry.backoff.ms': 500 } }],
  })
  expect(causeIn(scenario)).toContain('NOT_ENOUGH_REPLICAS. The producer has no retry left (retries=5)')
})

test('a socket timeout that is shorter than a response is the first change', () => {
  const scenario = read({
    lab: 'requests',
    title: 'The socket timeout is shorter than a response takes',
    until: '30 s',
    world: {
      latency: 5,
      service: 37,
      workload: { partitions: 1, topicKnown: true, calls: [{ what: 'send', count: 300, every: 70 }] },
    },
    variants: [
      {
        client: 'librdkafka',
        config: { 'socket.timeout.ms': 10, 'message.timeout.ms': 500, 'request.timeout.ms': 50 },
      },
    ],
  })
  expect(JSON.stringify(analyzed(runScenario(scenario)).advice[0][0])).toContain('socket.timeout.ms')
})

const acksTwo = latestScenario('follower-without-the-record')

test.each([
  ['p; f C; f C; f B; c A; d A; f C', 'settings would allow a loss, and only the order of the steps prevents it'],
  ['p; f C; f C', 'Neither happens in these steps'],
])('acks=2 does not get the credit in %s', (schedule, text) => {
  expect(causeIn({ ...acksTwo, ...withSchedule(schedule), measure: 'lost' })).toContain(text)
})

test('an explanation about acks=all goes when no variant has that value', () => {
  expect(writtenTextsOf(runScenario(acksTwo), [0, 1]).join(' ')).toContain('With acks=all')
  expect(writtenTextsOf(runScenario(set('acks', 3, [2])(acksTwo)), [0, 1]).join(' ')).not.toContain('With acks=all')
})
