// The commands of `timeout-lab`: their output, messages and exit codes.

import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { csvParse } from 'd3'
import { afterAll, describe, expect, test, vi } from 'vitest'
import { version } from '../../../package.json'
import { reportOf } from '../../../src/analysis/export/report.ts'
import { runScenario } from '../../../src/analysis/results/runScenario.ts'
import { presetOf } from '../../../src/base/scenario/findPreset.ts'
import { labOf } from '../../../src/base/scenario/labs.ts'
import { oncePer } from '../../../src/entry/cli/terminal.ts'
import { listedPresets } from '../../../src/labs/presetOrder.ts'
import { command } from '../../support/command.ts'
import { corpus } from '../../support/corpus.ts'
import { labs } from '../../support/labs.ts'
import { expectSameScenario } from '../../support/oldScenario.ts'
import { analyzedPreset } from '../../support/presetRuns.ts'
import { smallSystem } from '../../support/smallSystem.ts'

const folder = mkdtempSync(join(tmpdir(), 'commands-'))
afterAll(() => rmSync(folder, { recursive: true }))

const twoDead = presetOf('two-dead-of-three')!.scenario

async function output(line: string | string[], input?: string): Promise<string> {
  const { stdout, ...rest } = await command(line, input)
  expect(rest).toEqual({ code: 0, stderr: '' })
  return stdout
}

const objectsIn = (text: string) =>
  text
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line))

test.each(['open', 'run', 'doctor', 'scenario', 'link', 'presets', 'check', 'replay'])(
  '%s has help and a version',
  async (name) => {
    expect(await output('--help')).toContain(`\n  ${name} `)
    expect(await output(`${name} --help`)).toContain(`Usage: timeout-lab ${name} `)
    expect(await output(`${name} --version`)).toBe(`${version}\n`)
  },
)

test.each([
  ['rnu', 'Did you mean run?'],
  ['simulate', 'Use open, run,'],
  ['two-dead', 'put the command run or open before'],
  ['--port x', '--port must be a whole number'],
  ['run', 'Specify one preset'],
  ['run two-dead-of-tree', 'Did you mean two-dead-of-three?'],
  ['run missing.json', 'It does not exist.'],
  ['run .', 'It is a folder.'],
  ['run -', 'Standard input is empty.'],
  ['run c1.e.two-dead.1&seed=3', 'The end of this link is missing. Copy the whole link again'],
  ['run two-dead --event', "There is no option '--event'. Did you mean --events?"],
  ['run two-dead --events=no', '--events takes no value.'],
  ['run two-dead --seed --events', '--seed needs a value'],
  ['run two-dead --format xml', "not 'xml'"],
  ['run two-dead --format png', 'Use --format svg'],
  ['run two-dead --format svg --theme blue', 'must be light or dark'],
  ['run two-dead --format svg --width 10', 'from 600 to 4000'],
  ['run two-dead --until 2 min', 'Put quotes around'],
  ['run two-dead --until 25h --seed -1', /--seed: .*\n--until: /],
  ['run k1555-1 --until 5s', 'Remove this option.'],
  ['run two-dead --set acks', 'Use ID=VALUE'],
  ['run two-dead --set request.timout.ms=1', 'Did you mean request.timeout.ms?'],
  ['run two-dead --set request.timeout.ms=-1', '--set request.timeout.ms: '],
  ['run two-dead --kafka 2.6 --set socket.connection.setup.timeout.ms=1s', 'is not in Kafka 2.6'],
  ['run mute --kafka 3.9 --set delivery.timeout.ms=5s', 'below linger.ms + request.timeout.ms'],
])('%s is refused', async (line, message) => {
  const { stderr, ...rest } = await command(line)
  expect(rest).toEqual({ code: 2, stdout: '' })
  expect(stderr).toMatch(message)
})

describe('run', () => {
  test('prints events only on request', async () => {
    const result = await output('run two-dead --quick')
    expect(result).toContain('metadata=262,208 ms')
    expect(result).not.toContain('The run starts.')
    expect(await output('run two-dead --quick --events')).toContain('The run starts.')
  })

  test('points out a fault that has no effect', async () => {
    const file = '{until: "1s", world: {faults: [{kind: "stop", node: 0, at: "30s"}]}}'
    expect(await output('run -', file)).toMatch(/Fault 1: .*30,000 ms\n {2}This fault has no effect/)
  })

  test('counts steps in the replication lab, and sets acks under its former name', async () => {
    const rows = csvParse(await output('run k1555-1 --set acks=all --events --format csv'))
    expect(rows[1]).toMatchObject({ step: '1' })
    const { variants } = JSON.parse(await output('scenario k1555-1 --set acks=all'))
    expect(variants[0].config.topic).toMatchObject({ 'request.required.acks': -1 })
  })

  test.each(labs)('JSON and CSV of the $name lab agree with its report', async ({ name }) => {
    const [{ id, scenario }] = labOf({ lab: name }).presets
    const report = reportOf(runScenario(scenario), { events: true })
    expect(JSON.parse(await output(`run ${id} --events --quick --format json`))).toEqual(report)
    expect(JSON.parse(await output(`run ${id} --format json`))).toEqual(reportOf(analyzedPreset(scenario)))
    const rows = csvParse(await output(`run ${id} --events --quick --format csv`))
    expect(rows.map((row) => [Number(row.time_ms ?? row.step), row.text])).toEqual(
      report.variants.flatMap(({ events }) => events!.map(({ at, text }) => [at, text])),
    )
  })

  test.each(['=1+1,"x"', '+1', '-1', '@A1'])('the name %s is not a formula in CSV', async (name) => {
    const csv = await output(
      'run - --format csv',
      JSON.stringify({ ...twoDead, until: 100, variants: [{ name, kafka: '2.6' }] }),
    )
    expect(csv.split('\r\n')).toHaveLength(3)
    expect(csvParse(csv)[0]).toMatchObject({ variant: `'${name}`, result_ms: '' })
  })

  test.each(['two-dead-of-three', 'enough'])('%s ends quietly on a closed pipe', async (id) => {
    const child = spawn(process.execPath, ['scripts/cli.mjs', 'run', id, '--quick', '--events'])
    const [closed, stderr] = [once(child, 'close'), child.stderr.toArray()]
    await once(child.stdout, 'data')
    child.stdout.destroy()
    expect([await closed, (await stderr).join('')]).toEqual([[0, null], ''])
  })
})

