import { expect, test } from 'vitest'
import { toPlainText } from '../../../../src/base/core/text/richText.ts'
import { testCheck } from '../../../support/checkCases.ts'
import { configOf, examine, formatChanges, withBrokers } from '../../../support/doctor.ts'

const MIN = 'min.insync.replicas'
const UNCLEAN = 'unclean.leader.election.enable'
const FACTOR = 'default.replication.factor'
const OFFSETS = 'offsets.topic.replication.factor'
const LOG = 'transaction.state.log.replication.factor'
const LOG_MIN = 'transaction.state.log.min.isr'
const REASSIGN = 'First give the topic three replicas with a partition reassignment. replication.factor=3'
const REASSIGN_ALL = `First give each existing topic three replicas with a partition reassignment. ${FACTOR}=3`
const COMBINED = { 'process.roles': 'broker,controller' }
const topic = (kafka: string, factor: number, minIsr: number, unclean = false) =>
  withBrokers(5, configOf('topic', kafka, { 'replication.factor': factor, [MIN]: minIsr, [UNCLEAN]: unclean }))
const broker = (brokers: number | undefined, kafka: string, given = {}, basis?: 'guess') =>
  withBrokers(brokers, configOf('broker', kafka, given), basis)

testCheck('M13', [
  ['2 of 3 tolerate a failure', topic('4.4', 3, 2), 'fine', 'with 1 broker down'],
  ['3 of 3 need every broker', topic('4.4', 3, 3), 'risky', 'while one of the partition’s brokers is down', `${MIN}=2`],
  [
    'a spare replica also needs clean elections',
    topic('4.4', 3, 3, true),
    'risky',
    'while one of the partition’s brokers is down',
    `${MIN}=2 ${UNCLEAN}=false`,
  ],
  ['2 of 2 run as 3 of 3', topic('4.4', 2, 2), 'risky', `the same problem with ${MIN}=3`, REASSIGN],
  ['5 of 5 run as 3 of 3', topic('2.8', 5, 5), 'risky', 'the same problem', `${MIN}=4`],
  ['4 of 3 are never reached', topic('3.6', 3, 4), 'broken', 'all brokers running', `${MIN}=2`],
  [
    '4 of 3 count as 3 since 3.7',
    topic('3.7', 3, 4),
    'risky',
    'while one of the partition’s brokers is down',
    `${MIN}=2`,
  ],
  ['2 of 1 are never reached', topic('3.6', 1, 2), 'broken', 'the same problem', REASSIGN],
  ['2 of 1 count as 1 since 3.7', topic('3.7', 1, 2), 'risky', 'loses 1 acknowledged', REASSIGN],
  ['a single replica', topic('4.4', 1, 1), 'risky', 'loses 1 acknowledged', `${REASSIGN} ${MIN}=2`],
  ['1 of 2 can be a single copy', topic('0.11', 2, 1), 'notable', 'loses 1 acknowledged', `${REASSIGN} ${MIN}=2`],
  ['the default of a broker', broker(3, '4.4'), 'notable', 'an assumed replication', `${REASSIGN_ALL} ${MIN}=2`],
  ['the default of 0.8.2', broker(3, '0.8.2'), 'notable', 'loses 1 acknowledged', `${REASSIGN_ALL} ${MIN}=2`],
  [
    '2 of the default factor are never reached',
    broker(3, '3.5', { ...COMBINED, [MIN]: 2 }),
    'risky',
    'all brokers running',
    REASSIGN_ALL,
  ],
  [
    'nor with ZooKeeper',
    broker(undefined, '2.8', { 'zookeeper.connect': 'z:2181', [MIN]: 2 }),
    'risky',
    'all brokers running',
  ],
  [
    'nor with separate controllers',
    broker(3, '3.6', { 'process.roles': 'broker', [MIN]: 2 }),
    'risky',
    'created automatically',
    REASSIGN_ALL,
  ],
  [
    '2 of the default factor count as 1 since 3.7',
    broker(3, '3.9', { ...COMBINED, [MIN]: 2 }),
    'risky',
    'loses 1 acknowledged',
    REASSIGN_ALL,
  ],
  [
    'a separate controller has the default since 4.3',
    broker(3, '4.3', { 'process.roles': 'broker', [MIN]: 2 }),
    'fine',
  ],
  [
    'no topic is created on demand',
    broker(3, '3.5', { ...COMBINED, [MIN]: 2, 'auto.create.topics.enable': false }),
    'fine',
  ],
  ['an excerpt can lack the factor', broker(3, '3.5', { [MIN]: 2 }), 'fine'],
  ['an unknown cluster is no finding', broker(undefined, '4.4'), undefined],
  [
    'a factor of 3 shows 3 brokers',
    broker(undefined, '4.4', { [FACTOR]: 3 }),
    'notable',
    'no other broker has',
    `${MIN}=2`,
  ],
  ['a factor of 2 does not', configOf('topic', '4.4', { 'replication.factor': 2, [MIN]: 2 }), 'risky'],
  ['a guess does not', broker(3, '4.4', {}, 'guess'), 'notable'],
  ['the offsets topic would reject commits', broker(3, '3.6', { [FACTOR]: 3, [OFFSETS]: 1 }), 'notable'],
  ['a topic without a factor gets none', withBrokers(3, configOf('topic', '4.4', {})), 'notable'],
  ['1 broker with 1 copy is no finding', broker(1, '3.6'), undefined],
  ['2 brokers cannot have both', broker(2, '3.6'), 'notable', 'no other broker has'],
  ['2 of 2 brokers', broker(2, '3.6', { [MIN]: 2 }), 'risky', 'while one of the partition’s brokers is down'],
  ['1 broker counts 2 as 1 since 3.7', broker(1, '3.7', { [MIN]: 2 }), 'risky', 'lowers the minimum to 1'],
  ['a guess is not broken', broker(1, '3.6', { [MIN]: 2 }, 'guess'), 'risky', 'is a guess'],
  [
    '4 of 3 brokers',
    broker(3, '3.6', { [MIN]: 4 }),
    'broken',
    'all brokers running',
    `default.replication.factor=3 ${MIN}=2`,
  ],
  ['the broker speaks for its topics', { ...withBrokers(1, configOf('topic', '4.4', {})), others: [broker(1, '4.4')] }],
  [
    'a topic inherits from its broker',
    { ...configOf('topic', '4.4', {}), others: [configOf('broker', '4.4', { [MIN]: 2 })] },
    'fine',
  ],
  ['2.0 runs as 2.1', topic('2.0', 3, 3), 'risky', 'uses Kafka 2.1', `${MIN}=2`],
  ['0.8.1 lacks the setting', configOf('broker', '0.8.1', {})],
  ['a controller has no partitions', configOf('broker', '4.4', { 'process.roles': 'controller' })],
])

