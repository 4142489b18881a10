// Builds a partition and plays a schedule on it.

import { type ReplicationBehaviorId, replicationBehaviors } from '../../../src/labs/replication/behavior/behavior.ts'
import {
  type PartitionBounds,
  type PartitionConfig,
  type PartitionSpec,
  unbounded,
} from '../../../src/labs/replication/scenario/world.ts'
import { Partition } from '../../../src/labs/replication/simulation/partition.ts'
import { type PlayResult, playStepTexts } from '../../../src/labs/replication/simulation/play.ts'

/** Defaults: acks=all, no bounds, and unclean election only in releases that cannot disable it. */
export const partitionInput = (
  variant: ReplicationBehaviorId,
  config: Partial<PartitionConfig> = {},
  bounds: Partial<PartitionBounds> = {},
  order: PartitionSpec['order'] = 'ABC',
): PartitionSpec => ({
  variant,
  config: {
    acks: -1,
    'min.insync.replicas': 1,
    'unclean.leader.election.enable': !replicationBehaviors[variant].uncleanSetting,
    ...config,
  },
  order,
  bounds: { ...unbounded, ...bounds },
})

/** Plays steps separated by `; `. */
export const playSchedule = (spec: PartitionSpec, schedule: string): PlayResult =>
  playStepTexts(new Partition(spec, true), schedule === '' ? [] : schedule.split('; '))
