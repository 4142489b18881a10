// The order of the lines, their times, and the words of a message as evidence.

import fc from 'fast-check'
import { expect, test } from 'vitest'
import { diagnosisOf } from '../../../src/tools/diagnose/diagnosis.ts'
import { weighEvidence } from '../../../src/tools/diagnose/evidence.ts'
import { readLog } from '../../../src/tools/diagnose/readLog.ts'
import { sampledRuns } from '../../support/sample.ts'
import '../../support/propertySeed.ts'
import { errors } from './samples.ts'

const RUNS = { numRuns: sampledRuns(120) }
const timed = (lines) => lines.map((line, n) => `12:00:${10 + n} ${line}`)
const diagnose = (lines) => diagnosisOf(readLog(lines.join('\n')))

/** The causes of the whole text, the most likely one first. */
function ranked(lines) {
  const log = readLog(lines.join('\n'))
  const { causesOf, scoreOf } = weighEvidence(log)
  return [...new Set(log.occurrences.flatMap(causesOf))].toSorted((a, b) => scoreOf(b) - scoreOf(a))
}
const placeOf = (id, lines) => [...ranked(lines), id].indexOf(id)
const isMovedDown = (id, lines) => weighEvidence(readLog(lines.join('\n'))).scoreOf(id) < 0

const java = (text) => `[Producer clientId=p] ${text}`
const cancelled = (api, node) =>
  java(
    `Cancelled in-flight ${api} request with correlation id 9 due to node ${node} being disconnected (elapsed time since creation: 1400ms, elapsed time since send: 1400ms, throttle time: 0ms, request timeout: 30000ms)`,
  )
const refused = (node, host = 'b') =>
  java(`Connection to node ${node} (${host}/192.0.2.8:9092) could not be established. Node may not be available.`)
const rd = (node, text) => {
  const name = `b${Math.abs(node)}:9092/${node < 0 ? 'bootstrap' : node}`
  return `FAIL|rdkafka#producer-1| [thrd:${name}]: ${name}: ${text}`
}
const python = (node, state) =>
  `kafka.conn <BrokerConnection node_id=${node < 0 ? 'bootstrap-0' : node} host=b${node}:9092 <${state}> [IPv4 ('192.0.2.8', 9092)]>`
const EXPIRING = 'TimeoutException: Expiring 6 record(s) for t-2:120000 ms has passed since batch creation'

