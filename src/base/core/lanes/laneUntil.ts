// Cuts a lane at an instant, so that a picture can show only what has happened so far. Times are in ms.
//
// A lane consists of tracks. A track has marks of one kind, such as spans or dots, and stores them as columns: mark
// `i` lasts from `from[i]` to `to[i]`, has the color `tones[tone[i]]` and the text `lane.labels[label[i]]`, and links to
// `event[i]`. For example, a cut at 10 s shortens a span from 4 s to 34 s so that it ends at 10 s, and removes
// one that starts at 34 s. A track stays even if it becomes empty, so that the lane keeps its height.

import { upperBound } from '../binarySearch.ts'
import type { EventIndex } from '../trace/trace.ts'
import { Labels } from './columns.ts'
import type { Label } from './label.ts'
import { type Lane, type Tone, type Track, tones } from './lane.ts'

export type Cut = {
  readonly at: number
  /** Returns the same event if it has happened by `at`, and else `NO_EVENT`. */
  readonly knownEvent: (event: EventIndex) => EventIndex
  /**
   * The length of a step, in a lab whose axis counts steps instead of time. A mark is then cut at the end of the
   * current step.
   */
  readonly step?: number | undefined
  /**
   * The label and the color of a span can say how it ends. A wait that is still open at the
   * cut then loses both.
   */
  readonly tellsOutcomes?: boolean
}

/** A span in one of these colors shows a state, and not a wait with an outcome. */
const STATE_TONES: readonly Tone[] = ['healthy', 'leads', 'fault']

export function cutLaneAt(wholeLane: Lane, cut: Cut): Lane {
  // A placeholder says why a lane is empty, such as `none`, and a note is a line of text below its marks. Both are
  // about the whole run, so they could give away what comes.
  const { placeholder: _, ...lane } = wholeLane
  // The list of labels is built anew, so that it has no texts of later marks. `of` adds a text, and returns its index.
  const newLabels = new Labels()
  const tracks = lane.tracks.map((track) => cutTrack(track, cut, lane.labels, newLabels))
  const cutLane = { ...lane, tracks, labels: newLabels.all }
  return lane.note ? { ...cutLane, note: 'shown at the end of the run' } : cutLane
}

/** Returns the part of a track before the cut, and adds the labels that it still uses to `newLabels`. */
function cutTrack(wholeTrack: Track, cut: Cut, oldLabels: Lane['labels'], newLabels: Labels): Track {
  const track = keepMarksBegunBy(wholeTrack, cut.at)
  const endAt = cut.step ? (Math.floor(cut.at / cut.step) + 1) * cut.step : cut.at
  const isOpenWait = (i: number): boolean => track.to[i] > endAt && isWait(track, i)
  const hidesOutcome = (i: number): boolean => cut.tellsOutcomes === true && isOpenWait(i)
  // In any lane, the details of a wait can say how it ends: `no leader, until controller 3 votes`.
  const labelSoFar = (label: Label, i: number): Label => (isOpenWait(i) ? { ...label, details: [] } : label)
  return {
    ...track,
    to: track.to.map((to) => Math.min(to, endAt)),
    event: track.event.map(cut.knownEvent),
    tone: track.tone.map((tone, i) => (hidesOutcome(i) ? tones.indexOf('pending') : tone)),
    label: track.label.map((label, i) => newLabels.of(hidesOutcome(i) ? '' : labelSoFar(oldLabels[label], i))),
  }
}

/** Returns whether mark `i` is a wait, which has an outcome. Only spans can be waits. */
function isWait(track: Track, i: number): boolean {
  if (track.mark !== 'span') return false
  return !STATE_TONES.includes(tones[track.tone[i]])
}

/** Returns the track with only the marks that have begun. */
function keepMarksBegunBy(track: Track, at: number): Track {
  const count = upperBound(track.from, at)
  return {
    ...track,
    from: track.from.subarray(0, count),
    to: track.to.subarray(0, count),
    tone: track.tone.subarray(0, count),
    label: track.label.subarray(0, count),
    event: track.event.subarray(0, count),
  }
}
