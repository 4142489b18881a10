// What the cluster view and the timeline show first, for every preset.

import { expect, test } from 'vitest'
import { leadOf } from '../../../src/analysis/answer/lead.ts'
import { snapshotOf } from '../../../src/analysis/export/snapshotOf.ts'
import { headContentOf } from '../../../src/analysis/results/headline/heads.ts'
import { hasAmount } from '../../../src/analysis/results/headline/readingWords.ts'
import { formatMeasureAmount } from '../../../src/analysis/results/measures.ts'
import { faultLaneOf } from '../../../src/analysis/results/picture/faultLane.ts'
import { runScenario } from '../../../src/analysis/results/runScenario.ts'
import { hasSteps } from '../../../src/analysis/results/steps/stepRun.ts'
import { columnIdsOf } from '../../../src/analysis/results/table.ts'
import { extentOf } from '../../../src/analysis/results/waits/extent.ts'
import { memoize } from '../../../src/base/core/memoize.ts'
import { formatNumber } from '../../../src/base/core/text/number.ts'
import { allPresets } from '../../../src/base/scenario/findPreset.ts'
import { buildCluster } from '../../../src/drawing/cluster/build.ts'
import { describeNode } from '../../../src/drawing/cluster/describe.ts'
import { fitStage } from '../../../src/drawing/cluster/fit.ts'
import { leastHeight } from '../../../src/drawing/cluster/picture.ts'
import { createClusterStateReader } from '../../../src/drawing/cluster/state.ts'
import { STILL_CURSOR_OFFSET_MS } from '../../../src/drawing/cluster/stillCursor.ts'
import { sheetOf } from '../../../src/drawing/image/sheet.ts'
import { timelineBlock } from '../../../src/drawing/image/timeline.ts'
import { flawsOf } from '../../support/cardPictures.ts'
import { writeLabel } from '../../support/lanes.ts'
import { variantsOf } from '../../support/pictures.ts'
import { latestScenario } from '../../support/run.ts'
import { sampledInputs } from '../../support/sample.ts'

const snapshotFor = memoize((scenario) => {
  const run = runScenario(scenario)
  return snapshotOf({ ...run, variants: variantsOf(run) }, { url: undefined, date: '' })
})

/** The states of the compared variants. By default, at the cursor of the first screen. */
function framesOf(scenario, at = snapshotFor(scenario).cursor) {
  const run = snapshotFor(scenario)
  const variants = run.compared.filter((variant) => variant !== undefined)
  return variants.map((variant) =>
    createClusterStateReader(buildCluster(run, variant, run.groups[variant]))(at + STILL_CURSOR_OFFSET_MS, {}),
  )
}

test.each(sampledInputs(allPresets()))('nothing in the cluster of $id overlaps or is cut', ({ scenario }) => {
  const { cursor, until } = snapshotFor(scenario)
  expect([cursor, Math.floor(cursor / 2), until].flatMap((at) => flawsOf(framesOf(scenario, at)))).toEqual([])
})

test.each(sampledInputs(allPresets()))(
  'the compared variants of $id fit on the first screen at 1440x900',
  ({ scenario }) => {
    const states = framesOf(scenario)
    const { width } = fitStage({ width: 1110, height: 500, head: 64, maxScale: 1 }, states)
    expect(Math.max(...states.map((state) => leastHeight(state, width)))).toBeLessThanOrEqual(500 - 64 - 16)
  },
)

const wordsOf = ({ nodes, at }) => nodes.map((node) => describeNode(node, at)).join('\n')

const compared = sampledInputs(allPresets()).filter(({ scenario }) => !scenario.vary)

test.each(compared)('the timeline of $id has the figures of its headline', ({ scenario }) => {
  const run = snapshotFor(scenario)
  const labelsOfLanes = () => timelineBlock(run, sheetOf('light', 750)).xml.match(/(?<=>)[^<>]+(?=<\/text>)/g)
  // A table of steps has its figures in the heads.
  const labelsOfHeads = () =>
    run.compared.flatMap((variant) => headContentOf(run, variant, {}).figures.map(({ words }) => words.join('')))
  const labels = (hasSteps(run) ? labelsOfHeads() : labelsOfLanes()).join(' | ').toLowerCase()
  const { measure: id } = leadOf(run, run.compared)
  expect(columnIdsOf(run)).toContain(id)
  const missing = run.compared.flatMap((variant) => {
    const reading = run.readings[variant][id]
    const { value, noun, isEndless } = reading
    const figure = noun ? formatNumber(value) : formatMeasureAmount(run, id, variant)
    return value > 0 && hasAmount(run.scenario, reading) && !isEndless && !labels.includes(figure)
      ? `${id}: ${figure}`
      : []
  })
  expect(missing).toEqual([])
})

test.each([
  ['killed-or-frozen', 1, 'request', 'producer'],
  ['three-addresses', 0, 'syn-retries', 'client'],
  ['slow-batch', 0, 'poll', 'consumer 2'],
  ['follower-fails', 1, 'replica-lag', 'broker 1'],
])('%s shows its deciding timer at first, on the node that runs it', (id, n, timer, node) =>
  expect(framesOf(latestScenario(id))[n].nodes.find((each) => each.node.name === node).strong).toContainEqual(
    expect.objectContaining({ id: timer, node }),
  ),
)

test.each([
  ['duplicates', '1 duplicate'],
  ['failover-duplicates', '4 duplicated'],
  ['paused-leader-truncates', '82 lost'],
  ['leader-crash', 'm0 lost'],
  ['processed-twice', '126 records processed twice'],
])('%s says "%s" at the end', (id, label) =>
  expect(wordsOf(framesOf(latestScenario(id), snapshotFor(latestScenario(id)).until)[0])).toContain(label),
)

test('a partition that nobody reads is marked', () => {
  const { from, to } = extentOf(snapshotFor(latestScenario('slow-member')), 0, 'unread')
  expect(wordsOf(framesOf(latestScenario('slow-member'), Math.floor((from + to) / 2))[0])).toMatch(/p2 unread/)
})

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
  expect(run.shown.map(({ lanes }) => writeLabel(lanes[0].labels.at(-1)))).toEqual([
    'Broker 1 is killed',
    'Broker 1 freezes',
  ])
})
