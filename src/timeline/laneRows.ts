// The rows of one lane, from top to bottom. A lane has only the rows that its tracks need.
//
//   ████ state ████ ▓▓▓      the state row
//   ▒▒ waiting ▒▒            a smaller row for each further track of spans
//   ◣▁▁▁▁▁●                  timers, with a dot where they expire
//    ╲  ✕  ✕  label          messages and labels

import type { Lane, Track } from '../core/lanes/lane.ts'

export type Box = { readonly top: number; readonly height: number }

export type LaneRows = {
  readonly states: Box
  /** The row for messages and for labels that do not fit in the state row. */
  readonly words: Box | undefined
  /** One box per track, in track order. */
  readonly tracks: readonly Box[]
  readonly bottom: number
}

/** In pixels, at the default font size. */
const HEIGHT = { span: 24, smallSpan: 18, density: 40, wedge: 6, sawtooth: 12, words: 15 } as const
const ROW_GAP = 2

/** Stacks the rows of a lane from `top` down. `scale` is the browser's font size relative to the default. */
export function laneRowsOf({ tracks }: Lane, top: number, scale: number, isLast: boolean): LaneRows {
  let bottom = top - ROW_GAP
  const addRow = (height: number): Box => {
    const box = { top: bottom + ROW_GAP, height: Math.round(height * scale) }
    bottom = box.top + box.height
    return box
  }
  const has = (...marks: Track['mark'][]): boolean => tracks.some(({ mark }) => marks.includes(mark))
  const addWedgeRow = (apart?: true): Box | undefined =>
    tracks.some((track) => track.mark === 'fuse' && track.apart === apart) ? addRow(HEIGHT.wedge) : undefined

  const states = addRow(has('density') ? HEIGHT.density : HEIGHT.span)
  // A sawtooth belongs to the state, so it comes directly below it.
  const sawtooth = has('saw') ? addRow(HEIGHT.sawtooth) : undefined
  const further = tracks.filter(({ mark, chip }) => mark === 'span' && !chip).slice(has('density') ? 0 : 1)
  const spans = new Map(further.map((track) => [track, addRow(HEIGHT.smallSpan)]))
  const timers = sawtooth ?? addWedgeRow()
  const longTimers = addWedgeRow(true)
  const hasFaultLabel = tracks.some(({ mark, refers }) => mark === 'band' && !refers)
  // Arrows are labeled between lanes, so they need no row below the last.
  const words =
    has('message', 'saw', 'dot') || (has('arrow') && !isLast) || (hasFaultLabel && has('span'))
      ? addRow(HEIGHT.words)
      : undefined
  // With several rows of spans, a dot on the first would seem to belong to that row.
  const dots = further.length > 0 || has('density') ? words : states

  const boxOf = (track: Track): Box | undefined => {
    const timer = (track.apart && longTimers) || timers
    if (track.mark === 'fuse' || track.mark === 'saw') return timer
    if (track.mark === 'dot') return timer ? baselineOf(timer) : dots
    return track.mark === 'message' ? words : spans.get(track)
  }
  return { states, words, bottom, tracks: tracks.map((track) => boxOf(track) ?? states) }
}

/** The bottom of a timer row, where its wedges end. */
const baselineOf = ({ top, height }: Box): Box => ({ top: top + height - HEIGHT.wedge, height: HEIGHT.wedge })
