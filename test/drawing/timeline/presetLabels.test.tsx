// Draws every preset with the lanes of each node at the widths of a desktop, a tablet and a phone, and checks where its labels are.

import { afterEach, expect, test, vi } from 'vitest'
import { timelineLanesOf } from '../../../src/analysis/results/picture/timelineLanes.ts'
import { runScenario } from '../../../src/analysis/results/runScenario.ts'
import type { LaneGroup } from '../../../src/base/core/lanes/lane.ts'
import { allPresets } from '../../../src/base/scenario/findPreset.ts'
import { labOf } from '../../../src/base/scenario/labs.ts'
import { axisLayoutOf, axisOf } from '../../../src/drawing/timeline/axis/axis.ts'
import { foldsOf } from '../../../src/drawing/timeline/axis/folds.ts'
import { axisLabelsOf } from '../../../src/drawing/timeline/axis/ticks.ts'
import { CanvasSurface } from '../../../src/drawing/timeline/canvas.ts'
import { estimateWidth } from '../../../src/drawing/timeline/laneNames.ts'
import { type Layout, layoutOf, RIGHT_MARGIN } from '../../../src/drawing/timeline/layout.ts'
import { drawScene } from '../../../src/drawing/timeline/scene.ts'
import { type DrawnText, stubCanvas } from '../../support/canvas.ts'
import { editedPreset, runOf, withLanes } from '../../support/run.ts'
import { sampledInputs } from '../../support/sample.ts'

/** The timeline in windows of 1440, 1024 and 390 px, and with a larger font. */
const screens = [
  { width: 750, narrow: false, scale: 1 },
  { width: 670, narrow: false, scale: 1 },
  { width: 390, narrow: true, scale: 1 },
  { width: 900, narrow: false, scale: 1.5 },
]
const zooms = [1, 5]

afterEach(() => {
  vi.restoreAllMocks()
  vi.unstubAllGlobals()
})

const overlap = (a: DrawnText, b: DrawnText): boolean =>
  a.x < b.x + b.width && b.x < a.x + a.width && Math.abs(a.y - b.y) < (a.size + b.size) / 2

/** The lane names as timeline.css places them, relative to the plot. */
function namesOf(groups: readonly LaneGroup[], { groups: boxes, left, scale }: Layout, narrow: boolean): DrawnText[] {
  return groups.flatMap(({ lanes }, g) =>
    lanes.flatMap(({ name, about, isBrief }, l) => {
      const { top, states, isNameAbove } = boxes[g].lanes[l]
      // A phone hides the name of a brief lane, such as that of a variant's own faults.
      if (narrow && isBrief && !isNameAbove) return []
      const text = isNameAbove ? `${name}  ${about}` : name
      const y = isNameAbove ? top + 8 * scale : states.top + 12 * scale
      return { text, x: 16 * scale - left, y, size: 13 * scale, width: estimateWidth(text, 13 * scale) }
    }),
  )
}

function problemsOf(texts: readonly DrawnText[], left: number, right: number): string[] {
  return texts.flatMap((each, i) => [
    ...(each.x < left || each.x + each.width > right || each.text.includes('…') ? [`${each.text} is cut`] : []),
    ...texts.filter((other, j) => j < i && overlap(each, other)).map(({ text }) => `${each.text} overlaps ${text}`),
  ])
}

const presets = sampledInputs(allPresets()).map(({ id, scenario }) => [id, scenario] as const)
const editedQuorums = [1, 100, 300].flatMap((latency) =>
  [400, 750, 2000].map((timeout) => [
    `the quorum with a latency of ${latency} ms and a fetch timeout of ${timeout} ms`,
    editedPreset('short-fetch-timeout', { latency, 'controller.quorum.fetch.timeout.ms': timeout }),
  ]),
)

test.each([...presets, ...editedQuorums])('no label of %s overlaps or is cut', (_, given) => {
  const scenario = given.until === 'auto' ? { ...given, until: runScenario(given).until } : given
  const log = stubCanvas()
  const surface = new CanvasSurface(document.createElement('canvas'))
  const widthOf = (text: string, font = surface.theme?.quietFont ?? '') => surface.widthOf(text, font)
  const run = withLanes(runOf(scenario))
  const all = run.variants.map(({ group }) => group)
  const { groups, faults } = timelineLanesOf(run, all, { open: [...all.keys()], eachNode: true })
  const steps = labOf(scenario).steps !== undefined
  const { until } = scenario

  for (const { width, narrow, scale } of screens)
    for (const zoom of zooms) {
      const layout = layoutOf(groups, { narrow, scale, faults })
      const view = { from: 0, to: until / zoom }
      // A schedule can begin or end without a record.
      const hasLabels = !(steps && (zoom > 1 || all[0].lanes[0].tracks.length === 0))
      const axis = axisOf(
        axisLayoutOf(zoom > 1 ? foldsOf(groups, until) : [], until),
        view,
        width - layout.left - RIGHT_MARGIN,
      )
      surface.resize(width, layout.height, scale)
      const marking = axisLabelsOf(axis, widthOf, [], steps)
      const scene = { groups, layout, marking, top: 0, bottom: layout.height }
      surface.draw({ ...scene, left: 0, clip: 0 }, (paint) => drawScene({ ...paint, axis }, scene, widthOf))

      const onAxis = [...marking.ticks, ...marking.cuts]
        .filter(({ text }) => text)
        .map(({ text, textX }) => ({ text, x: textX, y: 0, width: widthOf(text), size: 12 * scale }))
      const lanes = [...layout.groups.flatMap((box) => box.lanes), ...(layout.faults ? [layout.faults.box] : [])]
      const isInLane = ({ y, size }: DrawnText) =>
        lanes.some(({ top, height }) => y - size / 2 >= top && y + size / 2 <= top + height)
      const where = `${width} px, zoom ${zoom}`
      if (hasLabels) expect(log.texts.length, where).toBeGreaterThan(0)
      expect(
        log.texts.filter((text) => text.x < 0 || text.size < 12 * scale || !isInLane(text)),
        where,
      ).toEqual([])
      const texts = [...log.texts, ...onAxis, ...namesOf(groups, layout, narrow)]
      expect(problemsOf(texts, -layout.left, axis.width + RIGHT_MARGIN), where).toEqual([])
    }
})
