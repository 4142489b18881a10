// Cuts a lane at an instant. It keeps its rows, also the empty ones, so that it keeps its height. Times are in ms.

import { upperBound } from '../binarySearch.ts'
import { Labels } from './columns.ts'
import { type Lane, type Track, tones } from './lane.ts'

export type Cut = {
  readonly at: number
  /** The row of an event that has happened, and else -1. */
  readonly knownRow: (row: number) => number
  /** Where the axis counts steps, a state reaches to the next step. */
  readonly step?: number | undefined
  /** The label and the color of a span can say how it ends, as in `request, no response`. */
  readonly tellsOutcomes?: boolean
}

export function laneUntil({ placeholder: _, ...lane }: Lane, cut: Cut): Lane {
  const labels = new Labels()
  const tracks = lane.tracks.map((whole): Track => {
    const track = begunBy(whole, cut.at)
    const end = cut.step ? (Math.floor(cut.at / cut.step) + 1) * cut.step : cut.at
    const isOpen = (i: number): boolean => cut.tellsOutcomes === true && track.to[i] > end && isWait(track, i)
    return {
      ...track,
      to: track.to.map((to) => Math.min(to, end)),
      row: track.row.map(cut.knownRow),
      tone: track.tone.map((tone, i) => (isOpen(i) ? tones.indexOf('pending') : tone)),
      label: track.label.map((label, i) => labels.of(isOpen(i) ? '' : lane.labels[label])),
    }
  })
  return { ...lane, tracks, labels: labels.all, ...(lane.note && { note: 'shown at the end of the run' }) }
}

const isWait = ({ mark, tone }: Track, i: number): boolean =>
  (mark === 'span' || mark === 'density') && !['healthy', 'leads', 'fault'].includes(tones[tone[i]])

/** The marks that have begun. A message counts once it has arrived or is lost. */
function begunBy(track: Track, at: number): Track {
  const count = upperBound(track.from, at)
  const isMessage = track.mark === 'message' || track.mark === 'arrow'
  const kept = (column: Float64Array): Float64Array =>
    isMessage ? column.filter((_, i) => track.to[i] <= at) : column.subarray(0, count)
  const columns = Object.entries(track).filter(([, value]) => ArrayBuffer.isView(value))
  return { ...track, ...Object.fromEntries(columns.map(([key, column]) => [key, kept(column as Float64Array)])) }
}
