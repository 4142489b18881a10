// Finds the times in which nobody reads a partition, from the READING events of a run.

import { arrayOf } from '../../../base/core/arrays.ts'
import type { EventIndex } from '../../../base/core/trace/trace.ts'
import type { Gap } from './metrics.ts'

type GapStart = Pick<Gap, 'from' | 'consumer' | 'startEvent'>
type PartitionGap = { readonly start: GapStart; to: number; endEvent: EventIndex }
type Partition = { readers: number; readonly gaps: PartitionGap[] }

export class GapFinder {
  private readonly partitions: readonly Partition[]
  /** By consumer: the partitions that it reads. */
  private readonly reading: (readonly number[] | undefined)[] = []
  private hasBegun = false

  /** `until` is the end of the run in ms. */
  constructor(
    partitions: number,
    private readonly until: number,
  ) {
    this.partitions = arrayOf(partitions, () => ({ readers: 0, gaps: [] }))
  }

  /** A consumer starts. Time before the first such call does not count. */
  begin(at: number, event: EventIndex): void {
    if (this.hasBegun) return
    this.hasBegun = true
    const start = { from: at, consumer: -1, startEvent: event }
    for (const { gaps } of this.partitions) gaps.push({ start, to: this.until, endEvent: -1 })
  }

  /** A reader that stops at the instant at which it started does not interrupt a gap, unless it `tookBatch` then. */
  read(at: number, event: EventIndex, consumer: number, partitions: readonly number[], tookBatch: boolean): void {
    this.begin(at, event)
    for (const index of partitions) {
      const partition = this.partitions[index]
      if (partition.readers++ === 0) endLastGap(partition, at, event)
    }
    const start = { from: at, consumer, startEvent: event }
    for (const index of this.reading[consumer] ?? []) {
      const partition = this.partitions[index]
      if (--partition.readers > 0) continue
      if (!tookBatch && partition.gaps.at(-1)?.to === at) endLastGap(partition, this.until, -1)
      else partition.gaps.push({ start, to: this.until, endEvent: -1 })
    }
    this.reading[consumer] = partitions
  }

  /** Sorted by `from`. */
  finish(): Gap[] {
    const byStart = new Map<GapStart, (Gap & { partitions: number[] })[]>()
    for (const [index, { gaps }] of this.partitions.entries())
      for (const { start, to, endEvent } of gaps) {
        if (to === start.from) continue
        const known = byStart.get(start) ?? []
        byStart.set(start, known)
        const shared = known.find((gap) => gap.to === to)
        if (shared) shared.partitions.push(index)
        else known.push({ partitions: [index], ...start, to, endEvent })
      }
    return [...byStart.values()].flat().sort((a, b) => a.startEvent - b.startEvent)
  }
}

function endLastGap({ gaps }: Partition, to: number, endEvent: EventIndex): void {
  const gap = gaps.at(-1) as PartitionGap
  gap.to = to
  gap.endEvent = endEvent
  if (to === gap.start.from && endEvent >= 0) gaps.pop()
}
