// The rows of one lane, from top to bottom. A lane has only the rows that its tracks need.
//
//   ┌─────────────┐          timeouts, the outer one first
//   ████ state ████ ▓▓▓      the state row
//   ▒▒ waiting ▒▒            a smaller row for each further track of spans
//    ╲  ✕  ✕  label          messages and labels

import type { Lane, Track } from '../../base/core/lanes/lane.ts'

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
const HEIGHT = { span: 24, smallSpan: 18, density: 40, bracket: 18, baseline: 6, sawtooth: 12, words: 15 } as const
const ROW_GAP = 2

/** Stacks the rows of a lane from `top` down. `scale` is the browser's font size relative to the default. */
export function laneRowsOf({ tracks, isBrief, note }: Lane, top: number, scale: number, isLast: boolean): LaneRows {
  let bottom = top - ROW_GAP
  const addRow = (height: number): Box => {
    const box = { top: bottom + ROW_GAP, height: Math.round(height * scale) }
    bottom = box.top + box.height
    return box
  }
  const has = (...marks: Track['mark'][]): boolean => tracks.some(({ mark }) => marks.includes(mark))
  const addBracketRow = (apart?: true): Box | undefined =>
    tracks.some((track) => track.mark === 'bracket' && track.apart === apart) ? addRow(HEIGHT.bracket) : undefined

  const [outer, inner] = [addBracketRow(true), addBracketRow()]
  const bars = tracks.filter(({ mark, chip }) => mark === 'span' && !chip)
  const states = addRow(has('density', 'curve') ? HEIGHT.density : bars[0]?.within ? HEIGHT.smallSpan : HEIGHT.span)
  // A sawtooth belongs to the state, so it comes directly below it.
  const sawtooth = has('saw') ? addRow(HEIGHT.sawtooth) : undefined
  const further = bars.slice(has('density') ? 0 : 1)
  const spans = new Map(further.map((track) => [track, addRow(HEIGHT.smallSpan)]))
  // Arrows are labeled between lanes, so they need no row below the last.
  const needsWords = has('message', 'saw') || (has('dot') && has('span', 'density')) || (has('arrow') && !isLast)
  const words = note || (needsWords && !isBrief) ? addRow(HEIGHT.words) : undefined
  // With several rows of spans, a dot on the first would seem to belong to that row.
  const dots = further.length > 0 || has('density') ? (words ?? states) : states

  const boxOf = (track: Track): Box | undefined => {
    if (track.mark === 'bracket') return track.apart ? outer : inner
    if (track.mark === 'saw') return sawtooth
    if (track.mark === 'dot') return sawtooth ? baselineOf(sawtooth) : dots
    return track.mark === 'message' ? words : spans.get(track)
  }
  return { states, words, bottom, tracks: tracks.map((track) => boxOf(track) ?? states) }
}

/** The bottom of a sawtooth, where its timer expires. */
const baselineOf = ({ top, height }: Box): Box => ({ top: top + height - HEIGHT.baseline, height: HEIGHT.baseline })
