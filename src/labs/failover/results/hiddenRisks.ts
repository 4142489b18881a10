// Finds the risks of a single failure that a run can hide, although each setting is simulated. Times are in ms.
//
// For example, a leader with acks=1 loses the records that it got just before its crash. Without keys, the producer fills
// one partition at a time, so 50 runs in a row can lose nothing. A risk that needs a second failure is only a caveat
// (tools/review/labs/failover/risks.ts).

import { MARGIN } from '../../../analysis/results/remedy.ts'
import type { Doubt, Requirement } from '../../../analysis/results/requirementTypes.ts'
import { holds } from '../../../analysis/trials/requirement.ts'
import type { Reading, Readings } from '../../../base/core/measure.ts'
import { formatDuration } from '../../../base/core/text/duration.ts'
import { formatCount } from '../../../base/core/text/grammar.ts'
import { SECOND_MS } from '../../../base/core/time.ts'
import { usesLibrdkafka } from '../../../base/kafka/clients.ts'
import { keyFor } from '../../../base/kafka/vocabulary.ts'
import { recordRateOf } from '../../../base/scenario/declared/recordRate.ts'
import { inputOf } from '../../../base/scenario/inputs/inputs.ts'
import { type RunFacts, USUAL_RECORD_BYTES } from '../../../base/scenario/openRules.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { effectOnBroker, isAbrupt } from '../../../simulation/cluster/input/faultEffects.ts'
import { keys } from '../../../simulation/cluster/input/settingKeys.ts'
import { requestTimeOf } from '../../../simulation/cluster/input/world.ts'
import { longestLatencyOf } from '../../../simulation/network/zones.ts'
import { describeRetryCondition, retryWindowMsOf } from '../../shared/client/retryCondition.ts'
import { DEFAULT_DOWNTIME, DEFAULT_GAP } from '../../shared/group/faults.ts'
import { compileMembers } from '../../shared/group/scenario/compile.ts'
import { skipDoubtsAbout } from '../../shared/group/skipRisk.ts'
import { zoneNetworkOf } from '../../shared/zones.ts'
import { groupSpecOf } from '../consumers/compile.ts'
import { compoundFaults } from '../faults.ts'
import { PARTITION_FETCH_BYTES } from '../scenario/throughput.ts'
import { losesBroker, trialInputOf } from '../scenario/trialInput.ts'
import { failoverOf, hasConsumers } from '../scenario/types.ts'
import { saturatesLink } from './readings.ts'

/** Returns a doubt for each risk that applies to this requirement. */
export function findHiddenRisks(facts: RunFacts, readings: Readings, requirement: Requirement): Doubt[] {
  const doubts = [
    checkSkippedRecord(facts, readings, requirement),
    checkLongBacklog(facts, readings),
    checkUnfetchedRecords(facts, readings, requirement),
    checkMissingRecordSize(facts),
    checkFewRetries(facts),
    checkExitAtStart(facts),
    checkSaturatedLink(facts, readings),
    checkOverlappingRestarts(facts, readings),
  ]
  return doubts.filter((doubt) => doubt !== undefined)
}

// Risks for the consumers.

/** A librdkafka consumer that crashes can skip the record that it is processing. */
function checkSkippedRecord({ scenario }: RunFacts, readings: Readings, requirement: Requirement): Doubt | undefined {
  // There is one only if the requirement is about skipped records, and allows none.
  const [doubt] = skipDoubtsAbout(requirement, readings)
  if (!doubt) return undefined
  const crashesConsumer = (kind: string): boolean =>
    kind === 'crash' || compoundFaults.get(kind)?.ofConsumer === 'crash'
  const hasCrash = scenario.world.faults.some(({ on, kind }) => on && crashesConsumer(kind))
  return hasCrash && commitsUnfinishedIn(scenario) ? doubt : undefined
}

/** Returns whether the auto-commit of the consumers includes the record in progress. */
export function commitsUnfinishedIn(scenario: Scenario): boolean {
  if (!hasConsumers(scenario)) return false
  // All consumers have the same settings, so a group of 1 is enough to read them.
  const { config } = compileMembers(groupSpecOf(scenario.variants[0]), 1)
  return config.commitsUnfinished === true
}

