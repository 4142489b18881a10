// The written explanations of the Requests lab. The wait of a record is explained by its main setback, and a count of
// records by one of those with the most frequent outcome. The first entry that fits is shown.

import { countedEpisode, type Portion } from '../../../../analysis/results/explanations/makeup.ts'
import {
  type DrawnRun,
  type ExplanationEntry,
  type ExplanationTable,
  findExplanation,
  type WrittenExplanation,
} from '../../../../analysis/results/explanations/table.ts'
import { formatCount } from '../../../../base/core/text/grammar.ts'
import { timeOf } from '../../../../base/core/trace/trace.ts'
import { errorPhrase } from '../../../../base/kafka/vocabulary.ts'
import { recordIndexOf, recordOutcomeOf } from '../../../shared/client/results/recordIndex.ts'
import { asPart } from '../../../shared/client/results/recordTime.ts'
import { clientTimers } from '../../../shared/client/timers/timers.ts'
import { listWaitEpisodes, mentionPortion, setbackOf, type WaitEpisode } from '../../explanations/episodes.ts'
import {
  explainEndedAttempts,
  explainParts,
  explainRoutes,
  explainSlowCluster,
} from '../../explanations/sideReasons.ts'
import { chooseExplainedRecord, readCallerOutcome } from '../headline/outcome.ts'
import { waitsOf } from '../results/waits.ts'
import { closeGivesUp, consumerOrAdminCall, producerCall } from './calls.ts'
import {
  brokerIgnoresRetry,
  idleConnectionDoesNoHarm,
  nothingDelaysRecord,
  retryDuplicatesRecord,
  retrySucceeds,
  retryWaitsForItsTurn,
  successIsNotAcknowledged,
} from './deliveries.ts'
import { type RecordFacts, recordFactsOf } from './facts.ts'
import { producerFindsNewAddress, producerReconnects, recordDoesNotSucceed, recordSucceedsLate } from './obstacles.ts'
import {
  idleConnectionWasDropped,
  onlyTcpCouldNotice,
  requestTimeoutFailsRecord,
  responseArrivesInTime,
  tcpGivesUp,
} from './unansweredRequests.ts'

const callTable: readonly ExplanationEntry<DrawnRun>[] = [consumerOrAdminCall, producerCall]

const recordTable: readonly ExplanationEntry<RecordFacts>[] = [
  retryDuplicatesRecord,
  brokerIgnoresRetry,
  successIsNotAcknowledged,
  idleConnectionWasDropped,
  onlyTcpCouldNotice,
  tcpGivesUp,
  requestTimeoutFailsRecord,
  recordDoesNotSucceed,
  responseArrivesInTime,
  producerFindsNewAddress,
  producerReconnects,
  retryWaitsForItsTurn,
  recordSucceedsLate,
  retrySucceeds,
  idleConnectionDoesNoHarm,
  nothingDelaysRecord,
]

/** For a count, it has the record. */
type RequestEpisode = WaitEpisode & { readonly record?: number }

const COUNTS = ['failed', 'unwritten', 'pending', 'duplicated']

export const explanations: ExplanationTable<DrawnRun, RequestEpisode> = {
  factsOf: (drawn) => drawn,
  episodesOf(drawn) {
    if (COUNTS.includes(drawn.measure)) return listCountedRecords(drawn)
    const facts = findExplanation(callTable, drawn) ? undefined : recordFactsOf(drawn)
    return facts ? listWaitEpisodes(facts.trace, facts.wait, facts.neededBrokers) : []
  },
  explainPortion(drawn, portion) {
    const isCount = portion.main.record !== undefined
    const facts = recordFactsOf(drawn, isCount ? chooseRecord(drawn, portion) : undefined)
    if (!facts) return undefined
    return findExplanation(recordTable, isCount ? facts : { ...facts, setback: setbackOf(portion) })
  },
  mention(drawn, portion) {
    const { record, mechanism: error } = portion.main
    if (record === undefined) return mentionPortion(drawn, recordFactsOf(drawn)?.intervals.map(asPart) ?? [], portion)
    return { text: `The producer also reports ${errorPhrase(error)} for ${formatCount(portion.amount, 'record')}.` }
  },
  explainWhole(drawn) {
    const facts = recordFactsOf(drawn)
    return findExplanation(callTable, drawn) ?? (facts && findExplanation(recordTable, facts))
  },
  listSideReasons,
}

/** Returns the records that a measure counts. Their mechanism is their outcome, such as the name of an exception. */
function listCountedRecords({ trace, scenario, measure }: DrawnRun): RequestEpisode[] {
  const { called, ended } = recordIndexOf(trace)
  const episodes: RequestEpisode[] = []
  for (const [record, status] of readCallerOutcome(trace, scenario).records.entries()) {
    // A record that does not fit into the buffer fails too.
    const isCounted = status === measure || (status === 'rejected' && measure === 'failed')
    if (!isCounted) continue
    const outcome = recordOutcomeOf(trace, record) ?? status
    episodes.push({ ...countedEpisode(outcome, ended[record], timeOf(trace, called[record])), record })
  }
  return episodes
}

/** Returns the record that stands for a portion: the one that the measure is usually about, or else the first. */
function chooseRecord({ trace, scenario, measure }: DrawnRun, portion: Portion<RequestEpisode>): number | undefined {
  const usual = chooseExplainedRecord(trace, scenario, measure)
  return portion.episodes.some(({ record }) => record === usual) ? usual : portion.main.record
}

function listSideReasons(drawn: DrawnRun): (WrittenExplanation | undefined)[] {
  const { trace, scenario, measure } = drawn
  const waits = waitsOf(trace, clientTimers(scenario, 0))
  const wait = waits.find((each) => each.measure === measure) ?? waits.at(0)
  const record = wait?.isOfCount ? 'The first failed record' : 'The record'
  const facts = recordFactsOf(drawn)
  return [
    ...explainSlowCluster(drawn),
    closeGivesUp(drawn),
    facts && recordDoesNotSucceed(facts),
    ...explainParts(drawn, wait?.parts ?? [], wait?.measure === 'blocked' ? 'The call' : record),
    ...explainEndedAttempts(drawn),
    ...explainRoutes(drawn),
  ]
}
