// The life of one call of a consumer or an admin client in stretches, from the call to its return or the end of the run: its attempts, the
// backoffs between them, and the metadata that an admin client waits for first. They add up to the life to the millisecond.

import { type Rule, rules } from '../../../../core/trace/rules.ts'
import {
  armedByOf,
  causeOf,
  fieldOf,
  kindOf,
  ruleOf,
  subjectOf,
  type Trace,
  timeOfRow,
} from '../../../../core/trace/trace.ts'
import type { Word } from '../../../../core/trace/words.ts'
import { wordAt } from '../../../../results/names.ts'
import { previousPoll } from '../../explain/previousPoll.ts'
import { expiryRule } from '../../results/connectionAttempts.ts'
import { callEndRow, callStartRow } from '../../results/headlineEvent.ts'
import { ATTEMPT, ATTEMPTED } from '../../trace/callEvents.ts'
import * as callRule from '../../trace/callRules.ts'
import * as kind from '../../trace/events.ts'
import * as rule from '../../trace/rules.ts'
import { IntervalBuilder, type IntervalDetails, ruleByNumber, type WaitInterval } from './intervals.ts'

/** The call that a run is about. */
export type CallRows = {
  readonly name: Word
  readonly row: number
  /** The row at which it returned or threw, -1: it still blocks at the end of the run. */
  readonly end: number
  readonly from: number
  readonly to: number
}

/** The call of a run; undefined where it is about none. */
export function apiCallIn(trace: Trace): CallRows | undefined {
  const row = callStartRow(trace)
  if (row < 0) return undefined
  const end = callEndRow(trace)
  return {
    name: wordAt(trace, row, 0),
    row,
    end,
    from: timeOfRow(trace, row),
    to: end < 0 ? trace.until : timeOfRow(trace, end),
  }
}

/** What a call spent its time on. Empty where it began and ended in the same millisecond. */
export const callIntervalsOf = (trace: Trace, call: CallRows): WaitInterval[] =>
  new CallIntervalBuilder(trace, call).build()

type AttemptPurpose = Pick<IntervalDetails, 'forMetadata'>

class CallIntervalBuilder extends IntervalBuilder {
  /** The rows of the attempts at the call, and at the metadata that an admin client has of its own. */
  private readonly callAttemptRows: number[] = []
  private readonly metadataAttemptRows: number[] = []

  constructor(
    trace: Trace,
    private readonly call: CallRows,
  ) {
    super(trace, call.from, call.to)
    const last = call.end < 0 ? trace.rows : call.end
    for (let row = call.row; row < last; row++) {
      const what = kindOf(trace, row)
      if (what !== ATTEMPT && what !== ATTEMPTED) continue
      const into = wordAt(trace, row, 0) === 'metadata' ? this.metadataAttemptRows : this.callAttemptRows
      into.push(row)
    }
  }

  build(): WaitInterval[] {
    const [first] = this.callAttemptRows
    // No node is given a call before there is metadata, and none is missing it later.
    if (this.metadataAttemptRows.length > 0) {
      const until = first === undefined ? this.call.to : timeOfRow(this.trace, first)
      this.addAttempts(this.metadataAttemptRows, until, { forMetadata: true })
    }
    this.addAttempts(this.callAttemptRows, this.call.to, {})
    return this.finish()
  }

  /** Attempts at one thing up to an instant, and what lies between them. */
  private addAttempts(rows: readonly number[], to: number, whatFor: AttemptPurpose): void {
    const { trace } = this
    rows.forEach((row, i) => {
      this.addIdleTime(row, Math.min(timeOfRow(trace, row), to), whatFor)
      const next = rows[i + 1] ?? -1
      const until = next < 0 ? to : Math.min(timeOfRow(trace, next), to)
      if (kindOf(trace, row) === ATTEMPT) this.addAttempt(row, next, until, whatFor)
      else this.addBackoff(row, next, until, whatFor)
    })
    this.addIdleTime(rows.at(-1) ?? this.call.row, to, whatFor)
  }

  /** With a node: its connection, and from its request to its answer. `next`: the row that ends the attempt, -1: the call does. */
  private addAttempt(row: number, next: number, to: number, whatFor: AttemptPurpose): void {
    const { trace } = this
    const tile = { batch: -1, attempt: fieldOf(trace, row, 1), ...whatFor }
    const node = fieldOf(trace, row, 2)
    const subject = trace.subjects.findIndex((each) => each.kind === 'connection' && each.node === node)
    const sent = this.sendRowOf(row, next, subject)
    this.addWaitUntilSent(subject, row, sent < 0 ? to : Math.min(timeOfRow(trace, sent), to), tile)
    if (sent >= 0)
      this.addRequest(sent, next, to, { ...tile, what: 'in flight', row: sent, rule: this.requestTimeoutRule })
  }

