// The caller's lane: how long its call blocks and how it ends, its calls to the client, and their outcomes.

import { finishTracks, Labels, TrackColumns } from '../../../base/core/lanes/columns.ts'
import { detailed, type Label, type LabelSource, NO_LABEL, withDetails } from '../../../base/core/lanes/label.ts'
import type { Lane } from '../../../base/core/lanes/lane.ts'
import type { Word } from '../../../base/core/trace/words.ts'

/**
 * A track of consecutive attempts, either of the call itself or of the metadata request that an admin client needs
 * first.
 */
type AttemptTrack = { readonly spans: TrackColumns; open: number; label: Label }

const outcomeLabels: { readonly [outcome in Word]?: string } = {
  response: 'succeeded',
  disconnected: 'connection lost',
  timedOut: 'request timeout',
  unsent: 'not sent',
  metadata: 'reassigned',
}

const waitLabelOf = (call: Word, isQueued: boolean): LabelSource =>
  isQueued
    ? 'record waits for metadata'
    : detailed(`${call} blocks`, call === 'send()' ? 'waits for metadata' : 'waits for the result')

export class CallerLane {
  private readonly labels = new Labels()
  private readonly spans = new TrackColumns('span', this.labels)
  private readonly waits = new TrackColumns('span', this.labels)
  private readonly dots = new TrackColumns('dot', this.labels)
  /** The outcomes of requests that also have the span of an attempt. */
  private readonly attemptDots = new TrackColumns('dot', this.labels, undefined, { detail: true })
  private readonly callAttempts = this.attemptsTrack('attempt')
  private readonly metadataAttempts = this.attemptsTrack('metadata attempt')
  private readonly backoffs = new TrackColumns('span', this.labels, undefined, { within: true, detail: true })
  private blockedSpan = -1
  private deadline = Infinity
  /** The call that blocks the caller, and the span in which the client lacks metadata after send() has timed out. */
  private call: Word | undefined
  private metadataSpan = -1
  private hasSeveralMethods = false
  /** The node that the caller is waiting for, and the span of that wait. */
  private wanted = -1
  private wantedSpan = -1

  /** With `queuesRecord`, the call returns at once, and its record waits for the metadata. */
  constructor(private readonly queuesRecord: boolean) {}

  onBlocked(at: number, row: number, what: Word, deadline: number): void {
    this.hasSeveralMethods ||= this.call !== undefined && this.call !== what
    this.call = what
    this.deadline = deadline
    this.blockedSpan = this.spans.push(
      at,
      Number.POSITIVE_INFINITY,
      'pending',
      waitLabelOf(what, this.queuesRecord),
      row,
    )
  }

  onUnblocked(at: number, row: number, what: Word, outcome: Word): void {
    const failed = outcome !== 'response' && outcome !== 'metadata'
    if (this.blockedSpan >= 0) {
      this.spans.setEnd(this.blockedSpan, at)
      if (at >= this.deadline)
        this.spans.setToneAndLabel(this.blockedSpan, 'setting', waitLabelOf(what, this.queuesRecord))
      if (failed && what === 'send()')
        this.metadataSpan = this.spans.push(at, Number.POSITIVE_INFINITY, 'pending', 'no metadata yet', row)
    }
    const failure = what === 'send()' && !this.queuesRecord ? `future: ${outcome}` : outcome
    const success = what === 'send()' ? 'metadata received' : 'succeeded'
    this.dots.push(at, at, failed ? 'failed' : 'healthy', failed ? failure : success, row)
    this.blockedSpan = -1
    // The caller no longer waits for attempts in progress.
    for (const { spans, open } of [this.callAttempts, this.metadataAttempts]) if (open >= 0) spans.shortenTo(open, at)
  }

  onMetadata(at: number, row: number): void {
    const { spans, metadataSpan } = this
    if (metadataSpan < 0 || spans.endOf(metadataSpan) < at) return
    spans.setEnd(metadataSpan, at)
    this.dots.push(at, at, 'healthy', 'metadata received', row)
  }

  /** Handles an ATTEMPT row. `nth` is the attempt number and `name` is the target node. */
  onAttemptStart(at: number, row: number, what: Word, nth: number, name: string): void {
    const attempts = what === 'metadata' ? this.metadataAttempts : this.callAttempts
    const target = /^[A-Z]/.test(what) ? `${what} to ${name}` : name
    attempts.label = detailed(what === 'metadata' ? `metadata attempt ${nth}` : `attempt ${nth}`, target)
    attempts.open = attempts.spans.push(at, Number.POSITIVE_INFINITY, 'pending', attempts.label, row)
  }

  /** Handles an ATTEMPTED row. */
  onAttemptEnd(at: number, row: number, what: Word, outcome: Word, retryAt: number): void {
    const attempts = what === 'metadata' ? this.metadataAttempts : this.callAttempts
    const succeeded = outcome === 'response'
    if (attempts.open >= 0) {
      attempts.spans.setEnd(attempts.open, at)
      attempts.spans.setToneAndLabel(
        attempts.open,
        succeeded ? 'healthy' : 'failed',
        withDetails(attempts.label, outcomeLabels[outcome] ?? outcome),
      )
      attempts.spans.setRow(attempts.open, row)
    }
    attempts.open = -1
    if (Number.isFinite(retryAt) && retryAt > at)
      this.backoffs.push(at, retryAt, 'backoff', detailed('backoff', 'retry.backoff.ms'), row)
  }

  private attemptsTrack(attempt: string): AttemptTrack {
    return { spans: new TrackColumns('span', this.labels, undefined, { attempt }), open: -1, label: NO_LABEL }
  }

  /** The client connects to a node because the caller asked for it. `node` is a subject index. */
  onNodeRequested(at: number, row: number, node: number, name: string): void {
    // For an API call, the attempt spans already show this wait.
    if (this.wanted >= 0 || (this.call && this.call !== 'send()')) return
    this.wanted = node
    this.wantedSpan = this.waits.push(at, Number.POSITIVE_INFINITY, 'pending', `waits for ${name}`, row)
  }

  onNodeReady(at: number, row: number, node: number, name: string): void {
    if (node !== this.wanted) return
    this.waits.setEnd(this.wantedSpan, at)
    this.dots.push(at, at, 'healthy', `${name} connected`, row)
    this.wanted = -1
  }

  onCall(at: number, row: number, what: Word, node: string): void {
    this.dots.push(at, at, 'plain', node ? `${what}() for ${node}` : what, row)
  }

  onCompleted(at: number, row: number, request: number, outcome: Word): void {
    const dots = this.callAttempts.spans.length > 0 ? this.attemptDots : this.dots
    dots.push(
      at,
      at,
      outcome === 'response' ? 'healthy' : 'failed',
      `request ${request}, ${outcomeLabels[outcome] ?? outcome}`,
      row,
    )
  }

  finish(until: number): Lane {
    const { labels, call, spans, dots, callAttempts, metadataAttempts, backoffs } = this
    const tracks = finishTracks(
      [spans, this.waits, callAttempts.spans, metadataAttempts.spans, backoffs, dots, this.attemptDots],
      until,
    )
    return {
      id: 'caller',
      name: (!this.hasSeveralMethods && !this.queuesRecord && call) || 'Application',
      about: '',
      role: 'summary',
      ...(tracks.length === 0 && { placeholder: 'no calls' }),
      labels: labels.all,
      tracks,
    }
  }
}
