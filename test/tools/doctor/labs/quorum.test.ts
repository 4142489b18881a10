import { ELECTION, FETCH, REQUEST } from '../../../../src/simulation/quorum/input/settingKeys.ts'
import { testCheck } from '../../../support/checkCases.ts'
import { configOf } from '../../../support/doctor.ts'
import { IDLE_LOG } from '../../../support/quorum/idleLog.ts'

const KRAFT = { 'process.roles': 'controller' }

const controller = (kafka: string, given: Parameters<typeof configOf>[2] = {}, latency = 5) =>
  configOf('broker', kafka, given, { latency })

testCheck('M8', [
  ['the default has a margin', controller('4.4'), 'fine', 'margin of 1490 ms'],
  ['below the long poll', controller('3.9', { [FETCH]: 300 }), 'broken', 'Without any fault', `${FETCH}=2000`],
  ['seconds instead of ms', controller('4.4', { [FETCH]: 2 }), 'broken', 'Without any fault', `${FETCH}=2000`],
  [
    'a request timeout of 0',
    controller('4.4', { [REQUEST]: 0 }),
    'broken',
    'The simulation uses 1 ms',
    `${REQUEST}=1000`,
  ],
  ['no margin', controller('4.4', { [FETCH]: 510 }), 'broken', 'Without any fault', `${FETCH}=2000`],
  ['a margin of 1 ms', controller('4.4', { [FETCH]: 511 }), 'risky', 'pause of the leader for 500 ms', `${FETCH}=2000`],
  ['just below the proposed minimum', controller('3.7', { [FETCH]: 999 }), 'risky', 'pause', `${FETCH}=2000`],
  ['a margin of 500 ms', controller('4.4', { [FETCH]: 1010 }), 'fine'],
  ['a high latency', controller('4.4', { [FETCH]: 1000 }, 250), 'fine'],
  [
    'a high latency and an idle log',
    controller('4.4', { [FETCH]: 1000, ...IDLE_LOG }, 250),
    'broken',
    'latency of 250 ms',
    `${FETCH}=2000`,
  ],
  [
    'a short request timeout',
    controller('3.8', { [REQUEST]: 400, ...IDLE_LOG }),
    'broken',
    `${REQUEST}=400`,
    `${REQUEST}=1000`,
  ],
  [
    '3.7 closes the connection too',
    controller('3.7', { [REQUEST]: 400, ...IDLE_LOG }),
    'broken',
    `${REQUEST}=400`,
    `${REQUEST}=1000`,
  ],
  ['3.6 runs as 3.7', controller('3.6', { [FETCH]: 300 }), 'broken', 'uses Kafka 3.7', `${FETCH}=2000`],
  ['a single voter', controller('4.4', { [FETCH]: 300, 'controller.quorum.voters': '1@host:9093' })],
])

testCheck('M9', [
  ['the default', controller('4.4'), 'fine'],
  ['13 s', controller('3.9', { [FETCH]: 13_000 }), 'fine'],
  ['20 s', controller('3.9', { [FETCH]: 20_000 }), 'notable', '', `${FETCH}=10000`],
  [
    '180 s outlast a producer',
    controller('4.4', { [FETCH]: 180_000 }),
    'risky',
    'producers with default settings give up',
    `${FETCH}=10000`,
  ],
  [
    'a split vote adds the election timeout',
    controller('4.4', { [FETCH]: 90_000, [ELECTION]: 20_000 }),
    'risky',
    '',
    `${FETCH}=10000 ${ELECTION}=1000`,
  ],
  ['no election completes', controller('4.4', { [ELECTION]: 20 }, 100), 'risky', 'or more', `${ELECTION}=1000`],
  ['3.6 runs as 3.7', controller('3.6', { [FETCH]: 90_000 }), 'risky', 'uses Kafka 3.7', `${FETCH}=10000`],
  ['a broker does not vote', controller('4.4', { 'process.roles': 'broker' })],
])

const ROOM_FOR_A_RETRY = `${REQUEST}=1000 ${FETCH}=3000`

testCheck('M10', [
  ['the default of 3.9 causes elections', controller('3.9', KRAFT), 'notable', '6 elections', ROOM_FOR_A_RETRY],
  ['pre-vote prevents it', controller('4.4'), 'fine', 'refuse to start an election (pre-vote)'],
  ['two request timeouts and the retry fit', controller('3.8', { [REQUEST]: 700 }), 'fine'],
  [
    'two request timeouts and the retry do not fit',
    controller('3.8', { [REQUEST]: 720, ...IDLE_LOG }),
    'notable',
    '',
    ROOM_FOR_A_RETRY,
  ],
  ['a high latency', controller('3.9', { [FETCH]: 1000 }, 100), 'notable', '', `${REQUEST}=1600 ${FETCH}=5000`],
  ['3.7 retries in time', controller('3.7', { [REQUEST]: 1000, [FETCH]: 3000 }), 'fine'],
  ['one request timeout fits, but two do not', controller('3.7', { [REQUEST]: 1000 }), 'notable', '', `${FETCH}=3000`],
  ['the defaults of 3.7', controller('3.7', KRAFT), 'notable', '6 elections', ROOM_FOR_A_RETRY],
  ['ZooKeeper needs no quorum', controller('3.9', { 'zookeeper.connect': 'host:2181' })],
  ['a fragment for 3.2 is taken for ZooKeeper', controller('3.2')],
  ['a fragment for 3.9 may have no quorum', controller('3.9')],
  ['2.7 has no quorum', controller('2.7')],
])