  /** The request of an attempt: the next one of the client's user on its connection; -1: none was sent. */
  private sendRowOf(row: number, next: number, subject: number): number {
    const { trace } = this
    const last = next < 0 ? (this.call.end < 0 ? trace.rows : this.call.end) : next
    for (let r = row + 1; r < last; r++) if (isCallerRequest(trace, r) && subjectOf(trace, r) === subject) return r
    return -1
  }

  /** For the connection, or for the answer to a request that the same node was sent before. */
  private addWaitUntilSent(
    subject: number,
    row: number,
    to: number,
    tile: Pick<IntervalDetails, 'batch' | 'attempt'>,
  ): void {
    const { trace } = this
    let ahead = row
    while (ahead > this.call.row && !(isCallerRequest(trace, ahead) && subjectOf(trace, ahead) === subject)) ahead--
    const behind = ahead > this.call.row
    const held = { row: behind ? ahead : row, rule: behind ? this.requestTimeoutRule : ruleOf(trace, row) }
    this.addConnectionWait(subject, to, { ...tile, ...held, what: 'connection' })
  }

  private addRequest(sent: number, next: number, to: number, tile: IntervalDetails): void {
    const { trace, call } = this
    const expiresAt = fieldOf(trace, sent, 3)
    const completed = next < 0 ? -1 : causeOf(trace, next)
    const isCompleted = completed >= 0 && kindOf(trace, completed) === kind.COMPLETED
    const isAnswered = isCompleted && wordAt(trace, completed, 1) === 'response'
    if (isAnswered || (isCompleted && expiresAt < this.deadline)) this.addCompletedRequest(sent, completed, to, tile)
    else if (next < 0 && call.end < 0) this.addPendingRequest(sent, to, tile)
    else if (expiresAt < Math.min(to, this.deadline))
      this.addTimeout(expiresAt, to, tile, previousPoll(trace, call.end))
    else
      this.addTimeout(
        this.deadline,
        to,
        { ...tile, rule: this.callTimeoutRule, row: call.end },
        previousPoll(trace, call.end),
      )
  }

  /** After an attempt that failed, to the next one. */
  private addBackoff(row: number, next: number, to: number, whatFor: AttemptPurpose): void {
    const { trace } = this
    const retryAt = fieldOf(trace, row, 3)
    if (!Number.isFinite(retryAt) || retryAt <= timeOfRow(trace, row)) return
    const look = previousPoll(trace, next < 0 ? (this.call.end < 0 ? trace.rows : this.call.end) : next)
    const tile = {
      batch: -1,
      attempt: fieldOf(trace, row, 1) + 1,
      ...whatFor,
    }
    this.addTimeout(retryAt, to, { ...tile, what: 'backoff', rule: ruleByNumber(callRule.ATTEMPT_FAILED), row }, look)
  }

  /** With no node, and no backoff: what the loop waited for. */
  private addIdleTime(row: number, to: number, whatFor: AttemptPurpose): void {
    const look = previousPoll(this.trace, row)
    const by = look < 0 ? { rule: ruleByNumber(rule.WAIT_NOTHING), row } : { rule: this.pollRule(look), row: look }
    this.add(to, { ...by, ...whatFor, what: 'no node', batch: -1, attempt: 0 })
  }

  /** A poll that waits for the end of a call waits for what bounds that; one that would spin, for what the one before did. */
  protected override pollRule(look: number): Rule {
    const { trace } = this
    const by = ruleOf(trace, look)
    const before = by === rules[rule.WAIT_SPIN] ? previousPoll(trace, look) : -1
    if (before >= 0) return this.pollRule(before)
    if (by !== rules[callRule.WAIT_API]) return by
    const armed = armedByOf(trace, look)
    return armed >= 0 && this.isForMetadata(armed) ? ruleByNumber(rule.WAIT_REQUEST) : this.callTimeoutRule
  }

  private isForMetadata(row: number): boolean {
    const what = kindOf(this.trace, row)
    return (what === ATTEMPT || what === ATTEMPTED) && wordAt(this.trace, row, 0) === 'metadata'
  }

  private get deadline(): number {
    return fieldOf(this.trace, this.call.row, 1)
  }

  /** What bounds the call. */
  private get callTimeoutRule(): Rule {
    return ruleOf(this.trace, this.call.row)
  }

  private get requestTimeoutRule(): Rule {
    return ruleByNumber(expiryRule(this.trace))
  }
}

/** A request of the client's user, not one that the client sends for itself. */
const isCallerRequest = (trace: Trace, row: number): boolean =>
  kindOf(trace, row) === kind.SEND && wordAt(trace, row, 0) === 'USER'