/**
 * Returns a doubt if one poll could return a backlog that takes longer to process than max.poll.interval.ms.
 *
 * A poll returns the records of all Fetch responses that have arrived (FetchCollector.collectFetch). So a backlog of 12 s
 * on 3 brokers can come as batches of 4 s and 8 s in each run, and as 1 batch in the real system.
 */
function checkLongBacklog(facts: RunFacts, { unread, outage }: Readings): Doubt | undefined {
  const { scenario, measure, setting } = facts
  const isAffected = ['readGap', 'unread', 'age', 'processedTwice', 'rebalances', 'failedCommits'].includes(measure)
  if (!isAffected || !hasLongBatches(facts)) return undefined

  const workload = failoverOf(scenario)
  const { partitions, consumers, recordSize, timePerRecord } = workload
  // The backlog is what arrives while records stay unread, or while writes stop. In the worst case, one poll returns
  // that of all the consumer’s partitions, as far as a Fetch can hold it.
  const stopMs = Math.max(readFinishedWaitMs(unread), readFinishedWaitMs(outage))
  const backlogPerPartition = (stopMs * recordRateOf(workload)) / partitions / SECOND_MS
  const fetchLimitPerPartition = Math.ceil((setting('max.partition.fetch.bytes') || PARTITION_FETCH_BYTES) / recordSize)
  const recordsPerPoll = Math.min(backlogPerPartition, fetchLimitPerPartition) * Math.ceil(partitions / consumers)
  const pollIntervalMs = setting('max.poll.interval.ms')
  const takesTooLong = recordsPerPoll * timePerRecord > pollIntervalMs
  if (!takesTooLong) return undefined
  return {
    effect: 'fails',
    cause: 'max.poll.records',
    text: `One poll can return a backlog that takes longer to process than max.poll.interval.ms=${pollIntervalMs}. The consumer then loses its partitions before it commits, and that can repeat. Whether this happens depends on chance, so a run may not show it.`,
  }
}

/** Returns the length of a wait, or 0 if it does not end within the run. */
const readFinishedWaitMs = (wait: Reading | undefined): number => (wait && !wait.atLeast ? wait.value : 0)

/** Returns whether max.poll.records records take longer than the poll interval. librdkafka polls 1 record at a time. */
export function hasLongBatches({ scenario, setting }: Pick<RunFacts, 'scenario' | 'setting'>): boolean {
  if (!hasConsumers(scenario) || usesLibrdkafka(scenario.variants[0], 'consumers')) return false
  const fullBatchMs = setting('max.poll.records') * failoverOf(scenario).timePerRecord
  return fullBatchMs >= setting('max.poll.interval.ms')
}

/** If reads stop until the next consumer closes, each consumer that a reduced run leaves out can add its turn to the wait. */
function checkOverlappingRestarts(
  { scenario, measure, hasRoomFor }: RunFacts,
  { readGap }: Readings,
): Doubt | undefined {
  const restart = scenario.world.faults.find(({ on, kind }) => on && kind === 'restart consumers')
  if (!restart || !readGap || !['readGap', 'unread', 'age'].includes(measure)) return undefined
  const simulatedCount = trialInputOf(scenario).scale.consumers.length
  const omittedCount = failoverOf(scenario).consumers - simulatedCount
  if (omittedCount <= 0) return undefined

  // The consumers restart one after another. A turn is one consumer’s downtime and the pause until the next one closes.
  const turnMs = (restart.downtime ?? DEFAULT_DOWNTIME) + (restart.gap ?? DEFAULT_GAP)
  const stopsForAllTurns = readGap.value > turnMs * (simulatedCount - 1)
  if (!stopsForAllTurns || hasRoomFor(omittedCount * turnMs)) return undefined
  return {
    effect: 'no pass',
    text: `The rebalances overlap, and only ${simulatedCount} of the consumers restart in a reduced run. Use an exact run.`,
  }
}

// Risks for the producer and the brokers.

/** The followers of a busy leader are often this far behind. */
export const FOLLOWER_LAG_MS = 200

/** The id of the note on a run that says the same as `checkUnfetchedRecords`. */
export const UNFETCHED_NOTE = 'unfetched records'

const UNFETCHED_RISK = 'Without acks=all, a leader that fails loses the records that no follower has fetched yet.'

/**
 * Returns a doubt about lost records if a leader fails abruptly, and the producer does not have acks=all
 * (`waitsForIsr`).
 */
