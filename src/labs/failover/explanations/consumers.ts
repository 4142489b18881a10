// Explains the parts of a time without reads that are due to the consumers or to their coordinator.

import type { WrittenExplanation } from '../../../analysis/results/explanations/table.ts'
import type { WaitTimer } from '../../../analysis/results/waits/wait.ts'
import { totalLengthOf } from '../../../base/core/range.ts'
import { capitalize, formatCount } from '../../../base/core/text/grammar.ts'
import { timerOfRule } from '../../../base/core/timers.ts'
import { eventsOfKind, hasKind, hasRule, ruleOf, timeOf } from '../../../base/core/trace/trace.ts'
import { consumerKey } from '../../../base/kafka/settings/consumerKeys.ts'
import { termsOf } from '../../../base/kafka/vocabulary.ts'
import { keys as clusterKeys, REQUEST_KEY } from '../../../simulation/cluster/input/settingKeys.ts'
import { COORDINATOR_MOVED } from '../../../simulation/cluster/trace/consumerEvents.ts'
import { NO_LEADER, SESSION } from '../../../simulation/cluster/trace/events.ts'
import { settingKeys as keys } from '../../../simulation/group/input/settingKeys.ts'
import { POLL_TIMEOUT, STATE } from '../../../simulation/group/trace/events.ts'
import { INITIAL_DELAY } from '../../../simulation/group/trace/rules.ts'
import { withMaximumKey } from '../../shared/client/events/settingValue.ts'
import { sessionSuspectsOf, suspectsOf } from '../../shared/group/events/suspects.ts'
import { finalLoadOf } from '../consumers/results/age.ts'
import { consumerName, isOldMemberPart } from '../consumers/results/parts.ts'
import type { ConsumerPart, ReadPart } from '../consumers/results/readPeriods.ts'
import { formatLength, longestOf } from '../results/periods.ts'
import { failoverTimers } from '../timers.ts'
import { brokerName, isLockedIn, isSessionExpiry } from '../trace/queries.ts'
import type { GroupFacts } from './facts.ts'

const NO_CONSUMER_WORKS: WrittenExplanation = {
  text: 'None of the consumers is working, so nobody can take over the partition.',
  about: ['faults'],
}

/** Returns undefined if the consumer is ready, or waits for a broker without a timeout of its own. */
export function explainConsumerPart(facts: GroupFacts, part: ConsumerPart): WrittenExplanation | undefined {
  const { kind, timer } = part
  if (timer) return kind === 'session' ? groupWaitsForSession(facts, part, timer) : waitsForBroker(facts, part, timer)
  switch (kind) {
    case 'committing':
      return coordinatorCannotMove(facts) ?? withBrokerSession(facts, part, commitNeedsCoordinator(facts, part))
    case 'no coordinator':
      return coordinatorCannotMove(facts) ?? withBrokerSession(facts, part, groupLacksCoordinator(facts))
    case 'rebalance':
      return partitionWaitsForRebalance(facts, part)
    case 'processing':
      return consumerProcessesBatch(facts, part)
    case 'no consumer':
      return NO_CONSUMER_WORKS
    case 'metadata':
      return consumerLacksLeader(facts, part)
    default:
      return undefined
  }
}

const hasExpired = ({ to, deadline }: WaitTimer): boolean => to >= deadline

/** Returns what an explanation says about the timer of a part. If the timer does not expire, a fault decides the wait. */
function aboutTimer(
  { trace, scenario }: GroupFacts,
  part: ConsumerPart,
  timer: WaitTimer,
): Omit<WrittenExplanation, 'text' | 'suspects'> {
  // librdkafka has several timers with one key. The rule of the part's first event tells them apart.
  const rule = { ...ruleOf(trace, part.startEvent), setting: timer.key }
  const declared = timerOfRule(failoverTimers(scenario)[0], rule)
  const timers = declared ? [declared.id] : []
  return hasExpired(timer) ? { timers, endedBy: timer.key, about: [] } : { timers, about: ['faults'] }
}

function waitsForBroker(facts: GroupFacts, part: ConsumerPart, timer: WaitTimer): WrittenExplanation {
  const timeout = facts.setting(timer.key)
  const ending = hasExpired(timer)
    ? `It gives up only when its own ${timeout} expires.`
    : `It keeps waiting, because its own ${timeout} has not passed.`
  return {
    text: `${describeWaitForBroker(facts, part)} ${ending}`,
    suspects: withMaximumKey(timer.key),
    ...aboutTimer(facts, part, timer),
  }
}

/** A later wait needs a word if it takes at least this share of the time of the first. */
const NOTABLE_SHARE = 0.15

