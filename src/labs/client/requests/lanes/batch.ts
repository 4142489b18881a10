// The life of one batch, or of records that never came into one: what it waited for, its attempts, the fuses that burned, its end.
// A phase gets its name when it is over, as what it is called depends on how it ended.

import { MemoizedLabel } from '../../../../core/lanes/columns.ts'
import type { Tone } from '../../../../core/lanes/lane.ts'
import { formatNumber } from '../../../../core/text/number.ts'
import type { Word } from '../../../../core/trace/words.ts'
import * as producerRule from '../../trace/producerRules.ts'
import * as rule from '../../trace/rules.ts'

const FOREVER = Number.POSITIVE_INFINITY

/** A mark that lasts, or with to = from does not. */
export type TimelineEntry = { from: number; to: number; tone: Tone; label: string; row: number }

/** A phase and what it counts as where many lives are stacked: waiting, backing off, in flight and how that ended. */
export type Phase = TimelineEntry & { stacked: Tone }

/** How an attempt ended, as its name says it. */
export type AttemptEndStyle = readonly [tone: Tone, suffix: string]

/** Why a batch waits in the accumulator, by the rule of its HELD row. */
const holdStyles = new Map<number, readonly [tone: Tone, label: string]>([
  [producerRule.HELD_BY_LINGER, ['setting', 'lingers · linger.ms']],
  [producerRule.HELD_BY_BACKOFF, ['backoff', 'backing off · retry.backoff.ms']],
  [producerRule.HELD_BY_ORDER, ['setting', 'waits for the batch in flight · max.in.flight.requests.per.connection']],
  [producerRule.HELD_WITHOUT_LEADER, ['plain', 'no leader known']],
  [producerRule.HELD_BY_CONNECTION, ['plain', 'waits for the connection']],
  [producerRule.HELD_BY_REQUESTS, ['setting', 'connection full · max.in.flight.requests.per.connection']],
  [producerRule.HELD_BY_UPDATE, ['plain', 'waits for a metadata update']],
])

/** What ended a life, beside its exception. */
const failureReasons = new Map<number, string>([
  [producerRule.BATCH_EXPIRED, 'delivery.timeout.ms'],
  [producerRule.BATCH_EXPIRED_UNSENT, 'too old unsent'],
  [producerRule.RETRIES_EXHAUSTED, 'no retry left'],
  [producerRule.NOT_RETRIABLE, 'not retriable'],
  [producerRule.CLOSE_FORCED, 'close() by force'],
  [rule.SEND_TIMED_OUT, 'max.block.ms'],
  [producerRule.MEMORY_TIMED_OUT, 'max.block.ms'],
  [producerRule.MEMORY_CLOSED, 'closed'],
  [producerRule.SEND_AFTER_CLOSE, 'closed'],
])

/** What an exception came of, by the rule of the row that ended a life. */
const failureLabel = (exception: Word, why: number): string => {
  const by = failureReasons.get(why)
  return by ? `${exception} · ${by}` : exception
}

const none: readonly TimelineEntry[] = []

/** A wait of a send(), the row that it began with, and the one that it leads to. */
export type SendWait = {
  readonly what: 'metadata' | 'memory'
  readonly from: number
  readonly to: number
  readonly deadline: number
  readonly began: number
  readonly ended: number
}

export class BatchTimeline {
  readonly phases: Phase[] = []
  /** The fuses under single phases, and the one under all of them. */
  readonly timerWedges: TimelineEntry[] = []
  readonly expiryWedges: TimelineEntry[] = []
  /** Where a request timeout ran out; the end of all; and whose timeout took an attempt along. Few lives have the first and the last. */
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

  /** @param number of the batch, or of the first record where there is none */
  constructor(
    readonly number: number,
    readonly partition: number,
    readonly isBatch: boolean,
  ) {}

  get from(): number {
    return this.phases[0]?.from ?? 0
  }

  /** Its records waited for metadata or memory before there was a batch. What came first is told last. */
  prependSendWait({ what, from, to, deadline, began, ended: row }: SendWait): void {
    const label = what === 'metadata' ? 'waits for metadata · max.block.ms' : 'waits for memory · buffer.memory'
    this.phases.unshift({ from, to, tone: 'setting', stacked: 'plain', label, row })
    if (Number.isFinite(deadline))
      this.timerWedges.unshift(timerWedge(from, Math.min(deadline, to), blockPhrase.of(deadline - from), began))
  }

