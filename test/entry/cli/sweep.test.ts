// `timeout-lab sweep` and `timeout-lab verify`.

import { readFileSync } from 'node:fs'
import { parse as parseCsv } from 'csv-parse/sync'
import { describe, expect, test } from 'vitest'
import { fromLink, run } from '../../../src/entry/library/index.ts'
import { FETCH, quorum } from '../../analysis/sweep/scenarios.ts'
import { command } from '../../support/command.ts'

const file = (rest = {}) => JSON.stringify(quorum({ faults: [] }, rest))
const question = { title: '<b>Mine</b> | *', vary: [`${FETCH}=500..900`], requirements: ['elections=0'] }

describe('sweep', () => {
  const output = async (format) => (await command(`sweep - --format ${format}`, file(question))).stdout

  test('takes its question from options, and prints the safe range as JSON', async () => {
    const { code, stdout } = await command(
      `sweep - --vary ${FETCH}=500..900 --require elections=0 --format json`,
      file(),
    )
    const { safe, link } = JSON.parse(stdout)
    expect([code, safe]).toEqual([0, [{ from: 581, to: 900 }]])
    expect(fromLink(link)).toMatchObject({
      vary: question.vary,
      requirements: question.requirements,
      view: { tab: 'sweep' },
    })
  })

  test.each(['text', 'md', 'svg'])('has all parts of the card in %s', async (format) => {
    const text = await output(format)
    for (const part of ['581 ms', 'Question', 'Requirements', 'Safe range', 'Assumptions', 'not a proof', '#c1.'])
      expect(text).toContain(part)
    expect(text).not.toContain('<b>')
    expect(text).not.toMatch(/NaN|undefined|Infinity/)
  })

  test('has a CSV row for each point', async () => {
    const rows = parseCsv(await output('csv'), { columns: true })
    expect(rows.find((row) => row[FETCH] === '580')).toMatchObject({ verdict: 'fails', requirement: 'elections = 0' })
    expect(rows.find((row) => row[FETCH] === '581')).toMatchObject({ verdict: 'holds', failed: '0', max: '0' })
  })

  test('writes a map into Markdown as a table', async () =>
    expect((await command('sweep sweep-kafka-1555 --format md')).stdout).toContain('| all | ✗ | ✓ | ✗ |'))

  test.each([
    ['--vary latency=9..1', '--vary: The range of latency is reversed.'],
    ['--vary nodes --vary seed --vary latency', 'This sweep varies 3 inputs. Vary at most 2.'],
    ['--vary latency --vary latency', 'latency is varied twice'],
    ['--require lag=0', "--require: 'lag' is not a measure of this lab."],
    ['--format mermaid', '--format must be text, json, csv, md, svg or html'],
  ])('refuses %s', async (options, message) =>
    expect(await command(`sweep - ${options}`, file())).toEqual({
      code: 2,
      stdout: '',
      stderr: expect.stringContaining(message),
    }),
  )
})

describe('verify', () => {
  const example = /```json\n(\{\n.*?)```/s.exec(readFileSync('docs/reference-ranges.md', 'utf8'))[1]

  test('passes the example of the docs', async () => {
    const { code, stdout } = await command('verify -', example)
    expect([code, stdout.match(/^passed/gm).length]).toEqual([0, 2])
  })

  test('exits with 1 and a link to a failing run, although the run of the file itself passes', async () => {
    const { code, stdout } = await command(`verify - --set ${FETCH}=1300`, example)
    expect(code).toBe(1)
    expect(stdout).toMatch(/FAILED.*\d+ of 500 start times/)
    expect(run(fromLink(/http\S+/.exec(stdout)[0])).variants[0].measures.elections.value).toBeGreaterThan(0)
  })

  test.each([
    [{}, 'The scenario has no requirements.'],
    [{ requirements: ['elections'] }, 'requirements.0: '],
  ])('exits with 2 for %j', async (rest, message) =>
    expect(await command('verify -', file(rest))).toMatchObject({ code: 2, stderr: expect.stringContaining(message) }),
  )
})
