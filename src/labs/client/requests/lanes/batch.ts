// The timeline of one batch, or of records that never got into a batch: its waits, attempts and outcome.
// A phase is labeled when it ends, because the label depends on how it ended.

import { MemoizedLabel } from '../../../../base/core/lanes/columns.ts'
import { detailed, type LabelSource, withDetails } from '../../../../base/core/lanes/label.ts'
import type { Tone } from '../../../../base/core/lanes/lane.ts'
import { rules } from '../../../../base/core/trace/rules.ts'
import type { Word } from '../../../../base/core/trace/words.ts'
import { keyFor, termsOf, type WithClients } from '../../../../base/kafka/vocabulary.ts'
import * as producerRule from '../../../../simulation/client/trace/producerRules.ts'
import * as rule from '../../../../simulation/client/trace/rules.ts'

/** A mark on the timeline. It is a point if `to` equals `from`. */
export type TimelineEntry = { from: number; to: number; tone: Tone; label: LabelSource; row: number }

const FOREVER = Number.POSITIVE_INFINITY

/** `stacked` is the phase's tone when many batches are stacked: waiting, backing off, or in flight (by outcome). */
export type Phase = TimelineEntry & { stacked: Tone }

/** The tone and the details of the label that show how an attempt ended. */
export type AttemptEndStyle = readonly [tone: Tone, ...details: string[]]

/** Why a batch waits in the accumulator, by the rule of its HELD row. */
const holdStyles = new Map<number, readonly [tone: Tone, label: LabelSource]>([
  [producerRule.HELD_BY_LINGER, ['setting', detailed('waits', 'linger.ms')]],
  [producerRule.HELD_BY_BACKOFF, ['backoff', detailed('backoff', 'retry.backoff.ms')]],
  [
    producerRule.HELD_BY_ORDER,
    ['setting', detailed('waits for the batch in flight', 'max.in.flight.requests.per.connection')],
  ],
  [producerRule.HELD_WITHOUT_LEADER, ['plain', 'leader unknown']],
  [producerRule.HELD_BY_CONNECTION, ['plain', 'waits for the connection']],
  [
    producerRule.HELD_BY_REQUESTS,
    ['setting', detailed('too many requests in flight', 'max.in.flight.requests.per.connection')],
  ],
  [producerRule.HELD_BY_UPDATE, ['plain', 'waits for metadata']],
  [producerRule.HELD_WITHOUT_PRODUCER_ID, ['plain', detailed('waits for the producer ID', 'cannot expire')]],
  [producerRule.HELD_BY_EARLIER_BATCH, ['setting', detailed('waits for an earlier batch', 'enable.idempotence')]],
  [producerRule.HELD_UNTIL_DRAINED, ['setting', detailed('waits for the requests in flight', 'enable.idempotence')]],
  [
    producerRule.HELD_BY_RECORDS_IN_FLIGHT,
    ['setting', detailed('waits for the records in flight', 'enable.idempotence')],
  ],
  [producerRule.HELD_BY_SEQUENCE, ['setting', detailed('waits for the batches in flight', 'enable.idempotence')]],
])

/** What ended a batch or record, by rule. Shown next to its exception. */
const failureReasons = new Map<number, string>([
  [producerRule.BATCH_EXPIRED_UNSENT, 'expired before it was sent'],
  [producerRule.RETRIES_EXHAUSTED, 'no retries left'],
  [producerRule.NOT_RETRIABLE, 'not retriable'],
  [producerRule.CLOSE_FORCED, 'close() timed out'],
  [rule.SEND_TIMED_OUT, 'max.block.ms'],
  [rule.SEND_TIMED_OUT_FETCH, 'metadata.fetch.timeout.ms'],
  [rule.SEND_TIMED_OUT_TOPIC, 'max.block.ms'],
  [producerRule.MEMORY_TIMED_OUT, 'max.block.ms'],
  [producerRule.MEMORY_CLOSED, 'closed'],
  [producerRule.SEND_AFTER_CLOSE, 'closed'],
])

/** An exception and its reason, given the rule of the row that ended the batch or record. */
const failureLabel = (trace: WithClients, exception: Word, why: number): LabelSource => {
  const setting = rules[why]?.setting
  const by = failureReasons.get(why) ?? (setting === 'delivery.timeout.ms' && keyFor(trace, setting))
  return by ? detailed(exception, by) : exception
}

const none: readonly TimelineEntry[] = []

/** A wait inside send(). `began` is the row that started it, and `ended` is the row that its span links to. */
export type SendWait = {
  readonly what: 'metadata' | 'memory'
  readonly limitedBy: 'max.block.ms' | 'metadata.fetch.timeout.ms'
  readonly from: number
  readonly to: number
  readonly deadline: number
  readonly began: number
  readonly ended: number
}

