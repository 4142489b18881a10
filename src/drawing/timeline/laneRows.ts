// The rows of one lane, from top to bottom. A lane has only the rows that its tracks need.
//
//   ████ state ████ ▓▓▓      the state row
//   ▒▒ waiting ▒▒            a smaller row for each further track of spans
//    ╲  ✕  ✕  label          messages and labels

import type { Lane, Track } from '../../base/core/lanes/lane.ts'

export type Box = { readonly top: number; readonly height: number }

/** The row of the request that a timer waits for. With `hasName`, it is low enough for a name of its own. */
export type RaceBox = Box & { readonly hasName: boolean }

export type LaneRows = {
  readonly states: Box
  /** The row for messages and for labels that do not fit in the state row. */
  readonly words: Box | undefined
  /** One box per track, in track order. */
  readonly tracks: readonly Box[]
  readonly race?: RaceBox
  readonly bottom: number
}

/** The heights of the rows, and the space above and below a lane. In pixels, at the default font size. */
export type Spacing = Readonly<Record<'span' | 'smallSpan' | 'density' | 'words' | 'padding', number>>

export const USUAL_SPACING: Spacing = { span: 24, smallSpan: 18, density: 40, words: 15, padding: 6 }

/** From roomy to tight. The page takes the first with which the lanes fit into the window. Text has one size in all. */
export const SPACINGS: readonly Spacing[] = [
  { span: 28, smallSpan: 22, density: 56, words: 15, padding: 10 },
  USUAL_SPACING,
  { span: 22, smallSpan: 18, density: 34, words: 14, padding: 4 },
  { span: 20, smallSpan: 17, density: 30, words: 14, padding: 3 },
  { span: 18, smallSpan: 16, density: 28, words: 13, padding: 2 },
]

/** From the tallest, for a picture that would leave much of its space empty. */
export const TALL_SPACINGS: readonly Spacing[] = [
  { span: 48, smallSpan: 34, density: 80, words: 26, padding: 28 },
  { span: 42, smallSpan: 30, density: 72, words: 23, padding: 22 },
  { span: 37, smallSpan: 27, density: 66, words: 20, padding: 17 },
  { span: 32, smallSpan: 24, density: 60, words: 17, padding: 13 },
]

const ROW_GAP = 2
/** With the gap, the bar of a fault is a target of 24 px. */
const FAULT_HEIGHT = 22

type RowOptions = { readonly scale: number; readonly isLast: boolean; readonly spacing: Spacing }

/** Stacks the rows of a lane from `top` down. `scale` is the browser's font size relative to the default. */
export function laneRowsOf(
  { tracks, isBrief, note, hasLabelRow, bars: faults }: Lane,
  top: number,
  { scale, isLast, spacing }: RowOptions,
): LaneRows {
  let bottom = top - ROW_GAP
  const addRow = (height: number): Box => {
    const box = { top: bottom + ROW_GAP, height: Math.round(height * scale) }
    bottom = box.top + box.height
    return box
  }
  const has = (...marks: Track['mark'][]): boolean => tracks.some(({ mark }) => marks.includes(mark))
  const bars = tracks.filter(({ mark }) => mark === 'span')
  const small = faults ? FAULT_HEIGHT : spacing.smallSpan
  const states = addRow(has('density', 'curve') ? spacing.density : faults || bars[0]?.within ? small : spacing.span)
  const further = bars.slice(has('density') ? 0 : 1)
  const spans = new Map(further.map((track) => [track, addRow(small)]))
  // Arrows are labeled between lanes, so they need no row below the last.
  const needsWords = has('message') || (has('dot') && has('span', 'density')) || (has('arrow') && !isLast)
  const words = note || hasLabelRow || (needsWords && !isBrief) ? addRow(spacing.words) : undefined
  // With several rows of spans, a dot on the first would seem to belong to that row.
  const dots = further.length > 0 || has('density') ? (words ?? states) : states

  const boxOf = (track: Track): Box | undefined => {
    if (track.mark === 'dot') return dots
    return track.mark === 'message' ? words : spans.get(track)
  }
  return { states, words, bottom, tracks: tracks.map((track) => boxOf(track) ?? states) }
}

/** The rows of a result, a timer or a lane of state, with the space around them. Their sizes follow from the spacing. */
export function pictureRowsOf({ kind, tracks, timer }: Lane, top: number, { scale, spacing }: RowOptions): LaneRows {
  const { span, smallSpan, words, padding } = spacing
  const count = kind === 'state' ? Math.max(tracks.length, 1) : 1
  // Only the tall spacings have a timer of more than 20 px.
  const timerHeight = Math.min(smallSpan, Math.max(20, span - 12))
  const sizes = {
    result: [padding / 2 + 3, span + padding, padding / 2 + 3],
    // The space below has the resets and losses, and the second line of the name.
    timer: [padding / 2 + 4, timerHeight, padding / 2 + 9],
    // The space above has the labels of the gaps.
    events: [padding + 14, 10, padding / 2 + 4],
    state: [padding / 2 + 1, count > 1 ? words + 1 : span - 2, padding / 2 + 1],
  }
  if (timer?.checks) sizes.timer = [padding / 2 + 2, timerHeight, padding + VERDICT_HEIGHT]
  const [above, height, below] = sizes[kind ?? 'state'].map((size) => Math.round(size * scale))
  const rows = Array.from({ length: count }, (_, n) => ({ top: top + above + n * (height + ROW_GAP), height }))
  const plain = {
    states: rows[0],
    words: undefined,
    tracks: tracks.map((_, n) => rows[n] ?? rows[0]),
    bottom: rows[count - 1].top + height + below,
  }
  if (timer?.racesWith && padding >= MIN_PADDING_FOR_RACE) {
    const race = {
      top: plain.bottom - Math.round((padding / 2) * scale),
      height: Math.round(RACE_HEIGHT * scale),
      hasName: true,
    }
    return { ...plain, race, bottom: plain.bottom + race.height }
  }
  return timer?.race || timer?.racesWith ? withRaceInside(plain, scale) : plain
}

/** A tighter spacing has no height to spare for the request. */
const MIN_PADDING_FOR_RACE = 4
const RACE_HEIGHT = 16
/** The row of the verdicts below a timer that checks something. */
const VERDICT_HEIGHT = 15
const LOW_RACE_HEIGHT = 13

/** A slow response comes and goes during a drag. Its row takes the space around the timer, so that no other lane moves. */
function withRaceInside(rows: LaneRows, scale: number): LaneRows {
  const height = Math.round(LOW_RACE_HEIGHT * scale)
  const race = { top: rows.bottom - height, height, hasName: false }
  const states = { ...rows.states, top: race.top - ROW_GAP - rows.states.height }
  return { ...rows, states, race, tracks: [states] }
}