function checkUnfetchedRecords(facts: RunFacts, readings: Readings, requirement: Requirement): Doubt | undefined {
  const { scenario, measure } = facts
  const { lost } = readings
  if (measure !== 'lost' || !lost) return undefined
  if (trialInputOf(scenario).config.waitsForIsr || !losesLeaderAbruptly(scenario, readings)) return undefined

  const allowsLoss = (count: number): boolean => holds(requirement, { ...lost, value: Math.max(lost.value, count) })
  // A requirement that allows no loss fails. One that allows some is only in doubt if the loss can be larger.
  if (!allowsLoss(1))
    return {
      effect: 'fails',
      cause: 'acks',
      note: UNFETCHED_NOTE,
      text: `${UNFETCHED_RISK} Whether there are any depends on the moment at which it fails, so a run may not show the loss.`,
    }

  // Without keys, all recent records can be in the partition of the failed leader.
  const workload = failoverOf(scenario)
  const recentRecordCount = Math.ceil((recordRateOf(workload) * FOLLOWER_LAG_MS) / SECOND_MS)
  if (workload.keys || allowsLoss(recentRecordCount)) return undefined
  const condition = `A leader that fails loses ${formatCount(recentRecordCount, 'record')} if its followers are ${FOLLOWER_LAG_MS} ms behind`
  return {
    effect: 'no pass',
    condition,
    text: `${condition}. ${UNFETCHED_RISK} Because the records have no keys, they can all be in its partition. Set acks=all, or allow that loss in your requirement.`,
    note: UNFETCHED_NOTE,
  }
}

/** Returns whether a leader that has followers is replaced without a controlled shutdown. */
function losesLeaderAbruptly(scenario: Scenario, { expired: expiredSessions }: Readings): boolean {
  const { faults, assignments } = trialInputOf(scenario)
  // A broker that only hangs is not replaced unless its session expires.
  const replacesBroker = (kind: string): boolean =>
    expiredSessions?.value ? isAbrupt(kind) : effectOnBroker(kind).ends === 'kill'
  // Each assignment lists the brokers of a partition’s replicas, the leader first.
  const leadersWithFollowers = assignments.filter((replicas) => replicas.length > 1).map(([leader]) => leader)
  return faults.some(({ kind, broker }) => replacesBroker(kind) && leadersWithFollowers.includes(broker))
}

/** Records without a size never fill the buffer. Real ones can, either while writes stop or because the producer is overloaded. */
function checkMissingRecordSize(facts: RunFacts): Doubt | undefined {
  const hasSize = failoverOf(facts.scenario).recordSize > 0
  if (hasSize || !['failed', 'blocked', 'age'].includes(facts.measure)) return undefined
  const isAtRisk = (fillsBufferInOutage(facts) && mayBlockTooLong(facts)) || isOverloaded(facts)
  if (!isAtRisk) return undefined
  const condition = 'The producer’s buffer fills up if each record has 1 kB or more'
  return {
    effect: 'no pass',
    condition,
    text: `${condition}. You have not entered a record size, so enter it as recordSize.`,
  }
}

function fillsBufferInOutage({ scenario, waitingRecords }: RunFacts): boolean {
  // This reads the page’s input and not the setting, because the input is in bytes for each client, and librdkafka's
  // own setting is in kilobytes.
  const bufferBytes = Number(inputOf(scenario, 'buffer.memory')?.get(scenario, 0))
  return waitingRecords * USUAL_RECORD_BYTES > bufferBytes
}

/** Returns whether a full buffer could break the requirement. send() blocks for no longer than writes stop. */
function mayBlockTooLong({ scenario, measure, outage: outageMs, setting, hasRoomFor }: RunFacts): boolean {
  if (measure === 'blocked') return !hasRoomFor(outageMs)
  if (measure !== 'failed') return false
  // librdkafka does not block, and fails the record at once.
  return usesLibrdkafka(scenario.variants[0], 'producer') || MARGIN * outageMs > setting('max.block.ms')
}