/** Explains a timeout that expires, if a consumer then still waits for a broker that does not respond. */
export function explainWithLaterWait(
  facts: GroupFacts,
  part: ConsumerPart,
  all: readonly ReadPart[],
): WrittenExplanation | undefined {
  const { timer } = part
  if (!timer || !hasExpired(timer)) return undefined
  const laterWaits = all.filter(({ kind, from }) => (kind === 'response' || kind === 'setup') && from >= part.to)
  const next = longestOf(laterWaits)
  if (!next || totalLengthOf(laterWaits) < NOTABLE_SHARE * (part.to - timer.armedAt)) return undefined

  const consumer = consumerName(facts.trace, part.consumer)
  const [timeout, broker] = [facts.setting(timer.key), facts.nameOf(next.broker, next)]
  const { timers = [] } = aboutTimer(facts, part, timer)
  if (part.kind === 'session' && !isOldMemberPart(facts.trace, part))
    return {
      text: `The coordinator gives up on the failed ${consumer} only after ${timeout}. The next owner of the partition then loses more time, waiting for ${broker}.`,
      timers,
      alsoCovers: ['response', 'setup'],
    }
  if (part.kind !== 'response' || next.broker !== part.broker) return undefined
  return {
    text: `${capitalize(consumer)} waits for ${broker} until its own ${timeout} expires. Then it tries the same broker again, although another broker is now the leader.`,
    timers,
    alsoCovers: ['setup'],
  }
}

function describeWaitForBroker({ trace, nameOf }: GroupFacts, part: ConsumerPart): string {
  const consumer = consumerName(trace, part.consumer)
  const broker = nameOf(part.broker, part)
  const { commit } = termsOf(trace, 'consumers')
  if (part.kind === 'committing')
    return `${capitalize(consumer)} cannot poll while it waits in ${commit} for its coordinator, ${broker}.`
  if (part.kind === 'no coordinator')
    return `${capitalize(consumer)} cannot join the group while it waits for ${broker} as its coordinator.`
  if (part.kind === 'setup')
    return `The partition has a working leader, but ${consumer} is still connecting to ${broker}.`
  if (isLockedIn(trace, part.broker, part))
    return `${capitalize(consumer)} still fetches from ${broker}, which blocks all reads while it waits for ZooKeeper to shrink the ISR.`
  return `The partition has a working leader, but ${consumer} still waits for a response from ${broker}.`
}

function groupWaitsForSession(facts: GroupFacts, part: ConsumerPart, timer: WaitTimer): WrittenExplanation {
  const { trace, input, setting } = facts
  const consumer = consumerName(trace, part.consumer)
  const session = setting(timer.key)
  const ofTimer = aboutTimer(facts, part, timer)
  const isStatic = input.group.world.consumers[0].instance !== undefined
  // A static member that joins replaces its old membership at once (GroupCoordinator.updateStaticMemberAndRebalance).
  if (isOldMemberPart(trace, part) && isStatic)
    return {
      text: `${capitalize(consumer)} considers its session expired, and gives up its partitions. A static member keeps its place until it joins again, for up to ${session}.`,
      suspects: [timer.key],
      ...ofTimer,
    }
  if (isOldMemberPart(trace, part))
    return {
      text: `${capitalize(consumer)} considers its session expired, and joins as a new member. The coordinator still waits for its old membership, for up to ${session}.`,
      suspects: [timer.key, keys.instanceId],
      ...ofTimer,
    }
  const tested = { suspects: sessionSuspectsOf(part.consumer, input.group.world), ...ofTimer }
  // Without a consumer that could take over, it does not matter when the session expires.
  const lastsToEnd = part.endEvent < 0
  if (lastsToEnd && finalLoadOf(input).consumers === 0) return NO_CONSUMER_WORKS
  if (!isStatic && closesWithoutLeaving(facts, part.consumer, timer))
    return {
      text: `${capitalize(consumer)} closes without a working coordinator, so it cannot leave the group. The group waits for its old membership for up to ${session}.`,
      ...tested,
    }
  if (!hasExpired(timer))
    return {
      text: `${capitalize(consumer)} has stopped working, but it is still a member, because ${session} has not passed. So no other consumer takes over.`,
      ...tested,
    }
  const isRenewed = eventsOfKind(trace, COORDINATOR_MOVED).some(
    (event) => timeOf(trace, event) + input.workload.loadTime === timer.armedAt,
  )
  if (isRenewed)
    return {
      text: `A new coordinator starts the session of every consumer again. So it waits for all of ${session} before it gives up on the failed ${consumer}.`,
      ...tested,
    }
  return {
    text: `The coordinator gives up on the failed ${consumer} only after ${session} without a heartbeat. Until then, the group cannot reassign its partitions.`,
    ...tested,
  }
}

/** Returns whether the consumer's last fault before its timer is a clean shutdown, which usually ends its membership. */
function closesWithoutLeaving({ input }: GroupFacts, consumer: number, timer: WaitTimer): boolean {
  const earlierFaults = input.group.world.faults.filter((fault) => fault.consumer === consumer && fault.at < timer.to)
  return earlierFaults.length > 0 && earlierFaults.every(({ kind }) => kind === 'close')
}

