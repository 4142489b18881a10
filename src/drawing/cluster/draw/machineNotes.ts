// Draws what stands to the right of a card's state machine: its timers, and below them what it does in its state.
// Sizes are in pixels.

import { arrayOf } from '../../../base/core/arrays.ts'
import { sum } from '../../../base/core/sum.ts'
import { formatResultDuration } from '../../../base/core/text/duration.ts'
import { clamp, rect } from '../../svg/shapes.ts'
import type { Font } from '../../svg/text.ts'
import type { CardRow, RunningTimer, TextRow, TimerRow, Words } from '../card.ts'
import { timeLeft, unnoticedExpiry } from '../describe.ts'
import { type ClusterShape, FONT, LINE_HEIGHT, textLines } from '../shapes.ts'
import { fitted, fitting, formsOf, longest } from '../words.ts'
import type { RowFrame } from './row.ts'
import { drawBar } from './timer.ts'

export type Moment = {
  readonly at: number
  /** The timers that the card emphasizes. */
  readonly strong: readonly RunningTimer[]
  /** The timer whose arrow stands out. */
  readonly marked: TimerRow | undefined
  /** The bottom of the current state. The notes end level with it if they can. */
  readonly bottom: number
}

type Note = { readonly height: number; draw(y: number): ClusterShape[] }

/** A note takes up to `lines` lines for each of its texts. */
type NoteFrame = RowFrame & { readonly lines: number }

const GAP = { least: 2, most: 14 }
const BAR_LINE = { strong: 15, calm: 9 }
const TEXT_PADDING = { x: 6, y: 3 }

/** Returns the shapes of the rows. The marked timer comes first. With little room, the texts take their shorter forms. */
export function drawNotes(rows: readonly CardRow[], moment: Moment, frame: RowFrame): ClusterShape[] {
  const { box } = frame
  const heightOf = (all: readonly Note[], gap: number): number =>
    sum(all.map(({ height }) => height)) + gap * (all.length - 1)
  let notes = notesOf(rows, moment, { ...frame, lines: 3 })
  if (heightOf(notes, GAP.least) > box.height) notes = notesOf(rows, moment, { ...frame, lines: 2 })
  const gap = clamp((box.height - heightOf(notes, 0)) / notes.length, GAP.least, GAP.most)
  let y = Math.max(box.y, moment.bottom - heightOf(notes, gap))
  return notes.flatMap((note) => {
    const shapes = note.draw(Math.round(y))
    y += note.height + gap
    return shapes
  })
}

function notesOf(rows: readonly CardRow[], { at, strong, marked }: Moment, frame: NoteFrame): Note[] {
  const frameOf = (row: CardRow): NoteFrame => ({ ...frame, key: `${frame.key} note ${rows.indexOf(row)}` })
  const timers = rows.filter((row) => row.kind === 'timer').sort((a, b) => Number(b === marked) - Number(a === marked))
  const notes: Note[] = []
  for (const row of timers) {
    if (!row.running) continue
    const isStrong = row === marked || strong.includes(row.running)
    notes.push(timerNote(row, row.running, at, isStrong, frameOf(row)))
  }
  // An earlier expiry gives way to a timer that runs now, because it would seem to belong to the same arrow.
  const hasRunning = notes.length > 0
  for (const row of timers) {
    const isShown = !row.running && longest(row.instead) && !(hasRunning && row.label)
    if (isShown) notes.push(idleNote(row, frameOf(row)))
  }
  for (const row of rows) if (row.kind === 'text' && longest(row.text)) notes.push(textNote(row, frameOf(row)))
  return notes
}

/** Returns the lines of the longest form that fits into a number of lines. */
const linesOf = (words: Words | undefined, font: Font, width: number, count: number): string[] =>
  fitted(
    words,
    font,
    arrayOf(count, () => width),
  )

/** Returns `4 s left of 10 s`, and its shorter forms. */
function timeWords(row: TimerRow, timer: RunningTimer, at: number): Words {
  const left = formsOf(timeLeft(timer, at, true))
  if (at >= timer.deadline) return [...formsOf(unnoticedExpiry(row, at) ?? left), ...left]
  return [`${left[0]} of ${formatResultDuration(timer.deadline - timer.armedAt)}`, ...left]
}

function timerNote(row: TimerRow, timer: RunningTimer, at: number, isStrong: boolean, frame: NoteFrame): Note {
  const { key, box, font, palette } = frame
  const color = isStrong ? palette.ink : palette.ink3
  const style = { ...(isStrong ? font : FONT), isBold: isStrong, color }
  const label = row.label ?? timer.name
  const name = fitting(label, style, [box.width]) ?? linesOf(label, style, box.width, 2)
  const time = fitted(timeWords(row, timer, at), FONT, [box.width])
  const timeColor = at >= timer.deadline && !timer.isInterval ? palette.fail : color
  const [nameHeight, barHeight] = [name.length * LINE_HEIGHT, isStrong ? BAR_LINE.strong : BAR_LINE.calm]
  return {
    height: nameHeight + barHeight + LINE_HEIGHT,
    draw: (y) => [
      ...textLines(key, name, { x: box.x, y }, style),
      ...drawBar(timer, at, isStrong, { ...frame, box: { ...box, y: y + nameHeight, height: barHeight } }),
      ...textLines(`${key} time`, time, { x: box.x, y: y + nameHeight + barHeight }, { ...FONT, color: timeColor }),
    ],
  }
}

/** Returns the note of a timer that the release lacks, or that has expired. */
function idleNote({ label, instead }: TimerRow, { key, box, lines, palette }: NoteFrame): Note {
  const style = label ? { ...FONT, color: palette.ink3 } : { ...FONT, isBold: true, color: palette.ink2 }
  const name = label ? linesOf(label, style, box.width, 2) : []
  const all = [...name, ...linesOf(instead, style, box.width, lines)]
  return { height: all.length * LINE_HEIGHT, draw: (y) => textLines(`${key} instead`, all, { x: box.x, y }, style) }
}

function textNote({ text }: TextRow, { key, box, lines, palette }: NoteFrame): Note {
  const words = linesOf(text, FONT, box.width - 2 * TEXT_PADDING.x, lines)
  const height = words.length * LINE_HEIGHT + 2 * TEXT_PADDING.y
  return {
    height,
    draw: (y) => [
      rect(key, { ...box, y, height }, { rx: 5, fill: palette.backoff, 'fill-opacity': 0.4 }),
      ...textLines(key, words, { x: box.x + TEXT_PADDING.x, y: y + TEXT_PADDING.y }, { ...FONT, color: palette.ink }),
    ],
  }
}
