// Draws the states of one connection as a row of spans, which are bars without gaps between them. Times are in ms.
//
// For example, a broker is offline. Its connection gets a span "connecting" for 10 s, then "backoff" for 50 ms, and then
// "connecting" again. The color of a span is its tone: `setting` if a timeout of Kafka ends the wait, and `kernel` if
// TCP does. A finished span links to the event that ended it, and an unfinished one to the event that started it.
//
// A state (`ConnectionSnapshot`) starts with the event `row` at the time `at`, and lasts until the `next` state. Its
// `name` is the client’s own, such as CONNECTING, and its `stage` sums that up as `opening`, `ready` or `closed`.
// `lossRow` is the event that ends the connection in this state, if any does. The states from one SYN to the end of
// that connection share an `attempt`, whose `end` says what closes it.
//
// `spans.push(from, to, tone, label, event)` adds a span and returns its index. `detailed(name, …details)` makes a
// label.

import { countUpTo } from '../../../base/core/binarySearch.ts'
import { type Labels, MemoizedLabel, TrackColumns } from '../../../base/core/lanes/columns.ts'
import { detailed, type Label, type LabelSource, toLabel, withDetails } from '../../../base/core/lanes/label.ts'
import type { Tone } from '../../../base/core/lanes/lane.ts'
import { formatDuration } from '../../../base/core/text/duration.ts'
import {
  type EventIndex,
  fieldOf,
  hasKind,
  hasRule,
  NO_EVENT,
  type Trace,
  wordAt,
} from '../../../base/core/trace/trace.ts'
import { isReadyState, type Word } from '../../../base/core/trace/words.ts'
import { termsOf } from '../../../base/kafka/vocabulary.ts'
import { SYN } from '../../../simulation/client/trace/events.ts'
import { ARP_FAILED } from '../../../simulation/client/trace/rules.ts'
import { type ConnectionAttempt, isSetupTimeoutFirst } from '../../shared/client/results/connectionAttempts.ts'
import type { ConnectionSnapshot } from '../../shared/client/results/connectionHistory.ts'
import type { Phase } from './connectionPhases.ts'

type SpanStyle = { readonly tone: Tone; readonly label: LabelSource }

const STATE_LABELS: { readonly [state in Word]?: string } = {
  CONNECTING: 'connecting',
  CHECKING_API_VERSIONS: 'checks API versions',
  DISCONNECTED: 'disconnected',
  AUTHENTICATION_FAILED: 'authentication failed',
}

const DROPPED_LABEL = detailed('dropped', 'the client is not notified')
const NO_TIMEOUT_IN_KAFKA = detailed('connecting', 'no timeout in Kafka')

/** The caller first fills in `silences` and `drops`, then calls `finish`, and then reads `spans`. */
export class ConnectionSpans {
  readonly spans: TrackColumns
  /** The times in which a request gets no response, in order. */
  readonly silences: Phase[] = []
  /** The states in which a load balancer drops the connection, each with the time of the drop and the event of its fault. */
  readonly drops = new Map<ConnectionSnapshot, { readonly at: number; readonly row: EventIndex }>()
  /** The indexes in `spans` of the times in which the connection is ready. */
  private readonly healthySpans: number[] = []
  private readonly backoffLabels = new MemoizedLabel((ms) => detailed('backoff', formatDuration(ms)))

  constructor(
    private readonly trace: Trace,
    private readonly states: readonly ConnectionSnapshot[],
    labels: Labels,
    private readonly showsAddress: boolean,
  ) {
    // Spans with the name in `idle` are left blank. Those whose label starts with `attempt` are counted if they are too
    // small to tell apart.
    this.spans = new TrackColumns('span', labels, undefined, { idle: 'disconnected', attempt: 'connecting' })
  }

  /** Whether the client has used this connection for longer than an instant. ABSENT means that the client has no state for it. */
  get isTried(): boolean {
    return this.states.some(({ name, at, next }) => name !== 'ABSENT' && at !== next?.at)
  }

  /** Returns the state that the connection has right after an event. */
  stateAfter(event: EventIndex): ConnectionSnapshot {
    const startedCount = countUpTo(this.states, event, (state) => state.row)
    return this.states[startedCount - 1]
  }

