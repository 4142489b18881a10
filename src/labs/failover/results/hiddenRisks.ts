// The risks of a single failure that a run can hide, although each setting is simulated. Times are in ms.
//
// For example, a leader with acks=1 loses the records that it got just before its crash. Without keys, the producer fills
// one partition at a time, so 50 runs in a row can lose nothing. A risk that needs a second failure is only a caveat
// (review/risks.ts).

import { MARGIN } from '../../../analysis/results/remedy.ts'
import type { Doubt, Requirement } from '../../../analysis/results/requirementTypes.ts'
import { holds } from '../../../analysis/trials/requirement.ts'
import type { Readings } from '../../../base/core/measure.ts'
import { formatCount } from '../../../base/core/text/grammar.ts'
import { usesLibrdkafka } from '../../../base/kafka/clients.ts'
import { keyFor } from '../../../base/kafka/vocabulary.ts'
import { recordRateOf } from '../../../base/scenario/declared/recordRate.ts'
import { inputOf } from '../../../base/scenario/inputs/inputs.ts'
import { type RunFacts, USUAL_RECORD_BYTES } from '../../../base/scenario/openRules.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { keys } from '../../../simulation/cluster/input/settingKeys.ts'
import { requestTimeOf } from '../../../simulation/cluster/input/world.ts'
import { DEFAULT_DOWNTIME, DEFAULT_GAP } from '../../shared/group/faults.ts'
import { compileMembers } from '../../shared/group/scenario/compile.ts'
import { skipDoubtsAbout } from '../../shared/group/skipRisk.ts'
import { groupSpecOf } from '../consumers/compile.ts'
import { losesBroker, trialInputOf } from '../scenario/trialInput.ts'
import { failoverOf, hasConsumers } from '../scenario/types.ts'
import { saturatesLink } from './readings.ts'

type Risk = (run: RunFacts, readings: Readings, requirement: Requirement) => Doubt | false

/** The followers of a busy leader are often this far behind. */
export const FOLLOWER_LAG_MS = 200
/** The longest metadata delay and spread that the sliders offer, together. */
const STALE_METADATA_MS = 4000

const noPass = (text: string, key?: string): Doubt => ({ effect: 'no pass', text, ...(key && { key }) })
const untilChanged = (text: string, key: string): Doubt => ({ ...noPass(text, key), asksForChange: true })

/** The id of the note on a run that says the same as `unfetchedRecords`. */
export const UNFETCHED_NOTE = 'unfetched records'

const unfetchedRecords: Risk = ({ scenario, measure }, { lost, expired }, requirement) => {
  if (measure !== 'lost' || !lost) return false
  const { config, faults, assignments } = trialInputOf(scenario)
  const abrupt = expired?.value ? ['kill', 'black hole', 'pause', 'isolate'] : ['kill']
  const leads = (broker: number): boolean => assignments.some((each) => each[0] === broker && each.length > 1)
  if (config.waitsForIsr || !faults.some(({ kind, broker }) => abrupt.includes(kind) && leads(broker))) return false
  const allows = (records: number): boolean => holds(requirement, { ...lost, value: Math.max(lost.value, records) })
  const text = 'Without acks=all, a leader that fails loses the records that no follower has fetched yet.'
  if (!allows(1))
    return {
      effect: 'fails',
      cause: 'acks',
      note: UNFETCHED_NOTE,
      text: `${text} That depends on timing, so a run can have none.`,
    }
  const workload = failoverOf(scenario)
  const most = Math.ceil((recordRateOf(workload) * FOLLOWER_LAG_MS) / 1000)
  return (
    !workload.keys &&
    !allows(most) && {
      ...noPass(`${text} Without keys, that can be ${formatCount(most, 'record')}. Set acks=all, or allow that many.`),
      note: UNFETCHED_NOTE,
    }
  )
}

