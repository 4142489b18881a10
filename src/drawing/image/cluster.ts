// The cluster view of an image: the compared variants side by side, in their state at the cursor.

import type { Snapshot } from '../../analysis/export/snapshot.ts'
import type { Summary } from '../../analysis/export/summary.ts'
import { formatExactInstant } from '../../analysis/results/instantText.ts'
import { buildCluster } from '../cluster/build.ts'
import { drawCluster } from '../cluster/picture.ts'
import { stateReader } from '../cluster/state.ts'
import { STILL } from '../cluster/stillCursor.ts'
import { shapesToXml } from '../svg/shapes.ts'
import { textElement, wrapAtMost } from '../svg/text.ts'
import { element } from '../svg/xml.ts'
import type { Block } from './block.ts'
import { MARGIN, moved, paragraph, stack } from './block.ts'
import type { Sheet } from './sheet.ts'

const HEADER_HEIGHT = 36

export function clusterBlock(snapshot: Snapshot, { names }: Summary, sheet: Sheet): Block {
  const { scenario, model, traces, groups, cursor } = snapshot
  const { palette } = sheet
  const compared = snapshot.compared.filter((variant) => variant !== undefined)
  const column = sheet.width / compared.length
  const width = column - 2 * MARGIN
  const style = { size: 15, isBold: true, color: palette.ink }
  const parts = compared.map((variant, n) => {
    const state = stateReader(buildCluster(snapshot, variant, groups[variant]))(cursor + STILL, scenario.view ?? {})
    const sentence = (row: number): string => model.events.sentence(traces[variant], row)
    const { shapes, height } = drawCluster(state, { width, palette, sentence, node: scenario.view?.node })
    const [title] = wrapAtMost(names[variant], style, width, 1)
    const content =
      textElement(title, 0, HEADER_HEIGHT / 2, style) + moved(shapesToXml(shapes), 0, HEADER_HEIGHT + MARGIN)
    return { xml: moved(content, n * column + MARGIN, 0), height: HEADER_HEIGHT + MARGIN + height }
  })
  const band = element('rect', { width: sheet.width, height: HEADER_HEIGHT, fill: palette.line2 })
  return stack([
    paragraph(`The state at ${formatExactInstant(scenario, cursor)}`, { size: 13, color: palette.ink2 }, sheet),
    { xml: [band, ...parts.map(({ xml }) => xml)].join('\n'), height: Math.max(...parts.map(({ height }) => height)) },
  ])
}
