// Draws the running timers as bars that run down. The height is fixed, so that nothing below them moves.

import type { ArmedTimer } from '../../analysis/results/result.ts'
import { formatCount } from '../../base/core/text/grammar.ts'
import { rect } from '../svg/shapes.ts'
import { textWidth, wrap } from '../svg/text.ts'
import { describeTimeLeft } from './describe.ts'
import type { Frame } from './shapes.ts'
import { BOLD, type ClusterShape, FONT, hitArea, LINE_HEIGHT, textLines } from './shapes.ts'

const BAR_HEIGHT = 6
const BELOW_NAME = BAR_HEIGHT + 4

/** Room for some timers with short names, and for 1 more line. */
export const timersHeight = (count: number): number => count * (LINE_HEIGHT + BELOW_NAME) + LINE_HEIGHT

/** Draws as many whole rows as fit. `at` is in ms. */
export function drawTimers(timers: readonly ArmedTimer[], at: number, frame: Frame): ClusterShape[] {
  const { x, width, palette } = frame
  const shapes: ClusterShape[] = []
  let [y, count] = [frame.y, 0]
  const fits = (height: number): boolean => y + height <= frame.y + frame.height + 0.5
  for (const timer of timers) {
    const { name, armedAt, deadline, owner, row } = timer
    const left = describeTimeLeft(timer, at)
    const figure = { ...BOLD, color: deadline < at ? palette.fail : palette.ink, anchor: 'end' } as const
    const lines = wrap(name, FONT, width - textWidth(left, figure) - 4)
    const height = lines.length * LINE_HEIGHT + BELOW_NAME
    if (!fits(height + (count === 0 || timer === timers.at(-1) ? 0 : LINE_HEIGHT))) break
    const key = `timer ${count++}`
    const bar = { x, y: y + height - BELOW_NAME, width, height: BAR_HEIGHT }
    const share = Math.min(Math.max(deadline - at, 0) / Math.max(deadline - armedAt, 1), 1)
    const fill = owner === 'kernel' ? palette.kernel : owner === 'setting' ? palette.config : palette.edge
    shapes.push(
      ...textLines(`${key} name`, lines, { x, y }, { ...FONT, color: palette.ink }),
      ...textLines(`${key} left`, [left], { x: x + width, y: bar.y - LINE_HEIGHT }, figure),
      rect(`${key} ground`, bar, { rx: 3, fill: palette.line2 }),
      rect(key, { ...bar, width: share * width }, { rx: 3, fill }),
      hitArea(key, { x, y, width, height }, { isEvent: true, row }, `${name}: ${left}`),
    )
    y += height
  }
  const more = timers.length - count
  const note = timers.length === 0 ? 'No timer is running.' : more > 0 ? `and ${formatCount(more, 'other timer')}` : ''
  return [
    ...shapes,
    ...textLines('timers', fits(LINE_HEIGHT) ? [note] : [], { x, y }, { ...FONT, color: palette.ink2 }),
  ]
}
