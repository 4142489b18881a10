// A release that Kafka publishes after this version of the lab, at each place that accepts a release.

import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, onTestFinished, test } from 'vitest'
import { readInput } from '../../../src/analysis/configFiles/read.ts'
import { kafkaVersionIn, knownPatchOf, substituteOf } from '../../../src/base/kafka/versions.ts'
import { fromFile, toFile } from '../../../src/base/scenario/file.ts'
import { labOf } from '../../../src/base/scenario/labs.ts'
import { decode, encode } from '../../../src/base/scenario/link/link.ts'
import { parse, run } from '../../../src/entry/library/index.ts'
import { quickReport } from '../../../src/tools/doctor/buildReport.ts'

const NOTE = 'Kafka 3.9.7 is not known, so it is treated as 3.9.2, the newest known patch of 3.9.'
const WARNING = 'Warning: Kafka 5.0.1 is newer than all known releases, so it is treated as 4.4.0.'

// biome-ignore format: a compact table.
test.each([
  ['4.3.2', undefined], ['4.3', undefined], ['4.3.3', '4.3.2'], ['4.4.1', '4.4.0'], ['0.10.2.5', '0.10.2.2'],
  ['4.5', '4.4.0'], ['4.10.2', '4.4.0'], ['5.0.1', '4.4.0'],
])('the substitute of %s is %s', (version, substitute) => {
  expect(substituteOf(version)).toBe(substitute)
  expect(knownPatchOf(version)).toBeDefined()
})

test.each(['3.10', '3.10.1', '0.7', '0.10.3', '2.9.0', '3.9.1.1', '3.9.01', '39.0', '22.04'])(
  '%s cannot exist',
  (version) => expect(knownPatchOf(version)).toBeUndefined(),
)

test('a version of Confluent Platform is not taken for a later Kafka', () =>
  expect(['7.6.1-ccs', '7.6.1-ce'].map(kafkaVersionIn)).toEqual([undefined, undefined]))

test.each([
  ['2.7.9', '2.7.2'],
  ['2.6.9', '2.6.3'],
])('%s has the fixes of %s', (unknown, known) => {
  const { behaviorOf } = labOf({ lab: 'requests' })
  expect(behaviorOf(unknown)).toEqual(behaviorOf(known))
})

describe.each(['client', 'requests', 'failover', 'quorum', 'replication', 'groups'])('the %s lab', (lab) => {
  const scenarioOf = (...versions: string[]) =>
    parse({ ...labOf({ lab }).blank, variants: versions.map((kafka) => ({ kafka })) })

  test('runs unknown releases as known ones, and says so', () => {
    const [unknown, known] = [scenarioOf('3.9.7', '5.0.1'), scenarioOf('3.9.2', '4.4.0')].map((each) => run(each))
    expect(unknown.variants.map(({ measures }) => measures)).toEqual(known.variants.map(({ measures }) => measures))
    expect(unknown.caveats).toEqual(expect.arrayContaining([NOTE, expect.stringContaining(WARNING)]))
    expect(String(known.caveats)).not.toContain('treated as')
  })

  test('keeps them in files and links', () => {
    const scenario = scenarioOf('3.9.7', '5.0.1')
    const kept = { scenario: { variants: [{ kafka: '3.9.7', name: 'Kafka 3.9.7' }, { kafka: '5.0.1' }] } }
    expect(fromFile(toFile(scenario))).toMatchObject(kept)
    expect(decode(encode(scenario))).toMatchObject(kept)
  })
})

const compose = (image: string) => `services:\n  k:\n    image: ${image}\n    environment:\n      KAFKA_NODE_ID: 1\n`

test.each([
  [compose('apache/kafka:3.9.7'), '3.9.7', 1],
  [compose('apache/kafka:6.0.0'), '6.0.0', 1],
  [compose('confluentinc/cp-kafka:8.5.0'), '4.5', 1],
  [compose('example/kafka:7.5.0'), '4.4', 0],
  ['INFO Kafka version: 4.5.0\nacks=all\nlinger.ms=5', '4.5.0', 1],
])('the configuration check reads %j as %s', (text, kafka, caveats) => {
  const report = quickReport(readInput(text, {}), {})
  expect([report.kafka, report.caveats?.length ?? 0, report.failures]).toEqual([kafka, caveats, []])
})

describe('the command line', () => {
  function outputOf(command: string, input = ''): string {
    const env = { ...process.env, JAVA_HOME: 'no-java' }
    const args = ['scripts/cli.mjs', ...command.split(' ')]
    const { stdout, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8', input, env })
    return `${stdout} ${stderr}`.replace(/\s+/g, ' ')
  }
  const log = 'Kafka version: 3.9.7\nTimeoutException: Topic t not present in metadata after 60000 ms.'

  test.each([
    ['run two-dead-of-three --kafka 3.9.7', '', NOTE],
    ['verify two-dead-of-three --kafka 5.0.1 --require blocked<60s', '', WARNING],
    ['sweep two-dead-of-three --vary kafka=3.9.7,4.4 --require blocked<60s', '', NOTE],
    ['check --variant 3.9.7 --schedule p', '', NOTE],
    ['doctor - --component topic --kafka 3.9.7', 'min.insync.replicas=2', NOTE],
    [
      'doctor - --component topic --kafka 4.4 --to 5.0.1 --format json',
      'min.insync.replicas=2',
      `"failures": [], "caveats": [ "${WARNING}`,
    ],
    ['diagnose -', log, NOTE],
  ])('%s', (command, input, says) => expect(outputOf(command, input)).toContain(says))

  test.each([
    ['3.9.7', '--kafka 3.9', NOTE],
    ['3.9.7', '--same-release', NOTE],
    ['5.0.1', '--same-release', WARNING],
  ])('confirm with the jars of %s and %s gets as far as the search for Java', (release, option, says) => {
    const home = mkdtempSync(join(tmpdir(), 'jars-'))
    onTestFinished(() => rmSync(home, { recursive: true }))
    writeFileSync(join(home, `kafka_2.13-${release}.jar`), '')
    const output = outputOf(`confirm killed-or-shut-down --variant 1 --kafka-home ${home} ${option}`)
    expect(output).toContain(says)
    expect(output).toContain('A real run needs a JDK')
  })
})