/** A buffer fills while writes stop, or at any time if the batches of a partition fill faster than they can be sent. */
const missingSize: Risk = ({ scenario, measure, outage, waitingRecords, setting, hasRoomFor }) => {
  const workload = failoverOf(scenario)
  if (workload.recordSize > 0 || !['failed', 'blocked', 'age'].includes(measure)) return false
  // send() blocks for no longer than writes stop. librdkafka does not block, and fails the record at once.
  const mayBlockTooLong =
    measure === 'failed'
      ? usesLibrdkafka(scenario.variants[0], 'producer') || MARGIN * outage > setting('max.block.ms')
      : measure === 'blocked' && !hasRoomFor(outage)
  // The input has bytes in each client, but librdkafka's own setting has kilobytes.
  const bufferBytes = Number(inputOf(scenario, 'buffer.memory')?.get(scenario, 0))
  const fillsInOutage = waitingRecords * USUAL_RECORD_BYTES > bufferBytes
  const { latency, service } = scenario.world
  const recordsPerMs = recordRateOf(workload) / workload.producers / workload.partitions / 1000
  const fillsBatchIn = (ms: number): boolean =>
    recordsPerMs * ms > Math.max(1, setting('batch.size') / USUAL_RECORD_BYTES)
  // No request takes longer than 2 round trips, so most scenarios need not be compiled.
  const isOverloaded =
    fillsBatchIn(4 * latency + service) && fillsBatchIn(requestTimeOf(trialInputOf(scenario), 2 * latency, service))
  return (
    ((fillsInOutage && mayBlockTooLong) || isOverloaded) &&
    noPass(
      'The records have no size, and records of 1 kB would fill the producer’s buffer. Enter their size as recordSize.',
    )
  )
}

/**
 * Sender.canRetry. Since Kafka 3.7, each backoff is twice as long as the one before, up to retry.backoff.max.ms.
 * A partition with one replica never gets a new leader.
 */
const fewRetries: Risk = ({ scenario, measure, setting }) => {
  if (measure !== 'failed' || setting('acks') === 0) return false
  const [retries, backoff] = [setting('retries'), Math.max(setting('retry.backoff.ms'), 1)]
  const longest = setting('retry.backoff.max.ms') || backoff
  let lasts = 0
  for (let n = 0, next = backoff; n < retries && lasts < STALE_METADATA_MS; n++, next *= 2)
    lasts += Math.min(next, longest)
  return (
    lasts < STALE_METADATA_MS &&
    losesBroker(scenario) &&
    failoverOf(scenario).replicas > 1 &&
    untilChanged(
      `With retries=${retries}, a record fails after ${formatCount(retries + 1, 'error')}. Brokers that learn of a new leader later than they do here cause more errors. Remove that setting, so that only ${keyFor(scenario.variants[0], 'delivery.timeout.ms')} applies, or assume retries.`,
      'retries',
    )
  )
}

const exitAtStart: Risk = ({ scenario, isKRaft, setting }) =>
  isKRaft &&
  setting(keys.registration) <= setting(keys.session) &&
  trialInputOf(scenario).faults.some(({ kind, until }) =>
    kind === 'kill' || kind === 'shut down' ? until < Infinity : kind === 'restart' || kind === 'rolling restart',
  ) &&
  untilChanged(
    `A restarted broker can exit before its old session ends. Set ${keys.registration} above ${keys.session}. If a supervisor restarts the broker, assume ${keys.registration}.`,
    keys.registration,
  )

const saturatedLink: Risk = ({ scenario, measure, hasRoomFor }, readings) =>
  readings.failed?.isRough === true &&
  measure !== 'leaderless' &&
  !hasRoomFor(readings[measure]?.value ?? 0) &&
  saturatesLink(trialInputOf(scenario)) &&
  noPass('A connection is saturated, so the waits of a reduced run can be off by a factor of 2. Use an exact run.')

