// The written explanations of the Requests lab. The first entry that fits is shown.

import {
  type DrawnRun,
  type ExplanationEntry,
  findExplanation,
  type WrittenExplanation,
} from '../../../../analysis/results/explanations/table.ts'
import { consumerOrAdminCall, producerCall } from './calls.ts'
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

export function explain(drawn: DrawnRun): WrittenExplanation | undefined {
  const aboutCall = findExplanation(callTable, drawn)
  if (aboutCall) return aboutCall
  const facts = recordFactsOf(drawn)
  return facts && findExplanation(recordTable, facts)
}
