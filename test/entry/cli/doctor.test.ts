// `timeout-lab doctor`: its formats, messages and exit codes.

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { command } from '../../support/command.ts'

const SHORT_DELIVERY = 'acks=all\ndelivery.timeout.ms=30000\n'
const doctor = (options: string, text = SHORT_DELIVERY) => command(`doctor - ${options}`, text)

test.each([
  ['--kafka 3.9', 0, 'Kafka 3.9 accepts this producer configuration'],
  ['--kafka v4.0', 1, 'Kafka 4.0 rejects this producer configuration'],
  ['--kafka 3.9 --to 4.4', 1, 'is valid up to Kafka 3.9 and is rejected from 4.0'],
  ['--kafka 3.9 --component consumer --verbose', 0, 'Kafka ignores it.'],
  ['--kafka 4.0 --format md', 1, '```diff\n-'],
])('%s exits with %i', async (options, code, text) => {
  expect(await doctor(options)).toEqual({ code, stdout: expect.stringContaining(text), stderr: '' })
})

test.each([
  ['doctor', '', 'Specify a configuration file'],
  ['doctor missing.properties', '', 'It does not exist.'],
  ['doctor -', '', 'It must contain Kafka settings.'],
  ['doctor -', 'Dear reader,', 'Standard input cannot be checked.'],
  ['doctor - --kafka 3.10', '', '--kafka must be a Kafka version from'],
  ['doctor - --format xml', '', '--format must be text, md, json or sarif'],
  ['doctor - --fail-on fine', '', '--fail-on must be broken, risky or notable'],
  ['doctor - --ignore M99', '', '--ignore must name a check'],
  ['doctor - --brokers none', '', '--brokers must be a number'],
  ['doctor - --librdkafka new', '', '--librdkafka must be a version'],
  ['doctor - --latency 25h', '', '--latency must be from'],
  ['doctor - --component admin --kafka 0.9', 'retries=1', 'Kafka 0.9 has no admin client.'],
])('%s with the input %j exits with 2', async (line, input, message) => {
  expect(await command(line, input)).toEqual({ code: 2, stdout: '', stderr: expect.stringContaining(message) })
})

test('a check that did not run exits with 2, unless something is broken', async () => {
  expect(await doctor('--kafka 3.9 --to 3.8')).toMatchObject({
    code: 2,
    stdout: expect.stringContaining('Not checked'),
  })
  expect((await doctor('--kafka 4.0 --to 3.8')).code).toBe(1)
})

test('a byte order mark is reported', async () => {
  expect((await doctor('--kafka 3.9', `\uFEFF${SHORT_DELIVERY}`)).stdout).toMatch(/Line 1: .*byte order mark/)
})

test('an assumption changes the result', async () => {
  const text = 'process.roles=controller\ncontroller.quorum.fetch.timeout.ms=600'
  expect((await doctor('--latency 5', text)).code).toBe(0)
  expect((await doctor('--latency 300ms', text)).code).toBe(1)
})

test('JSON has links that run, and the guessed release is named', async () => {
  const { stdout, stderr } = await doctor('--format json --base https://example.com/lab/')
  const [finding] = JSON.parse(stdout).sections[0].findings
  expect(stderr).toContain('Assuming Kafka 4.4.')
  expect(finding).toMatchObject({ severity: 'broken', line: 2, link: expect.stringContaining('example.com/lab/#') })
  expect((await command(['run', finding.link])).code).toBe(0)
})

test('SARIF names the rule, the file and the line', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'doctor-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const file = join(folder, 'my app.properties')
  writeFileSync(file, SHORT_DELIVERY)
  const [{ results, tool }] = JSON.parse((await command(['doctor', file, '--format', 'sarif'])).stdout).runs
  expect(results[0]).toMatchObject({ ruleId: tool.driver.rules[0].id, level: 'error' })
  expect(results[0].locations[0].physicalLocation).toEqual({
    artifactLocation: { uri: expect.stringMatching(/\/my%20app\.properties$/) },
    region: { startLine: 2 },
  })
})

test.each(['text', 'md', 'json', 'sarif'])('%s has no password or host name', async (format) => {
  const text = `${SHORT_DELIVERY}bootstrap.servers=marker:1\nssl.key.password=marker\nsasl.jaas.config=a password="marker";`
  const result = await doctor(`--format ${format}`, text)
  expect(result.code).toBe(1)
  expect(JSON.stringify(result)).not.toContain('marker')
})

test('the commands of the CI guide work', async () => {
  const lines = [...readFileSync('docs/doctor.md', 'utf8').matchAll(/doctor producer\.properties (.*?) >/g)]
  expect(lines).toHaveLength(2)
  const fixedFile = 'acks=all\ndelivery.timeout.ms=35000\n'
  for (const [, options] of lines) expect(await doctor(options, fixedFile)).toMatchObject({ code: 0, stderr: '' })
})
