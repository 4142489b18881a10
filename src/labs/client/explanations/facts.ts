// Collects the facts from which the Connections lab chooses the explanation of a result. Each explanation tests a few of
// them, so they are read from the trace once, here.
//
// For example, a client first tries broker 1, which drops all packets, and gets metadata from broker 2 at 10 s. The wait is
// then from 0 to 10 s and has ended, there are two attempts, and the setback is the unanswered SYN to broker 1.

import type { DrawnRun } from '../../../analysis/results/explanations/table.ts'
import type { Reading } from '../../../base/core/measure.ts'
import type { Range } from '../../../base/core/range.ts'
import { inputOf } from '../../../base/scenario/inputs/inputs.ts'
import { settingInForce } from '../../shared/client/events/settingValue.ts'
import { type ConnectionAttempt, connectionAttemptsIn } from '../../shared/client/results/connectionAttempts.ts'
import type { ConnectionPart } from '../../shared/client/results/waits.ts'
import { analyzeRun, type ConnectionAnalysis } from '../results/analysis.ts'
import type { Setback } from './setbacks.ts'

/** The scenario of a drawn run has only the variant that is drawn. */
const ONLY_VARIANT = 0

/**
 * The reading of each of these measures is the time at which the wait ends. Any other measure, such as the count of
 * attempts, is explained by the wait for metadata or for the leader.
 */
const MEASURES_WITH_OWN_WAIT = ['connected', 'producerId', 'blocked', 'queued']

/** A `DrawnRun` is one variant's trace, scenario and readings, and the measure that the headline starts with. */
export type ConnectionFacts = DrawnRun & {
  readonly analysis: ConnectionAnalysis
  /** The time that the measure is about, in ms. */
  readonly wait: Range
  /** The wait, divided by what the client waits for. */
  readonly parts: readonly ConnectionPart[]
  /** Whether the client gets what it waits for before the run ends. */
  readonly hasEnded: boolean
  /** The connection attempts that start by the end of the wait. If the client needs its leader, only those to the leader. */
  readonly attempts: readonly ConnectionAttempt[]
  /** The names of the brokers that the client needs. Undefined if any broker will do. */
  readonly relevantBrokers: ReadonlySet<string> | undefined
  /** The connection problem to explain. Undefined for the time in which nothing goes wrong. */
  readonly setback?: Setback | undefined
}

export function collectConnectionFacts(drawn: DrawnRun): ConnectionFacts {
  const { trace, scenario, measure } = drawn
  const analysis = analyzeRun(trace, scenario, ONLY_VARIANT)
  // `analysis.parts` end when the first attempt to the leader fails. The measure `connected` goes on until the client
  // is connected, so it also needs the parts of the retries.
  const parts = measure === 'connected' ? [...analysis.parts, ...analysis.retryParts] : analysis.parts

  // A client that has lost a working connection does not wait from the start of the run.
  const startAt = analysis.goal === 'reconnect' ? (parts.at(0)?.from ?? 0) : 0
  const reading = findWaitReading(drawn)
  const wait = { from: startAt, to: reading?.value ?? trace.until }

  const { workload, nodes } = scenario.world
  // In a workload of the kind `leader`, the client needs one certain broker, so problems with the others do not matter.
  const leaderName = workload.kind === 'leader' ? nodes[workload.node]?.name : undefined
  const relevantBrokers = leaderName === undefined ? undefined : new Set([leaderName])
  let attempts = connectionAttemptsIn(trace, trace.eventCount).filter(({ at }) => at <= wait.to)
  if (relevantBrokers) attempts = attempts.filter(({ name }) => relevantBrokers.has(name))

  return { ...drawn, analysis, wait, parts, hasEnded: isFinal(reading), attempts, relevantBrokers }
}

/** Returns the reading whose value is the end of the wait, in ms. */
function findWaitReading({ measure, readings }: DrawnRun): Reading | undefined {
  if (MEASURES_WITH_OWN_WAIT.includes(measure) && readings[measure]) return readings[measure]
  return readings.metadata ?? readings.leader
}

/** Returns whether there is a reading with an exact value. It is only a lower bound if the run ends during the wait. */
const isFinal = (reading: Reading | undefined): boolean => reading !== undefined && !reading.atLeast

/**
 * Returns `key` if an explanation may name it as the setting that ended the wait. For that, the measure must be a wait that
 * has ended, and the user must be able to change the setting.
 */
export function endingInputOf({ scenario, measure, readings }: DrawnRun, key: string | undefined): string | undefined {
  if (key === undefined) return undefined
  const reading = readings[measure]
  // A reading with a noun, such as "attempt", is a count.
  const isCount = reading?.noun !== undefined
  if (isCount || !isFinal(reading)) return undefined

  // Without an input for this key, the user cannot change the setting.
  const inputValue = inputOf(scenario, key)?.get(scenario, ONLY_VARIANT)
  if (inputValue === undefined) return undefined
  // Kafka can derive another value than the one that is set, as for a delivery timeout below the request timeout.
  const valueInForce = settingInForce(scenario, ONLY_VARIANT, key)?.value
  return String(inputValue) === valueInForce ? key : undefined
}
