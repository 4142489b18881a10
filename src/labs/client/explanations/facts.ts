// What the explanations of the Connections lab need to know about a drawn run.

import type { DrawnRun } from '../../../analysis/results/explanations/table.ts'
import type { Range } from '../../../base/core/range.ts'
import { inputOf } from '../../../base/scenario/inputs/inputs.ts'
import { settingInForce } from '../../shared/client/explain/settingValue.ts'
import { type ConnectionAttempt, connectionAttemptsIn } from '../../shared/client/results/connectionAttempts.ts'
import type { ConnectionPart } from '../../shared/client/results/waits.ts'
import { analyzeRun, type ConnectionAnalysis } from '../results/analysis.ts'
import { mainSetbackIn, type Setback } from './setbacks.ts'

export type ConnectionFacts = DrawnRun & {
  readonly analysis: ConnectionAnalysis
  /** The time that the measure is about. */
  readonly wait: Range
  readonly parts: readonly ConnectionPart[]
  /** The client reaches what it waits for. */
  readonly hasEnded: boolean
  /** The attempts that start by the end of the wait. If the client needs its leader, only those to the leader. */
  readonly attempts: readonly ConnectionAttempt[]
  /** What takes most of the wait. Undefined if nothing goes wrong for long. */
  readonly setback: Setback | undefined
}

export function connectionFactsOf(drawn: DrawnRun): ConnectionFacts {
  const { trace, scenario, measure, readings } = drawn
  const analysis = analyzeRun(trace, scenario, 0)
  const { workload, nodes } = scenario.world
  const leader = workload.kind === 'leader' ? nodes[workload.node]?.name : undefined
  const ownReading = ['connected', 'producerId', 'blocked', 'queued'].includes(measure) ? readings[measure] : undefined
  const reading = ownReading ?? readings.metadata ?? readings.leader
  const parts = measure === 'connected' ? [...analysis.parts, ...analysis.retryParts] : analysis.parts
  const from = analysis.goal === 'reconnect' ? (parts.at(0)?.from ?? 0) : 0
  const wait = { from, to: reading?.value ?? trace.until }
  const started = connectionAttemptsIn(trace, trace.rows).filter(({ at }) => at <= wait.to)
  return {
    ...drawn,
    analysis,
    wait,
    parts,
    hasEnded: reading !== undefined && !reading.atLeast,
    attempts: leader === undefined ? started : started.filter(({ name }) => name === leader),
    setback: mainSetbackIn(trace, wait, leader === undefined ? undefined : new Set([leader])),
  }
}

/** Returns `key` as the setting that ended the wait, if the measure is a wait that has ended and the user can change that setting. */
export function endingInputOf({ scenario, measure, readings }: DrawnRun, key: string | undefined): string | undefined {
  const reading = readings[measure]
  const isEndedWait = reading !== undefined && !reading.atLeast && reading.noun === undefined
  if (!isEndedWait || key === undefined) return undefined
  // Kafka can derive another value than the one that is set, as for a delivery timeout below the request timeout.
  const setValue = inputOf(scenario, key)?.get(scenario, 0)
  return setValue !== undefined && String(setValue) === settingInForce(scenario, 0, key)?.value ? key : undefined
}
