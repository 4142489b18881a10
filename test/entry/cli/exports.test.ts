// What `timeout-lab run` exports, and how its data opens again.

import { Readable } from 'node:stream'
import { parse as parseCsv } from 'csv-parse/sync'
import { dsvFormat } from 'd3'
import { beforeAll, describe, expect, test } from 'vitest'
import { readExport, readFileStart } from '../../../src/analysis/export/reopen.ts'
import { version } from '../../../src/analysis/export/version.ts'
import { presetOf } from '../../../src/base/scenario/findPreset.ts'
import { labOf } from '../../../src/base/scenario/labs.ts'
import { limits } from '../../../src/base/scenario/limits.ts'
import { readText } from '../../../src/entry/cli/readText.ts'
import { command } from '../../support/command.ts'
import { labs } from '../../support/labs.ts'

const SAME = 'Same results as when the file was made.'
const typed = { ...presetOf('two-dead-of-three')!.scenario, until: 500, title: '=1+1|<b>x</b>;="é", {\\' }

const exported = async (format: string, scenario: object = typed): Promise<string> =>
  (await command(`run - --events --format ${format}`, JSON.stringify(scenario))).stdout

test.each(labs)('the data of the $name lab opens again with the same results', async ({ name }) => {
  const [{ id, scenario }] = labOf({ lab: name }).presets
  const csv = await command(`run ${id} --quick --format csv`)
  const json = await command('run - --quick --format json', csv.stdout)
  expect(json).toMatchObject({ code: 0, stderr: SAME })
  expect(readExport(json.stdout)).toEqual({ scenario, check: readExport(csv.stdout)!.check })
})

describe.each(['csv', 'json'])('events as %s', (format) => {
  let text: string
  beforeAll(async () => {
    text = await exported(format)
  })

  test('give the same file again', async () => {
    expect(await command(`run - --events --format ${format}`, text)).toEqual({ code: 0, stdout: text, stderr: SAME })
  })

  test('are 1 scenario, not a list', async () => {
    expect(JSON.parse((await command('scenario', text)).stdout)).toEqual(typed)
  })

  test('are not compared after an option has changed the scenario', async () => {
    expect(await command('run - --until 1', text)).toMatchObject({ code: 0, stderr: '' })
  })

  test('open from a start that ends inside a character', () => {
    const start = Buffer.from(`${text.slice(0, -40)}é`).subarray(0, -1)
    expect(readFileStart(start, 1e9)).toEqual({ scenario: typed, check: expect.any(String) })
  })

  test('open at any size', async () => {
    const stream = Readable.from([Buffer.from(text.slice(0, -40)), ...Array(70).fill(Buffer.alloc(1e6, 'x'))])
    const start = await readText(stream, 'The file', 'events', { isEnough: (each) => readExport(each) !== undefined })
    expect(readExport(start)).toMatchObject({ scenario: typed })
  })
})

test('any other large file is refused', () => {
  expect(readFileStart(Buffer.from('{"seed": 1, "title": "'), limits.fileBytes + 1)).toMatchObject({
    problems: [{ what: 'This file has 1,000,001 bytes.' }],
  })
})

describe('CSV', () => {
  test.each([',', ';', '\t'])('opens after a spreadsheet has sorted it and saved it with %j', async (separator) => {
    const [header, ...rows] = parseCsv(await exported('csv'))
    expect(rows[0][header.indexOf('version')]).toBe(version)
    const saved = `\ufeff${dsvFormat(separator).formatRows([header, ...rows.reverse()])}`
    expect(await command('run -', saved)).toMatchObject({ code: 0, stderr: SAME })
  })

  test('opens after a spreadsheet has read it in the wrong encoding', async () => {
    const saved = Buffer.from(`\ufeff${await exported('csv')}`).toString('latin1')
    expect(readExport(saved)).toMatchObject({ scenario: typed })
  })

  test.each([
    ['variant,index\r\nA,1\r\n', 'has no scenario'],
    ['variant,scenario\r\nA,c1.z.abc\r\n', 'scenario column is damaged'],
  ])('%j is refused', async (text, message) => {
    expect(await command('run -', text)).toEqual({ code: 2, stdout: '', stderr: expect.stringContaining(message) })
  })
})

test('different results are reported, and are not an error', async () => {
  const edited = (await exported('json'))
    .replace('"latency": ', '"latency": 1')
    .replace('"until": 500', '"until": 2000')
  expect(await command('run -', edited)).toMatchObject({ code: 0, stderr: expect.stringContaining('have changed') })
})

test('link --results adds a digest that run confirms', async () => {
  const { stdout } = await command('link two-dead --until 1s --results')
  expect((await command(['run', stdout.trim()])).stderr).toBe('Same results as when the link was made.')
})

test.each([
  ['svg --width 800 --base https://example.com/', /<svg [^>]*width="800".*https:\/\/example.com\/#c1\..*<\/svg>\n$/s],
  ['md --base https://example.com/', /https:\/\/example.com\/#c1\.two-dead\.3\.r\d/],
  ['mermaid', /^sequenceDiagram$/m],
])('run prints --format %s', async (format, expected) => {
  const printed = await command(`run two-dead --format ${format}`)
  expect(printed).toEqual({ code: 0, stderr: '', stdout: expect.stringMatching(expected) })
})

test('an option that a format ignores is pointed out', async () => {
  expect((await command('run two-dead --until 1 --theme dark')).stderr).toBe('--theme has no effect on --format text.')
})
