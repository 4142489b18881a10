// The written explanations of the Connections lab. The first entry that fits the main setback of the wait is shown.

import {
  type ExplanationEntry,
  type ExplanationTable,
  findExplanation,
} from '../../../analysis/results/explanations/table.ts'
import {
  clientConnectsInParallel,
  clientKeepsOldBrokers,
  clientPicksOnlyOneBroker,
  clientRebootstraps,
  clientStaysAtFirstAddress,
  clientTriesNextAddress,
  noBrokerWorks,
  noBrokerWorksYet,
} from './brokerChoice.ts'
import { listWaitEpisodes, mentionPortion, setbackOf, type WaitEpisode } from './episodes.ts'
import { type ConnectionFacts, collectConnectionFacts } from './facts.ts'
import { explainEndedAttempts, explainParts, explainRoutes, explainSlowCluster } from './sideReasons.ts'
import {
  clientStillWaits,
  idleTimeoutEndsStall,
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
import {
  backoffSetsAttemptCount,
  connectionRecovers,
  errorEndsAttempt,
  nothingGoesWrong,
  ordinaryTimeIsLongest,
} from './withoutTimeout.ts'

const table: readonly ExplanationEntry<ConnectionFacts>[] = [
  recordFailsWithoutMetadata,
  producerIdIsDelayed,
  keepaliveFindsDeadConnection,
  clientRebootstraps,
  clientKeepsOldBrokers,
  noBrokerWorks,
  noBrokerWorksYet,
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
  ordinaryTimeIsLongest,
]

export const explanations: ExplanationTable<ConnectionFacts, WaitEpisode> = {
  factsOf: collectConnectionFacts,
  episodesOf: ({ trace, wait, relevantBrokers }) => listWaitEpisodes(trace, wait, relevantBrokers),
  explainPortion: (facts, portion) => findExplanation(table, { ...facts, setback: setbackOf(portion) }),
  mention: (facts, portion) => mentionPortion(facts, facts.parts, portion),
  explainWhole: (facts) => findExplanation(table, facts),
  listSideReasons: (facts) => [
    ...explainSlowCluster(facts),
    ...explainRoutes(facts),
    idleTimeoutEndsStall(facts),
    ...explainParts(facts, facts.parts, 'The client'),
    ...explainEndedAttempts(facts),
  ],
}
