// The written explanations of a failover, by measure. A wait is explained by its parts, and failed records by the rule that
// ends them.

import type { Episode, Portion } from '../../../analysis/results/explanations/makeup.ts'
import type { MeasureExplanations, PortionExplanations } from '../../../analysis/results/explanations/table.ts'
import {
  type DrawnRun,
  type ExplanationEntry,
  type ExplanationTable,
  findExplanation,
  firstOf,
  type WrittenExplanation,
  withConclusion,
} from '../../../analysis/results/explanations/table.ts'
import { isBad } from '../../../analysis/results/measures.ts'
import { formatCount } from '../../../base/core/text/grammar.ts'
import { wordAt } from '../../../base/core/trace/trace.ts'
import { errorPhrase } from '../../../base/kafka/vocabulary.ts'
import { noRequestTimesOut, requestsTimeOut } from '../../shared/client/requestTimeoutExplanations.ts'
import { withShareOfRepeats } from '../../shared/group/repeatedRecords.ts'
import { oldestRecordOf } from '../consumers/results/age.ts'
import { isConsumerPart } from '../consumers/results/parts.ts'
import type { failoverMeasures } from '../measures.ts'
import { handoversOf, outageWithoutLeader } from '../results/failoverRun.ts'
import { hasConsumers } from '../scenario/types.ts'
import {
  bufferHasRoom,
  noBatchOvertakes,
  noRecordFails,
  noRecordIsLost,
  noRetryIsWritten,
  noRunningBrokerIsFenced,
} from './absences.ts'
import { healthyBrokerIsFenced, sessionExpires, sessionIsShorterThanHeartbeat } from './controllers.ts'
import { type Facts, factsOf, type GroupFacts, groupFactsOf } from './facts.ts'
import { listFailureEpisodes, outageOfFailure, recordsFail } from './failedRecords.ts'
import {
  brokerHoldsFetch,
  consumerCommitsTooEarly,
  consumersAreTooSlow,
  consumersFindNewCoordinator,
  groupCountReasonsOf,
  groupRebalances,
  recordsAreRepeated,
  restartReasonsOf,
} from './group.ts'
import { harmlessEntries, isolatedLeaderAcknowledgesAlone, nothingFails, onlyConsumersFail } from './harmless.ts'
import {
  leaderAcknowledgesAlone,
  leaderRemovesFollower,
  noFollowerLagsTooLong,
  recordsHaveSeveralCopies,
} from './inSyncReplicas.ts'
import { healthyLeaderIsTooSlow, leaderIsTooFar, producerLeavesSooner } from './producer.ts'
import {
  lateRequestIsStored,
  leaderRecognizesRetry,
  lossReasonsOf,
  oldLeaderCannotAcknowledge,
  recordsAreLost,
  retryOvertakes,
  retryWritesAgain,
  sendBlocks,
} from './records.ts'
import { nothingIsRepeated, nothingIsSkipped, stableGroupEntries } from './stableGroup.ts'
import {
  explainWaitEpisode,
  listGapEpisodes,
  listOutageEpisodes,
  mentionWait,
  type WaitEpisode,
  withFollowerWaits,
  withoutEnd,
} from './waits.ts'

type DrawnFacts = Facts &
  Pick<DrawnRun, 'measure' | 'readings' | 'comparedKeys'> & {
    /** Undefined without consumers. */
    readonly group: GroupFacts | undefined
  }

type Entry = ExplanationEntry<DrawnFacts>
type Reasons = readonly (WrittenExplanation | undefined)[]

const ofWait: PortionExplanations<DrawnFacts> = { episodesOf, explain: explainPortion, mention }

/** Returns an entry that fits only a run with consumers. */
function withGroup(...entries: ExplanationEntry<GroupFacts>[]): Entry {
  return ({ group }) => group && findExplanation(entries, group)
}

const writesGoOn = firstOf<DrawnFacts>(...harmlessEntries, onlyConsumersFail, isolatedLeaderAcknowledgesAlone)
const readsGoOn = firstOf<DrawnFacts>(
  (facts) => (handoversOf(facts).length > 0 ? undefined : withGroup(consumersFindNewCoordinator)(facts)),
  ...harmlessEntries,
)
const noRecordWaitsLong: Entry = (facts) =>
  nothingFails(facts) ?? withConclusion(writesGoOn(facts), 'No record waits long enough to fail.')
const ofWrites = { portions: ofWait, present: writesGoOn, absent: writesGoOn }
const ofReads = { portions: ofWait, present: readsGoOn, absent: readsGoOn }
const ofFailures = { portions: ofWait, absent: firstOf(noRecordFails, noRecordWaitsLong) }
const groupStays = firstOf(nothingFails, withGroup(...stableGroupEntries))

