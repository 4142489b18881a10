// The judge of better and worse, on made-up readings and on variants that differ only by chance.

import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { sampleRun } from '../../../src/analysis/causes/sampleRun.ts'
import { pairCases } from '../../../src/analysis/results/outcomes/beyondChance.ts'
import { isMark, judge } from '../../../src/analysis/results/outcomes/judge.ts'
import { perform, runScenario } from '../../../src/analysis/results/runScenario.ts'
import { labOf } from '../../../src/base/scenario/labs.ts'
import { parse } from '../../../src/entry/library/index.ts'
import { analyzeWithoutTables } from '../../support/advice.ts'
import { madeUpCount, madeUpWait } from '../../support/madeUpRuns.ts'
import { SEED } from '../../support/propertySeed.ts'
import { sampledRuns } from '../../support/sample.ts'

const cluster = parse({ lab: 'failover' })
const wait = (value) => madeUpWait(value, '')
const count = (value) => madeUpCount(value, '', 'record')
const repeated = (times, before, after) => Array(times).fill([before, after])

function judged(id, pairs, sharedIds = []) {
  const read = (value) => {
    if (typeof value === 'object') return value
    return id === 'outage' ? wait(value) : count(value)
  }
  const cases = pairs.map((pair) => pair.map((value) => ({ [id]: read(value) })))
  const judgment = judge(cluster, id, cases, sharedIds)
  return isMark(judgment) ? `${judgment.direction}${judgment.isOfSomeRuns ? ' in some runs' : ''}` : judgment
}

const cutOff = (value) => ({ ...wait(value), atLeast: true })

test.each([
  ['each case agrees', 'duplicates', repeated(20, 2, 1), 'better'],
  ['few cases disagree', 'duplicates', [...repeated(18, 1, 2), ...repeated(2, 2, 1)], 'worse'],
  ['the wins are even', 'duplicates', [...repeated(11, 1, 2), ...repeated(9, 2, 1)], 'chance'],
  ['one case differs within the spread', 'duplicates', [...repeated(10, 1, 1), ...repeated(9, 2, 2), [1, 2]], 'chance'],
  ['one case has a duplicate', 'duplicates', [...repeated(49, 0, 0), [0, 1]], 'chance'],
  ['seven cases have one', 'duplicates', [...repeated(43, 0, 0), ...repeated(7, 0, 1)], 'worse in some runs'],
  ['a third are spared', 'duplicates', [...repeated(30, 5, 5), ...repeated(15, 5, 0)], 'better in some runs'],
  ['one case loses a record', 'lost', [...repeated(49, 0, 0), [0, 1]], 'worse in some runs'],
  ['a long wait changes by 2%', 'outage', repeated(50, 9400, 9200), 'too small'],
  ['a short wait changes by 40 ms', 'outage', repeated(50, 122, 82), 'too small'],
  ['a short wait is gone', 'outage', repeated(50, 90, 0), 'better'],
  ['a lower bound is already clearly worse', 'outage', repeated(50, 2000, cutOff(8800)), 'worse'],
  ['a lower bound is not yet worse', 'outage', repeated(50, 2000, cutOff(1500)), 'too small'],
])('if %s, the judgment of %s is right', (_, id, pairs, expected) => {
  expect(judged(id, pairs)).toBe(expected)
})

test('a rare failure that both sides can have is no difference, but a frequent one is', () => {
  const failingIn = (runs) => [...repeated(50 - runs, 0, 0), ...repeated(runs, 0, 606)]
  expect([1, 6, 7].map((runs) => judged('failed', failingIn(runs), ['failed']))).toEqual([
    'chance',
    'chance',
    'worse in some runs',
  ])
})

test('exchanging the sides reverses the judgment', () => {
  const value = fc.oneof(fc.constant(0), fc.nat(300), fc.nat(30_000))
  const reversed = { better: 'worse', worse: 'better' }
  fc.assert(
    fc.property(fc.constantFrom('outage', 'lost'), fc.array(fc.tuple(value, value), { minLength: 1 }), (id, pairs) => {
      const exchanged = pairs.map(([before, after]) => [after, before])
      expect(judged(id, exchanged)).toBe(judged(id, pairs).replace(/better|worse/, (word) => reversed[word]))
    }),
    { numRuns: sampledRuns(2000) },
  )
})

describe('two equal variants with different seeds', () => {
  const SYSTEMS = [
    { lab: 'failover', world: { faults: [{ kind: 'kill', node: 0, at: '10 s' }] } },
    { lab: 'failover', world: { faults: [{ kind: 'shut down', node: 0, at: '10 s' }] } },
    { lab: 'groups', world: { faults: [{ kind: 'crash', node: 0, at: '10 s' }] } },
    { lab: 'groups', world: { faults: [{ kind: 'rolling restart', node: 0, at: '10 s' }] } },
    { lab: 'quorum', world: { faults: [{ kind: 'stop', node: 0, at: '2 s' }] } },
    { lab: 'client', world: { faults: [{ kind: 'black hole', node: 0, at: 0 }] } },
  ]

  test('get a mark in at most 2 of 100 rows', () => {
    const judgments = []
    for (let round = 0; round < sampledRuns(10); round++) {
      for (const system of SYSTEMS) {
        // The seeds of a table follow the scenario's own, so these two tables have none in common.
        const scenarios = [0, 500].map((offset) =>
          parse({ ...system, until: 'auto', seed: (SEED % 1000) + 1000 * round + offset }),
        )
        const [before, after] = scenarios.map((each) => perform(sampleRun(runScenario(each))).tableRuns.variants[0])
        const [scenario] = scenarios
        const cases = pairCases(scenario, before, after)
        const ids = labOf(scenario).outcomes.map(({ id }) => id)
        const occurringIds = ids.filter((id) => cases.flat().some((readings) => readings[id]?.value > 0))
        judgments.push(...occurringIds.map((id) => judge(scenario, id, cases)))
      }
    }
    expect(judgments.length).toBeGreaterThan(12)
    expect(judgments.filter(isMark).length).toBeLessThanOrEqual(Math.ceil(0.02 * judgments.length))
  })
})

test('a wait that is the same in both variants has no mark, even if it makes a call fail in only one', () => {
  const { outcomes } = analyzeWithoutTables({
    lab: 'client',
    until: 'auto',
    world: { nodes: 1, faults: [{ kind: 'pause', node: 0, at: 0, until: 48_000 }] },
    variants: [9000, 120_000].map((ms) => ({ config: { 'max.block.ms': ms } })),
  })
  expect(outcomes.rows.map(({ measure, cells }) => [measure, cells[1].effect])).toEqual([
    ['metadata', undefined],
    ['blocked', 'better'],
  ])
})
