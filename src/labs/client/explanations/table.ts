// The written explanations of the Connections lab. The first entry that fits is shown.

import {
  type DrawnRun,
  type ExplanationEntry,
  findExplanation,
  type WrittenExplanation,
} from '../../../analysis/results/explanations/table.ts'
import {
  clientConnectsInParallel,
  clientKeepsOldBrokers,
  clientPicksOnlyOneBroker,
  clientRebootstraps,
  clientStaysAtFirstAddress,
  clientTriesNextAddress,
  noBrokerWorks,
} from './brokerChoice.ts'
import { type ConnectionFacts, collectConnectionFacts } from './facts.ts'
import {
  clientStillWaits,
  keepaliveFindsDeadConnection,
  kernelEndsAttempt,
  otherTimeoutEndsConnection,
  producerIdIsDelayed,
  recordFailsWithoutMetadata,
  setupTimeoutEndsAttempt,
  setupTimeoutIsCapped,
  setupTimeoutIsCheckedLate,
  setupTimeoutIsTooShort,
} from './timeouts.ts'
import { backoffSetsAttemptCount, connectionRecovers, errorEndsAttempt, nothingGoesWrong } from './withoutTimeout.ts'

const table: readonly ExplanationEntry<ConnectionFacts>[] = [
  recordFailsWithoutMetadata,
  producerIdIsDelayed,
  keepaliveFindsDeadConnection,
  clientRebootstraps,
  clientKeepsOldBrokers,
  noBrokerWorks,
  clientStaysAtFirstAddress,
  clientTriesNextAddress,
  clientConnectsInParallel,
  clientPicksOnlyOneBroker,
  setupTimeoutIsTooShort,
  setupTimeoutIsCheckedLate,
  kernelEndsAttempt,
  setupTimeoutIsCapped,
  setupTimeoutEndsAttempt,
  otherTimeoutEndsConnection,
  clientStillWaits,
  backoffSetsAttemptCount,
  errorEndsAttempt,
  connectionRecovers,
  nothingGoesWrong,
]

export const explain = (drawn: DrawnRun): WrittenExplanation | undefined =>
  findExplanation(table, collectConnectionFacts(drawn))