// For each client: the lines that show a connection to a node, and those that show a failed attempt. Node -1 is a bootstrap server.
// biome-ignore format: a line of a log is one line.
const clients = [
  {
    proofs: [(n) => cancelled('PRODUCE', n), (n) => cancelled('METADATA', n), (n) => java(`Completed connection to node ${n}. Fetching API versions.`)],
    failures: [
      refused,
      (n) => java(`Connection to node ${n} (localhost/127.0.0.1:9092) could not be established.`),
      (n) => java(`Error connecting to node b:9092 (id: ${n} rack: null) java.net.UnknownHostException: b`),
      (n) => java(`Disconnecting from node ${n} due to socket connection setup timeout. The timeout value is 9000 ms.`),
    ],
  },
  {
    proofs: [(n) => rd(n, 'Disconnected (after 41200ms in state UP)')],
    failures: [
      (n) => rd(n, 'Connect to ipv4#192.0.2.8:9092 failed: Connection refused (after 1ms in state CONNECT)'),
      (n) => rd(n, `Failed to resolve 'b${n}:9092': Name or service not known (after 12ms in state CONNECT)`),
      (n) => rd(n, 'Connection setup timed out in state CONNECT (after 30010ms in state CONNECT)'),
    ],
  },
  {
    proofs: [(n) => `${python(n, 'connecting')}: Connection complete.`],
    failures: [(n) => `Connect attempt to ${python(n, 'connecting')} returned error 111. Disconnecting.`],
  },
  {
    proofs: [(n) => `[sarama] Connected to broker at b${n}:9092 (${n < 0 ? 'unregistered' : `registered as #${n}`})`],
    failures: [(n) => `[sarama] Failed to connect to broker b${n}:9092: dial tcp 192.0.2.8:9092: connect: connection refused`],
  },
]

const incidents = fc.constantFrom(...clients).chain(({ proofs, failures }) =>
  fc.record({
    proof: fc.constantFrom(...proofs),
    failure: fc.constantFrom(...failures),
    node: fc.integer({ min: 0, max: 1005 }),
    between: fc.array(fc.constant('INFO working'), { maxLength: 5 }),
    repeats: fc.integer({ min: 1, max: 4 }),
    withTimes: fc.constantFrom(timed, (lines) => lines),
  }),
)
const logOf = ({ failure, node, between, repeats, withTimes }, first) =>
  withTimes([first, ...between, ...Array(repeats).fill(failure(node))])

test('a wrong address ranks lower after a connection to the same node, and is not among the first 3', () =>
  fc.assert(
    fc.property(incidents, (incident) => {
      const lines = logOf(incident, incident.proof(incident.node))
      expect(placeOf('advertised', lines)).toBeGreaterThan(placeOf('advertised', logOf(incident, 'INFO working')))
      for (const id of ['advertised', 'dns', 'bootstrap']) expect(ranked(lines).slice(0, 3)).not.toContain(id)
      expect(diagnose(lines).summary).toContain('had an open connection in line 1')
    }),
    RUNS,
  ))

test('a bootstrap connection or one to another node does not move a wrong address down', () =>
  fc.assert(
    fc.property(incidents, fc.boolean(), (incident, isBootstrap) => {
      const first = incident.proof(isBootstrap ? -1 : incident.node + 1)
      const lines = logOf(incident, first)
      expect(isMovedDown('advertised', lines)).toBe(false)
      // A line that is an error itself has causes of its own.
      if (readLog(first).occurrences.length === 0)
        expect(ranked(lines)).toEqual(ranked(logOf(incident, 'INFO working')))
    }),
    RUNS,
  ))

test.each(clients)(
  'without times, a failure does not continue the line of a bootstrap connection: %#',
  ({ proofs, failures }) => {
    for (const proof of proofs)
      for (const failure of failures) expect(ranked([proof(-1), failure(0)])).toContain('advertised')
  },
)

test('the times decide the order if the newest line is first', () =>
  fc.assert(
    fc.property(incidents, (incident) => {
      const lines = logOf({ ...incident, withTimes: timed }, incident.proof(incident.node))
      expect(ranked(lines.toReversed())[0]).toBe(ranked(lines)[0])
    }),
    RUNS,
  ))

test('a cause that the text excludes is not among the first 3, of the text or of a message', () => {
  const facts = ['Cluster ID: abc', 'Successfully joined group', cancelled('PRODUCE', 1), refused(1), EXPIRING]
  const texts = fc.shuffledSubarray(errors, { minLength: 1, maxLength: 3 }).map((some) => some.map(({ text }) => text))
  fc.assert(
    fc.property(fc.subarray(facts), texts, (before, after) => {
      const lines = [...before, ...after]
      const lists = [ranked(lines), ...diagnose(lines).matches.map(({ causes }) => causes.map(({ id }) => id))]
      const { scoreOf } = weighEvidence(readLog(lines.join('\n')))
      for (const list of lists) expect(list.slice(0, 3).filter((id) => scoreOf(id) < 0)).toEqual([])
    }),
    { numRuns: sampledRuns(300) },
  )
})

const duplicate = (time) =>
  `${time} [BrokerLifecycleManager id=5] Unable to register broker 5 because the controller returned error DUPLICATE_BROKER_REGISTRATION`
const call = (name, cause) => [`Call(callName=${name}, deadlineMs=1, tries=1) timed out at 2 after 1 attempt(s)`, cause]
const dropped = (name) =>
  `Caused by: org.apache.kafka.common.errors.DisconnectException: Cancelled ${name} request with correlation id 3 due to node 7 being disconnected`
const raft = (text) => text.replace('Producer clientId=p', 'RaftManager id=1')

// biome-ignore format: a case is one line.
test.each([
  ['a connection after the failure', timed([refused(1, 'localhost').replace('192.0.2.8', '127.0.0.1'), cancelled('PRODUCE', 1)]), 'advertised', []],
  ['a handshake without a response', [cancelled('API_VERSIONS', 1), refused(1).replace('192.0.2.8', '127.0.0.1')], 'advertised', []],
  ['a connection of another client', [cancelled('PRODUCE', 1).replace('=p', '=q'), refused(1).replace('192.0.2.8', '127.0.0.1')], 'advertised', []],
  ['a node with another address than before', [java('Resetting offset for partition t-0 to position FetchPosition{offset=1, currentLeader=LeaderAndEpoch{leader=Optional[a:9092 (id: 1 rack: null)], epoch=0}}.'), refused(1, 'localhost').replace('192.0.2.8', '127.0.0.1')], 'advertised', []],
  ['a heartbeat to the same broker', [cancelled('HEARTBEAT', 2147483646), refused(1)], 'broker-down', ['advertised']],
  ['a controller that was reached', [cancelled('FETCH', 2), refused(2)].map(raft), 'controller-stopped', ['controller-address']],
  ['an expired batch beside a failed connection', [refused(1), EXPIRING], 'advertised', ['too-fast']],
  ['an expired batch after a lost connection', [cancelled('PRODUCE', 1), refused(1), EXPIRING], 'broker-down', ['too-fast', 'advertised']],
  ['a registration that fails for 6 s', ['23:59:57', '00:00:03'].map(duplicate), 'quick-restart', []],
  ['a registration that fails for 40 s', ['23:59:57', '00:00:37'].map(duplicate), 'same-node-id', ['quick-restart']],
  ['2 quick restarts', [duplicate('12:00:00'), '12:00:08 Successfully registered broker 5 with broker epoch 9', duplicate('12:30:00')], 'quick-restart', []],
  ['a session of ZooKeeper before', ['Session establishment complete on server z/192.0.2.1:2181', 'ZooKeeperClientTimeoutException: Timed out waiting for connection while in state: CONNECTING'], 'zookeeper', ['zookeeper-address']],
  ['a change that a broker has received', call('deleteTopics', dropped('deleteTopics')), 'no-majority', ['bootstrap']],
  ['a change without a response', [cancelled('CREATE_TOPICS', 1).replaceAll('1400', '30001').replace('Producer', 'AdminClient')], 'no-majority', []],
  ['a call that only reads', call('describeTopics', dropped('describeTopics')), 'broker-paused', ['no-majority']],
  ['a call to a known leader', ['Timed out waiting for a node assignment. Call: listOffsets(api=LIST_OFFSETS)'], 'advertised', ['bootstrap', 'no-majority']],
  ['a commit of read records', ['Timeout of 60000ms expired before successfully committing offsets {t-0=OffsetAndMetadata{offset=7, leaderEpoch=0}}'], 'broker-down', ['no-coordinator']],
  ['a throttled request', [cancelled('PRODUCE', 1).replace('time: 0ms', 'time: 900ms'), EXPIRING], 'quota', []],
])('%s', (_, lines, first, excluded) => {
  expect(ranked(lines)[0]).toBe(first)
  expect(ranked(lines).slice(0, 3).filter((id) => excluded.includes(id))).toEqual([])
})

test.each([
  '[Consumer clientId=c] Node 2 sent an incremental fetch response with throttleTimeMs = 412 for session 7',
  'org.apache.kafka.common.errors.ThrottlingQuotaExceededException: The throttling quota has been exceeded.',
  'DEBUG Channel throttled for sensor (Produce-:app). Delay time: (812)',
  '[sarama] broker/2 *sarama.ProduceResponse throttled 1.2s',
  'level=info msg="broker is throttling us in response" broker=2 req=Fetch throttle_millis=900',
  '<KafkaConnection node_id=1>: ProduceResponse throttled by broker (900 ms)',
  'Broker: Throttling quota has been exceeded',
  'KafkaJSProtocolError: The throttling quota has been exceeded',
  '[89] Throttling Quota Exceeded',
])('“%s” is about a quota', (line) => expect(ranked([line])).toEqual(['quota']))
