// Explains why the clients notice little or nothing. The table uses these entries only for a wait that is no problem.

import type { ExplanationEntry, WrittenExplanation } from '../../../analysis/results/explanations/table.ts'
import { capitalize } from '../../../base/core/text/grammar.ts'
import type { Fault } from '../../../base/scenario/faults.ts'
import { worldOf } from '../../../base/scenario/variantWorld.ts'
import { effectOnBroker, isClusterFault } from '../../../simulation/cluster/input/faultEffects.ts'
import { isConsumerFault } from '../consumerFaults.ts'
import { isConnectionFault } from '../faults.ts'
import { handoversOf } from '../results/failoverRun.ts'
import { lacksMajorityIn } from '../results/outages.ts'
import { findThroughputLimits } from '../scenario/throughput.ts'
import { isControllerFault } from '../scenario/zones.ts'
import { brokerName, isElection } from '../trace/queries.ts'
import type { Facts } from './facts.ts'

export const harmlessEntries: readonly ExplanationEntry<Facts>[] = [
  nothingFails,
  shutdownHandsOver,
  leaderDoesNotFetch,
  brokerHasNoReplica,
  onlyFollowersFail,
  onlyControllersFail,
  producerExpectsNoResponse,
]

/** Returns the enabled faults that start before the run ends. */
const startedFaultsOf = ({ scenario, trace }: Facts): Fault[] =>
  worldOf(scenario, 0).faults.filter(({ on, at }) => on && at <= trace.until)

/** Returns whether a broker is the leader of a partition of the topic at any time. */
const everLeads = ({ periods }: Facts, broker: number): boolean =>
  periods.some((own) => own.some(({ leader }) => leader === broker))

const isOfOneBroker = ({ kind }: Fault): boolean =>
  !effectOnBroker(kind).hitsAllBrokers && (isClusterFault(kind) || isConnectionFault(kind))

export function nothingFails(facts: Facts): WrittenExplanation | undefined {
  if (startedFaultsOf(facts).length > 0 || facts.outages.length > 0) return undefined
  if (findThroughputLimits(facts.scenario, 0).length > 0)
    return {
      text: 'This run has no fault, but a real cluster may be unable to carry these records over this distance.',
    }
  return {
    text: 'Nothing fails in this run. The leader handles each record at once, so nobody has to wait for a timeout.',
  }
}

function shutdownHandsOver(facts: Facts): WrittenExplanation | undefined {
  const handovers = handoversOf(facts)
  if (handovers.length === 0) return undefined
  if (handovers.some((event) => isElection(facts.trace, event)))
    return {
      text: 'A broker that shuts down tells the controller, which moves its partitions to another leader first. So nobody has to wait for a timeout.',
    }
  return {
    text: 'A follower that shuts down tells the controller, which removes it from the ISR at once. So the leader does not have to wait for it.',
  }
}

function leaderDoesNotFetch(facts: Facts): WrittenExplanation | undefined {
  const faults = startedFaultsOf(facts)
  const alwaysLeads = (broker: number): boolean =>
    facts.periods.every((own) => own.every(({ leader }) => leader === broker))
  const isStalledLeader = ({ kind, node }: Fault): boolean => kind === 'cut replication' && alwaysLeads(node)
  if (faults.length === 0 || !faults.every(isStalledLeader)) return undefined
  return {
    text: `${capitalize(brokerName(facts.trace, faults[0].node))} is the leader, and only followers fetch. The other replicas can still fetch from it, so its records are replicated as usual.`,
  }
}

function brokerHasNoReplica(facts: Facts): WrittenExplanation | undefined {
  const faults = startedFaultsOf(facts)
  const hasNoReplica = (fault: Fault): boolean =>
    isOfOneBroker(fault) && facts.input.assignments.every((replicas) => !replicas.includes(fault.node))
  if (faults.length === 0 || !faults.every(hasNoReplica) || facts.trace.reduction) return undefined
  return {
    text: 'The failure does not affect any replica of the topic, so the topic’s leaders keep accepting and serving records.',
  }
}

function onlyFollowersFail(facts: Facts): WrittenExplanation | undefined {
  const faults = startedFaultsOf(facts)
  const isOfFollower = (fault: Fault): boolean =>
    fault.kind === 'cut replication' || (isOfOneBroker(fault) && !everLeads(facts, fault.node))
  if (faults.length === 0 || !faults.every(isOfFollower) || facts.outages.length > 0) return undefined
  if (faults.every(({ kind }) => isConnectionFault(kind)))
    return {
      text: 'The producer sends its records only to the leader, so it does not need its connection to a follower.',
    }
  if (facts.input.config.waitsForIsr) return undefined
  return {
    text: `With ${facts.setting('acks')}, the leader does not wait for its followers, so a follower that fails does not delay any write.`,
  }
}

/** A broker gets its blocks of producer IDs from the controller (RPCProducerIdManager.generateProducerId). */
function onlyControllersFail(facts: Facts): WrittenExplanation | undefined {
  const faults = startedFaultsOf(facts)
  if (faults.length === 0 || !faults.every(isControllerFault) || facts.input.faults.length > 0) return undefined
  if (facts.outages.length > 0) return undefined
  if (lacksMajorityIn(facts.trace, { from: 0, to: facts.trace.until }))
    return {
      text: 'The controllers have lost their majority, but clients talk only to brokers, and all brokers still work. Without a controller, they can get no new leader, no smaller ISR, and no more IDs for new producers.',
    }
  return {
    text: 'Clients talk only to brokers, and all brokers still work. Brokers need a controller for changes, such as a new leader, a smaller ISR, or more IDs for new producers.',
  }
}

export function onlyConsumersFail(facts: Facts): WrittenExplanation | undefined {
  const faults = startedFaultsOf(facts)
  if (faults.length === 0 || !faults.every(({ kind }) => isConsumerFault(kind))) return undefined
  if (facts.outages.length > 0) return undefined
  return {
    text: 'Only consumers are affected. The brokers and the producer do not depend on them, so writes continue as usual.',
  }
}

function producerExpectsNoResponse({ input, outages }: Facts): WrittenExplanation | undefined {
  if (input.producer.config.acknowledged || outages.length > 0) return undefined
  return {
    text: 'With acks=0, a record counts as sent as soon as the kernel has it. So the producer does not wait for a broker that is silent.',
  }
}

export function isolatedLeaderAcknowledgesAlone(facts: Facts): WrittenExplanation | undefined {
  const { trace, input, outages, setting } = facts
  const isolation = input.faults.find(
    ({ kind, broker }) => effectOnBroker(kind).state === 'isolated' && everLeads(facts, broker),
  )
  if (!isolation || input.config.waitsForIsr || outages.length > 0) return undefined
  return {
    text: `With ${setting('acks')}, the isolated ${brokerName(trace, isolation.broker)} acknowledges records without its followers. So the producer does not have to wait, even though no other broker gets those records.`,
  }
}
