import { expect, test } from 'vitest'
import { toPlainText } from '../../../../src/base/core/text/richText.ts'
import type { Configuration } from '../../../../src/tools/doctor/check.ts'
import { testCheck } from '../../../support/checkCases.ts'
import { configOf, examine, withBrokers } from '../../../support/doctor.ts'

const SESSION = 'broker.session.timeout.ms'
const INTERVAL = 'broker.heartbeat.interval.ms'
const ZOOKEEPER = 'zookeeper.session.timeout.ms'
const LAG = 'replica.lag.time.max.ms'

type Given = Parameters<typeof configOf>[2]
const server = (given: Given, kafka = '4.4') => configOf('broker', kafka, given)
const broker = (given: Given) => server({ ...given, 'process.roles': 'broker' })
const brokerOf = (kafka: string, session: number) => server({ [SESSION]: session, 'process.roles': 'broker' }, kafka)
const controller = (given: Given) => server({ ...given, 'process.roles': 'controller' })
const beside = (config: Configuration, other: Configuration) => ({ ...config, others: [other] })
const impatient = configOf('producer', '4.4', { 'request.timeout.ms': 5000, 'delivery.timeout.ms': 15_000 })

// biome-ignore format: one line a case
testCheck('M19', [
  ['exactly half', server({ [INTERVAL]: 4500 }), 'fine', 'freezes for 4.5 s just before a heartbeat is not fenced'],
  ['just over half', server({ [INTERVAL]: 4501 }), 'risky', 'freezes for 5.7 s just before a heartbeat is fenced', `${INTERVAL}=3000`],
  ['a short session', server({ [SESSION]: 3000 }, '3.9'), 'risky', 'is fenced', `${SESSION}=6000`],
  ['the whole session', server({ [INTERVAL]: 9000 }), 'broken', 'is fenced', `${INTERVAL}=3000`],
  ['more than the session', server({ [INTERVAL]: 12_000 }), 'broken', 'Without any fault', `${INTERVAL}=3000`],
  ['the controllers may differ', broker({ [INTERVAL]: 20_000 }), 'risky', 'assumes that the controllers', `${INTERVAL}=3000`],
  ['the controllers may have the same session', broker({ [INTERVAL]: 10_000, [SESSION]: 60_000 }), 'notable', `${SESSION}=9000`, `${INTERVAL}=3000`],
  ['a broker’s own session does not count', broker({ [SESSION]: 3000 }), 'fine'],
  ['the controller is in the file', beside(broker({ [INTERVAL]: 10_000 }), controller({ [SESSION]: 30_000 })), 'fine', 'A controller in this file'],
  ['a controller changes its session', beside(controller({}), broker({ [INTERVAL]: 5000 })), 'risky', 'A broker in this file', `${SESSION}=15000`],
  ['a preview of KRaft', server({ [INTERVAL]: 8000 }, '3.0'), 'risky', 'The run uses Kafka 3.3', `${INTERVAL}=3000`],
  ['a negative session', server({ [SESSION]: -1 }), 'broken'],
  ['2.7 lacks the settings', server({ [INTERVAL]: 4501 }, '2.7')],
  ['ZooKeeper', server({ [INTERVAL]: 9000, 'zookeeper.connect': 'host:2181' }, '3.9')],
])

