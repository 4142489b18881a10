// The poll loop's lane: what each select waited for, and when the loop detected a timeout. Consecutive waits with the
// same rule and timeout are merged, so that polling every 50 ms for two minutes is a single span.

import { finishTracks, Labels, TrackColumns } from '../../../base/core/lanes/columns.ts'
import type { Label, LabelSource } from '../../../base/core/lanes/label.ts'
import type { Lane, Tone } from '../../../base/core/lanes/lane.ts'
import { formatDuration } from '../../../base/core/text/duration.ts'
import { formatNumber } from '../../../base/core/text/number.ts'
import { rules } from '../../../base/core/trace/rules.ts'
import { usesLibrdkafka } from '../../../base/kafka/clients.ts'
import { keyFor, type WithClients } from '../../../base/kafka/vocabulary.ts'
import * as producerRule from '../../../simulation/client/trace/producerRules.ts'
import * as rule from '../../../simulation/client/trace/rules.ts'
import { WAIT_EACH_SECOND, WAIT_SCAN } from '../../../simulation/client/trace/sparseRules.ts'

/** Labels for the waits that no setting decides. */
const waitLabels = new Map<number, string>([
  [rule.WAIT_CALLER, 'timeout set by the caller'],
  [rule.WAIT_RESPONSE, 'until the Metadata response'],
  [rule.WAIT_THROTTLE, 'throttled by the broker'],
  [rule.WAIT_CALL, 'until the next call'],
  [rule.WAIT_NOTHING, 'idle'],
  [rule.WAIT_SPIN, 'busy loop'],
  [WAIT_SCAN, 'check of the timeouts'],
  [WAIT_EACH_SECOND, 'check of connections and leaders'],
])

/** The waits that are a backoff rather than a polling interval or a limit. */
const backoffRules = new Set<number>([rule.WAIT_RETRY, rule.WAIT_RECONNECT, producerRule.WAIT_BATCH_BACKOFF])

const toneOf = (why: number): Tone => {
  if (backoffRules.has(why)) return 'backoff'
  return rules[why]?.owner === 'setting' ? 'setting' : 'plain'
}

function labelOf(trace: WithClients, why: number, timeout: number, times: number): LabelSource {
  if (why === producerRule.WAIT_BUSY) return 'busy loop'
  const isBounded = Number.isFinite(timeout) && why !== rule.WAIT_RESPONSE
  const wait = isBounded ? `${times === 1 ? 'waits up to' : 'polls every'} ${formatDuration(timeout)}` : 'waits'
  const setting = rules[why]?.setting
  const reason = setting ? keyFor(trace, setting) : waitLabels.get(why)
  const details = reason ? [reason] : []
  if (times > 1) details.push(`${formatNumber(times)} times`)
  return { name: wait, details }
}

export class PollLoopLane {
  private readonly labels = new Labels()
  private readonly spans = new TrackColumns('span', this.labels)
  private readonly dots = new TrackColumns('dot', this.labels)
  /** The row of the current select, or -1. */
  private row = -1
  private at = 0
  private why = 0
  private timeout = 0
  private wakesAt = 0
  /** The last span: its rule, its timeout, its number of waits, and whether the last wait ran its full length. */
  private spanWhy = -1
  private spanTimeout = 0
  private times = 0
  private ranOut = false

  constructor(private readonly trace: WithClients) {}

  /** Handles a POLL row, which also ends the previous wait. */
  onPoll(at: number, row: number, why: number, timeout: number, wakesAt: number): void {
    this.endWait(at)
    this.row = row
    this.at = at
    this.why = why
    this.timeout = timeout
    this.wakesAt = wakesAt
  }

  /** A sleeping thread is in no select. */
  onSleep(at: number): void {
    this.endWait(at)
    this.row = -1
  }

  onTimeoutDetected(at: number, row: number, what: Label): void {
    this.dots.push(at, at, 'failed', what, row)
  }

  finish(until: number): Lane {
    this.endWait(until)
    this.labelLastSpan()
    const { labels, spans, dots } = this
    return {
      id: 'poll loop',
      name: usesLibrdkafka(this.trace, 'producer') ? 'Client timers' : 'Poll loop',
      about: '',
      role: 'detail',
      labels: labels.all,
      tracks: finishTracks([spans, dots], until),
    }
  }

  private endWait(at: number): void {
    if (this.row < 0 || at === this.at) return
    const { spans, why, timeout } = this
    if (
      this.spanWhy === why &&
      this.spanTimeout === timeout &&
      this.ranOut &&
      spans.endOf(spans.length - 1) === this.at
    ) {
      spans.setEnd(spans.length - 1, at)
      this.times++
    } else {
      this.labelLastSpan()
      spans.push(this.at, at, toneOf(why), '', this.row)
      this.spanWhy = why
      this.spanTimeout = timeout
      this.times = 1
    }
    this.ranOut = at >= this.wakesAt
  }

  private labelLastSpan(): void {
    const { spans, spanWhy } = this
    if (spanWhy < 0) return
    spans.setToneAndLabel(spans.length - 1, toneOf(spanWhy), labelOf(this.trace, spanWhy, this.spanTimeout, this.times))
  }
}