const byMeasure: { readonly [measure in keyof typeof failoverMeasures]: MeasureExplanations<DrawnFacts> | undefined } =
  {
    lost: { present: recordsAreLost, absent: firstOf(nothingFails, oldLeaderCannotAcknowledge, noRecordIsLost) },
    failed: ofFailures,
    failedButWritten: ofFailures,
    duplicates: { present: retryWritesAgain, absent: firstOf(nothingFails, leaderRecognizesRetry, noRetryIsWritten) },
    firstError: ofFailures,
    reordered: {
      present: firstOf(lateRequestIsStored, retryOvertakes),
      absent: firstOf(nothingFails, noBatchOvertakes),
    },
    fenced: {
      present: firstOf(sessionIsShorterThanHeartbeat, healthyBrokerIsFenced, sessionExpires),
      absent: firstOf(nothingFails, noRunningBrokerIsFenced),
    },
    blocked: { present: sendBlocks, absent: firstOf(nothingFails, bufferHasRoom) },
    outage: ofWrites,
    leaderless: ofWrites,
    expired: {
      present: firstOf(sessionIsShorterThanHeartbeat, healthyBrokerIsFenced, sessionExpires),
      absent: firstOf(...harmlessEntries),
    },
    readGap: ofReads,
    unread: ofReads,
    age: { ...ofReads, present: firstOf(withGroup(consumersAreTooSlow), readsGoOn) },
    skipped: {
      present: withGroup(consumerCommitsTooEarly),
      absent: firstOf(nothingFails, withGroup(nothingIsSkipped)),
    },
    processedTwice: {
      present: (facts) =>
        withShareOfRepeats(
          facts.trace,
          facts.readings.processedTwice?.value ?? 0,
          withGroup(recordsAreRepeated)(facts),
        ),
      absent: firstOf(nothingFails, withGroup(nothingIsRepeated)),
    },
    rebalances: { present: withGroup(groupRebalances), absent: groupStays },
    failedCommits: {
      present: withGroup((group) => groupCountReasonsOf(group, 'failedCommits').at(0)),
      absent: groupStays,
    },
    fetchTimeouts: { present: withGroup(brokerHoldsFetch), absent: readsGoOn },
    singleCopy: { present: leaderAcknowledgesAlone, absent: recordsHaveSeveralCopies },
    isrShrinks: { present: leaderRemovesFollower, absent: noFollowerLagsTooLong },
    requestTimeouts: { present: firstOf(healthyLeaderIsTooSlow, requestsTimeOut), absent: noRequestTimesOut },
  }

export const explanations: ExplanationTable<DrawnFacts> = {
  factsOf({ trace, scenario, measure, readings, comparedKeys }) {
    const group = hasConsumers(scenario) ? groupFactsOf(trace, scenario, comparedKeys) : undefined
    return { ...(group ?? factsOf(trace, scenario, comparedKeys)), group, measure, readings, comparedKeys }
  },
  byMeasure,
  explainChange: producerLeavesSooner,
  listSideReasons: (facts) => (occurs(facts) ? [...listReasons(facts), ...listWaitsBehind(facts)] : []),
}

const READ_WAITS = ['readGap', 'unread', 'age']
/** These waits of the clients are above 0 in a healthy run too. */
const CLIENT_WAITS = ['outage', ...READ_WAITS]
const FAILURES = ['failed', 'failedButWritten', 'firstError']

function occurs({ measure, readings }: DrawnFacts): boolean {
  const reading = readings[measure]
  return reading !== undefined && reading.value > 0 && reading.severity !== 'none'
}

function episodesOf(facts: DrawnFacts): readonly Episode[] {
  const { measure, readings, group } = facts
  if (!occurs(facts)) return []
  if (measure === 'firstError') return listFailureEpisodes(facts).slice(0, 1)
  if (FAILURES.includes(measure)) return listFailureEpisodes(facts)
  if (measure === 'leaderless') return listWaitEpisodes(facts).filter(lacksLeader)
  if (!CLIENT_WAITS.includes(measure)) return []
  if (measure === 'age' && group && consumersAreTooSlow(group)) return []
  const episodes = listWaitEpisodes(facts)
  // A short wait is usual after a controlled shutdown, so the shutdown explains it better than its parts do.
  const isUsual = !isBad(readings[measure]) && handoversOf(facts).length > 0 && episodes.every(isPartOfHandover)
  return isUsual ? [] : episodes
}

function isPartOfHandover({ part, isOrdinary }: WaitEpisode): boolean {
  if (isConsumerPart(part)) return isOrdinary === true || part.kind === 'metadata'
  return part.kind !== 'follower backs off'
}

const lacksLeader = ({ part }: WaitEpisode): boolean =>
  ['leader failed', 'no leader', 'no controller'].includes(part.kind)

