// Splits a record's lifetime into intervals, from its send() to its callback or the end of the run. Each has a kind, a
// deciding rule and a row. The intervals are contiguous, so they add up exactly to the lifetime.

import { countUpTo } from '../../../../base/core/binarySearch.ts'
import { type Rule, ruleByNumber } from '../../../../base/core/trace/rules.ts'
import {
  causeOf,
  fieldOf,
  hasKind,
  hasRule,
  kindOf,
  ruleOf,
  subjectOf,
  type Trace,
  timeOfRow,
  wordAt,
} from '../../../../base/core/trace/trace.ts'
import * as kind from '../../../../simulation/client/trace/events.ts'
import * as producerKind from '../../../../simulation/client/trace/producerEvents.ts'
import * as producerRule from '../../../../simulation/client/trace/producerRules.ts'
import * as rule from '../../../../simulation/client/trace/rules.ts'
import { isRequestTimeout } from '../../../../simulation/client/trace/timeoutRules.ts'
import { IntervalBuilder, type IntervalDetails, type IntervalKind, type WaitInterval } from './batchIntervals.ts'
import { expiryRule } from './connectionAttempts.ts'
import { awaitedConnection, findProducerIdEvents } from './producerId.ts'
import { type QueueHeadHistory, recordIndexOf, recordLifetimeOf } from './recordIndex.ts'

/** The intervals of a record. Empty if it began and ended in the same millisecond. */
export function recordIntervalsOf(trace: Trace, record: number): WaitInterval[] {
  const { awaits, memory, appended, batch } = recordIndexOf(trace)
  const { from, to } = recordLifetimeOf(trace, record)
  const appendedRow = appended[record] ?? -1
  const appendedAt = appendedRow < 0 ? to : timeOfRow(trace, appendedRow)
  const [metadataRow = -1, memoryRow = -1] = [awaits[record], memory[record]]
  const builder = new BatchIntervalBuilder(trace, from, to)
  const blocked = (what: IntervalKind, row: number, until: number) =>
    builder.add(until, { what, rule: ruleOf(trace, row), row, batch: -1, attempt: 0 })
  if (metadataRow >= 0) blocked('metadata', metadataRow, memoryRow < 0 ? appendedAt : timeOfRow(trace, memoryRow))
  if (memoryRow >= 0) blocked('memory', memoryRow, appendedAt)
  if (appendedRow >= 0) builder.addBatch(batch[record] ?? 0)
  return builder.finish()
}

/** The intervals of a batch, from its creation to its completion or the end of the run. */
export function batchIntervalsOf(trace: Trace, batch: number): WaitInterval[] {
  const { opened } = recordIndexOf(trace)
  const builder = new BatchIntervalBuilder(trace, timeOfRow(trace, opened[batch] ?? 0), trace.until)
  builder.addBatch(batch)
  return builder.finish()
}

class BatchIntervalBuilder extends IntervalBuilder {
  addBatch(batch: number): void {
    const { trace } = this
    const changes = recordIndexOf(trace)
      .rowsOf(batch)
      .filter((row) => kindOf(trace, row) === producerKind.BATCH)
    let attempt = 1
    changes.forEach((row, i) => {
      const next = changes[i + 1] ?? -1
      const to = next < 0 ? trace.until : timeOfRow(trace, next)
      const state = wordAt(trace, row, 'to')
      if (state === 'OPEN' || state === 'RETRYING') this.addQueued(batch, attempt, row, to)
      if (state === 'IN_FLIGHT') this.addInFlight(batch, attempt++, row, next, to)
    })
  }

  /** Adds time in the accumulator. Whatever blocks the first batch of a partition also blocks the batches behind it. */
  private addQueued(batch: number, attempt: number, row: number, to: number): void {
    const { trace } = this
    const front = recordIndexOf(trace).fronts.get(subjectOf(trace, row)) as QueueHeadHistory
    for (let i = lastIndexAtOrBefore(trace, front.rows, this.at); i < front.rows.length && this.at < to; i++) {
      const next = front.rows[i + 1]
      const until = next === undefined ? to : Math.min(timeOfRow(trace, next), to)
      const first = front.batches[i] ?? batch
      const why = front.why[i] ?? -1
      const details = { batch, attempt, ...(first !== batch && first >= 0 && { behind: first }) }
      if (why < 0) this.add(until, { ...details, what: 'queued', rule: ruleByNumber(rule.WAIT_NOTHING), row })
      else if (hasRule(trace, why, producerRule.HELD_WITHOUT_PRODUCER_ID))
        this.addProducerIdWait(until, { ...details, what: 'producer ID', rule: ruleOf(trace, why), row: why })
      else if (hasRule(trace, why, producerRule.HELD_BY_CONNECTION)) {
        const cause = causeOf(trace, why)
        const held: IntervalDetails = { ...details, what: 'connection', rule: ruleOf(trace, why), row: why }
        this.addConnectionWait(cause < 0 ? -1 : subjectOf(trace, cause), until, held)
      } else if (followsRebootstrap(trace, why)) {
        const timeout = firstRequestTimeoutIn(trace, why, until)
        this.add(until, { ...details, what: 'metadata', rule: ruleOf(trace, timeout ?? causeOf(trace, why)), row: why })
      } else this.add(until, { ...details, what: 'queued', rule: holdingRule(trace, why), row: why })
    }
    this.add(to, { what: 'queued', rule: ruleByNumber(rule.WAIT_NOTHING), row, batch, attempt })
  }

