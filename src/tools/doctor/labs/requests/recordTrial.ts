// What the producer's checks share: a world in which a record meets a fault, and what becomes of that record.

import { formatDuration } from '../../../../base/core/text/duration.ts'
import { ceilToSeconds } from '../../../../base/core/time.ts'
import type { Trace } from '../../../../base/core/trace/trace.ts'
import type { Fault } from '../../../../base/scenario/faults.ts'
import { copiesOf, durationOf } from '../../../../labs/client/requests/headline/records.ts'
import {
  DELIVERY,
  LINGER,
  produceWorkload,
  produceWorld,
  REQUEST,
  sendAt,
} from '../../../../labs/client/requests/presets/parts.ts'
import { attemptCountOf, endRule } from '../../../../labs/client/requests/results/recordEnds.ts'
import { recordIndexOf, recordOutcomeOf } from '../../../../labs/shared/client/results/recordIndex.ts'
import type { Configuration, Setup } from '../../check.ts'
import { brokersInRun } from '../../cluster.ts'
import { evidenceOf } from '../../sentences.ts'
import type { FixResult } from '../../trial.ts'
import { numberInForce } from '../../valuesInForce.ts'

export const LONGEST_RUN = 3_600_000

/** Time for backoffs and a connection setup timeout after a fault has ended, in ms. */
const RECOVERY = 45_000

export const NOT_SIMULATED = 'The Requests lab does not simulate this release or these values.'

export type RecordResult = {
  /** `ok` or the exception. Undefined if the record is pending at the end of the run. */
  readonly outcome: string | undefined
  /** In ms since send(). */
  readonly took: number
  readonly attempts: number
  /** How many times it is in the log. */
  readonly copies: number
  /** The setting that made it fail. */
  readonly endedBy: string | undefined
}

type Incident = {
  readonly title: string
  /** How long the fault delays a record at most, in ms. */
  readonly lasts: number
  /** How long the connection is unused before the fault, in ms. */
  readonly idle?: number
  /** More records follow the second one, this many ms apart, until the fault is over. */
  readonly every?: number
  faults(at: number): readonly Fault[]
}

/** A first record opens the connection to the leader. A second one is sent when the faults start. */
export function recordSetup(config: Configuration, { title, lasts, idle = 0, every, faults }: Incident): Setup {
  const { latency } = config.assumed
  const linger = numberInForce(config, LINGER)
  const at = Math.min(ceilToSeconds(linger + 10 * latency + 1), LONGEST_RUN / 2) + idle
  // The Java producer of Kafka 0.8.2 has no request timeout.
  const request = numberInForce(config, REQUEST) || 0
  // The run should show how the record ends, unless that takes much longer than the fault.
  const delivery = Math.min(numberInForce(config, DELIVERY) || 0, 4 * RECOVERY)
  const second = { ...sendAt(at), ...(every && { every, count: Math.ceil(lasts / every) }) }
  return {
    lab: 'requests',
    title,
    seed: 1,
    until: at + Math.min(ceilToSeconds(Math.max(linger + lasts + request + RECOVERY, delivery + 1000)), LONGEST_RUN),
    world: produceWorld(brokersInRun(config), produceWorkload([sendAt(), second]), faults(at), { latency }),
  }
}

export const connectionReset = (config: Configuration): Setup =>
  recordSetup(config, {
    title: 'The connection to the leader is reset',
    lasts: 0,
    faults: (at) => [{ at, kind: 'forget connections', resets: true, node: 0, on: true }],
  })

/** What becomes of the last record of a run. */
export const lastRecordOf = (trace: Trace): RecordResult => recordResultOf(trace, recordIndexOf(trace).count - 1)

/** What becomes of the first record that is not delivered, or else of the slowest. */
export function worstRecordOf(trace: Trace): RecordResult {
  const results = Array.from({ length: recordIndexOf(trace).count }, (_, record) => recordResultOf(trace, record))
  return results.find((result) => !isDelivered(result)) ?? results.reduce((a, b) => (b.took > a.took ? b : a))
}

function recordResultOf(trace: Trace, record: number): RecordResult {
  const event = recordIndexOf(trace).ended[record]
  return {
    outcome: recordOutcomeOf(trace, record),
    took: durationOf(trace, record),
    attempts: attemptCountOf(trace, record),
    copies: copiesOf(trace, record),
    endedBy: event < 0 ? undefined : endRule(trace, event).setting,
  }
}

export const isDelivered = ({ outcome, copies }: RecordResult): boolean => outcome === 'ok' && copies > 0

/** A verb phrase about a record: `is delivered after 30 s`. */
export function describeRecord({ outcome, took, copies }: RecordResult): string {
  const after = `after ${formatDuration(took)}`
  if (outcome === undefined) return `is still pending ${after}`
  if (outcome !== 'ok') return `fails with ${outcome} ${after}${copies > 0 ? ', although the broker writes it' : ''}`
  if (copies === 0) return 'is lost without an error'
  return copies === 1 ? `is delivered ${after}` : `is written ${copies === 2 ? 'twice' : `${copies} times`}`
}

/** The run and the fix of a trial, as parts of an outcome. */
export const recordEvidenceOf = (trial: FixResult<RecordResult>): ReturnType<typeof evidenceOf> =>
  evidenceOf(trial, NOT_SIMULATED, (after) => `The record ${describeRecord(after)}.`)
