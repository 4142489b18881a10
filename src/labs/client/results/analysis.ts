// What the reason needs to know about a variant's run, up to its result.

import { memoize } from '../../../base/core/memoize.ts'
import { kindOf, type Trace, wordAt } from '../../../base/core/trace/trace.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { METADATA } from '../../../simulation/client/trace/events.ts'
import { setupTimeoutRule } from '../../shared/client/explain/sysctlValue.ts'
import { type ConnectionAttempt, connectionAttemptsIn } from '../../shared/client/results/connectionAttempts.ts'
import { type ConnectionPart, connectionPartsOf } from '../../shared/client/results/waits.ts'
import {
  connectionResult,
  type ProducerIdOutcome,
  producerIdOutcomeOf,
  type SendOutcome,
  sendOutcomeOf,
} from './connections.ts'
import { type ConnectionGoal, goalOf, retryOf } from './goal.ts'

export type ConnectionAnalysis = {
  readonly goal: ConnectionGoal
  /** When it reaches its goal, if it does. */
  readonly at: number | undefined
  readonly send: SendOutcome | undefined
  readonly producerId: ProducerIdOutcome | undefined
  /** The attempts to reach the goal. With a leader, only those to the leader since its connection was lost. */
  readonly attempts: readonly ConnectionAttempt[]
  readonly parts: readonly ConnectionPart[]
  /** If the first attempt to the leader fails: the parts from then until it is connected. */
  readonly retryParts: readonly ConnectionPart[]
  /** The broker that got every attempt without success, although the cluster has others. */
  readonly onlyTarget: string | undefined
  /** The row at which the client first returned to its bootstrap servers, or -1. */
  readonly rebootstrapRow: number
}

export const analyzeRun = memoize(measure)

function measure(trace: Trace, scenario: Scenario, variant: number): ConnectionAnalysis {
  const { headline: at, row } = connectionResult(trace, scenario)
  const rows = row < 0 ? trace.rows : row + 1
  const { workload, nodes } = scenario.world
  const leader = workload.kind === 'leader' ? (nodes[workload.node]?.name ?? '') : undefined
  const { goal, attempts, lost } = goalOf(trace, connectionAttemptsIn(trace, rows), leader)
  const isRepeated = attempts.length > 1 && attempts.every(({ host }) => host === attempts[0].host)
  const hasChoice = goal === 'metadata' && scenario.world.nodes.length > 1
  const retry = leader === undefined ? undefined : retryOf(trace, leader)
  return {
    goal,
    at,
    send: sendOutcomeOf(trace),
    producerId: producerIdOutcomeOf(trace, at),
    attempts,
    parts: connectionPartsOf(trace, rows, setupTimeoutRule(scenario, variant), lost),
    retryParts: retry
      ? connectionPartsOf(
          trace,
          retry.row < 0 ? trace.rows : retry.row + 1,
          setupTimeoutRule(scenario, variant),
          retry.failed,
        )
      : [],
    onlyTarget: row < 0 && hasChoice && isRepeated ? attempts[0].name : undefined,
    rebootstrapRow: goal === 'metadata' ? firstRebootstrapRow(trace, rows) : -1,
  }
}

export function firstRebootstrapRow(trace: Trace, rows: number): number {
  for (let row = 0; row < rows; row++)
    if (kindOf(trace, row) === METADATA && wordAt(trace, row, 'what') === 'rebootstrap') return row
  return -1
}
