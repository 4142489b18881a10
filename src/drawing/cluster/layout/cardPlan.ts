// Where the parts of a card are. This follows from its width and the kinds of its rows, and never from what they say.
// Sizes are in pixels.

import { sum } from '../../../base/core/sum.ts'
import type { Rect } from '../../svg/shapes.ts'
import type { Font } from '../../svg/text.ts'
import { type CardRow, type CardSection, MAX_CHIPS } from '../card.ts'
import { titleOf } from '../describe.ts'
import { LINE_HEIGHT } from '../shapes.ts'
import type { ShownNode } from '../state.ts'
import { fitted, widthOf } from '../words.ts'

/** `air` is the space between 2 rows. */
export type Density = { readonly air: number; readonly hasDetails: boolean }

/** A row's box is relative to the top left of its section. So is `ruleY`, where a rule divides it from the timer above it. */
type PlannedRow = { readonly row: CardRow; readonly box: Rect; readonly ruleY?: number | undefined }

export type PlannedSection = Omit<CardSection, 'rows'> & {
  readonly rows: readonly PlannedRow[]
  /** The space above its first line. */
  readonly inset: number
  /** Where its state machine starts, if it has one. The machine fills the rest of the section, and places the rows. */
  readonly machineTop?: number
  readonly height: number
}

export type CardPlan = {
  readonly shown: ShownNode
  readonly width: number
  /** The least height. */
  readonly height: number
  readonly padding: number
  /** The font of its rows. */
  readonly font: Font
  readonly head: {
    readonly name: readonly string[]
    readonly font: Font
    readonly top: number
    readonly height: number
    readonly isStatusBelow: boolean
  }
  readonly sections: readonly PlannedSection[]
}

/** Below these widths, a row takes another form. */
export const ROW_WIDTH = {
  /** A text has 2 lines. */
  text: 140,
  /** A timer has its time beside its bar. */
  timer: 160,
  /** A timer has its label above its bar, even in a dense picture. */
  flatTimer: 360,
  /** A timer's label has 2 lines. */
  timerLabel: 106,
  /** Chips stand below each other. */
  chips: 172,
  /** A chip can have 2 lines. */
  wideChips: 316,
}
export const LOG_CELL_HEIGHT = 18
/** A cell that is as wide as its card, with the gap below it. */
export const LOG_LINE_HEIGHT = 32
/** Up to this space between rows, a picture is dense. */
const FLAT_AIR = 2
/** The room for a status beside the name, such as `Prospective`, with the space before it. */
const STATUS_WIDTH = 82
const TIMER_GAP = 12
/** The further space between 2 lines of timers that stand side by side, without which a column would read as one entry. */
const TIMER_LINE_GAP = 8
/** The height of a state machine is the same in each release, so that 2 cards side by side have the same layout. */
const MACHINE_HEIGHT = { least: 126, perAir: 14 }
/** The space below a state machine. */
export const MACHINE_MARGIN = 7
/** Timers stand side by side in a card that is at least this wide. */
const WIDE_CARD = 350

function heightOf(row: CardRow, width: number, air: number): number {
  switch (row.kind) {
    case 'text':
      return (width < ROW_WIDTH.text ? 2 : 1) * LINE_HEIGHT
    case 'records':
      return (width < ROW_WIDTH.timerLabel ? 2 : 1) * LINE_HEIGHT
    case 'timer':
      if (width >= ROW_WIDTH.flatTimer && air <= FLAT_AIR) return LINE_HEIGHT + 2
      return (width < ROW_WIDTH.timerLabel ? 3 : 2) * LINE_HEIGHT
    case 'chips':
      if (width < ROW_WIDTH.chips) return MAX_CHIPS * (LINE_HEIGHT + 4)
      return width < ROW_WIDTH.wideChips ? 2 * LINE_HEIGHT + air : LINE_HEIGHT + 6 + 2 * air
    case 'log':
      return row.lines ? row.lines * LOG_LINE_HEIGHT : LOG_CELL_HEIGHT + LINE_HEIGHT + 4
  }
}

/** Divides rows into lines. Up to `most` timers that follow each other share one. */
function linesOf(rows: readonly CardRow[], most: number): CardRow[][] {
  const lines: CardRow[][] = []
  for (const row of rows) {
    const last = lines.at(-1)
    if (row.kind === 'timer' && last?.[0].kind === 'timer' && last.length < most) last.push(row)
    else lines.push([row])
  }
  return lines
}

/** Returns the space at the sides of a card. A state machine needs most of a small card's width. */
function paddingOf({ machine }: ShownNode, width: number): number {
  if (width < (machine ? 300 : 150)) return 6
  return width < 220 ? 10 : 14
}

export function planCard(shown: ShownNode, width: number, { air, hasDetails }: Density): CardPlan {
  const padding = paddingOf(shown, width)
  const inner = width - 2 * padding
  const nameFont = { size: width < 150 ? 13 : 15, isBold: true }
  const title = titleOf(shown)
  const name = fitted(title, nameFont, [inner, inner])
  const isStatusBelow = widthOf(title, nameFont) + STATUS_WIDTH > inner
  const top = 5 + air
  const headHeight = top + (name.length + Number(isStatusBelow)) * LINE_HEIGHT + 2
  const isWide = width >= WIDE_CARD || shown.node.place === 'top' || shown.machine !== undefined
  const timersInLine = isWide ? Math.floor((inner + TIMER_GAP) / (ROW_WIDTH.timerLabel + TIMER_GAP)) : 1

  const sections = shown.card.sections
    .map((section) => ({ ...section, rows: section.rows.filter(({ isDetail }) => hasDetails || !isDetail) }))
    .filter(({ rows }) => rows.length > 0)
    .map((section, n): PlannedSection => {
      const inset = air + (n === 0 ? 1 : 3)
      let y = inset + (section.heading ? LINE_HEIGHT + air : 0)
      if (section.machineId !== undefined) {
        const box = { x: padding, y, width: inner, height: MACHINE_HEIGHT.least + MACHINE_HEIGHT.perAir * air }
        const rows = section.rows.map((row) => ({ row, box }))
        return { ...section, rows, inset, machineTop: y + 1, height: y + box.height + MACHINE_MARGIN }
      }
      const lines = linesOf(section.rows, timersInLine)
      const columns = Math.max(...lines.map(({ length }) => length))
      const rows = lines.flatMap((line, index) => {
        const continuesTimers = columns > 1 && line[0].kind === 'timer' && lines[index - 1]?.[0].kind === 'timer'
        const ruleY = continuesTimers ? y + (TIMER_LINE_GAP - air) / 2 : undefined
        if (continuesTimers) y += TIMER_LINE_GAP
        const each = (inner + TIMER_GAP) / (line[0].kind === 'timer' ? columns : 1) - TIMER_GAP
        const box = { y, width: each, height: heightOf(line[0], each, air) }
        y += box.height + air
        return line.map((row, column) => ({ row, ruleY, box: { ...box, x: padding + column * (each + TIMER_GAP) } }))
      })
      return { ...section, rows, inset, height: y + 3 }
    })
  return {
    shown,
    width,
    height: headHeight + Math.max(sum(sections.map(({ height }) => height)), top),
    padding,
    font: { size: width >= 220 && air > 1 ? 13 : 12 },
    head: { name, font: nameFont, top, height: headHeight, isStatusBelow },
    sections,
  }
}
