// The cluster view of an image: the drawn variants side by side, in their state at the cursor.

import type { Snapshot } from '../../analysis/export/snapshot.ts'
import { formatExactInstant } from '../../analysis/results/text/instantText.ts'
import { readSelectedNode } from '../../base/scenario/faultFields.ts'
import { buildCluster } from '../cluster/build.ts'
import { readableWidth } from '../cluster/layout/layout.ts'
import { drawCluster, usualHeight } from '../cluster/picture.ts'
import { createClusterStateReader } from '../cluster/state.ts'
import { STILL_CURSOR_OFFSET_MS } from '../cluster/stillCursor.ts'
import { shapesToXml } from '../svg/shapes.ts'
import { type ImageBlock, MARGIN, moved, paragraph, stack } from './block.ts'
import { hidesFuture } from './headline.ts'
import { headBlock, onBand, shownHeadOf, tallest } from './heads.ts'
import type { Sheet } from './sheet.ts'

export function clusterBlock(snapshot: Snapshot, sheet: Sheet): ImageBlock {
  const { scenario, groups, cursor, selected, drawn: variants } = snapshot
  const { palette } = sheet
  const { hideRoutine } = scenario.view ?? {}
  const node = readSelectedNode(scenario)
  const states = variants.map((variant) => {
    const machine = { node, event: selected?.variant === variant ? selected.event : undefined }
    return createClusterStateReader(buildCluster(snapshot, variant, groups[variant]))(cursor + STILL_CURSOR_OFFSET_MS, {
      machine,
      hideRoutine,
    })
  })
  const fitsTwice = states.every((state) => readableWidth(state) <= sheet.width / 2 - 2 * MARGIN)
  const columns = Math.min(variants.length, fitsTwice ? 2 : 1)
  const column = sheet.width / columns
  const width = column - 2 * MARGIN
  const band = { ...sheet, width: column }
  const heads = variants.map((variant) => {
    const head = shownHeadOf(snapshot, variant, { at: cursor })
    // A system to break has its figures in the headline.
    return headBlock(hidesFuture(snapshot) ? { ...head, figures: [] } : head, band)
  })
  const header = tallest(heads)
  const height = Math.max(...states.map((state) => usualHeight(state, width)))
  const rowHeight = header + height + 2 * MARGIN
  const parts = states.map((state, n) => {
    const { shapes } = drawCluster(state, { width, height, palette, node })
    const content = onBand(heads[n], header, band) + moved(shapesToXml(shapes), MARGIN, header + MARGIN)
    return moved(content, (n % columns) * column, Math.floor(n / columns) * rowHeight)
  })
  return stack([
    paragraph(`The state at ${formatExactInstant(scenario, cursor)}`, { size: 13, color: palette.ink2 }, sheet),
    { xml: parts.join('\n'), height: Math.ceil(variants.length / columns) * rowHeight },
  ])
}