// biome-ignore format: one line a case
testCheck('broker-session', [
  ['no such setting', server({})],
  ['a long session', server({ [SESSION]: 60_000 }), 'notable', ', writes stop for 6', `${SESSION}=9000`],
  ['longer than the delivery timeout', server({ [SESSION]: 180_000 }), 'risky', 'default timeouts fails to send', `${SESSION}=9000`],
  ['the fix covers 3 heartbeats', server({ [SESSION]: 60_000, [INTERVAL]: 5000 }), 'notable', '', `${SESSION}=15000`],
  ['the producer is in the file', beside(server({ [SESSION]: 20_000 }), impatient), 'risky', 'The producer in this file', `${SESSION}=9000`],
  ['no spare replica', server({ [SESSION]: 9000, 'min.insync.replicas': 3 }), 'fine', 'With min.insync.replicas=3, writes stop until'],
  ['only the broker role', broker({ [SESSION]: 180_000 }), 'notable', 'has no effect on fencing here'],
  ['half of a long own session is the timeout of a heartbeat', brokerOf('3.9.1', 60_000), 'notable', 'healthy brokers are fenced', `${SESSION}=9000`],
  ['3.9 can be an earlier patch', brokerOf('3.9', 60_000), 'notable', 'In Kafka 3.9.1, but not in 3.9.2', `${SESSION}=9000`],
  ['the same in 4.0.0', brokerOf('4.0.0', 30_000), 'notable', 'a heartbeat times out after 15 s', `${SESSION}=9000`],
  ['the controller has a shorter session', beside(brokerOf('3.6', 60_000), controller({})), 'risky', 'healthy brokers are fenced', `${SESSION}=9000`],
  ['the controller has the same long session', beside(brokerOf('3.9', 24_000), controller({ [SESSION]: 24_000 })), 'fine', 'no healthy broker is fenced'],
  ['a short own session', brokerOf('3.9', 6000), 'notable', 'no healthy broker is fenced'],
  ['3.9.2 waits for 1 interval', brokerOf('3.9.2', 60_000), 'notable', 'has no effect on fencing here'],
  ['the same value as the controller', beside(broker({ [SESSION]: 18_000 }), controller({ [SESSION]: 18_000 })), 'fine', 'has no effect'],
  ['the fix covers the slowest broker', { ...controller({ [SESSION]: 45_000 }), others: [broker({}), broker({ [INTERVAL]: 5000 })] }, 'notable', `${INTERVAL}=5000`, `${SESSION}=15000`],
  ['more than 20 ticks', server({ [ZOOKEEPER]: 300_000 }, '3.9'), 'notable', 'the session lasts 40 s', `${ZOOKEEPER}=18000`],
  ['less than 2 ticks', server({ [ZOOKEEPER]: 1000 }, '2.8'), 'notable', 'the session lasts 4 s', `${ZOOKEEPER}=18000`],
  ['before 2.5', server({ [ZOOKEEPER]: 6000 }, '2.4'), 'fine', 'The run uses Kafka 2.5'],
  ['a single broker', withBrokers(1, server({ [SESSION]: 180_000 }))],
])

// biome-ignore format: one line a case
testCheck('M20', [
  ['above the delivery timeout', server({ [LAG]: 90_000 }), 'risky', 'for 134 s', `${LAG}=30000`],
  ['above the request timeout', server({ [LAG]: 60_000 }), 'notable', 'for 89 s', `${LAG}=30000`],
  ['before 2.5', server({ [LAG]: 60_000 }, '2.4'), 'notable', 'The run uses Kafka 2.5', `${LAG}=30000`],
  ['longer than any run', server({ [LAG]: '9223372036854775807' }), 'risky', 'at least', `${LAG}=30000`],
])

test('M20 cuts the replication, at the worst moment for each value', async () => {
  const outcome = await examine('M20', server({ [LAG]: 60_000 }))
  expect(outcome?.scenario).toMatchObject({ lab: 'failover', world: { faults: { 0: { kind: 'cut replication' } } } })
  expect(toPlainText(outcome?.withFix ?? [])).toContain('44 s')
})

test.for([
  ['2.5', { [ZOOKEEPER]: 18_000 }],
  ['2.8', { [ZOOKEEPER]: 18_000 }],
  ['3.9', { [ZOOKEEPER]: 18_000 }],
  ['3.3', { [SESSION]: 9000, [INTERVAL]: 2000 }],
  ['4.4', { [SESSION]: 9000, [INTERVAL]: 2000 }],
] as const)('the defaults of %s are fine: %j', async ([kafka, given]) => {
  for (const id of ['broker-session', 'M20'])
    expect(await examine(id, server({ ...given, [LAG]: 30_000 }, kafka))).toMatchObject({
      severity: 'fine',
      scenario: { lab: 'failover' },
    })
})
