// The differences from real Kafka that `confirm` has found and that are not corrected, for the runs that they affect.

import { rowsOfKind, type Trace, wordAt } from '../../../base/core/trace/trace.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { COMMIT_FAILED } from '../../../models/group/trace/events.ts'
import { QUORUM } from '../trace/events.ts'
import { lacksMajority } from '../trace/rows.ts'
import type { FailoverRun } from './failoverRun.ts'

export function knownDifferencesOf(scenario: Scenario, { trace, input }: FailoverRun, variant: number): string[] {
  const assignor = String(scenario.variants[variant].config.cluster?.['partition.assignment.strategy'])
  const ofControllers = input.workload.combinedNodes ? input.faults : (input.controllers?.outages ?? [])
  const failsInTurn = new Set(ofControllers.map(({ at }) => at)).size > 1
  return [
    failsInTurn &&
      regainsMajority(trace) &&
      'A real controller stays active for about 3 s after it loses its majority, so real writes can resume sooner.',
    /cooperative/i.test(assignor) &&
      rowsOfKind(trace, COMMIT_FAILED).some((row) => wordAt(trace, row, 'error') === 'REBALANCE_IN_PROGRESS') &&
      'The failed commits of one cooperative rebalance count once. A real commitSync() fails after each batch.',
  ].flatMap((text) => text || [])
}

function regainsMajority(trace: Trace): boolean {
  const lacks = rowsOfKind(trace, QUORUM).map((row) => lacksMajority(trace, row))
  return lacks.some((is, n) => is && lacks.includes(false, n))
}
