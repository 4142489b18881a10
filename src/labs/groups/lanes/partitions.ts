// The lanes that show who reads each partition.

import { finishTracks, Labels, TrackColumns } from '../../../base/core/lanes/columns.ts'
import { detailed } from '../../../base/core/lanes/label.ts'
import { withLabelRow } from '../../../base/core/lanes/labelRow.ts'
import type { Lane } from '../../../base/core/lanes/lane.ts'
import { formatCount, formatList } from '../../../base/core/text/grammar.ts'
import { restFieldsOf, type Trace } from '../../../base/core/trace/trace.ts'
import type { GroupWorld } from '../../../simulation/group/input/world.ts'
import { union, without } from '../../../simulation/group/partitions.ts'
import type { Gap } from '../results/metrics.ts'
import { summaryOf } from './summary.ts'

/** Bounds the height of the canvas. Further partitions appear only in the summary, unless they play a part. */
const MAX_LANES = 50
/** A longer list of consumers is replaced by its count. */
const MAX_LISTED = 3

/** `readers` are the consumers that read the partition from `at` on, in ascending order. */
type ReaderChange = { readonly at: number; readonly row: number; readonly readers: readonly number[] }
/** A consumer keeps a partition that it has read until it gives it up or is removed, also while it does not read. */
type Ownership = { readonly consumer: number; readonly from: number; to: number; endRow: number }
type History = { readonly changes: ReaderChange[]; readonly gaps: Gap[]; readonly owners: Ownership[] }

export class PartitionLanes {
  private readonly histories: readonly History[]
  /** By consumer: the partitions that it reads. */
  private readonly reading: (readonly number[] | undefined)[] = []

  constructor(
    private readonly trace: Trace,
    private readonly world: GroupWorld,
  ) {
    this.histories = Array.from({ length: world.partitions }, () => ({ changes: [], gaps: [], owners: [] }))
  }

  /** Handles a READING row. */
  read(at: number, row: number, consumer: number): void {
    const partitions = restFieldsOf(this.trace, row)
    // A partition that the consumer keeps is toggled twice.
    for (const partition of [...(this.reading[consumer] ?? []), ...partitions]) {
      const { changes } = this.histories[partition]
      const before = changes.at(-1)?.readers ?? []
      const readers = before.includes(consumer) ? without(before, [consumer]) : union(before, [consumer])
      if (changes.at(-1)?.at === at) changes.pop()
      const latest = changes.at(-1)?.readers ?? []
      if (readers.length !== latest.length || readers.some((each, n) => each !== latest[n]))
        changes.push({ at, row, readers })
    }
    for (const partition of without(partitions, this.reading[consumer] ?? [])) {
      const { owners } = this.histories[partition]
      const last = owners.at(-1)
      if (last && last.to > at) Object.assign(last, { to: at, endRow: row })
      owners.push({ consumer, from: at, to: Number.POSITIVE_INFINITY, endRow: -1 })
    }
    this.reading[consumer] = partitions
  }

  /** A consumer loses these partitions, or else all. */
  release(at: number, row: number, consumer: number, partitions: Iterable<number> = this.histories.keys()): void {
    for (const partition of partitions) {
      const last = this.histories[partition].owners.at(-1)
      if (last?.consumer === consumer && last.to > at) Object.assign(last, { to: at, endRow: row })
    }
  }

  /** The summary of all partitions, followed by their lanes. Those outside `main` are details. `main[0]` has the longest gap. */
  finish(gaps: readonly Gap[], main: readonly number[]): Lane[] {
    const { trace, world, histories } = this
    for (const gap of gaps) for (const partition of gap.partitions) histories[partition]?.gaps.push(gap)
    const from = Math.min(gaps[0]?.from ?? trace.until, histories[0]?.changes[0]?.at ?? trace.until)
    const [worst = 0] = main
    const name = formatCount(world.partitions, 'partition')
    return [
      {
        id: 'group',
        name,
        about: '',
        role: 'summary',
        measures: ['unread'],
        ...summaryOf(trace, gaps, from, world.until),
      },
      // Variants can assign the partitions differently. With one id, each shows its own in the same place.
      {
        ...withLabelRow(laneOf(trace, worst, histories[worst]), trace.until),
        id: 'longest gap',
        ...(main.length === 0 && { role: 'detail' }),
      },
      ...histories.flatMap((history, partition): Lane[] => {
        if (partition === worst) return []
        if (main.includes(partition)) return [laneOf(trace, partition, history)]
        const isBuilt = partition < MAX_LANES
        return isBuilt ? [{ ...laneOf(trace, partition, history), role: 'detail' }] : []
      }),
    ]
  }
}

function laneOf(trace: Trace, partition: number, { changes, gaps, owners }: History): Lane {
  const { until } = trace
  const labels = new Labels()
  const spans = new TrackColumns('span', labels)
  for (const [i, { at, row, readers }] of changes.entries())
    if (readers.length > 0) spans.push(at, changes[i + 1]?.at ?? until, 'healthy', formatReaders(readers), row)
  let next = 0
  for (const { from, to, startRow } of gaps) {
    while (next < owners.length && owners[next].from <= from) next++
    const owner = owners[next - 1]
    const ownedUntil = Math.min(Math.max(owner?.to ?? from, from), to)
    const isOwned = ownedUntil > from
    if (isOwned)
      spans.push(
        from,
        ownedUntil,
        'plain',
        detailed(`assigned to consumer ${owner.consumer + 1}`, 'not read'),
        startRow,
      )
    if (ownedUntil < to) spans.push(ownedUntil, to, 'changing', 'nobody reads', isOwned ? owner.endRow : startRow)
  }
  return {
    id: `partition ${partition}`,
    name: `Partition ${partition}`,
    about: '',
    labels: labels.all,
    tracks: finishTracks([spans], until),
  }
}

/** `consumer 2`, `consumers 1 and 3`, `19 consumers`. */
function formatReaders(readers: readonly number[]): string {
  const numbers = readers.map((consumer) => `${consumer + 1}`)
  if (numbers.length > MAX_LISTED) return formatCount(numbers.length, 'consumer')
  return `${numbers.length === 1 ? 'consumer' : 'consumers'} ${formatList(numbers)}`
}
