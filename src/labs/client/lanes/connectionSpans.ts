// Draws the states of one connection as contiguous spans. A finished span links to the event that ended it, and an
// unfinished one to the event that started it. Times are in ms.

import { countUpTo } from '../../../base/core/binarySearch.ts'
import { type Labels, MemoizedLabel, TrackColumns } from '../../../base/core/lanes/columns.ts'
import { detailed, type Label, type LabelSource, toLabel, withDetails } from '../../../base/core/lanes/label.ts'
import type { Tone } from '../../../base/core/lanes/lane.ts'
import { formatDuration } from '../../../base/core/text/duration.ts'
import { fieldOf, hasKind, hasRule, type Trace, wordAt } from '../../../base/core/trace/trace.ts'
import { isReadyState, type Word } from '../../../base/core/trace/words.ts'
import { termsOf } from '../../../base/kafka/vocabulary.ts'
import { SYN } from '../../../simulation/client/trace/events.ts'
import { ARP_FAILED } from '../../../simulation/client/trace/rules.ts'
import { type ConnectionAttempt, isSetupTimeoutFirst } from '../../shared/client/results/connectionAttempts.ts'
import type { ConnectionSnapshot } from '../../shared/client/results/connectionHistory.ts'
import type { Phase } from './connectionPhases.ts'

type SpanStyle = readonly [tone: Tone, label: LabelSource]

const stateLabels: { readonly [state in Word]?: string } = {
  CONNECTING: 'connecting',
  CHECKING_API_VERSIONS: 'checks API versions',
  DISCONNECTED: 'disconnected',
  AUTHENTICATION_FAILED: 'authentication failed',
}

const stateLabel = (state: Word): string => (isReadyState(state) ? 'connected' : (stateLabels[state] ?? state))

const DROPPED_LABEL = detailed('dropped', 'the client is not notified')
const NO_TIMEOUT_IN_KAFKA = detailed('connecting', 'no timeout in Kafka')

export class ConnectionSpans {
  readonly spans: TrackColumns
  /** The times in which a request gets no response, in order. */
  readonly silences: Phase[] = []
  /** When a load balancer drops the connection, and the row of that fault. */
  readonly drops = new Map<ConnectionSnapshot, { readonly at: number; readonly row: number }>()
  private readonly healthySpans: number[] = []
  private readonly backoffPhrase = new MemoizedLabel((ms) => detailed('backoff', formatDuration(ms)))

  constructor(
    private readonly trace: Trace,
    private readonly states: readonly ConnectionSnapshot[],
    labels: Labels,
    private readonly showsAddress: boolean,
  ) {
    this.spans = new TrackColumns('span', labels, undefined, { idle: 'disconnected', attempt: 'connecting' })
  }

  get isTried(): boolean {
    return this.states.some(({ name, at, next }) => name !== 'ABSENT' && at !== next?.at)
  }

  stateAfter(row: number): ConnectionSnapshot {
    return this.states[countUpTo(this.states, row, (each) => each.row) - 1]
  }

  finish(): void {
    for (const state of this.states) {
      const to = state.next?.at ?? this.trace.until
      if (state.name === 'ABSENT' || to === state.at) continue
      if (state.stage === 'closed' && Number.isFinite(state.until)) this.addBackoff(state, to)
      else this.addState(state, to)
    }
    this.cutOutSilences()
  }

  private addState(state: ConnectionSnapshot, to: number): void {
    const { trace, spans } = this
    const { at, row, attempt, lossRow, next } = state
    const drop = this.drops.get(state)
    const endRow = next && (lossRow >= 0 ? lossRow : synsNeeded(trace, state) > 1 ? attempt?.synRow : next.row)
    const [tone, plain] = styleOf(trace, state)
    const address = this.showsAddress && attempt && ` to address ${fieldOf(trace, attempt.row, 'address') + 1}`
    const label = address ? withAddress(toLabel(plain), address) : plain
    if (drop?.at !== at) {
      const span = spans.push(at, drop?.at ?? to, tone, label, drop ? row : (endRow ?? row))
      if (tone === 'healthy') this.healthySpans.push(span)
    }
    if (drop && drop.at < to) spans.push(drop.at, to, 'failed', DROPPED_LABEL, endRow ?? drop.row)
  }

