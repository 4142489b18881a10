import { expect, test } from 'vitest'
import { withDetail } from '../../../src/base/scenario/detail.ts'
import { parse } from '../../../src/entry/library/index.ts'
import { expectTimerLaws, timerCases } from '../../support/timerLaws.ts'

const cases = timerCases('failover')

test.each(cases)('the laws of timers hold in %s', (_, scenario) => {
  const { groups } = expectTimerLaws(scenario)
  for (const { periods } of groups) expect(periods.length).toBeLessThan(8000)
})

test.each(cases.filter(([name]) => /^(broker-dies|zone-fails|broker-roll) /.test(name)))(
  'they hold in a reduced run of %s',
  (_, scenario) => {
    expectTimerLaws(withDetail(scenario, 'reduced'))
  },
)

test('they hold if ZooKeeper limits the session, and the consumers have no setup timeout', () => {
  const variants = [{ kafka: '2.5', config: { 'zookeeper.session.timeout.ms': 1800 } }]
  expectTimerLaws(parse({ lab: 'failover', until: 5000, world: { workload: { consumers: 1 } }, variants }))
})

test.each([
  ['is replaced', 18_000, 1],
  ['keeps its session', 40_000, 'all'],
])('they hold if an isolated leader of Kafka 2.6 waits for ZooKeeper and %s', (_, sessionMs, acks) => {
  const config = { acks, 'zookeeper.session.timeout.ms': sessionMs, 'replica.lag.time.max.ms': 5000 }
  const world = { workload: { consumers: 1 }, faults: [{ kind: 'isolate', node: 0, at: 2000, until: 25_000 }] }
  expectTimerLaws(parse({ lab: 'failover', until: 40_000, world, variants: [{ kafka: '2.6', config }] }))
})
