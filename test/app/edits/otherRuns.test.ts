// The laws of the lane of other runs, after seeded random edits of the gallery's examples.

import { expect, test } from 'vitest'
import { otherRunsOf } from '../../../src/analysis/causes/otherRuns/otherRuns.ts'
import { summarizeRuns } from '../../../src/analysis/causes/otherRuns/summary.ts'
import { testTable } from '../../../src/analysis/causes/testTable.ts'
import { chooseMainMeasure, comparedOf } from '../../../src/analysis/results/mainMeasure.ts'
import { perform } from '../../../src/analysis/results/runScenario.ts'
import { appState } from '../../../src/app/state/state.ts'
import { showCase } from '../../../src/app/state/suggestedEdits.ts'
import { pageLanes, visibleLanes } from '../../../src/app/state/view/visibleLanes.ts'
import { uniform } from '../../../src/base/core/random.ts'
import { presetOf } from '../../../src/base/scenario/findPreset.ts'
import { labOf } from '../../../src/base/scenario/labs.ts'
import { arrangeRuns } from '../../../src/drawing/timeline/otherRuns/arrange.ts'
import { cardIds } from '../../support/examples.ts'
import { SEED } from '../../support/propertySeed.ts'
import { sampledRuns } from '../../support/sample.ts'
import { makeEdit } from './randomEdits.ts'
import { openExample, tryEdit } from './session.ts'

const timedIds = cardIds.filter((id) => !labOf(presetOf(id).scenario).steps)
// A stride that reaches each lab even in a small sample.
const chains = Array.from({ length: sampledRuns(46) }, (_, n) => [n + 1, timedIds[(5 * n) % timedIds.length]] as const)

function summarizeShownRun() {
  const { run } = appState()
  const id = chooseMainMeasure(run)
  const tested = perform(testTable(run, comparedOf(run)))
  const summaries = perform(otherRunsOf(run, tested)).map((runs) => ({
    ...runs,
    ...summarizeRuns(runs, id, labOf(run.scenario).measures[id]),
  }))
  return { id, summaries, table: tested.table }
}

test.each(chains)('after edit %i of %s, the lane counts its runs, and a dot draws its run', async (number, example) => {
  let rolls = 0
  const roll = () => uniform(SEED, 'other runs', String(number), rolls++)
  await openExample(example)
  const edits = [makeEdit(roll), makeEdit(roll)].join('; ')
  const { id, summaries } = summarizeShownRun()

  for (const [variant, summary] of summaries.entries()) {
    const { samples, groups, texts, name } = summary
    if (samples.length <= 1) continue
    expect(name).toBe(`In ${samples.length} runs`)
    expect(texts.join()).not.toMatch(/undefined|NaN|Infinity/)
    const results = groups.flat()
    expect(new Set(results.map(({ sample }) => sample))).toEqual(new Set(samples))
    const statedCounts = [...texts[0].matchAll(/in (\d+) runs?/g)].map(([, count]) => Number(count))
    const trueCounts = groups.map((group) => {
      const isInRange = ({ value }) => group[0].value <= value && value <= group.at(-1).value
      return results.filter((each) => each.ending === group[0].ending && isInRange(each)).length
    })
    if (statedCounts.length > 0) expect(statedCounts, edits).toEqual(trueCounts)
    if (!summary.hasDots) continue

    const longest = Math.max(...results.map(({ value }) => value))
    const { dots } = arrangeRuns(summary, { width: 800, xOf: (value) => (700 * value) / longest })
    expect(new Set(dots.map(({ x, y }) => `${Math.round(x)} ${y}`)).size).toBe(samples.length)
    for (const { sample, value, ending } of groups.map((group) => group.at(-1))) {
      const drawn = tryEdit({ perform: () => showCase(sample) }, () => appState().run.readings[variant][id])
      // A wait that has not ended has only a lower bound, and the page can run it for longer.
      if (ending === 'open') expect(drawn.value, edits).toBeGreaterThanOrEqual(value)
      else if (ending === 'none') expect(!drawn?.value || drawn.severity === 'none', edits).toBe(true)
      else expect([drawn.value, Boolean(drawn.fails)], edits).toEqual([value, ending === 'fails'])
    }
  }
})

test('a forced order gives the lane runs of its own, and leaves those of the table alone', async () => {
  await openExample('offline-servers')
  const { summaries, table } = summarizeShownRun()
  expect(summaries[0].texts[0]).toMatch(/^6\sms in 34 runs, 127\ss in 16 runs/)
  expect(table.answers[0].spreads.metadata.min).toBeGreaterThan(250_000)
})

test('only the page has the lane, and only in a lab with time', async () => {
  const hasLane = (lanesOf) => lanesOf(appState()).groups[0].lanes.some(({ kind }) => kind === 'runs')
  await openExample('killed-or-shut-down')
  expect([hasLane(pageLanes), hasLane(visibleLanes)]).toEqual([true, false])
  await openExample(cardIds.find((id) => !timedIds.includes(id)))
  expect(hasLane(pageLanes)).toBe(false)
})
