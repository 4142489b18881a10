// Chooses the explanation for one part of a wait, such as the time until a failed leader is fenced.

import {
  type ExplanationEntry,
  findExplanation,
  type WrittenExplanation,
} from '../../../analysis/results/explanations/table.ts'
import type { OutagePart } from '../results/outages.ts'
import {
  controllersHoldElection,
  controllersLackMajority,
  heartbeatWaitsForController,
  oldSessionIsRenewed,
} from './controllers.ts'
import { failedFollowerEntries, failedLeaderEntries } from './detection.ts'
import type { PartFacts } from './facts.ts'
import {
  connectionIsFull,
  expiredBatchLeavesGap,
  isolatedLeaderHoldsRequest,
  producerBacksOff,
  producerWaitsForBroker,
  reconnectsToOldLeader,
} from './producer.ts'
import {
  brokersApplyChange,
  followerBacksOff,
  highWatermarkIsStuck,
  noReplicaMayLead,
  onlyReplicaFails,
  tooFewReplicas,
} from './replicas.ts'

const entriesByKind: { readonly [kind in OutagePart['kind']]: readonly ExplanationEntry<PartFacts>[] } = {
  'leader failed': [onlyReplicaFails, ...failedLeaderEntries],
  'follower failed': failedFollowerEntries,
  'too few replicas': [controllerKeepsReplicaOut, tooFewReplicas],
  'no leader': [controllerKeepsReplicaOut, onlyReplicaFails, noReplicaMayLead],
  'no controller': [onlyReplicaFails, controllersLackMajority, controllersHoldElection],
  election: [brokersApplyChange],
  'follower backs off': [followerBacksOff],
  'high watermark stuck': [highWatermarkIsStuck],
  'producer waits': [reconnectsToOldLeader, isolatedLeaderHoldsRequest, producerWaitsForBroker],
  'sequence gap': [expiredBatchLeavesGap],
  backlog: [connectionIsFull],
  backoff: [producerBacksOff],
  request: [],
}

/** Returns undefined for the last request of a wait, which takes no longer than usual. */
export const explainPart = (facts: PartFacts): WrittenExplanation | undefined =>
  findExplanation(entriesByKind[facts.part.kind], facts)

/** A replica that works is missing, because of a change of the active controller. */
function controllerKeepsReplicaOut(facts: PartFacts): WrittenExplanation | undefined {
  const { part, input } = facts
  const sinceLastSession = { from: part.from - input.config.sessionTimeout, to: part.to }
  return oldSessionIsRenewed(facts) ?? heartbeatWaitsForController(facts, sinceLastSession)
}
