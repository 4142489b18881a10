// The allowed values of each replication behavior switch.

import type { BehaviorSwitch, LabBehavior } from '../../lab.ts'
import type { ReplicationBehavior } from './behavior.ts'
import { replicationBehaviorOf } from './ofRelease.ts'

const booleans = [false, true] as const

/** In the order of the form. The type requires an entry for every switch. */
const values: { readonly [name in keyof ReplicationBehavior]: BehaviorSwitch<ReplicationBehavior[name]> } = {
  truncation: { label: 'A new follower cuts its log', values: ['high watermark', 'one epoch round', 'common prefix'] },
  join: { label: 'A follower joins the ISR', values: ['high watermark', 'high watermark and epoch start'] },
  fetch: { label: 'A fetch moves the high watermark', values: ['position first', 'read first'] },
  electionOrder: { label: 'A clean election takes the first', values: ['ISR', 'assignment'] },
  lastInSync: { label: 'The last member of the ISR dies', values: ['leaves', 'stays unless unclean', 'stays'] },
  eligibleLeaders: { label: 'Eligible leader replicas', values: booleans },
  watermarkNeedsMinIsr: { label: 'The high watermark needs min.insync.replicas', values: booleans },
  slowDropNeedsLag: { label: 'Only who lacks something is too slow', values: booleans },
  minInsyncReplicas: { label: 'min.insync.replicas is there', values: booleans },
  uncleanSetting: { label: 'unclean.leader.election.enable is there', values: booleans },
  anyAcks: { label: 'acks may be any number', values: booleans },
  lagMaxMessages: { label: 'replica.lag.max.messages is there', values: booleans },
  shrinkForgetsPositions: { label: 'A dead follower makes the leader forget', values: booleans },
  cutsWithoutLeader: { label: 'A restart cuts without a leader', values: booleans },
}

export const switchNames = Object.keys(values) as readonly (keyof ReplicationBehavior)[]

export const behavior: LabBehavior = {
  switches: values,
  switchesOf: () => switchNames,
  valueIn: (kafka, name) => replicationBehaviorOf(kafka)[name as keyof ReplicationBehavior],
}
