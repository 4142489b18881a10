// Law: a log gives the same diagnosis with either ID of the connection to a coordinator. For broker 1, that ID is
// 2147483646 up to Kafka 4.3, and +1 since 4.4.

import fc from 'fast-check'
import { expect, test } from 'vitest'
import { INT_MAX } from '../../../src/base/kafka/settings/numberLimits.ts'
import { diagnosisOf } from '../../../src/tools/diagnose/diagnosis.ts'
import { readLog } from '../../../src/tools/diagnose/readLog.ts'
import { sampledRuns } from '../../support/sample.ts'
import '../../support/propertySeed.ts'

const TIMEOUT = 'Disconnecting from node ID due to request timeout.'
const REFUSED = 'Connection to node ID (b/192.0.2.8:9092) could not be established. Node may not be available.'
const LINES = [
  TIMEOUT,
  REFUSED,
  REFUSED.replace('b/192.0.2.8', 'localhost/127.0.0.1'),
  REFUSED.replace('ID', 'BROKER'),
  'Node ID disconnected.',
  'Client requested disconnect from node ID',
  'Completed connection to node ID. Fetching API versions.',
  'Connection to node ID is throttled for 900 ms until timestamp 1741079772345',
  'Connection to node ID (b/192.0.2.8:9092) terminated during authentication.',
  'Disconnecting from node ID due to socket connection setup timeout. The timeout value is 9000 ms.',
  'Error connecting to node b:9092 (id: ID rack: null isFenced: false) java.net.UnknownHostException: b',
  'Discovered group coordinator b:9092 (id: ID rack: null isFenced: false)',
  'Successfully joined group with generation 3',
  'Group coordinator b:9092 (id: ID rack: null isFenced: false) is unavailable or invalid due to cause: coordinator unavailable.',
  'Cancelled in-flight HEARTBEAT request with correlation id 9 due to node ID being disconnected (elapsed time since creation: 30001ms, elapsed time since send: 30001ms, throttle time: 0ms, request timeout: 30000ms)',
  'DisconnectException: Cancelled describeConsumerGroups request with correlation id 3 due to node ID being disconnected',
  'NetworkException: Disconnected from node ID',
]

function diagnose(lines: readonly string[], broker: number, id: string) {
  const text = lines.map((line, n) => `12:00:${10 + n} WARN [Consumer clientId=c, groupId=g] ${line}`).join('\n')
  return diagnosisOf(readLog(text.replace(/\bID\b/g, id).replaceAll('BROKER', String(broker))))
}

function expectSameDiagnosis(lines: readonly string[], broker: number): void {
  expect(diagnose(lines, broker, `+${broker}`)).toEqual(diagnose(lines, broker, String(INT_MAX - broker)))
}

test.each(LINES)('%s', (line) => expectSameDiagnosis([line], 1))

test('several lines', () =>
  fc.assert(
    fc.property(fc.shuffledSubarray(LINES, { minLength: 2, maxLength: 4 }), fc.nat(1005), expectSameDiagnosis),
    { numRuns: sampledRuns(300) },
  ))

test('a plus sign stands for a coordinator, and not for a bootstrap server', () =>
  expect([TIMEOUT, REFUSED].map((line) => diagnose([line], 1, '+1').matches[0])).toMatchObject([
    { message: { id: 'coordinator-request-timeout' }, stated: { node: 1 } },
    { message: { id: 'connection-broker' }, stated: { node: 1 } },
  ]))
