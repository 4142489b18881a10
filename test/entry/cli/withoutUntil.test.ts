// `run` takes a file without `until` to its outcome, in every format.

import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { parse } from '../../../src/entry/library/index.ts'
import { command } from '../../support/command.ts'

const file = (name: string): string => readFileSync(new URL(`withoutUntil/${name}.json`, import.meta.url), 'utf8')
const asOneLine = (text: string): string => text.replace(/\s+/g, ' ')

// biome-ignore format: a case is one line.
test.each([
  ['controller-pause', 6000, /2 elections/, 'elections=at least 0; leaderless=at least 1000 ms'],
  ['new-address', 10_000, /27 records/, 'failed=at least 0; unwritten=0; pending=at least 3'],
  ['backlog', 120_000, /rebalances again and again/, 'lagGrowth=at least 0; unread=at least 120,000 ms'],
  ['port-probe', 60_000, /402 records/, 'lost=0; outage=at least 27,267 ms; failed=at least 0'],
  ['no-majority', 60_000, /1817 records/, 'lost=0; outage=at least 30,000 ms; failed=at least 0'],
  ['idle-nat', 10_000, /delivered after 12 ms/, 'failed=0; unwritten=0; pending=0; duplicated=0; slowest=12 ms'],
])('%s runs to its outcome, and --until gives the default length back', async (name, until, headline, measures) => {
  const run = async (options: string) => (await command(`run - --quick ${options}`.trim(), file(name))).stdout
  expect((await run('')).split('\n')[2]).toMatch(headline)
  for (const format of ['text', 'json', 'csv', 'md', 'mermaid', 'svg'])
    expect(await run(`--format ${format}`), format).toBe(await run(`--format ${format} --until auto`))
  expect(await run(`--until ${until}`)).toContain(`Measures: ${measures}`)
  expect(JSON.parse((await command('scenario -', file(name))).stdout).until).toBe(until)
  expect(parse(file(name)).until).toBe(until)
})

test('a run length in the file or in --set is kept', async () => {
  const withLength = JSON.stringify({ ...JSON.parse(file('controller-pause')), until: '6 s' })
  const outputs = [
    await command('run - --quick', withLength),
    await command('run - --quick --set until=6s', file('controller-pause')),
  ]
  for (const { stdout } of outputs) expect(stdout).toContain('The run lasts 6 s.')
})

test('a restart that waits only for the port is the cause, and not min.insync.replicas', async () => {
  const { stdout } = await command('run -', file('port-probe'))
  expect(stdout).toContain('\n  Cause: the readiness check of the rolling restart (port)\n')
  expect(asOneLine(stdout)).toContain('before the previous one is back in the ISR')
})

test('without a majority of the controllers, the first advice is about the quorum', async () => {
  const { stdout } = await command('run -', file('no-majority'))
  expect(asOneLine(stdout)).toMatch(
    / 1\. Design: controllers 3 → 5 .* until a majority of the controllers is back.* 2\. /,
  )
})
