// The lanes that draw numbers of records: the lag, and the records that are processed twice.

import { finishTracks, Labels, NumberedLabel, TrackColumns } from '../../../base/core/lanes/columns.ts'
import { recordsLabel } from '../../../base/core/lanes/countLabel.ts'
import type { Lane } from '../../../base/core/lanes/lane.ts'
import { formatCount } from '../../../base/core/text/grammar.ts'
import { causeOf, fieldOf, restFieldsOf, type Trace, timeOfRow } from '../../../base/core/trace/trace.ts'
import { measureNames } from '../../../base/kafka/measureNames.ts'
import type { GroupWorld } from '../../../simulation/group/input/world.ts'
import type { GroupSeries } from '../../../simulation/group/trace/events.ts'
import { usualLagOf } from '../results/lag.ts'
import type { Gap } from '../results/metrics.ts'

/** The lag as a curve. It is a detail if the group has caught up at the end. */
export function lagLane(trace: Trace, world: GroupWorld): Lane {
  const { lag } = trace.series as GroupSeries
  const labels = new Labels()
  const amounts = new NumberedLabel(labels, (records) => formatCount(records, 'record'))
  const curve = new TrackColumns('curve', labels)
  for (let i = 0; i < lag.length; i += 2) curve.push(lag[i], lag[i + 2] ?? lag[i], 'plain', amounts.of(lag[i + 1]), -1)
  const value = Float64Array.from({ length: curve.length }, (_, i) => lag[2 * i + 1])
  const usual = usualLagOf(world)
  return {
    id: 'lag',
    name: 'Lag',
    about: '',
    measures: ['lag', 'lagGrowth'],
    ...(lag[lag.length - 1] <= usual && { role: 'detail' }),
    labels: labels.all,
    tracks: [{ ...curve.finish(trace.until), value, full: value.reduce((a, b) => Math.max(a, b), usual) }],
  }
}

type Repeat = { readonly from: number; to: number; records: number; readonly row: number }

/**
 * Each range starts at the last commit, and ends when its consumer stops reading. Overlapping ranges are merged. A dot
 * marks when the records are read again.
 */
export function repeatLane(trace: Trace, gaps: readonly Gap[]): Lane {
  const { commits } = trace.series as GroupSeries
  const labels = new Labels()
  const spans = new TrackColumns('span', labels, undefined, { refers: true })
  const dots = new TrackColumns('dot', labels)
  const repeats: Repeat[] = []
  for (let i = 0; i < commits.length; i += 2) {
    const [row, from] = [commits[i], commits[i + 1]]
    const [at, records] = [timeOfRow(trace, row), fieldOf(trace, row, 'records')]
    const last = repeats.at(-1)
    // Further polls of the new owner follow its own commits, but repeat the same range.
    const continues = last && (from <= last.to || causeOf(trace, row) === causeOf(trace, last.row))
    if (continues) last.records += records
    else {
      const [partition] = restFieldsOf(trace, row)
      const stop = gaps.find((gap) => gap.to > from && gap.from <= at && gap.partitions.includes(partition))
      repeats.push({ from, to: Math.max(stop?.from ?? at, from), records, row })
      dots.push(from, from, 'plain', 'last commit', row)
    }
    dots.push(at, at, 'failed', 'read again', row)
  }
  const total = repeats.reduce((sum, { records }) => sum + records, 0)
  for (const { from, to, records, row } of repeats)
    spans.push(from, to, 'collateral', recordsLabel(records, total), row)
  return {
    id: 'repeats',
    name: measureNames.processedTwice.column,
    about: '',
    ...(repeats.length === 0 && { role: 'detail' }),
    measures: ['duplicates'],
    ...(repeats.length === 0 && { placeholder: 'no records' }),
    labels: labels.all,
    tracks: finishTracks([spans, dots], trace.until),
  }
}