export class BatchTimeline {
  readonly phases: Phase[] = []
  /**
   * Dots for the batch's own request timeouts, its outcome, and attempts canceled by another request's timeout. Few
   * batches have the first or the last.
   */
  timeouts: readonly TimelineEntry[] = none
  readonly ends: TimelineEntry[] = []
  collaterals: readonly TimelineEntry[] = none
  records = 0
  attempts = 0
  /** The request in flight: the SEND row, and when it expires. */
  sentRow = -1
  expiresAt = FOREVER
  endedBy = -1
  isOver = false

  /** @param number the batch number, or the number of the first record if there is no batch */
  constructor(
    readonly number: number,
    readonly partition: number,
    readonly isBatch: boolean,
  ) {}

  get from(): number {
    return this.phases[0]?.from ?? 0
  }

  /** Prepends a wait for metadata or memory from before the batch existed. Add the waits in reverse order. */
  prependSendWait({ what, limitedBy, from, to, deadline, ended: row }: SendWait): void {
    const label =
      what === 'metadata' ? detailed('waits for metadata', limitedBy) : detailed('waits for memory', 'buffer.memory')
    this.phases.unshift({
      from,
      to,
      tone: to >= deadline && to < FOREVER ? 'setting' : 'pending',
      stacked: 'plain',
      label,
      row,
    })
  }

  /** The batch enters the accumulator. */
  onQueued(at: number, row: number, isRetry: boolean): void {
    this.startPhase(at, 'plain', isRetry ? 'queued again' : 'queued', row)
  }

  /** Handles a HELD row. */
  onHeld(at: number, row: number, why: number): void {
    const [tone, label] = holdStyles.get(why) ?? ['plain', 'queued']
    this.endPhase(at)
    this.startPhase(at, tone, label, row)
  }

  onDrained(at: number, row: number): void {
    this.endPhase(at)
    this.attempts++
    this.sentRow = -1
    this.expiresAt = FOREVER
    this.startPhase(at, 'healthy', attemptPhrase.of(this.attempts), row)
  }

  /** Handles the SEND row of a request that contains the batch. */
  onSend(row: number, expiresAt: number): void {
    this.sentRow = row
    this.expiresAt = expiresAt
  }

  /** Ends the current attempt and links its span to `row`. */
  endAttempt(at: number, row: number, [tone, ...details]: AttemptEndStyle): void {
    const phase = this.phases.at(-1)
    if (!phase) return
    phase.tone = tone
    phase.stacked = tone
    phase.row = row
    if (details.length > 0) phase.label = withDetails(phase.label, ...details)
    this.endPhase(at)
  }

  /** Marks a request timeout that ended the attempt. `whose` names the timeout if it was another request's. */
  addRequestTimeout(of: WithClients, at: number, row: number, whose?: string): void {
    if (whose === undefined)
      this.timeouts = [...this.timeouts, { from: at, to: at, tone: 'failed', label: termsOf(of).requestTimeout, row }]
    else {
      const label = detailed('disconnected', whose)
      this.collaterals = [...this.collaterals, { from: at, to: at, tone: 'collateral', label, row }]
    }
  }

  /** Ends the current phase, and marks the batch as finished. */
  finish(at: number): void {
    const last = this.phases.at(-1)
    // An attempt that is still in flight at the end of the run has not succeeded.
    if (last?.to === FOREVER && last.tone === 'healthy') {
      last.tone = 'pending'
      last.label = withDetails(last.label, 'in flight')
    }
    this.endPhase(at)
    this.isOver = true
  }

  addOutcome(trace: WithClients, at: number, row: number, outcome: Word, why: number): void {
    const ok = outcome === 'ok'
    this.ends.push({
      from: at,
      to: at,
      tone: ok ? 'healthy' : 'failed',
      label: ok ? 'succeeded' : failureLabel(trace, outcome, why),
      row,
    })
  }

  private startPhase(at: number, tone: Tone, label: LabelSource, row: number): void {
    const stacked = tone === 'backoff' || tone === 'healthy' ? tone : 'plain'
    this.phases.push({ from: at, to: FOREVER, tone, stacked, label, row })
  }

  /** Ends the current phase. A phase of zero length is dropped. */
  private endPhase(at: number): void {
    const phase = this.phases.at(-1)
    if (!phase || phase.to !== FOREVER) return
    if (phase.from === at) this.phases.pop()
    else phase.to = at
  }
}

const attemptPhrase = new MemoizedLabel((nth) => `attempt ${nth}`)
