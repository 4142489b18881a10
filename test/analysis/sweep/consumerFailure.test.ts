// The consumer that fails under Choose a timeout has partitions.

import { expect, test } from 'vitest'
import { perform } from '../../../src/analysis/results/runScenario.ts'
import { Cases } from '../../../src/analysis/trials/cases.ts'
import { partOf } from '../../../src/base/scenario/labs.ts'
import { withWorld } from '../../../src/base/scenario/scenario.ts'
import { parse } from '../../../src/entry/library/index.ts'

test.each(['classic', 'consumer'])('with the %s protocol, its partitions go unread for about a session', (protocol) => {
  const system = parse({
    lab: 'failover',
    until: 'auto',
    world: { workload: { partitions: 3, consumers: 2, rate: 10 } },
    variants: [{ kafka: '4.4', config: { consumer: { 'group.protocol': protocol } } }],
  })
  const { failure } = partOf('failover', 'tradeOffs')(system).find(({ timer }) => timer === 'session')
  const cases = new Cases(partOf('failover', 'model'), withWorld(system, failure.world))
  function* run() {
    return yield cases.first(4).map((each) => cases.trialOf(each))
  }
  expect(Math.min(...perform(run()).map(({ measured }) => measured.readings.unread.value))).toBeGreaterThan(39_000)
})
