// The band of each variant and the names of its lanes, in the places that timeline/layout.ts reserves for them.

import type { Snapshot } from '../../analysis/export/snapshot.ts'
import type { Summary } from '../../analysis/export/summary.ts'
import type { Lane } from '../../base/core/lanes/lane.ts'
import { firstLine, textWidth, wrap } from '../svg/text.ts'
import { element } from '../svg/xml.ts'
import type { LaneBox, Layout } from '../timeline/layout.ts'
import { OVERLAY_MARKERS } from '../timeline/layout.ts'
import { nameTop, raceNameOf } from '../timeline/nameTop.ts'
import { MARGIN, moved, stack, textBlock } from './block.ts'
import type { Sheet } from './sheet.ts'

export function variantLabels({ shown, overlay }: Snapshot, { names }: Summary, layout: Layout, sheet: Sheet): string {
  const parts = names.flatMap((variant, i) => {
    const { top, lanes } = layout.groups[i]
    if (lanes.length === 0) return []
    const prefix = overlay?.includes(i) ? `${OVERLAY_MARKERS[overlay.indexOf(i)]} ` : ''
    return [
      moved(band(prefix + variant, layout, sheet), 0, top + (overlay?.[1] === i ? layout.header : 0)),
      ...shown[i].lanes.map((lane, l) => laneName({ ...lane, name: prefix + lane.name }, lanes[l], sheet)),
    ]
  })
  const { faults } = layout
  return [...parts, faults ? laneName(faults.lane, faults.box, sheet) : ''].join('\n')
}

function band(name: string, { header }: Layout, { width, palette }: Sheet): string {
  const style = { size: 15, isBold: true, color: palette.ink }
  const { xml, height } = textBlock([firstLine(name, style, width - 2 * MARGIN)], style)
  return `${element('rect', { width, height: header, fill: palette.line2 })}\n${moved(xml, 0, (header - height) / 2)}`
}

const RACE_INDENT = 12

function laneName(lane: Lane, box: LaneBox, { width, palette }: Sheet): string {
  const { name, about, kind } = lane
  const small = { size: 12, color: palette.ink2 }
  if (!box.isNameAbove) {
    const { xml } = stack([
      textBlock([name], { size: 13, isBold: kind === 'result', color: palette.ink }),
      textBlock([about], small),
    ])
    const race = raceNameOf(lane, box)
    const below = race ? moved(textBlock([race.text], small).xml, RACE_INDENT, race.top) : ''
    return moved(xml, 0, nameTop(box, 1, lane) - 1) + below
  }
  const lines = wrap(about ? `${name} · ${about}` : name, small, width - 2 * MARGIN)
  const { xml, height } = textBlock(lines, small)
  // Keeps the name readable over the arrows and the playhead.
  const ground = element('rect', { x: MARGIN, width: textWidth(lines[0] ?? '', small), height, fill: palette.card })
  return moved(ground + xml, 0, box.states.top - height - 6)
}