  /** Splits the wait for the producer ID into the Sender's connection attempts, requests and sleeps. */
  private addProducerIdWait(to: number, held: IntervalDetails): void {
    const { trace } = this
    const { steps } = findProducerIdEvents(trace)
    for (let i = lastIndexAtOrBefore(trace, steps, this.at); i < steps.length && this.at < to; i++) {
      const row = steps[i]
      const next = steps.at(i + 1)
      const until = next === undefined ? to : Math.min(timeOfRow(trace, next), to)
      const step = { ...held, rule: ruleOf(trace, row), row }
      const what = kindOf(trace, row)
      if (what === producerKind.AWAITS_PRODUCER_ID) this.addConnectionWait(awaitedConnection(trace, row), until, step)
      else if (what !== kind.SEND) this.add(until, what === producerKind.SLEEP ? step : held)
      else if (next === undefined) this.addPendingRequest(row, until, step)
      else this.addCompletedRequest(row, next, until, step)
    }
    this.add(to, held)
  }

  /**
   * Adds the time from a PRODUCE request to its response, or to whatever else ended the wait. `next` is the batch's
   * next state change, or -1.
   */
  private addInFlight(batch: number, attempt: number, row: number, next: number, to: number): void {
    const { trace } = this
    const sent = recordIndexOf(trace)
      .rowsOf(batch)
      .find((each) => each > row && kindOf(trace, each) === kind.SEND)
    if (sent === undefined) return
    const details = { what: 'in flight', batch, attempt, row: sent, rule: ruleByNumber(expiryRule(trace)) } as const
    const completed = next < 0 ? -1 : causeOf(trace, next)
    if (next < 0) this.addPendingRequest(sent, to, details)
    else if (!hasKind(trace, completed, kind.COMPLETED))
      this.add(to, { ...details, rule: ruleOf(trace, next), row: next })
    else this.addCompletedRequest(sent, completed, to, details)
  }
}

/** A rebootstrap clears the known leaders, so the batch of this HELD row waits for metadata. */
function followsRebootstrap(trace: Trace, row: number): boolean {
  const cause = causeOf(trace, row)
  return (
    hasKind(trace, row, producerKind.HELD) &&
    hasKind(trace, cause, kind.METADATA) &&
    wordAt(trace, cause, 'what') === 'rebootstrap'
  )
}

/** The first row after `start` and up to `until` ms in which a request times out. */
function firstRequestTimeoutIn(trace: Trace, start: number, until: number): number | undefined {
  for (let row = start; row < trace.rows && timeOfRow(trace, row) <= until; row++)
    if (hasKind(trace, row, kind.CLOSE) && isRequestTimeout(ruleOf(trace, row))) return row
  return undefined
}

/**
 * The rule that holds a batch back, given its HELD row. Before the Sender first checks the batch, its own linger or
 * backoff timer applies.
 */
function holdingRule(trace: Trace, row: number): Rule {
  if (kindOf(trace, row) === producerKind.HELD) return ruleOf(trace, row)
  if (fieldOf(trace, row, 'until') <= timeOfRow(trace, row)) return ruleByNumber(rule.WAIT_NOTHING)
  return ruleByNumber(
    wordAt(trace, row, 'to') === 'RETRYING' ? producerRule.HELD_BY_BACKOFF : producerRule.HELD_BY_LINGER,
  )
}

/** The index of the last row at or before `at`, or 0 if there is none. `rows` must be ascending. */
const lastIndexAtOrBefore = (trace: Trace, rows: readonly number[], at: number): number =>
  Math.max(countUpTo(rows, at, (row) => timeOfRow(trace, row)) - 1, 0)
