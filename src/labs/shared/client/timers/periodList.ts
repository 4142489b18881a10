// Collects the periods of a client's timers while its trace is read.

import type { PeriodEnd, TimerPeriod } from '../../../../base/core/timers.ts'
import { type EventIndex, subjectAt, type Trace, timeOf } from '../../../../base/core/trace/trace.ts'
import { MIN_DETECTION_DELAY_MS } from '../events/previousPoll.ts'

/** Kafka varies a timeout or backoff that grows by up to this fraction (ExponentialBackoff). */
export const JITTER = 0.2

export const intervalIds = ['metadata-age', 'reconnect-backoff', 'retry-backoff', 'linger', 'retransmission'] as const

export type ClientTimerId =
  | (typeof intervalIds)[number]
  | 'setup'
  | 'syn-retries'
  | 'tcp-retries'
  | 'keepalive'
  | 'arp'
  | 'request'
  | 'delivery'
  | 'max-block'
  | 'api'
  | 'api-versions'
  | 'close'
  | 'idle'
  | 'idle-limit'
  | 'broker-idle'
  | 'rebootstrap'

/** A period that is still being written. */
export type OpenPeriod = { -readonly [key in keyof TimerPeriod]: TimerPeriod[key] }

/** The timers that expire at their deadline without an event. The others run until a process checks them. */
const silentIds = new Set<string>([...intervalIds, 'idle-limit', 'broker-idle'])

/** For a period that only its end shows. */
export const IN_HINDSIGHT = { knownDeadlines: [] } as const

/** Changes a deadline at an instant, and keeps the one that was known before. Times are in ms. */
export function revise(period: OpenPeriod, at: number, deadline: number): OpenPeriod {
  if (deadline === period.deadline) return period
  const { knownDeadlines = [{ at: period.armedAt, deadline: period.deadline }] } = period
  return Object.assign(period, { deadline, knownDeadlines: [...knownDeadlines, { at, deadline }] })
}

export class PeriodList {
  private readonly periods: OpenPeriod[] = []
  /** The periods of intervals, by the event that arms them. */
  private readonly intervals = new Map<number, OpenPeriod>()
  private readonly stops = new Map<OpenPeriod, number>()

  /** @param client the name of the client's node */
  constructor(
    readonly trace: Trace,
    readonly client: string,
    /** The fraction by which a backoff can vary in this run. */
    readonly jitter: number,
  ) {}

  /** Starts a period at an event. A timer without a finite deadline has none. */
  arm(
    timer: ClientTimerId,
    event: EventIndex,
    deadline: number,
    waitsFor: string,
    more?: Partial<TimerPeriod>,
  ): OpenPeriod | undefined {
    if (!Number.isFinite(deadline)) return undefined
    const { kind, name } = subjectAt(this.trace, event)
    const armedAt = more?.armedAt ?? timeOf(this.trace, event)
    const period: OpenPeriod = {
      timer,
      node: this.client,
      peer: kind === 'connection' ? name : undefined,
      waitsFor,
      armedAt,
      deadline: Math.max(deadline, armedAt),
      endedAt: this.trace.until,
      end: 'running',
      stoppedBy: undefined,
      armedEvent: event,
      endEvent: -1,
    }
    this.periods.push(more ? Object.assign(period, more) : period)
    if (silentIds.has(timer)) this.intervals.set(event, period)
    return period
  }

  intervalArmedBy(timer: ClientTimerId, event: EventIndex): OpenPeriod | undefined {
    const period = this.intervals.get(event)
    return period?.timer === timer ? period : undefined
  }

  /** Ends a period at an event, unless it has already ended. */
  end(period: OpenPeriod | undefined, event: EventIndex, end: PeriodEnd = 'stopped'): void {
    if (period?.end !== 'running') return
    period.endedAt = timeOf(this.trace, event)
    period.endEvent = event
    period.end = end
    if (end === 'expired') revise(period, period.endedAt, Math.min(period.deadline, period.endedAt))
    else this.expireSilently(period)
  }

  /** Stops a period at an instant in ms before its deadline, unless an event ends it sooner. */
  stopAt(period: OpenPeriod, at: number): void {
    this.stops.set(period, at)
  }

  /** Stops the timers of a client that has closed. A blocked send() has its own thread, and goes on. */
  stopAll(event: EventIndex): void {
    for (const period of this.periods) if (period.timer !== 'max-block') this.end(period, event)
  }

  /** The periods in the order in which they are armed. Of those that take no time, only expired timeouts count. */
  finish(): TimerPeriod[] {
    for (const period of this.periods) if (period.end === 'running') this.expireSilently(period)
    return this.periods
      .filter(({ timer, armedAt, endedAt, end }) => endedAt > armedAt || (end === 'expired' && !silentIds.has(timer)))
      .sort((a, b) => a.armedAt - b.armedAt)
  }

  /** The client's trace has no event for the expiry of another node's timer either. */
  private expireSilently(period: OpenPeriod): void {
    const stop = this.stops.get(period) ?? Infinity
    if (stop <= period.endedAt) return void Object.assign(period, { end: 'stopped', endedAt: stop, endEvent: -1 })
    if (period.endedAt < period.deadline || (period.node === this.client && !silentIds.has(period.timer))) return
    period.end = 'expired'
    if (period.endedAt - period.deadline <= MIN_DETECTION_DELAY_MS) return
    period.endEvent = -1
    period.endedAt = period.deadline
  }
}
