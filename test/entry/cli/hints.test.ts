// A wrong file or option names the right command or option.

import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { readRecordings } from '../../../src/entry/cli/replay/read.ts'
import { command } from '../../support/command.ts'

const folder = mkdtempSync(join(tmpdir(), 'hints-'))
afterAll(() => rmSync(folder, { recursive: true }))

function file(name: string, text: string): string {
  writeFileSync(join(folder, name), text)
  return join(folder, name)
}

const golden = join(import.meta.dirname, '../../golden')
const scenario = '{ "lab": "failover", "variants": [{ "config": { "request.timeout.ms": 5000 } }] }'
const error = 'org.apache.kafka.common.errors.TimeoutException: Topic a not present in metadata after 60000 ms.'
const files = [
  ['run', file('system.json', scenario)],
  ['run', 'two-dead-of-three'],
  ['doctor', file('application.yml', 'spring:\n  kafka:\n    producer:\n      acks: all\n')],
  ['doctor', file('producer.json', '{ "bootstrap.servers": "a:9092", "linger.ms": 5 }')],
  ['diagnose', file('error.txt', error)],
  ['diagnose', file('app.log', '2024-01-01 10:00:00 INFO Started\n')],
  ['replay', join(golden, 'groups.found.jsonl.gz')],
]
const ofScenarios = ['run', 'open', 'sweep', 'verify', 'review', 'confirm', 'inputs', 'scenario', 'link']

test.each([...ofScenarios, 'doctor', 'diagnose', 'replay', 'check', 'presets'])(
  '%s names the command for each other kind of file',
  async (name) => {
    for (const [owner, path] of files) {
      if (owner === (ofScenarios.includes(name) ? 'run' : name)) continue
      // A review accepts a configuration.
      if (name === 'review' && owner === 'doctor') continue
      expect((await command([name, path])).stderr).toContain(`Use: timeout-lab ${owner} `)
    }
  },
)

test('each recording that replay reads is recognized, also without a command', async () => {
  for (const name of readdirSync(golden).filter((each) => each.endsWith('.gz'))) {
    const path = join(golden, name)
    const isRecognized = (await command([path])).stderr.includes('timeout-lab replay')
    expect(isRecognized || typeof readRecordings(path) === 'string', name).toBe(true)
  }
})

test('standard input and the value of --config are recognized', async () => {
  expect((await command('review --config -', error)).stderr).toContain(
    'Standard input looks like a log. Use: timeout-lab diagnose -',
  )
})

test.each([
  ['run -', scenario.slice(0, -3)],
  ['run -', 'Hello'],
  ['diagnose -', error],
  ['doctor -', '[2024-01-01 10:00:00,000] INFO AdminClientConfig values:\n\trequest.timeout.ms = 30000\n'],
])('%s names no other command for %j', async (line, text) => {
  expect((await command(line, text)).stderr).not.toContain('looks like')
})

test.each([
  ...['run', 'sweep', 'verify', 'review', 'confirm', 'doctor', 'diagnose', 'inputs', 'presets'].map((name) => [
    `${name} --json`,
    'Use --format json.',
  ]),
  ['review --markdown', 'Use --format md.'],
  ['verify --csv', 'Use --format with text or json.'],
  ['scenario --json', 'This command has only one format.'],
  ['run --dark', 'Use --theme dark.'],
  ['doctor --producer', 'Use --component producer.'],
  ['run -quick', 'Use --quick.'],
  ['run --fromat=json', 'Did you mean --format?'],
  ['run --kafka-version 3.9', 'Use --kafka'],
  ['run --linger.ms=5', 'Use --set linger.ms=VALUE.'],
  ['sweep slow-batch --set max.poll.records=10..500', '--vary max.poll.records=10..500'],
  ['run --vary x', 'It is an option of sweep.'],
  ['doctor --config x', 'It is an option of review.'],
  ['run --constructor', 'Use --events, --format,'],
  ['check --minisr 2', 'Did you mean --min-isr?'],
  ['check --variant kafka-2.1 --speed 3', "There is no option '--speed'."],
  ['check --variant kafka-2.1 --acks', '--acks needs a value'],
  ['check --kafka 3.9 --variant 3.9', 'Remove one of them.'],
])('%s: %s', async (line, hint) => {
  expect(await command(line)).toEqual({ code: 2, stdout: '', stderr: expect.stringContaining(hint) })
})

test('check takes a release as --kafka or --variant', async () => {
  const result = await command('check --kafka 3.9 --acks 1')
  expect(result.code).toBe(1)
  expect(await command('check --variant 3.9 --acks 1')).toEqual(result)
})

test('--version with a release keeps its exit code, and names --kafka', async () => {
  expect(await command('doctor - --version 3.9')).toMatchObject({ code: 0, stderr: expect.stringContaining('--kafka') })
  expect((await command('doctor --version')).stderr).toBe('')
})

test('the help groups the commands', async () => {
  expect((await command('--help')).stdout).toMatch(/your own system:\n {2}doctor .*\n {2}diagnose .*\n {2}review /)
})

test('diagnose reads a pipe without the argument -, and still refuses an empty one', async () => {
  const piped = await command('diagnose --format json', error)
  expect(piped.code).toBe(0)
  expect(piped).toEqual(await command('diagnose - --format json', error))
  expect((await command('diagnose', '')).code).toBe(2)
})
