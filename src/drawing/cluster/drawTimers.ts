// Draws the running timers as bars that run down. The height is fixed, so that nothing below them moves.

import type { ArmedTimer } from '../../analysis/results/result.ts'
import { formatCount } from '../../base/core/text/grammar.ts'
import { rect, text } from '../svg/shapes.ts'
import { textWidth } from '../svg/text.ts'
import { describeTimeLeft } from './describe.ts'
import type { Drawing, Frame } from './shapes.ts'
import { FONT, hitArea } from './shapes.ts'

const MAX_TIMERS = 4
const ROW_HEIGHT = 26
const BAR_HEIGHT = 6
const LINE_HEIGHT = 16

/** `at` is in ms. */
export function drawTimers(timers: readonly ArmedTimer[], at: number, { width, top, palette }: Frame): Drawing {
  const rows = timers.slice(0, MAX_TIMERS).flatMap((timer, n) => {
    const { name, armedAt, deadline, owner, row } = timer
    const [key, y] = [`timer ${n}`, top + n * ROW_HEIGHT]
    const left = describeTimeLeft(timer, at)
    const figure = { ...FONT, isBold: true, color: deadline < at ? palette.fail : palette.ink, anchor: 'end' } as const
    const bar = { x: 0, y: y + LINE_HEIGHT, width, height: BAR_HEIGHT }
    const share = Math.max(deadline - at, 0) / Math.max(deadline - armedAt, 1)
    const fill = owner === 'kernel' ? palette.kernel : owner === 'setting' ? palette.config : palette.edge
    const middle = y + LINE_HEIGHT / 2
    return [
      text(`${key} name`, name, { x: 0, y: middle }, { ...FONT, color: palette.ink }, width - textWidth(left, figure)),
      text(`${key} left`, left, { x: width, y: middle }, figure),
      rect(`${key} ground`, bar, { rx: 3, fill: palette.line2 }),
      rect(key, { ...bar, width: share * width }, { rx: 3, fill }),
      hitArea(key, { x: 0, y, width, height: ROW_HEIGHT }, { isEvent: true, row }, `${name}: ${left}`),
    ]
  })
  const more = timers.length - MAX_TIMERS
  const note = timers.length === 0 ? 'No timer is running.' : more > 0 ? `and ${formatCount(more, 'later timer')}` : ''
  const y = top + Math.min(timers.length, MAX_TIMERS) * ROW_HEIGHT + LINE_HEIGHT / 2
  return {
    shapes: [...rows, text('timers', note, { x: 0, y }, { ...FONT, color: palette.ink2 })],
    height: MAX_TIMERS * ROW_HEIGHT + LINE_HEIGHT,
  }
}
