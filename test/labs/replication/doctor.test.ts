import { testCheck } from '../../support/checkCases.ts'
import { configOf } from '../../support/doctor.ts'

const MIN = 'min.insync.replicas'
const UNCLEAN = 'unclean.leader.election.enable'
const topic = (kafka: string, factor: number, minIsr: number, unclean = false) =>
  configOf('topic', kafka, { 'replication.factor': factor, [MIN]: minIsr, [UNCLEAN]: unclean })

testCheck('M13', [
  ['2 of 3 tolerate a failure', topic('4.4', 3, 2), 'fine', 'with 1 broker down'],
  ['3 of 3 need every broker', topic('4.4', 3, 3), 'risky', 'while 1 broker is down', `${MIN}=2`],
  ['2 of 2 run as 3 of 3', topic('4.4', 2, 2), 'risky', `equivalent for 3 replicas, ${MIN}=3`, 'replication.factor=3'],
  ['5 of 5 run as 3 of 3', topic('2.8', 5, 5), 'risky', 'equivalent', `${MIN}=4`],
  ['4 of 3 are never reached', topic('3.6', 3, 4), 'broken', 'all brokers running', `${MIN}=2`],
  ['4 of 3 count as 3 since 3.7', topic('3.7', 3, 4), 'risky', 'while 1 broker is down', `${MIN}=2`],
  ['2 of 1 are never reached', topic('3.6', 1, 2), 'broken', 'equivalent', 'replication.factor=3'],
  ['2 of 1 count as 1 since 3.7', topic('3.7', 1, 2), 'risky', 'loses 1 acknowledged', 'replication.factor=3'],
  ['a single replica', topic('4.4', 1, 1), 'risky', 'loses 1 acknowledged', `replication.factor=3 ${MIN}=2`],
  [
    '1 of 2 can be a single copy',
    topic('0.11', 2, 1),
    'notable',
    'loses 1 acknowledged',
    `replication.factor=3 ${MIN}=2`,
  ],
  ['the default of a broker', configOf('broker', '4.4', {}), 'notable', 'an assumed replication', `${MIN}=2`],
  ['the default of 0.8.2', configOf('broker', '0.8.2', {}), 'notable', 'loses 1 acknowledged', `${MIN}=2`],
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
  ['no replica lags if all are needed', topic('4.4', 3, 3, true)],
  [
    'it is on by default in 0.10',
    configOf('broker', '0.10.2', {}),
    'risky',
    'loses 1 acknowledged',
    `${UNCLEAN}=false`,
  ],
  ['it is off by default in 0.11', configOf('broker', '0.11', {}), 'fine'],
])
