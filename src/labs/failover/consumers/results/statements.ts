// What a run shows about the cause of each measure of the consumers. The words are those of the written explanations.

import type { Statement } from '../../../../analysis/results/analysis.ts'
import { eventsOfKind, type Trace, timeOf } from '../../../../base/core/trace/trace.ts'
import type { Scenario } from '../../../../base/scenario/scenario.ts'
import { POLL_TIMEOUT } from '../../../../simulation/group/trace/events.ts'
import { explainConsumerPart } from '../../explanations/consumers.ts'
import { type GroupFacts, groupFactsOf, statementsOf } from '../../explanations/facts.ts'
import {
  brokerHoldsFetch,
  consumerCommitsTooEarly,
  consumerMissesPoll,
  consumersAreTooSlow,
  groupCountReasonsOf,
  restartReasonsOf,
} from '../../explanations/group.ts'
import { partStatement } from '../../results/outageStatements.ts'
import type { OutagePart } from '../../results/outages.ts'
import { statements } from '../../results/statements.ts'
import { oldestRecordOf } from './age.ts'
import { byReadInfluence, isConsumerPart, readPartsOf } from './parts.ts'
import type { ReadGap } from './readRun.ts'

/** Returns the most important first. The scenario has one variant. */
export function groupStatements(trace: Trace, scenario: Scenario, measure: string): Statement[] {
  const facts = groupFactsOf(trace, scenario)
  switch (measure) {
    case 'processedTwice':
    case 'rebalances':
    case 'failedCommits':
      return statementsOf(...groupCountReasonsOf(facts, measure))
    case 'skipped':
      return statementsOf(consumerCommitsTooEarly(facts))
    case 'fetchTimeouts':
      return statementsOf(brokerHoldsFetch(facts))
    case 'age': {
      const overload = consumersAreTooSlow(facts)
      return overload ? statementsOf(overload) : readStatements(facts, oldestRecordOf(facts))
    }
    case 'readGap':
      return readStatements(facts, facts.longestGap)
    case 'unread':
      return readStatements(facts, facts.longestUnread)
    default:
      return statements(trace, scenario, measure)
  }
}

function readStatements(facts: GroupFacts, gap: ReadGap | undefined): Statement[] {
  const ofRestarts = statementsOf(...restartReasonsOf(facts))
  if (!gap) return ofRestarts
  const { trace, input } = facts
  const all = readPartsOf(facts, gap)
  const parts = all.filter((part): part is OutagePart => !isConsumerPart(part))
  const sorted = byReadInfluence(all)
  const ofParts = sorted.flatMap((part) => {
    if (isConsumerPart(part)) return statementsOf(explainConsumerPart(facts, part))
    return partStatement({ ...facts, part, parts, partition: gap.partition }) ?? []
  })
  // A consumer that misses its poll causes the rebalances that follow.
  const missed = eventsOfKind(trace, POLL_TIMEOUT).find(
    (event) => gap.from < timeOf(trace, event) && timeOf(trace, event) < gap.to,
  )
  const hasSuccessor = input.group.world.consumers.length > 1
  const followsPoll = missed !== undefined && hasSuccessor && ['rebalance', 'processing'].includes(sorted[0]?.kind)
  const ofPoll = followsPoll ? statementsOf(consumerMissesPoll(facts, missed)) : []
  return [...ofPoll, ...ofParts, ...ofRestarts]
}
