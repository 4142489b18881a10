// The lanes that show who reads each partition.

import { finishTracks, Labels, TrackColumns } from '../../../base/core/lanes/columns.ts'
import type { Lane } from '../../../base/core/lanes/lane.ts'
import { formatCount, formatList } from '../../../base/core/text/grammar.ts'
import { restFieldsOf, type Trace } from '../../../base/core/trace/trace.ts'
import type { GroupWorld } from '../../../models/group/scenario/world.ts'
import { union, without } from '../../../models/group/simulation/partitions.ts'
import type { Gap } from '../results/metrics.ts'
import { summaryOf } from './summary.ts'

/** The lanes of a partial group. */
const PARTIAL_LANES = 12
/** Bounds the height of the canvas. Further partitions appear only in the summary, unless they play a part. */
const MAX_LANES = 50
/** A longer list of consumers is replaced by its count. */
const MAX_LISTED = 3

/** `readers` are the consumers that read the partition from `at` on, in ascending order. */
type ReaderChange = { readonly at: number; readonly row: number; readonly readers: readonly number[] }
type History = { readonly changes: ReaderChange[]; readonly gaps: Gap[] }

export class PartitionLanes {
  private readonly histories: readonly History[]
  /** By consumer: the partitions that it reads. */
  private readonly reading: (readonly number[] | undefined)[] = []

  constructor(
    private readonly trace: Trace,
    private readonly world: GroupWorld,
  ) {
    this.histories = Array.from({ length: world.partitions }, () => ({ changes: [], gaps: [] }))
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
    this.reading[consumer] = partitions
  }

  /** The summary of all partitions, followed by their lanes. Those in `main` are minor, and the others are details. */
  finish(gaps: readonly Gap[], main: readonly number[], isPartial: boolean): Lane[] {
    const { trace, world, histories } = this
    for (const gap of gaps) for (const partition of gap.partitions) histories[partition]?.gaps.push(gap)
    const from = Math.min(gaps[0]?.from ?? trace.until, histories[0]?.changes[0]?.at ?? trace.until)
    const name = formatCount(world.partitions, 'partition')
    return [
      { id: 'group', name, about: '', role: 'summary', ...summaryOf(trace, gaps, from, world.until) },
      ...histories.flatMap((history, partition): Lane[] => {
        if (main.includes(partition)) return [{ ...laneOf(trace, partition, history), role: 'minor' }]
        const isBuilt = partition < (isPartial ? PARTIAL_LANES : MAX_LANES)
        return isBuilt ? [{ ...laneOf(trace, partition, history), role: 'detail' }] : []
      }),
    ]
  }
}

function laneOf(trace: Trace, partition: number, { changes, gaps }: History): Lane {
  const { until } = trace
  const labels = new Labels()
  const spans = new TrackColumns('span', labels)
  for (const [i, { at, row, readers }] of changes.entries())
    if (readers.length > 0) spans.push(at, changes[i + 1]?.at ?? until, 'healthy', formatReaders(readers), row)
  for (const { from, to, startRow } of gaps) spans.push(from, to, 'failed', 'nobody reads', startRow)
  return {
    id: `partition ${partition}`,
    name: `Partition ${partition}`,
    about: '',
    labels: labels.texts,
    tracks: finishTracks([spans], until),
  }
}

/** `consumer 2`, `consumers 1 and 3`, `19 consumers`. */
function formatReaders(readers: readonly number[]): string {
  const numbers = readers.map((consumer) => `${consumer + 1}`)
  if (numbers.length > MAX_LISTED) return formatCount(numbers.length, 'consumer')
  return `${numbers.length === 1 ? 'consumer' : 'consumers'} ${formatList(numbers)}`
}
