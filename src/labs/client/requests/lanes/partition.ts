// Stacks the batches of a partition in one lane, which can be expanded into one lane per batch.

import { Labels, TrackColumns } from '../../../../base/core/lanes/columns.ts'
import { detailed } from '../../../../base/core/lanes/label.ts'
import {
  type InnerLaneColumns,
  type Lane,
  type Mark,
  type Tone,
  type Track,
  tones,
} from '../../../../base/core/lanes/lane.ts'
import { formatCount } from '../../../../base/core/text/grammar.ts'
import { formatNumber } from '../../../../base/core/text/number.ts'
import type { BatchTimeline, TimelineEntry } from './batch.ts'

type InnerTrack = InnerLaneColumns['tracks'][number]

/** The lane id of a batch, also used as its name. It is stable across edits. */
export const batchLaneId = ({ isBatch, number }: BatchTimeline): string => `${isBatch ? 'batch' : 'record'} ${number}`

/** Names the partition only if there are several, and counts the records only if there are several. */
function subtitleOf({ partition, records }: BatchTimeline, namesPartition: boolean): string {
  const count = records > 1 ? `${formatNumber(records)} records` : ''
  return namesPartition ? `partition ${partition}${count && `, ${count}`}` : count
}

const toneLabels = {
  healthy: 'in flight',
  pending: detailed('in flight', 'late response'),
  setting: detailed('in flight', 'times out'),
  collateral: detailed('in flight', 'disconnected'),
  failed: detailed('in flight', 'fails'),
  backoff: 'backoff',
  plain: 'waiting',
} as const

/** The lane of a partition. It has an inner lane for each batch, ordered by start time. */
export function partitionLane(
  partition: number,
  timelines: readonly BatchTimeline[],
  until: number,
  hasSiblings: boolean,
): Lane {
  const labels = new Labels()
  const track = (
    mark: Mark,
    of: (timeline: BatchTimeline) => readonly TimelineEntry[],
    traits: Pick<Track, 'refers' | 'attempt'> = {},
  ) => innerTrack(timelines, of, new TrackColumns(mark, labels, undefined, traits), until)
  const spans = track('span', ({ phases }) => phases, { attempt: 'attempt' })
  const inside = [
    spans,
    track('dot', ({ timeouts }) => timeouts, { refers: true }),
    track('dot', ({ ends }) => ends),
    track('dot', ({ collaterals }) => collaterals, { refers: true }),
  ]
  const { owner: _, ...columns } = spans
  const density: Track = { ...columns, mark: 'density', tone: stackedTones(timelines, spans), toneLabels }
  const dots = [inside[2], inside[3]].map(withoutOwner)
  const unbatched = timelines.filter(({ isBatch }) => !isBatch).length
  return {
    id: `partition ${partition}`,
    name: `Partition ${partition}`,
    about: [
      formatCount(timelines.length - unbatched, 'batch', 'batches'),
      unbatched > 0
        ? `${formatCount(unbatched, 'record')} without a batch`
        : `up to ${formatNumber(peakOverlap(spans))} at once`,
    ].join(', '),
    labels: labels.all,
    tracks: [density, ...dots].filter(({ from }) => from.length > 0),
    inside: {
      names: timelines.map(batchLaneId),
      abouts: timelines.map((timeline) => subtitleOf(timeline, hasSiblings)),
      tracks: inside,
    },
  }
}

const withoutOwner = ({ owner: _, ...track }: InnerTrack): Track => track

/**
 * Merges the marks of all batches into one track, ordered by start time. Omits marks that start after the end of the
 * run.
 */
function innerTrack(
  timelines: readonly BatchTimeline[],
  of: (timeline: BatchTimeline) => readonly TimelineEntry[],
  columns: TrackColumns,
  until: number,
): InnerTrack {
  const entries: TimelineEntry[] = []
  const owners: number[] = []
  for (const [owner, timeline] of timelines.entries()) {
    for (const entry of of(timeline)) {
      if (entry.from > until) continue
      entries.push(entry)
      owners.push(owner)
    }
  }
  const from = Float64Array.from(entries, (entry) => entry.from)
  const order = Uint32Array.from(entries, (_, i) => i).sort((a, b) => from[a] - from[b] || a - b)
  for (const i of order) {
    const { to, tone, label, row } = entries[i]
    columns.push(from[i], to, tone, label, row)
  }
  return { ...columns.finish(until), owner: Int32Array.from(order, (i) => owners[i]) }
}

/** The tone of each phase in the stacked view. */
function stackedTones(timelines: readonly BatchTimeline[], { owner }: InnerTrack): Uint8Array {
  const next = timelines.map(() => 0)
  return Uint8Array.from(owner, (index) => {
    const nth = next[index]
    next[index] = nth + 1
    return tones.indexOf(timelines[index]?.phases[nth]?.stacked as Tone)
  })
}

/** The maximum number of overlapping spans. A span that ends at an instant does not overlap one that starts then. */
function peakOverlap({ from, to }: Pick<Track, 'from' | 'to'>): number {
  const ends = to.slice().sort()
  let most = 0
  let ended = 0
  for (let i = 0; i < from.length; i++) {
    while (ended < ends.length && ends[ended] <= from[i]) ended++
    most = Math.max(most, i + 1 - ended)
  }
  return most
}
