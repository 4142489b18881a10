// The names of the lanes in an image, in the places that timeline/layout.ts reserves for them.

import type { Lane } from '../../base/core/lanes/lane.ts'
import { element } from '../svg/xml.ts'
import { INDENT, NAME_LINE_HEIGHT } from '../timeline/laneNames.ts'
import type { LaneBox, Layout } from '../timeline/layout.ts'
import { nameTop, raceNameOf } from '../timeline/nameTop.ts'
import { type ImageBlock, MARGIN, moved, stack } from './block.ts'
import type { Sheet } from './sheet.ts'
import { spansBlock, spansWidth, type TextSpan } from './spans.ts'

/** In pixels. */
const RACE_INDENT = 12

/** The line beside an indented name is this far from the margin. */
const GUIDE_INDENT = 4

export function laneName(lane: Lane, box: LaneBox, layout: Layout, sheet: Sheet): string {
  const name = nameOf(lane, box, layout, sheet)
  const heading = headingOf(lane, box, sheet)
  if (!lane.outline?.within) return heading + name
  const guide = { x: MARGIN + GUIDE_INDENT, y: box.top, width: 1, height: box.height, fill: sheet.palette.line }
  return heading + element('rect', guide) + moved(name, INDENT, 0)
}

function headingOf({ outline }: Lane, { heading }: LaneBox, { width, palette }: Sheet): string {
  if (!heading || !outline?.heading) return ''
  const spans = [
    { text: outline.heading, size: 13, isBold: true, color: palette.ink },
    { text: outline.note ? `  ${outline.note}` : '', size: 12, color: palette.ink2 },
  ]
  const { xml } = spansBlock(spans, { x: MARGIN, width: width - 2 * MARGIN, lineHeight: heading.height })
  return moved(element('rect', { width, height: heading.height, fill: palette.paper }) + xml, 0, heading.top)
}

function nameOf(lane: Lane, box: LaneBox, { left }: Layout, { width, palette }: Sheet): string {
  const isBold = lane.kind === 'result' || Boolean(lane.node)
  const name = { text: lane.name, size: 13, isBold, color: isBold ? palette.ink : palette.ink2 }
  const about = { text: lane.about, size: 12, color: palette.ink3, isCode: lane.hasKey === true }
  const upTo = (right: number, ...spans: TextSpan[]): ImageBlock =>
    spansBlock(spans, { x: MARGIN, width: right - MARGIN, lineHeight: NAME_LINE_HEIGHT })
  if (!box.isNameAbove) {
    const race = raceNameOf(lane, box)
    const below = race ? moved(upTo(width, { ...about, text: race.text }).xml, RACE_INDENT, race.top) : ''
    return moved(stack([upTo(left, name), upTo(left, about)]).xml, 0, nameTop(box, 1, lane, about.text)) + below
  }
  const spans = [name, { ...about, text: about.text && `  ${about.text}` }]
  const { xml, height } = upTo(width - MARGIN, ...spans)
  // Keeps the name readable over the playhead.
  const ground = element('rect', { x: MARGIN, width: spansWidth(spans), height, fill: palette.card })
  return moved(ground + xml, 0, box.top)
}
