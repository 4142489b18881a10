// Records the periods of timers during a simulation, beside its trace. Only a run that is shown has such a log.
//
// A trace has no event for most restarts of a timer, such as that of a session by a commit. So the code that runs a timer
// reports to a `Stopwatch`. Routine periods are folded as they end, and keep only their times. For example, a broker sends
// a heartbeat every 2 s and is killed at 61 s. Its session has 2 entries: 1 for the 30 periods that were reset, and 1
// for the period that expires. All times are in ms.

import { knownDeadlinesOf, RoutineRecorder } from '../routineTimes.ts'
import type { PeriodEnd, PeriodStop, TimerPeriod } from '../timers.ts'
import type { EventIndex } from './trace.ts'

/** A timer of one node. */
export type WatchedTimer = Pick<TimerPeriod, 'timer' | 'node' | 'peer' | 'waitsFor' | 'outcome'> & {
  /** A routine period lasts at most this long. Without it, no period is routine. */
  readonly usual?: number
  /** The longest time between 2 periods of a routine stretch. By default, 0. */
  readonly longestPause?: number
  /** Its expiry is routine. */
  readonly isInterval?: true
  /** Its resets come at uneven times, so a short log lists each. */
  readonly isUneven?: true
}

const SHORT_LOG = 300
/** From this many entries, a period needs to expire or to be the longest of its stopwatch to get its own. */
const LONG_LOG = 3000
/** The most sequences of exact times (routineTimes.ts) in a log, and of one stopwatch. Each takes up to 64 bytes. */
const MAX_SEQUENCES = { log: 40_000, stopwatch: 5000 }

type Entry = {
  readonly of: WatchedTimer
  readonly waitsFor: string
  armedAt: number
  deadline: number
  endedAt: number
  startDelay: number
  endDelay: number
  end: PeriodEnd
  stoppedBy: PeriodStop | undefined
  armedEvent: EventIndex
  endEvent: EventIndex
  nominal: number | undefined
  /** The start of the stretch, the number of periods before the last, and the skipped time between them. */
  readonly from: number
  folded: number
  skipped: number
  recorder: RoutineRecorder | undefined
}

export class PeriodLog {
  readonly entries: Entry[] = []
  sequences = 0
  private readonly stopwatches: Stopwatch[] = []

  /** @param now the time as the trace counts it */
  constructor(readonly now: () => number) {}

  watch(timer: WatchedTimer): Stopwatch {
    const stopwatch = new Stopwatch(this, timer)
    this.stopwatches.push(stopwatch)
    return stopwatch
  }

  /** Adds a period that has run for `elapsed`, and expires now with `event`. No card shows it. */
  addExpired(timer: WatchedTimer, length: number, elapsed: number, event: EventIndex): void {
    new Stopwatch(this, timer).expireAfter(length, elapsed, event)
  }

  /** Call it before the clock skips steady time. Routine stretches go on through that time. */
  skip(length: number): void {
    for (const stopwatch of this.stopwatches) stopwatch.skip(length)
  }

  /** The periods of a run that ends at `until`, in the order in which they are armed. The run can go on afterward. */
  periodsUntil(until: number): TimerPeriod[] {
    const running = this.stopwatches.flatMap((each) => (each.isRunning ? each.entryUntil(until, 'running', -1) : []))
    return [...this.entries, ...running].map(periodOf).sort((a, b) => a.armedAt - b.armedAt)
  }
}

function periodOf(entry: Entry): TimerPeriod {
  const { armedAt, deadline, endedAt, end, armedEvent, endEvent, nominal, from, folded, skipped, recorder } = entry
  const { startDelay, endDelay } = entry
  const { timer, node, peer, waitsFor, outcome } = entry.of
  const routine = recorder
    ? {
        from: Math.min(from, armedAt),
        every: Math.max(1, (armedAt - from - skipped) / folded),
        times: recorder.times(),
      }
    : undefined
  const period = {
    timer,
    node,
    peer,
    waitsFor,
    outcome,
    armedAt,
    deadline,
    endedAt,
    end,
    armedEvent,
    endEvent,
    stoppedBy: entry.stoppedBy,
    nominal,
    routine,
  }
  return startDelay + endDelay > 0 ? { ...period, knownDeadlines: knownDeadlinesOf(entry), endDelay } : period
}

export class Stopwatch {
  isRunning = false
  /** The length of the running period before jitter. */
  nominal: number | undefined
  private armedAt = 0
  private startDelay = 0
  private deadline = 0
  private armedEvent = -1
  /** The entry that the next routine period continues, and the time skipped since its end. */
  private stretch: Entry | undefined
  private skipped = 0
  /** The entry of the period that ended last, if it expired and was not routine, as after a pause. */
  private overdue: Entry | undefined
  private longest = 0
  private sequences = 0

  constructor(
    private readonly log: PeriodLog,
    private readonly timer: WatchedTimer,
  ) {}