  /** The time after a connection loss is hatched during the backoff, and plain after it. */
  private addBackoff({ name, at, row, until, next }: ConnectionSnapshot, to: number): void {
    if (until > at) {
      const [end, backoff] = [Math.min(until, to), this.backoffPhrase.of(until - at)]
      if (name === 'DISCONNECTED') this.spans.push(at, end, 'backoff', backoff, row)
      else this.spans.push(at, end, 'failed', detailed(stateLabel(name), backoff.name, ...backoff.details), row)
    }
    if (until < to) this.spans.push(Math.max(at, until), to, 'plain', stateLabel(name), next?.row ?? row)
  }

  /** A connection does not count as working while it waits for an overdue response. */
  private cutOutSilences(): void {
    const { spans, silences } = this
    let next = 0
    for (let span of this.healthySpans) {
      const [end, label, row] = [spans.endOf(span), spans.labelOf(span), spans.rowOf(span)]
      while (silences[next]?.from < end) {
        const { from, to } = silences[next++]
        if (to <= spans.startOf(span)) continue
        if (from > spans.startOf(span)) {
          spans.setEnd(span, from)
          span = spans.push(from, end, 'healthy', label, row)
        }
        spans.setToneAndLabel(span, 'pending', withDetails(label, 'no response'))
        if (to >= end) break
        spans.setEnd(span, to)
        span = spans.push(to, end, 'healthy', label, row)
      }
    }
  }
}

/** Returns the label of a state with its address, if the state has one: `connecting to address 2`. */
function withAddress(label: Label, address: string): Label {
  const hasAddress = label.name === 'connecting' || label.name === 'connected'
  return hasAddress ? { ...label, name: label.name + address } : label
}

/** The number of SYNs until a CONNECTING state succeeds. 0 for any other state. */
function synsNeeded(trace: Trace, { name, attempt, next }: ConnectionSnapshot): number {
  const succeeds = name === 'CONNECTING' && attempt && next && next.stage !== 'closed'
  return succeeds && hasKind(trace, attempt.synRow, SYN) ? fieldOf(trace, attempt.synRow, 'nth') + 1 : 0
}

function styleOf(trace: Trace, state: ConnectionSnapshot): SpanStyle {
  const { name, stage, attempt, lossRow, next } = state
  if (name === 'CONNECTING' && attempt) return connectingStyle(trace, state, attempt)
  if (stage === 'ready') return ['healthy', 'connected']
  if (isReadyState(name)) return ['plain', detailed('connected', 'handshake stalls')]
  const label = attempt?.stalled && stage === 'opening' ? 'TLS or SASL handshake stalls' : stateLabel(name)
  if (lossRow >= 0 && attempt?.end === 'request timeout')
    return ['setting', detailed(label, termsOf(trace).requestTimeout)]
  return [next?.name === 'DISCONNECTED' ? 'failed' : 'plain', label]
}

function connectingStyle(trace: Trace, state: ConnectionSnapshot, attempt: ConnectionAttempt): SpanStyle {
  const { lossRow, next } = state
  const end = lossRow >= 0 ? attempt.end : 'open'
  const [hasTimeout, isSetupShorter] = [attempt.setupTimeout < Infinity, isSetupTimeoutFirst(attempt)]
  const kernel = (why: string): SpanStyle => ['kernel', hasTimeout ? detailed('connecting', why) : NO_TIMEOUT_IN_KAFKA]
  if (end === 'refused') return ['failed', detailed('connecting', 'refused')]
  // The kernel's neighbor table decides how long ARP takes to fail. An ICMP error arrives after one round trip.
  if (end === 'unreachable')
    return [
      hasRule(trace, lossRow, ARP_FAILED) ? 'kernel' : 'failed',
      detailed('connecting', wordAt(trace, lossRow, 'error')),
    ]
  if (end === 'kernel') return kernel(isSetupShorter ? 'the setup timeout is not checked' : 'the kernel is first')
  if (end === 'setup timeout' || end === 'request timeout' || (!next && isSetupShorter))
    return ['setting', 'connecting']
  if (!next)
    return attempt.kernelGivesUpAfter < Infinity
      ? kernel('kernel decides')
      : ['plain', detailed('connecting', 'no timeout')]
  const syns = synsNeeded(trace, state)
  return syns > 1 ? ['kernel', detailed('connecting', `${syns} SYNs`)] : ['plain', 'connecting']
}
