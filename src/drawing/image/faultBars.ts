// The bars of the faults in an image. The page has controls in their place, with the same labels.

import type { Snapshot } from '../../analysis/export/snapshot.ts'
import { groupBy } from '../../base/core/groupBy.ts'
import type { Lane } from '../../base/core/lanes/lane.ts'
import { isLasting } from '../../base/scenario/faultSubjects.ts'
import { widthInImage } from '../svg/interWidths.ts'
import { textElement } from '../svg/text.ts'
import { element } from '../svg/xml.ts'
import type { Axis } from '../timeline/axis/axis.ts'
import { type Extent, faultExtentOf, faultLabelOf } from '../timeline/faultBar.ts'
import type { LaneBox } from '../timeline/layout.ts'
import type { Sheet } from './sheet.ts'

/** The space between a label and the end of its bar, in pixels. */
const PADDING = 8

export function faultBars(
  { scenario }: Pick<Snapshot, 'scenario'>,
  lane: Lane,
  box: LaneBox,
  axis: Axis,
  { palette }: Sheet,
): string {
  const style = { size: 12, isBold: true, color: palette.fail }
  const look = { rx: 5, fill: palette['fail-soft'], stroke: palette.fail, 'stroke-opacity': 0.5 }
  const inView = (lane.bars ?? []).flatMap((bar) => {
    const stored = scenario.world.faults[bar.faults[0]]
    const fault = { at: stored.at, until: stored.until, lasts: isLasting(scenario, stored) }
    const extent = faultExtentOf(bar, fault, axis)
    return extent ? { bar, fault, extent } : []
  })
  const parts = [...groupBy(inView, ({ bar }) => bar.track)].flatMap(([track, row]) =>
    row.map(({ bar, fault, extent }, n) => {
      const { top, height } = box.tracks[track]
      const { left, right } = extent
      const free: Extent = { left: n > 0 ? axis.width : 0, right: row[n + 1]?.extent.left ?? axis.width }
      const { side, room, times } = faultLabelOf(bar, fault, extent, free)
      const fits = (text: string): boolean => widthInImage(text, style) <= room - PADDING
      const shortened = Array.from(bar.label, (_, cut) => `${bar.label.slice(0, -1 - cut)}…`)
      const text = [bar.label, ...shortened].map((name) => name + times).find(fits) ?? ''
      const x = { inside: left + PADDING, after: right + PADDING, before: left - PADDING - widthInImage(text, style) }
      return (
        element('rect', { x: left + 0.5, y: top + 0.5, width: right - left - 1, height: height - 1, ...look }) +
        textElement(text, x[side], top + height / 2, style)
      )
    }),
  )
  return parts.join('\n')
}