testCheck('M14', [
  ['acks=-1 waits for the ISR', configOf('producer', '2.8', { acks: -1 }), 'fine'],
  ['acks=0 loses a sent record', configOf('producer', '4.4', { acks: 0 }), 'notable', 'loses 1 sent', 'acks=all'],
  ['the default of 2.8 is 1', configOf('producer', '2.8', {}), 'notable', 'loses 1 acknowledged', 'acks=all'],
  [
    '2.0 ignores a setting of 2.1',
    configOf('producer', '2.0', { 'delivery.timeout.ms': 1 }),
    'notable',
    'uses Kafka 2.1',
    'acks=all',
  ],
  ['1 broker has no followers', withBrokers(1, configOf('producer', '4.4', { acks: 1 }))],
  ['the default of 3.0 is all', configOf('producer', '3.0', {}), 'fine'],
  [
    'the topic’s minimum is ignored',
    { ...configOf('producer', '4.4', { acks: 1 }), others: [topic('4.4', 3, 2)] },
    'risky',
    'does not protect',
    'acks=all',
  ],
])

testCheck('unclean', [
  ['it loses a record', topic('3.9', 3, 1, true), 'risky', 'loses 1 acknowledged', `${UNCLEAN}=false`],
  ['a minimum of 2 does not help', topic('4.4', 3, 2, true), 'risky', 'loses 1 acknowledged', `${UNCLEAN}=false`],
  ['if all are needed, only acks=1 loses', topic('4.4', 3, 3, true), 'notable', 'acks=1'],
  [
    'it is on by default in 0.10',
    configOf('broker', '0.10.2', {}),
    'risky',
    'loses 1 acknowledged',
    `${UNCLEAN}=false`,
  ],
  ['1 broker has no other replica', broker(1, '4.4', { [UNCLEAN]: true })],
  ['it is off by default in 0.11', configOf('broker', '0.11', {}), 'fine'],
])

