import { spawnSync } from 'node:child_process'
import { describe, expect, test } from 'vitest'
import { describeReleaseBasis } from '../../../src/analysis/results/notes/releaseBasis.ts'
import { releaseById } from '../../../src/base/kafka/releases.ts'
import { settingKeys } from '../../../src/base/kafka/settings/form.ts'
import { missingClientProblem, settingOf } from '../../../src/base/kafka/settings/settings.ts'
import { exactVersions, minorOf, seriesOf } from '../../../src/base/kafka/versions.ts'
import { fromFile, toFile } from '../../../src/base/scenario/file.ts'
import { allPresets } from '../../../src/base/scenario/findPreset.ts'
import { componentOf, labOf } from '../../../src/base/scenario/labs.ts'
import { decode, encode, withChecksum } from '../../../src/base/scenario/link/link.ts'
import { describeProblem } from '../../../src/base/scenario/parse/reader.ts'
import { parseKafkaVersion, parseKernelVersion } from '../../../src/base/scenario/parse/versions.ts'
import { withOptions } from '../../../src/entry/cli/scenarioOptions.ts'
import { readGolden } from '../../support/golden.ts'
import { runOf } from '../../support/run.ts'
import { transcript } from '../../support/transcript.ts'

function parsed(lab: string, input: unknown): string {
  const result = parseKafkaVersion(input, '', labOf({ lab }))
  return 'value' in result ? result.value : describeProblem(result.problem)
}

describe('Kafka versions', () => {
  // biome-ignore format: a compact table.
  test.each([
    ['0.10', '0.10'], [0.1, '0.10'], [3, '3.0'], [2.8, '2.8'], ['v3.5', '3.5'], [' Kafka 3.5 ', '3.5'], ['3.5.x', '3.5'],
    ['kafka_2.13-3.5.1', '3.5.1'], ['kafka_2.9.2-0.8.2.1.tgz', '0.8.2.1'], ['kafka-clients-3.9.0.jar', '3.9.0'],
    ['KIP-601 draft', 'kip-601-draft'],
  ])('%s is %s', (input, id) => expect(parsed('client', input)).toBe(id))

  test.each([
    ['client', '3.5.1.1', 'Kafka 3.5.1.1 is not known. Use 3.5.0, 3.5.1 or 3.5.2.'],
    ['client', '3.10', 'Kafka 3.10 is not known. Use a version from 0.8.2 to 4.4'],
    ['client', '0.8.1', 'Kafka 0.8.1 is too old for this lab.'],
    ['client', 'newest', '"newest" is not known.'],
    ['quorum', '3.6.1', 'does not check whether it still has a majority'],
    ['replication', '2.0.1', 'Kafka 2.0.1 is not supported.'],
  ])('the %s lab refuses %s', (lab, input, says) => expect(parsed(lab, input)).toContain(says))

  test('the client labs accept every recorded release since 0.8.2', () => {
    const recorded: string[] = JSON.parse(readGolden('settings.json')).releases.slice(1)
    expect(recorded.map((version) => parsed('requests', version))).toEqual(recorded)
  })

  test.each([
    ['client', '0.10', 'recorded behavior of 0.10.2.2.'],
    ['client', '0.10.1.0', 'recorded behavior of 0.10.1.1.'],
    ['client', '2.4.0', 'recorded behavior of 2.4.0.'],
    ['client', '2.4', 'recorded behavior of 2.6.0.'],
    ['client', '3.1.0', 'recorded behavior of 3.1.2, except for “Start of CHECKING_API_VERSIONS”.'],
    ['requests', '4.0.1', 'recorded behavior of 4.4.0, except for “Memory of a batch that expires in flight”.'],
    ['quorum', '3.9.0', 'recorded behavior of 3.9.0.'],
    ['quorum', '3.9', 'recorded behavior of 3.9.1.'],
    ['replication', '1.1.0', 'rules of 1.1.'],
  ])('in the %s lab, %s is simulated with the %s', (lab, kafka, basis) =>
    expect(describeReleaseBasis(labOf({ lab }), kafka)).toBe(`Kafka ${kafka} is simulated with the ${basis}`),
  )

  test.each(['send', 'produce', 'consumer', 'admin', 'quorum', 'replication'])(
    'each release and patch release has a transcript of the workload %s',
    (kind) => {
      const [{ scenario: preset }] = allPresets().filter(({ scenario }) => scenario.world.workload.kind === kind)

      const { releases } = labOf(preset)
      const short = { ...preset, until: preset.until === 'auto' ? 2000 : Math.min(preset.until, 2000), variants: [] }
      for (const kafka of new Set([...exactVersions, ...exactVersions.map(minorOf)])) {
        const changed = withOptions(short, { kafka: [kafka] })
        const isRefused =
          !releaseById(kafka, releases) || !!missingClientProblem(kafka, componentOf(preset.world.workload))
        expect('problems' in changed, kafka).toBe(isRefused)
        if ('scenario' in changed) expect(transcript(runOf(changed.scenario))).toContain(`== Kafka ${kafka}\n`)
      }
    },
  )
})