  /** Adds the spans of all states. */
  finish(): void {
    for (const state of this.states) {
      const endAt = state.next?.at ?? this.trace.until
      if (state.name === 'ABSENT' || endAt === state.at) continue
      // The `until` of a closed state is the end of its backoff.
      const hasBackoff = state.stage === 'closed' && Number.isFinite(state.until)
      if (hasBackoff) this.addClosedState(state, endAt)
      else this.addState(state, endAt)
    }
    this.markSilences()
  }

  /** Adds the span of a state. If a load balancer drops the connection, the rest of the state is a second span. */
  private addState(state: ConnectionSnapshot, endAt: number): void {
    const endEvent = findEndEvent(this.trace, state)
    const drop = this.drops.get(state)
    if (!drop) {
      this.addStyledSpan(state, endAt, endEvent ?? state.row)
      return
    }
    if (drop.at !== state.at) this.addStyledSpan(state, drop.at, state.row)
    if (drop.at < endAt) this.spans.push(drop.at, endAt, 'failed', DROPPED_LABEL, endEvent ?? drop.row)
  }

  private addStyledSpan(state: ConnectionSnapshot, endAt: number, linkedEvent: EventIndex): void {
    let { tone, label } = chooseStyle(this.trace, state)
    if (this.showsAddress && state.attempt) {
      const addressNumber = fieldOf(this.trace, state.attempt.row, 'address') + 1
      label = withAddress(toLabel(label), addressNumber)
    }
    const span = this.spans.push(state.at, endAt, tone, label, linkedEvent)
    if (tone === 'healthy') this.healthySpans.push(span)
  }

  /** Adds the time after a connection loss. It is hatched during the backoff, and plain after it. */
  private addClosedState(state: ConnectionSnapshot, endAt: number): void {
    const { name, at: startAt, row: startEvent, until: backoffEndAt, next } = state
    if (backoffEndAt > startAt) {
      const spanEndAt = Math.min(backoffEndAt, endAt)
      const backoffLabel = this.backoffLabels.of(backoffEndAt - startAt)
      // Any other closed state, such as AUTHENTICATION_FAILED, is a failure of its own, so the label names it first.
      if (name === 'DISCONNECTED') {
        this.spans.push(startAt, spanEndAt, 'backoff', backoffLabel, startEvent)
      } else {
        const failureLabel = detailed(nameState(name), backoffLabel.name, ...backoffLabel.details)
        this.spans.push(startAt, spanEndAt, 'failed', failureLabel, startEvent)
      }
    }
    if (backoffEndAt < endAt)
      this.spans.push(Math.max(startAt, backoffEndAt), endAt, 'plain', nameState(name), next?.row ?? startEvent)
  }

  /**
   * Splits the healthy spans where a response is overdue, because the connection does not count as working then. A span
   * from 0 s to 10 s with a silence from 2 s to 5 s becomes three: healthy, "no response", and healthy again.
   */
  private markSilences(): void {
    const { spans, silences } = this
    let silenceIndex = 0
    for (const healthySpan of this.healthySpans) {
      const endAt = spans.endOf(healthySpan)
      const label = spans.labelOf(healthySpan)
      const linkedEvent = spans.rowOf(healthySpan)
      // The last piece so far. It always reaches to `endAt`.
      let piece = healthySpan
      while (silenceIndex < silences.length && silences[silenceIndex].from < endAt) {
        const silence = silences[silenceIndex++]
        if (silence.to <= spans.startOf(piece)) continue
        if (silence.from > spans.startOf(piece)) {
          spans.setEnd(piece, silence.from)
          piece = spans.push(silence.from, endAt, 'healthy', label, linkedEvent)
        }
        spans.setToneAndLabel(piece, 'pending', withDetails(label, 'no response'))
        if (silence.to >= endAt) break
        spans.setEnd(piece, silence.to)
        piece = spans.push(silence.to, endAt, 'healthy', label, linkedEvent)
      }
    }
  }
}

function nameState(state: Word): string {
  if (isReadyState(state)) return 'connected'
  return STATE_LABELS[state] ?? state
}

/** Returns the label with the address in its name, if the state has one: `connecting to address 2`. */
function withAddress(label: Label, addressNumber: number): Label {
  const hasAddress = label.name === 'connecting' || label.name === 'connected'
  return hasAddress ? { ...label, name: `${label.name} to address ${addressNumber}` } : label
}