/** Returns whether the batches of a partition would fill faster than the producer can send them. */
function isOverloaded({ scenario, setting }: RunFacts): boolean {
  const workload = failoverOf(scenario)
  const { service } = scenario.world
  const recordsPerMs = recordRateOf(workload) / workload.producers / workload.partitions / SECOND_MS
  const recordsPerBatch = Math.max(1, setting('batch.size') / USUAL_RECORD_BYTES)
  const fillsBatchIn = (ms: number): boolean => recordsPerMs * ms > recordsPerBatch
  const roundTripMs = 2 * longestLatencyOf(zoneNetworkOf(scenario.world))
  // The exact time of a request needs the compiled scenario, which is slow to get. No request takes longer than 2 round
  // trips, so this check spares most scenarios that work.
  if (!fillsBatchIn(2 * roundTripMs + service)) return false
  return fillsBatchIn(requestTimeOf(trialInputOf(scenario), roundTripMs, service))
}

/** The longest metadata delay and spread that the sliders offer, together. */
const STALE_METADATA_MS = 4000

/** A record can use up its retries while metadata still names the old leader (Sender.canRetry). */
function checkFewRetries(facts: RunFacts): Doubt | undefined {
  const { scenario, measure, setting } = facts
  // With acks=0, the producer gets no errors from a broker, so stale metadata uses up no retries.
  if (measure !== 'failed' || setting('acks') === 0) return undefined
  const retrySettings = {
    retries: setting('retries'),
    backoffMs: setting('retry.backoff.ms'),
    maxBackoffMs: setting('retry.backoff.max.ms') || undefined,
  }
  const canRunOut = retryWindowMsOf(retrySettings) < STALE_METADATA_MS
  if (!canRunOut || !losesBroker(scenario)) return undefined
  // A partition with one replica never gets a new leader.
  if (failoverOf(scenario).replicas <= 1) return undefined

  // librdkafka does not count a retry after NOT_LEADER_OR_FOLLOWER (rd_kafka_handle_Produce_error), but only one after a reset.
  const isLibrdkafka = usesLibrdkafka(scenario.variants[0], 'producer')
  if (isLibrdkafka && retrySettings.retries > 0) return undefined

  const condition = isLibrdkafka
    ? 'Records fail if their connection is reset before the response'
    : describeRetryCondition(retrySettings)
  return {
    effect: 'no pass',
    condition,
    text: `${condition}, because of retries=${retrySettings.retries}. Without that limit, only ${keyFor(scenario.variants[0], 'delivery.timeout.ms')} applies. To accept the simulated result anyway, add retries to your assumptions.`,
    key: 'retries',
    asksForChange: true,
    gainOfChange: isLibrdkafka
      ? 'a record survives a connection reset'
      : 'records no longer depend on how fast the brokers learn of a new leader',
  }
}

/** A restarted broker cannot register while its old session lasts, and it exits if registering takes too long. */
function checkExitAtStart({ scenario, isKRaft, setting }: RunFacts): Doubt | undefined {
  const mayGiveUp = isKRaft && setting(keys.registration) <= setting(keys.session)
  if (!mayGiveUp) return undefined
  const restartsBroker = trialInputOf(scenario).faults.some(({ kind, until }) => {
    const { state, ends } = effectOnBroker(kind)
    return state === 'down' ? until < Infinity : ends !== undefined
  })
  if (!restartsBroker) return undefined
  const condition = `A restarted broker exits if it has to wait more than ${formatDuration(setting(keys.registration))} for its old session to expire`
  return {
    effect: 'no pass',
    condition,
    text: `${condition}. Set ${keys.registration} above ${keys.session}. If a supervisor restarts the broker, add ${keys.registration} to your assumptions.`,
    key: keys.registration,
    asksForChange: true,
    gainOfChange: 'a restarted broker no longer exits while it waits for its old session to expire',
  }
}

/** On a saturated connection, a real wait can be twice as long as that of a reduced run. */
function checkSaturatedLink({ scenario, measure, hasRoomFor }: RunFacts, readings: Readings): Doubt | undefined {
  // Each reduced run with a saturated connection marks its count of failed records as rough, so this is a quick first
  // check. The time without a leader does not depend on the producer’s connection.
  if (!readings.failed?.isRough || measure === 'leaderless') return undefined
  const allowsTwiceTheWait = hasRoomFor(readings[measure]?.value ?? 0)
  if (allowsTwiceTheWait || !saturatesLink(trialInputOf(scenario))) return undefined
  return {
    effect: 'no pass',
    text: 'A connection is saturated, so the waits of a reduced run can be off by a factor of 2. Use an exact run.',
  }
}