  /** Starts a period that has already run for `elapsed`, and resets the running one. An infinite length stops it. */
  start(length: number, elapsed = 0, event = -1): void {
    if (length === Infinity) return this.stop(event)
    const armedAt = this.log.now() - elapsed
    if (this.isRunning && armedAt === this.armedAt && armedAt + length === this.deadline) return
    this.end('reset', event, Math.max(armedAt, this.armedAt))
    this.isRunning = true
    this.armedAt = armedAt
    this.startDelay = Math.max(0, elapsed)
    this.deadline = armedAt + length
    this.armedEvent = event
  }

  /** Moves the running period to an earlier deadline, for a timer that was armed before the run. */
  backdate(deadline: number): void {
    this.armedAt -= this.deadline - deadline
    this.deadline = deadline
  }

  reset(): void {
    this.end('reset', -1)
  }

  stop(event = -1, by?: PeriodStop): void {
    this.end('stopped', event, undefined, by)
  }

  /** Ends the running period, which has expired unless its deadline is still ahead. */
  expire(event = -1): void {
    this.end(this.log.now() < this.deadline ? 'stopped' : 'expired', event)
  }

  /** Like `expire`, for a period that may not have been started. */
  expireAfter(length: number, elapsed: number, event: EventIndex): void {
    if (!this.isRunning || this.log.now() < this.deadline) this.start(length, elapsed)
    this.expire(event)
  }

  /** The period that ended last has led to `event`, so no later one takes its entry. */
  keepLast(event: EventIndex): void {
    if (this.overdue?.endEvent === -1) this.overdue.endEvent = event
    if (!this.stretch || this.log.entries.length >= LONG_LOG) return
    this.stretch.endEvent = event
    this.stretch = undefined
  }

  skip(length: number): void {
    if (this.isRunning && this.deadline + (this.timer.usual ?? 0) < this.log.now()) return
    this.armedAt += length
    this.deadline += length
    this.armedEvent = -1
    this.skipped += length
  }

  entryUntil(endedAt: number, end: PeriodEnd, endEvent: EventIndex): Entry {
    const { timer: of, armedAt, deadline, armedEvent, nominal, startDelay } = this
    const endDelay = end === 'running' ? 0 : this.delayOf(endedAt)
    return {
      of,
      waitsFor: of.waitsFor,
      armedAt,
      deadline,
      endedAt,
      startDelay,
      endDelay,
      end,
      stoppedBy: undefined,
      armedEvent,
      endEvent,
      nominal,
      from: armedAt,
      folded: 0,
      skipped: 0,
      recorder: undefined,
    }
  }

  private delayOf(endedAt: number): number {
    return Math.max(0, this.log.now() - endedAt)
  }

  private end(end: PeriodEnd, event: EventIndex, at?: number, by?: PeriodStop): void {
    if (!this.isRunning) return
    this.isRunning = false
    const endedAt = at ?? this.log.now()
    const used = endedAt - this.armedAt
    const isRoutine = (end !== 'expired' || this.timer.isInterval) && this.isUsual(used)
    if (isRoutine && this.stretch && this.continues(this.stretch)) {
      this.fold(this.stretch, endedAt, end, event)
      this.stretch.stoppedBy = by
    } else {
      const entry = this.entryUntil(endedAt, end, event)
      entry.stoppedBy = by
      this.log.entries.push(entry)
      this.stretch = isRoutine ? entry : undefined
      this.overdue = !isRoutine && end === 'expired' ? entry : undefined
    }
    if (end !== 'expired') this.longest = Math.max(this.longest, used)
    this.skipped = 0
  }

  private isUsual(used: number): boolean {
    const { usual = -1, isInterval } = this.timer
    if (this.log.entries.length >= LONG_LOG && (isInterval || used <= this.longest)) return true
    return used <= usual && (isInterval || used <= this.longest || 2 * used < this.deadline - this.armedAt)
  }

  private continues({ endedAt }: Entry): boolean {
    const { longestPause = 0, isUneven } = this.timer
    const { length } = this.log.entries
    if (isUneven && length < SHORT_LOG && this.skipped === 0) return false
    return length >= LONG_LOG || this.armedAt - this.skipped - endedAt <= longestPause
  }

  /** Keeps the times of the last period of a stretch, before the next one takes its place. */
  private record(stretch: Entry): void {
    if (stretch.armedAt === this.armedAt && stretch.endedAt + stretch.endDelay === this.armedAt) return
    stretch.recorder ??= new RoutineRecorder()
    const isFull = this.sequences >= MAX_SEQUENCES.stopwatch || this.log.sequences >= MAX_SEQUENCES.log
    if (isFull || this.skipped > 0) stretch.recorder.omit(stretch.armedAt, this.armedAt)
    else if (stretch.recorder.add(stretch)) {
      this.sequences++
      this.log.sequences++
    }
  }

  private fold(stretch: Entry, endedAt: number, end: PeriodEnd, endEvent: EventIndex): void {
    this.record(stretch)
    stretch.armedAt = this.armedAt
    stretch.startDelay = this.startDelay
    stretch.endDelay = this.delayOf(endedAt)
    stretch.deadline = this.deadline
    stretch.armedEvent = this.armedEvent
    stretch.nominal = this.nominal
    stretch.endedAt = endedAt
    stretch.end = end
    stretch.endEvent = endEvent
    stretch.folded++
    stretch.skipped += this.skipped
  }
}
