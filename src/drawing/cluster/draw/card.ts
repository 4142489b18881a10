// Draws a node as a card. Only a card with a fault is red.

import type { Palette } from '../../svg/palette.ts'
import { path, rect } from '../../svg/shapes.ts'
import type { CardRow } from '../card.ts'
import { describeNode } from '../describe.ts'
import type { PlacedCard } from '../layout/arrangement.ts'
import { MACHINE_MARGIN } from '../layout/cardPlan.ts'
import { BOLD, bottomOf, type ClusterShape, FONT, hitArea, LINE_HEIGHT, SPACE, textLines } from '../shapes.ts'
import type { ShownNode } from '../state.ts'
import { fitted, fitting, widthOf } from '../words.ts'
import { drawChips } from './chips.ts'
import { drawLog } from './log.ts'
import { drawCardMachine } from './machine.ts'
import type { RowFrame } from './row.ts'
import { drawRecords, drawText } from './text.ts'
import { drawTimer } from './timer.ts'

function drawRow(row: CardRow, { strong }: ShownNode, at: number, frame: RowFrame): ClusterShape[] {
  switch (row.kind) {
    case 'text':
      return drawText(row, frame)
    case 'records':
      return drawRecords(row, frame)
    case 'timer':
      return drawTimer(row, at, row.running !== undefined && strong.includes(row.running), frame)
    case 'chips':
      return drawChips(row, frame)
    case 'log':
      return drawLog(row, frame)
  }
}

/** The color of the outline and the status of a node that has a fault, or that leads its equals. */
function accentOf({ node, card }: ShownNode, palette: Palette): string | undefined {
  if (card.fault) return palette.fail
  return card.tone === 'leads' && node.place === 'around' ? palette['leads-line'] : undefined
}

/** The note gets the room that the name and the status leave. */
function drawHead(key: string, { shown, head, box, padding, font }: PlacedCard, palette: Palette): ClusterShape[] {
  const { fault, status } = shown.card
  const [x, y, width] = [box.x + padding, box.y + head.top, box.width - 2 * padding]
  const indent = head.isStatusBelow ? 0 : widthOf(head.name[0], head.font) + SPACE
  const style = { ...font, isBold: true, color: accentOf(shown, palette) ?? palette.ink2 }
  const [state] = fitted(fault ?? status, style, [width - indent])
  const taken = state ? widthOf(state, style) + SPACE : 0
  const note = fitting(shown.node.note, FONT, [width - indent - taken]) ?? []
  const top = y + 1 + (head.isStatusBelow ? head.name.length * LINE_HEIGHT : 0)
  const noteX = x + (head.isStatusBelow ? taken : indent)
  return [
    ...textLines(`${key} name`, head.name, { x, y }, { ...head.font, color: palette.ink }),
    ...textLines(`${key} note`, note, { x: noteX, y: top }, { ...FONT, color: palette.ink3 }),
    ...(head.isStatusBelow
      ? textLines(`${key} status`, [state], { x, y: top }, style)
      : textLines(`${key} status`, [state], { x: x + width, y: top }, { ...style, anchor: 'end' })),
  ]
}

/** Returns the shapes of a section below its heading. */
function drawSection(key: string, card: PlacedCard, index: number, at: number, palette: Palette): ClusterShape[] {
  const { shown, box, tops, padding, font } = card
  const { rows, machineTop } = card.sections[index]
  if (machineTop !== undefined && shown.machine) {
    const y = tops[index] + machineTop
    const bottom = (tops[index + 1] ?? bottomOf(box)) - MACHINE_MARGIN
    const area = { x: box.x + padding, y, width: box.width - 2 * padding, height: bottom - y }
    const ownRows = rows.map(({ row }) => row)
    return drawCardMachine(
      shown.machine,
      ownRows,
      { at, strong: shown.strong },
      { key: `${key} machine`, box: area, font, palette },
    )
  }
  return rows.flatMap(({ row, box: own, ruleY }, n) => {
    const place = { ...own, x: box.x + own.x, y: tops[index] + own.y }
    const shapes = drawRow(row, shown, at, { key: `${key} ${row.kind} ${index}.${n}`, box: place, font, palette })
    if (ruleY === undefined) return shapes
    const rule = `M${place.x} ${tops[index] + ruleY}h${place.width}`
    return [path(`${key} rule ${index}.${n}`, rule, { stroke: palette.line }), ...shapes]
  })
}

export function drawCard(card: PlacedCard, at: number, palette: Palette, isChosen: boolean): ClusterShape[] {
  const { shown, box, tops, padding } = card
  const key = `card ${shown.node.name}:`
  const accent = accentOf(shown, palette)
  const look = {
    fill: shown.card.fault ? palette['fail-soft'] : palette.card,
    stroke: accent ?? palette.edge,
    'stroke-opacity': accent || isChosen ? 1 : 0.65,
  }
  const dividers = tops.slice(1).map((y) => `M${box.x + 1} ${y}h${box.width - 2}`)
  return [
    rect(key, box, { rx: 10, ...look, 'stroke-width': isChosen ? 2 : 1 }),
    path(`${key} dividers`, dividers.join(''), { stroke: palette.line }),
    ...drawHead(key, card, palette),
    ...card.sections.flatMap(({ heading, inset }, n) => [
      ...textLines(
        `${key} heading ${n}`,
        fitted(heading, BOLD, [box.width - 2 * padding]),
        { x: box.x + padding, y: tops[n] + inset },
        { ...BOLD, color: palette.ink3 },
      ),
      ...drawSection(key, card, n, at, palette),
    ]),
    hitArea(key, box, { node: shown }, describeNode(shown, at)),
  ]
}
