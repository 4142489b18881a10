// The cluster view of an image: the drawn variants side by side, in their state at the cursor.

import type { Snapshot } from '../../analysis/export/snapshot.ts'
import type { Summary } from '../../analysis/export/summary.ts'
import { statedMeasures } from '../../analysis/results/headline/headline.ts'
import { formatExactInstant } from '../../analysis/results/text/instantText.ts'
import { buildCluster } from '../cluster/build.ts'
import { counterAt } from '../cluster/counters.ts'
import { readableWidth } from '../cluster/layout/layout.ts'
import { drawCluster, usualHeight } from '../cluster/picture.ts'
import type { ClusterShape } from '../cluster/shapes.ts'
import { stateReader } from '../cluster/state.ts'
import { STILL } from '../cluster/stillCursor.ts'
import { widthOf } from '../cluster/words.ts'
import { shapesToXml } from '../svg/shapes.ts'
import { firstLine, textElement } from '../svg/text.ts'
import { element } from '../svg/xml.ts'
import type { ImageBlock } from './block.ts'
import { MARGIN, moved, paragraph, stack } from './block.ts'
import type { Sheet } from './sheet.ts'

const HEADER_HEIGHT = 36
const COUNTER_HEIGHT = 20

/** Cards are laid out for the page's font. A reader can have a wider one, so each text states its width. */
function withFixedWidth(shape: ClusterShape): ClusterShape {
  const { text, attributes } = shape
  if (!text) return shape
  const textLength = widthOf(text, {
    size: Number(attributes['font-size']),
    isBold: attributes['font-weight'] === 'bold',
  })
  return { ...shape, attributes: { ...attributes, textLength, lengthAdjust: 'spacingAndGlyphs' } }
}

export function clusterBlock(snapshot: Snapshot, { names }: Summary, sheet: Sheet): ImageBlock {
  const { scenario, groups, cursor, selected } = snapshot
  const { palette } = sheet
  const variants = snapshot.shown.flatMap(({ lanes }, variant) => (lanes.length > 0 ? variant : []))
  const style = { size: 15, isBold: true, color: palette.ink }
  const { node, hideRoutine } = scenario.view ?? {}
  const measures = statedMeasures(snapshot, snapshot.compared)
  const states = variants.map((variant) => {
    const machine = { node, row: selected?.variant === variant ? selected.row : undefined }
    return stateReader(buildCluster(snapshot, variant, groups[variant]))(cursor + STILL, {
      machine,
      hideRoutine,
    })
  })
  const fitsTwice = states.every((state) => readableWidth(state) <= sheet.width / 2 - 2 * MARGIN)
  const columns = Math.min(variants.length, fitsTwice ? 2 : 1)
  const column = sheet.width / columns
  const width = column - 2 * MARGIN
  const counters = variants.map((variant) => measures.flatMap((id) => counterAt(snapshot, variant, id, cursor) ?? []))
  const top = HEADER_HEIGHT + MARGIN + COUNTER_HEIGHT * Math.max(...counters.map(({ length }) => length))
  const height = Math.max(...states.map((state) => usualHeight(state, width)))
  const rowHeight = top + height + MARGIN
  const band = element('rect', { x: -MARGIN, width: column, height: HEADER_HEIGHT, fill: palette.line2 })
  const parts = variants.map((variant, n) => {
    const { shapes } = drawCluster(states[n], { width, height, palette, node })
    const title = firstLine(names[variant], style, width)
    const figures = counters[n].map(({ label, tone }, line) => {
      const color = tone === 'failed' ? palette.fail : palette.ink
      return textElement(label, 0, HEADER_HEIGHT + MARGIN + line * COUNTER_HEIGHT, { ...style, size: 14, color })
    })
    const content =
      band +
      textElement(title, 0, HEADER_HEIGHT / 2, style) +
      figures.join('') +
      moved(shapesToXml(shapes.map(withFixedWidth)), 0, top)
    return moved(content, (n % columns) * column + MARGIN, Math.floor(n / columns) * rowHeight)
  })
  return stack([
    paragraph(`The state at ${formatExactInstant(scenario, cursor)}`, { size: 13, color: palette.ink2 }, sheet),
    { xml: parts.join('\n'), height: Math.ceil(variants.length / columns) * rowHeight },
  ])
}
