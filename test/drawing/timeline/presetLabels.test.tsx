// Draws every preset at the widths of a desktop, a tablet and a phone, and checks where its labels are.

import { afterEach, expect, test, vi } from 'vitest'
import { faultLaneOf, ownFaultLaneOf } from '../../../src/analysis/results/picture/faultLane.ts'
import { runScenario } from '../../../src/analysis/results/runScenario.ts'
import type { LaneGroup } from '../../../src/base/core/lanes/lane.ts'
import { withLanesAbove } from '../../../src/base/core/lanes/selectLanes.ts'
import { allPresets } from '../../../src/base/scenario/findPreset.ts'
import { labOf } from '../../../src/base/scenario/labs.ts'
import { axisLayoutOf, axisOf } from '../../../src/drawing/timeline/axis/axis.ts'
import { foldsOf } from '../../../src/drawing/timeline/axis/folds.ts'
import { axisLabelsOf } from '../../../src/drawing/timeline/axis/ticks.ts'
import { CanvasSurface } from '../../../src/drawing/timeline/canvas.ts'
import { estimateWidth } from '../../../src/drawing/timeline/laneNames.ts'
import { type Layout, layoutOf, RIGHT_MARGIN } from '../../../src/drawing/timeline/layout.ts'
import { drawScene } from '../../../src/drawing/timeline/scene.ts'
import { withShownMessages } from '../../../src/drawing/timeline/shownMessages.ts'
import { type DrawnText, stubCanvas } from '../../support/canvas.ts'
import { lanesAt } from '../../support/lanes.ts'
import { lanesOfRun } from '../../support/results.ts'
import { runInputsOf, traceOf } from '../../support/run.ts'
import { sampledInputs } from '../../support/sample.ts'

/** The timeline in windows of 1440, 1024 and 390 px, and with a larger font. */
const screens = [
  { width: 750, narrow: false, scale: 1 },
  { width: 670, narrow: false, scale: 1 },
  { width: 390, narrow: true, scale: 1 },
  { width: 900, narrow: false, scale: 1.5 },
]
const views = [
  { level: 'main', zoom: 1 },
  { level: 'main', zoom: 5 },
  { level: 'all', zoom: 1 },
] as const

afterEach(() => {
  vi.restoreAllMocks()
  vi.unstubAllGlobals()
})

const overlap = (a: DrawnText, b: DrawnText): boolean =>
  a.x < b.x + b.width && b.x < a.x + a.width && Math.abs(a.y - b.y) < (a.size + b.size) / 2

/** The lane names as timeline.css places them, relative to the plot. */
function namesOf(groups: readonly LaneGroup[], { groups: boxes, left, scale }: Layout): DrawnText[] {
  return groups.flatMap(({ lanes }, g) =>
    lanes.map(({ name, about }, l) => {
      const { top, states, isNameAbove } = boxes[g].lanes[l]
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

test.each(sampledInputs(allPresets()).map(({ id, scenario }) => [id, scenario] as const))(
  'no label of %s overlaps or is cut',
  (id, given) => {
    const scenario = given.until === 'auto' ? { ...given, until: runScenario(given).until } : given
    const log = stubCanvas()
    const surface = new CanvasSurface(document.createElement('canvas'))
    const widthOf = (text: string, font = surface.theme?.quietFont ?? '') => surface.widthOf(text, font)
    const all = runInputsOf(scenario).map((input, variant) => lanesOfRun(traceOf(scenario, variant), input))
    const steps = labOf(scenario).steps !== undefined
    const { until } = scenario
    for (const { lanes } of all) expect(lanes.filter(({ role }) => role === 'summary')).toHaveLength(1)

    for (const { width, narrow, scale } of screens)
      for (const { level, zoom } of views) {
        const selected = all.map((group, variant) =>
          withLanesAbove(lanesAt(group, level), [ownFaultLaneOf({ scenario, until }, all, variant) ?? []].flat()),
        )
        const layout = layoutOf(selected, { narrow, scale, faults: faultLaneOf({ scenario, until }, selected) })
        const view = { from: 0, to: until / zoom }
        // The records of a healthy producer are too short for a label. A schedule can begin or end without a record.
        const hasLabels = id !== 'break-producer' && !(steps && (zoom > 1 || all[0].lanes[0].tracks.length === 0))
        const axis = axisOf(
          axisLayoutOf(zoom > 1 ? foldsOf(selected, until) : [], until),
          view,
          width - layout.left - RIGHT_MARGIN,
        )
        const groups = withShownMessages(selected, axis, { allMessages: level === 'all' })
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
        const where = `${width} px, ${level}, zoom ${zoom}`
        if (hasLabels) expect(log.texts.length, where).toBeGreaterThan(0)
        expect(
          log.texts.filter((text) => text.x < 0 || text.size < 12 * scale || !isInLane(text)),
          where,
        ).toEqual([])
        const texts = [...log.texts, ...onAxis, ...namesOf(groups, layout)]
        expect(problemsOf(texts, -layout.left, axis.width + RIGHT_MARGIN), where).toEqual([])
      }
  },
)