/** Returns the parts of the wait that the measure is, or that leads to it. */
function listWaitEpisodes(facts: DrawnFacts): WaitEpisode[] {
  const { measure, group, longest, records, failed } = facts
  if (group && measure === 'readGap') return listGapEpisodes(group, group.longestGap)
  if (group && measure === 'unread') return listGapEpisodes(group, group.longestUnread)
  if (group && measure === 'age') return listGapEpisodes(group, oldestRecordOf(group))
  if (measure === 'leaderless') return listOutageEpisodes(facts, outageWithoutLeader(facts) ?? longest)
  const failedRecord = FAILURES.includes(measure) ? records.find(({ ended }) => ended === failed[0]) : undefined
  const outage = failedRecord && outageOfFailure(facts, failedRecord)
  return listOutageEpisodes(facts, outage ?? longest)
}

const isOfWait = (portion: Portion): portion is Portion<WaitEpisode> => 'stall' in portion.main

function explainPortion(facts: DrawnFacts, portion: Portion): WrittenExplanation | undefined {
  const ofSession = sessionIsShorterThanHeartbeat(facts)
  if (ofSession) return ofSession
  if (!isOfWait(portion)) return recordsFail(facts, portion.episodes[0].event)
  const { main } = portion
  const waitsForWrites = facts.measure !== 'leaderless' && !isConsumerPart(main.part)
  const ofDistance = waitsForWrites && leaderIsTooFar(facts, main.stall.partition, main.stall.from)
  if (ofDistance) return ofDistance
  // What the producer does after the election is no part of the time without a leader.
  const episode = facts.measure === 'leaderless' ? { ...main, stall: { ...main.stall, parts: [main.part] } } : main
  const explanation = explainWaitEpisode(facts, facts.group, episode)
  // The age of a record and the time without a leader overlap that wait, but do not end with it.
  const isMeasuredWait = facts.measure !== 'age' && facts.measure !== 'leaderless'
  if (facts.measure === 'outage') return withFollowerWaits(facts, main, explanation)
  return isMeasuredWait ? explanation : withoutEnd(explanation)
}

function mention(facts: DrawnFacts, portion: Portion): WrittenExplanation {
  if (isOfWait(portion)) return mentionWait(facts, portion)
  const error = errorPhrase(wordAt(facts.trace, portion.main.event, 'outcome'))
  return { text: `The producer also reports ${error} for ${formatCount(portion.amount, 'record')}.` }
}

/** Returns all that can take part in a measure that is not divided into episodes, the main reason first. */
function listReasons(facts: DrawnFacts): Reasons {
  const { measure, group } = facts
  switch (measure) {
    case 'lost':
      return lossReasonsOf(facts)
    case 'duplicates':
      return [retryWritesAgain(facts)]
    case 'reordered':
      return [lateRequestIsStored(facts) ?? retryOvertakes(facts)]
    case 'singleCopy':
      return [leaderAcknowledgesAlone(facts)]
    case 'isrShrinks':
      return [leaderRemovesFollower(facts)]
    case 'requestTimeouts':
      return [requestsTimeOut(facts)]
    case 'blocked':
      return [sendBlocks(facts)]
    case 'expired':
    case 'fenced':
      return [healthyBrokerIsFenced(facts), sessionExpires(facts)]
    default:
      return group ? listGroupReasons(group, measure) : []
  }
}

function listGroupReasons(group: GroupFacts, measure: string): Reasons {
  if (measure === 'skipped') return [consumerCommitsTooEarly(group)]
  if (measure === 'fetchTimeouts') return [brokerHoldsFetch(group)]
  if (measure === 'age') return [consumersAreTooSlow(group)]
  const isCount = ['processedTwice', 'rebalances', 'failedCommits'].includes(measure)
  return isCount ? groupCountReasonsOf(group, measure) : []
}

/** Returns a reason for each part of the wait behind a result, the longest first, and for what disturbs the group in it. */
function listWaitsBehind(facts: DrawnFacts): Reasons {
  const { measure, group, outages } = facts
  const isOfReads = group !== undefined && READ_WAITS.includes(measure)
  const followsOutage = outages.length > 0 && ['outage', 'blocked', 'duplicates', ...FAILURES].includes(measure)
  if (!isOfReads && !followsOutage) return []
  const episodes = listWaitEpisodes(facts).sort((a, b) => b.to - b.from - (a.to - a.from))
  const ofParts = episodes.map((episode) => explainWaitEpisode(facts, group, episode))
  if (!isOfReads) return [FAILURES.includes(measure) ? sendBlocks(facts) : undefined, ...ofParts]
  return [...ofParts, ...restartReasonsOf(group)]
}
