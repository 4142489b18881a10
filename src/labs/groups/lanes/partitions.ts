// The lanes that show who reads each partition. Partitions with the same history share a lane.

import { finishTracks, Labels, NumberedLabel, TrackColumns } from '../../../core/lanes/columns.ts'
import type { Lane } from '../../../core/lanes/lane.ts'
import { formatDuration } from '../../../core/text/duration.ts'
import { formatCount, formatList } from '../../../core/text/grammar.ts'
import { restFieldsOf, type Trace } from '../../../core/trace/trace.ts'
import type { Gap } from '../results/metrics.ts'
import type { GroupWorld } from '../scenario/world.ts'
import { summaryOf } from './summary.ts'

/** Only the lanes with the longest gaps are shown at first. */
const MAX_MAIN_LANES = 4
/** Further partitions share one summary, which bounds the height of the canvas. */
const MAX_LANES = 40
/** A longer list of consumers is replaced by its count. */
const MAX_LISTED = 3
/** The number of characters in a list of partitions that fits in the column of names. */
const MAX_LIST_LENGTH = 8

/** `readers` has one bit for each consumer that reads the partition from `at` on. */
type Change = { readonly at: number; readonly row: number; readonly readers: number }
type History = { readonly changes: Change[]; readonly gaps: Gap[] }
type SharedHistory = History & { readonly partitions: number[]; readonly longest: number }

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
      const { changes } = this.histories[partition] as History
      const readers = (changes.at(-1)?.readers ?? 0) ^ (1 << consumer)
      if (changes.at(-1)?.at === at) changes.pop()
      if (readers !== (changes.at(-1)?.readers ?? 0)) changes.push({ at, row, readers })
    }
    this.reading[consumer] = partitions
  }

  /** The summary of all partitions, followed by their lanes. */
  finish(gaps: readonly Gap[]): Lane[] {
    const { trace, world, histories } = this
    for (const gap of gaps) for (const partition of gap.partitions) histories[partition]?.gaps.push(gap)
    const from = Math.min(gaps[0]?.from ?? trace.until, histories[0]?.changes[0]?.at ?? trace.until)
    const ranked = mergeEqual(histories).sort((a, b) => b.longest - a.longest)
    const main = ranked.slice(0, MAX_MAIN_LANES)
    const lanes = ranked
      .slice(0, MAX_LANES)
      .sort((a, b) => (a.partitions[0] as number) - (b.partitions[0] as number))
      .map((history): Lane => ({ ...laneOf(history, trace.until), ...(!main.includes(history) && { role: 'detail' }) }))
    const others = new Set(ranked.slice(MAX_LANES).flatMap(({ partitions }) => partitions))
    if (others.size > 0) {
      const summary = summaryOf(trace, gapsAmong(gaps, others), from, world.until)
      lanes.push({
        id: 'others',
        name: 'Others',
        about: formatCount(others.size, 'partition'),
        role: 'detail',
        ...summary,
      })
    }
    const name = formatCount(world.partitions, 'partition')
    return [{ id: 'group', name, about: '', role: 'summary', ...summaryOf(trace, gaps, from, world.until) }, ...lanes]
  }
}

const gapsAmong = (gaps: readonly Gap[], among: ReadonlySet<number>): Gap[] =>
  gaps
    .map((gap) => ({ ...gap, partitions: gap.partitions.filter((partition) => among.has(partition)) }))
    .filter(({ partitions }) => partitions.length > 0)

/** Partitions to which nothing happens count as equal, whoever reads them. */
function mergeEqual(histories: readonly History[]): SharedHistory[] {
  const merged = new Map<string, SharedHistory>()
  for (const [partition, { changes, gaps }] of histories.entries()) {
    const isUntouched = changes.length === 1 && gaps.length === 0
    const key = isUntouched ? '' : `${changes.map(({ at, readers }) => `${at} ${readers}`)}/${gaps.map(({ to }) => to)}`
    const longest = gaps.reduce((most, { from, to }) => Math.max(most, to - from), 0)
    const shared = merged.get(key) ?? { changes, gaps, longest, partitions: [] }
    merged.set(key, shared)
    shared.partitions.push(partition)
    const [first] = shared.changes
    if (isUntouched && first) shared.changes[0] = { ...first, readers: first.readers | (changes[0] as Change).readers }
  }
  return [...merged.values()]
}

function laneOf({ partitions, changes, gaps }: SharedHistory, until: number): Lane {
  const labels = new Labels()
  const spans = new TrackColumns('span', labels)
  const readerLabels = new NumberedLabel(labels, formatReaders)
  const gapLabels = new NumberedLabel(labels, (ms) => `nobody reads · ${formatDuration(ms)}`)
  for (const [i, { at, row, readers }] of changes.entries())
    if (readers !== 0) spans.push(at, changes[i + 1]?.at ?? until, 'healthy', readerLabels.of(readers), row)
  for (const { from, to, startRow, endRow } of gaps)
    spans.push(from, to, 'failed', endRow < 0 ? 'nobody reads' : gapLabels.of(to - from), startRow)
  return {
    id: `partition ${partitions[0]}`,
    ...nameOf(partitions),
    labels: labels.texts,
    tracks: finishTracks([spans], until),
  }
}

/** `consumer 2`, `consumers 1 and 3`, `19 consumers`. */
function formatReaders(readers: number): string {
  const numbers = [...readers.toString(2)].reverse().flatMap((bit, i) => (bit === '1' ? [`${i + 1}`] : []))
  if (numbers.length > MAX_LISTED) return formatCount(numbers.length, 'consumer')
  return `${numbers.length === 1 ? 'consumer' : 'consumers'} ${formatList(numbers)}`
}

/** `Partition 0, 1`, `Partition 10-19`, or the first partition and the count of the others. */
function nameOf(partitions: readonly number[]): Pick<Lane, 'name' | 'about'> {
  const [first, last] = [partitions[0] as number, partitions.at(-1) as number]
  const isRange = partitions.length > 2 && last - first === partitions.length - 1
  const list = isRange ? `${first}-${last}` : partitions.join(', ')
  return list.length <= MAX_LIST_LENGTH
    ? { name: `Partition ${list}`, about: '' }
    : { name: `Partition ${first}`, about: `and ${partitions.length - 1} more` }
}
