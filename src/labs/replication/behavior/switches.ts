// What each switch of a replicated partition can be set to.

import type { BehaviorSwitch, LabBehavior } from '../../lab.ts'
import type { ReplicationBehaviour } from './behavior.ts'
import { replicationRowOf } from './ofRelease.ts'

const either = [false, true] as const

/** Complete by its type, in the order of the form. */
const values: { readonly [name in keyof ReplicationBehaviour]: BehaviorSwitch<ReplicationBehaviour[name]> } = {
  truncation: { label: 'A new follower cuts its log', values: ['high watermark', 'one epoch round', 'common prefix'] },
  join: { label: 'A follower joins the ISR', values: ['high watermark', 'high watermark and epoch start'] },
  fetch: { label: 'A fetch moves the high watermark', values: ['position first', 'read first'] },
  electionOrder: { label: 'A clean election takes the first', values: ['ISR', 'assignment'] },
  lastInSync: { label: 'The last member of the ISR dies', values: ['leaves', 'stays unless unclean', 'stays'] },
  eligibleLeaders: { label: 'Eligible leader replicas', values: either },
  watermarkNeedsMinIsr: { label: 'The high watermark needs min.insync.replicas', values: either },
  slowDropNeedsLag: { label: 'Only who lacks something is too slow', values: either },
  minInsyncReplicas: { label: 'min.insync.replicas is there', values: either },
  uncleanSetting: { label: 'unclean.leader.election.enable is there', values: either },
  anyAcks: { label: 'acks may be any number', values: either },
  lagMaxMessages: { label: 'replica.lag.max.messages is there', values: either },
  shrinkForgetsPositions: { label: 'A dead follower makes the leader forget', values: either },
  cutsWithoutLeader: { label: 'A restart cuts without a leader', values: either },
}

export const switchNames = Object.keys(values) as readonly (keyof ReplicationBehaviour)[]

export const behavior: LabBehavior = {
  switches: values,
  switchesOf: () => switchNames,
  valueIn: (kafka, name) => replicationRowOf(kafka)[name as keyof ReplicationBehaviour],
}
