// The band of each variant and the names of its lanes, in the places that timeline/layout.ts reserves for them.

import type { Lane } from '../core/lanes/lane.ts'
import type { Snapshot } from '../export/snapshot.ts'
import type { Summary } from '../export/summary.ts'
import type { LaneBox, Layout } from '../timeline/layout.ts'
import { OVERLAY_MARKERS } from '../timeline/layout.ts'
import { MARGIN, moved, stack, textBlock } from './block.ts'
import { TONE_COLORS } from './palette.ts'
import type { Sheet } from './sheet.ts'
import { type TextStyle, textWidth, wrap, wrapAtMost } from './text.ts'
import { element } from './xml.ts'

const GAP = 12
/** A band has room for this many lines. */
const BAND_LINES = 2

export function variantLabels(
  { shown, overlay }: Snapshot,
  { variants }: Summary,
  layout: Layout,
  sheet: Sheet,
): string {
  const parts = variants.flatMap((variant, i) => {
    const { top, lanes } = layout.groups[i]
    const prefix = overlay?.includes(i) ? `${OVERLAY_MARKERS[overlay.indexOf(i)]} ` : ''
    return [
      moved(
        band({ ...variant, name: prefix + variant.name }, layout, sheet),
        0,
        top + (overlay?.[1] === i ? layout.header : 0),
      ),
      ...shown[i].lanes.map(({ name, about }, l) => laneName({ name: prefix + name, about }, lanes[l], sheet)),
    ]
  })
  const { faults } = layout
  return [...parts, faults ? laneName(faults.lane, faults.box, sheet) : ''].join('\n')
}

/** The name is on the left and the figure on the right. The outcome is left out if it does not fit between them. */
function band(variant: Summary['variants'][number], { header }: Layout, { width, palette }: Sheet): string {
  const nameStyle = { size: 15, isBold: true, color: palette.ink }
  const figureStyle: TextStyle = { ...nameStyle, color: palette[TONE_COLORS[variant.tone]], anchor: 'end' }
  const outcomeStyle: TextStyle = { size: 13, color: palette.ink2, anchor: 'end' }
  const widthOf = (lines: string[]): number => Math.max(0, ...lines.map((line) => textWidth(line, nameStyle)))
  const centered = (lines: string[], style: TextStyle, x: number): string => {
    const { xml, height } = textBlock(lines, style, x)
    return moved(xml, 0, (header - height) / 2)
  }
  const figure = wrapAtMost(variant.figure, figureStyle, width / 2, BAND_LINES)
  const [left, right] = [MARGIN, width - MARGIN - widthOf(figure) - GAP]
  const name = wrapAtMost(variant.name, nameStyle, right - left, BAND_LINES)
  const outcome = wrap(variant.outcome, outcomeStyle, right - left - widthOf(name) - GAP)
  return [
    element('rect', { width, height: header, fill: palette.line2 }),

    centered(name, nameStyle, left),
    outcome.length > BAND_LINES ? '' : centered(outcome, outcomeStyle, right),
    centered(figure, figureStyle, width - MARGIN),
  ].join('\n')
}

function laneName({ name, about }: Pick<Lane, 'name' | 'about'>, box: LaneBox, { width, palette }: Sheet): string {
  const small = { size: 12, color: palette.ink2 }
  if (!box.isNameAbove) {
    const { xml } = stack([textBlock([name], { size: 13, color: palette.ink }), textBlock([about], small)])
    return moved(xml, 0, box.states.top + 3)
  }
  const lines = wrap(about ? `${name} · ${about}` : name, small, width - 2 * MARGIN)
  const { xml, height } = textBlock(lines, small)
  // Keeps the name readable over the arrows and the playhead.
  const ground = element('rect', { x: MARGIN, width: textWidth(lines[0] ?? '', small), height, fill: palette.card })
  return moved(ground + xml, 0, box.states.top - height - 6)
}
