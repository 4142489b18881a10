// Builds the picture of a scenario as the page does, and draws it without a browser.

import { comparedOf } from '../../src/analysis/results/mainMeasure.ts'
import { pictureOf } from '../../src/analysis/results/picture/picture.ts'
import { questionOf } from '../../src/analysis/results/picture/pictureQuestion.ts'
import { runScenario } from '../../src/analysis/results/runScenario.ts'
import type { LaneGroup } from '../../src/base/core/lanes/lane.ts'
import type { Range } from '../../src/base/core/range.ts'
import type { Scenario } from '../../src/base/scenario/scenario.ts'
import { sheetOf } from '../../src/drawing/image/sheet.ts'
import { SvgCanvas } from '../../src/drawing/image/svgCanvas.ts'
import { SvgPixelColumns } from '../../src/drawing/image/svgPixelColumns.ts'
import { fontOf, textWidth } from '../../src/drawing/svg/text.ts'
import { axisLayoutOf, axisOf } from '../../src/drawing/timeline/axis/axis.ts'
import { chooseGripEnds, listTimerEnds } from '../../src/drawing/timeline/grips/timerEnds.ts'
import { type LayoutOptions, layoutOf, RIGHT_MARGIN } from '../../src/drawing/timeline/layout.ts'
import { drawScene } from '../../src/drawing/timeline/scene.ts'
import { variantsOf } from './pictures.ts'

/** `first` is the picture before the edits. It gives the question, the variants and the earlier result. */
export function pictureFor(scenario: Scenario, first?) {
  const run = runScenario(scenario)
  const own = variantsOf(run).map(({ group }) => group)
  const { question = questionOf(run, own), variants = comparedOf(run) } = first ?? {}
  return { run, question, variants, groups: pictureOf(run, own, { variants, question, was: first?.run }) }
}

const { theme } = sheetOf('light', 0)
const GRIP_RADIUS = 9
const TICK_WIDTH = 3

/** Also lists the red ticks of expiries. */
class TickCanvas extends SvgCanvas {
  readonly ticks: { x: number; y: number; width: number; height: number }[] = []

  override roundRect(x: number, y: number, width: number, height: number, radius: number): void {
    // A short fault in the lane of state has the same color and width, but is much paler.
    const isRed = this.fillStyle === theme.fail && this.globalAlpha > 0.3
    if (isRed && width === TICK_WIDTH) this.ticks.push({ x, y, width, height })
    super.roundRect(x, y, width, height, radius)
  }
}

/** `width` is that of the whole timeline in pixels. */
export function drawPicture(groups: readonly LaneGroup[], view: Range, width: number, options: LayoutOptions = {}) {
  const layout = layoutOf(groups, options)
  const axis = axisOf(axisLayoutOf([], view.to), view, width - layout.left - RIGHT_MARGIN)
  const grips = chooseGripEnds(listTimerEnds(groups, layout, axis), axis)
  const obstacles = grips.map(({ y, deadline }) => ({
    y,
    from: Math.min(axis.x(deadline), axis.width) - GRIP_RADIUS,
    to: Math.min(axis.x(deadline), axis.width) + GRIP_RADIUS,
  }))
  const canvas = new TickCanvas()
  const labels = drawScene(
    { canvas, piles: new SvgPixelColumns(), axis, theme, density: 1 },
    { groups, layout, obstacles, marking: { ticks: [], cuts: [] }, top: 0, bottom: layout.height },
    (text, font) => textWidth(text, fontOf(font)),
  )
  return { layout, axis, grips, labels, ticks: canvas.ticks, xml: canvas.toXml() }
}
