import { expect, test } from 'vitest'
import { testCheck } from '../../../support/checkCases.ts'
import { configOf, examine } from '../../../support/doctor.ts'

const SESSION = 'session.timeout.ms'
const HEARTBEAT = 'heartbeat.interval.ms'
const POLL = 'max.poll.interval.ms'
const RECORDS = 'max.poll.records'
const API = 'default.api.timeout.ms'
const manual = { 'enable.auto.commit': false }
const newProtocol = { 'group.protocol': 'consumer' }
const staticMember = { 'group.instance.id': 'id' }
const cooperative = { 'partition.assignment.strategy': 'org.apache.kafka.clients.consumer.CooperativeStickyAssignor' }

type Given = Parameters<typeof configOf>[2]
const consumer = (given: Given, kafka = '4.4', timePerRecord = 100) =>
  configOf('consumer', kafka, given, { timePerRecord })
const broker = (given: Given, kafka = '4.4') => configOf('broker', kafka, given)
const withBroker = (given: Given, ofBroker: Given) => ({ ...consumer(given), others: [broker(ofBroker)] })

testCheck('M15', [
  ['exactly a third', consumer({ [HEARTBEAT]: 15_000 }), 'fine'],
  [
    'just over a third',
    consumer({ [HEARTBEAT]: 16_000, ...manual }),
    'notable',
    'nobody reads its partitions for 16 s',
    `${HEARTBEAT}=3000`,
  ],
  [
    'a pause removes the consumer',
    consumer({ [HEARTBEAT]: 30_000, ...manual }),
    'risky',
    'pauses for 27 s',
    `${HEARTBEAT}=3000`,
  ],
  [
    'auto-commit keeps the session',
    consumer({ [HEARTBEAT]: 30_000 }),
    'notable',
    'nobody reads its partitions for 30 s',
    `${HEARTBEAT}=3000`,
  ],
  [
    'a static member',
    consumer({ [HEARTBEAT]: 30_000, ...staticMember }),
    'notable',
    'nobody reads its partitions for 30 s',
    `${HEARTBEAT}=3000`,
  ],
  ['9 s in 2.8', consumer({ [HEARTBEAT]: 9000, ...manual }, '2.8'), 'risky', 'pauses for 6 s', `${HEARTBEAT}=3000`],
  ['a rejected session timeout', consumer({ [SESSION]: 5000 })],
  ['9 s in 3.0', consumer({ [HEARTBEAT]: 9000, ...manual }, '3.0'), 'fine'],
  ['the consumer protocol', consumer(newProtocol)],
])

testCheck('M16', [
  ['the minimum', consumer({ [SESSION]: 6000 }), 'fine'],
  ['below the minimum', consumer({ [SESSION]: 5999 }), 'risky', 'never joins', `${SESSION}=10000`],
  ['600 s in 2.3', consumer({ [SESSION]: 600_000 }, '2.3'), 'fine'],
  ['600 s in 2.2', consumer({ [SESSION]: 600_000 }, '2.2'), 'risky', 'above', `${SESSION}=300000`],
  ['the broker allows it', withBroker({ [SESSION]: 5000 }, { [`group.min.${SESSION}`]: 1000 }), 'fine'],
  ['a lower maximum', withBroker({}, { [`group.max.${SESSION}`]: 30_000 }), 'broken', 'above', `${SESSION}=30000`],
  ['a higher minimum', withBroker({}, { [`group.min.${SESSION}`]: 60_000 }), 'broken', 'below', `${SESSION}=60000`],
  [
    'a consumer cannot change the limit',
    consumer({ [SESSION]: 5000, [`group.min.${SESSION}`]: 1000 }),
    'risky',
    'never joins',
    `${SESSION}=10000`,
  ],
  ['the broker is in the file', withBroker({ [SESSION]: 2_000_000 }, {}), 'broken', 'above', `${SESSION}=1800000`],
  ['the consumer protocol', consumer(newProtocol)],
])

testCheck('M16-call', [
  ['equal timeouts', consumer({ [API]: 300_000 }), 'fine'],
  ['a longer call', consumer({ [API]: 480_000 }), 'risky', '2 rebalances', `${API}=240000`],
  ['a shorter poll interval', consumer({ [POLL]: 30_000 }, '2.0'), 'notable', 'for 60 s', `${POLL}=75000`],
  ['a call without a limit', consumer({ [API]: 2_147_483_647 }), 'risky', 'for 900 s', `${API}=240000`],
  ['1.1 lacks the setting', consumer({ [POLL]: 30_000 }, '1.1')],
])

testCheck('processing', [
  ['the defaults', consumer({}), 'fine', 'allows 600 ms per record'],
  ['a batch that just fits', consumer({}, '4.4', 599), 'fine', 'Little time is left'],
  ['a batch that is just too long', consumer({}, '4.4', 601), 'risky', 'twice', `${RECORDS}=240`],
  ['large batches', consumer({ [RECORDS]: 5000, ...newProtocol }), 'risky', 'takes 500 s', `${RECORDS}=580`],
  [
    'a poll that leaves the timer running',
    consumer(newProtocol, '4.4', 400),
    'risky',
    'may be a bug',
    `${RECORDS}=140`,
  ],
  ['the same before 4.2', consumer(newProtocol, '4.1', 400), 'risky', 'needs up to 3 batches', `${RECORDS}=180`],
  [
    'a commit before the join',
    consumer({ ...cooperative, [RECORDS]: 20, [POLL]: 25_000 }, '3.9', 1000),
    'risky',
    'joins in the next',
    `${RECORDS}=7`,
  ],
  [
    'the same before 3.2',
    consumer({ ...cooperative, [RECORDS]: 20, [POLL]: 25_000 }, '3.1', 1000),
    'fine',
    'Little time is left',
  ],
  ['a static member', consumer({ [POLL]: 30_000, ...staticMember }), 'risky', 'takes 50 s', `${RECORDS}=130`],
  ['a cooperative consumer', consumer(cooperative), 'risky', 'does not send heartbeats', `${RECORDS}=410`],
  ['1 record is too slow', consumer({ [RECORDS]: 1 }, '4.4', 400_000), 'risky', '1 record', `${POLL}=804000`],
  ['0.10.0 does not limit a batch', consumer({}, '0.10.0'), 'risky', `${SESSION}=30000`, `${RECORDS}=130`],
  [
    'a rejected session timeout',
    consumer({ [SESSION]: 5000, [RECORDS]: 5000 }),
    'risky',
    `assumes ${SESSION}=6000`,
    `${RECORDS}=1400`,
  ],
  ['0.9 cannot limit a batch', consumer({}, '0.9'), 'risky', `${SESSION}=30000`, 'Upgrade to Kafka 0.10.1.'],
])

test('a fix names the session timeout if that limits the batch', async () => {
  const outcome = await examine('processing', consumer({ ...cooperative, [POLL]: 30_000, [SESSION]: 6000 }))
  expect(outcome?.withFix?.[0]).toContain(
    `one batch (2.8 s) plus one heartbeat interval (3 s) must also fit into ${SESSION}=6000`,
  )
})

testCheck('crash', [
  ['the default of 2.8', consumer({}, '2.8'), 'fine', `${SESSION}=10000`],
  ['a session just under a minute', consumer({ [SESSION]: 57_000 }), 'fine'],
  ['a long session', consumer({ [SESSION]: 300_000 }), 'notable', '', `${SESSION}=60000`],
  ['the consumer protocol', consumer(newProtocol), 'fine', `group.consumer.${SESSION}=45000`],
  ['a consumer that never joins', consumer({ [SESSION]: 5000 })],
])
