// What the cluster view and the timeline show first, for every preset.

import { expect, test } from 'vitest'
import { snapshotOf } from '../../src/analysis/export/snapshotOf.ts'
import { momentOfDifference } from '../../src/analysis/results/extent.ts'
import { faultLaneOf } from '../../src/analysis/results/faultLane.ts'
import { statedMeasures, topicsOf } from '../../src/analysis/results/headline.ts'
import { amountOf } from '../../src/analysis/results/measures.ts'
import { runScenario } from '../../src/analysis/results/runScenario.ts'
import { memoize } from '../../src/base/core/memoize.ts'
import { formatNumber } from '../../src/base/core/text/number.ts'
import { allPresets } from '../../src/base/scenario/findPreset.ts'
import { buildCluster } from '../../src/drawing/cluster/build.ts'
import { describeNode } from '../../src/drawing/cluster/describe.ts'
import { stateReader } from '../../src/drawing/cluster/state.ts'
import { STILL } from '../../src/drawing/cluster/stillCursor.ts'
import { sheetOf } from '../../src/drawing/image/sheet.ts'
import { timelineBlock } from '../../src/drawing/image/timeline.ts'
import { flawsOf, variantsOf } from '../support/pictures.ts'
import { latestScenario } from '../support/run.ts'

const snapshotFor = memoize((scenario) => {
  const run = runScenario(scenario)
  return snapshotOf({ ...run, variants: variantsOf(run) }, { url: undefined, date: '' })
})

function firstFrameOf(scenario) {
  const run = snapshotFor(scenario)
  const choice = { measures: statedMeasures(run, run.compared) }
  const at = momentOfDifference(run, run.compared) + STILL
  return run.compared.map((variant) => stateReader(buildCluster(run, variant, run.groups[variant]))(at, choice))
}

test.each(allPresets())('the cluster of $id fills its stage, and nothing overlaps or is cut', ({ scenario }) => {
  const { model, traces, compared } = snapshotFor(scenario)
  expect(flawsOf(firstFrameOf(scenario), (n, row) => model.events.sentence(traces[compared[n]], row))).toEqual([])
})

const compared = allPresets().filter(({ scenario }) => !scenario.vary)

test.each(compared)(
  'the cluster of $id opens where the variants differ, if its headline says that they do',
  ({ scenario }) => {
    const run = snapshotFor(scenario)
    const looks = firstFrameOf(scenario).map(({ counters, nodes }) =>
      [...counters.map(({ label }) => label), ...nodes.map(describeNode)].join(),
    )
    expect(new Set(looks).size).toBeGreaterThanOrEqual(topicsOf(run, run.compared).contrasted ? 2 : 1)
  },
)

test.each(compared)('the timeline of $id has the figures of its headline', ({ scenario }) => {
  const run = snapshotFor(scenario)
  const { xml } = timelineBlock(run, { names: run.traces.map(() => 'variant') }, sheetOf('light', 750))
  const labels = xml.match(/(?<=>)[^<>]+(?=<\/text>)/g).join(' | ')
  const missing = statedMeasures(run, run.compared).flatMap((id) =>
    run.compared.flatMap((variant) => {
      const { value, predicate, noun, isEndless } = run.readings[variant][id]
      const figure = noun ? formatNumber(value) : amountOf(run, id, variant)
      return value > 0 && predicate.includes('#') && !isEndless && !labels.includes(figure) ? `${id}: ${figure}` : []
    }),
  )
  expect(missing).toEqual([])
})

test.each([
  ['killed-or-frozen', 1, 'producer: request.timeout.ms'],
  ['three-addresses', 0, 'kernel timeout, broker 1'],
  ['slow-batch', 0, 'consumer 2: max.poll.interval.ms'],
  ['follower-fails', 1, 'replica.lag.time.max.ms'],
])('%s lists its deciding timer first', (id, n, name) => {
  const {
    timers: [first],
    at,
  } = firstFrameOf(latestScenario(id))[n]
  expect(first.name).toBe(name)
  expect(first.deadline).toBeGreaterThan(at)
})

test.each([
  ['duplicates', 'batch 1 again'],
  ['failover-duplicates', '4 duplicates'],
  ['paused-leader-truncates', '82 lost'],
  ['leader-crash', 'm0 lost'],
  ['slow-member', 'p2 not read'],
  ['processed-twice', '126 read twice'],
])('%s marks "%s"', (id, label) =>
  expect(firstFrameOf(latestScenario(id))[0].nodes.flatMap(({ items = [] }) => items)).toContainEqual(
    expect.objectContaining({ label, tone: 'failed' }),
  ),
)

test('the compared variants are drawn, with a selected one or with all', () => {
  const drawn = (view) =>
    snapshotFor({ ...latestScenario('kip-101-two-crashes'), view }).shown.flatMap(({ lanes }, n) =>
      lanes.length > 0 ? n : [],
    )
  expect([{}, { selected: [0, 1], playhead: 0 }, { allVariants: true }].map(drawn)).toEqual([
    [2, 3],
    [0, 2, 3],
    [0, 1, 2, 3],
  ])
})

test('a fault is drawn in the variant that has it', () => {
  const run = snapshotFor(latestScenario('killed-or-frozen'))
  expect(faultLaneOf(run, run.shown)).toBeUndefined()
  expect(run.shown.map(({ lanes }) => lanes[0].labels.at(-1))).toEqual(['Broker 1 is killed', 'Broker 1 pauses'])
})
