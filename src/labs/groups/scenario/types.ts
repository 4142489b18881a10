// The scenario types specific to a consumer group.

import { assert } from '../../../base/core/assert.ts'
import { type Node, namedNode } from '../../../base/scenario/declared/nodes.ts'
import { rateField } from '../../../base/scenario/declared/recordRate.ts'
import type { ValueOf } from '../../../base/scenario/fields/field.ts'
import { storedValues } from '../../../base/scenario/fields/fieldSet.ts'
import { workloads } from '../../../base/scenario/fields/records.ts'
import { count, flag, fractionalDuration, interval } from '../../../base/scenario/fields/scalars.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import type { GroupBehavior } from '../../../simulation/group/input/behavior.ts'

declare module '../../../base/scenario/scenario.ts' {
  interface Workloads {
    readonly group: Group
  }
  interface Switches extends Partial<GroupBehavior> {}
}

const HOUR = 3_600_000

export const groupFields = {
  partitions: count({
    name: 'The number of partitions',
    label: 'Partitions',
    help: 'The number of partitions of the topic. With fewer partitions than consumers, some consumers are idle.',
    range: [1, 1000],
    min: 1,
    max: 1000,
    default: 4,
  }),
  recordEvery: interval({
    name: 'The time between records',
    label: 'New record every',
    note: 'per partition',
    help: 'The time between two records in each partition.',
    range: [1, 10_000],
    isFactor: true,
    min: 1,
    max: HOUR,
    default: 100,
  }),
  timePerRecord: fractionalDuration({
    name: 'The time per record',
    label: 'Time per record',
    help: 'How long the application needs to process one record. It polls again when it has processed the whole batch.',
    range: [0, 10_000],
    isFactor: true,
    max: HOUR,
    default: 1,
  }),
  backlog: count({
    name: 'The backlog',
    label: 'Backlog at the start',
    note: 'per partition',
    help: 'The number of records that already wait in each partition. Batches are full until the group has caught up.',
    range: [0, 100_000],
    isFactor: true,
    max: 100_000_000,
    omit: 0,
  }),
  rebalanceListener: flag({
    label: 'Rebalance listener',
    help: 'Whether the application subscribes with a ConsumerRebalanceListener, as Spring always does. With the consumer protocol, each callback takes a poll() of its own.',
    omit: true,
  }),
  rate: { ...rateField, before: 'recordEvery' },
}

export const groupWorkload = workloads({
  group: { help: 'A consumer group that reads one topic.', fields: groupFields },
})

export type Group = ValueOf<typeof groupWorkload>

export const defaultGroup: Group = { kind: 'group', ...storedValues(groupFields, {}) }

/** The n-th consumer (1-based). */
export const defaultConsumerNode = (n: number): Node => namedNode(`consumer ${n}`)

/** Throws if the scenario belongs to another lab. */
export function groupOf({ world: { workload } }: Scenario): Group {
  assert(workload.kind === 'group', 'the scenario has no consumer group')
  return workload
}