function coordinatorCannotMove({ input, setting }: GroupFacts): WrittenExplanation | undefined {
  const { offsetsReplicas, world } = input.group
  if (offsetsReplicas.length > 1 || input.brokers.length === 1 || world.lacksOffsetsTopic) return undefined
  return {
    text: `With ${setting(clusterKeys.offsetsReplicas)}, only one broker can be the coordinator of the group. The consumers have to wait until that broker is back.`,
    suspects: [clusterKeys.offsetsReplicas],
    about: ['faults'],
  }
}

/** Names the session of a broker, if a wait for the coordinator ends at the instant at which that session expires. */
function withBrokerSession(
  { trace, sessionKey, timersOf }: GroupFacts,
  part: ConsumerPart,
  explanation: WrittenExplanation,
): WrittenExplanation {
  const endsWithSession = eventsOfKind(trace, SESSION).some(
    (event) => timeOf(trace, event) === part.to && isSessionExpiry(trace, event),
  )
  if (!endsWithSession) return explanation
  return {
    ...explanation,
    text: `${explanation.text} The session of the failed broker has to expire first.`,
    timers: timersOf(sessionKey),
  }
}

function commitNeedsCoordinator({ trace, sessionKey }: GroupFacts, part: ConsumerPart): WrittenExplanation {
  const consumer = capitalize(consumerName(trace, part.consumer))
  return {
    text: `${consumer} cannot poll while it waits in ${termsOf(trace, 'consumers').commit}. That call needs a coordinator that can write the offsets to their replicas.`,
    suspects: [sessionKey, REQUEST_KEY, 'loadTime', keys.apiTimeout],
  }
}

function groupLacksCoordinator({ input, setting, sessionKey }: GroupFacts): WrittenExplanation {
  if (input.group.world.lacksOffsetsTopic)
    return {
      text: `The group has no coordinator, because Kafka cannot create the offsets topic with ${setting(clusterKeys.offsetsReplicas)} on only ${formatCount(input.brokers.length, 'broker')}.`,
      suspects: [clusterKeys.offsetsReplicas],
    }
  return {
    text: 'The partition needs a new owner, but the group cannot rebalance until it has a coordinator that works.',
    suspects: [sessionKey, 'loadTime'],
  }
}

function partitionWaitsForRebalance({ trace, input }: GroupFacts, part: ConsumerPart): WrittenExplanation {
  const { from, to } = part
  const { world } = input.group
  const isDelayed = eventsOfKind(trace, STATE).some(
    (event) => hasRule(trace, event, INITIAL_DELAY) && from <= timeOf(trace, event) && timeOf(trace, event) <= to,
  )
  if (isDelayed)
    return {
      text: `The group was empty, so the coordinator waits for more consumers before it assigns the partitions. That rebalance takes ${formatLength(part)}.`,
      suspects: [keys.initialRebalanceDelay],
    }
  // Each consumer learns of a rebalance within one interval. What takes much longer is a batch.
  const [heartbeat, batch] = [suspectsOf('heartbeat', world), suspectsOf('batch', world)]
  const waitsForBatch = to - from > 2 * world.config.heartbeatInterval
  return {
    text: `The partition has no owner during a rebalance. That takes ${formatLength(part)}, because the consumers first have to learn of it and respond.`,
    suspects: waitsForBatch ? [...batch, keys.maxPollInterval] : [...heartbeat, ...batch],
  }
}

function consumerProcessesBatch({ trace, input }: GroupFacts, part: ConsumerPart): WrittenExplanation {
  const missesPoll = part.endEvent < 0 || hasKind(trace, part.endEvent, POLL_TIMEOUT)
  return {
    text: `${capitalize(consumerName(trace, part.consumer))} processes a batch for ${formatLength(part)}, and does not poll for new records in that time.`,
    suspects: suspectsOf(missesPoll ? 'poll timeout' : 'batch', input.group.world),
    about: ['faults'],
  }
}

function consumerLacksLeader({ trace }: GroupFacts, part: ConsumerPart): WrittenExplanation {
  const consumer = consumerName(trace, part.consumer)
  // The part names a broker only if the consumer still fetches from an isolated one.
  if (part.broker !== NO_LEADER)
    return {
      text: `The isolated ${brokerName(trace, part.broker)} still acts as the leader, and answers each fetch without records and without an error. So ${consumer} does not look for the new leader. For a periodic refresh of its metadata, it prefers a broker that it is already connected to.`,
      suspects: [consumerKey('metadata.max.age.ms')],
      about: ['faults'],
    }
  return {
    text: `The partition has a working leader, but ${consumer} does not know it yet. The consumer pauses between its requests for metadata.`,
    suspects: [consumerKey('retry.backoff.max.ms')],
  }
}