  /** It lies in the accumulator. */
  onQueued(at: number, row: number, isRetry: boolean): void {
    this.startPhase(at, 'plain', isRetry ? 'queued again' : 'queued', row)
  }

  /** A HELD row. */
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
    const phase = this.phases.at(-1)
    if (phase) phase.stacked = 'healthy'
  }

  /** A SEND row that carries it. */
  onSend(at: number, row: number, expiresAt: number): void {
    this.sentRow = row
    this.expiresAt = expiresAt
    if (Number.isFinite(expiresAt))
      this.timerWedges.push(timerWedge(at, expiresAt, requestPhrase.of(expiresAt - at), row))
  }

  /** The attempt is over: its span leads to that row. */
  endAttempt(at: number, row: number, [tone, suffix]: AttemptEndStyle): void {
    const phase = this.phases.at(-1)
    const last = this.timerWedges.at(-1)
    if (last && last.to > at) last.to = at
    if (!phase) return
    phase.tone = tone
    phase.stacked = tone
    phase.row = row
    if (suffix) phase.label += ` · ${suffix}`
    this.endPhase(at)
  }

  /** A request timeout ended the attempt: its own, or with a label whose. */
  addRequestTimeout(at: number, row: number, whose?: string): void {
    if (whose === undefined)
      this.timeouts = [...this.timeouts, { from: at, to: at, tone: 'failed', label: 'request timeout', row }]
    else {
      const label = `collateral · ${whose}`
      this.collaterals = [...this.collaterals, { from: at, to: at, tone: 'collateral', label, row }]
    }
  }

  /** It may lie unsent, or be under way, until an instant. */
  addExpiryWedge(at: number, row: number, until: number, phrase: MemoizedLabel): void {
    this.expiryWedges.push(timerWedge(at, until, phrase.of(until - at), row))
  }

  /** What it may last is used up or no longer counts. */
  endExpiryWedge(at: number): void {
    const last = this.expiryWedges.at(-1)
    if (!last || last.to <= at) return
    if (last.from === at) this.expiryWedges.pop()
    else last.to = at
  }

  /** All is over. */
  finish(at: number): void {
    this.endPhase(at)
    this.endExpiryWedge(at)
    this.isOver = true
  }

  /** What it all came to. */
  addOutcome(at: number, row: number, outcome: Word, why: number): void {
    const ok = outcome === 'ok'
    this.ends.push({
      from: at,
      to: at,
      tone: ok ? 'healthy' : 'failed',
      label: ok ? 'done' : failureLabel(outcome, why),
      row,
    })
  }

  private startPhase(at: number, tone: Tone, label: string, row: number): void {
    const stacked = tone === 'backoff' ? tone : 'plain'
    this.phases.push({ from: at, to: FOREVER, tone, stacked, label, row })
  }

  /** The present phase ends; one that lasted no time is none. */
  private endPhase(at: number): void {
    const phase = this.phases.at(-1)
    if (!phase || phase.to !== FOREVER) return
    if (phase.from === at) this.phases.pop()
    else phase.to = at
  }
}

const formatTimeout = (ms: number): string => (Number.isFinite(ms) ? `${formatNumber(ms)} ms` : 'without end')

const attemptPhrase = new MemoizedLabel((nth) => `in flight, attempt ${nth}`)
const requestPhrase = new MemoizedLabel((ms) => `request timeout ${formatTimeout(ms)}`)
const blockPhrase = new MemoizedLabel((ms) => `max.block.ms ${formatTimeout(ms)}`)
/** How long a batch may take in all (2.1), or lie unsent. */
export const deliveryPhrase = new MemoizedLabel((ms) => `delivery.timeout.ms ${formatTimeout(ms)}`)
export const unsentPhrase = new MemoizedLabel((ms) => `unsent at most ${formatTimeout(ms)} · request.timeout.ms`)

const timerWedge = (from: number, to: number, label: string, row: number): TimelineEntry => ({
  from,
  to,
  tone: 'setting',
  label,
  row,
})