describe('scenario', () => {
  test('reads all old links, mixed with files, from stdin', async () => {
    const lines = corpus.map(({ link }) => link)
    const files = corpus.filter(({ scenario }) => scenario.title.includes('}'))
    lines.push(...files.map(({ scenario }) => JSON.stringify(scenario)))
    const expected = [...corpus, ...files]
    const read = objectsIn(await output('scenario', lines.join('\r\n')))
    expect(read).toHaveLength(expected.length)
    for (const [n, scenario] of read.entries()) expectSameScenario({ scenario }, expected[n].scenario, lines[n])
  })

  test.each(['nothing', '{"lab": "cli', 'c1.z.abc'])('reports the line %s and continues', async (bad) => {
    const { code, stdout, stderr } = await command('scenario -', `two-dead\n\n${bad}\nc1.two-dead.3\n`)
    expect([code, objectsIn(stdout), stderr.slice(0, 7)]).toEqual([2, [twoDead, twoDead], 'Line 3:'])
  })

  test('reads its own output from stdin, and from a UTF-16 file with any name', async () => {
    const text = await output('scenario two-dead')
    const file = join(folder, 'case #1.txt')
    writeFileSync(file, `\ufeff${text}`, 'utf16le')
    expect(await output(['scenario', file])).toBe(text)
    expect(await output('scenario', `// #c1.two-dead.1\n// #c1.enough.1\n${text}`)).toBe(text)
  })

  test('options take typed values, are validated together, and survive a wrapped link', async () => {
    const settings = '--set delivery.timeout.ms=5s --set request.timeout.ms=2,000'
    const link = await output(`link mute --kafka 3.9 --kernel 5.15 --seed 7 --until 2min ${settings}`)
    expect(JSON.parse(await output('scenario', `${link.slice(0, 60)}\n${link.slice(60)}`))).toMatchObject({
      seed: 7,
      until: 120_000,
      world: { kernel: { release: '5.15' } },
      variants: [{ kafka: '3.9', config: { producer: { 'delivery.timeout.ms': 5000, 'request.timeout.ms': 2000 } } }],
    })
  })

  test('says which release lacks a setting', async () => {
    const { code, stderr } = await command('scenario two-dead --set socket.connection.setup.timeout.ms=2s')
    expect([code, stderr]).toEqual([0, expect.stringContaining('is not in Kafka 2.6')])
  })
})

test('presets starts each line with a name', async () => {
  expect((await output('presets')).match(/^\S+/gm)).toEqual(listedPresets().map(({ id }) => id))
})

test('check takes typed numbers, and exits with 1 for a violation', async () => {
  const { code, stdout } = await command('check --variant 0.8.1 --states 100,000')
  expect([code, stdout]).toEqual([1, expect.stringContaining('100,000 states')])
})

test('progress starts after 1 s and is printed once per second', () => {
  const printed: string[] = []
  const progress = oncePer(1000, (message) => printed.push(message))
  const clock = vi.spyOn(performance, 'now')
  for (const now of [0, 999, 1000, 1999, 2000]) {
    clock.mockReturnValue(now)
    progress(String(now))
  }
  clock.mockRestore()
  expect(printed).toEqual(['1000', '2000'])
})

test('a repeated progress message gets the time so far', () => {
  const printed: string[] = []
  const progress = oncePer(1000, (message) => printed.push(message))
  const clock = vi.spyOn(performance, 'now')
  for (const now of [0, 1000, 2000, 3000]) {
    clock.mockReturnValue(now)
    progress('0% simulated')
  }
  clock.mockRestore()
  expect(printed).toEqual(['0% simulated', '0% simulated (2 s)', '0% simulated (3 s)'])
})

test.each([
  [['diagnose', '-'], 'Expiring 1 record(s) for a-0:120001 ms has passed since batch creation', /^Reading the log/],
  [['review', '-', '--quick'], JSON.stringify(smallSystem([])), /^Testing today’s settings: 0 of 1/],
])('%j reports progress before its first long step', async (args, input, first) => {
  expect((await command(args, input)).progress[0]).toMatch(first)
})
