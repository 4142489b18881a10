// Maps each release to the behavior of its era, and lists the exceptions.

import { listedRelease, type PartitionReleaseId, partitionReleases } from '../../../base/kafka/releases.ts'
import { type ReplicationBehavior, type ReplicationBehaviorId, replicationBehaviors } from './behavior.ts'

/** The type requires an entry for every release. */
const eraByRelease: { readonly [id in PartitionReleaseId]: ReplicationBehaviorId } = {
  '0.8.1': 'kafka-0.8.1',
  '0.8.2': 'kafka-0.8.2',
  '0.9': 'kafka-0.9',
  '0.10': 'kafka-0.9',
  '0.11': 'kafka-kip101',
  '1.0': 'kafka-kip101',
  '1.1': 'kafka-kip101',
  '2.1': 'kafka-2.1',
  '2.2': 'kafka-2.1',
  '2.3': 'kafka-2.1',
  '2.4': 'kafka-2.1',
  '2.5': 'kafka-2.1',
  '2.6': 'kafka-2.1',
  '2.7': 'kafka-2.1',
  '2.8': 'kafka-2.1',
  '3.0': 'kafka-2.1',
  '3.1': 'kafka-2.1',
  '3.2': 'kafka-2.1',
  '3.3': 'kafka-2.1',
  '3.4': 'kafka-2.1',
  '3.5': 'kafka-2.1',
  '3.6': 'kafka-2.1',
  '3.7': 'kafka-3.7',
  '3.8': 'kafka-3.7',
  '3.9': 'kafka-3.7',
  '4.0': 'kafka-4.0-elr',
  '4.1': 'kafka-4.0-elr',
  '4.2': 'kafka-4.0-elr',
  '4.3': 'kafka-4.0-elr',
  '4.4': 'kafka-4.0-elr',
}

/**
 * In 1.1 the last ISR member stays in the ISR even with unclean election enabled (KafkaController of 1.1.1). The
 * recordings of 1.1.1 have it disabled.
 */
const exceptions: { readonly [id: string]: Partial<ReplicationBehavior> } = { '1.1': { lastInSync: 'stays' } }

const listedId = (kafka: string): PartitionReleaseId => listedRelease(partitionReleases, kafka)?.id ?? '4.4'

/** The era of a release, or the newest era if the release is not offered. */
export const behaviorIdOf = (kafka: string): ReplicationBehaviorId => eraByRelease[listedId(kafka)]

/** The first release of an era. */
export const firstReleaseOf = (era: ReplicationBehaviorId): string =>
  partitionReleases.find(({ id }) => behaviorIdOf(id) === era)?.id ?? ''

export const differsFromEra = (kafka: string): boolean => Object.hasOwn(exceptions, listedId(kafka))

/** The behavior of a release, including its exceptions. */
export const replicationBehaviorOf = (kafka: string): ReplicationBehavior => ({
  ...replicationBehaviors[behaviorIdOf(kafka)],
  ...exceptions[listedId(kafka)],
})