/** Returns the event that ends a state, or undefined if the state lasts to the end of the run. */
function findEndEvent(trace: Trace, state: ConnectionSnapshot): EventIndex | undefined {
  if (!state.next) return undefined
  if (state.lossRow !== NO_EVENT) return state.lossRow
  // After lost SYNs, the one that gets through explains the wait.
  if (countSynsUntilSuccess(trace, state) > 1) return state.attempt?.synRow
  return state.next.row
}

/** Returns the number of SYNs that a successful CONNECTING state has needed. It is 0 for any other state. */
function countSynsUntilSuccess(trace: Trace, { name, attempt, next }: ConnectionSnapshot): number {
  const succeeds = name === 'CONNECTING' && attempt && next && next.stage !== 'closed'
  if (!succeeds || !hasKind(trace, attempt.synRow, SYN)) return 0
  // `synRow` is the event of the last SYN, and `nth` counts from 0.
  return fieldOf(trace, attempt.synRow, 'nth') + 1
}

/** Returns the color and the label of a state, other than a closed one with a backoff. */
function chooseStyle(trace: Trace, state: ConnectionSnapshot): SpanStyle {
  const { name, stage, attempt, lossRow: lossEvent, next } = state
  if (name === 'CONNECTING' && attempt) return chooseConnectingStyle(trace, state, attempt)
  if (stage === 'ready') return { tone: 'healthy', label: 'connected' }
  // An old client calls itself CONNECTED even if its handshake stalls. The name of the state then says ready, but its
  // stage does not.
  if (isReadyState(name)) return { tone: 'plain', label: detailed('connected', 'handshake stalls') }

  const isStalled = attempt?.stalled && stage === 'opening'
  const label = isStalled ? 'TLS or SASL handshake stalls' : nameState(name)
  const endsWithRequestTimeout = lossEvent !== NO_EVENT && attempt?.end === 'request timeout'
  if (endsWithRequestTimeout) return { tone: 'setting', label: detailed(label, termsOf(trace).requestTimeout) }
  return { tone: next?.name === 'DISCONNECTED' ? 'failed' : 'plain', label }
}

/** Returns the style of a CONNECTING state, which shows what ends that state. */
function chooseConnectingStyle(trace: Trace, state: ConnectionSnapshot, attempt: ConnectionAttempt): SpanStyle {
  const lossEvent = state.lossRow
  // An attempt can also fail in a later state. That end is not shown here.
  const end = lossEvent === NO_EVENT ? 'open' : attempt.end
  if (end === 'refused') return { tone: 'failed', label: detailed('connecting', 'refused') }
  if (end === 'unreachable') {
    // The kernel's neighbor table decides how long ARP takes to fail. An ICMP error arrives after one round trip.
    const tone = hasRule(trace, lossEvent, ARP_FAILED) ? 'kernel' : 'failed'
    return { tone, label: detailed('connecting', wordAt(trace, lossEvent, 'error')) }
  }
  if (end === 'kernel') {
    // `isSetupTimeoutFirst` says that the setup timeout is shorter than the kernel’s. If the kernel still ends the
    // attempt, the client cannot have checked its own timeout.
    const reason = isSetupTimeoutFirst(attempt) ? 'the setup timeout is not checked' : 'the kernel gives up first'
    return chooseKernelStyle(attempt, reason)
  }
  if (end === 'setup timeout' || end === 'request timeout') return { tone: 'setting', label: 'connecting' }
  if (!state.next) return chooseUnfinishedStyle(attempt)

  const synCount = countSynsUntilSuccess(trace, state)
  if (synCount > 1) return { tone: 'kernel', label: detailed('connecting', `${synCount} SYNs`) }
  return { tone: 'plain', label: 'connecting' }
}

/** Returns the style of an attempt that still waits at the end of the run. It shows what would end the attempt. */
function chooseUnfinishedStyle(attempt: ConnectionAttempt): SpanStyle {
  if (isSetupTimeoutFirst(attempt)) return { tone: 'setting', label: 'connecting' }
  if (attempt.kernelGivesUpAfter < Infinity) return chooseKernelStyle(attempt, 'kernel decides')
  return { tone: 'plain', label: detailed('connecting', 'no timeout') }
}

/** `reason` says why the kernel ends the attempt although the client has a setup timeout. */
function chooseKernelStyle(attempt: ConnectionAttempt, reason: string): SpanStyle {
  const hasSetupTimeout = attempt.setupTimeout < Infinity
  return { tone: 'kernel', label: hasSetupTimeout ? detailed('connecting', reason) : NO_TIMEOUT_IN_KAFKA }
}
