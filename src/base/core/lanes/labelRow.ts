// Decides whether a lane needs a row for the labels of its short spans.

import { type Lane, type Track, tones } from './lane.ts'

/** A span below this fraction of the run has no room for a label. */
const SHORT_FRACTION = 0.08
const NOTABLE = [tones.indexOf('failed'), tones.indexOf('changing')]

/** Adds the row if a failure or a change is short. `until` is the length of the run in ms. */
export function withLabelRow(lane: Lane, until: number): Lane {
  const hasShortSpan = ({ mark, detail, from, to, tone }: Track): boolean =>
    mark === 'span' &&
    !detail &&
    tone.some((each, i) => NOTABLE.includes(each) && to[i] - from[i] < SHORT_FRACTION * until)
  return lane.tracks.some(hasShortSpan) ? { ...lane, hasLabelRow: true } : lane
}
