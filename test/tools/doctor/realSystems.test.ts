// What the check says where Kafka, a chart or a client does more than a run shows.

import { expect, test } from 'vitest'
import { readInput } from '../../../src/analysis/configFiles/read.ts'
import { diagnose, parse } from '../../../src/entry/library/index.ts'
import { timeoutAdviceFor } from '../../../src/labs/quorum/scenario/advice.ts'
import { command } from '../../support/command.ts'

async function outputOf(line, input) {
  const { stdout, stderr } = await command(line, input)
  return `${stdout} ${stderr}`.replace(/\s+/g, ' ')
}

const CONTROLLER = `process.roles=controller
node.id=1
controller.quorum.voters=1@a:9093,2@b:9093,3@c:9093
controller.listener.names=CONTROLLER
listeners=CONTROLLER://:9093
`

const CHART = `image: { repository: bitnami/kafka, tag: 4.0.0-debian-12-r1 }
controller: { replicaCount: 3 }
overrideConfiguration: { default.replication.factor: 3, min.insync.replicas: 2 }
`

test('a shorter request timeout comes with the speed that the link needs', async () => {
  expect(await outputOf('doctor - --kafka 3.9', CONTROLLER)).toContain('its link needs about 8.4 MB/s')
  const run = 'run one-lost-answer --quick --kafka 4.4 --set controller.quorum.request.timeout.ms=1s'
  expect(await outputOf(run, '')).toContain('its link needs about 1 MB/s')
})

test.each([
  ['3.7', '\\d+ elections'],
  ['3.9', '\\d+ elections'],
  ['4.4', 'no elections'],
])('in Kafka %s, a late retry misses a fetch timeout of two request timeouts', async (kafka, elections) => {
  const output = await outputOf(
    `doctor - --verbose --kafka ${kafka}`,
    `${CONTROLLER}controller.quorum.request.timeout.ms=1000`,
  )
  expect(output).toMatch(new RegExp(`can cause 1 fetch timeout and ${elections}`))
  expect(output).toContain('3 of 76 lost responses in Kafka 3.7.2, and for 15 of 76 in 4.4.0')
})

test('an election between followers first opens a connection', () => {
  const scenario = parse({ lab: 'quorum', world: { latency: 150 }, variants: [{ kafka: '4.4' }] })
  const check = timeoutAdviceFor(scenario, 0).find(({ rule }) => rule === 'election')
  expect(check).toMatchObject({ holds: false, description: expect.stringContaining('up to 1350 ms') })
})

test('the chart creates a topic with one replica, unless its values say otherwise', () => {
  const replicasWith = (common) =>
    readInput(`${CHART}provisioning: { enabled: true, ${common} topics: [{ name: orders }] }`)
      .facts.filter(({ kind }) => kind === 'new topic')
      .map(({ replicas }) => replicas)
  expect([replicasWith(''), replicasWith('replicationFactor: 3,')]).toEqual([[1], [3]])
})

test.each([
  ['', true],
  ['brokerRackAwareness: { enabled: false }', true],
  ['brokerRackAwareness: { enabled: true }', false],
])('the chart gives its brokers racks only on request: %s', async (line, lacksRacks) => {
  const { stdout } = await command('doctor - --format json', CHART + line)
  expect(stdout.includes('placement=kafka+without+racks')).toBe(lacksRacks)
})

test('the note on idempotence says that librdkafka rejects more than 5 requests in flight', async () => {
  const file = 'bootstrap.servers=a:9092,b:9092\nmessage.timeout.ms=60000\nmax.in.flight.requests.per.connection=10'
  expect(await outputOf('doctor - --verbose', file)).toContain('lower max.in.flight.requests.per.connection to 5')
})

test('a no-break space in YAML is named', async () => {
  const file = 'spring:\n  kafka:\n    producer:\u00a0x\n      acks: 1\n'
  expect(await outputOf('doctor -', file)).toContain('no-break space')
})

test('a file that repeats a key 40,000 times is read within the time limit of a test', () => {
  const { sections } = readInput('acks=1\n'.repeat(40_000), { name: 'producer.properties' })
  expect(sections[0].entries.at(-1)).toMatchObject({ key: 'acks', value: '1' })
})

test('the diagnosis recognizes the election of a controller', async () => {
  const line =
    '[2026-05-12 08:03:27,130] INFO [RaftManager id=7] Completed transition to CandidateState(localId=7, epoch=42) from ProspectiveState(epoch=41) (org.apache.kafka.raft.QuorumState)'
  expect(JSON.stringify(await diagnose(line))).toContain('A controller starts an election')
})
