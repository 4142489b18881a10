// What a run shows about the cause of each measure. The shared analysis tests which of these statements applies.

import type { Statement } from '../../../analysis/results/analysis.ts'
import type { Trace } from '../../../base/core/trace/trace.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { heartbeatWaitsForController, sessionExpires } from '../explanations/controllers.ts'
import { type Facts, factsOf, statementsOf } from '../explanations/facts.ts'
import { outageOfFailure, recordsFail } from '../explanations/failedRecords.ts'
import { lossReasonsOf, retryWritesAgain, sendBlocks } from '../explanations/records.ts'
import { outageWithoutLeader, partsWithoutLeader } from './failoverRun.ts'
import { partStatement } from './outageStatements.ts'
import { type Outage, sortByInfluence } from './outages.ts'

/** Returns the most important first. The scenario has one variant. */
export function statements(trace: Trace, scenario: Scenario, measure: string): Statement[] {
  const facts = factsOf(trace, scenario)
  switch (measure) {
    case 'expired':
      return statementsOf(heartbeatWaitsForController(facts, { from: 0, to: trace.until }), sessionExpires(facts))
    case 'lost':
      return statementsOf(...lossReasonsOf(facts))
    case 'failed':
    case 'failedButWritten':
      return failureStatements(facts)
    case 'blocked':
      return [...statementsOf(sendBlocks(facts)), ...outageStatements(facts, facts.longest)]
    case 'duplicates':
      return [...statementsOf(retryWritesAgain(facts)), ...outageStatements(facts, facts.longest)]
    case 'leaderless':
      return outageStatements(facts, outageWithoutLeader(facts) ?? facts.longest, partsWithoutLeader)
    default:
      return outageStatements(facts, facts.longest)
  }
}

/** Returns a statement for each part that `choose` returns, in that order. */
function outageStatements(facts: Facts, outage: Outage | undefined, choose = sortByInfluence): Statement[] {
  if (!outage || facts.outages.length === 0) return []
  const parts = facts.partsOf(outage)
  return choose(parts).flatMap((part) => partStatement({ ...facts, part, parts, partition: outage.partition }) ?? [])
}

/** Returns the limit that fails the first record, and then what the failed records waited for. */
function failureStatements(facts: Facts): Statement[] {
  const limit = recordsFail(facts)
  if (!limit) return []
  const record = facts.records.find(({ ended }) => ended === facts.failed[0])
  const outage = record && outageOfFailure(facts, record)
  const block = limit.suspects.includes('max.block.ms') ? sendBlocks(facts) : undefined
  return [...statementsOf(limit, block), ...outageStatements(facts, outage ?? facts.longest)]
}
