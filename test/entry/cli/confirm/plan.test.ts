import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { realFailover } from '../../../../src/entry/cli/confirm/failover.ts'
import { storedRecords, writeConfiguration } from '../../../../src/entry/cli/confirm/files.ts'
import { realGroups } from '../../../../src/entry/cli/confirm/groups.ts'
import { findJava } from '../../../../src/entry/cli/confirm/installation.ts'
import { listRealRunObstacles } from '../../../../src/entry/cli/confirm/obstacles.ts'
import { command } from '../../../support/command.ts'
import { scenarioIn } from './scenarioIn.ts'

function folderWith(files) {
  const folder = mkdtempSync(join(tmpdir(), 'confirm-test-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(join(folder, path, '..'), { recursive: true })
    writeFileSync(join(folder, path), text)
  }
  return folder
}

async function planOf(lab, faults, config = {}) {
  const scenario = await scenarioIn({
    lab,
    world: { faults: faults.map(([kind, at, until]) => ({ kind, node: 1, at, until })) },
    variants: [{ kafka: '4.4', config }],
  })
  return (lab === 'groups' ? realGroups : realFailover).planOf(scenario, 0, 100)
}

// biome-ignore format: a case is one line.
test.each([
  ['a kill without an end', 'failover', [['kill', 5]], '5 broker-1 SIGKILL'],
  ['a restart', 'failover', [['restart', 5]], '5 broker-1 SIGTERM, 5 broker-1 start'],
  ['a kill during a shutdown', 'failover', [['shut down', 5, 9], ['kill', 6, 9]], '5 broker-1 SIGTERM, 6 broker-1 SIGKILL, 9 broker-1 start'],
  ['overlapping pauses', 'failover', [['pause', 5, 20], ['pause', 6, 9]], '5 broker-1 SIGSTOP, 6 broker-1 SIGSTOP, 20 broker-1 SIGCONT'],
  ['a crash and a new start', 'groups', [['crash', 5, 9]], '5 member-1 SIGKILL, 9 clients join 2 consumer-002'],
  ['a late consumer that hangs', 'groups', [['start', 5], ['slow batch', 9]], '5 clients join 1 consumer-002, 9 clients slow 1 100'],
  ['a close without leaving', 'groups', [['close without leaving', 5]], '5 member-1 vanish 1'],
])('the steps of %s', async (_, lab, faults, expected) => {
  const steps = (await planOf(lab, faults)).steps.filter(({ at }) => at >= 0)
  expect(steps.map(({ at, process, does, line = does }) => `${at} ${process} ${line}`).join(', ')).toBe(expected)
})

test('each setting goes to its component, and all addresses are on loopback', async () => {
  const folder = folderWith({})
  const plan = await planOf('failover', [], { acks: 1, 'min.insync.replicas': 2, 'broker.session.timeout.ms': 6000 })
  await writeConfiguration(folder, {
    ...plan,
    producer: { ...plan.producer, 'bootstrap.servers': 'other.invalid:9092' },
  })
  const read = (name) => readFileSync(join(folder, name), 'utf8')
  expect(read('topic.properties')).toBe('min.insync.replicas=2\n')
  expect(read('producer.properties')).toMatch(/^acks=1\nbootstrap.servers=\S+\n$/)
  expect(read('controller-0.properties')).toContain('broker.session.timeout.ms=6000')
  const all = readdirSync(folder)
    .filter((name) => name.includes('.'))
    .map(read)
    .join('')
  expect([...new Set(Array.from(all.matchAll(/([\w.]*):\d+/g), ([, host]) => host))]).toEqual(['127.0.0.1'])
})

test('the log of the newest leader counts, and not the longer one of the old leader', () => {
  const folder = folderWith({
    'broker-0/records-0/leader-epoch-checkpoint': '0\n1\n0 0\n',
    'broker-0/records-0/0.log': 'record 0;\0record 1;\0record 2;',
    'broker-1/records-0/leader-epoch-checkpoint': '0\n2\n0 0\n1 1\n',
    'broker-1/records-0/0.log': 'record 0;\0record 3;',
  })
  expect(storedRecords(folder, 3, 0)).toEqual(['0', '3'])
})

test.each([
  ['two-dead-of-three', '4.4.0', 'Only Broker failover and Consumer groups'],
  ['killed-or-frozen', '3.9.1', 'It is for Kafka 4.4, but the jars are from Kafka 3.9.1'],
  ['killed-or-frozen', '3.6.2', 'has Kafka 3.6.2. Use an unpacked Kafka 3.7'],
  ['killed-or-frozen', 'none', 'has no kafka_2.13-VERSION.jar'],
  ['killed-or-frozen --set latency=50', '4.4.0', 'A real run on one computer cannot add a latency of 50 ms'],
  ['killed-or-frozen --set zones=3 --set zoneLatency=40', '4.4.0', 'cannot add a latency of 40 ms between zones'],
  ['killed-or-frozen --runs 0', '4.4.0', '--runs must be a whole number from 1'],
  ['follower-fails --variant 2', '4.4.0', 'needs root'],
  ['my-crash --set partitions=500', '4.4.0', 'it has 500 partitions, and the limit is 100'],
  ['my-crash --until 1h', '4.4.0', 'The run is too long'],
])('confirm %s does not start with the jars of %s', async (line, release, says) => {
  const home = folderWith({ [`libs/kafka_2.13-${release}.jar`]: '' })
  const result = await command(['confirm', ...line.split(' '), '--kafka-home', home])
  expect(result).toEqual({ code: 2, stdout: '', stderr: expect.stringContaining(says) })
})

test('a missing Java gets 1 sentence', () => {
  expect(() => findJava({ JAVA_HOME: folderWith({}) })).toThrow(/^A real run needs a JDK .* has no Java\.$/)
})

test.each([
  [1, true],
  [2, false],
])('a restart of consumer %i in a pause of consumer 1 is an obstacle: %s', async (consumer, isObstacle) => {
  const faults = [
    { kind: 'pause consumer', consumer: 1, at: 5000, until: 30_000 },
    { kind: 'crash', consumer, at: 8000, until: 12_000 },
  ]
  const scenario = await scenarioIn({
    lab: 'failover',
    world: { workload: { consumers: 2 }, faults },
    variants: [{ kafka: '4.4' }],
  })
  const obstacles = listRealRunObstacles(scenario, 0, realFailover, realFailover.planOf(scenario, 0, 60_000), '4.4.0')
  expect(obstacles.includes('The scenario starts a process while it is paused, which a real run cannot do.')).toBe(
    isObstacle,
  )
})
