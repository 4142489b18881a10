// Shorthand for lanes. A track is a mark type and one line per mark.

import { type SequenceMessage, textOfMessage } from '../../src/analysis/results/sequence.ts'
import type { Label } from '../../src/base/core/lanes/label.ts'
import { type Lane, type LaneGroup, type Mark, type Tone, type Track, tones } from '../../src/base/core/lanes/lane.ts'
import type { EventIndex } from '../../src/base/core/trace/trace.ts'

/** One mark. If `event` is omitted, it is numbered automatically. */
export type MarkSpec = readonly [from: number, to: number, tone?: Tone | undefined, label?: string, event?: EventIndex]

/** A lane and the tracks that it holds, as lines. */
export type LaneSpec = readonly [
  name: string,
  about: string,
  ...tracks: readonly (readonly [Mark, ...(readonly MarkSpec[])])[],
]

/** Tests write a label as its name and its details, with a dot between them: `leader · epoch 1`. */
const DOT = ' · '

export const writeLabel = ({ name, details }: Label): string => [name, ...details].join(DOT)

export function readLabel(text: string): Label {
  const [name, ...details] = text.split(DOT)
  return { name, details }
}

let eventCount = 0

function trackOf([mark, ...lines]: readonly [Mark, ...(readonly MarkSpec[])], labels: string[]): Track {
  const sorted = [...lines].sort((a, b) => a[0] - b[0])
  const labelled = (text = '') => {
    if (!labels.includes(text)) labels.push(text)
    return labels.indexOf(text)
  }
  return {
    mark,
    from: Float64Array.from(sorted, ([from]) => from),
    to: Float64Array.from(sorted, ([, to]) => to),
    tone: Uint8Array.from(sorted, ([, , tone = 'plain']) => tones.indexOf(tone)),
    label: Uint16Array.from(sorted, ([, , , label]) => labelled(label)),
    event: Int32Array.from(sorted, ([, , , , event = eventCount++]) => event),
  }
}

/** Lanes from strips. */
export function laneGroupOf(...strips: readonly LaneSpec[]): LaneGroup {
  return {
    lanes: strips.map(([name, about, ...tracks]): Lane => {
      const labels: string[] = []
      const columns = tracks.map((track) => trackOf(track, labels))
      return { id: name, name, about, labels: labels.map(readLabel), tracks: columns }
    }),
  }
}

/** One lane with one track of spans of a length, one after another, as `count` polls of a loop. */
export function busyLaneGroup(lanes: number, count: number, length: number, names: readonly Tone[] = tones): LaneGroup {
  const each = (lane: number): LaneSpec => [
    `broker ${lane + 1}`,
    'busy',
    [
      'span',
      ...Array.from(
        { length: count },
        (_, i): MarkSpec => [
          i * length,
          i * length + length * 0.8,
          names[(i * 7 + lane) % names.length],
          `n ${i % 10}`,
        ],
      ),
    ],
  ]
  return laneGroupOf(...Array.from({ length: lanes }, (_, lane) => each(lane)))
}

/** The periods of a timer as `from-to of limit`, in ms. With `name`, only those that this node runs or is waited for in. */
export const periodLines = ({ periods = [] }: LaneGroup, id: string, name?: string): string[] =>
  periods
    .filter(({ timer, node, peer }) => timer === id && (name === undefined || name === node || name === peer))
    .map(({ armedAt, endedAt, deadline }) => `${armedAt}-${endedAt} of ${deadline - armedAt}`)

/** The spans of a lane as `from-to tone label`, in ms. */
export const spanLines = ({ tracks, labels }: Pick<Lane, 'tracks' | 'labels'>): string[] =>
  tracks.flatMap(({ from, to, tone, label }) =>
    Array.from(from, (at, i) => `${at}-${to[i]} ${tones[tone[i]]} ${writeLabel(labels[label[i]])}`),
  )

/** Messages as `sent-arrived text`, in ms. */
export const messageLines = (messages: readonly SequenceMessage[]): string[] =>
  messages.map((message) => `${message.at}-${message.endsAt} ${textOfMessage(message)}${message.isLost ? ' LOST' : ''}`)
