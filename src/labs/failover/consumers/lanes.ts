// Adds the lanes of the consumers to those of the cluster.

import { recordsLabel } from '../../../base/core/lanes/countLabel.ts'
import { dotsLane } from '../../../base/core/lanes/dotsLane.ts'
import { detailed, type LabelSource } from '../../../base/core/lanes/label.ts'
import type { Lane, LaneGroup } from '../../../base/core/lanes/lane.ts'
import { formatList } from '../../../base/core/text/grammar.ts'
import { fieldOf, restFieldsOf, rowsOfKind } from '../../../base/core/trace/trace.ts'
import { measureNames } from '../../../base/kafka/measureNames.ts'
import { COORDINATOR_MOVED, READS } from '../../../simulation/cluster/trace/consumerEvents.ts'
import { COMMIT_FAILED, REPEATED } from '../../../simulation/group/trace/events.ts'
import { skippedLanesOf } from '../../shared/group/skippedRecords.ts'
import { failoverLanes, lane, type Member, memberLanes, partitionName, statesLane } from '../lanes.ts'
import { formatLength } from '../results/periods.ts'
import { roundedCount } from '../trace/rows.ts'
import { consumerWeightOf, repeatedIn } from './results/readings.ts'
import type { ReadRun } from './results/readRun.ts'
import { consumerStatesOf, coordinatorStatesOf } from './results/states.ts'

export function lanesWithGroup(run: ReadRun): LaneGroup {
  const {
    input: { assignments, scale, group },
    longestGap,
    gaps,
  } = run
  const shown = gaps.length > 0 ? longestGap.partition : run.partition
  const {
    lanes: [{ role: _, ...writes }, leader, ...ofCluster],
    ...rest
  } = failoverLanes(run)
  const others = [...assignments.keys()].filter((partition) => partition !== shown)
  const coordinator = coordinatorStatesOf(run)
  const members = scale.consumers.map(
    (index, consumer): Member => ({
      index,
      weight: consumerWeightOf(run.input, index),
      hasFault: group.world.faults.some((fault) => fault.consumer === consumer),
      states: consumerStatesOf(run, consumer),
    }),
  )
  const consumers = memberLanes(run, 'consumer', members, (index) => `consumer ${index + 1}`)
  return {
    ...rest,
    lanes: [
      readsLane(run, shown, {
        id: 'reads',
        name: 'Reads',
        about: others.length > 0 ? partitionName(run, shown) : '',
        role: 'summary',
        measures: ['readGap', 'unread'],
      }),
      writes,
      leader,
      ...ofCluster.filter(({ role, node }) => !role && !node),
      statesLane(
        run,
        {
          id: 'group',
          name: 'Coordinator',
          measures: ['rebalances'],
          ...(rowsOfKind(run.trace, COORDINATOR_MOVED).length === 0 && { role: 'detail' }),
        },
        coordinator,
      ),
      // These often happen at the same time, so in one lane a label would hide the other.
      dotsLane(
        run.trace,
        { id: 'commits', name: 'Failed commits', measures: ['failedCommits'] },
        COMMIT_FAILED,
        'failed',
        () => 'commit fails',
      ),
      dotsLane(
        run.trace,
        { id: 'repeats', name: measureNames.processedTwice.column, measures: ['processedTwice'] },
        REPEATED,
        'collateral',
        repeatLabeler(run),
      ),
      ...skippedLanesOf(run.trace),
      ...consumers,
      ...ofCluster.filter(({ role, node }) => role || node),
      ...others.map((other) =>
        readsLane(run, other, {
          id: `reads ${other}`,
          name: 'Reads',
          about: partitionName(run, other),
          role: 'detail',
        }),
      ),
    ],
  }
}

const readsLane = (run: ReadRun, shown: number, about: Parameters<typeof lane>[1]): Lane =>
  lane(run, about, ({ spans }) => {
    const { trace } = run
    const lastState = rowsOfKind(trace, READS).findLast((each) => fieldOf(trace, each, 'partition') === shown) ?? 0
    let [at, row] = [0, 0]
    for (const gap of run.gaps.filter(({ partition }) => partition === shown)) {
      if (gap.from > at) spans.push(at, gap.from, 'healthy', 'read', row)
      row = gap.row < 0 ? lastState : gap.row
      const label = gap.row < 0 ? 'no records' : detailed(formatLength(gap), 'no records')
      spans.push(gap.from, gap.to, 'pending', label, row)
      at = gap.to
    }
    if (at < trace.until) spans.push(at, trace.until, 'healthy', 'read', row)
  })

/** Labels a REPEATED row: `27 of 183 records, partition 3`. */
function repeatLabeler({ trace, input }: ReadRun): (row: number) => LabelSource {
  const total = roundedCount(
    trace,
    rowsOfKind(trace, REPEATED).reduce((sum, row) => sum + repeatedIn(trace, input, row), 0),
  )
  return (row) => {
    const count = recordsLabel(roundedCount(trace, repeatedIn(trace, input, row)), total)
    const partitions = restFieldsOf(trace, row)
    if (input.assignments.length === 1) return count
    return detailed(
      count,
      `${partitions.length > 1 ? 'partitions' : 'partition'} ${formatList(partitions.map(String))}`,
    )
  }
}