describe('Linux versions', () => {
  test.each([
    ['5.15', '5.15', 6, 0],
    ['4.18.0-553.el8', '4.18.0', 6, 0],
    ['5.15.0-91-generic', '5.15.0', 6, 0],
    ['3.2', '3.2', 5, 0],
    ['6.10', '6.10', 6, 4],
    ['6.8.0-3-2', '6.8.0', 3, 2],
  ])('a link with kernel=%s', (text, release, synRetries, linearTimeouts) =>
    expect(decode(withChecksum(`c1.e.two-dead.1&kernel=${text}&v1.kafka=v3.5.1`))).toMatchObject({
      scenario: { world: { kernel: { release, synRetries, linearTimeouts } }, variants: [{ kafka: '3.5.1' }, {}] },
    }),
  )

  test.each(['2.4', '5.25', '22.04', 'ubuntu'])('%s is refused', (text) =>
    expect(parseKernelVersion(text, '')).toMatchObject({ problem: { what: `"${text}" is not known.` } }),
  )
})

test('versions survive a link, and a file that has them as numbers', () => {
  const changed = withOptions(labOf({ lab: 'client' }).blank, { kafka: ['0.10', '3.5.1'], kernel: '3.10' })
  if ('problems' in changed) throw new Error(changed.problems[0].what)
  expect(fromFile(toFile(changed.scenario).replace(/"(\d\.10)"/g, '$1'))).toEqual(changed)
  expect(decode(encode(changed.scenario))).toMatchObject(changed)
})

test('the command line takes several Kafka versions and a kernel', () => {
  const args = 'scripts/cli.mjs transcript two-dead-of-three --kafka 2.3.0 --kafka=v3.5 --kernel 4.18.0-553.el8'.split(
    ' ',
  )
  const { stdout } = spawnSync(process.execPath, args, { encoding: 'utf8' })
  expect(stdout.match(/^== Kafka.*/gm)).toEqual(['== Kafka 2.3.0', '== Kafka 3.5'])
  expect(stdout.replace(/\s+/g, ' ')).toContain('Linux 4.18.0 (follows Linux 3.7 to 6.4)')
  expect(stdout).toContain('Kafka 3.5 is simulated with the recorded behavior of 3.5.2.')
})

test.each(['producer', 'consumer', 'admin', 'controller', 'topic', 'group'])(
  'a patch release has each %s setting of the one before it',
  (component) => {
    const keysOf = (version) => settingKeys.filter((key) => settingOf(version, key, component))
    const lost = exactVersions.flatMap((version, n) =>
      seriesOf(exactVersions[n - 1] ?? '') === seriesOf(version)
        ? keysOf(exactVersions[n - 1]).flatMap((key) => (keysOf(version).includes(key) ? [] : `${version} ${key}`))
        : [],
    )
    expect(keysOf('4.2.0')).not.toEqual([])
    expect(lost).toEqual([])
  },
)