const transactional = [configOf('producer', '3.6', { 'transactional.id': 'id' })]

// biome-ignore format: one line a case
test.for([
  ['M13', '1 broker rejects every write', broker(1, '3.6', { [MIN]: 2 }), `broken ${MIN}=1`, 'NOT_ENOUGH_REPLICAS'],
  ['replication-factor', 'a default above the brokers', broker(1, '4.4', { [FACTOR]: 3 }), `broken ${FACTOR}=1`, 'too high for 1 broker'],
  ['replication-factor', 'a topic above the brokers', topic('4.4', 6, 2), 'broken replication.factor=5', 'create the topic'],
  ['replication-factor', 'a guess', broker(1, '4.4', { [FACTOR]: 3 }, 'guess'), 'risky', 'is a guess'],
  ['replication-factor', 'enough brokers', broker(3, '4.4', { [FACTOR]: 3 }), '', ''],
  ['replication-factor', 'an unknown cluster', broker(undefined, '4.4', { [FACTOR]: 9 }), '', ''],
  ['internal-topics', 'the default needs 3 brokers', broker(2, '3.6'), `risky ${OFFSETS}=2`, 'no consumer group can start'],
  ['internal-topics', 'an unknown image has unknown defaults', { ...broker(1, '3.6'), framework: 'none' }, `notable ${OFFSETS}=1`, 'of its own'],
  ['internal-topics', 'the file asks for 3', broker(1, '3.6', { [OFFSETS]: 3 }), `broken ${OFFSETS}=1`, ''],
  ['internal-topics', '0.10 uses the brokers that it has', broker(1, '0.10.2'), '', ''],
  ['internal-topics', 'a controller creates none', broker(1, '4.4', { 'process.roles': 'controller' }), '', ''],
  ['internal-topics', 'commits need the minimum', broker(3, '3.6', { [OFFSETS]: 1, [MIN]: 2 }), 'risky', 'cannot commit their offsets'],
  ['internal-topics', '3.7 lowers the minimum', broker(3, '3.7', { [OFFSETS]: 1, [MIN]: 2 }), 'risky', 'no coordinator'],
  ['transaction-log', 'the default', broker(1, '3.6'), `notable ${LOG}=1 ${LOG_MIN}=1`, 'only if a client uses'],
  ['transaction-log', 'the file sets it', broker(2, '3.6', { [LOG]: 3 }), `risky ${LOG}=2 ${LOG_MIN}=1`, ''],
  ['transaction-log', 'a producer needs it', { ...broker(2, '3.6'), others: transactional }, `risky ${LOG}=2 ${LOG_MIN}=1`, ''],
  ['transaction-log', 'no spare replica', broker(3, '3.9', { [LOG_MIN]: 3 }), 'risky', 'While one broker is down'],
  ['internal-topics', 'only the offsets have no spare replica', broker(3, '3.9', { 'offsets.topic.replication.factor': 2, 'min.insync.replicas': 2 }), 'risky', 'cannot commit'],
  ['transaction-log', 'its own minimum is 2', broker(1, '3.6', { [LOG]: 1 }), 'notable', `default ${LOG_MIN}=2`],
] as const)('%s: %s', async ([id, , config, expected, statement]) => {
  const outcome = await examine(id, config)
  expect(`${outcome?.severity ?? ''} ${formatChanges(outcome?.fix)}`.trim()).toBe(expected)
  expect(toPlainText(outcome?.sentence ?? [])).toContain(statement)
})
