// The lanes that show who reads each partition. Partitions with the same history share a lane.

import { finishTracks, Labels, NumberedLabel, TrackColumns } from '../../../core/lanes/columns.ts'
import type { Lane } from '../../../core/lanes/lane.ts'
import { formatCount, formatList } from '../../../core/text/grammar.ts'
import { restFieldsOf, type Trace, timeOfRow } from '../../../core/trace/trace.ts'
import type { Gap } from '../results/metrics.ts'
import type { GroupWorld } from '../scenario/world.ts'
import { summaryOf } from './summary.ts'

/** Above this number of lanes, those with the longest gaps are shown at first, followed by a summary of the others. */
const MAX_MAIN_LANES = 5
const LONGEST_LANES = 3
/** Bounds the height of the canvas. Further partitions appear only in the summaries. */
const MAX_LANES = 50
/** A longer list of consumers is replaced by its count. */
const MAX_LISTED = 3
/** The number of characters in a list of partitions that fits in the column of names. */
const MAX_LIST_LENGTH = 8

/** `readers` has one bit for each consumer that reads the partition from `at` on. */
type Change = { readonly at: number; readonly row: number; readonly readers: number }
type History = { readonly changes: Change[]; readonly gaps: Gap[]; readonly repeats: Set<number> }
type SharedHistory = History & { readonly partitions: number[]; readonly longest: number }

export class PartitionLanes {
  private readonly histories: readonly History[]
  /** By consumer: the partitions that it reads. */
  private readonly reading: (readonly number[] | undefined)[] = []

  constructor(
    private readonly trace: Trace,
    private readonly world: GroupWorld,
  ) {
    this.histories = Array.from({ length: world.partitions }, () => ({ changes: [], gaps: [], repeats: new Set() }))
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

  /** Handles a REPEATED row. */
  repeat(row: number): void {
    for (const partition of restFieldsOf(this.trace, row)) this.histories[partition]?.repeats.add(row)
  }

  /** The summary of all partitions, followed by their lanes. */
  finish(gaps: readonly Gap[], { withDetails }: { readonly withDetails: boolean }): Lane[] {
    const { trace, world, histories } = this
    for (const gap of gaps) for (const partition of gap.partitions) histories[partition]?.gaps.push(gap)
    const from = Math.min(gaps[0]?.from ?? trace.until, histories[0]?.changes[0]?.at ?? trace.until)
    const ranked = mergeEqual(histories).sort((a, b) => b.longest - a.longest)
    const shown = ranked.length > MAX_MAIN_LANES ? LONGEST_LANES : ranked.length
    const others = new Set(ranked.slice(shown).flatMap(({ partitions }) => partitions))
    const summary = (id: string, name: string, own: readonly Gap[]): Lane => ({
      id,
      name,
      about: '',
      ...summaryOf(trace, own, from, trace.until),
    })
    return [
      {
        ...summary('group', formatCount(world.partitions, 'partition'), gaps),
        role: 'summary',
        redundant: trace.ended === 'until',
      },
      ...lanesOf(trace, ranked.slice(0, shown)),
      ...(others.size > 0 ? [summary('others', `${others.size} others`, gapsAmong(gaps, others))] : []),
      ...lanesOf(trace, ranked.slice(shown, withDetails ? MAX_LANES : shown)).map(
        (lane): Lane => ({ ...lane, role: 'detail' }),
      ),
    ]
  }
}

const gapsAmong = (gaps: readonly Gap[], among: ReadonlySet<number>): Gap[] =>
  gaps
    .map((gap) => ({ ...gap, partitions: gap.partitions.filter((partition) => among.has(partition)) }))
    .filter(({ partitions }) => partitions.length > 0)

const isUntouched = ({ changes, gaps }: History): boolean => changes.length === 1 && gaps.length === 0

/** Partitions to which nothing happens count as equal, whoever reads them. */
const areEqual = (a: History, b: History): boolean =>
  a.changes.length === b.changes.length &&
  a.gaps.length === b.gaps.length &&
  (isUntouched(a) ||
    a.changes.every(({ at, readers }, i) => at === b.changes[i].at && readers === b.changes[i].readers)) &&
  a.gaps.every(({ to }, i) => to === b.gaps[i].to)

function mergeEqual(histories: readonly History[]): SharedHistory[] {
  const merged: SharedHistory[] = []
  for (const [partition, history] of histories.entries()) {
    const { changes, gaps, repeats } = history
    const shared = merged.find((other) => areEqual(history, other))
    if (shared) {
      shared.partitions.push(partition)
      for (const row of repeats) shared.repeats.add(row)
      const [first] = shared.changes
      if (isUntouched(history)) shared.changes[0] = { ...first, readers: first.readers | changes[0].readers }
    } else {
      const longest = gaps.reduce((most, { from, to }) => Math.max(most, to - from), 0)
      merged.push({ changes, gaps, repeats, longest, partitions: [partition] })
    }
  }
  return merged
}

const lanesOf = (trace: Trace, histories: SharedHistory[]): Lane[] =>
  histories.sort((a, b) => (a.partitions[0] as number) - (b.partitions[0] as number)).map((each) => laneOf(trace, each))

function laneOf(trace: Trace, { partitions, changes, gaps, repeats }: SharedHistory): Lane {
  const { until } = trace
  const labels = new Labels()
  const spans = new TrackColumns('span', labels)
  const readerLabels = new NumberedLabel(labels, formatReaders)
  for (const [i, { at, row, readers }] of changes.entries())
    if (readers !== 0) spans.push(at, changes[i + 1]?.at ?? until, 'healthy', readerLabels.of(readers), row)
  for (const { from, to, startRow } of gaps) spans.push(from, to, 'failed', 'nobody reads', startRow)
  const dots = new TrackColumns('dot', labels)
  for (const row of repeats) dots.push(timeOfRow(trace, row), timeOfRow(trace, row), 'failed', 'processed twice', row)
  return {
    id: `partition ${partitions[0]}`,
    ...nameOf(partitions),
    labels: labels.texts,
    tracks: finishTracks([spans, dots], until),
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