/** If reads stop until the next consumer closes, each consumer that a reduced run leaves out can add its turn to the wait. */
const overlappingRestarts: Risk = ({ scenario, measure, hasRoomFor }, { readGap }) => {
  const fault = scenario.world.faults.find(({ on, kind }) => on && kind === 'restart consumers')
  if (!fault || !readGap || !['readGap', 'unread', 'age'].includes(measure)) return false
  const turn = (fault.downtime ?? DEFAULT_DOWNTIME) + (fault.gap ?? DEFAULT_GAP)
  const simulated = trialInputOf(scenario).scale.consumers.length
  const omitted = failoverOf(scenario).consumers - simulated
  return (
    omitted > 0 &&
    readGap.value > turn * (simulated - 1) &&
    !hasRoomFor(omitted * turn) &&
    noPass(`The rebalances overlap, and only ${simulated} of the consumers restart in a reduced run. Use an exact run.`)
  )
}

/** The default of max.partition.fetch.bytes. */
const PARTITION_FETCH_BYTES = 1_048_576

/** Whether max.poll.records records take longer than the poll interval. librdkafka polls 1 record at a time. */
export const hasLongBatches = ({ scenario, setting }: Pick<RunFacts, 'scenario' | 'setting'>): boolean =>
  hasConsumers(scenario) &&
  !usesLibrdkafka(scenario.variants[0], 'consumers') &&
  setting('max.poll.records') * failoverOf(scenario).timePerRecord >= setting('max.poll.interval.ms')

/**
 * A poll returns the records of all Fetch responses that have arrived (FetchCollector.collectFetch). So a backlog of 12 s
 * on 3 brokers can come as batches of 4 s and 8 s in each run, and as 1 batch in the real system.
 */
const longBacklog: Risk = (run, { unread, outage }) => {
  const { scenario, measure, setting } = run
  const matters = ['readGap', 'unread', 'age', 'processedTwice', 'rebalances', 'failedCommits'].includes(measure)
  if (!matters || !hasLongBatches(run)) return false
  const workload = failoverOf(scenario)
  const { partitions, consumers, recordSize, timePerRecord } = workload
  const stop = Math.max(...[unread, outage].map((wait) => (wait && !wait.atLeast ? wait.value : 0)))
  const perPartition = Math.min(
    (stop * recordRateOf(workload)) / partitions / 1000,
    Math.ceil((setting('max.partition.fetch.bytes') || PARTITION_FETCH_BYTES) / recordSize),
  )
  const interval = setting('max.poll.interval.ms')
  return (
    perPartition * Math.ceil(partitions / consumers) * timePerRecord > interval && {
      effect: 'fails',
      cause: 'max.poll.records',
      text: `One poll can return a backlog that takes longer than max.poll.interval.ms=${interval}. The consumer then leaves the group before it commits, and that can repeat. It depends on timing, so a run can miss it.`,
    }
  )
}

/** Whether the auto-commit of the consumers includes the record in progress. */
export const commitsUnfinishedIn = (scenario: Scenario): boolean =>
  hasConsumers(scenario) && compileMembers(groupSpecOf(scenario.variants[0]), 1).config.commitsUnfinished === true

const maySkipRecords = (scenario: Scenario): boolean =>
  scenario.world.faults.some(({ on, kind }) => on && (kind === 'crash' || kind === 'stop zone')) &&
  commitsUnfinishedIn(scenario)

const skippedRecord: Risk = ({ scenario }, readings, requirement) =>
  skipDoubtsAbout(requirement, readings).find(() => maySkipRecords(scenario)) ?? false

const risks = [
  skippedRecord,
  longBacklog,
  unfetchedRecords,
  missingSize,
  fewRetries,
  exitAtStart,
  saturatedLink,
  overlappingRestarts,
]

export const hiddenRisksOf = (...run: Parameters<Risk>): Doubt[] => risks.flatMap((risk) => risk(...run) || [])
