// The lag of groups that start with a backlog, and the advice for them.

import { expect, test } from 'vitest'
import { run } from '../../../src/entry/library/index.ts'
import { command, sweep } from '../../support/smallBudgetEntries.ts'

const groupWith = (until: string, workload: object) => ({
  lab: 'groups',
  until,
  world: { nodes: 3, workload: { partitions: 6, ...workload } },
  variants: [{ kafka: '3.9' }],
})
const measuresOf = (scenario) => run(scenario).variants[0].measures

test.each([7000, 10_000, 12_345])('a run that skips time ends without a lag after a backlog of %i', (backlog) => {
  const { lag } = measuresOf(groupWith('31 min', { timePerRecord: 50, recordEvery: 500, backlog }))
  expect(lag.value).toBeLessThanOrEqual(12)
})

test.each(['1 h', '2 h'])('a stuck group falls behind by all records that arrive, in a run of %s', (until) => {
  const { lagGrowth } = measuresOf(groupWith(until, { timePerRecord: 800, recordEvery: 5000, backlog: 2000 }))
  expect(lagGrowth.value).toBe(72)
})

test('the poll interval to set has a margin', async () => {
  const scenario = groupWith('20 min', { timePerRecord: 1000, recordEvery: 10_000, backlog: 1000 })
  const { stdout } = await command('run -', JSON.stringify({ ...scenario, measure: 'removals' }))
  expect(stdout).toMatch(/300 s → 1200 s\n +max\.poll\.interval\.ms=1200000/)
})

test('a safe range that starts at the time of a batch names the value that has a margin', () => {
  const scenario = groupWith('20 min', { timePerRecord: 1000, recordEvery: 10_000, backlog: 1000 })
  const { variants } = sweep(scenario, {
    vary: ['max.poll.interval.ms=500000..500001'],
    requirements: ['removals = 0'],
  })
  expect(variants[0].remarks.join()).toContain('these batches need max.poll.interval.ms=1004000')
})

test.each([
  ['crash', 'auto'],
  ['close', '60 s'],
  ['pause', '10 min'],
])('after a %s of the only consumer, the lag grows by all records that arrive', (kind, until) => {
  const world = { nodes: 1, workload: { partitions: 6, recordEvery: 100 }, faults: [{ kind, node: 0, at: 5000 }] }
  const { headline, variants } = run({ lab: 'groups', until, world })
  expect(variants[0].measures.lagGrowth.value).toBe(3600)
  expect(headline).toMatch(/^Reading /)
})

test('the lag does not keep growing if another consumer will take over', () => {
  const world = { nodes: 2, faults: [{ kind: 'crash', node: 0, at: 5000 }] }
  expect(measuresOf({ lab: 'groups', until: '20 s', world }).lagGrowth.value).toBe(0)
})
