// Incidents of consumer groups, as an operator would write them.

import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { parse } from '../../../src/entry/library/index.ts'
import { command } from '../../support/command.ts'
import { testedReportOf } from '../../support/results.ts'
import { runOf } from '../../support/run.ts'

const fileAt = (path: string): object => JSON.parse(readFileSync(new URL(path, import.meta.url), 'utf8'))

async function outputOf(line: string, file: object): Promise<string> {
  const { code, stdout, stderr } = await command(line, JSON.stringify(file))
  expect(code, stderr).toBe(0)
  return stdout
}

const reportOf = (file: object) => testedReportOf(parse(file))

const largest = {
  lab: 'groups',
  until: '70 s',
  world: { nodes: 200, workload: { partitions: 1000 }, faults: [{ kind: 'crash', node: 199, at: '10 s' }] },
  variants: [{ kafka: '4.4' }],
}

test('if 1 of 50 consumers crashes, its 2 partitions wait for the session timeout', () => {
  const { headline, reason, variants } = reportOf(fileAt('field/fifty-consumers.json'))
  expect(headline).toMatch(/^Reading stops for 4\d\ss$/)
  expect(runOf(parse(fileAt('field/fifty-consumers.json'))).readings[0].unread.scope).toMatchObject({ longest: 2 })
  expect(reason).toMatch(/Consumer 31 is killed.*session.timeout.ms=45000/)
  expect(variants[0].measures.unread.value).toBeGreaterThanOrEqual(42_000)
  expect(variants[0].measures.unread.value).toBeLessThanOrEqual(48_000)
})

test('the reason for a long stop names the batch that the rebalance waits for', () => {
  const file = { ...fileAt('../../analysis/causes/cases/rebalance-waits.json'), measure: 'stopped' }
  const { headline, reason } = reportOf(file)
  expect(headline).toMatch(/^Other consumers stop for 200 s in “Dynamic”/)
  expect(reason).toMatch(/Dynamic: .*the slow batch of consumer 1/)
})

test('a restart without leaving costs a session timeout, but repeats no records', () => {
  const faults = [{ kind: 'close without leaving', node: 1, at: '10 s', until: '20 s' }]
  const { reason, variants } = reportOf({ lab: 'groups', world: { faults }, variants: [{ kafka: '3.9' }] })
  expect(reason).toMatch(/exits without leaving the group.*session.timeout.ms=45000/)
  expect(variants[0].measures).toMatchObject({ duplicates: { value: 0 }, removals: { value: 1 } })
})

test('a link holds the largest group', async () => {
  const link = (await outputOf('link -', largest)).trim()
  expect(link.length).toBeLessThan(300)
  expect(JSON.parse((await command(['scenario', link])).stdout)).toEqual(
    JSON.parse(await outputOf('scenario -', largest)),
  )
})

test('the sequence diagram of the largest group has few participants', async () => {
  const participants = (await outputOf('run - --quick --format mermaid', largest)).match(/participant .*/g)
  expect(participants).toHaveLength(5)
  expect(participants?.at(-1)).toContain('consumer 200')
})

test('the headline says if a large group stops early', async () => {
  const world = { ...largest.world, workload: { partitions: 1000, recordEvery: 10 } }
  const file = { ...largest, world, variants: [{ kafka: '4.4', config: { 'max.poll.records': 1 } }] }
  expect((await command('run - --quick', JSON.stringify(file))).stdout).toMatch(/^The run stops at/m)
})

test.each([
  ['client', 60],
  ['quorum', 20],
  ['failover', 60],
])('a fault of the %s lab names one of %i nodes', async (lab, node) => {
  const file = { lab, world: { faults: [{ kind: 'cut link', node }] } }
  expect((await command('run -', JSON.stringify(file))).stderr).toContain(`must be at most ${node - 1}`)
})
